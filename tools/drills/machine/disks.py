"""Scenes in which the power or a flush fails. They only use a file system in an image file of their own."""

from __future__ import annotations

import asyncio
import fcntl
import json
import os
import struct
import subprocess
from contextlib import suppress
from pathlib import Path

import loom
from tools.drills.machine import program
from tools.drills.machine.site import Site, kill
from tools.drills.waiting import wait_for

UNPLAYED = "not played, because the drill can't mount an image file (that needs root and loop devices)"
IMAGE_MB = 192
CUTS = 3

_SHUT_DOWN = 0x8004587D  # EXT4_IOC_SHUTDOWN
_WITHOUT_FLUSH = struct.pack("I", 2)  # EXT4_GOING_FLAGS_NOLOGFLUSH


class Disk:
    """ext4 in an image file at `path`. The image is in a small tmpfs, so its writes fail while that is full."""

    def __init__(self, site: Site) -> None:
        self.path = site.folder / "disk"
        self._store = site.folder / "store"
        self._image = self._store / "image"
        self._site = site

    def open(self) -> bool:
        """Make and mount the file system. Return False if this machine doesn't allow that."""
        self.path.mkdir()
        self._store.mkdir()
        self._site.opened.callback(self._close)
        try:
            _run("mount", "-t", "tmpfs", "-o", f"size={IMAGE_MB + 1}m", "tmpfs", self._store)
            _run("fallocate", "--length", f"{IMAGE_MB}M", self._image)
            _run("mkfs.ext4", "-q", "-b", "4096", "-E", "nodiscard,lazy_itable_init=0,lazy_journal_init=0", self._image)
            _run("fallocate", "--length", f"{IMAGE_MB}M", self._image)  # the journal must stay writable
            self._mount()
        except (OSError, subprocess.CalledProcessError):
            self._site.counts[UNPLAYED] = 1
            return False
        return True

    def _mount(self) -> None:
        _run("mount", "-o", "loop", self._image, self.path)

    def _close(self) -> None:
        for folder in (self.path, self._store):
            if folder.is_mount():
                _run("umount", "--lazy", folder)

    def cut_power(self, *processes: subprocess.Popen[bytes]) -> None:
        """Lose all that isn't flushed, end the processes that use the disk, and mount it again."""
        assert self.path.is_mount(), "this would stop a file system of the machine"
        descriptor = os.open(self.path, os.O_RDONLY)
        try:
            fcntl.ioctl(descriptor, _SHUT_DOWN, _WITHOUT_FLUSH)
        finally:
            os.close(descriptor)
        for process in processes:
            kill(process)
        _run("umount", self.path)
        self._mount()

    def fail_writes(self) -> None:
        """Let writes to unused blocks fail. The file system only notices that when it flushes them."""
        assert self._store.is_mount(), "this would fill a disk of the machine"
        _run("sync", "--file-system", self.path)
        _run("fstrim", self.path)
        with suppress(OSError), (self._store / "ballast").open("wb", buffering=0) as ballast:
            for _ in range(2 * IMAGE_MB):
                ballast.write(bytes(1 << 20))

    def allow_writes(self) -> None:
        (self._store / "ballast").unlink()


def _run(*words: str | Path) -> None:
    subprocess.run(words, check=True, capture_output=True)


async def cut_power(site: Site) -> None:
    """The machine with the SQLite files and the API keys loses its power, three times."""
    disk = Disk(site)
    if not disk.open():
        return
    data, keys = ("--data", str(disk.path / "data")), disk.path / "keys"
    server = await site.serve(*data)
    site.work()
    await site.await_status(await site.order(), "completed")
    for name in ("kept", *(f"leaked-{cut}" for cut in range(CUTS))):
        await site.command("key", "create", name, "--scope", "read", "--file", str(keys))
    _run("sync", "--file-system", disk.path)

    for cut in range(CUTS):
        async with site.load():
            await asyncio.sleep(2)
            listed = json.loads(await site.command("key", "list", "--json", "--file", str(keys)))["items"]
            await site.command("key", "remove", listed[-1]["id"], "--file", str(keys))
            disk.cut_power(server)
            server = await site.serve(*data)
        left = keys.read_text().count("\n")
        site.check(left == len(listed) - 1, f"power cut {cut + 1} has left {left} keys instead of {len(listed) - 1}")
        site.counts["power cuts"] += 1
    await site.judge_orders(has_crashed=True)


async def fail_flush(site: Site) -> None:
    """The disk of large values fails its writes for a while. Later, a power cut empties the cache."""
    disk = Disk(site)
    if not disk.open():
        return
    values = str(disk.path / "values")
    await site.serve()
    worker = site.work(variables={"LOOM_LARGE_VALUES": values})
    await site.await_status(await site.order(), "completed")

    async with site.load():
        disk.fail_writes()
        id = (await site.client.start(program.render)).id
        site.check(await wait_for(lambda: "can't write" in site.read_log("workers"), 30), "no flush has failed")
        await asyncio.sleep(5)
        disk.allow_writes()
    site.check(await site.await_status(id, "completed"), "the job hasn't completed after the fault")
    await site.judge_orders()
    disk.cut_power(worker)

    async with loom.Client(site.url, large_values=values) as client:
        site.check(await client.result(id, type=bytes) == program.make_large_value(), "the large value has changed")
