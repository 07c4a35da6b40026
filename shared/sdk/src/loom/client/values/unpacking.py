"""Makes a value from its JSON, its note and an annotation.

First the note restores everything that the annotation allows. Then pydantic converts the rest and validates the whole.
A note never causes an import, and never spares a value its validation.
"""

from __future__ import annotations

import dataclasses
import json
import logging
from collections import deque
from collections.abc import Iterable, Mapping
from contextlib import suppress
from copy import deepcopy
from enum import Enum
from functools import lru_cache
from itertools import chain, islice, repeat
from operator import attrgetter, itemgetter
from types import GenericAlias
from typing import Any

from pydantic import BaseModel, RootModel

from loom.client.values.annotations import locate_adapter
from loom.client.values.expected import Expected
from loom.client.values.guesses import warn_of_guess
from loom.client.values.members import StoredNames, list_loaded, name_class
from loom.client.values.notes import Note, read_item_note
from loom.client.values.plain import ATOMS, call_each, convert_at
from loom.client.values.records import (
    cache_by_class,
    has_bare_enums,
    is_inert,
    is_record,
    is_record_class,
    key_of,
    list_fields,
    list_unset,
    read_config,
    read_fields,
    validate_record,
    validate_records,
    write_field,
)
from loom.client.values.sameness import is_same
from loom.client.values.standard import CONTAINERS, SCALARS, SECRETS, Container
from loom.errors import UnsupportedValue
from loom.ids import DecimalString

logger = logging.getLogger("loom.client.payloads")

OPEN = Expected.of(Any)
_CONTAINERS = (list, tuple, dict, deque)
_OF_CONTAINER = {"items", "each"}  # the members of a note that only speaks of the items
_OF_SEQUENCE = {"type", *_OF_CONTAINER}
_OF_RECORD = {"class", "record", "items", "unset", "names"}  # the members of a note that has no exception for a field
FEW_VALUES = 2  # no more values are quicker to restore one by one


def unpack(
    form: Any, note: Note, annotation: Any, subject: str, *, warns: bool = True, names: StoredNames | None = None
) -> Any:
    """Return the value of parsed JSON. `subject` names it in messages, such as `the result of step price`.

    Raises UnsupportedValue if it is of the annotated type, but can't be restored. If it doesn't fit the annotation,
    raises pydantic's ValidationError or whatever a validator raises. `warns`: log classes that no annotation names.
    """
    if not note:
        return _convert(form, form, annotation, subject)
    if "text" in note:
        return _convert_typed(form, note["text"], annotation, subject)
    restorer, expected = Restorer(names=names), Expected.of(annotation)
    try:
        value = restorer.restore(form, note, expected)
    except UnsupportedValue as error:
        raise error.about(subject) from None
    for name in restorer.unannotated if warns else ():
        warn_once(f"{subject} has a {name}, which stays plain JSON because no annotation names its class: add one")
    is_whole = is_record(value) or note.get("type") in SCALARS
    if is_whole and (type(value) is annotation or annotation == type(value) | None):
        return value
    converted = _convert(value, form, annotation, subject)
    if restorer.may_change_again:
        return _keep_records(Restorer().restore(form, note, expected), converted)
    return value if is_same(value, converted) else converted  # pydantic drops some subclasses


def _convert(value: Any, form: Any, annotation: Any, subject: str) -> Any:
    """Convert to the annotated type. If that fails, try the JSON, in which even strict models accept dates as text."""
    if annotation is Any or (annotation is type(value) and annotation in ATOMS):
        return value
    adapter = locate_adapter(annotation)
    if adapter is None:
        if value is form:
            warn_once(f"{subject} stays plain JSON, because pydantic can't convert JSON to {annotation}")
        return value
    try:
        return adapter.validate_python(value, by_name=True, by_alias=True)
    except Exception:
        with suppress(Exception):
            return adapter.validate_json(json.dumps(form, default=str), by_name=True, by_alias=True)
        raise


def _convert_typed(form: Any, text: str, annotation: Any, subject: str) -> Any:
    """Convert what somebody typed: `17` may be meant as text."""
    try:
        return _convert(form, form, annotation, subject)
    except Exception:
        with suppress(Exception):
            return _convert(text, text, annotation, subject)
        raise


def _keep_records(restored: Any, converted: Any) -> Any:
    """Return `converted` with the records of `restored`, which pydantic's validation hasn't touched a second time."""
    if is_record(restored):
        return restored if isinstance(restored, type(converted)) else converted
    if isinstance(restored, dict) and isinstance(converted, dict):
        converted.update({key: _keep_records(restored[key], converted[key]) for key in restored if key in converted})
    elif type(restored) is type(converted) and type(converted) in (list, tuple) and len(restored) == len(converted):
        return type(converted)(map(_keep_records, restored, converted))
    return converted


