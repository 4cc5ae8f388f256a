"""The process that hunts.py starts once for each version. It uses only names that the release has too.

Each line of its input is the JSON list [scenario, overrides, seed]. It replies with [whether an invariant was violated, CPU seconds],
or with null if this version rejects the scenario.
"""

import json
import sys
import time

from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake
from simulator.studies.hunt.search import hunted, search


def serve() -> None:
    """Reply to requests until the input ends."""
    documents, warmed_up = {}, set()
    for line in sys.stdin:
        scenario, overrides, seed = json.loads(line)
        key = json.dumps([scenario, overrides])
        try:
            document = documents[key] = documents.get(key) or hunted(parse(scenario), overrides)
        except Mistake:
            print("null", flush=True)
            continue
        if document.system not in warmed_up:
            warmed_up.add(document.system)
            search(document, [0])  # imports, caches and compiled kernels are not part of the search
        began = time.process_time()
        tally = search(document, [seed])
        print(json.dumps([bool(tally["violations"]), time.process_time() - began]), flush=True)


if __name__ == "__main__":
    serve()
