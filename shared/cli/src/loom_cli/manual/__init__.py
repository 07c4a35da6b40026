"""The manual that comes with the package: `pages` reads it, and `search` finds answers in it.

The wheel has the pages and the examples in the folder `files`, laid out as in the repository, so that their links work.
"""
