"""The commands. `loom NAME` is in the module or folder `NAME`. Only the four services share one, `services`."""

from __future__ import annotations

from importlib import import_module

from loom_cli.commands import services
from loom_cli.frame.command import Command
from loom_cli.menu import SUMMARIES


def load_command(name: str) -> Command:
    """Import the command that has this name in the menu, and no other."""
    if name in services.COMMANDS:
        return services.COMMANDS[name]
    module = import_module(f"{__name__}.{name.replace('-', '_')}")
    if hasattr(module, "__path__"):
        module = import_module(f"{module.__name__}.command")
    command: Command = module.COMMAND
    return command


def load_commands() -> list[Command]:
    """Import all commands, in the order of the menu."""
    return [load_command(name) for name in SUMMARIES]
