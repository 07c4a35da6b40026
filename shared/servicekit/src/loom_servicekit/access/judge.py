"""The decision whether a caller may make a call, without I/O or a clock."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from functools import cache, lru_cache, reduce
from operator import or_
from typing import Any

from loom.errors import Forbidden, NotFound
from loom.kernel import calls as c
from loom.kernel.model.callers import Identity
from loom.kernel.store.validation import NAMESPACE
from loom.wire.members import dataclasses_within, fields_of
from loom.wire.scopes import NONE, Scope, parse_scope

EVERYWHERE = "*"
"""Stands for all namespaces: for a call that names none, such as ListDue, the caller needs its scope in all of them."""


@dataclass(frozen=True, slots=True)
class Allowance:
    """Scopes in the namespaces that a pattern matches: `orders`, `orders-*` or `*`."""

    scope: Scope
    namespaces: str = EVERYWHERE

    @classmethod
    def parse(cls, text: str) -> Allowance:
        """Parse a text such as `read,start:orders`; without a namespace it means all of them. Raises ValueError."""
        scope, colon, namespaces = text.partition(":")
        if colon and not namespaces:
            raise ValueError(f"{text!r}: write a namespace after the colon, or `*` for all of them")
        if "*" in namespaces[:-1]:
            raise ValueError(f"{namespaces!r}: write `*` only at the end of a namespace")
        return cls(parse_scope(scope), namespaces or EVERYWHERE)

    def __str__(self) -> str:
        return f"{self.scope}:{self.namespaces}"

    def matches(self, namespace: str) -> bool:
        if self.namespaces.endswith("*"):
            return namespace.startswith(self.namespaces[:-1])
        return namespace == self.namespaces


@dataclass(frozen=True, slots=True)
class Caller(Identity):
    """The person or program that a key or token names.

    `rate`: requests per second; None: the service's default. `id`: requests of the same id are counted together.
    """

    allowances: tuple[Allowance, ...]
    rate: int | None = None
    id: str = field(default="", compare=False)

    def __hash__(self) -> int:
        return hash(self.name)

    def scope_in(self, namespace: str | None) -> Scope:
        """Return the caller's scopes in a namespace; with None, those in any namespace."""
        is_name = namespace is None or len(namespace) <= NAMESPACE.longest  # others would fill the cache
        return (_scope_in if is_name else _scope_in.__wrapped__)(self, namespace)


@lru_cache(maxsize=4096)
def _scope_in(caller: Caller, namespace: str | None) -> Scope:
    fitting = [allowance.scope for allowance in caller.allowances if namespace is None or allowance.matches(namespace)]
    return reduce(or_, fitting) if fitting else NONE


def judge(caller: Caller, scope: Scope, namespace: str | None) -> Scope:
    """Return those of `scope` that the caller has in the namespace. With None, any one namespace is enough.

    Raises Forbidden if there are none. Raises NotFound if the caller has no scope at all there, so that callers can't
    find out what exists in other namespaces.
    """
    own_scope = caller.scope_in(namespace)
    if granted := own_scope & scope:
        return granted
    if not own_scope and namespace not in (None, EVERYWHERE):
        raise _nothing_in(caller, namespace)
    where = {None: "some namespace", EVERYWHERE: "all namespaces"}.get(namespace, namespace)
    raise Forbidden(f"{caller.name} needs the scope {str(scope).replace(',', ' or ')} in {where}{_advise(caller)}")


def is_judged_by_path(call: Any, namespace: str | None) -> bool:
    """Return True for an append that refers only to the namespace in its path: `judge_call` would find nothing new."""
    if type(call) is not c.Append or call.namespace != namespace:
        return False
    return call.credential is None or call.credential.namespace == namespace


def judge_call(caller: Caller, call: Any) -> None:
    """Check what depends on the call: further scopes, and the namespaces of all executions that it refers to (I30).

    Raises NotFound for an execution of a namespace where the caller may do nothing.
    """
    for scope in _scopes_within(call):
        judge(caller, scope, call.namespace)
    for namespace in _namespaces_within(call):
        if not caller.scope_in(namespace):
            raise _nothing_in(caller, namespace)


def _nothing_in(caller: Caller, namespace: str | None) -> NotFound:
    return NotFound(f"this key has no scope in the namespace {namespace}{_advise(caller)}", namespace=namespace)


def _advise(caller: Caller) -> str:
    return ": grant the scope to one of the token's groups in LOOM_ACCESS_GROUP_SCOPES" if caller.groups else ""


def _scopes_within(call: Any) -> Iterator[Scope]:
    if isinstance(call, c.Send):
        by_worker = NONE if call.sender is None else Scope.WORK  # the store checks its credential
        yield Scope.SEND | by_worker
        if call.start is not None:
            yield Scope.START | by_worker
    if isinstance(call, c.Cancel) and call.deadline_ms is not None:  # a short one has the effect of `terminate`
        yield Scope.OPERATE | Scope.SERVE
    if isinstance(call, c.Resume) and call.credential is None:
        yield Scope.OPERATE | Scope.SERVE
    if isinstance(call, c.Resume) and (call.verdict or call.result or call.keep_names or call.repeat_names):
        yield Scope.OPERATE | (NONE if call.credential is None else Scope.WORK)  # no service answers for a person


def _namespaces_within(part: Any) -> Iterator[str]:
    for name in _namespaced_fields(type(part)):
        value = getattr(part, name)
        if name == "namespace":
            yield value
        else:
            for item in value if isinstance(value, tuple) else (value,):
                if item is not None:
                    yield from _namespaces_within(item)


def _find_namespaced_fields(cls: Any) -> tuple[str, ...]:
    return tuple(
        name
        for name, hint in fields_of(cls).items()
        if name == "namespace" or any("namespace" in fields_of(inner) for inner in dataclasses_within([hint]))
    )


_namespaced_fields: Callable[[Any], tuple[str, ...]] = cache(_find_namespaced_fields)
"""The fields of a dataclass that are a namespace, or contain one."""
