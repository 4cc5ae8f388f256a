"""One test as the page sees it: a live run while it is being recorded in real time, and the finished run afterwards."""

from collections.abc import Mapping
from dataclasses import replace
from functools import cached_property
from math import ceil
from threading import Lock
from typing import cast

from simulator.engine.action import Action
from simulator.engine.causality import Causality
from simulator.engine.clock import S
from simulator.engine.simulation import Plan
from simulator.engine.words import N_
from simulator.histories.translation import translated_verdicts
from simulator.inputs.recorded_run import scenario_of
from simulator.maelstrom.faults import ACTIONS
from simulator.maelstrom.phases import longest_ns
from simulator.maelstrom.workloads import workload_class
from simulator.programs.live.messages import Began, Finished, Progressed
from simulator.scenarios import play
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake
from simulator.stage.data import JsonObject, RunData
from simulator.stage.explanation import explanation, in_words
from simulator.stage.lanes import Lane, stage_file
from simulator.stage.page_data import read_only_data

GROWTH_NS = 2 * S
SINGLE_MESSAGE = N_("In real time, a single message has arrived before a click can reach it. Act on its link instead.")
MESSAGE_FAULTS = tuple(spec.kind for spec in ACTIONS if spec.role == "message")


class ShownTest:
    """`live_plan` and `live_payloads` are those of the live run. A deterministic test has none."""

    def __init__(self, began: Began, live_plan: Plan | None) -> None:
        self._began, self._live_plan = began, live_plan
        self.live_payloads: list[bytes] = []
        self.progress = Progressed(b"", [], 0, None, "setup")
        self.folder: str | None = None
        self._finished: Finished | None = None
        self._explaining = Lock()

    def finish(self, finished: Finished) -> None:
        """The finished run replaces the live one, unless it is too large for the stage."""
        self._finished = finished
        if finished.lane:
            self.live_payloads = []

    def status(self) -> JsonObject:
        """A TEST of static/distviz/live/feed.js."""
        began, finished, progress = self._began, self._finished, self.progress
        status: JsonObject = {
            "number": began.number,
            "parent": began.parent,
            "deterministic": began.config.deterministic,
            "folder": self.folder,
            "view": None,
            "phase": progress.phase,
        }
        if finished:
            status |= {
                "phase": "finished",
                "error": finished.error,
                "valid": finished.valid,
                "repeatable": finished.repeatable,
                "differs_ns": finished.differs_ns,
            }
        if finished and finished.lane:
            return status | {"view": "finished", "segments": len(finished.lane.payloads)}
        if self._live_plan:
            status |= {"view": "live", "segments": len(self.live_payloads), "duration_ns": self._expected_ns, "now_ns": progress.now_ns}
        return status

    def payloads(self, view: str) -> list[bytes]:
        """The segments so far."""
        return self.live_payloads if view == "live" else self._lane.payloads

    def page_data(self, view: str) -> JsonObject:
        """The stage's data in the active language, as in an HTML file, with what makes the run a branch."""
        began, run = self._began, self._live_run() if view == "live" else self._lane.run
        journal = [action.document() for action in began.journal]
        data = read_only_data([run])
        shown = cast(list[JsonObject], data["runs"])[0]
        shown |= {
            "id": f"{began.number}/{view}",
            "can_act": True,
            "parent": began.parent and f"{began.parent}/finished",
            "journal": journal,
            "branch_at_ns": began.journal[-1].at_ns if began.journal else None,
        }
        if began.journal:
            shown["actions"] = [action for action in run.document["actions"] if action not in journal]
        return data | {"judged": view != "live" and self._lane.history is not None}

    def checked_action(self, raw: Mapping[str, object]) -> Action:
        """A click's action. Raises Mistake."""
        match raw:
            case {"kind": str(kind), "target": str(target), "params": dict(params), "at_ns": int(at_ns)}:
                if kind in MESSAGE_FAULTS and not self._began.config.deterministic:
                    raise Mistake("action", SINGLE_MESSAGE)
                return play.act(self._scenario, {"kind": kind, "target": target, "params": params, "at_ns": int(at_ns)})
        raise Mistake("action", N_("An action needs kind, target, params and at_ns."))

    def verdicts(self) -> JsonObject | None:
        """What the checkers say about the history."""
        found = self._lane.verdicts()
        return found and translated_verdicts(found)

    def why(self, event: int) -> JsonObject:
        """The causes of an event. The first call simulates the run again."""
        with self._explaining:
            return in_words(explanation(self._lane.run, self._causality, event))

    def html(self) -> str:
        """The run's HTML file."""
        return stage_file([self._lane])

    @property
    def _lane(self) -> Lane:
        if self._finished is None or self._finished.lane is None:
            raise Mistake("test", N_("This test has not finished."), status=409)
        return self._finished.lane

    @cached_property
    def _causality(self) -> Causality:
        return self._lane.causality()

    @cached_property
    def _scenario(self) -> ScenarioDocument:
        began = self._began
        return scenario_of(began.program, began.config, began.seed, longest_ns(began.config))

    @property
    def _expected_ns(self) -> int:
        """The length of the live run's timeline. It grows in steps if the setup is slow or requests time out."""
        config = self._began.config
        recovery_s = config.recovery_s if workload_class(config.workload).final_reads else 0
        planned_ns = ceil(config.time_limit_s + recovery_s + 2) * S
        late_ns = max((self.progress.start_ns or 0) - S, self.progress.now_ns + S // 2 - planned_ns, 0)
        return planned_ns + -(-late_ns // GROWTH_NS) * GROWTH_NS

    def _live_run(self) -> RunData:
        if self._live_plan is None:
            raise Mistake("test", N_("A deterministic test has no live run."), status=404)
        return replace(
            RunData.of(self._scenario),
            state="running",
            duration_ns=self._expected_ns,
            window_ns=self._live_plan.window_ns,
            sample_ns=self._live_plan.sample_ns,
            segment_count=0,
            progress_ns=0,
        )
