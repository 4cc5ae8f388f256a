"""A lock names a kind of remedy, or an option by its dotted path. An item of a list is addressed by its index or its name."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

from pydantic import BaseModel

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase


def check_locks(locks: Sequence[str], kinds: Collection[str], config: object) -> None:
    """Raises Mistake for a lock that names nothing. config: the options, as a model or as JSON."""
    for index, lock in enumerate(locks):
        if lock not in kinds and not find_values(config, lock):
            sentence = N_("There is no setting “{name}” to lock. Name an option by its path, or one of: {kinds}.")
            raise Mistake(f"locks.{index}", Phrase(sentence, name=lock[:60], kinds=", ".join(kinds)))


def list_locked_options(locks: Iterable[str], kinds: Collection[str], implied: Mapping[str, Sequence[str]]) -> list[str]:
    """The paths of the options that must not change. implied: by kind, its options that a remedy of another kind can change too."""
    paths: list[str] = []
    for lock in locks:
        # The remedies of a locked kind are not on the menu, so only the side effects of the others have to be checked.
        paths += implied.get(lock, ()) if lock in kinds else (lock,)
    return paths


def breaks_lock(locks: Iterable[str], before: object, after: object) -> bool:
    """Whether a locked option differs. Items that are added to a list may have any value that an earlier one had."""
    for lock in locks:
        old, new = find_values(before, lock), find_values(after, lock)
        is_kept = old == new if len(old) == len(new) else all(value in old for value in new) and all(value in new for value in old)
        if not is_kept:
            return True
    return False


def find_values(config: object, path: str) -> list[object]:
    """The values at `path`. Without an index, it leads into all items of a list."""
    values = [config]
    for name in path.removeprefix("config.").split("."):
        values = [inner for value in values for inner in _descend(value, name)]
    return values


def _descend(value: object, name: str) -> Iterator[object]:
    """A model has the options that its JSON omits at their defaults."""
    if isinstance(value, list | tuple):
        named = [item for index, item in enumerate(value) if name == str(index) or name in _descend(item, "name")]
        yield from named or (inner for item in value for inner in _descend(item, name))
    elif isinstance(value, BaseModel) and name in type(value).model_fields:
        yield getattr(value, name)
    elif isinstance(value, dict) and name in value:
        yield value[name]
