"""`manage.py loomworker`, which is `loom run` for the project. Django only finds commands in this folder."""

from loom_cli.django_commands import WorkerCommand as Command

__all__ = ["Command"]
