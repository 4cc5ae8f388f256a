"""A history in Jepsen's JSON, which distviz reads but does not write."""

import json

from simulator.judges.telling.jepsen import entries


def json_lines(operations):
    """An entry a line."""
    return (json.dumps(entry) + "\n" for entry in entries(operations))
