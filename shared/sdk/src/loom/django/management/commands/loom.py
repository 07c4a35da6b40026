"""`manage.py loom COMMAND`, which is `loom` for the project. Django only finds commands in this folder."""

from loom_cli.django_commands import LoomCommand as Command

__all__ = ["Command"]
