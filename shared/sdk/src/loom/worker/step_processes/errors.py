"""Exceptions on their way between processes. Pickle alone fails for most custom constructors, and drops the traceback.

The copy has the class, the attributes, the causes and the frames of the original. So retry policies, `raises`, logs and
hooks treat the copy like an exception from a thread. Its frames have no local variables.
"""

from __future__ import annotations

import io
import pickle
import sys
import traceback
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from functools import cache
from types import FunctionType, TracebackType
from typing import Any, NamedTuple

from loom.client.values.failures import CAUSES_MAX, read_message
from loom.worker.step_options.declared_errors import make_empty, read_attributes

_MESSAGE = "_loom_message"  # of a copy whose class would compute another one


class _Frame(NamedTuple):
    module: str
    file: str
    function: str
    lineno: int


@dataclass(frozen=True, slots=True, kw_only=True)
class SentError:
    """An exception in parts, so that one part without a pickle doesn't lose the others. Such a part is empty."""

    whole: bytes
    classes: list[bytes]
    """Its class, followed by the bases."""
    module: str
    name: str
    message: str
    attributes: dict[str, bytes]
    frames: list[_Frame]
    members: list[SentError]
    """The exceptions of a group."""
    cause: SentError | None
    context: SentError | None


def pack_error(error: BaseException, causes_max: int = CAUSES_MAX) -> SentError:
    """Return the exception as data."""
    cause = None
    context = None
    if causes_max and error.__cause__ is not None:
        cause = pack_error(error.__cause__, causes_max - 1)
    elif causes_max and error.__context__ is not None and not error.__suppress_context__:
        context = pack_error(error.__context__, causes_max - 1)
    members = error.exceptions if isinstance(error, BaseExceptionGroup) else ()
    return SentError(
        whole=b"" if members else _dump(error),
        classes=[_dump(cls) for cls in type(error).__mro__ if issubclass(cls, BaseException)],
        module=type(error).__module__,
        name=type(error).__qualname__,
        message=error.message if isinstance(error, BaseExceptionGroup) else read_message(error),
        attributes={name: _dump(value) for name, value in (read_attributes(error) | vars(error)).items()},
        frames=[
            _Frame(str(frame.f_globals.get("__name__")), frame.f_code.co_filename, frame.f_code.co_name, lineno or 0)
            for frame, lineno in traceback.walk_tb(error.__traceback__)
        ],
        members=[pack_error(each, causes_max) for each in members],
        cause=cause,
        context=context,
    )


def unpack_error(sent: SentError) -> BaseException:
    """Return an exception of the same class, or of a namesake below the nearest base that this process has imported."""
    error = _make_group(sent) if sent.members else _make_single(sent)
    # A frozen dataclass refuses an ordinary assignment.
    BaseException.__setattr__(error, "__traceback__", _make_traceback(sent.frames))
    if sent.cause is not None:
        BaseException.__setattr__(error, "__cause__", unpack_error(sent.cause))
    if sent.context is not None:
        BaseException.__setattr__(error, "__context__", unpack_error(sent.context))
    return error


def _make_group(sent: SentError) -> BaseException:
    group: BaseException = BaseExceptionGroup.__new__(
        next(_list_classes(sent)), sent.message, [unpack_error(each) for each in sent.members]
    )
    _set_attributes(group, sent)
    return group


def _make_single(sent: SentError) -> BaseException:
    error: BaseException
    with suppress(Exception):  # the pickle is empty, or doesn't fit the constructor
        error = load_without_imports(sent.whole)
        _set_attributes(error, sent)
        if type(error).__qualname__ == sent.name and read_message(error) == sent.message:
            return error
    for cls in _list_classes(sent):
        with suppress(Exception):  # a compiled class may allow no empty instance, and no subclass
            return _make_from_parts(cls, sent)
    return Exception(sent.message)


def _make_from_parts(cls: Any, sent: SentError) -> BaseException:
    error: BaseException = make_empty(cls)
    _set_attributes(error, sent)
    if read_message(error) == sent.message:
        return error
    if cls.__module__ == "builtins":
        # A subclass of KeyError would no longer count as a bug.
        error = cls(sent.message)
        return error
    error = make_empty(_make_namesake(cls, sent.module, sent.name))
    _set_attributes(error, sent)
    vars(error)[_MESSAGE] = sent.message
    return error


def _list_classes(sent: SentError) -> Iterator[Any]:
    """Yield the classes that could stand for the exception's own, the best first."""
    for index, data in enumerate(sent.classes):
        try:
            cls = (
                load_without_imports(data)
                if index == 0
                else _make_namesake(load_without_imports(data), sent.module, sent.name)
            )
        except Exception:  # the class is local, or only the other process has imported it
            continue
        yield cls


@cache
def _make_namesake(base: type[BaseException], module: str, name: str) -> type[BaseException]:
    def get_message(error: BaseException) -> str:
        return vars(error)[_MESSAGE] if _MESSAGE in vars(error) else base.__str__(error)

    members = {"__module__": module, "__qualname__": name, "__str__": get_message}
    return type(name.rpartition(".")[2], (base,), members)


def _set_attributes(error: BaseException, sent: SentError) -> None:
    for name, data in sent.attributes.items():
        with suppress(Exception):  # the pickle is empty, or the attribute is read-only
            value = load_without_imports(data)
            # An OSError whose `filename` was set to None prints that word.
            if value is not None or getattr(error, name, True) is not None:
                BaseException.__setattr__(error, name, value)


def _make_traceback(frames: list[_Frame]) -> TracebackType | None:
    """Return a traceback with these locations. Each frame is that of a generator which never runs."""

    def stand_in() -> Iterator[None]:
        yield

    made = None
    for each in reversed(frames):
        code = stand_in.__code__.replace(co_filename=each.file, co_name=each.function, co_qualname=each.function)
        frame = FunctionType(code, {"__name__": each.module})().gi_frame
        made = TracebackType(made, frame, -1, each.lineno)
    return made


def _dump(value: object) -> bytes:
    try:
        return pickle.dumps(value)
    except Exception:
        return b""


def load_without_imports(data: bytes) -> Any:
    """Return the value of a pickle. Raises ModuleNotFoundError if this process lacks one of its modules."""
    return _WithoutImports(io.BytesIO(data)).load()


class _WithoutImports(pickle.Unpickler):
    """An unpickler that imports nothing. A step may have a process to keep a huge library out of the worker."""

    def find_class(self, module: str, name: str) -> Any:
        if module not in sys.modules:
            raise ModuleNotFoundError(module)
        return super().find_class(module, name)
