"""The tags that a program gives to an execution."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from loom.kernel.model.records import NewMeta
from loom.kernel.model.store_limits import Limits
from loom.kernel.store.validation import text_form
from loom.misuse import misuse

_TAGS_MAX = Limits().meta_tags


def read_tags(given: object) -> tuple[str, ...]:
    """Return the tags of a start, sorted so that a repeat with a set is the same call. A text is one tag.

    Raises TypeError or ValueError at once, since an outbox or a workflow makes its call much later.
    """
    tags = list(given) if isinstance(given, Iterable) and not isinstance(given, str | bytes | Mapping) else [given]
    texts = [str.__str__(tag) for tag in tags if isinstance(tag, str)]
    if len(texts) < len(tags):
        wrong = next(type(tag).__name__ for tag in tags if not isinstance(tag, str))
        raise TypeError(f'tags must be texts, not {wrong}: write tags=[f"customer:{{customer}}"]')
    return check_tags(sorted(texts))


def check_tags(tags: Iterable[str]) -> tuple[str, ...]:
    """Return each tag once. Raises ValueError if one is malformed, or if there are too many."""
    distinct = tuple(dict.fromkeys(tags))
    if rule := next((rule for tag in distinct if (rule := text_form(NewMeta, "tags").why_not(tag))), None):
        raise misuse(f"a tag {rule}")
    if len(distinct) > _TAGS_MAX:
        raise misuse(f"{len(distinct)} tags, at most {_TAGS_MAX}: put the others into the status")
    return distinct