@lru_cache(maxsize=1024)
def warn_once(text: str) -> None:
    """Log each text once, because every replay would repeat it."""
    logger.warning("%s", text)


class Restorer:
    """Restores values from their notes, as far as an annotation allows them. Everything else stays JSON.

    `classes`: those to use where no annotation names one, by the name in notes. Only a sender's trial knows them.
    `names`: those that the classes must still have.
    """

    def __init__(self, classes: Mapping[str, type[Any]] | None = None, names: StoredNames | None = None) -> None:
        self.unannotated: set[str] = set()  # names of classes whose values stayed JSON
        self.may_change_again = False  # a record has validators that pydantic also runs for its instances
        self._classes = classes or {}
        self._names = names
        self._takes_columns = True

    def restore(self, form: Any, note: Note, expected: Expected) -> Any:
        """Return the value. Raises UnsupportedValue if it is expected, but can't be restored."""
        if not note:
            return form
        cls = self._choose_class(note, expected) if "class" in note else None
        if self._names and "class" in note:
            self._names.check(note["class"][0], cls, expected)
        if cls is None and "record" in note:
            _warn_of_lost_field(form, note, list(filter(is_record_class, expected.classes)))
        if cls is None:
            return self._restore_standard(form, note, expected)
        if "lost" in note:
            raise UnsupportedValue(note["lost"])
        if not is_record_class(cls):
            inner = expected.narrow(cls) if hasattr(cls, "_fields") else OPEN
            return _build_other(cls, self._restore_standard(form, note, inner))
        if self._takes_columns and _suit_columns(cls, [form], note):
            try:
                return self._build_records(cls, [form], note, expected)[0]
            except Exception:
                self._takes_columns = False  # the walk names the bad field, or finds that the class wants the JSON
        return self._build_record(cls, note.get("exact", form), note, expected.narrow(cls))

    def _choose_class(self, note: Note, expected: Expected) -> type[Any] | None:
        names, is_record = note.get("class", []), "record" in note
        cls = expected.choose_class(names, is_model=is_record, is_lost="lost" in note)
        if cls is None and expected.is_open:
            if self._names and (enum := self._names.locate_enum(names[0])):
                return enum
            self.unannotated.add(names[0].partition(":")[2])
            return self._classes.get(names[0]) if is_record or "lost" not in note else None
        if cls is None and is_record:
            _check_distinct(names[0], expected)
        return cls

    def _restore_standard(self, form: Any, note: Note, expected: Expected) -> Any:
        name = note.get("type", "")
        if name in SECRETS:
            form, note = note["content"]
            if expected.admits(SECRETS[name]):
                return SECRETS[name](self.restore(form, note, OPEN))
            return self.restore(form, note, expected)
        if name in SCALARS:
            if not expected.admits(SCALARS[name].cls):
                return form
            if "lost" in note and "class" not in note:
                raise UnsupportedValue(note["lost"])
            return SCALARS[name].read(note.get("exact", form))
        if note.get("record") == "root":
            return self.restore(form, read_item_note(note, "root"), expected)
        items = self._restore_items(form, note, expected)
        if name in CONTAINERS and expected.admits(CONTAINERS[name].cls):
            return _build_container(CONTAINERS[name], items, note, expected)
        return items

    def _restore_items(self, form: Any, note: Note, expected: Expected) -> Any:
        def restore_item(key: int | str, item: Any) -> Any:
            item_note = read_item_note(note, key)
            return convert_at(key, self.restore, item, item_note, expected.at(key)) if item_note else item

        if self._takes_columns and isinstance(form, list | dict) and len(form) > FEW_VALUES:
            try:
                if (restored := self._restore_by_columns(form, note, expected)) is not None:
                    return restored
            except Exception:
                self._takes_columns = False  # one by one, the first bad item raises the error with its position
        if isinstance(form, list):
            return [restore_item(index, item) for index, item in enumerate(form)]
        if not isinstance(form, dict):
            return form
        if "keys" not in note:
            noted = form if "each" in note else note.get("items", ())
            return {key: restore_item(key, item) if key in noted else item for key, item in form.items()}
        keys, expected_key = note["keys"], expected.key()
        return {self._restore_key(key, keys, expected_key): restore_item(key, item) for key, item in form.items()}

    def _restore_key(self, text: str, keys: Any, expected: Expected) -> Any:
        if keys != "int" and text not in keys:
            return text
        key = int(text) if keys == "int" else self.restore(keys[text][0], keys[text][1], expected)
        is_text_expected = not expected.admits(type(key)) and (not expected.members or str in expected.classes)
        with suppress(TypeError):  # it has stayed a dict or a list
            hash(key)
            return text if is_text_expected else key
        return text

    def _build_record(self, cls: type[Any], form: Any, note: Note, expected: Expected) -> Any:
        """Validate the fields, and then put back those that the sender has seen change in its trial."""
        if issubclass(cls, RootModel):
            form, expected = {"root": form}, Expected.of(GenericAlias(dict, (str, list_fields(cls)["root"].annotation)))
        if _validates_instances(cls):
            self.may_change_again, form = True, deepcopy(form)
        if self._names and has_bare_enums(cls):
            self._names.check_bare(form, expected)
        unset = note.get("unset", [])
        restored = self._restore_items(form, note, expected)
        try:
            record = validate_record(cls, _merge_fields(cls, restored, self._restore_kept(note, expected), unset))
        except Exception as error:  # a validator may only know the JSON
            try:
                fields = _merge_fields(cls, form, self._restore_kept(note, expected), unset)
                record = validate_record(cls, fields, is_json=True)
            except Exception:
                raise error from None
        if _is_same_class(note["class"][0], cls) and isinstance(form, dict):
            _check_not_renamed(record, form, note)
        else:
            _warn_of_lost_field(form, note, [cls])
        if noted := note.get("items"):
            _keep_subclasses(record, {key: restored[key] for key in noted if isinstance(restored[key], _CONTAINERS)})
        for name, value in self._restore_kept(note, expected).items():  # anew, as a validator may have changed them
            write_field(record, name, value)
        if isinstance(record, BaseModel):
            record.model_fields_set.difference_update(unset)
        return record

    def _restore_kept(self, note: Note, expected: Expected) -> dict[str, Any]:
        return {
            name: convert_at(name, self.restore, deepcopy(form), own_note, Expected.of(*expected.at(name).members, Any))
            for name, (form, own_note) in note.get("kept", {}).items()
        }

    # Columns: many values that have the same note, and so need each decision only once.

    def _restore_by_columns(self, form: list[Any] | dict[str, Any], note: Note, expected: Expected) -> Any:
        """Return what `_restore_items` does. None if each item may have its own type."""
        if isinstance(form, list):
            return None if expected.has_positions else self._restore_list(form, note, expected.at(0))
        if not note.get("each") or not expected.is_map:
            return None
        items = self._restore_column(list(form.values()), note["each"], expected.at(""))
        if "keys" not in note:
            return dict(zip(form, items, strict=True))
        expected_key = expected.key()
        return dict(zip([self._restore_key(key, note["keys"], expected_key) for key in form], items, strict=True))

    def _restore_list(self, forms: list[Any], note: Note, expected: Expected) -> list[Any]:
        """Restore the items of a list, of each of which `expected` is expected."""
        if note.get("each"):
            return self._restore_column(forms, note["each"], expected)
        values = forms.copy()
        for item_note, indexes in _group_items(note):
            column = self._restore_column(list(map(forms.__getitem__, indexes)), item_note, expected)
            call_each(values.__setitem__, indexes, column)
        return values

    def _restore_column(self, forms: list[Any], note: Note, expected: Expected) -> list[Any]:
        """Return what `restore` returns for each form."""
        if "class" in note:
            # Never remembered, because a subclass may be loaded or defined again at any time.
            cls = self._choose_class(note, expected)
            if cls is not None and len(note) == 1 and _is_found_by_value(cls):
                if self._names:
                    self._names.check(note["class"][0], cls, expected)
                return list(map(cls, forms))
            if cls is not None and _suit_columns(cls, forms, note):
                return self._build_records(cls, forms, note, expected)
        elif len(note) == 1 and (scalar := SCALARS.get(note.get("type", ""))) and expected.admits(scalar.cls):
            return list(map(scalar.read, forms))
        elif len(forms) > FEW_VALUES and (containers := self._restore_containers(forms, note, expected)):
            return containers
        return [self.restore(form, note, expected) for form in forms]

    def _restore_containers(self, forms: list[Any], note: Note, expected: Expected) -> list[Any] | None:
        """Restore lists, tuples or dicts by the columns of their items. None if the forms have no such columns."""
        types = set(map(type, forms))
        if types == {list} and note.keys() <= _OF_SEQUENCE and note.get("type") in (None, "tuple"):
            cls = tuple if note.get("type") and expected.admits(tuple) else list
            if note.get("each") and not expected.has_positions and any(forms):
                items = iter(self._restore_column(list(chain.from_iterable(forms)), note["each"], expected.at(0)))
                return [cls(islice(items, len(form))) for form in forms]
            if set(map(len, forms)) == {len(forms[0])} and len(forms[0]) < len(forms):
                return list(map(cls, self._restore_rows(forms, note, expected)))
        if note.keys() <= _OF_CONTAINER and _have_same_keys(forms):
            return self._restore_rows(forms, note, expected)
        return None

    def _restore_rows(self, forms: list[Any], note: Note, expected: Expected) -> list[Any]:
        """Restore the items of dicts that have the same keys, or of lists that have the same length."""
        rows = list(map(type(forms[0]).copy, forms))
        keys: Iterable[Any] = forms[0] if isinstance(forms[0], dict) else range(len(forms[0]))
        for key in keys:
            if item_note := read_item_note(note, key):
                column = self._restore_column(list(map(itemgetter(key), forms)), item_note, expected.at(key))
                for row, cell in zip(rows, column, strict=True):
                    row[key] = cell
        return rows

    def _build_records(self, cls: type[Any], forms: list[Any], note: Note, expected: Expected) -> list[Any]:
        """Do what `_build_record` does, for forms that have all fields of the class and nothing else."""
        rows = self._restore_rows(forms, note, expected.narrow(cls))
        containers = [key for key in note.get("items", ()) if isinstance(rows[0][key], _CONTAINERS)]
        unset = note.get("unset", [])
        restored = [{key: row[key] for key in containers} for row in rows] if containers else []
        for name in unset:
            default = list_fields(cls)[name].default
            for row in rows:
                if row[name] is default or is_same(default, row[name]):
                    del row[name]
        records = validate_records(cls, rows)
        if containers:
            call_each(_keep_subclasses, records, restored)
        if unset and issubclass(cls, BaseModel):
            call_each(set.difference_update, map(attrgetter("model_fields_set"), records), repeat(unset))
        return records


