"""Runs the sample's stress test on request, in a warm process of either the current code or a release.

It reads lines such as ["row", 11], which name the work and its first seed, and prints the CPU time and the failed or late requests of each.
"""

import json
import sys
import time
from functools import partial
from importlib.util import find_spec

import distviz
from simulator.python_api.scenarios import load_scenario, variable
from simulator.scenarios.document import parse

EXAMPLE = "simulator/terminal/example/"


def main() -> None:
    """Serve until the input ends."""
    log = distviz.read_log(EXAMPLE + "access.log.gz", proxy_config=distviz.read_proxy_config(EXAMPLE + "nginx.conf"))
    for line in sys.stdin:
        work, first_seed = json.loads(line)
        compute = {"table": _prepare_table, "row": _prepare_row}[work](log, first_seed)
        began = time.process_time()
        found = compute()
        print(json.dumps([time.process_time() - began, found]), flush=True)


def _prepare_table(log, first_seed):
    """From the imported log to the verdict."""
    return lambda: list(distviz.stress(log, first_seed=first_seed, jobs=1).cells["failed_or_late_share"])


def _prepare_row(log, first_seed):
    """The cells of the user's own setup, which the public API cannot compute alone."""
    document = parse(variable(load_scenario(log, None, actions=())).to_dict())
    start = _start_study if find_spec("simulator.studies") else _start_released_study
    tasks, perform = start(document, {"first_seed": first_seed}, dict.fromkeys(document.recordings(), log.recording))
    return lambda: [perform(task).result["harmed"] for task in tasks if task.row == 0]


def _start_study(document, request, inputs):
    from simulator.studies.stress.study import SETUP, StressStudy
    from simulator.studies.study import Limits

    study = StressStudy(document, StressStudy.make_plan(document, request, inputs, Limits()), inputs)
    setup = study.perform(SETUP, None, lambda: None).result
    return study.list_tasks({SETUP: setup}).tasks, partial(study.perform, setup=setup, beat=lambda: None)


def _start_released_study(document, request, inputs):
    from simulator.answers.stress import subjects

    plan = subjects.plan_stress(document, request, inputs)
    setup = subjects.perform_task(document, plan, subjects.SETUP, None, inputs).result
    tasks = subjects.list_next_tasks(document, plan, {subjects.SETUP: setup})
    return tasks, partial(subjects.perform_task, document, plan, setup=setup, inputs=inputs)


if __name__ == "__main__":
    main()
