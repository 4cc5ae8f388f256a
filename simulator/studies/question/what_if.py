"""What if a component is twice as slow, is down, or is kept warm?"""

from dataclasses import replace
from functools import cache

from simulator.engine.action import Action
from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase
from simulator.studies.question import edits
from simulator.studies.question.answers import NOW, Answer, Change, Deciding, Result, Tested, Tone, assumptions, tested
from simulator.studies.question.search import smallest
from simulator.studies.question.trials import Lab, Trial, get_diagram
from simulator.studies.question.wording import latency, number, percent

MAX_COLD_SHARE = 0.001

RESULTS = {
    "failing": N_("{errors} % errors"),
    "unprocessed": N_("unprocessed messages"),
    "unstable": N_("overloaded"),
    "late": N_("p99 {after}"),
    "met": N_("p99 {after}"),
}
SLOWER = {
    "failing": N_("If {name} is 2× slower, {errors} % of requests fail."),
    "unprocessed": N_("If {name} is 2× slower, requests succeed but messages are left unprocessed."),
    "unstable": N_("If {name} is 2× slower, the system is overloaded: a queue grows without bound."),
    "late": N_("If {name} is 2× slower, p99 goes from {before} to {after}, which misses the SLO."),
    "met": N_("If {name} is 2× slower, p99 goes from {before} to {after}, within the SLO."),
}
DOWN = {
    "failing": N_("If {name} is down, {errors} % of requests fail."),
    "unprocessed": N_("If {name} is down, requests succeed but messages are left unprocessed."),
    "unstable": N_("If {name} is down, the system is overloaded: a queue grows without bound."),
    "late": N_("If {name} is down, p99 goes from {before} to {after}, which misses the SLO."),
    "met": N_("If {name} is down, p99 goes from {before} to {after}, within the SLO."),
}
ONE_DOWN = {
    True: N_("With one of its {count} instances down, the SLO is met."),
    False: N_("With one of its {count} instances down, the SLO is missed."),
}


def slower(lab: Lab, trial: Trial, name: str) -> Answer:
    """The effect of doubling the time that a component's work and pauses take."""
    config, faults = edits.slowed(trial.config, trial.actions, name, 2.0)
    changed = tested(lab, replace(trial, config=config, actions=faults))
    now = tested(lab, replace(changed.trial, config=trial.config, actions=trial.actions))
    return _compared(lab, SLOWER, name, now, changed, Phrase(N_("2× slower")))


def down(lab: Lab, trial: Trial, name: str) -> Answer:
    """The effect of losing all instances of a component, and of losing the one that hurts most if it has several."""
    now = tested(lab, trial)
    trial, ids = trial.with_config(now.trial.config), edits.instances(edits.component(now.trial.config, name))
    crashed = {action.target for action in trial.actions if action.kind == "crash"}
    running = [node for node in ids if node not in crashed]
    if not running:  # it is down already, so the comparison is with the system before that
        healthy = tested(lab, replace(now.trial, actions=[action for action in trial.actions if action.target not in ids]))
        answer = _compared(lab, DOWN, name, healthy, now, NOW)
        answer["cases"][0]["title"] = Phrase(N_("Running"))
        return answer
    answer = _compared(lab, DOWN, name, now, tested(lab, _crashed(trial, running)), Phrase(N_("All down") if ids[1:] else N_("Down")))
    if len(running) > 1:
        critical = now.measured.critical[name]
        single = tested(lab, _crashed(trial, [critical if critical in running else running[0]]))
        answer["cases"].insert(1, single.case(Phrase(N_("One down"))))
        answer["notes"].append(Phrase(ONE_DOWN[single.measured.meets_slo], count=len(running)))
        if answer["result"]["kind"] == "failing":  # no limit or service time changes that
            answer["deciding"] = Deciding(answer["cases"][1]["title"], single)
    return answer


