"""What an Experiment is asked for: a grid of Configs, or the smallest number of servers, each under many seeds. Pure.

Its *plan* is what `planned` makes: {"kind": "grid" | "sizing", "axes": [{"path", "values"}], "seeds", "first_seed",
"warm_up_s": number | None, "sizing": {"servers", "low", "high", "percentile", "below_ms", "failure_share", "lost"} | None}. With
the document it decides every byte of the answer: replication i of every Cell has seed first_seed + i, and a pilot
has the seed after the last.
"""

from collections.abc import Iterator

from simulator.engine.words import N_
from simulator.judges.objective import Objective
from simulator.scenarios.checked import checked, loaded
from simulator.scenarios.document import MAX_SEED, ScenarioDocument, bare, parse, with_config
from simulator.studies.experiment.action_axes import find_action_field
from simulator.studies.experiment.axes import cells, check_axes, is_choice, value_at, with_cell
from simulator.studies.experiment.design import design_of
from simulator.scenarios.replication import LEAST_SHARE_OF_LOSS, least_warm_up
from simulator.studies.experiment.verdict.pairs import compares_all
from simulator.studies.experiment.proposal import fewest_servers
from simulator.studies.experiment.server_groups import default_sized
from simulator.studies.experiment.request import SizingWanted, Wanted
from simulator.studies.experiment.results import Plan
from simulator.scenarios.late_limit import late_limit_ms
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.replayed import resampled
from simulator.scenarios.size import expected_work

SEEDS = {"grid": 10, "sizing": 30}
FIRST_LOOK = 2
SIZED_AT_MOST = 50
"""Values, all axes together, whose number of servers one Experiment looks for."""


def changed(document: dict, wanted: dict) -> ScenarioDocument:
    """The Scenario with what `wanted` changes of it as a whole. Each seed is another day like a Recording, unless that is said otherwise."""
    raw = bare(document)
    if wanted.get("duration_s") is not None:
        raw["duration_s"] = wanted["duration_s"]
    if "objective" in wanted:
        raw["objective"] = wanted["objective"]
    return with_config(resampled(parse(raw)), wanted.get("config") or {})


def planned(document: ScenarioDocument, raw: dict) -> dict:
    """The plan of what `raw` asks for; Mistake names the first field that is wrong."""
    if not document.facts.has_experiments:
        sentence = N_("system must either take a request load or define experiment metrics; {system} does neither.")
        raise Mistake("system", Phrase(sentence, system=document.system))
    wanted = checked(Wanted, loaded(raw))
    wanted = wanted.model_copy(update={"warm_up_s": design_of(document).warm_up_s(document, wanted.kind == "sizing", wanted.warm_up_s)})
    plan = wanted.model_dump() | {"seeds": wanted.seeds or SEEDS[wanted.kind]}
    if wanted.kind == "sizing":
        plan["sizing"] = _promised(document, wanted.sizing)
    last = MAX_SEED - plan["seeds"]
    if wanted.first_seed > last:
        raise Mistake("first_seed", Phrase(N_("first_seed must be an integer from 0 to {most:,}."), most=last))
    if wanted.warm_up_s is not None and wanted.warm_up_s >= document.duration_s:
        raise Mistake("warm_up_s", N_("warm_up_s must be shorter than duration_s."))
    variants = check_axes(document, plan["axes"])
    _check_kind(document, plan)
    if wanted.warm_up_s is None and not all(settles(one) for one in (document, *variants)):
        plan["warm_up_s"] = max(document.warm_up_s, LEAST_SHARE_OF_LOSS * document.duration_s if plan["sizing"] and plan["sizing"]["lost"] else 0)
    return plan


def cell_document(document: ScenarioDocument, plan: dict, at: tuple[int, ...], servers: int | None = None) -> ScenarioDocument:
    """The Scenario of one Cell; of a sizing, with so many servers, those lost that are to be lost."""
    if servers is None:
        return with_cell(document, plan["axes"], at)
    sizing = plan["sizing"]
    axes = [*plan["axes"], {"path": sizing["servers"], "values": [servers]}]
    sized = with_cell(document, axes, (*at, 0), "sizing.servers")
    lost = sized.facts.experiments.lose_servers(sized.options, sizing["servers"], sizing["lost"]) if sizing["lost"] else None
    return with_cell(document, axes, (*at, 0), "sizing.lost", lost) if lost else sized


def expected_requests(document: ScenarioDocument, plan: dict, inputs_for) -> float:
    """Requests to be expected of all replications and pilots; inputs_for(document) gives the Recordings that one names."""
    total = 0.0
    for made in documents(document, plan):
        total += expected_work(made, made.deeds(), inputs_for(made))
    if plan["kind"] == "sizing":
        total *= probes_at_most(plan["sizing"])
    return total * replications_a_cell(plan)


def documents(document: ScenarioDocument, plan: dict) -> Iterator[ScenarioDocument]:
    """The Scenario of every Cell of a grid, or of every size's smallest number of servers or largest load; Mistake where one cannot be."""
    sizing = plan["sizing"] if plan["kind"] == "sizing" else None
    servers = sizing and sizing["high" if sizing.get("largest") else "low"]
    return (cell_document(document, plan, at, servers) for at in cells(plan["axes"]))


def replications_a_cell(plan: dict) -> int:
    """Replications of one Cell, the pilot included."""
    return plan["seeds"] + needs_pilot(plan)


def probes_at_most(sizing: dict) -> int:
    """How many numbers of servers bisection looks at, at most."""
    return (sizing["high"] - sizing["low"] + 1).bit_length()


def needs_pilot(plan: dict) -> bool:
    """Whether the warm-up is looked for: not where it is told, nor where something never settles (`planned` says what it is then)."""
    return plan["warm_up_s"] is None


