"""Texts for people. They are a part of the kernel's results, so that the CLI and the console show the same ones."""
