"""The meaning of a plain yes for the form of an MCP tool. The drill `agents` has the same with a real server."""

import pytest
from pydantic import TypeAdapter, ValidationError

from loom.agents.mcp_forms import choose_type, describe_question, make_answer
from loom.agents.mcp_questions import ORIGIN

BOX, TEXT = {"type": "boolean"}, {"type": "string"}


def make_question(required=(), **fields):
    """Return a question as 0.10.0 has recorded it."""
    return {"message": "Delete the project?", "schema": {"properties": fields, "required": list(required)}}


def add_origin(question):
    """Return the question as this release records it."""
    return question | {ORIGIN: {"server": "projects", "state": None, "responses": {}, "key": "a"}}


@pytest.mark.parametrize(
    ("question", "content"),
    [
        (make_question(), {}),
        (make_question(note=TEXT), {}),
        (make_question(["confirm"], confirm=BOX), {"confirm": True}),
        (make_question(confirm=BOX, note=TEXT), {"confirm": True}),
    ],
)
def test_a_yes_only_ticks_a_confirmation(question, content):
    """Otherwise the default `confirm=False` would turn the yes into a no."""
    decision = TypeAdapter(choose_type(add_origin(question))).validate_python(True)

    assert make_answer(add_origin(question), decision) == {"action": "accept", "content": content}


@pytest.mark.parametrize(
    "question",
    [
        make_question(backups=BOX),
        make_question(["backups"], backups=BOX),
        make_question(confirm=BOX, backups=BOX),
        make_question(["note"], confirm=BOX, note=TEXT),
    ],
)
def test_a_yes_is_refused_if_loom_would_have_to_guess(question):
    """The approver has to fill the form."""
    with pytest.raises(ValidationError):
        TypeAdapter(choose_type(add_origin(question))).validate_python(True)


def test_a_question_of_the_last_release_replays_as_it_was_recorded():
    """A replay compares what was shown, and the answer that the next step has got."""
    question = make_question(backups=BOX)

    assert describe_question(question) == {"question": "Delete the project?"}
    assert make_answer(question, True) == {"action": "accept", "content": {"backups": True}}
