"""Writes the documents, exports and responses of a small copy, as the current version returns them."""

import json
import zlib
from hashlib import sha256
from importlib import import_module
from pathlib import Path
from tempfile import TemporaryDirectory

from django.test import Client

from simulator.runs.runs import playback
from simulator.web.course.site import MARKER, Site
from tests.released import clipboard, make_browser, make_editor
from tests.released import make_inputs as inputs
from tests.released.asking import download, upload
from tests.released.exports import address_of
from tests.released.help_texts import help_text, listed_commands, listed_subcommands
from tests.released.my_work import read_rows, report_addresses
from tests.released.release import HERE, LOCAL, VISITOR

RUN_EXPORTS = {
    "recording": "requests.csv requests.json series.csv series.json summary.json",
    "paxos": "messages.csv messages.json series.csv shiviz.log chrome-trace.json",
    "replicated_store": "history.edn history.json verdicts.json",
    "program-deterministic": "history.edn messages.csv verdicts.json",
    "workbench": "messages.csv",
    "pools": "requests.csv",
}
EXPERIMENT_EXPORTS = "results.csv results.parquet replications.csv replications.parquet records.json notebook.py"


def write(folder: Path, kept: dict, clients: dict[str, Client]) -> None:
    local, teacher = clients[LOCAL], clients["teacher"]
    files = {f"{name}.run.json": download(local, f"/api/runs/{run['id']}/document.json") for name, run in kept["runs"].items()}
    files |= {f"{name}.scenario.json": download(local, f"/api/scenarios/{key}/") for name, key in kept["scenarios"].items()}
    files |= {f"{name}.experiment.json": download(local, f"/api/experiments/{id}/results.json") for name, id in kept["experiments"].items()}
    files |= {
        f"{kept['challenge']}.challenge.json": download(teacher, f"/api/challenges/{kept['challenge']}/document.json"),
        "openapi.json": download(local, "/api/schema/"),
        "home.playback": _playback(),
        "components.json": clipboard.copied(json.loads(files["workbench.scenario.json"])["document"]).encode(),
    }
    files |= _site() | _manual()
    files |= {f"{name}.json": download(local, address) for name, address in report_addresses(kept, kept["runs"]).items()}
    files |= {f"inputs/{name}": content for name, content in inputs.FILES.items()}
    files |= {
        f"help/{command}.txt": help_text(command).encode()
        for command in ("distviz", "record-demonstration", *listed_commands(help_text("distviz")))
    }
    files |= {f"help/maelstrom-{name}.txt": help_text(f"maelstrom {name}").encode() for name in listed_subcommands(help_text("maelstrom"))}
    for name in _export_names(kept):
        owner, address = address_of(name, kept, kept["runs"])
        files[f"exports/{name}"] = download(clients[owner], address)
    documents = {
        **make_browser.make_documents(),
        **make_editor.make_documents(),
        "my_work": {owner: [row.lead.title for row in read_rows(clients[owner])] for owner in (LOCAL, VISITOR, "student")},
        "runs": kept["runs"],
        "responses": _responses(kept, clients),
        "segments": {run["id"]: _segment_hash(local, run["id"]) for run in kept["runs"].values()},
        "exports/history.verdicts": upload(local, "/api/judge/", "history.edn", inputs.FILES["history.edn"]),
    }
    files |= {f"{name}.json": json.dumps(document).encode() for name, document in documents.items()}
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content)


def _export_names(kept: dict) -> list[str]:
    return [
        *(f"{run}.{suffix}" for run, suffixes in RUN_EXPORTS.items() for suffix in suffixes.split()),
        *(f"{name}.{suffix}" for name in kept["experiments"] for suffix in EXPERIMENT_EXPORTS.split()),
        *(f"{name}.run.json" for name in kept["runs_of_student"]),
        *(f"progress.{owner}.json" for owner in (LOCAL, VISITOR, "student")),
        *("hunt.json", "comparison.json", "recording.json", "question-size.json", "question-size.results.csv"),
        *("assignment.csv", "class.progress.csv", "class.programs.csv"),
    ]


def _responses(kept: dict, clients: dict[str, Client]) -> dict:
    assignment = f"/api/assignments/{kept['assignment']}/"
    addresses = {
        LOCAL: [
            *(f"/api/runs/{run['id']}/" for run in kept["runs"].values()),
            f"/api/recordings/{kept['recording']}/",
            *(f"/api/comparisons/{id}/" for id in kept["comparisons"].values()),
            *(f"/api/experiments/{id}/cells/0/" for id in kept["experiments"].values()),
        ],
        "teacher": [assignment, f"/api/challenges/{kept['challenge']}/"],
        "student": [assignment, *(f"/api/runs/{kept['runs_of_student'][name]['id']}/" for name in ("hand-in", "shared-trace"))],
    }
    return {owner: {address: json.loads(download(clients[owner], address)) for address in some} for owner, some in addresses.items()}


def _segment_hash(client: Client, id: str) -> str:
    listed = client.get(f"/api/runs/{id}/segments/").json()
    return sha256(b"".join(zlib.decompress(download(client, segment["url"])) for segment in listed)).hexdigest()


def _manual() -> dict[str, bytes]:
    docs = HERE.parents[1] / "docs"
    return {f"manual/{file.relative_to(docs)}": file.read_bytes() for file in docs.rglob("*.md") if file.parent.name != "internals"}


def _site() -> dict[str, bytes]:
    """Two files of a static site. All of it would take several MB."""
    with TemporaryDirectory() as folder:
        Site(Path(folder)).write([], [], lambda done, total: None)
        return {f"site/{name}": Path(folder, name).read_bytes() for name in (MARKER, "index.html")}


def _playback() -> bytes:
    """The file of the home page, cut to the first two segments of each lane."""
    whole = playback.unpack(import_module("simulator.runs.management.commands.record-demonstration").FILE.read_bytes())
    lanes = [lane | {"segments": lane["segments"][:2]} for lane in whole["lanes"]]
    return playback.pack(whole | {"lanes": lanes, "until_ns": 2 * lanes[0]["window_ns"]})
