"""The items of a result cache, which a call finds by its position or by its arguments."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace

from loom.kernel.model.command_ids import name_in
from loom.kernel.store.digests import digest_of_text
from loom.kernel.store.result_cache import Item
from loom.worker.commands.commands import BeginChild, Command

_Likeness = tuple[str, str | None, str | None]  # a name, a digest of arguments, and a branch or None for any


class EarlierOutcomes:
    """The old run's outcomes. `unused` shrinks as calls take them, while `counts` and `asking` cover all."""

    def __init__(self, items: Iterable[Item]) -> None:
        self.unused: dict[str, Item] = {}
        self.lent: set[str] = set()  # the unused items that a call with other arguments has got
        self.counts: Counter[str] = Counter()  # by name
        self.asking: set[str] = set()  # the names of the items that may depend on the failure
        self._alike: dict[_Likeness, dict[str, Item]] = defaultdict(dict)
        self._call_counts: Counter[_Likeness] = Counter()
        for item in items:
            self.unused[item.id] = item
            self.counts[item.name] += 1
            if item.asks:
                self.asking.add(item.name)
            for likeness in _list_likenesses(item):
                self._alike[likeness][item.id] = item
                self._call_counts[likeness] += 1

    def locate_own(self, command: Command) -> Item | None:
        """Return the unused item with the command's position and name, whatever its arguments were."""
        request = command.request
        item = self.unused.get(request.key if isinstance(request, BeginChild) else command.id)
        if item is None or (item.type, item.name) != (request.TYPE, name_in(command.id)):
            return None
        return item

    def list_alike(self, command: Command, branch: str | None = None) -> Iterator[Item]:
        """Yield the unused items with the command's name and arguments, from one branch or from all."""
        return iter(self._alike.get((name_in(command.id), _digest_arguments(command), branch), {}).values())

    def count_alike(self, command: Command) -> int:
        """Return how many items had the command's name and arguments, including the used ones."""
        return self._call_counts[name_in(command.id), _digest_arguments(command), None]

    def use(self, command: Command, item: Item) -> None:
        """Give the command the item's outcome and key."""
        command.kept = item
        command.key = item.key
        likenesses = _list_likenesses(item)
        is_same = command.digest_input() == item.digest or (item.name, _digest_arguments(command), None) in likenesses
        # With other arguments the item stays, because its own call may still come, and would run a second time.
        if is_same or command.is_undo:
            del self.unused[item.id]
            for likeness in likenesses:
                del self._alike[likeness][item.id]
        else:
            self.lent.add(item.id)

    def settle(self, keys: Collection[str]) -> set[str]:
        """Let the unused items with these debts ask first, and return their names."""
        settled = [item for item in self.unused.values() if item.debt_key in keys]
        for item in settled:
            self.asking.add(item.name)
            self.unused[item.id] = replace(item, asks=True, is_settled=True)
            for likeness in _list_likenesses(item):
                self._alike[likeness][item.id] = self.unused[item.id]
        return {item.name for item in settled}

    def list_settled(self, name: str) -> list[str]:
        """Return the ids of the unused calls with this name that may have been reversed."""
        settled = (item for item in self.unused.values() if item.is_settled)
        return [item.command for item in settled if item.name == name]


def _list_likenesses(item: Item) -> tuple[_Likeness, ...]:
    """Return the item's lookup keys: one for its own branch, and one for any branch.

    A child uses the digest of its input alone, because the digest of its command also covers its position.
    """
    arguments = item.digest if item.child is None else item.child.input_digest
    return (item.name, arguments, item.branch), (item.name, arguments, None)


def _digest_arguments(command: Command) -> str:
    request = command.request
    if not isinstance(request, BeginChild):
        return command.digest_input()
    return request.input_digest or digest_of_text(request.input.json)
