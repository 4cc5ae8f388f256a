"""What a recovery map says about the diagram's own load, and how its cells were obtained."""

from typing import TypedDict

from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.questions import mitigations
from simulator.scenarios.questions.answers import Result, Tone
from simulator.scenarios.questions.recovery import GOODPUT, Cell
from simulator.scenarios.questions.recovery_setup import Setup
from simulator.scenarios.questions.wording import listed, load_text, number, percent, seconds
from simulator.systems.architecture.config import Config

Rows = list[list[Cell] | None]
"""By load: the cells, or None while they are being computed."""

DISTURBANCES = {
    "slower": N_("the capacity of {name} falls to {share} %."),
    "pause": N_("{name} stalls."),
    "crash": N_("{name} crashes and restarts empty."),
}
EFFECTS = {
    mitigations.RETRY_BUDGET: (N_("With a retry budget it recovers within {time}."), N_("A retry budget does not prevent this.")),
    mitigations.LOAD_SHEDDING: (N_("With load shedding it recovers within {time}."), N_("Load shedding does not prevent this.")),
}


class Verdict(TypedDict):
    """`word` is the short answer. `helps`: the mitigation turns a failure somewhere on the map into a recovery."""

    word: str
    sentence: str
    details: list[str]
    tone: Tone
    helps: bool


def row_result(setup: Setup, row: list[Cell]) -> Result:
    """A row in a few words."""
    states = [cell["state"] for cell in row]
    if "unstable" in states:
        return Result(text=Phrase(N_("overloaded")), kind="unstable", value=0)
    if "never" in states:
        length_s = setup["lengths_s"][states.index("never")]
        text = Phrase(N_("no recovery after a disturbance of {length}"), length=seconds(length_s))
        return Result(text=text, kind="never", value=length_s)
    return Result(text=Phrase(N_("it recovers")), kind="recovers", value=0)


def _longest(row: list[Cell]) -> str:
    return seconds(max(1, round(max(cell["recovery_s"] or 0 for cell in row))))


def _recovers(row: list[Cell] | None) -> bool:
    return row is not None and all(cell["state"] == "recovers" for cell in row)


def verdict(config: Config, setup: Setup, drawn: Rows, mitigated: Rows) -> Verdict | None:
    """None until the row of the diagram's own load is known."""
    own = setup["loads"].index(setup["load"])
    row, other, load = drawn[own], mitigated[own], load_text(setup["load"], setup["unit"])
    if row is None:
        return None
    helps = any(
        before["state"] == "never" and after["state"] == "recovers"
        for first, second in zip(drawn, mitigated, strict=True)
        for before, after in zip(first or (), second or (), strict=False)
    )
    result, capacity = row_result(setup, row), setup["capacity"]
    details: list[str] = [Phrase(N_("The capacity is about {load}."), load=load_text(capacity, setup["unit"]))] if capacity else []
    if result["kind"] == "unstable":
        sentence = Phrase(N_("At your load of {load}, the system is overloaded even without a disturbance."), load=load)
        return Verdict(word=Phrase(N_("No.")), sentence=sentence, details=details, tone="bad", helps=helps)
    if result["kind"] == "never":
        failed = row[setup["lengths_s"].index(result["value"]) :]
        if other:
            details.append(Phrase(EFFECTS[setup["mitigation"]][not _recovers(other)], time=_longest(other)))
        return Verdict(
            word=Phrase(N_("No.")),
            sentence=Phrase(_failure(failed), load=load, length=seconds(result["value"])),
            details=[_cause(failed[0]), *details],
            tone="bad",
            helps=helps,
        )
    details += _elsewhere(config, setup, drawn)
    values = {"load": load, "length": seconds(setup["lengths_s"][-1]), "time": _longest(row), "horizon": seconds(setup["horizon_s"])}
    if not _recovers(row):
        sentence = Phrase(N_("At your load of {load}, the backlog shrinks, but may take more than {horizon} to drain."), **values)
        return Verdict(word=Phrase(N_("Slowly.")), sentence=sentence, details=details, tone="warning", helps=helps)
    sentence = Phrase(N_("At your load of {load}, it recovers within {time} from a disturbance of up to {length}."), **values)
    return Verdict(word=Phrase(N_("Yes.")), sentence=sentence, details=details, tone="good", helps=helps)


