"""The process that kernel_speed.py starts once for each version. It uses only names that the release has too.

It answers each line [config, seconds] with [CPU-seconds, requests that succeeded, the sum of their latencies].
"""

import json
import sys
import time

from simulator.engine.clock import S
from simulator.engine.simulation import plan
from simulator.systems.load_balancer import build
from simulator.systems.load_balancer.config import Config


def serve() -> None:
    """Answer requests until the input ends."""
    for line in sys.stdin:
        options, seconds = json.loads(line)
        cut = plan(round(seconds * S))
        run = build(Config.model_validate(options), 1, cut, {}, {}, False)
        began = time.process_time()
        run.kernel(cut.duration_ns)
        spent_s = time.process_time() - began
        print(json.dumps([spent_s, *run.state.histogram.sum(axis=0).tolist()]), flush=True)


if __name__ == "__main__":
    serve()
