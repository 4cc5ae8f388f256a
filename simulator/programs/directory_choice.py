"""Decides which files of the user's directory the nodes see: all but those that they would create themselves.

A test begins with private copies. Only if a node touches one does a control run, in empty directories, tell inputs from stale state.
It comes second, because an extra run beforehand would leave state behind in a program that keeps it elsewhere.
"""

from collections.abc import Callable
from dataclasses import replace
from typing import NamedTuple, Protocol

from simulator.inputs.recorded_run import RecordedRun
from simulator.judges.consistency.verdict import YES
from simulator.programs.command import Command
from simulator.programs.directories import misses_a_local_file
from simulator.programs.local_files import FileUse, LocalFile
from simulator.reports.program import verdict_of

STARTUP_FAILURES = ("exited", "signalled", "closed_stdout", "not_started", "not_json", "bad_setup_reply")
"""How a program ends that misses a file. Some build tools print their errors on standard output."""
ADVICE = "Pass --shared-dir if they need your files, or --empty-dir to skip the first attempt."


class Attempt(NamedTuple):
    """A run, and what its nodes did with files."""

    recorded: RecordedRun
    files: FileUse


class RunControl(Protocol):
    """Runs the test again, unobserved."""

    def __call__(self, is_short: bool = False, files: tuple[LocalFile, ...] = ()) -> Attempt:
        """The nodes see only `files`."""


def revise_command(command: Command, attempt: Attempt, run_control: RunControl, note: Callable[[str], None]) -> Command:
    """The command with which the test must start over, or an equal one if `attempt` counts."""
    recorded, use = attempt
    shared = replace(command, shares_directory=True, local_files=())
    may_share = command.shares_directory is None
    if not command.local_files:
        return shared if may_share and may_need_local_files(recorded) else command
    if use.listed and use.written:
        return _hide_all(command, note)
    if not (use.used or _may_have_failed_over_a_file(recorded) or (use.listed and not _is_valid(recorded))):
        return command

    missed = use.used & {file.name for file in command.local_files if not file.paths and not file.is_original}
    is_real_time = not recorded.recording.header.config.deterministic
    control = _run_shortest_control(attempt, run_control) if is_real_time and not missed else run_control()
    if may_share and may_need_local_files(control.recorded):
        # A test in real time is slow to repeat, and to nodes that only read, the copies were as good as the originals.
        is_equivalent = is_real_time and not (recorded.problem or missed or use.written)
        return command if is_equivalent else shared
    if use.listed and (control.files.written or (recorded.problem and not control.recorded.problem and not use.used)):
        return _hide_all(command, note)

    own = control.files.written & {file.name for file in command.local_files}
    inputs = tuple(file for file in command.local_files if file.name in use.used - use.written - own)
    if inputs and (changed := (use.used & use.written) - own):  # a setting may be what makes the nodes create them
        own |= changed & run_control(files=inputs).files.written
    if own:
        note(f"The nodes create their own {', '.join(sorted(own))}, so the test starts over without yours. {ADVICE}")
    files = (file._replace(is_original=True) if file.name in missed else file for file in command.local_files if file.name not in own)
    return replace(command, local_files=tuple(files))


def drop_unused_files(command: Command, use: FileUse) -> Command:
    """`command` for the many runs of a hunt, which never start over, and should not copy files that no node reads."""
    files = tuple(file for file in command.local_files or () if use.listed or file.name in use.used)
    return replace(command, shares_directory=bool(command.shares_directory), local_files=files)


def may_need_local_files(recorded: RecordedRun) -> bool:
    """A wrapper script or a build tool looks in the working directory for files that its command line does not name."""
    if recorded.problem not in STARTUP_FAILURES:
        return False
    return recorded.recording.header.start_ns is None or any(map(misses_a_local_file, recorded.tails.values()))


def _run_shortest_control(attempt: Attempt, run_control: RunControl) -> Attempt:
    """Nodes may create a file late, so a short run is enough only if it explains every file, or if the others did no harm."""
    recorded, use = attempt
    if not recorded.problem:
        short = run_control(is_short=True)
        unexplained = use.used - short.files.written
        if short.recorded.problem or (use.used and not unexplained):
            return short
        if not unexplained & use.written and _is_valid(recorded):
            return short
    return run_control()


def _is_valid(recorded: RecordedRun) -> bool:
    from simulator.programs.replay import replay  # the browser imports this module, but has no replay.py

    return verdict_of(replay(recorded, with_trace=False).summary) == YES


def _may_have_failed_over_a_file(recorded: RecordedRun) -> bool:
    """mkdir and an exclusive open fail on a link without following it, so only the log shows them."""
    return may_need_local_files(recorded) or any("file exists" in tail.lower() for tail in recorded.tails.values())


def _hide_all(command: Command, note: Callable[[str], None]) -> Command:
    note(f"The nodes list their directories and may mistake your files for their state, so the test starts over without them. {ADVICE}")
    return replace(command, local_files=())
