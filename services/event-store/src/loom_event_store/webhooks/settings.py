"""The webhooks in LOOM_WEBHOOKS, which is TOML with a table for each. No error quotes a value, which may be secret."""

from __future__ import annotations

import re
import tomllib
from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import combinations
from pathlib import Path
from typing import Any

from loom.ids import Namespace
from loom.kernel import calls as c
from loom.kernel.store.validation import SCHEDULE_NAME, text_form
from loom.text_files import read_secret_file
from loom_event_store.clients.start import WORKFLOW_KEY
from loom_event_store.webhooks.signatures import PROVIDERS, Key, Provider

NAME = SCHEDULE_NAME  # it begins the ids of executions, too

_FORMS = {
    "workflow": WORKFLOW_KEY,
    "namespace": text_form(c.Start, "namespace"),
    "queue": text_form(c.Start, "queue"),
}
_DEFAULTS = {"namespace": "default", "queue": "default", "shares_secret": False}
_MEMBERS = ("provider", *_FORMS, "secret", "secret_file", "shares_secret")
_EXAMPLE = 'payments = {provider = "stripe", workflow = "settle", secret = "whsec_..."}'


@dataclass(frozen=True, slots=True, kw_only=True)
class Webhook:
    """A provider's way to one workflow. A signature may be made with any of the `keys`."""

    name: str
    provider: Provider
    namespace: Namespace
    workflow: str  # or name@version
    queue: str
    keys: tuple[Key, ...] = field(repr=False)
    shares_secret: bool


def read_webhooks(text: str) -> tuple[Webhook, ...]:
    """Return the webhooks of the setting. Raises ValueError."""
    try:
        tables = tomllib.loads(text)
    except tomllib.TOMLDecodeError as error:
        where = "".join(re.findall(r" \(at [\w ,]+\)$", str(error)))
        raise ValueError(
            f"isn't valid TOML{where}: use the form {_EXAMPLE}, or put a file's path into LOOM_WEBHOOKS_FILE"
        ) from None
    webhooks = tuple(_read_webhook(name, table) for name, table in tables.items())
    for one, other in combinations(webhooks, 2):
        is_shared = one.provider is other.provider and any(key in other.keys for key in one.keys)
        if is_shared and not (one.shares_secret and other.shares_secret):
            raise ValueError(
                f"{one.name} and {other.name} have the same secret, so a delivery for one is valid for the other: "
                "give each its own secret, or set `shares_secret = true` in both"
            )
    return webhooks


def _read_webhook(name: str, table: Any) -> Webhook:
    if not isinstance(table, dict):
        raise ValueError(f"each webhook needs a table with its name: use the form {_EXAMPLE}")
    if NAME.why_not(name):
        raise ValueError(f"the name of a webhook {NAME.rule}")
    try:
        return _read_table(name, _DEFAULTS | table)
    except ValueError as error:
        raise ValueError(f"in {name}, {error}") from None


def _read_table(name: str, table: dict[str, Any]) -> Webhook:
    if unknown := sorted(table.keys() - _MEMBERS):
        raise ValueError(f"{unknown[0][:20]!a} is unknown: use {', '.join(_MEMBERS)}")
    if (provider := PROVIDERS.get(str(table.get("provider")))) is None:
        raise ValueError(f"`provider` must be {' or '.join(PROVIDERS)}")
    for member, form in _FORMS.items():
        if not isinstance(table.get(member), str) or form.why_not(table[member]):
            raise ValueError(f"`{member}` {form.rule}")
    if not isinstance(table["shares_secret"], bool):
        raise ValueError("`shares_secret` must be true or false, without quotes")
    secrets = [*_list_secrets(table)]
    if not secrets or not all(secrets):
        raise ValueError("a secret is missing or empty: set `secret` or `secret_file`")
    try:
        keys = tuple(map(provider.read_key, secrets))
    except ValueError as error:
        raise ValueError(f"each secret {error}") from None
    target = {member: table[member] for member in _FORMS}
    return Webhook(name=name, provider=provider, keys=keys, shares_secret=table["shares_secret"], **target)


def _list_secrets(table: dict[str, Any]) -> Iterator[str]:
    given = table.get("secret", [])
    for secret in given if isinstance(given, list) else [given]:
        if not isinstance(secret, str):
            raise ValueError("`secret` must be a text in quotes, or a list of texts")
        yield secret.strip()
    if "secret_file" in table:
        yield from filter(None, map(str.strip, _read_file(Path(str(table["secret_file"]))).splitlines()))


def _read_file(file: Path) -> str:
    try:
        return read_secret_file(file)
    except OSError as error:
        raise ValueError(f"`secret_file` can't be read ({error.strerror}): check its path and permissions") from None
    except ValueError as error:
        raise ValueError(f"`secret_file` {error}") from None