def _failure(cells: list[Cell]) -> str:
    """`cells`: the first that never recovers, and those of all longer disturbances."""
    if all(cell["state"] == "never" and cell["retrying"] for cell in cells):
        return N_("At your load of {load}, a disturbance of {length} or longer starts a retry storm that never ends.")
    return N_("At your load of {load}, a disturbance of {length} can cause an outage that never ends.")


def _cause(cell: Cell) -> Phrase:
    name, factor = cell["amplified"] or ("", 1.0)
    if factor < 1.2:
        return Phrase(N_("Goodput stays low although the load is back to normal."))
    sentence = (
        N_("Retries keep the load on {name} at {factor}× its normal level.")
        if cell["retrying"]
        else N_("The load on {name} stays at {factor}× its normal level.")
    )
    return Phrase(sentence, name=name, factor=number(factor))


def _elsewhere(config: Config, setup: Setup, drawn: Rows) -> list[str]:
    """What the other loads add to a recovery at the diagram's own."""
    failing = [load for load, row in zip(setup["loads"], drawn, strict=True) if any(cell["state"] == "never" for cell in row or ())]
    if failing:
        return [Phrase(N_("At {load}, a disturbance can cause an outage that never ends."), load=load_text(failing[0], setup["unit"]))]
    if all(link.tries == 1 for link in config.links):
        return [Phrase(N_("No call is retried, so there can be no retry storm."))]
    return []


def titles(config: Config, setup: Setup) -> tuple[Phrase, Phrase]:
    """The headings of the two maps."""
    attempts = max((link.tries for link in config.links), default=1)
    drawn = Phrase(N_("As drawn: up to {count} attempts per call") if attempts > 1 else N_("As drawn: no retries"), count=attempts)
    if setup["mitigation"] == mitigations.RETRY_BUDGET:
        return drawn, Phrase(N_("With a retry budget of {share} %"), share=percent(mitigations.TOKEN_RATIO))
    return drawn, Phrase(N_("With load shedding"))


def definitions(setup: Setup) -> list[tuple[str, str]]:
    """(term, explanation) of everything that a reader needs to interpret the map."""
    disturbance = Phrase(DISTURBANCES[setup["disturbance"]], name=setup["component"], share=percent(1 / setup["slowdown"]))
    load = (
        N_("constant, at the mean of your varying load; your faults are left out.")
        if setup["rates"]
        else N_("constant; your faults are left out.")
    )
    seeds = N_("the median of {count} seeds.") if setup["seeds"] > 1 else N_("one seed.")
    return [
        (Phrase(N_("Disturbance:")), disturbance),
        (Phrase(N_("Load:")), Phrase(load)),
        (
            Phrase(N_("Recovered:")),
            Phrase(N_("queues are back to normal and goodput stays above {share} % of normal."), share=percent(GOODPUT)),
        ),
        (
            Phrase(N_("Never:")),
            Phrase(
                N_(
                    "not within {horizon}, and the backlog is not shrinking; a run stops early once goodput has "
                    "collapsed with no sign of improvement."
                ),
                horizon=seconds(setup["horizon_s"]),
            ),
        ),
        _mitigation(setup),
        (Phrase(N_("Each cell:")), Phrase(seeds, count=setup["seeds"])),
    ]


def _mitigation(setup: Setup) -> tuple[str, str]:
    if setup["mitigation"] == mitigations.RETRY_BUDGET:
        text = N_("as in gRPC, {tokens} tokens and {ratio} per success on every link that retries.")
        return Phrase(N_("Retry budget:")), Phrase(text, tokens=mitigations.TOKENS, ratio=number(mitigations.TOKEN_RATIO))
    limits = [f"{name} {sum(options.values()):,}" for name, options in setup["limits"].items()]
    text = (
        Phrase(N_("an instance rejects calls beyond a limit ({limits})."), limits=listed(limits))
        if limits
        else Phrase(N_("no service or database needs a lower limit than it has."))
    )
    return Phrase(N_("Load shedding:")), text
