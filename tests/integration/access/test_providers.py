"""Nobody approves their own payout, with tokens in the shapes of real providers (I65)."""

import pytest

from loom.kernel import calls as c
from loom.stores.memory import MemoryEventStore
from loom_conformance import Subject
from loom_conformance.approvals import KEY, start_asking
from loom_conformance.harness import Harness
from loom_event_store.app import build_service
from loom_event_store.settings import EventStoreSettings
from loom_servicekit.access.gate import open_gate
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.process.app import create_app
from loom_servicekit.settings import SettingsError, read_settings
from tests.fixtures.console_forms import browse
from tools.drills.access.identity import token
from tools.drills.access.matrix import Keys, access_of

ADDRESS = "ada@shop.example"
ADA = {
    "oid": ({"sub": "pairwise-1", "aud": "api"}, {"sub": "pairwise-2", "aud": "console"}),  # Entra ID
    "person": ({"sub": ADDRESS, "aud": "api"}, {"sub": "00u1", "aud": "console"}),  # Okta
}
"""By the id claim: one person's token for the API, and that for the console."""


class Door:
    """An event store with two audiences and further settings of access."""

    def __init__(self, folder, **access):
        access = {"AUDIENCE": "api, console,", "ID_CLAIM": "sub", **access}
        variables = {f"LOOM_ACCESS_{name}": value for name, value in access.items()}
        settings = read_settings(EventStoreSettings, access_of(folder, Keys(folder)) | variables)
        self.store = MemoryEventStore()
        self.harness = Harness(Subject("m", self.store), "people")
        service = build_service(settings, store=self.store, bus=InProcessBus())
        self.app = create_app([service], gate=open_gate(settings.access))

    async def request(self, method, path, claims, body=None):
        signed = token(**{"aud": "api", "scope": "loom:read,start,decide", **claims})
        async with browse(self.app) as http:
            url = f"/v1/namespaces/{self.harness.namespace}/{path}"
            return await http.request(method, url, json=body, headers={"Authorization": f"Bearer {signed}"})

    async def read_caller(self, claims):
        (await self.request("POST", "workflows/payout?id=p", claims, {})).raise_for_status()
        log = await self.store.ask(c.ReadEvents(namespace=self.harness.namespace, execution_id="p"))
        return log.events[0].payload.parse().get("caller")

    async def decide(self, claims, **deciders):
        execution = await start_asking(self.harness, **deciders)
        response = await self.request("POST", f"executions/{execution.ref.execution_id}/decide/{KEY}", claims, True)
        return response.status_code


@pytest.mark.parametrize("claim", ADA)
@pytest.mark.parametrize(("is_set", "status"), [(True, 403), (False, 200)])
async def test_a_second_token_of_the_starter_is_barred(tmp_path, claim, is_set, status):
    """Without the setting, the second token passes for another person."""
    door = Door(tmp_path, ID_CLAIM=claim if is_set else "sub")
    first, second = (each | {claim: "id-of-ada"} for each in ADA[claim])

    caller = await door.read_caller(first)

    assert await door.decide(second, not_by=[caller]) == status
    assert await door.decide({"sub": "bob", claim: "id-of-bob"}, not_by=[caller]) == 200


@pytest.mark.parametrize("oid", [None, "", ["a"], "\ud800"])
async def test_a_token_without_the_claim_is_no_caller_and_never_decides(tmp_path, oid):
    """Its `sub` in `not_by` wouldn't bar the person's other tokens."""
    door = Door(tmp_path, ID_CLAIM="oid")

    assert await door.read_caller({"oid": oid}) is None
    assert await door.decide({"oid": oid}) == 403


@pytest.mark.parametrize(
    ("deciders", "status"),
    [
        ({"not_by": ["old-sub"]}, 403),
        ({"not_by": [ADDRESS.upper()]}, 403),
        ({"not_by": ["ID"]}, 200),
        ({"by": ["old-sub"]}, 200),
        ({"by": ["id"]}, 200),
        ({"by": [ADDRESS]}, 403),
    ],
)
async def test_a_readable_name_bars_but_never_admits(tmp_path, deciders, status):
    """A stored `sub` does both."""
    door = Door(tmp_path, ID_CLAIM="oid", NAME_CLAIM="email")

    assert await door.decide({"sub": "old-sub", "oid": "id", "email": ADDRESS}, **deciders) == status


@pytest.mark.parametrize(
    ("name", "claim", "warns"), [(ADDRESS, "", True), (ADDRESS, "email", False), ("ada", "", False)]
)
async def test_why_warns_of_an_address_that_nothing_is_compared_with(tmp_path, name, claim, warns):
    """The warning names the setting."""
    door = Door(tmp_path, NAME_CLAIM=claim)
    execution = await start_asking(door.harness, not_by=[name])

    why = await door.request("GET", f"executions/{execution.ref.execution_id}/why", {})

    assert ("LOOM_ACCESS_NAME_CLAIM" in why.json()["next"]) == warns


@pytest.mark.parametrize(
    ("claims", "reason"),
    [
        ({"aud": None, "client_id": "api", "token_use": "access"}, "no claim `aud`"),  # Cognito
        ({"aud": ["", "other"]}, "LOOM_ACCESS_AUDIENCE"),
        ({"exp": 1}, "expired"),
        ({"nbf": 2**40}, "clocks"),
        ({"sub": None}, "no claim `sub`"),
        ({"sub": "\ud800"}, "lone surrogate"),
    ],
)
async def test_the_log_has_the_reason_for_refusing_a_signed_token(tmp_path, caplog, claims, reason):
    """The caller only gets a 401."""
    assert await Door(tmp_path).decide(claims) == 401
    assert reason in caplog.text


@pytest.mark.parametrize(
    ("name", "value"),
    [("GROUP_SCOPES", "[" * 100_000), ("GROUP_SCOPES_FILE", "/dev/zero"), ("KEYS", "/dev/zero")],
    ids=["nested", "endless value", "endless keys"],
)
def test_a_huge_setting_is_named(tmp_path, name, value):
    """There is no traceback."""
    with pytest.raises(SettingsError, match=f"LOOM_ACCESS_{name}"):
        Door(tmp_path, **{name: value})


def test_several_audiences_need_a_choice_of_the_id_claim(tmp_path):
    """With one audience, a person has one `sub`."""
    with pytest.raises(ValueError, match=r"LOOM_ACCESS_ID_CLAIM.*approve their own request"):
        Door(tmp_path, ID_CLAIM="")

    assert Door(tmp_path, ID_CLAIM="", AUDIENCE="api")
