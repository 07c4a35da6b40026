"""The page `/docs`: the service's own OpenAPI document in a readable form."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping
from typing import Any

from fastapi import APIRouter
from htpy import (
    Element,
    Node,
    a,
    article,
    code,
    dd,
    details,
    dl,
    dt,
    h2,
    h3,
    li,
    p,
    pre,
    section,
    span,
    strong,
    summary,
    table,
    tbody,
    td,
    tr,
    ul,
)
from starlette.requests import Request
from starlette.responses import Response

from loom.wire.paths import SECTIONS
from loom_servicekit.access.gate import needs
from loom_servicekit.pages.frame import Page, show_page
from loom_servicekit.pages.parts import show_header

Schema = Mapping[str, Any]
Operation = tuple[str, str, Schema]  # path, method and description

DIVIDED_TAG = "event store"
"""The tag whose operations the page divides into sections. Generated clients take names from tags, so tags stay."""

router = APIRouter(include_in_schema=False)


@router.get("/docs")
@needs(None)
async def read_reference(request: Request) -> Response:
    """Show every operation and every schema."""
    document = await request.app.state.read_document()
    schemas = document.get("components", {}).get("schemas", {})
    sections = divide_operations(document)
    main = (
        show_header("API", about=["For programs: ", a(href="openapi.json")["openapi.json"]]),
        p[_format_code(document["info"].get("description", ""))],
        ul[[li[a(href=f"docs#{_name_anchor(title)}")[title]] for title in (*sections, "Schemas")]],
        [
            (h2(id=_name_anchor(title))[title], section[[_operation(*each) for each in operations]])
            for title, operations in sections.items()
        ],
        h2(id=_name_anchor("Schemas"))["Schemas"],
        section[[_schema(name, schemas[name]) for name in sorted(schemas)]],
    )
    return show_page(Page(title="API", main=main, here="docs"), request)


def divide_operations(document: Schema) -> dict[str, list[Operation]]:
    """Return the operations by their headings, in the order of the document's tags. No heading is empty."""
    titles = {path.name: title for title, paths in SECTIONS.items() for path in paths}
    sections: dict[str, list[Operation]] = {}
    for tag in document.get("tags", ()):
        if tag["name"] == DIVIDED_TAG:
            sections |= {title: [] for title in (*SECTIONS, "Further calls")}
        else:
            sections[tag["name"].capitalize()] = []
    for path, method, described in _operations(document):
        tag = described.get("tags", ["operations"])[0]
        title = titles.get(described["operationId"], "Further calls") if tag == DIVIDED_TAG else tag.capitalize()
        sections.setdefault(title, []).append((path, method, described))
    return {title: operations for title, operations in sections.items() if operations}


def _name_anchor(title: str) -> str:
    """Return the title in lower case, so that it can't be the anchor of a schema."""
    return re.sub(r"\W+", "-", title.lower())


def _operations(document: Schema) -> Iterator[Operation]:
    for path, methods in document["paths"].items():
        for method, described in methods.items():
            yield path, method.upper(), described


def _operation(path: str, method: str, described: Schema) -> Element:
    body = described.get("requestBody", {}).get("content", {})
    description = described.get("description", "")
    responses = described.get("responses", {})
    answers = {status: answer for status, answer in sorted(responses.items()) if "$ref" not in answer}
    parameters = {f"{each['name']} ({each['in']})": _schema_of(each) for each in described.get("parameters", ())}
    terms = [(dt["body"], dd[_describe_body(content.get("schema", {}))]) for content in body.values()]
    terms += [(dt[status], dd[_answer(answer)]) for status, answer in answers.items()]
    if len(answers) < len(responses):  # the other responses are errors, which all have one form
        terms.append((dt["errors"], dd[a(href="docs#Problem")["Problem"]]))
    examples = [_example("Example of a body", content) for content in body.values()]
    for status, answer in answers.items():
        for content in answer.get("content", {}).values():
            examples.append(_example(f"Example of a response with {status}", content))
    return article(".card.operation")[
        h3[span(".method")[method], " ", code[path]],
        p[strong[described.get("summary", "")]],
        description != described.get("summary") and p[_format_code(description)],
        _members(parameters),
        dl[terms],
        examples,
    ]


def _describe_body(schema: Schema) -> Node:
    return _format_code(schema["description"]) if "description" in schema else _type(schema)


def _example(title: str, content: Schema) -> Node:
    example = content.get("example")
    text = example if isinstance(example, str) else json.dumps(example, indent=2, ensure_ascii=False)
    return "example" in content and details[summary[title], pre[text]]


def _schema_of(parameter: Schema) -> Schema:
    """Return the schema of a parameter. If its text is JSON, the schema is below the media type."""
    (described,) = parameter.get("content", {"": parameter}).values()
    return {**described["schema"], "description": parameter.get("description", "")}


def _answer(answer: Schema) -> Node:
    contents = [_type(content["schema"]) for content in answer.get("content", {}).values() if content.get("schema")]
    return contents or answer.get("description", "")


def _schema(name: str, schema: Schema) -> Element:
    return article(".card.operation", id=name)[
        h3[code[name]],
        p[_format_code(schema.get("description", ""))],
        _members(schema.get("properties", {})) if "properties" in schema else p[_type(schema)],
    ]


def _format_code(text: str) -> Node:
    """Return the text, with the parts in backticks as code."""
    return [code[part] if position % 2 else part for position, part in enumerate(text.split("`"))]


def _members(members: Mapping[str, Schema]) -> Node:
    rows = [
        tr[td[code[name]], td[_type(schema)], td[_format_code(schema.get("description", ""))]]
        for name, schema in members.items()
    ]
    return rows and table[tbody[rows]]


def _type(schema: Schema) -> Node:
    """Return the type in words, with a link to each schema that it names."""
    match schema:
        case {"$ref": reference}:
            name = reference.rpartition("/")[2]
            return a(href=f"docs#{name}")[name]
        case {"anyOf": several} | {"oneOf": several}:
            return [(" or " if index else "", _type(each)) for index, each in enumerate(several)]
        case {"enum": values}:
            return ", ".join(map(str, values))
        case {"const": value}:
            return str(value)
        case {"type": "array", "items": items}:
            return ["list of ", _type(items)]
    return schema.get("type") or "any JSON"
