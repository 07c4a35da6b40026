"""Pointers to objects: values that are too large for the store, and that retention deletes from a bucket."""

from __future__ import annotations

import secrets

from loom.errors import Invalid, NotFound, TooLarge
from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.kernel.model.large_values import Reference
from loom.kernel.model.objects import LABEL, OBJECT_BYTES, ObjectName, Pointer
from loom.kernel.model.raw_json import RawJson
from loom.kernel.model.store_limits import TOGETHER_MAX
from loom_conformance.case import Suite
from loom_conformance.checks import check_equal, check_refused
from loom_conformance.harness import Harness
from loom_conformance.large_values import forget_unused_values, read_value, store_value

SUITE = Suite("objects")

SIZE = 500_000_000


async def store_pointer(
    harness: Harness, content: str = "a", fingerprint: bytes | None = None, size: int = SIZE
) -> tuple[RawJson, ObjectName]:
    """Store a new pointer, with digest and fingerprint made of these characters. Return its reference and object."""
    known = None if fingerprint is None else fingerprint * 32
    pointer = Pointer(size=size, sha256=content * 64, fingerprint=known, nonce=secrets.token_hex(16))
    payload, digest = await store_value(harness, pointer.encode())
    return payload, ObjectName(namespace=harness.namespace, digest=digest)


async def _list_unused(harness: Harness, *own: ObjectName) -> set[ObjectName]:
    """Return those of these objects that are unused. Remove the pointers of other cases, which could fill the list."""
    listed = (await harness.store.ask(c.Purge())).objects
    while others := tuple(name for name in listed if name.namespace == harness.namespace and name not in own):
        listed = (await harness.store.ask(c.Purge(deleted=others))).objects
    return set(listed) & set(own)


@SUITE.case
async def a_reference_has_the_size_of_its_object(harness: Harness) -> None:
    """I63: a pointer must be well formed."""
    payload, name = await store_pointer(harness)

    check_equal(payload, Reference(digest=name.digest, size=SIZE).payload)
    await check_refused(Invalid, store_value(harness, LABEL + b" ../elsewhere"))
    await check_refused(TooLarge, store_pointer(harness, size=OBJECT_BYTES + 1))


@SUITE.case
async def an_object_is_listed_a_day_after_its_last_use(harness: Harness) -> None:
    """I63: also one that was never used. Its pointer outlasts every purge, until retention has deleted the object."""
    (used, of_used), (_, never_used) = await store_pointer(harness), await store_pointer(harness)
    execution = await harness.start_ended(input=used)
    _, digest = await store_value(harness, b'"no pointer"')
    own = of_used, never_used, ObjectName(namespace=harness.namespace, digest=digest)
    check_equal(await _list_unused(harness, *own), set())

    await forget_unused_values(harness)
    await execution.delete()
    check_equal(await _list_unused(harness, *own), {never_used})
    await forget_unused_values(harness)
    check_equal(await _list_unused(harness, *own), {never_used, of_used})

    await harness.store.ask(c.Purge(deleted=(never_used,)))
    check_equal(await _list_unused(harness, *own), {of_used})
    await check_refused(NotFound, read_value(harness, never_used.digest))


@SUITE.case
async def a_purge_only_removes_pointers_that_are_unused(harness: Harness) -> None:
    """I63: whatever the caller claims to have deleted."""
    (used, of_used), (_, young) = await store_pointer(harness), await store_pointer(harness)
    await harness.start(input=used)

    await harness.store.ask(c.Purge(deleted=(of_used, young)))

    await read_value(harness, of_used.digest)
    await read_value(harness, young.digest)
    await check_refused(TooLarge, harness.store.ask(c.Purge(deleted=(young,) * (TOGETHER_MAX + 1))))


@SUITE.case
async def an_archived_object_is_never_listed(harness: Harness) -> None:
    """I47, I63: the copy in the archive only has its pointer."""
    payload, name = await store_pointer(harness)
    execution = await harness.start_ended(input=payload)

    await harness.store.ask(c.Purge(archived=(name, name, ObjectName(namespace=harness.namespace, digest="0" * 64))))
    await execution.delete()
    await forget_unused_values(harness)

    check_equal(await _list_unused(harness, name), set())


@SUITE.case
async def an_object_raises_the_replay_number_of_an_old_log(harness: Harness) -> None:
    """The log keeps its rules, and other large values change nothing."""
    with harness.earlier_rules(4):
        execution = await harness.start_owned()
    before = await execution.head()
    (small, _), (large, _) = await store_value(harness, b"1"), await store_pointer(harness)

    await execution.append(NewEvent(kind="NOTED", payload=small))
    check_equal((await execution.head()).replay, before.replay)
    await execution.append(NewEvent(kind="NOTED", payload=large))

    after = await execution.head()
    check_equal((after.replay, after.replay_rules), (7, before.replay_rules))
