"""The pages behind the buttons. A GET asks, and a POST to the same address makes ordinary calls.

Begin with `routes.py`. `press.py` has the access check and `questions.py` the page that all actions share.
"""
