"""A history of two transactions with write skew."""

import json

SKEW = "\n".join(
    json.dumps({"type": kind, "process": process, "f": "txn", "value": value})
    for kind, process, value in (
        ("invoke", 0, [["r", "x", None], ["w", "y", 1]]),
        ("invoke", 1, [["r", "y", None], ["w", "x", 1]]),
        ("ok", 0, [["r", "x", None], ["w", "y", 1]]),
        ("ok", 1, [["r", "y", None], ["w", "x", 1]]),
    )
)
