"""The names of a function's parameters, by which stored arguments reach the same parameters after a deploy."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from functools import lru_cache
from inspect import Parameter, Signature
from itertools import takewhile
from types import CodeType, FunctionType
from typing import Any
from weakref import WeakKeyDictionary

from loom.client.values.annotations import read_signature
from loom.client.values.guesses import warn_of_rename
from loom.errors import UnsupportedValue
from loom.kernel.model.blocks import UNKNOWN_PARAMETER

Key = int | str
"""The index or keyword of an argument."""

Arguments = tuple[list[Any], dict[str, Any]]

_VARIADIC = (Parameter.VAR_POSITIONAL, Parameter.VAR_KEYWORD)
_ADVICE = "restore the old parameters, and add new ones with defaults or put the change into a new version"


class MeaningChanged(UnsupportedValue):
    """Today's code would read a stored value as another one. This blocks the execution, whatever its `on_bug` is."""


class Parameters:
    """A signature's names, written as in Python: `order, /, cents, *, note, **options`."""

    def __init__(self, text: str) -> None:
        words = text.split(", ") if text else []
        self.text = text
        self.names = [word for word in words if word.isidentifier()]
        self.positional = [word for word in takewhile(lambda word: word[:1] != "*", words) if word != "/"]
        self.by_keyword = self.names[words.index("/") if "/" in words else 0 :]
        self.rest = next((word for word in words if word[:1] == "*" and word[1:].isidentifier()), None)
        self.takes_any_keyword = "**" in text

    @staticmethod
    def of(signature: Signature) -> Parameters:
        """Return the names in a signature."""
        bare = [Parameter(each.name, each.kind) for each in signature.parameters.values()]
        return Parameters(str(Signature(bare))[1:-1])

    def locate_name(self, key: Key) -> str | None:
        """Return the argument's own parameter, or None if the argument goes to one with a star."""
        if isinstance(key, int):
            return self.positional[key] if key < len(self.positional) else None
        return key if key in self.by_keyword else None

    def prefer_index(self, key: Key) -> Key:
        """Return the same key for both ways to pass an argument."""
        return self.positional.index(key) if key in self.positional and key in self.by_keyword else key


_by_code: WeakKeyDictionary[CodeType, Parameters] = WeakKeyDictionary()  # a lambda is a new function in each call


def locate_parameters(function: Callable[..., Any]) -> Parameters | None:
    """Return the parameters of a step's function, or None if the function has no signature."""
    code = function.__code__ if type(function) is FunctionType and not function.__dict__ else None
    if code is not None and (known := _by_code.get(code)):
        return known
    try:
        parameters = Parameters.of(read_signature(function))
    except (TypeError, ValueError):
        return None
    return parameters if code is None else _by_code.setdefault(code, parameters)


@lru_cache(maxsize=1024)
def read_input_parameters(workflow: Callable[..., Any]) -> Parameters:
    """Return the parameters of a workflow function, without the context."""
    return Parameters.of(_drop_context(read_signature(workflow)))


def defaults_to_none(function: Callable[..., Any], name: str) -> bool:
    """Return whether the parameter's default is None. It then takes None whatever its annotation is."""
    return read_signature(function).parameters[name].default is None


def _drop_context(signature: Signature) -> Signature:
    parameters = list(signature.parameters.values())
    is_shared = not parameters or parameters[0].kind is Parameter.VAR_POSITIONAL
    return signature if is_shared else signature.replace(parameters=parameters[1:])


class Binding:
    """The way of stored arguments into a call. `names` has the parameter of each key.

    `sent_to`: the parameters that the sender knew, or None if the keys count as they are. `keywords`: the arguments
    that the sender has named. `guesses_renames` is as in `follow_names`. Raises MeaningChanged, and TypeError if the
    arguments don't match the signature.
    """

    def __init__(
        self,
        function: Callable[..., Any],
        keys: Sequence[Key],
        sent_to: str | None,
        keywords: Collection[str],
        *,
        has_context: bool,
        guesses_renames: bool = False,
    ) -> None:
        whole = read_signature(function)
        signature = _drop_context(whole) if has_context else whole
        now = Parameters.of(signature)
        self._positions = {key: key for key in keys}
        self._defaults: dict[Key, Any] = {}  # of the parameters that the arguments skip
        if sent_to is not None and sent_to != now.text:
            positions = follow_names(Parameters(sent_to), now, keys, keywords, guesses_renames=guesses_renames)
            warn_of_renames(getattr(function, "__name__", "a step"), Parameters(sent_to), now, positions)
            if any(positions[key] != now.prefer_index(key) for key in keys):
                self._positions, self._defaults = positions, _fill_gaps(signature, positions.values())
        args, kwargs = _split({position: position for position in (*self._positions.values(), *self._defaults)})
        by_position = {
            position: name
            for name, given in whole.bind(*([None] if has_context else []), *args, **kwargs).arguments.items()
            for position in (given if whole.parameters[name].kind in _VARIADIC else (given,))
        }
        self.names: dict[Key, str] = {key: by_position[position] for key, position in self._positions.items()}

    def arrange(self, values: Mapping[Key, Any]) -> Arguments:
        """Return the arguments of the call, given the value of each key."""
        return _split({self._positions[key]: value for key, value in values.items()} | self._defaults)


