"""Typed access to results, which are JSON. A path is dotted, and one that leads nowhere gives an empty value."""

from collections.abc import Iterator, Mapping


class Fields:
    """A JSON object. It is false if it is empty or was no object."""

    def __init__(self, value: object) -> None:
        self.raw: Mapping[str, object] = value if isinstance(value, Mapping) else {}

    def __bool__(self) -> bool:
        return bool(self.raw)

    def get(self, path: str) -> object:
        """The value at `path`, or None."""
        if path in self.raw:
            return self.raw[path]
        name, dot, rest = path.partition(".")
        return Fields(self.raw.get(name)).get(rest) if dot else None

    def number(self, path: str) -> float | None:
        """None unless the value is a number."""
        value = self.get(path)
        return value if isinstance(value, int | float) else None

    def count(self, path: str) -> int:
        """A counter that is left out while it is 0."""
        return int(self.number(path) or 0)

    def text(self, path: str) -> str:
        """The value as text; empty for null."""
        value = self.get(path)
        return "" if value is None else str(value)

    def part(self, path: str) -> "Fields":
        """The object at `path`."""
        return Fields(self.get(path))

    def items(self, path: str) -> list[object]:
        """The list at `path`."""
        value = self.get(path)
        return list(value) if isinstance(value, list | tuple) else []

    def rows(self, path: str) -> list["Fields"]:
        """The list of objects at `path`."""
        return [Fields(item) for item in self.items(path)]

    def texts(self, path: str) -> list[str]:
        """The list of texts at `path`."""
        return [str(item) for item in self.items(path)]

    def leaves(self) -> Iterator[tuple[str, object]]:
        """The path and value of everything that is not an object."""
        for name, value in self.raw.items():
            if isinstance(value, Mapping):
                yield from ((f"{name}.{path}", inner) for path, inner in Fields(value).leaves())
            else:
                yield str(name), value
