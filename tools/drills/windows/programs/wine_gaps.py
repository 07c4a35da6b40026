"""The `sitecustomize` of the drill's Python. It works around gaps of Wine 8, none of which real Windows has."""

import _frozen_importlib_external as importing
import _winapi
import ctypes
import os
import stat
import sys
from types import SimpleNamespace

_IS_FOLDER = 16
_EPOCH_S = 11_644_473_600  # from 1601, where the times of Windows begin, to 1970
_read_attributes = ctypes.WinDLL("kernel32").GetFileAttributesExW


def _read_parent_id():
    information = (ctypes.c_size_t * 6)()
    query = ctypes.WinDLL("ntdll").NtQueryInformationProcess
    query(ctypes.c_void_p(-1), 0, information, ctypes.sizeof(information), None)
    return information[5]


def _stat_quickly(path):
    """Wine's `stat` is so slow that imports would take most of the drill's time."""
    words = (ctypes.c_uint32 * 9)()
    if not _read_attributes(path, 0, words):
        raise FileNotFoundError(path)
    kind = stat.S_IFDIR if words[0] & _IS_FOLDER else stat.S_IFREG
    changed_at = (words[6] << 32 | words[5]) / 1e7 - _EPOCH_S
    return SimpleNamespace(st_mode=kind | 0o666, st_mtime=changed_at, st_size=words[8])


sys.modules["_wmi"] = None
vars(_winapi).pop("CopyFile2", None)
os.getppid = _read_parent_id
importing._path_stat = _stat_quickly
