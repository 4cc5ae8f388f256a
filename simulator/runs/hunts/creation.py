"""Makes Hunts: their checks and budgets; and shows them as JSON."""

from django.utils.translation import gettext

from simulator.engine.clock import ns_from_s
from simulator.engine.system import find_system
from simulator.engine.words import N_
from simulator.studies.hunt.verdict import Search, action_words, hunt_report
from simulator.runs import Mistake, Phrase
from simulator.runs.access import Who, can_change
from simulator.runs.scheduling.admission import check_duration, needs_to_fit
from simulator.histories.verdicts import TITLES
from simulator.runs.models import Hunt, Scenario
from simulator.custom_systems.folder import check_loadable
from simulator.runs.owners.owned import Visibility
from simulator.rendering.told import in_language, said, told
from simulator.runs.scheduling.workers import unattended
from simulator.runs.studies.admission import Fields, admit
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.studies.hunt import search as hunting
from simulator.studies.hunt.request import SEEDS
from simulator.studies.hunt.study import HuntStudy
from simulator.studies.hunt.unchecked import unchecked_seeds
from simulator.studies.study import Limits, Request


def create_hunt(document: dict, who: Who, seeds: int = SEEDS, first_seed: int = 1, config: dict | None = None,
                scenario: Scenario | None = None, visibility: str = Visibility.PRIVATE, model: str = "") -> Hunt:
    """A new Hunt, queued: `document`, `config` laid over its Config and its nemesis on, under `seeds` seeds from `first_seed` on.

    model: a consistency model that histories are held against, instead of the system's own promises.
    """
    wanted = {"seeds": seeds, "first_seed": first_seed, "model": model}
    return admit(Hunt, who, None, lambda: {**plan_hunt(hunting.hunted(parse(document), config), wanted, who), "scenario": scenario,
                                           "visibility": visibility})


def plan_hunt(whole: ScenarioDocument, wanted: Request, who: Who) -> Fields:
    """The fields of the Hunt of a Scenario as it is. Mistake where it is wrong, or more than `who` may ask for."""
    hunting.check_seeds(wanted.get("first_seed", 1), wanted.get("seeds", SEEDS), who.budget.hunt_seeds)
    check_loadable(whole.document())
    plan = HuntStudy.make_plan(whole, wanted, {}, Limits())
    if plan.pop("stop_at_first"):
        raise Mistake("stop_at_first", N_("A server always runs all seeds, so stop_at_first must be false."))
    _check_size(whole, plan["seeds"], who)
    return {**plan, "document": whole.document(), "tally": hunting.nothing(), "budget_events": who.budget.hunt_events}


def proposed_hunt(document: dict, before: Hunt | None = None, faulty: str | None = None) -> dict:
    """What a form begins with: {"seeds", "first_seed", "config", "model", "models": {key: sentence}}.

    Of a Hunt `before`, the same on the seeds that follow.
    """
    overrides = {"faulty": faulty} if faulty else {}
    if before is not None and not before.document["config"]["nemesis"]["rate_per_s"]:
        overrides["nemesis"] = {"rate_per_s": 0}
    whole = hunting.hunted(parse(document), overrides)
    config, models = whole.config, {model: wanted(model) for model in ("", *(() if whole.facts.reporting.unjudged else TITLES))}
    if before is None:
        return {"seeds": SEEDS, "first_seed": 1, "config": config, "model": "", "models": models}
    return {"seeds": before.seeds, "first_seed": before.first_seed + before.seeds, "config": config, "model": before.model, "models": models}


def wanted(model: str) -> str:
    """What must not be broken, in the language in force."""
    return Phrase(N_("Every history satisfies this consistency model: {model}."), model=Phrase(TITLES[model])).say(gettext) if model else gettext(N_("The system's invariants hold."))


def hunt_json(hunt: Hunt, who: Who) -> dict:
    """The Hunt as REST sends it; texts in the language in force. `actions` are Actions as documents, with their words as "said"."""
    tally = hunt.tally
    return {
        "id": str(hunt.pk), "state": hunt.state, "phase": phase(hunt), "unattended": unattended(hunt), "title": in_language(hunt.document["title"]),
        "system": hunt.document["system"], "config": hunt.document["config"],
        "faulty": hunt.document["config"].get("faulty", "none"), "duration_ns": ns_from_s(hunt.document["duration_s"]),
        "model": hunt.model, "wanted": wanted(hunt.model), "first_seed": hunt.first_seed, "seeds": hunt.seeds, "done": tally["done"], "events": tally["events"],
        "violations": tally["violations"], "rate": tally["violations"] / tally["done"] if tally["done"] else None,
        "interval": list(hunting.interval(tally["violations"], tally["done"])),
        "unchecked": unchecked_seeds(tally), "properties": tally["properties"], "reached": tally["reached"],
        "first": {key: _found(found) for key, found in tally["first"].items()},
        "earliest": [_found(found) for found in tally["earliest"]],
        "worst": _worst(hunt), "worst_run": hunt.worst_run_id and str(hunt.worst_run_id),
        "shrunk": _shrunk(hunt), "run": hunt.shrunk_run_id and str(hunt.shrunk_run_id),
        "engine_version": hunt.engine_version, "error": told(hunt.error) or None, "visibility": hunt.visibility, "mine": can_change(who, hunt),
        "created": hunt.created.isoformat(), "report": _report(hunt),
    }


def _report(hunt: Hunt) -> dict | None:
    """None if its scenario can no longer be read."""
    try:
        document = parse(hunt.document)
    except Mistake:
        return None
    return hunt_report(Search(document, hunt.model, hunt.tally, hunt.shrinking, planned=hunt.seeds)).document()


def _described(hunt: Hunt, actions: list[dict]) -> list[dict]:
    system = find_system(hunt.document["system"])
    return [action | {"said": said(action_words(system, action))} for action in actions]


def phase(hunt: Hunt) -> str | None:
    """What an unfinished Hunt is at: "searching" or "shrinking"; None where it is over."""
    if not hunt.unfinished:
        return None
    return "searching" if hunt.tally["done"] < hunt.seeds else "shrinking"


def _worst(hunt: Hunt) -> dict | None:
    if not hunt.tally["earliest"]:
        return None
    return _found(hunt.tally["earliest"][0]) | {"actions": _described(hunt, hunt.shrinking["schedule"]) if hunt.shrinking else None}


def _found(found: dict) -> dict:
    """A FINDING with its sentence in the language in force."""
    sentence = told({"template": found["template"], "values": found["values"]})
    return {"seed": found["seed"], "property": found["property"], "at_ns": found["at_ns"], "sentence": sentence}


def _shrunk(hunt: Hunt) -> dict | None:
    shrinking = hunt.shrinking
    if not shrinking or not shrinking["breach"]:
        return None
    breach = shrinking["breach"]
    return {"actions": _described(hunt, shrinking["actions"]), "tried": shrinking["tried"], "minimal": shrinking["state"] == "done",
            "at_ns": breach["at_ns"], "sentence": told({"template": breach["template"], "values": breach["values"]})}


def _check_size(document: ScenarioDocument, seeds: int, who: Who) -> None:
    budget = who.budget
    check_duration(document, who)
    needs_to_fit(document, varied=True)
    each = hunting.expected_events(document)
    if each > budget.events or each * seeds > budget.hunt_events:
        sentence = N_("The hunt needs about {count:,} events, but your limit is {most:,}. Use fewer seeds or reduce duration_s.")
        raise Mistake("seeds", Phrase(sentence, count=round(each * seeds), most=budget.hunt_events), status=413)