def settles(document: ScenarioDocument) -> bool:
    """Whether it comes to a steady state: nothing is done to it at set times, and its load stays what it is."""
    return not document.actions and document.facts.experiments.settles(document.options)


def slot(plan: dict, count: int, number: int) -> tuple[int, int]:
    """(Cell, number of the seed) of the replication `number` of a grid of `count` Cells.

    Every Cell gets FIRST_LOOK seeds first, so that the whole table is there early; then one Cell after the other gets the rest.
    """
    first = min(FIRST_LOOK, plan["seeds"])
    if number < count * first:
        return divmod(number, first)
    cell, seed = divmod(number - count * first, plan["seeds"] - first)
    return cell, first + seed


def warm_ups(document: ScenarioDocument, plan: dict, pilots: dict[tuple[int, ...], int]) -> dict[tuple[int, ...], int]:
    """The warm-up (ns) of every Cell of a grid from what its pilot found, by Cell.

    Cells that are compared with each other leave out the same, the longest of theirs: on the same seeds they then
    measure the same requests.
    """
    compared, least = compared_axis(document, plan), least_warm_up(document)
    longest: dict = {}
    for at, found in pilots.items():
        point = tuple(index for axis, index in enumerate(at) if axis != compared)
        longest[point] = max(found, least, longest.get(point, 0))
    return {at: longest[tuple(index for axis, index in enumerate(at) if axis != compared)] for at in pilots}


def load_axis(document: ScenarioDocument, plan: Plan) -> int | None:
    """The axis that varies the load; None where there is none."""
    return design_of(document).load_axis(document, plan["axes"])


def compared_axis(document: ScenarioDocument, plan: Plan) -> int | None:
    """The axis whose values are compared: one that is not the load and has several values; None where there is none."""
    load = load_axis(document, plan)
    several = [number for number, axis in enumerate(plan["axes"]) if number != load and len(axis["values"]) > 1]
    # Setups are compared under a fault. The fault's own values compete only if nothing else varies.
    several = [number for number in several if not find_action_field(document, plan["axes"][number]["path"])] or several
    return design_of(document).compared_axis(several, lambda number: is_choice(document, plan["axes"][number]["path"]))


def all_pairs(document: ScenarioDocument, plan: Plan) -> bool:
    """Whether every pair of values on the compared axis is compared; otherwise each value only with those that have the best means."""
    compared = compared_axis(document, plan)
    return compared is None or compares_all([len(axis["values"]) for axis in plan["axes"]], compared, design_of(document).max_pairs)


def _promised(document: ScenarioDocument, sizing: SizingWanted | None) -> dict | None:
    """What a sizing asks for, as in the Scenario's objective where it says nothing; None where nobody says how soon is soon enough."""
    objective = document.objective or Objective()
    if sizing is None and objective.below_ms is None:
        return None
    asked = (sizing or SizingWanted()).model_dump(exclude={"largest"})
    if "servers" not in document.config and not (sizing and "servers" in sizing.model_fields_set):
        asked["servers"] = default_sized(document) or asked["servers"]
    if document.facts.experiments.is_load(asked["servers"]):
        asked["largest"] = True
    elif document.actions and isinstance(count := value_at(document, asked["servers"]), int):
        asked["low"] = max(asked["low"], fewest_servers(document, {"path": asked["servers"], "value": count}))
    for name in ("percentile", "below_ms", "failure_share"):
        asked[name] = getattr(objective, name) if asked[name] is None else asked[name]
    if asked["below_ms"] is None and not document.recordings():  # with one, the default depends on its service times
        asked["below_ms"] = late_limit_ms(document, {})
    if asked["below_ms"] is None:
        raise Mistake("sizing.below_ms", N_("sizing.below_ms is missing. Give a latency threshold in ms, or set one in the scenario's "
                                            "SLO."))
    return asked


def _check_kind(document: ScenarioDocument, plan: dict) -> None:
    if plan["kind"] == "grid":
        if plan["sizing"] is not None:
            raise Mistake("sizing", N_('sizing must be omitted when kind is "grid".'))
        if not plan["axes"]:
            raise Mistake("axes", N_("axes must contain at least one axis: an option and its values."))
        return
    sizing = plan["sizing"]
    if sizing is None:
        raise Mistake("sizing", N_("sizing is missing. It specifies the latency percentile and threshold to meet."))
    if sizing["high"] < sizing["low"]:
        raise Mistake("sizing.high", N_("sizing.high must not be below sizing.low."))
    if sizing["lost"] >= sizing["low"]:
        raise Mistake("sizing.lost", N_("sizing.lost must be below sizing.low, so that at least one server remains."))
    if any(axis["path"] == sizing["servers"] for axis in plan["axes"]):
        raise Mistake("sizing.servers", N_("sizing.servers must not be an option that is also used as an axis."))
    if len(list(cells(plan["axes"]))) > SIZED_AT_MOST:
        sentence = N_("axes must produce at most {most:,} configurations in total, not {count:,}.")
        raise Mistake("axes", Phrase(sentence, most=SIZED_AT_MOST, count=len(list(cells(plan["axes"])))), status=413)
    if sizing.get("largest"):
        if sizing["lost"]:
            raise Mistake("sizing.lost", N_("sizing.lost must be 0 when searching for the maximum load."))
    elif document.facts.experiments.lose_servers is None or document.facts.experiments.lose_servers(document.options, sizing["servers"], 0) is None:
        raise Mistake("sizing.servers", N_("sizing.servers must be the path of a server count, such as servers.0.count."))
    cell_document(document, plan, next(cells(plan["axes"])), sizing["high"])
