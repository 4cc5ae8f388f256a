"""Short runs of three systems, and the files that can be exported from them."""

from tests.in_browser.server import after_actions

COMMON = ["series.csv", "series.json", "document.json"]
OF_PROTOCOLS = ["messages.csv", "messages.json", "history.json", "history.edn", "shiviz.log", "chrome-trace.json", *COMMON]
CRASH = {"at_ns": 1_000_000_000, "kind": "crash", "target": "server-0"}
CASES = {
    "raft": ([CRASH], OF_PROTOCOLS),
    "load_balancer": ([CRASH], ["requests.csv", "requests.json", *COMMON]),
    "architecture": ([], OF_PROTOCOLS),
}


def run_on(side, system):
    document = {"format": "distviz-scenario/1", "system": system, "title": "Größe", "duration_s": 2}
    return after_actions(side, side.ask("POST", "runs/", {"document": document}), CASES[system][0])


def file_of(worker, run_id, name):
    worker.send(id=1, method="GET", path=f"/api/runs/{run_id}/{name}")
    head, content = worker.replies.pop()
    assert head["status"] == 200, content
    return content
