"""A network with only loopback. Restate's server asks GitHub for its latest release, and no setting turns that off."""

from __future__ import annotations

import ctypes
import fcntl
import os
import socket
import struct
from pathlib import Path

CLONE_NEWUSER, CLONE_NEWNET = 0x1000_0000, 0x4000_0000
SIOCSIFFLAGS, IFF_UP = 0x8914, 1


class NoNamespace(Exception):
    """The kernel has refused a network namespace. The message says what to do."""


def leave_network() -> None:
    """Move this process and its future children into a new network namespace. Call it before any thread starts.

    Raises NoNamespace if the kernel refuses, as it does in most containers.
    """
    try:
        if os.geteuid() == 0:
            _unshare(CLONE_NEWNET)
        else:
            _unshare_as_user()
        with socket.socket() as handle:
            fcntl.ioctl(handle, SIOCSIFFLAGS, struct.pack("16sH22x", b"lo", IFF_UP))
    except OSError as error:
        raise NoNamespace(
            f"can't create the network namespace that keeps the benchmark off the internet ({error.strerror}): "
            "allow user namespaces, or run it as root; a container needs the capabilities SYS_ADMIN and NET_ADMIN"
        ) from error


def _unshare_as_user() -> None:
    """Get the right to a network from a user namespace. The user keeps their id, because Postgres refuses root."""
    user, group = os.geteuid(), os.getegid()
    _unshare(CLONE_NEWUSER | CLONE_NEWNET)
    Path("/proc/self/setgroups").write_text("deny")
    Path("/proc/self/uid_map").write_text(f"{user} {user} 1")
    Path("/proc/self/gid_map").write_text(f"{group} {group} 1")


def _unshare(flags: int) -> None:
    if ctypes.CDLL(None, use_errno=True).unshare(flags):  # os.unshare needs Python 3.12
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
