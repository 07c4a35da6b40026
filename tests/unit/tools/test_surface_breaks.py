"""The comparison of surfaces notices each kind of break, and lets additions pass.

Each case changes the text of a small original, which is then read as Loom's own surface is.
"""

from __future__ import annotations

import json
from argparse import ArgumentParser
from pathlib import Path
from types import ModuleType, SimpleNamespace

import pytest
import yaml

from tests.compatibility.surface.facts import (
    collect,
    list_breaks,
    read_surface,
    write_surface,
)
from tests.compatibility.surface.parts import read_charts, read_metrics, read_parser, read_variables
from tests.compatibility.surface.python import read_names
from tests.compatibility.surface.schemas import read_openapi

PYTHON = """
import enum
from typing import Literal, Protocol, TypedDict

async def send(id, name, payload=None, *, mode: Literal["all", "any"] = "all"): ...

class Client:
    def __init__(self, url, *rest):
        self.namespace = "default"
    def close(self): ...

class Codec(Protocol):
    def encode(self, data): ...

class Status(enum.Enum):
    PARKED = "parked"
    FAILED = "failed"

class Options(TypedDict, total=False):
    queue: str

class Gone(LookupError):
    code = "gone"
"""
COMMAND = """
add("id")
add("--queue", "-q", default="default")
add("--only", action="append", choices=["timers", "retention"])
"""
SETTINGS = """
from dataclasses import dataclass, field
from typing import Annotated, Literal
from pydantic import Field

@dataclass(kw_only=True)
class Limits:
    event_bytes: int = 100
    lease_min_ms: int = 250

@dataclass(kw_only=True)
class Settings:
    port: Annotated[int, Field(ge=0)] = 7300
    log: Literal["json", "text"] | None = None
    limits: Limits = field(default_factory=Limits)
"""
ROUTES = """
paths:
  /v1/executions:
    post:
      operationId: start
      security: [{key: []}]
      x-any-scope-of: [start, work]
      parameters: [{in: query, name: wait, schema: {type: integer, minimum: 0, maximum: 100}}]
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Start"}}}}
      responses: {"201": {content: {application/json: {schema: {$ref: "#/components/schemas/Head"}}}}}
components:
  responses: {"409": {content: {application/json: {schema: {$ref: "#/components/schemas/Problem"}}}}}
  schemas:
    Start:
      type: object
      additionalProperties: false
      required: [id]
      properties:
        id: {type: string, pattern: "^[a-z]+$"}
        queue: {anyOf: [{type: string}, {type: "null"}]}
        tags: {type: array, items: {type: string, maxLength: 50}}
        if_exists: {type: string, enum: [raise, return]}
    Head:
      type: object
      required: [seq]
      properties:
        seq: {type: integer}
        note: {type: string}
    Problem: {type: object, properties: {code: {type: string, enum: [stale, gone]}}}
"""
METRICS = """
- {name: loom_claims_total, kind: counter, fed_by: [worker], labels: {rule: [runnable, takeover]}}
- {name: loom_append_seconds, kind: histogram, fed_by: [event-store], labels: {}, buckets: [0.1, 1]}
"""
CHART = """
schema:
  type: object
  properties:
    image: {type: object, additionalProperties: false, properties: {policy: {type: string, enum: [Always, Never]}}}
    labels: {type: object}
values: {image: {policy: Always}}
"""


def define(text: str) -> ModuleType:
    """Return a module of Loom with this source."""
    module = ModuleType("loom")
    exec(compile(text, "example", "exec", dont_inherit=True), vars(module))
    return module


def read(original: str, text: str, folder: Path):
    """Return the facts of a version of one of the originals."""
    if original is PYTHON:
        return read_names(define(text), ["send", "Client", "Codec", "Status", "Options", "Gone", "added"])
    if original is COMMAND:
        parser = ArgumentParser()
        exec(text, {"add": parser.add_argument})
        return read_parser("loom list", parser)
    if original is SETTINGS:
        return [("timers", {}), *read_variables("timers > LOOM_", define(text).Settings)]
    if original is ROUTES:
        return read_openapi(yaml.safe_load(text))
    if original is METRICS:
        return read_metrics(SimpleNamespace(**metric) for metric in yaml.safe_load(text))
    (folder / "chart").mkdir(exist_ok=True)
    for name, file in (("schema", "values.schema.json"), ("values", "values.yaml")):
        (folder / "chart" / file).write_text(json.dumps(yaml.safe_load(text)[name]))
    return read_charts(folder)


