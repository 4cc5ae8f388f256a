"""Builds candidates from the remedies on the menu."""

from collections.abc import Iterable, Iterator

from simulator.studies.fix.tasks import Candidate, Item


class Menu:
    """A candidate has at most one remedy of each setting."""

    def __init__(self, items: Iterable[Item]) -> None:
        self._items = {item["key"]: item for item in items}
        self._places = {key: place for place, key in enumerate(self._items)}

    def combine(self, candidate: Candidate, keys: Iterable[str]) -> Candidate:
        """`candidate` with these remedies, each in place of the one that it had for the same setting, and with what they require."""
        by_setting = {self._items[key]["setting"]: key for key in (*candidate, *keys)}
        for key in list(by_setting.values()):
            if required := self._items[key].get("requires"):
                by_setting.setdefault(self._items[required]["setting"], required)
        return tuple(sorted(by_setting.values(), key=self._places.__getitem__))

    def list_neighbours(self, candidate: Candidate) -> Iterator[tuple[str, Candidate]]:
        """Each remedy's key, and `candidate` with that remedy: alone, and with all its companions.

        The number of servers stays.
        """
        taken = {self._items[key]["setting"] for key in candidate}
        for key, item in self._items.items():
            if item["added"] or key in candidate:
                continue
            companions = [other for other in item["companions"] if other in self._items and self._items[other]["setting"] not in taken]
            yield key, self.combine(candidate, [key])
            yield key, self.combine(candidate, [*companions, key])

    def omit(self, keys: Candidate) -> "Menu":
        """The menu without these remedies and those that require them."""
        return Menu(item for key, item in self._items.items() if key not in keys and item.get("requires") not in keys)

    def list_ladders(self) -> list[list[str]]:
        """The keys that add servers, for each setting from the fewest."""
        ladders: dict[str, list[str]] = {}
        for key, item in self._items.items():
            if item["added"]:
                ladders.setdefault(item["setting"], []).append(key)
        return list(ladders.values())

    def count_added(self, candidate: Candidate) -> int:
        """The servers that it adds."""
        return sum(self._items[key]["added"] for key in candidate)


def remove(candidate: Candidate, *keys: str) -> Candidate:
    """`candidate` without these remedies."""
    return tuple(key for key in candidate if key not in keys)