def _crashed(trial: Trial, ids: list[str]) -> Trial:
    """The crashes come first, because one of these instances may also be in a zone that fails."""
    others = [action for action in trial.actions if action.target not in ids]
    return replace(trial, actions=[*(Action(0, "crash", node, {}) for node in ids), *others])


def _outcome(test: Tested) -> str:
    found, slo = test.measured, test.trial.slo
    if found.meets_slo:
        return "met"
    if slo and found.errors > slo.failure_share:
        return "failing"
    is_late = bool(slo and slo.below_ms and (found.p99_ms or 0) > slo.below_ms)
    if found.unprocessed > 0.01 * found.requests_per_s * found.span_s and not is_late:
        return "unprocessed"
    return "late" if found.stable else "unstable"


def _compared(lab: Lab, sentences: dict[str, str], name: str, now: Tested, changed: Tested, title: str) -> Answer:
    kind, found = _outcome(changed), changed.measured
    values = {"name": name, "before": latency(now.measured.p99_ms), "after": latency(found.p99_ms), "errors": percent(found.errors)}
    tone: Tone = "good" if kind == "met" else "warning" if kind == "late" else "bad"
    notes = [] if kind == "met" else changed.diagnosis()
    if not now.measured.meets_slo:
        notes.append(Phrase(N_("The SLO is already missed without this change.")))
    value = found.errors if kind == "failing" else found.p99_ms or 0.0
    result = Result(text=Phrase(RESULTS[kind], **values), kind=kind, value=value)
    return Answer(
        sentence=Phrase(sentences[kind], **values),
        tone=tone,
        result=result,
        cases=[now.case(NOW), changed.case(title)],
        notes=notes,
        assumptions=assumptions(lab, now),
        change=None,
        deciding=Deciding(title, changed),
    )


def warm(lab: Lab, trial: Trial, name: str) -> Answer:
    """The effect of enough provisioned concurrency to avoid cold starts. These occur early in a run, so it keeps the user's warm-up."""
    function = next(function for function in trial.config.functions if function.name == name)
    trial = replace(trial, duration_s=lab.document.duration_s, warm_up_s=lab.document.warm_up_s)
    now, limit = tested(lab, trial), min(function.limit, function.reserved or function.limit)

    @cache
    def provisioned(count: int) -> Tested:
        return tested(lab, trial.with_config(edits.edited(trial.config, name, provisioned=count)))

    start, low = round(2 * now.measured.usage[name].cores.used), max(1, function.provisioned)
    count = smallest(lambda count: provisioned(count).measured.cold_share[name] <= MAX_COLD_SHARE, start, low, max(low, limit)) or limit
    before, after = now.measured, provisioned(count).measured
    sentence = Phrase(
        N_(
            "A provisioned concurrency of {count} takes cold starts from {cold} % to {still} % of invocations, p99 from {before} to "
            "{after}, and the hourly cost from {cost} to {new_cost}."
        ),
        count=count,
        cold=percent(before.cold_share[name]),
        still=percent(after.cold_share[name]),
        before=latency(before.p99_ms),
        after=latency(after.p99_ms),
        cost=number(before.cost_per_h),
        new_cost=number(after.cost_per_h),
    )
    config = edits.edited(get_diagram(lab.document), name, provisioned=count)
    change = Change(title=Phrase(N_("Set provisioned concurrency to {count}"), count=count), config=config.model_dump(mode="json"))
    return Answer(
        sentence=sentence,
        tone="good" if after.meets_slo else "warning",
        result=Result(text=Phrase(N_("provisioned concurrency {count}"), count=count), kind="count", value=count),
        cases=[now.case(NOW), provisioned(count).case(Phrase(N_("Warm")))],
        notes=provisioned(count).diagnosis(),
        assumptions=assumptions(lab, now),
        change=change if count != function.provisioned else None,
        deciding=Deciding(Phrase(N_("Warm")), provisioned(count)),
    )