def _group_items(note: Note) -> Iterable[tuple[Note, list[int]]]:
    """Return each distinct note of a list's items, with the indexes of those items."""
    groups: dict[str, tuple[Note, list[int]]] = {}
    texts: dict[int, str] = {}  # many items may share one object
    for key, item_note in note.get("items", {}).items():
        if id(item_note) not in texts:
            texts[id(item_note)] = repr(item_note)
        groups.setdefault(texts[id(item_note)], (item_note, []))[1].append(int(key))
    return groups.values()


def _suit_columns(cls: type[Any], forms: list[Any], note: Note) -> bool:
    """Return whether `_build_records` can make records of this class from these forms."""
    if not note.keys() <= _OF_RECORD or "record" not in note or not _reads_plain_fields(cls):
        return False
    if len(forms) <= FEW_VALUES and not is_inert(cls):
        # If columns fail, the walk runs all validators again. Only many records are worth that.
        return False
    return _have_same_keys(forms) and forms[0].keys() == list_fields(cls).keys()


def _have_same_keys(forms: list[Any]) -> bool:
    """Return whether all forms are dicts with the same keys, in the same order."""
    return set(map(type, forms)) == {dict} and list(chain.from_iterable(forms)) == list(forms[0]) * len(forms)


@cache_by_class
def _is_found_by_value(cls: type[Any]) -> bool:
    """Return whether this is an enum whose member `restore` finds by calling the class with the JSON."""
    return issubclass(cls, Enum) and not is_record_class(cls) and not hasattr(cls, "_fields")


