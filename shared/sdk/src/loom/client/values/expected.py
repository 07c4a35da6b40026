"""The types that an annotation allows at one position of a value, and the choice of a class among them."""

from __future__ import annotations

import collections.abc
import typing
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import lru_cache
from types import NoneType, UnionType
from typing import Annotated, Any, ForwardRef, Literal, NewType, TypeVar, get_args, get_origin

from pydantic import BaseModel, RootModel

from loom.client.values.annotations import read_annotation
from loom.client.values.libraries import is_column_annotation
from loom.client.values.records import cache_by_class, is_record_class, list_fields
from loom.client.values.standard import is_standard
from loom.errors import UnsupportedValue


class Expected:
    """The members of an annotation, without unions and aliases. Any is among them if the annotation says nothing.

    `is_open`: every value is allowed. `classes`: those of the members, such as `list` for `list[int]`.
    `has_positions`: the items of a list may have different types, as in a tuple.
    `is_map`: all items of a dict have the same type.
    """

    def __init__(self, members: tuple[Any, ...]) -> None:
        self.members = members
        self.is_open = any(member is Any for member in members)
        self.classes = [cls for member in members if member is not Any and isinstance(cls := _class_of(member), type)]
        self.has_positions = any(_derives(cls, tuple) or _derives(cls, RootModel) for cls in self.classes)
        self.is_map = all(cls in (dict, Mapping, NoneType) for cls in self.classes)
        self._item = lru_cache(maxsize=256)(self._expect_item)  # every item of a long list asks the same
        self.admits = cache_by_class(self._admits)
        self.narrow = cache_by_class(self._narrow)
        self.has_exactly = cache_by_class(self._has_exactly)

    @staticmethod
    def of(*annotations: Any) -> Expected:
        """Return what any of these annotations allows."""
        try:
            return _expect(annotations)
        except TypeError:  # an annotation is not hashable
            return _expect.__wrapped__(annotations)

    def _admits(self, cls: type[Any]) -> bool:
        """Return whether a value of this standard type needs no conversion, or gets it from a type of pydantic's."""
        return self.is_open or any(_derives(cls, member) or _is_custom(member) for member in self.classes)

    def _has_exactly(self, cls: type[Any]) -> bool:
        """Return whether pydantic serializes a record as this class. As one of its bases, it would lose fields."""
        if any(member is not cls and _derives(cls, member) for member in self.classes):
            return False
        return cls in self.classes or (self.is_open and not self.classes)

    def at(self, key: int | str) -> Expected:
        """Return what is expected of the item or field with this index or key."""
        return self._item(key if self.has_positions or isinstance(key, str) else 0)

    def _expect_item(self, key: int | str) -> Expected:
        return Expected.of(*(annotation for member in self.members for annotation in _list_item_types(member, key)))

    def key(self) -> Expected:
        """Return what is expected of the keys of a dict."""
        mappings = (member for member in self.members if member is Any or _derives(_class_of(member), Mapping))
        return Expected.of(*((get_args(member) or (Any,))[0] for member in mappings))

    def _narrow(self, cls: type[Any]) -> Expected:
        """Return only this class, with the type arguments that the annotation gives it."""
        return Expected.of(*([member for member in self.members if _class_of(member) is cls] or [cls]))

    def choose_class(self, names: Sequence[str], *, is_model: bool, is_lost: bool = False) -> type[Any] | None:
        """Return the first of these classes if it or one of its bases is a member. None if the value is of other types.

        Only members and their loaded subclasses can be chosen. Modules only decide between classes of the same name,
        because a script is `__main__` for itself and has a name for others. Raises UnsupportedValue if the class isn't
        loaded. `is_lost`: the class itself can't be restored.
        """
        module, _, name = names[0].partition(":")
        for cls in self.classes:
            if cls.__qualname__ == name and cls.__module__ == module:
                return cls
        related = {_strip_arguments(each.partition(":")[2]) for each in names} | ({"BaseModel"} if is_model else set())
        bases = [cls for cls in self.classes if _strip_arguments(cls.__qualname__) in related]
        if is_lost:
            # A driver's UUID may have the name of the standard one. That annotation doesn't ask for the subclass.
            bases = [cls for cls in bases if not is_standard(cls)]
        if not bases:
            return None
        loaded = list(dict.fromkeys((*bases, *(cls for base in bases for cls in _list_subclasses(base)))))
        found = [cls for cls in loaded if cls.__qualname__ == name]
        found = found or [cls for cls in loaded if _strip_arguments(cls.__qualname__) == _strip_arguments(name)][:1]
        found = [cls for cls in found if cls.__module__ == module][:1] or found
        if len({cls.__module__ for cls in found}) != 1:
            raise UnsupportedValue(
                f"it is a {module}.{name}, and this program hasn't loaded that subclass of {bases[0].__name__}: "
                "import its module here, and keep a class under its name while executions need it"
            )
        return found[0]


