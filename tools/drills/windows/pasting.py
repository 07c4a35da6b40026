"""Loom's suggestions in a real PowerShell. That doesn't run under Wine, so this is conda-forge's build for Linux."""

from __future__ import annotations

import json
import sys
from pathlib import Path

from loom.kernel.text.commands import Commands, quote_for_any_shell
from tests.fixtures.conda import installed
from tools.drills.windows.terminals import Shell
from tools.drills.windows.wine import Windows

NAMES = ("ship", "undo ship", "<lambda>", "@ada", "a,b", "it's", "it’s", "a;b", "#1", "(a)", "{a}", "$HOME", "a`b", "é")
"""Names of steps, which stored messages quote for any shell."""

WORDS = (
    *NAMES,
    "",
    "it's $5",
    '{"paid": true}',
    "“a”",
    "a b\\",
    "a\nb",
    "\x1b",
    "*",
    "~",
    "007",
    "1kb",
    "1.50",
    "-a.b",
)
"""Arguments of commands. PowerShell has its own ideas of numbers, lists, variables and options."""

OFFLINE = {"POWERSHELL_TELEMETRY_OPTOUT": "1", "POWERSHELL_UPDATECHECK": "Off"}
ECHO = "import json, os, sys; print(json.dumps([os.environ.get('WORD'), *sys.argv[1:]]))"


def paste_commands(windows: Windows, folder: Path) -> None:
    """Each word of a suggested command reaches the program unchanged, even if the program's path needs quotes."""
    python = folder / "Ada's python"
    python.symlink_to(sys.executable)
    commands = Commands(program=(str(python), "-c", ECHO), is_for_powershell=True)
    setting = "it's $5"
    script = [
        commands.format_setting("WORD", setting),
        commands.format("show", *WORDS),
        " ".join([commands.format("resume"), *map(quote_for_any_shell, NAMES)]),
    ]
    (folder / "pasted.ps1").write_text("\n".join(script))

    with installed("powershell") as prefix:
        shell = Shell(folder, windows.environ).export(**OFFLINE)
        output = shell.run(prefix / "bin/pwsh", "-NoProfile", "-File", "pasted.ps1")

    shown, resumed = map(json.loads, output.splitlines())
    assert shown == [setting, "show", "--", *WORDS], shown
    assert resumed == [setting, "resume", *NAMES], resumed
