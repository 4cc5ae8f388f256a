"""Exports a single run as an HTML file that also holds the engine, so that its reader can inject faults offline.

It is the file of html_file.py, followed by the engine's files. static/distviz/site/saved_file.js opens it.
"""

import json
from collections.abc import Iterator, Mapping

from simulator.browser_engine.budget import check_budget, max_events
from simulator.browser_engine.laboratory import linked_run
from simulator.browser_engine.links import link_to, parsed
from simulator.browser_engine.stage_page import recorded_page_data
from simulator.engine.words import N_
from simulator.inputs.simulation_inputs import Inputs
from simulator.scenarios.content import ScheduledAction
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.stage import html_file
from simulator.stage.data import RunData
from simulator.stage.lanes import Lane, pack_lanes

ENTRY = "distviz/site/saved_file.js"
MANIFEST = "manifest.json"
POLICY = html_file.POLICY.replace("blob:;", "blob: 'wasm-unsafe-eval'; worker-src blob:;", 1)


def check(inputs: Inputs) -> None:
    """Raise Mistake with the reason if the engine in a file could not compute this run. It simulates nothing."""
    document = inputs.document
    if document.facts.replays_program:
        raise refusal(N_("An interactive file cannot run the program that this run recorded."))
    if document.recordings():
        raise refusal(N_("An interactive file cannot replay an imported log."))
    if document.document().get("proxy"):
        raise refusal(N_("An interactive file cannot read a proxy configuration."))
    is_builtin = document.facts.build.__module__.startswith("simulator.systems.")
    if name := next(_custom_strategies(document.config), "") if is_builtin else document.system:
        raise refusal(Phrase(N_("An interactive file has only the built-in systems and strategies, and {name} is custom."), name=name))
    check_budget(inputs)
    actions = [ScheduledAction.model_validate(action.document()) for action in inputs.journal]
    linked_run(link_to(document, inputs.seed).but(actions=actions).encoded(), {})


def refusal(sentence: str) -> Mistake:
    """The error for a run that only the plain file can show."""
    return Mistake("interactive", sentence, status=409)


def assemble(run: RunData, block: bytes, analyses: html_file.Analyses, engine: Mapping[str, bytes], at_ns: int = 0) -> str:
    """The file of a finished run that passed `check`. engine: the files of a site's `engine/`, at least those of `needed_files`."""
    assert run.summary is not None, "the run has ended"
    events, most = run.summary["events"], max_events(run.document["system"])
    if events > most:  # more than estimated
        sentence = N_("This run has {count:,} events, but the limit in the browser is {most:,}. Reduce the load or the duration.")
        raise refusal(Phrase(sentence, count=events, most=most))
    archives = {MANIFEST, *json.loads(engine[MANIFEST])["files"]}
    licences = "\n\n".join(f"==== {name} ====\n\n{engine[name].decode()}" for name in sorted(engine.keys() - archives))
    needed = [(name, engine[name]) for name in (MANIFEST, *needed_files(engine[MANIFEST], parsed(run.document)))]
    variant = html_file.Variant(ENTRY, POLICY, needed, licences)
    return html_file.assemble(lambda: recorded_page_data(run), [block], analyses, at_ns, variant)


def assemble_lane(lane: Lane, engine: Mapping[str, bytes], at_ns: int = 0) -> str:
    """Like `assemble`, for a run that this process has simulated."""
    (block,), analyses = pack_lanes([lane])
    return assemble(lane.run, block, analyses, engine, at_ns)


def needed_files(manifest_json: str | bytes, document: ScenarioDocument) -> list[str]:
    """The engine's archives that any branch or comparison of this scenario can need."""
    manifest = json.loads(manifest_json)
    for_staleness_plot = ["numpy"] if document.facts.reporting.quorums else []
    packages = [*manifest["systems"].get(document.system, ()), *for_staleness_plot]
    optional = [name for package in dict.fromkeys(packages) for name in manifest["packages"][package]]
    return [manifest["worker"], manifest["wasm"], *manifest["archives"], *optional]


def _custom_strategies(options: object) -> Iterator[str]:
    if isinstance(options, dict) and isinstance(chosen := options.get("strategy"), dict):
        from simulator.parts.balancing import strategies  # loads NumPy

        found = strategies.strategies().get(chosen.get("name", ""))
        if found and not found.pick.__module__.startswith(f"{strategies.__name__}."):
            yield found.name
    for inner in options.values() if isinstance(options, dict) else options if isinstance(options, list) else ():
        yield from _custom_strategies(inner)
