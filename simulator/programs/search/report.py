"""The report of a hunt of a user's program."""

from dataclasses import replace
from typing import cast

from simulator.engine.words import N_
from simulator.judges.consistency.verdict import NO, UNKNOWN, YES
from simulator.maelstrom.config import Config
from simulator.maelstrom.results import fault_of
from simulator.programs.search.coverage_report import options_of
from simulator.reports import assumptions
from simulator.reports.history import SEVERITIES
from simulator.reports.model import Report, ReportFinding, Severity, worst_first
from simulator.reports.program import HEADLINES, WRONG_REPLIES, list_random_faults
from simulator.reports.sentences import counted, joined
from simulator.reports.units import number, time
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.summary import Step
from simulator.studies.hunt.results import Tally
from simulator.studies.hunt.verdict import SEEDS, action_words, rate_sentence, timed

MIN_SEEDS_FOR_BOUND = 10
"""With a few seeds, Wilson's interval is narrower than the exact one."""


def program_hunt_report(document: ScenarioDocument, tally: Tally, stop_at_first: bool = False, has_wrong_replies: bool = False) -> Report:
    """The verdict on all seeds of a hunt. document: the test that was hunted."""
    done, failed, undecided = tally["done"], tally["violations"], tally.get("unchecked", 0)
    if failed:
        verdict, claim = NO, Phrase(N_("the test failed in {count} of {seeds}"), count=number(failed), seeds=counted(done, SEEDS))
    elif undecided < done:
        verdict, claim = YES, Phrase(N_("no test failed in {seeds}"), seeds=counted(done - undecided, SEEDS))
        claim = Phrase(WRONG_REPLIES, claim=claim) if has_wrong_replies else claim
    else:
        verdict, claim = UNKNOWN, Phrase(N_("nothing was decided in {seeds}"), seeds=counted(done, SEEDS))
    template, general = N_("{seeds} had no verdict. A single test with these options says why."), list_random_faults(document)
    return Report(
        "hunt",
        SEVERITIES[verdict],
        Phrase(HEADLINES[verdict], claim=claim),
        rate_sentence(failed, done if failed else done - undecided, stop_at_first)
        if failed or done - undecided >= MIN_SEEDS_FOR_BOUND
        else "",
        tuple(assumptions.all_assumptions(general, ())),
        warnings=(Phrase(template, seeds=counted(undecided, SEEDS)),) if undecided else (),
        outcome=verdict,
    )


def with_shrunk_test(hunt: Report, actions: int, time_limit_s: float, shrunk: ScenarioDocument, test: Report) -> Report:
    """`hunt` with the report of its minimal failing test. actions, time_limit_s: those of the failing seed before it was shrunk."""
    steps = [*map(fault_of, shrunk.deeds())]
    sizes = [counted(count, (N_("{count} action"), N_("{count} actions"))) for count in (actions, len(steps))]
    title = Phrase(
        N_("Seed {seed} was shrunk from {before} in {long} of load to {after} in {short}")
        if steps or list_random_faults(shrunk)
        else N_("Seed {seed} fails without any fault, in {short} of load"),
        seed=shrunk.seed,
        before=sizes[0],
        long=time(time_limit_s * 1e9),
        after=Phrase(N_("random faults")) if list_random_faults(shrunk) else sizes[1],
        short=time(shrunk.config["time_limit_s"] * 1e9),
    )
    lines = tuple(timed(step["at_ns"], _step_words(shrunk, step)) for step in steps)
    config = cast(Config, shrunk.options)
    template = N_("This seed has {rate} requests/s, concurrency {clients} and {latency_ms} ms of mean latency ({distribution}).")
    options = Phrase(
        template, distribution=config.network.distribution, **{name: number(value) for name, value in options_of(config).items()}
    )
    warm_up = Phrase(N_("The load follows a warm-up of {time}."), time=time(config.warm_up_s * 1e9)) if config.warm_up_s else ""
    schedule = ReportFinding(
        "schedule", Severity.VIOLATION, title, joined(options, warm_up), {"seed": shrunk.seed, "actions": len(steps)}, steps=lines
    )
    return replace(
        hunt,
        basis=joined(test.basis, hunt.basis),
        findings=worst_first([*test.findings, schedule]),
        tables=test.tables,
        warnings=(*hunt.warnings, *test.warnings),
    )


def _step_words(document: ScenarioDocument, step: Step) -> str:
    """A share or delay of 0 ends a fault."""
    if all(step["params"].values()):
        return action_words(document.facts, step)
    return Phrase(N_("End of “{title}”"), title=action_words(document.facts, {**step, "params": {}}))