@lru_cache(maxsize=4096)
def _expect(annotations: tuple[Any, ...]) -> Expected:
    return Expected(tuple(member for annotation in annotations for member in _list_members(annotation)))


def _is_custom(cls: type[Any]) -> bool:
    """Return whether the class only stands for a rule of pydantic's, as AwareDatetime does."""
    return cls.__bases__ == (object,) and hasattr(cls, "__get_pydantic_core_schema__") and cls is not BaseModel


def _strip_arguments(name: str) -> str:
    return name.partition("[")[0]


def _list_subclasses(cls: type[Any]) -> Iterator[type[Any]]:
    """Yield the loaded subclasses, newest first, so that a class which was defined again hides its predecessor."""
    for subclass in reversed(type.__subclasses__(cls)):
        yield subclass
        yield from _list_subclasses(subclass)


def _class_of(member: Any) -> Any:
    return get_origin(member) or member


def _derives(cls: Any, base: type[Any]) -> bool:
    with suppress(TypeError):  # one is no class, or a TypedDict
        return issubclass(cls, base)
    return False


def _list_members(annotation: Any) -> Iterable[Any]:
    if type(annotation) is type and annotation is not object:
        return (annotation,)
    origin, arguments = get_origin(annotation), get_args(annotation)
    if origin in (typing.Union, UnionType):
        return Expected.of(*arguments).members
    if origin is Literal:
        return tuple(type(value) for value in arguments)
    if origin is Annotated or (arguments and getattr(origin, "_name", None) in _QUALIFIERS):
        return _list_members(arguments[0])
    if arguments and is_column_annotation(origin):
        return _list_members(arguments[0])
    if isinstance(annotation, NewType):
        return _list_members(annotation.__supertype__)
    if isinstance(annotation, TypeVar):
        return Expected.of(*(annotation.__constraints__ or (annotation.__bound__ or Any,))).members
    if type(alias := _class_of(annotation)).__name__ == "TypeAliasType":
        return _list_members(_fill_in(alias.__value__, annotation))
    # These name no class to convert to, so a value must not be refused for them.
    is_vague = annotation is object or isinstance(annotation, str | ForwardRef)
    return (Any,) if is_vague or getattr(_class_of(annotation), "_is_protocol", False) else (annotation,)


_QUALIFIERS = ("Final", "Required", "NotRequired", "ReadOnly")


def _list_item_types(member: Any, key: int | str) -> Iterable[Any]:
    """Return the annotation of the member's item, or nothing if the member has no such item."""
    cls, arguments = _class_of(member), get_args(member)
    if member is Any or cls is collections.abc.Hashable:
        return (Any,)
    if is_record_class(cls):
        return _list_field_types(member, key)
    if hasattr(cls, "__required_keys__"):  # a TypedDict
        return (_fill_in(read_annotation(cls, str(key)), member),)
    if _derives(cls, tuple) and hasattr(cls, "_fields") and isinstance(key, int):
        return tuple(_fill_in(read_annotation(cls, name), member) for name in cls._fields[key : key + 1])
    if cls is tuple and arguments and arguments[-1] is not ... and isinstance(key, int):
        return arguments[key : key + 1]
    if _derives(cls, Mapping):
        return () if isinstance(key, int) else (arguments[-1] if arguments and cls is not Counter else Any,)
    return (arguments[0] if arguments else Any,) if _derives(cls, Iterable) and not _derives(cls, str) else ()


def _list_field_types(member: Any, key: int | str) -> Iterable[Any]:
    cls = _class_of(member)
    fields = list_fields(cls)
    if issubclass(cls, RootModel):
        return Expected.of(fields["root"].annotation).at(key).members
    field = fields.get(str(key)) or next((field for field in fields.values() if key in (field.key, field.alias)), None)
    if field is not None:
        return (_fill_in(field.annotation, member),)
    return (Any,) if issubclass(cls, BaseModel) and cls.model_config.get("extra") == "allow" else ()


def _fill_in(annotation: Any, member: Any) -> Any:
    """Replace the type variables in an annotation by the arguments of the generic `member` that it belongs to."""
    arguments = dict(zip(getattr(get_origin(member), "__parameters__", ()), get_args(member), strict=False))
    if not arguments:
        return annotation
    if isinstance(annotation, TypeVar):
        return arguments.get(annotation, annotation)
    variables = getattr(annotation, "__parameters__", ()) if get_origin(annotation) else ()
    return annotation[tuple(arguments.get(each, each) for each in variables)] if variables else annotation
