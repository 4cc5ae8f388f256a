"""Runs `distviz maelstrom` in this process, and saves a run as it does."""

import io

from simulator.programs import store
from simulator.terminal.maelstrom_report import results_document
from simulator.terminal.management.commands.maelstrom import Command


def saved(root, run):
    folder = store.new_folder(root, run.results["workload"])
    store.save(folder, run, results_document(run, folder))
    return folder


def maelstrom(*words, encoding="utf-8"):
    """The exit code and the output of the command."""
    stream = io.TextIOWrapper(io.BytesIO(), encoding)
    command, code = Command(stream, stream), 0
    try:
        command.execute(**vars(command.create_parser("distviz", "maelstrom").parse_args([*map(str, words)])))
    except SystemExit as ended:
        code = ended.code
    stream.seek(0)
    return code, stream.read()
