"""Makes attempts at the built-in challenges, on a server or in a worker."""

import json

from simulator.scenarios.challenges.library import FOLDER
from tests.in_browser.server import after_actions

FILES = {file.stem: json.loads(file.read_bytes()) for file in sorted(FOLDER.glob("*.json"))}


def attempted(side, key, attempt):
    run = side.ask("POST", f"challenges/{key}/runs/", {"options": attempt.options})
    return after_actions(side, run, attempt.model_dump()["journal"])


def verdict(side, key, run_id, answer="", status=200):
    return side.ask("POST", f"challenges/{key}/judge/", {"run": run_id, "answer": answer}, status)
