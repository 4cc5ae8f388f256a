"""Reaches the stress tests and searches for a fix of a copy over REST."""

from pathlib import Path
from typing import NamedTuple

from django.core.files.uploadedfile import SimpleUploadedFile
from django.http import HttpResponse
from django.test import Client

from simulator.runs.models import Experiment
from simulator.runs.scheduling import task_queue
from tests.released.asking import answer
from tests.released.server import Server, extensions

PROXY_FILES = {
    "nginx": "nginx.conf",
    "nginx-errors": "nginx.conf",
    "haproxy": "haproxy.cfg",
    "pools": "pools/nginx.conf",
    "rollout": "rollout/shop.yaml",
}
"""The file in `inputs` of each setup that was imported from one."""

POOLS_AND_ROLLOUT = ("pools", "rollout")
"""The setups with several pools, and with a Kubernetes Deployment."""


class Kind(NamedTuple):
    """field: of the result in a REST response. listed, unfinished: the keys in kept.json. folder: of the other files in a copy."""

    field: str
    collection: str
    listed: str
    unfinished: str
    folder: str


STRESS_TEST = Kind("stress", "stress-tests", "stress_tests", "unfinished_stress_test", "stress")
SEARCH = Kind("fix", "fixes", "fixes", "unfinished_fix", "fixes")
KINDS = (STRESS_TEST, SEARCH)


def list_addresses(kept: dict, kind: Kind) -> dict[str, str]:
    """The REST address of each finished one, by the name of its setup."""
    return {name: f"/api/{kind.collection}/{id}/" for name, id in kept[kind.listed].items()}


def list_offers(search: dict) -> list[dict]:
    """The fixes of a search's result, and its alternative."""
    return search["fixes"] + ([search["alternative"]] if search.get("alternative") else [])


def request_patch(client: Client, address: str, key: str, file: Path) -> HttpResponse:
    return client.post(f"{address}patch/", {"file": SimpleUploadedFile(file.name, file.read_bytes()), "key": key})


def complete(server: Server, kind: Kind, scratch: Path) -> dict:
    """The result of the student's unfinished one after its queued task has run. It must be readable before that too."""
    row = Experiment.objects.get(pk=server.release.kept[kind.unfinished])
    address = f"/api/{kind.collection}/{row.pk}/"
    with extensions(sorted((server.release.folder / "extensions").glob("*.*")), scratch / "systems"):  # its rows include their strategies
        student = server.client("student")
        partial = student.get(address).json()
        assert (partial["state"], partial["report"]) == ("running", None) and partial["done"] > 0
        assert answer(student, partial["url"]) == "200 text/html"
        task_queue.queue_experiment(row.pk, row.generation)
        done = student.get(address).json()
    assert done["state"] == "done", done["error"]
    return done[kind.field]
