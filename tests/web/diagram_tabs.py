"""Sends what the workbench sends when it saves a diagram."""

from simulator.runs.shelf import parsed
from tests.web.making_work import JSON, diagram, post

QUEUE = {"kind": "queue", "name": "queue"}


def drawn(*names: str, loose: tuple[dict, ...] = ()) -> dict:
    """A diagram that runs, with `loose` components that keep it from being a scenario."""
    document = parsed(diagram(*names)).document()
    parts = [*document["config"]["parts"], *loose]
    positions = {part["name"]: [200 * index, 0] for index, part in enumerate(parts)}
    return document | {"config": document["config"] | {"parts": parts}, "positions": positions}


class Tab:
    """Sends what the workbench at `page` sends."""

    def __init__(self, client, page: str = "/draw/") -> None:
        data = client.get(page, follow=True).context["page_data"]
        self.client, self.page, self.saved = client, page, data["diagram"]
        self.origin = next((run["id"] for run in data["runs"]), None)

    def save(self, document: dict, run: dict | None = None, **fields: object):
        body = {"document": document, "run": run and run["id"], "is_simulated": bool(run), "origin": self.origin}
        body |= {"revision": self.saved["revision"], **fields}
        response = self.client.put(self.saved["api"], body, content_type=JSON)
        self.saved |= response.json() if response.status_code == 200 else {}
        return response

    def edit(self, *names: str, loose: tuple[dict, ...] = ()) -> dict:
        assert self.save(drawn(*names, loose=loose)).status_code == 200
        run = post(self.client, "runs", {"document": drawn(*names)}, self.page)
        assert self.save(drawn(*names, loose=loose), run).status_code == 200
        self.page = run["url"]
        return run
