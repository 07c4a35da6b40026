"""The OpenAPI document as its readers need it: descriptions, examples, and the routes for clients first."""

import json
from itertools import groupby

import pytest
from jsonschema import Draft202012Validator

from loom.kernel.calls import ClaimRunnable, Send
from loom.kernel.model.heads import Head
from loom_event_store.clients.routes import OPERATIONS
from loom_servicekit.api import descriptions
from loom_servicekit.api.descriptions import COMMON, describe_members, read_descriptions
from loom_servicekit.api.document import TAGS, read_examples
from tests.fixtures.openapi import list_members, list_operations, read_document
from tests.fixtures.paths import ROOT


@pytest.fixture(scope="module")
def document():
    """Return the document of all services."""
    return read_document()


def test_the_routes_for_clients_come_first(document):
    """That holds for the served document and for the file, and a start is the very first."""
    for each in (document, json.loads((ROOT / "docs" / "openapi.json").read_text("utf-8"))):
        operations = list_operations(each)

        assert operations[0]["operationId"] == "start_workflow"
        assert [operation["tags"] for operation in operations[: len(OPERATIONS)]] == [["clients"]] * len(OPERATIONS)
        assert {tag for (tag,), _ in groupby(operation["tags"] for operation in operations)} <= TAGS.keys()


def test_generators_get_a_server_a_key_and_wide_integers(document):
    """A time overflows 32 bits, and a page's limit doesn't."""
    (listing,) = (each for each in list_operations(document) if each["operationId"] == "list_executions_briefly")

    assert (document["servers"], document["security"]) == ([{"url": "."}], [{}, {"key": []}])
    assert document["components"]["schemas"]["ShortItem"]["properties"]["ended_at"]["anyOf"][0]["format"] == "int64"
    assert [each["schema"].get("format") for each in listing["parameters"] if each["name"] == "limit"] == [None]


def test_every_common_description_is_used(document):
    """Otherwise its member was renamed or removed, or all classes describe it themselves."""
    used = {(name, text) for _, name, text in list_members(document)}
    used |= {("batch_id", text) for name, text in used if name == "Idempotency-Key"}

    assert [name for name, text in COMMON.items() if (name, text) not in used] == []


def test_the_docstring_of_a_field_or_property_describes_its_member(document):
    """A text becomes one line, and loses the citations that are meant for contributors."""
    head = document["components"]["schemas"]["Head"]["properties"]

    assert head["root"]["description"].startswith("The incarnation of the topmost ancestor.")
    assert head["display_status"]["description"] == Head.display_status.__doc__
    assert head["namespace"]["description"] == COMMON["namespace"]
    assert read_descriptions(Send)["sender"].endswith("It is checked in the same transaction.")
    assert "\n" not in read_descriptions(ClaimRunnable)["replay"]


def test_an_installation_without_sources_still_has_a_document(monkeypatch):
    """Only the common names then have descriptions."""

    def refuse(module):
        raise OSError("could not get source code")

    monkeypatch.setattr(descriptions, "_read_module", descriptions._read_module.__wrapped__)
    monkeypatch.setattr(descriptions.inspect, "getsource", refuse)

    schema = describe_members(Head, {"properties": {"root": {}, "namespace": {}}})

    assert schema == {"properties": {"root": {}, "namespace": {"description": COMMON["namespace"]}}}


def test_no_class_describes_a_field_in_its_own_docstring(document):
    """An editor only shows the docstring below the field."""
    misplaced = [
        (owner, name)
        for owner, schema in document["components"]["schemas"].items()
        for name in schema.get("properties", ())
        if f"`{name}`: " in schema.get("description", "") and not schema["description"].startswith("The message `")
    ]

    assert misplaced == []


def list_examples(part):
    """Yield each example in a part of the document, with the schema beside it."""
    if isinstance(part, dict) and "example" in part:
        yield part["example"], part["schema"]
    elif isinstance(part, dict | list):
        for inner in part.values() if isinstance(part, dict) else part:
            yield from list_examples(inner)


