"""Runs the seeds of a hunt with the options that the command would choose."""

import os
import sys
from dataclasses import replace
from unittest.mock import patch

from simulator.inputs import program_flags
from simulator.programs.runner import Trial, _run_once
from simulator.programs.search.seeds import run_seed
from simulator.programs.search.space import Space
from simulator.terminal import maelstrom_options as flags
from simulator.terminal.management.commands.maelstrom import Command
from tests.maelstrom.in_process import KIT, in_process
from tests.maelstrom.planted.catalogue import FOLDER

SOLUTIONS = {
    "echo": "solutions/echo.py",
    "unique-ids": "solutions/unique_ids.py",
    "broadcast": "broadcast.py",
    "g-set": "solutions/g_set.py",
    "g-counter": "solutions/g_counter.py",
    "pn-counter": "solutions/pn_counter.py",
    "lin-kv": "solutions/lin_kv.py",
    "kafka": "solutions/kafka.py",
    "txn-list-append": "solutions/txn_list_append.py",
    "txn-rw-register": "solutions/txn_rw_register.py",
}


def solution_words(workload, nodes=3):
    level = ["--consistency-models", "read-committed"] * (workload == "txn-rw-register")
    return ["-w", workload, "--node-count", str(nodes), *level, str(KIT / SOLUTIONS[workload])]


def planned(words):
    """The trial and space of `hunt --bin python WORDS`, before its first run."""
    options = vars(Command().create_parser("distviz", "maelstrom").parse_args(["hunt", "--bin", sys.executable, *words]))
    return Trial(flags.command_of(options), program_flags.config_of(options, True), 1), Space(flags.varied_options(options))


def prepared(words):
    trial, space = planned(words)
    with patch.dict(os.environ, PYTHONPATH=str(KIT)):
        return trial, space.fitted(_run_once(replace(trial, config=space.plain(trial.config)), None)[0])


def seed_results(trial, space, seeds):
    for seed in seeds:
        with in_process():
            result = run_seed(replace(trial, seed=seed), space)
        yield result


def planted_words(bug, correct=False):
    return ["-w", bug.workload, "--node-count", str(bug.node_count), *bug.flags, str(FOLDER / bug.file), *[bug.name] * (not correct)]
