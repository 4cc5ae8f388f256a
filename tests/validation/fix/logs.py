"""Records the access logs that the product gets: the real proxy without a fault, on the ports of its file."""

import lzma
import multiprocessing
from collections.abc import Sequence

from tests.validation.fix.definition import Setup
from tests.validation.fix.deployment import deploy
from tests.validation.measure import LATE_MS, prepare_worker
from tests.validation.rig import programs
from tests.validation.stress.rig import run_trial
from tests.validation.stress.trial import Trial, draw_arrivals

LOGGED = Trial(duration_s=240, warm_up_s=0, actions=())
SEED = 0
"""No measured run has it."""
LEAD_S, DRAIN_S = 10, 5
"""Until all proxies have started, and for the last responses."""


def record_logs(setups: Sequence[Setup]) -> None:
    """Only those that are missing: a log is part of its setup."""
    missing = [setup for setup in setups if setup.has_log and not setup.log_file.exists()]
    if not missing:
        return
    with multiprocessing.get_context("spawn").Pool(len(missing), prepare_worker) as pool:
        for line in pool.imap_unordered(_record_log, missing):
            print(line, flush=True)
        pool.close()
        pool.join()


def _record_log(setup: Setup) -> str:
    if not programs.is_free(setup.port):
        raise programs.RigError(f"{setup.name} needs the port {setup.port}.")
    requests = draw_arrivals(LOGGED, SEED, setup.traffic.rate_per_s, setup.traffic.draw_request)
    deployment = deploy(setup, setup.file.read_text(encoding="utf-8"), setup.port)
    observed = run_trial(deployment, LOGGED._replace(duration_s=LOGGED.duration_s + DRAIN_S), requests, LEAD_S)
    if observed.late_p99_ms > LATE_MS:
        return f"{setup.name}: no log, because the client was {observed.late_p99_ms} ms late"
    setup.log_file.write_bytes(lzma.compress(observed.log))
    return f"{setup.name}: logged {len(requests)} requests, of which {sum(not record.is_ok for record in observed.records)} failed"
