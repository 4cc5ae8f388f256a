"""`--open` of `distviz maelstrom`: shows each test in the browser, then serves the page's requests until it is closed."""

from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from time import monotonic

from simulator.engine.action import Action, ActionRefused
from simulator.engine.words import N_
from simulator.inputs.recorded_run import RecordedRun
from simulator.programs import store
from simulator.programs.command import Command as Program
from simulator.programs.command import ProgramError
from simulator.programs.live.branches import Branch, plan_branch
from simulator.programs.live.messages import KEPT_TESTS, Began, Finished, Request, Response, Stored
from simulator.programs.live.viewer_link import OVER, Forwarder, ViewerLink
from simulator.programs.replay import Replayed, replay
from simulator.programs.runner import Observer, Trial, run_test, same_faults
from simulator.python_api.errors import DistvizError
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.terminal.maelstrom_command import MaelstromCommand
from simulator.terminal.maelstrom_report import HuntAddition, validity_of

VIEWER_S = 30
"""A real-time test waits at most this long for the viewer to start and report on the page."""
CLOSED_S, UNOPENED_S = 4, 20
"""How long the command keeps serving after the last page has closed (it may be reloading), and if none was ever opened."""
TOO_LARGE = "This run is too large for the stage. Lower --rate or --time-limit."
GONE = N_("This test is no longer available in this page.")
NOT_REPEATABLE = N_("Only a repeatable test of a deterministic program has branches.")


@dataclass(frozen=True)
class _Test:
    recorded: RecordedRun
    journal: tuple[Action, ...]
    is_stored: bool


class LivePage:
    """The page of one command. The viewer starts with the first test."""

    def __init__(self, command: MaelstromCommand) -> None:
        self._command = command
        self._link: ViewerLink
        self._program: Program
        self._tests: dict[int, _Test] = {}
        self._number = 0

    def begin(self, trial: Trial, branch: Branch | None = None) -> None:
        """Announce the next test. The first opens the browser."""
        if not self._number:
            self._link, self._program = ViewerLink(), trial.command
            self._command.say(f"Opening {self._link.url} in the browser.")
        self._number += 1
        origin = (branch.parent, branch.journal) if branch else (None, ())
        self._link.channel.send(Began(self._number, trial.command.name, trial.config, trial.seed, *origin))
        if self._number == 1 and not trial.config.deterministic:
            self._link.wait_for_page(VIEWER_S)

    def run(self, trial: Trial, observer: Observer) -> RecordedRun:
        """Run the announced test. The page follows one in real time."""
        if trial.config.deterministic:
            return run_test(trial, observer)
        forwarder = Forwarder(self._link, self._number, observer)
        recorded = run_test(trial, forwarder)
        forwarder.end(recorded.recording.header.duration_ns, recorded.recording.header.start_ns)
        return recorded

    def finish(self, replayed: Replayed, folder: Path | None, branch: Branch | None = None) -> None:
        """Show the finished test."""
        recorded = replayed.recorded
        self._tests[self._number] = _Test(recorded, branch.journal if branch else (), folder is not None)
        self._tests = {number: test for number, test in self._tests.items() if number == 1 or number > self._number - KEPT_TESTS}
        if folder:
            self._link.channel.send(Stored(self._number, str(folder)))
        self._link.channel.send(
            Finished(
                replayed.lane,
                "" if replayed.lane else TOO_LARGE,
                validity_of(replayed),
                recorded.recording.header.repeatable,
                branch.first_difference_ns(recorded) if branch else None,
            )
        )

    def serve(self) -> None:
        """Handle requests until the page has been closed, or until Ctrl-C."""
        if not self._number:
            return
        link, command, idle_s = self._link, self._command, monotonic()
        command.addition = HuntAddition()
        with suppress(KeyboardInterrupt):
            command.stdout.flush()
            command.say(f"The run is at {link.url} until you close the page or press Ctrl-C.")
            while not link.channel.closed:
                link.poll(0 if link.requests else 0.5)
                if link.requests:
                    self._handle(link.requests.popleft())
                    command.stdout.flush()
                elif link.is_open is False and monotonic() > (
                    link.changed_s + CLOSED_S if link.was_open else max(idle_s, link.changed_s) + UNOPENED_S
                ):
                    return
            command.say("--open: the page's server has ended unexpectedly.")

    def close(self) -> None:
        """End the viewer."""
        if self._number:
            self._link.close()

    def _handle(self, request: Request) -> None:
        test, send, number = self._tests.get(request.test), self._link.channel.send, self._number
        try:
            if test is None or request.verb == "fault":
                send(Response(request.ticket, OVER if request.verb == "fault" else GONE))
            elif request.verb == "keep":
                self._keep(request.test, test)
                send(Response(request.ticket))
            elif request.verb == "again":
                self._again(request.ticket, test)
            elif request.action and test.recorded.recording.header.repeatable:
                self._branch(request.ticket, plan_branch(self._program, request.test, test.recorded, test.journal, request.action))
            else:
                send(Response(request.ticket, NOT_REPEATABLE))
        except ActionRefused as refusal:
            send(Response(request.ticket, Phrase(refusal.template, **refusal.values)))
        except BrokenPipeError:
            raise
        except (ProgramError, DistvizError, Mistake, OSError) as error:
            self._command.say(str(error))
            send(Response(request.ticket, str(error)))
            if self._number > number and self._number not in self._tests:
                send(Finished(None, str(error)))

    def _again(self, ticket: int, test: _Test) -> None:
        self._link.channel.send(Response(ticket, test=self._number + 1))
        self._command.say("")
        self._command.run_and_report(same_faults(test.recorded, self._program))

    def _branch(self, ticket: int, branch: Branch) -> None:
        self.begin(branch.trial, branch)
        self._link.channel.send(Response(ticket, test=self._number))
        self.finish(replay(run_test(branch.trial), with_trace=True), None, branch)

    def _keep(self, number: int, test: _Test) -> None:
        if test.is_stored:
            return
        command, recording = self._command, test.recorded.recording
        folder = command.new_folder(same_faults(test.recorded, self._program))
        if folder is None:
            raise ProgramError("The command was started with --no-store, so it writes no files.")
        store.write_recorded_logs(folder, recording)
        with command.start():
            replayed, results = command.check_and_save(test.recorded, folder)
        command.say("")
        command.report(replayed, results, folder)
        command.save_page(replayed, folder)
        self._tests[number] = replace(test, is_stored=True)
        self._link.channel.send(Stored(number, str(folder)))