@cache_by_class
def _reads_plain_fields(cls: type[Any]) -> bool:
    """Return whether this is a record's class that only needs a dict of its fields, and one validation."""
    if not is_record_class(cls) or issubclass(cls, RootModel) or _validates_instances(cls) or has_bare_enums(cls):
        return False
    if locate_adapter(cls) is None or any(field.key != name for name, field in list_fields(cls).items()):
        return False
    if issubclass(cls, BaseModel):
        return not cls.__pydantic_computed_fields__ and not cls.__pydantic_custom_init__
    return all(field.init for field in dataclasses.fields(cls))


def _build_container(container: Container, items: Any, note: Note, expected: Expected) -> Any:
    """Return the container. If it can't be restored, the list or dict of its items may do."""
    if "lost" in note and "class" not in note:
        if container.cls in expected.classes:
            raise UnsupportedValue(note["lost"])
        return items
    with suppress(TypeError):  # the items of a set have stayed dicts
        return container.build(note.get("exact"), items)
    return items


def _is_same_class(sent_as: str, cls: type[Any]) -> bool:
    """Return whether `cls` is the sender's class, which may have moved to another module."""
    if sent_as == name_class(cls):
        return True
    if sent_as.partition(":")[2] != cls.__qualname__:
        return False
    # A program that has both classes, such as v1.Order and v2.Order, may convert on purpose.
    return list_loaded(sent_as) in ([], [cls])


