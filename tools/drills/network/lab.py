"""Hosts in network namespaces, around a router that drops packets. The router is the process's own namespace.

No link leads to the machine, and names only resolve from a file, so nothing here can reach or change the outside.
"""

from __future__ import annotations

import os
import subprocess
from collections.abc import Mapping
from itertools import count
from pathlib import Path

from tests.fixtures.programs import SERVER_FOLDERS

ISOLATED = (
    *("unshare", "--user", "--map-root-user", "--net", "--mount", "--ipc", "--uts"),
    *("--pid", "--fork", "--kill-child", "--mount-proc"),
)
"""Runs a command as the first process of new namespaces. This needs no root."""
UNPRIVILEGED = ("unshare", "--user", "--map-user=1000", "--map-group=1000")
"""Runs a command under another user id than 0, which Postgres refuses."""

NETWORK = "10.77.0"
ROUTER = f"{NETWORK}.1"
BALANCER = f"{NETWORK}.2"
PATH = os.pathsep.join([os.environ["PATH"], *SERVER_FOLDERS, "/sbin"])

_FILES = {
    "hosts": "",
    "nsswitch.conf": "passwd: files\ngroup: files\nhosts: files\n",
    "passwd": "root:x:0:0::/:/bin/sh\npostgres:x:1000:1000::/:/bin/sh\n",
}
_TABLE = """
table ip lab {
    set gone { type ipv4_addr; }
    chain faults { }
    chain stamps { type filter hook forward priority -1; }
    chain through { type filter hook forward priority 0; jump faults; ip saddr @gone drop; ip daddr @gone drop; }
    chain probes { type filter hook input priority 0; ip saddr @gone drop; }
    chain balancer { type nat hook prerouting priority -100; }
    chain replies { type nat hook postrouting priority 100; }
}
"""


class Lab:
    """The network of one part of the drill. Its processes log to `folder`, and find Loom in `python_path`."""

    def __init__(self, folder: Path, python_path: str) -> None:
        if os.getpid() != 1 or run("ip", "route"):
            raise RuntimeError("the lab would change this machine's network: start it with `make drill NAME=network`")
        self.folder = folder
        self.addresses: dict[str, str] = {}
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.environ = {"PATH": PATH, "HOME": str(folder), "PYTHONPATH": python_path}
        self._names = {"localhost": "127.0.0.1", "lab": "127.0.0.1"}
        self._stamps = count(1)

        for name, text in _FILES.items():
            (folder / name).write_text(text)
            run("mount", "--bind", folder / name, f"/etc/{name}")
        for shared in ("/run", "/dev/shm"):
            run("mount", "-t", "tmpfs", "none", shared)
        run("hostname", "lab")
        run("ip", "-batch", "-", given=f"link set lo up\naddress add {ROUTER}/32 dev lo\n")
        Path("/proc/sys/net/ipv4/ip_forward").write_text("1")
        change_rules(_TABLE)
        self._stamp_connections()

    # Hosts.

    def add_host(self, host: str) -> str:
        """Return the address of a host, which is created if it is new."""
        if host in self.addresses:
            return self.addresses[host]
        number = 10 + len(self.addresses)
        address = self.addresses[host] = f"{NETWORK}.{number}"
        run("ip", "netns", "add", host)
        outside = f"""
            link add to{number} type veth peer name eth0 netns {host}
            link set to{number} up
            route add {address} dev to{number} src {ROUTER}
        """
        # With segmentation offload, the router would lose many packets as one.
        inside = f"""
            link set lo up
            link set eth0 gso_max_segs 1 up
            address add {address}/32 dev eth0
            route add {NETWORK}.0/24 via {ROUTER} dev eth0 onlink
        """
        run("ip", "-batch", "-", given=outside)
        run("ip", "-netns", host, "-batch", "-", given=inside)
        self.point_name(host, address)
        return address

    def point_name(self, name: str, address: str) -> None:
        """Let a name resolve to this address from now on, as DNS without a cache would."""
        self._names[name] = address
        lines = "".join(f"{ip} {each}\n" for each, ip in self._names.items())
        with (self.folder / "hosts").open("r+") as file:  # a process must never read an empty file
            file.write(lines)
            file.truncate()

    def start(self, host: str, *words: str | Path, environ: Mapping[str, str] | None = None) -> None:
        """Start the one long-running process of a host."""
        with (self.folder / f"{host}.log").open("ab") as log:
            self.processes[host] = subprocess.Popen(
                self._enter(host, *words),
                env={**self.environ, **(environ or {})},
                cwd=self.folder,
                stdout=log,
                stderr=log,
            )

    def run(self, host: str, *words: str | Path) -> str:
        """Run a command on a host, and return its output. Raises RuntimeError if it fails."""
        return run(*self._enter(host, *words), environ=self.environ)

    def _enter(self, host: str, *words: str | Path) -> list[str | Path]:
        """Give the process its host's name, too, because the owner of a lease has it."""
        self.add_host(host)
        named = ("unshare", "--uts", "sh", "-c", f'hostname {host} && exec "$@"', "-")
        return ["nsenter", f"--net=/run/netns/{host}", *named, *words]

    # Faults. No peer hears of any of them.

    def remove(self, host: str) -> None:
        """Drop all packets of a host, also those for the balancer's probes."""
        change_rules(f"add element ip lab gone {{ {self.addresses[host]} }}")

    def cut(self, sender: str, receiver: str) -> None:
        """Drop the packets in one direction."""
        self._drop(f"ip saddr {self.addresses[sender]} ip daddr {self.addresses[receiver]}")

    def silence(self, host: str) -> None:
        """Drop the packets between a host and all others. The drill itself still reaches the host."""
        self._drop(f"ip saddr {self.addresses[host]}")
        self._drop(f"ip daddr {self.addresses[host]}")

    def lose(self, percent: int) -> None:
        """Drop this share of all packets."""
        self._drop(f"numgen random mod 100 < {percent}")

    def forget_connections(self) -> None:
        """Drop the packets of all open connections, as a NAT that has lost its table. New connections work."""
        self._drop(f"meta l4proto tcp ct mark != {self._stamp_connections()}")

    def heal(self) -> None:
        """End all faults."""
        change_rules("flush chain ip lab faults\nflush set ip lab gone")

    def _drop(self, packets: str) -> None:
        change_rules(f"add rule ip lab faults {packets} drop")

    def _stamp_connections(self) -> int:
        """Give all later connections a new mark, and return it."""
        stamp = next(self._stamps)
        change_rules(f"flush chain ip lab stamps\nadd rule ip lab stamps tcp flags == syn ct mark set {stamp}")
        return stamp


def change_rules(commands: str) -> None:
    """Apply commands of nftables to the router, all at once."""
    run("nft", "--file", "-", given=f"{commands}\n")


def run(*words: str | Path, given: str = "", environ: Mapping[str, str] | None = None) -> str:
    """Run a command on the router, and return its output. Raises RuntimeError if it fails."""
    environ = environ or {"PATH": PATH}
    done = subprocess.run(words, input=given, env=environ, capture_output=True, text=True, check=False)
    if done.returncode:
        raise RuntimeError(
            f"{' '.join(map(str, words))} exited with code {done.returncode}: {done.stdout}{done.stderr}"
        )
    return done.stdout.strip()
