"""Adds studies to a small copy that were started as the Python API does it, through /api/studies/."""

import json
from pathlib import Path

from django.test import Client

from tests.released import make_inputs as inputs
from tests.released.asking import download, post

REQUESTS = {
    "experiment": {"document": inputs.TRAFFIC, "request": {"axes": [{"path": "servers.0.count", "values": [2, 3]}], "seeds": 2}},
    "hunt": {"document": inputs.PAXOS, "request": {"seeds": 3}},
}


def fill(local: Client) -> dict:
    """Their ids, for kept.json."""
    return {"studies": {key: post(local, "/api/studies/", {"study": key} | body)["id"] for key, body in REQUESTS.items()}}


def write(folder: Path, kept: dict, local: Client) -> None:
    (folder / "studies").mkdir()
    for key, id in kept["studies"].items():
        (folder / "studies" / f"{key}.request.json").write_text(json.dumps({"study": key} | REQUESTS[key]), encoding="utf-8")
        (folder / "studies" / f"{key}.response.json").write_bytes(download(local, f"/api/studies/{id}/"))
        (folder / "studies" / f"{key}.results.json").write_bytes(download(local, f"/api/studies/{id}/results/"))