def _warn_of_lost_field(form: Any, note: Note, classes: list[type[Any]]) -> None:
    """Warn if each of these other classes drops a field and fills another. The class and a field may be renamed."""
    if not isinstance(form, dict) or note.get("record") == "root":
        return
    text = None
    for cls in classes:
        spellings = {name: {name, field.key, field.alias} for name, field in list_fields(cls).items()}
        new = [name for name, keys in spellings.items() if keys.isdisjoint(form)]
        dropped = set(form).difference(note.get("unset", ()), *spellings.values())
        if not (new and dropped) or issubclass(cls, RootModel):
            return
        text = text or (
            f"a {note['class'][0].replace(':', '.')} is read as {cls.__name__}, which lacks the field `{min(dropped)}` "
            f"and has the new field `{new[0]}`: if you have renamed the field, make the old name its alias"
        )
    if text:
        warn_of_guess(text)


def _check_not_renamed(record: Any, form: dict[str, Any], note: Note) -> None:
    """Refuse a record whose class drops a recorded field, and has a new one that got its default instead."""
    fields = list_fields(type(record))
    if all(field.key in form for field in fields.values()):
        return
    unread = list_unset(record) if isinstance(record, BaseModel) else list(fields)
    new = [name for name in unread if fields[name].key not in form and name not in note.get("unset", ())]
    known = {*read_fields(record), *getattr(type(record), "model_computed_fields", ()), *note.get("unset", ())}
    dropped = form.keys() - known - {key for field in fields.values() for key in (field.key, field.alias)}
    if new and dropped:
        raise UnsupportedValue(
            f"{type(record).__name__} no longer has this field, but has the new field {new[0]}: "
            "if you have renamed it, make the old name its alias, or otherwise keep the old field",
            min(dropped),
        )


def _keep_subclasses(record: Any, containers: dict[str, Any]) -> None:
    """Put the restored containers into a record where pydantic has only changed their class."""
    for name, value in read_fields(record).items() if containers else ():
        if (key := key_of(type(record), name)) in containers and is_same(containers[key], value):
            write_field(record, name, containers[key])


def _merge_fields(cls: type[Any], given: Any, kept: dict[str, Any], unset: list[str]) -> Any:
    """Return what to validate. Defaults are left out, because they don't have to fit their annotation."""
    if not isinstance(given, dict) or not (kept or unset):
        return kept or given
    replaced = {key_of(cls, name) for name in kept}
    merged = {key: value for key, value in given.items() if key not in replaced} | kept
    fields = list_fields(cls)
    for name in unset:
        key = name if name in kept else key_of(cls, name)
        if name in fields and key in merged and is_same(fields[name].default, merged[key]):
            del merged[key]
    return merged


@cache_by_class
def _validates_instances(cls: type[Any]) -> bool:
    decorators = getattr(cls, "__pydantic_decorators__", None)
    revalidates = read_config(cls).get("revalidate_instances", "never") != "never"
    return bool((decorators and decorators.model_validators) or revalidates)


def _build_other(cls: type[Any], base: Any) -> Any:
    """Return an enum's member, or an instance of another class, for the standard value that it derives from."""
    if hasattr(base, "get_secret_value"):
        return cls(base.get_secret_value())
    if hasattr(cls, "_fields"):
        return cls(*base)
    adapter = None if issubclass(cls, Enum | DecimalString) else locate_adapter(cls)
    return cls(base) if adapter is None else adapter.validate_python(base)


def _check_distinct(name: str, expected: Expected) -> None:
    """Refuse a record of an unknown class if its fields can't decide between the members of a union."""
    seen: dict[Any, type[Any]] = {}
    for cls in filter(is_record_class, expected.classes):
        shape = {(name, repr(field.annotation)) for name, field in list_fields(cls).items()}
        twin = seen.setdefault(frozenset(shape), cls)
        if twin is not cls:
            raise UnsupportedValue(
                f"it is a {name.replace(':', '.')}, and fits both {twin.__name__} and {cls.__name__}: "
                "use one of these, and keep a class under its name while executions need it"
            )
