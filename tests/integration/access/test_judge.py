"""Scopes, namespaces, and the calls that they allow."""

import sys
from dataclasses import replace

import pytest

from loom.errors import Forbidden, NotFound
from loom.ids import ANY, Credential, ExecutionId, GrantSecret, Incarnation, Namespace, Sequence, Token
from loom.kernel import calls as c
from loom.wire.paths import PATHS
from loom.wire.scopes import Scope
from loom_servicekit.access.judge import EVERYWHERE, Allowance, Caller, judge, judge_call
from tools.drills.access.examples import example


def caller(*allowances: str) -> Caller:
    """Return a caller with these allowances."""
    return Caller("ada", tuple(map(Allowance.parse, allowances)))


def test_a_text_too_long_for_a_namespace_is_not_kept() -> None:
    """Otherwise a caller with a single scope could fill the memory of the service with long paths."""
    text = "x" * 100_000
    references = sys.getrefcount(text)

    assert caller("read").scope_in(text) == Scope.READ

    assert sys.getrefcount(text) == references


@pytest.mark.parametrize(
    ("allowance", "namespace", "is_let_in"),
    [
        ("read", "orders", True),
        ("read", EVERYWHERE, True),
        ("read:orders", "orders", True),
        ("read:orders", "orders-eu", False),
        ("read:orders", "Orders", False),
        ("read:orders", EVERYWHERE, False),
        ("read:orders-*", "orders-eu", True),
        ("read:orders-*", "orders", False),
        ("read:orders-*", EVERYWHERE, False),
        ("start,read:orders", "orders", True),
        ("start:orders", "orders", False),
    ],
)
def test_a_scope_holds_in_the_namespaces_that_its_pattern_matches(
    allowance: str, namespace: str, is_let_in: bool
) -> None:
    """A call about all namespaces needs its scope in all of them."""
    if is_let_in:
        judge(caller(allowance), Scope.READ, namespace)
    else:
        with pytest.raises((Forbidden, NotFound)):
            judge(caller(allowance), Scope.READ, namespace)


def test_a_foreign_namespace_looks_as_if_it_were_empty() -> None:
    """`forbidden` would reveal that it exists. If the caller has some rights there, the error names the
    missing scope.
    """
    with pytest.raises(NotFound):
        judge(caller("read:orders"), Scope.READ, "payroll")
    with pytest.raises(Forbidden, match="operate or serve in orders"):
        judge(caller("read:orders"), Scope.OPERATE | Scope.SERVE, "orders")


@pytest.mark.parametrize("text", ["", "reed", "read,", "read:or*ders", "*", "read:"])
def test_malformed_allowances_are_rejected(text: str) -> None:
    """A typing mistake must not create a key that allows nothing, or too much."""
    with pytest.raises(ValueError, match=r"scope|namespace"):
        Allowance.parse(text)


def resume(credential: Credential | None = None) -> c.Resume:
    """Return a call that resumes a park."""
    return c.Resume(
        namespace=Namespace("orders"),
        execution_id=ExecutionId("o-1"),
        incarnation=ANY,
        park_seq=Sequence(2),
        credential=credential,
    )


def credential_in(namespace: str) -> Credential:
    """Return an owner's credential for an execution in this namespace."""
    return Credential(
        namespace=Namespace(namespace),
        execution_id=ExecutionId("o-1"),
        incarnation=Incarnation(1),
        token=Token(1),
        grant_secret=GrantSecret("n" * 22),
    )


def test_only_operators_and_services_resume_parks_of_others() -> None:
    """A worker resumes only executions that it owns, and decides no approval."""
    judge_call(caller("work"), resume(credential_in("orders")))
    judge_call(caller("operate"), resume())
    judge_call(caller("serve"), resume())
    with pytest.raises(Forbidden):
        judge_call(caller("work"), resume())


def test_a_cancel_with_deadline_zero_needs_the_right_to_terminate() -> None:
    """Otherwise it would be a `terminate` by another name."""
    cancel = c.Cancel(namespace=Namespace("orders"), execution_id=ExecutionId("o-1"), chain=ANY)

    judge_call(caller("start"), cancel)
    with pytest.raises(Forbidden):
        judge_call(caller("start"), replace(cancel, deadline_ms=0))


def test_a_send_that_starts_needs_the_scope_start() -> None:
    """Otherwise the right to send would allow to start any workflow."""
    send = c.Send(
        namespace=Namespace("orders"),
        execution_id=ExecutionId("o-1"),
        chain=ANY,
        message_id="m",
        name="paid",
        start=c.StartIfAbsent(workflow="order"),
    )

    judge_call(caller("send,start"), send)
    with pytest.raises(Forbidden):
        judge_call(caller("send"), send)


def test_a_worker_may_send_messages_for_an_execution_it_owns() -> None:
    """It does not need the scope `send`."""
    send = c.Send(
        namespace=Namespace("orders"), execution_id=ExecutionId("o-2"), chain=ANY, message_id="m", name="paid"
    )

    judge_call(caller("work"), replace(send, sender=credential_in("orders")))
    with pytest.raises(Forbidden):
        judge_call(caller("work"), send)


def test_access_to_every_execution_named_in_a_call_is_checked() -> None:
    """I30: this includes the execution in an owner's credential."""
    with pytest.raises(NotFound):
        judge_call(caller("work:orders"), resume(credential_in("payroll")))


def test_every_call_requires_a_scope() -> None:
    """Without a scope nobody could make the call."""
    assert [path.name for path in PATHS if not path.scope] == []


@pytest.mark.parametrize(
    "answer", [{"verdict": "repeat"}, {"result": "1"}, {"keep_names": ("a",)}, {"repeat_names": ("a",)}]
)
def test_a_service_resumes_but_answers_no_question(answer):
    """Neither does a credential from `acquire-if-parked` allow it."""
    for plain in (resume(), resume(example(Credential, ""))):
        judge_call(caller("serve"), plain)
        judge_call(caller("operate"), replace(plain, **answer))
        with pytest.raises(Forbidden, match="operate"):
            judge_call(caller("serve"), replace(plain, **answer))
