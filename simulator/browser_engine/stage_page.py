"""The page data of a stage on which the reader acts without a server, in the active language. web/pages.py describes its keys."""

from collections.abc import Sequence
from dataclasses import replace

from simulator.browser_engine import site_files
from simulator.browser_engine.budget import max_events
from simulator.browser_engine.computation import LinkedRun
from simulator.browser_engine.laboratory import linked_run
from simulator.browser_engine.links import builtin, link_to, parsed
from simulator.challenges.hidden_bug import HIDDEN_BUG, RunWithHiddenBug
from simulator.rendering.told import said
from simulator.reports.language import get_language
from simulator.scenarios.content import ScheduledAction
from simulator.stage.concept_links import with_concepts
from simulator.stage.data import ComparisonData, JsonObject, RunData
from simulator.stage.json_types import ComparisonJson, Ownership, PageData, RunJson
from simulator.stage.page_data import STRANGER, Viewer, description, stage_data, without_unseen
from simulator.stage.proposed_lanes import trial_lanes
from simulator.stage.reworded import reworded_sentences
from simulator.stage.run_json import system_json

WHO = STRANGER | {"open_mode": True, "may_create": True}
OWN: Ownership = {"mine": True, "can_act": True, "visibility": "unlisted"}


class LinkHolder(Viewer):
    """Whoever has a link may do anything with its run, and sees all of it except a challenge's hidden bug."""

    def run(self, run: RunData) -> RunJson:
        """See Viewer."""
        shown: RunJson = {**super().run(run), **OWN, "url": site_files.run(str(run.id))}
        if isinstance(run, RunWithHiddenBug):
            shown["config"] = shown["config"] | {"faulty": HIDDEN_BUG}
        return shown

    def comparison(self, comparison: ComparisonData, runs: Sequence[RunJson]) -> ComparisonJson:
        """See Viewer."""
        return {**super().comparison(comparison, runs), **OWN, "url": site_files.run(str(comparison.id))}


HOLDER = LinkHolder()


def page_data(lanes: Sequence[LinkedRun], comparison: ComparisonData | None = None) -> PageData:
    """`editable` says whether the stage is a workbench, if its system has one."""
    first = lanes[0]
    link, document = first.link, first.inputs.document
    is_variable = comparison is None and not document.facts.replays_program and not link.hides_bug()
    system = _system(document.system)
    unchanged = None if link.changes or link.lanes else link.scenario
    own: PageData = {
        "who": WHO,
        "link_notice": said(notice) if (notice := link.notice()) else None,
        "system": system,
        "story_of": None if link.changes or link.challenge else link.scenario,
        "editable": is_variable,
        "scenario": _description(first) | _scenario_pages(first),
        "trial": {"scenario": unchanged, "document": first.data.document, **trial_lanes(document, system)} if is_variable else None,
    }
    if link.challenge:
        from simulator.browser_engine.attempts import attempt_json  # most stages need no challenge's modules

        own |= {"editable": False, "challenge": attempt_json(link.challenge, first)}
    return with_concepts(first.data, stage_data([lane.data for lane in lanes], comparison, HOLDER) | own)


def recorded_page_data(finished: RunData, scenario: str | None = None) -> PageData:
    """That of a run whose trace comes with the page, so that it plays and shows its results without the engine. scenario: see `link_to`."""
    actions = [ScheduledAction.model_validate(action) for action in finished.journal]
    run = linked_run(link_to(parsed(finished.document), finished.seed, scenario).but(actions=actions).encoded(), {})
    run.data = replace(finished, id=run.data.id, parent_id=run.data.parent_id, branch_at_ns=run.data.branch_at_ns)
    data = page_data([run])
    system = without_unseen(_system(finished.document["system"]))
    return data | {"system": system, "editable": False, "reports": {str(run.data.id): HOLDER.report([run.data])}}


def blank_page_data(system: str) -> PageData:
    """That of a workbench without a run."""
    return {"who": WHO, "system": _system(system), "runs": [], "comparison": None, "reworded": reworded_sentences(system), "t_ns": 0}


def _system(key: str) -> JsonObject:
    system = system_json(key)
    assert system is not None, "a valid scenario names a known system"
    return system | {"url": site_files.system(key), "max_events": max_events(key)}


def _description(run: LinkedRun) -> JsonObject:
    """A built-in scenario's texts say what happens in it, which need not happen after a change."""
    texts = description(run.data, HOLDER) or {}
    if run.link.scenario is None or not run.link.changes:
        return texts
    original = builtin(run.link.scenario).told(get_language())
    return {"text": "", "watch_for": []} | {name: text for name, text in texts.items() if text != original[name]}


def _scenario_pages(run: LinkedRun) -> JsonObject:
    key = run.link.scenario
    if key is None:
        has_form = not run.link.challenge and not run.inputs.document.facts.replays_program
        return {"url": f"{site_files.new_scenario(run.inputs.document.system)}#run={run.data.id}"} if has_form else {}
    return {
        "key": key,
        "builtin": True,
        "url": site_files.setup(key, str(run.data.id) if run.link.changes or run.link.seed != run.inputs.document.seed else ""),
        "compare_url": None if run.link.changes else site_files.comparison(key),
        "hunt_url": site_files.INSTALLATION if run.inputs.document.facts.actors.properties else None,
    }
