"""The typed start of each workflow, and the models of its arguments and its result."""

from __future__ import annotations

import re
from collections.abc import Sequence
from graphlib import TopologicalSorter
from typing import Any

from loom.kernel import calls as c
from loom.kernel.model.raw_json import RawJson
from loom.kernel.model.routed_steps import WORKFLOW_PREFIX as OF_STEPS
from loom.kernel.store.argument_check import POSITIONAL, POSITIONAL_ONLY, REST
from loom.kernel.store.job_queues import read_queue
from loom_event_store.clients.operations import describe_content, refer_to
from loom_event_store.clients.start import NAME, QUEUE
from loom_event_store.typed_starts.names import capitalize, claim_name, clean_text, fold, name_workflows
from loom_event_store.typed_starts.schemas import Schema, Simplifier, name_target

_IN_PATHS = re.compile(r"\w[\w.:-]*")  # generators paste a path into their code, without escapes


class Starts:
    """The `paths` of these workflows, their `models`, and `warnings` about those that lack types.

    `untyped` is the operation that starts any workflow. `known` is in the order of `ListWorkflows`.
    """

    def __init__(self, untyped: Schema, known: Sequence[c.KnownWorkflow]) -> None:
        self.paths: dict[str, Schema] = {}
        self.models: dict[str, Schema] = {}
        self.warnings: list[str] = []
        self._untyped = untyped
        chosen = _choose_versions(known)
        names = name_workflows(chosen)
        self._taken = {fold(name + role) for name in names.values() for role in ("Input", "Output")}
        for workflow, item in sorted(chosen.items()):
            if _IN_PATHS.fullmatch(workflow):
                self.paths[f"/workflows/{workflow}"] = {"post": self._describe(item, names[workflow])}
            else:
                self.warnings.append(f"{workflow!a} has no typed start, because of its name: use start_workflow")

    def _describe(self, item: c.KnownWorkflow, name: str) -> Schema:
        start = self._untyped | {
            "operationId": "start" + re.sub(r"[A-Z]", r"_\g<0>", name).lower(),
            "summary": f"Start {item.workflow}",
            "description": clean_text(f"{item.description or ''}\n\nTypes of version {item.code_version}.".strip()),
            "parameters": [_fit(each, item) for each in self._untyped["parameters"] if each["name"] != NAME.name],
        }
        if (body := self._add_models(item, item.input_schema, name, "Input")) is None:
            del start["requestBody"]
        elif body:
            start["requestBody"] = describe_content("The arguments.", body) | {"required": True}
        self._add_models(item, item.result_schema, name, "Output")
        return start

    def _add_models(self, item: c.KnownWorkflow, published: RawJson | None, name: str, role: str) -> Schema | None:
        """Return a reference to the schema's model. It is empty for any value, and None if there are no arguments."""

        def name_model(key: str) -> str:
            return claim_name(name + capitalize(key) + role, self._taken)

        is_input = role == "Input"
        try:
            schema: Any = {} if published is None else published.parse()
            simplifier = Simplifier(schema.get("$defs", {}), name_model, is_input=is_input)
            if is_input and (schema := _choose_form(schema)) is None:
                return None
            simple = simplifier.simplify(schema)
            _refuse_endless_models(simplifier.models)
        except (AttributeError, LookupError, RecursionError, TypeError, ValueError):
            self.warnings.append(
                f"the {role.lower()} of {item.workflow} has no type: its schema is invalid or too large"
            )
            return {}
        if not simple:
            return {}
        self.models |= simplifier.models | {name + role: simplifier.models.get(name_target(simple), simple)}
        return dict(refer_to(name + role))


def _choose_versions(known: Sequence[c.KnownWorkflow]) -> dict[str, c.KnownWorkflow]:
    """Return for each workflow the version that a start gets. Prefer a queue with workers, and then `default`."""
    current = {(item.workflow, item.queue): item for item in reversed(known)}
    ranked = sorted(current.values(), key=lambda item: (item.polled_at is not None, item.queue == "default"))
    return {item.workflow: item for item in ranked if not item.workflow.startswith(OF_STEPS)}


def _fit(parameter: Schema, item: c.KnownWorkflow) -> Schema:
    """Make the parameter `queue` required if a start without it would reach no worker."""
    queue = item.queue
    if parameter["name"] != QUEUE.name or queue == "default" or read_queue(item.input_schema):
        return parameter
    return parameter | {"required": True, "description": clean_text(f"The queue of the workers, such as `{queue}`.")}


def _choose_form(schema: Schema) -> Schema | None:
    """Return the schema of the arguments by name, or as a list if some have no name. None if there are none."""
    in_order = schema.get(POSITIONAL, ())
    if schema.keys() & {POSITIONAL_ONLY, REST} and set(schema.get("required", ())) <= set(in_order):
        rest = {"items": schema[REST]} if REST in schema else {}
        return {"type": "array", "prefixItems": [schema["properties"][name] for name in in_order], **rest}
    return schema if schema.get("properties") or schema.get("additionalProperties") is not False else None


def _refuse_endless_models(models: dict[str, Schema]) -> None:
    """Raise ValueError if a model must contain itself. No value fits such a model, and Go doesn't compile it."""
    contained = {
        name: [name_target(model["properties"][member]) for member in model.get("required", ())]
        for name, model in models.items()
    }
    TopologicalSorter(contained).prepare()
