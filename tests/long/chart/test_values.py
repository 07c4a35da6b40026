"""The values of the charts: each is described, documented and has an effect."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

import pytest

from tests.long.chart.rendering import LOOM, LOOM_DEV, SCENARIOS, NotRendered, template, without_new_keys
from tools.generate.chart_docs import CHARTS, Value, documents_of, read_values, schema_of, table_of

OF_PODS = {
    "extraEnv": [{"name": "OTHER", "value": "1"}],
    "envFrom": [{"secretRef": {"name": "other"}}],
    "volumes": [{"name": "other", "emptyDir": {}}],
    "volumeMounts": [{"name": "other", "mountPath": "/other"}],
    "sidecars": [{"name": "other", "image": "other"}],
}

# Other values where the schema admits only some.
OTHERS = {
    "auth.tokens.jwks": "https://elsewhere/keys",
    "image.digest": f"sha256:{'f' * 64}",
    "tracing.endpoint": "http://elsewhere:4318",
    "tracing.url": "http://elsewhere:16686",
    "logs.url": "http://elsewhere:3000/?q={execution_id}",
    "kafka.bootstrap": ["elsewhere:9092"],
    "archive.s3.url": "s3://elsewhere",
    "archive.s3.endpoint": "http://elsewhere",
    "archive.volume": {"emptyDir": {}},
    "largeValues.url": "s3://elsewhere",
    "networkPolicy.clients": [],
    "networkPolicy.scrapers": [],
    "networkPolicy.extraEgress": [{"to": []}],
    "components.event-store.settings": {"LOOM_LIMITS_LOG_EVENTS": 7},
    "components.supervisor.settings": {"LOOM_SWEEP_MS": 7},
    "components.timers.settings": {"LOOM_SWEEP_MS": 7},
    "components.retention.settings": {"LOOM_KEEP_FAILED": 7},
    "jobs.tolerations": [{"operator": "Exists"}],
    "webhooks": {"other": {"workflow": "other", "secret": {"existingSecret": "other"}}},
    "workers": {"other": {"image": "other", "target": "other"}},
    "defaults.tolerations": [{"operator": "Exists"}],
    "httpRoute.parentRefs": [{"name": "other"}],
    "httpRoute.timeout": "1h",
    "workerDefaults.hungThreads": 7,
    "workerDefaults.processes": 3,
    "networkPolicy.extraIngress": [{"from": []}],
    **{
        f"{section}.{name}": other
        for section in ("defaults", "workerDefaults", "jobs")
        for name, other in OF_PODS.items()
    },
}

# Options without which no scenario uses a value.
NEEDED = {"kafka.tokenFile": ("--set-json", 'kafka.mechanism="OAUTHBEARER",kafka.tokenFile="/token"')}
NEEDED["kafka.tokenExtensions"] = NEEDED["kafka.tokenFile"]
NEEDED["ingress.withoutSecret"] = ("--set", "ingress.tlsSecret=")


def leaves(values: Sequence[Value]) -> Iterator[Value]:
    """List the values that aren't sections."""
    for value in values:
        yield from leaves(value.parts) if value.parts else (value,)


def read(chart: Path) -> tuple[Value, ...]:
    """Read the values of a chart."""
    return read_values((chart / "values.yaml").read_text("utf-8"))


def other_than(value: Value) -> Any:
    """Choose a value that differs from the default and that the schema admits."""
    if value.name in OTHERS:
        return OTHERS[value.name]
    match value.default:
        case bool():
            return not value.default
        case int() | float():
            return value.default / 2 if "maximum" in value.schema else value.default + 1
        case str():
            return next((each for each in value.schema.get("enum", ()) if each != value.default), "other")
        case list():
            return ["other"]
    return {**value.default, "other": "1"}


def has_effect(chart: Path, value: Value) -> bool:
    """Does the value change what is rendered in any scenario?"""
    needed = NEEDED.get(value.name, ())
    changed = (*needed, "--set-json", f"{value.name}={json.dumps(other_than(value))}")
    return any(
        without_new_keys(render_or_refuse(chart, values, *changed))
        != without_new_keys(render_or_refuse(chart, values, *needed))
        for of, values in SCENARIOS
        if of == chart
    )


def render_or_refuse(chart: Path, values: Path, *options: str) -> str:
    """Return what is rendered, or the message of a template that asks for another value."""
    try:
        return template(chart, values, *options)
    except NotRendered as refused:
        if "execution error" not in str(refused):  # the schema would refuse a value that nothing uses, too
            raise
        return str(refused)


LEAVES = [(chart, value) for chart in (LOOM, LOOM_DEV) for value in leaves(read(chart)) if value.name != "dev"]


@pytest.mark.parametrize(("chart", "value"), LEAVES, ids=[f"{chart.name}-{value.name}" for chart, value in LEAVES])
def test_every_chart_value_has_an_effect(chart: Path, value: Value) -> None:
    """A value that no template uses is a promise that nobody keeps."""
    assert has_effect(chart, value)


def test_a_chart_value_without_effect_is_reported() -> None:
    """Negative control: the schema admits `enabled`, but no template of the chart reads it."""
    assert not has_effect(LOOM, Value(("enabled",), True, "", {}, ()))


def test_every_chart_value_has_a_description() -> None:
    """README.md has a row for each value that has one."""
    assert [value.name for _, value in LEAVES if not value.description] == []


@pytest.mark.parametrize("chart", [LOOM, LOOM_DEV], ids=lambda chart: chart.name)
def test_chart_schema_and_readme_are_up_to_date(chart: Path) -> None:
    """`make chart-docs` writes them from values.yaml."""
    assert {path.name for path, text in documents_of(chart).items() if path.read_text("utf-8") != text} == set()


def test_a_changed_comment_changes_chart_schema_and_readme() -> None:
    """Negative control: a changed comment must change both documents, or a stale one would pass as fresh."""
    values = read_values("a:\n  # First words\n  # and others.\n  # @schema {enum: [x, y]}\n  b: x\n")

    assert '| `a.b` | `"x"` | First words and others. |' in table_of(values)
    described = {"description": "First words and others.", "type": "string", "enum": ["x", "y"]}
    assert schema_of(values)["properties"]["a"]["properties"]["b"] == described


def test_all_charts_are_tested() -> None:
    """A third chart would need scenarios of its own."""
    assert {chart for chart, _ in SCENARIOS} == set(CHARTS.iterdir())
