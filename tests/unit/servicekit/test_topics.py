from typing import get_args

from loom.kernel.model.hints import Hint
from loom_servicekit.bus.topics import TOPICS, DeadLetter, addressee
from tests.fixtures.bus.hints import child_done, make_hint


def test_every_message_class_has_its_own_topic() -> None:
    """A message class without a topic could not be published."""
    messages = [topic.message for topic in TOPICS]

    assert set(messages) == {*get_args(Hint), DeadLetter}
    assert len({topic.name for topic in TOPICS}) == len(TOPICS)
    assert {message.TOPIC: message for message in get_args(Hint)} == {
        topic.name: topic.message for topic in TOPICS if topic.message is not DeadLetter
    }


def test_only_the_event_store_publishes_hints() -> None:
    """Dead letters are the exception: consumers write them."""
    assert {topic.writers for topic in TOPICS if topic.message is not DeadLetter} == {("event-store",)}


def test_hints_of_a_childs_end_and_its_parents_park_have_the_same_key() -> None:
    """Both are keyed by the parent, so that its wake-ups are handled one after the other."""
    assert child_done("a").key == make_hint("a").key
    assert addressee(child_done("a", incarnation=3)) == addressee(make_hint("a", incarnation=3))
    assert addressee(make_hint("a", incarnation=3)) != addressee(make_hint("a", incarnation=4))