def _split(values: Mapping[Key, Any]) -> Arguments:
    kwargs = {key: value for key, value in values.items() if isinstance(key, str)}
    return [values[index] for index in range(len(values) - len(kwargs))], kwargs


def _fill_gaps(signature: Signature, positions: Collection[Key]) -> dict[Key, Any]:
    last = max((position for position in positions if isinstance(position, int)), default=0)
    gaps = {
        index: each for index, each in enumerate(list(signature.parameters.values())[:last]) if index not in positions
    }
    for each in gaps.values():
        if each.default is each.empty:
            raise MeaningChanged(f"no stored argument is for `{each.name}`: give that parameter a default")
    return {index: each.default for index, each in gaps.items()}


def follow_names(
    old: Parameters, new: Parameters, keys: Iterable[Key], keywords: Collection[str], *, guesses_renames: bool
) -> dict[Key, Key]:
    """Return the new position of each argument, as an index if there is one. Raises MeaningChanged if unsure.

    `guesses_renames`: a new name in the place of a removed one gets its argument. That isn't safe for a value that
    reaches a workflow, where `notify=True` would become `dry_run=True`.
    """
    positions: dict[Key, Key] = {}
    for key in keys:
        position = _locate_position(old, new, key, keywords, guesses_renames=guesses_renames)
        if position is None and old.locate_name(key) not in (None, *new.names) and set(new.names) < set(old.names):
            # The sender has only known further parameters. It is mostly newer, and old code would be the wrong cure.
            raise MeaningChanged(
                f"`{old.locate_name(key)}` may reach the wrong parameter, {UNKNOWN_PARAMETER}: deploy workers that "
                f"have it, and resume. ({old.text}) has become ({new.text})"
            )
        if position is None or position in positions.values():
            name = old.locate_name(key) or (key if isinstance(key, str) else old.rest)
            raise MeaningChanged(
                f"`{name}` may reach the wrong parameter: {_ADVICE}. ({old.text}) has become ({new.text})"
            )
        positions[key] = position
    return positions


def warn_of_renames(owner: str, old: Parameters, new: Parameters, positions: Mapping[Key, Key]) -> None:
    """Warn of each argument that `follow_names` has placed under another name."""
    for key, position in positions.items():
        was = old.locate_name(key) or (old.rest if isinstance(key, int) else key)
        now = new.locate_name(position) or (new.rest if isinstance(position, int) else position)
        if was and now and was != now:
            warn_of_rename(owner, was, now)


def _locate_position(
    old: Parameters, new: Parameters, key: Key, keywords: Collection[str], *, guesses_renames: bool
) -> Key | None:
    name, before = old.locate_name(key), old.prefer_index(key)
    if name in new.names:
        position = new.positional.index(name) if name in new.positional else name
        return position if position == before or name in keywords or _is_only_shifted(old, new, name) else None
    if isinstance(before, str):
        return new.prefer_index(before) if new.takes_any_keyword or before in new.by_keyword else None
    if name is None and old.rest == new.rest is not None:
        return before - len(old.positional) + len(new.positional)
    if guesses_renames and _is_renamed(old, new, before) and (isinstance(key, int) or new.locate_name(before)):
        return before
    return name if name in keywords and new.takes_any_keyword else None


def _is_only_shifted(old: Parameters, new: Parameters, name: str) -> bool:
    """Return whether the name has neither passed nor replaced another old name."""
    index = new.names.index(name)
    return old.locate_name(index) in (None, *new.names) and _has_same_past(old, new, old.names.index(name), index)


def _is_renamed(old: Parameters, new: Parameters, index: int) -> bool:
    """Return whether this position has a new name, and no parameter was added between the same neighbours."""
    name = new.locate_name(index)
    if name is None:
        return new.rest not in (None, old.rest) and not set(old.positional[index:]).intersection(new.names)
    following = next((each for each in old.positional[index:] if each in new.positional), None)
    is_crowded = following is not None and new.positional.index(following) != old.positional.index(following)
    is_in_order = _has_same_past(old, new, min(index, len(old.positional)), index)
    return name not in old.names and is_in_order and not is_crowded


def _has_same_past(old: Parameters, new: Parameters, old_index: int, new_index: int) -> bool:
    """Return whether the same names precede both positions, apart from those that were added or removed."""
    return set(old.names[:old_index]).intersection(new.names) == set(new.names[:new_index]).intersection(old.names)