def test_every_example_fits_its_schema(document):
    """Record an outdated one again with `make openapi-examples ARGS=operation`."""
    faults = [
        (operation["operationId"], error.message)
        for operation in list_operations(document)
        for example, schema in list_examples(operation)
        for error in Draft202012Validator({**schema, "components": document["components"]}).iter_errors(example)
    ]

    assert faults == []
    assert len([*list_examples(document["paths"])]) > 2 * len(read_examples())


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize(
    ("options", "is_allowed"),
    [
        ({"keep_children": True}, True),
        ({"undo": True, "force": True, "keep": []}, True),
        ({"force": True}, False),
        ({"undo": True, "keep_children": True}, False),
    ],
)
def test_the_schema_of_a_rerun_knows_the_options_of_an_undo(document, options, is_allowed):
    """The store refuses the same combinations."""
    (path,) = (each for name, each in document["paths"].items() if name.endswith("/rerun"))
    schema = path["post"]["requestBody"]["content"]["application/json"]["schema"]
    validator = Draft202012Validator({**schema, "components": document["components"]})

    assert validator.is_valid({"incarnation": "*", **options}) == is_allowed


@pytest.mark.parametrize("name", ["SetSchedule", "DeclaredSchedule"])
def test_the_schema_of_a_schedule_knows_the_shortest_time_to_start(document, name):
    """The store refuses less than a second."""
    validator = Draft202012Validator({"$ref": f"#/components/schemas/{name}", "components": document["components"]})

    refused = [ms for ms in (999, 1000, None) for error in validator.iter_errors({"start_within_ms": ms}) if error.path]

    assert refused == [999]


def is_valid(document, name, value):
    """Return whether the schema with this name allows the value."""
    schema = {"$ref": f"#/components/schemas/{name}", "components": document["components"]}
    return Draft202012Validator(schema).is_valid(value)


@pytest.mark.parametrize(("name", "rest"), [("SetLimit", {"queue": "mail"}), ("DeclaredLimit", {"workflow": "send"})])
def test_the_schema_of_a_limit_allows_a_total_only_for_the_whole_queue(document, name, rest):
    """The store refuses the total of one group."""
    assert is_valid(document, name, {**rest, "group": "*", "total": 5})
    assert is_valid(document, name, {**rest, "group": "acme", "running": 5})
    assert not is_valid(document, name, {**rest, "group": "acme", "total": 5})


@pytest.mark.parametrize(("kind", "own"), [("MESSAGE_CONSUMED", "message_id"), ("CHILD_OUTCOME", "child_key")])
def test_the_schema_of_an_early_input_needs_the_name_of_its_own_kind(document, kind, own):
    """The store looks its copy up by that name, and refuses the other."""
    early = {"kind": kind, "seen_at": 1, "payload": {}}

    assert is_valid(document, "NewEvent", {**early, own: "a"})
    assert not is_valid(document, "NewEvent", {**early, "message_id": "a", "child_key": "a"})


def test_the_routes_for_clients_say_which_bodies_they_need(document):
    """The others read an empty body as null."""
    operations = list_operations(document)[: len(OPERATIONS)]

    needing = {each["operationId"] for each in operations if each.get("requestBody", {}).get("required")}

    assert needing == {"apply_bulk_action", "decide_approval", "put_schedule"}


def test_every_member_has_a_description(document):
    """Write it as a docstring below the field."""
    members = [*list_members(document)]

    assert [(owner, name) for owner, name, text in members if not (text or "").endswith(".")] == []
    assert len(members) > 1_000


def test_every_operation_has_an_example(document):
    """`make openapi-examples` records the missing ones. Each has a response, and all that its request needs."""
    lacking = [
        operation["operationId"]
        for operation in list_operations(document)
        for part in (operation["responses"], operation.get("requestBody"), *operation.get("parameters", ()))
        if part and (part is operation["responses"] or part.get("required")) and not any(list_examples(part))
    ]

    assert lacking == []
    assert read_examples().keys() == {operation["operationId"] for operation in list_operations(document)}
