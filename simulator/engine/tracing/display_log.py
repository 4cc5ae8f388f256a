"""The `display` table of a segment: values that only a system's picture needs, such as sample records of a MapReduce job.

Unlike the fields of nodes, these values are not part of the digest and do not appear in the inspector or in explanations. The
simulation must not depend on them.
"""

from collections.abc import Callable, Mapping

Value = Mapping[str, object]
"""A JSON object. It must not be modified after it has been logged."""


Source = Value | Callable[[], Value]
"""A value, or a function that computes it if a segment ever shows it. The function must not depend on state that changes."""


class DisplayLog:
    """A map from keys to values, with its changes in the current window."""

    def __init__(self) -> None:
        self.wanted = True  # False once it is certain that no further segment is built
        self._latest: dict[str, dict[str, object]] = {}
        self._rows: list[dict[str, object]] = []

    def put(self, at_ns: int, key: str, value: Source | None) -> None:
        """Set the value of `key` from `at_ns` on. None removes the key."""
        previous = self._latest.pop(key, None)  # keeps the entries in order of time
        if value is not None:
            self._latest[key] = {"at_ns": at_ns, "key": key, "value": value}
            self._rows.append(self._latest[key])
        elif previous is not None:
            self._rows.append({"at_ns": at_ns, "key": key, "value": None})

    def clear(self, at_ns: int) -> None:
        """Remove all keys."""
        for key in list(self._latest):
            self.put(at_ns, key, None)

    def take(self) -> Mapping[str, list[dict[str, object]]]:
        """End the window and return its table: the values at its start, then each change. Without any, there is no table."""
        rows = self._rows
        for row in rows:
            if callable(compute := row["value"]):
                row["value"] = compute()
        self.skip()
        return {"display": rows} if rows else {}

    def skip(self) -> None:
        """End a window whose table nobody wants."""
        self._rows = list(self._latest.values())
