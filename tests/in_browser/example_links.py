"""Links to a short Raft run, its branches and a comparison."""

from tests.in_browser.native import Worker

DOCUMENT = {"format": "distviz-scenario/1", "system": "raft", "title": "<b>Mine</b>", "duration_s": 1.02, "config": {"servers": 3}}
"""It has 51 segments. A run of 1 s has 100, and takes twice as long."""
JOURNAL = [{"at_ns": (number + 3) * 50_000_000, "kind": ("crash", "restart")[number % 2], "target": "server-1"} for number in range(10)]
LANES = [{"title": "Three"}, {"title": "Five", "config": {"servers": 5}}]


def link_with(actions=0, **more):
    source = {} if "scenario" in more else {"document": DOCUMENT}
    worker, noun = Worker(), "comparisons" if "lanes" in more else "runs"
    link = worker.ask("POST", f"{noun}/", source | {"seed": 9} | more)["id"]
    for action in JOURNAL[:actions]:
        link = worker.ask("POST", f"{noun}/{link}/branch/", {"at_ns": action["at_ns"], "action": action})["id"]
    return link