def compare(original: str, old: str, new: str, folder: Path) -> list[str]:
    """Record the original, replace `old` by `new` in it, and return the breaks."""
    assert original.count(old) == 1
    write_surface(folder / "record.yaml", collect(read(original, original, folder)))
    changed = collect(read(original, original.replace(old, new), folder))
    return list_breaks(read_surface(folder / "record.yaml"), changed)


BREAKS = [
    (PYTHON, "def send", "def post", "loom.send: removed"),
    (PYTHON, "async def send", "def send", "loom.send: `is`"),
    (PYTHON, "payload=None, ", "", "loom.send > payload: removed"),
    (PYTHON, "payload=None", "payload", "loom.send > payload: `required`"),
    (PYTHON, "payload=None", "payload=0", "loom.send > payload: `default`"),
    (PYTHON, "id, name", "name, id", "loom.send > id: `has`"),
    (PYTHON, "payload=None, *", "*, payload=None", "loom.send > payload: `has`"),
    (PYTHON, "id, name", "id, /, name", "loom.send > id: removed"),
    (PYTHON, "*, mode", "*, key, mode", "loom.send > key: new and required"),
    (PYTHON, '"all", "any"', '"all"', "loom.send > mode: `choices`"),
    (PYTHON, "url, *rest", "url, codec=None, *rest", "loom.Client > __init__ > *: `is`"),
    (PYTHON, "self.namespace", "self._namespace", "loom.Client > namespace: removed"),
    (PYTHON, "def close", "def shut", "loom.Client > close: removed"),
    (PYTHON, "data): ...", "data): ...\n    def flush(self): ...", "loom.Codec > flush: new and required"),
    (PYTHON, '    FAILED = "failed"', "", "loom.Status > FAILED: removed"),
    (PYTHON, '"parked"', '"waiting"', "loom.Status > PARKED: `is`"),
    (PYTHON, ", total=False", "", "loom.Options > queue: `required`"),
    (PYTHON, "LookupError", "Exception", "loom.Gone: `has`"),
    (PYTHON, '"gone"', '"lost"', "loom.Gone > code: `is`"),
    (COMMAND, ', "-q"', "", "loom list > -q: removed"),
    (COMMAND, 'default="default"', "required=True", "loom list > --queue: `required`"),
    (COMMAND, 'add("id")', 'add("id"); add("name")', "loom list > argument 2: new and required"),
    (COMMAND, ', "retention"', "", "loom list > --only: `choices`"),
    (COMMAND, 'action="append", ', "", "loom list > --only: `has`"),
    (SETTINGS, "log:", "logs:", "timers > LOOM_LOG: removed"),
    (SETTINGS, ', "text"', "", "timers > LOOM_LOG: `choices`"),
    (SETTINGS, "7300", "7400", "timers > LOOM_PORT: `default`"),
    (SETTINGS, "ge=0", "ge=1", "timers > LOOM_PORT: `min`"),
    (SETTINGS, "    port:", "    region: str\n    port:", "timers > LOOM_REGION: new and required"),
    (SETTINGS, "= 100", "= 99", "timers > LOOM_LIMITS_EVENT_BYTES: `max`"),
    (SETTINGS, "= 250", "= 500", "timers > LOOM_LIMITS_LEASE_MIN_MS: `min`"),
    (ROUTES, "/v1/executions", "/v2/executions", "route start: `is`"),
    (ROUTES, "[start, work]", "[start]", "route start: `scopes`"),
    (ROUTES, '"201"', '"200"', "route start > 201 application/json: removed"),
    (ROUTES, "maximum: 100", "maximum: 99", "route start > query wait: `max`"),
    (ROUTES, "minimum: 0", "minimum: 1", "route start > query wait: `min`"),
    (ROUTES, "tags:", "labels:", "request Start > tags: removed"),
    (ROUTES, "[id]", "[id, queue]", "request Start > queue: `required`"),
    (ROUTES, "[id]\n      properties:", "[id, by]\n      properties:\n        by: {}", "request Start > by: new and"),
    (ROUTES, ', {type: "null"}', "", "request Start > queue: `types`"),
    (ROUTES, "[{type: string}", "[{type: string, maxLength: 9}", "request Start > queue: `max`"),
    (ROUTES, "maxLength: 50", "maxLength: 49", "request Start > tags > each item: `max`"),
    (ROUTES, "[a-z]+", "[a-y]+", "request Start > id: `pattern`"),
    (ROUTES, "[raise, return]", "[raise]", "request Start > if_exists: `choices`"),
    (ROUTES, "note:", "remark:", "response Head > note: removed"),
    (ROUTES, "[seq]", "[]", "response Head > seq: `always`"),
    (ROUTES, "seq: {type: integer}", 'seq: {type: [integer, "null"]}', "response Head > seq: `gives`"),
    (ROUTES, "[stale, gone]", "[stale]", "response Problem > code: `has`"),
    (METRICS, "loom_claims_total", "loom_grants_total", "loom_claims_total: removed"),
    (METRICS, "counter", "gauge", "loom_claims_total: `is`"),
    (METRICS, "rule:", "cause:", "loom_claims_total > rule: removed"),
    (METRICS, ", takeover", "", "loom_claims_total > rule: `choices`"),
    (METRICS, "[0.1, 1]", "[0.2, 1]", "loom_append_seconds: `has`"),
    (CHART, "labels:", "tags:", "chart > labels: removed"),
    (CHART, "Always, Never", "Always", "chart > image > policy: `choices`"),
    (CHART, "policy: Always", "policy: Never", "chart > image > policy: `default`"),
    (CHART, "{type: object}", "{type: object, additionalProperties: false}", "chart > labels > any member: removed"),
    (CHART, "schema:", "schema:\n  required: [labels]", "chart > labels: `required`"),
]
ADDITIONS = [
    (PYTHON, "class Client:", "def added(required): ...\nclass Client:"),
    (PYTHON, "payload=None", "payload=None, key=None"),
    (PYTHON, "id, name,", "id, name='go',"),
    (PYTHON, "*, mode", "mode"),
    (PYTHON, '"all", "any"', '"all", "any", "most"'),
    (PYTHON, 'Literal["all", "any"]', "str"),
    (PYTHON, "def close(self): ...", "def close(self): ...\n    def open(self, url): ..."),
    (PYTHON, "LookupError", "KeyError"),
    (COMMAND, 'add("id")', 'add("id", nargs="*", default=[]); add("--json")'),
    (COMMAND, '"retention"', '"retention", "supervisor"'),
    (SETTINGS, "    port:", "    region: str = 'eu'\n    port:"),
    (SETTINGS, "= 100", "= 200"),
    (ROUTES, "[start, work]", "[start, work, admin]"),
    (ROUTES, ", maximum: 100", ""),
    (ROUTES, "[id]\n      properties:", "[]\n      properties:\n        by: {}"),
    (ROUTES, ", enum: [raise, return]", ""),
    (ROUTES, "[seq]\n      properties:", "[seq, note, at]\n      properties:\n        at: {}"),
    (ROUTES, "[stale, gone]", "[stale, gone, busy]"),
    (METRICS, "takeover]", "takeover, other], queue: []"),
    (CHART, "schema:", "schema:\n  required: [image]"),
    (CHART, "    labels:", "    notes: {type: string}\n    labels:"),
]


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize(("original", "old", "new", "line"), BREAKS, ids=[case[-1] for case in BREAKS])
def test_break_is_noticed(original: str, old: str, new: str, line: str, tmp_path: Path) -> None:
    """A line names the fact and what happened to it."""
    breaks = compare(original, old, new, tmp_path)

    assert any(found.startswith(line) for found in breaks), breaks


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize(("original", "old", "new"), ADDITIONS, ids=[" ".join(case[-1].split()) for case in ADDITIONS])
def test_addition_passes(original: str, old: str, new: str, tmp_path: Path) -> None:
    """Every program that worked before this change still works."""
    assert compare(original, old, new, tmp_path) == []


@pytest.mark.exhaustive
def test_removed_fact_is_listed_without_its_parts(tmp_path: Path) -> None:
    """One line for a class is easier to read than one for each parameter of its methods."""
    assert compare(PYTHON, "class Client", "class Caller", tmp_path) == ["loom.Client: removed"]
