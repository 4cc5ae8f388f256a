"""Systems own their findings: the reports name none of them, and a custom system declares its own in the same way."""

import re
from pathlib import Path

import pytest

import distviz
from simulator.engine.actor import Node
from simulator.engine.clock import S
from simulator.engine.custom import hot_reload, script_systems
from simulator.engine.findings import Count, Duration, Findings, Observation, State, Text
from simulator.engine.protocol import actors
from simulator.engine.system import exchange
from simulator.parts.options import ActorConfig
from simulator.reports.model import Report

SIMULATOR = Path(__file__).parents[2] / "simulator"


@pytest.mark.lint
def test_reports_name_no_system():
    keys = "|".join(path.parent.name for path in SIMULATOR.glob("systems/*/__init__.py"))
    naming = re.compile(rf"""simulator\.systems\b|["']({keys})["']|\.system (==|!=|in) """)
    assert {path.name for path in SIMULATOR.glob("reports/*.py") if naming.search(path.read_text())} == set()


class Config(ActorConfig):
    """No options."""


class Clock(Node[Config]):
    """Ticks once a second."""

    role = "clock"

    def begin(self):
        self.ticks = 0

    def on_start(self):
        self.set_timer("tick", S)

    def on_tick_timeout(self):
        self.ticks += 1
        self.set_timer("tick", S)


def findings_of(findings: Findings) -> list[tuple[str, str, str]]:
    return [(finding.kind, finding.severity, finding.title) for finding in report_of(findings).findings if finding.kind != "unchecked"]


def report_of(findings: Findings) -> Report:
    def ticks(world) -> int:
        return world.nodes["clock-0"].ticks

    actors(
        key="declaring_clock",
        title="Clock",
        summary="It ticks.",
        config=Config,
        roles={"clock": "Clock"},
        sources=(),
        modelled=(),
        left_out=(),
        timers=("tick",),
        gauges={"second": ("In the second tick", "", lambda world: ticks(world) == 2)},
        metrics=lambda world: [("ticks", "Ticks", ticks(world), "")],
        findings=findings,
    )(lambda _config: {"clock-0": Clock})
    return distviz.simulate({"format": "distviz-scenario/1", "system": "declaring_clock", "duration_s": 4.5}).report


@pytest.fixture(autouse=True)
def forget_the_system():
    yield
    exchange(("declaring_clock",), {})
    script_systems._definitions.pop("declaring_clock", None)
    hot_reload.clear_derived()


def test_a_custom_system_declares_counts_states_and_observations():
    def observe(run):
        yield Observation("pace", "ok", Text("it ticked every {time}", time=Duration(run.end_ns // run.metric("ticks"))))

    count = Count("ticks", "failure", ("{count} tick", "{count} ticks"))
    state = State("second", "failure", ("{count} lull", "{count} lulls"))
    assert findings_of(Findings(counts=(count,), states=(state,), observe=observe)) == [
        ("count", "failure", "There were 4 ticks"),
        ("passed_state", "warning", "There was 1 lull at 2.05 s"),
        ("pace", "ok", "It ticked every 1.12 s"),
    ]


def test_a_finding_extends_only_the_headlines_that_it_names_and_overlaps():
    def observe(_run):
        yield Observation("jam", "failure", Text("it jammed"), window=(S, 2 * S))
        yield Observation("other", "note", Text("it rained"), extends_headline=("outage",))
        yield Observation("later", "note", Text("it rusted"), window=(3 * S, 4 * S), extends_headline=("jam",))
        yield Observation("cause", "note", Text("a spring broke"), window=(0, S), extends_headline=("jam",))

    assert report_of(Findings(observe=observe)).headline == "It jammed; a spring broke."


def test_an_error_in_a_custom_finding_leaves_the_verdict_undecided():
    assert findings_of(Findings(observe=lambda run: [run.raw["absent"]])) == [
        ("undecided", "undecided", "The system's own findings could not be computed")
    ]
