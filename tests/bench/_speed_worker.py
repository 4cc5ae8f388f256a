"""The process that protocol_speed.py starts once for each version. It uses only names that the release has too.

It prints {scenario: system} as one line of JSON, then answers each line "MODE SCENARIO" with "EVENTS CPU_SECONDS".
"""

import gc
import json
import sys
import time

from simulator.scenarios import play
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.library import builtin
from simulator.stage.codec import pack


def run(mode: str, document: ScenarioDocument) -> int:
    """Run the scenario and return its number of events."""
    if mode == "simulate":
        return play.simulate(document)["events"]
    playing = play.prepare(document, keep=mode == "segments")
    if mode == "segments":
        for segment in playing.segments():
            pack(segment)
    else:
        playing.rush()
    return playing.events


def serve() -> None:
    """Answer requests until the input ends."""
    documents = builtin()
    print(json.dumps({name: document.system for name, document in documents.items()}), flush=True)
    spent_s = 0.0
    for line in sys.stdin:
        mode, name = line.split()
        if spent_s > 1.0:  # so that no run pays for collecting the garbage of many before it
            gc.collect()
            spent_s = 0.0
        began = time.process_time()
        events = run(mode, documents[name])
        took_s = time.process_time() - began
        spent_s += took_s
        print(events, took_s, flush=True)


if __name__ == "__main__":
    serve()
