"""Requests that the OpenAPI document allows but services refuse as `invalid`: JSON Schema can't express the rule."""

from __future__ import annotations

import re
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class InexpressibleRule:
    """A rule that JSON Schema can't express. `refusal` matches "METHOD path: detail" of its refusals, and no others."""

    name: str
    reason: str
    refusal: str


INEXPRESSIBLE_RULES = (
    InexpressibleRule(
        "a whole number written as a fraction",
        "JSON Schema accepts 5.0, Loom only digits, because floats lose precision",
        r"is a fraction: only whole numbers are read here",
    ),
    InexpressibleRule(
        "a decimal string above 2^63-1",
        "a pattern for this would need nineteen alternatives",
        r"should be a number of 63 bits, written as a decimal string",
    ),
    InexpressibleRule(
        "a `delay`, `debounce` or `timeout` of more than 100 years",
        "a pattern can't add up the parts of a duration",
        r"/(workflows|send|ask)/\S+: (start\.)?(delay|timeout|debounce|debounce_max)_ms: must be 0 to",
    ),
    InexpressibleRule(
        "a `start_within` of less than a second",
        "a pattern can't add up the parts of a duration",
        r"^PUT \S+/schedules/\S+: start_within must be at least",
    ),
    InexpressibleRule(
        "a debounced start with options that contradict it",
        "OpenAPI can't relate the parameters of a query",
        r": (a debounced start (needs|can't have)|debounce_max only limits)",
    ),
    InexpressibleRule(
        "a message with options of a start, but without `start`",
        "OpenAPI can't relate the parameters of a query",
        r": is for the workflow to start: add `start`",
    ),
    InexpressibleRule(
        "a message whose `args` aren't JSON",
        "the schema of a parameter only describes its text",
        r"pass JSON in `args`",
    ),
    InexpressibleRule(
        "waits of a park with the same id",
        "JSON Schema can only compare whole items, not one of their fields",
        r"the waits of a park need distinct ids",
    ),
    InexpressibleRule(
        "a group that waits for more children than it has",
        "JSON Schema can't compare a number with the length of a list",
        r"members can never complete",
    ),
    InexpressibleRule(
        "a group without members that doesn't fit `begun`, `ceased` or the other waits",
        "JSON Schema can't compare two lists",
        r"`begun` and `ceased` (need|must be distinct)|a group without members must be|a group needs members",
    ),
    InexpressibleRule(
        "`kept` or `dropped` that don't fit the waits of a park",
        "JSON Schema can't compare a number with the length of a list",
        r"`kept` must be from 1|can't be kept: only keep",
    ),
    InexpressibleRule(
        "a bulk action without a verb or a filter, or with parameters that its verb can't use",
        "OpenAPI can't relate the parameters of a query",
        r"/bulk:\w+: (.* is missing: pass|.* is only for|without a filter|.* doesn't work for the|.* takes no payload)",
    ),
    InexpressibleRule(
        "a bulk resume of retries that names several steps, or one to keep",
        "OpenAPI can't relate the parameters of a query",
        r"/bulk:preview: only one step's retries can run now",
    ),
    InexpressibleRule(
        "a portion that no preview for this namespace has returned",
        "the schema only describes its text",
        r"/bulk:apply: (the request doesn't name the executions|the portion is for the namespace)",
    ),
    InexpressibleRule(
        "an execution twice in one batch",
        "JSON Schema can only compare whole items, not one of their fields",
        r"at least one execution, and each only once",
    ),
    InexpressibleRule(
        "a batch with an unknown path or header",
        "the schema of a call in a batch would have to repeat the whole document",
        r"/calls:batch: .*can't be (in a batch|a header of a call)",
    ),
    InexpressibleRule(
        "a batch with a NUL in a call",
        "the schema allows any text, but the JSON of a call writes a NUL as an escape",
        r"/calls:batch: calls\.\d+\..* holds a NUL",
    ),
    InexpressibleRule(
        "a message or claim that starts an execution under a derived id",
        "the id is in the path, and what to start is in the body",
        r"/(messages|claim|send/\S+|ask/\S+): execution_id: .*~ is reserved for derived ids",
    ),
    InexpressibleRule(
        "a claim or a schedule whose start has `if_exists`",
        "messages, claims and schedules share the schema of a start",
        r"start\.if_exists: is only for messages",
    ),
    InexpressibleRule(
        "an unknown feature that is turned on",
        "the name is in the path, and unknown features can be turned off",
        r"this version knows no feature",
    ),
    InexpressibleRule(
        "a feature that is always on, and is turned off",
        "the name is in the path, and the state is in the body",
        r"is always on: `loom features`",
    ),
    InexpressibleRule(
        "a decision whose `types` is a string without JSON in it",
        "JSON Schema doesn't check the content of a string",
        r"/approvals/\S+: an approval and its decision must be JSON",
    ),
    InexpressibleRule(
        "a schedule whose times or options can't work",
        "a pattern can't tell whether a cron expression, a zone or a period has any times",
        r"/schedules\S*: (schedule: |\S+: must be |a schedule needs|an interval|the cron expression"
        r"|there is no time zone|the bounds of a schedule"
        r"|the start of a schedule|the times of the schedule|.* is not a date or time|\S+ has no past time)",
    ),
    InexpressibleRule(
        "a declared limit of a workflow that isn't among `workflows`",
        "JSON Schema can't compare two lists",
        r"a limit is of the workflow",
    ),
    InexpressibleRule(
        "an archive that is longer than the event log",
        "the document can't know what is stored",
        r"the log of \S+ ends at",
    ),
    InexpressibleRule(
        "a rerun without an answer for the work after the restart point",
        "the document can't know what is stored",
        r"(?s)/rerun: \S+ wasn't rerun\.",
    ),
    InexpressibleRule(
        "a rerun that names a step or an event which isn't in the event log",
        "the document can't know what is stored",
        r"(?s)/rerun: (no step .* (has run|ran before the failure)|the event log has no step|event \d+ can't be kept)",
    ),
    InexpressibleRule(
        "a kept child that isn't in the parent's event log",
        "the document can't know what is stored",
        r"(?s)/children\S*: event \d+ has no item .* with the child",
    ),
    InexpressibleRule(
        "an execution attached to itself",
        "the parent is in the path, and the child is in the body",
        r"can't wait for itself",
    ),
    InexpressibleRule(
        "a value under the digest of other bytes",
        "JSON Schema can't compute a digest",
        r"the `digest` should be the SHA-256 of the body",
    ),
    InexpressibleRule(
        "a transcript or a deletion without a credential or an incarnation",
        "one is in a header, the other in the query",
        r"(/transcripts/\S+|^DELETE \S+/executions/\S+): send a credential, or the incarnation that you saw",
    ),
)


def is_inexpressible(refusal: str) -> bool:
    """Does the refusal come from one of these rules?"""
    return any(re.search(each.refusal, refusal) for each in INEXPRESSIBLE_RULES)
