"""A pytest plugin that lets Windows import the fixtures for real servers, which no unit test uses.

Loom itself is imported first, so that it gets no stand-ins.
"""

import importlib
import os
import signal
import sys
from contextlib import nullcontext
from types import ModuleType

importlib.import_module("loom")

MODULES = ("fcntl", "pty", "pwd", "resource", "termios")

sys.modules.update({name: ModuleType(name) for name in MODULES})
os.sysconf = lambda _: 100
signal.SIGKILL = signal.SIGQUIT = signal.SIGTERM

for name in ("cpu_time", "forking", "kafka", "postgres", "reaper"):
    importlib.import_module(f"tests.fixtures.{name}")
sys.modules["tests.fixtures.forking"].forking = nullcontext

del os.sysconf, signal.SIGKILL, signal.SIGQUIT
for name in MODULES:
    del sys.modules[name]
