"""Searches many seeds of a Scenario for one that breaks a promise, here and now, without any service or database."""

import json
import sys
import time
from typing import TYPE_CHECKING

from django.core.management.base import BaseCommand, CommandError

from simulator.judges.consistency.verdict import MODELS
from simulator.runs import Mistake
from simulator.runs.management.commands.simulate import document_in
from simulator.runs.management.options import add_systems, use_systems
from simulator.standalone.inputs.scenario_files import check_name
from simulator.scenarios.mistake import counted

if TYPE_CHECKING:  # what loads the systems is imported where it is used: --help and a mistyped key do not wait for it
    from simulator.scenarios.document import ScenarioDocument

CHUNK = 50


class Command(BaseCommand):
    """The path of every Hunt: search, failing seed, minimal schedule."""

    help = "Run a scenario with many seeds under random fault injection. Report how often an invariant is violated, and a minimal fault schedule."
    requires_system_checks = []

    def add_arguments(self, parser):
        """See --help."""
        parser.add_argument("scenario", metavar="SCENARIO", help="a scenario's JSON file, an exported run, - for standard input, or the key of a scenario or system")
        parser.add_argument("--seeds", type=int, default=1000, help="number of seeds (default: 1000)")
        parser.add_argument("--first-seed", type=int, default=1, help="first seed (default: 1)")
        parser.add_argument("--set", action="append", default=[], metavar="KEY=VALUE", dest="pairs", help=(
            "override an option, e.g. faulty=promise_is_not_persisted, nemesis.rate_per_s=5, duration_s=10"))
        parser.add_argument("--model", choices=MODELS, default="", help="search for histories that violate this consistency model, instead of invariant violations")
        add_systems(parser)
        parser.add_argument("--json", action="store_true", help="print the full result as JSON")

    def handle(self, *args, scenario=None, seeds=1000, first_seed=1, pairs=(), model="", json=False, systems=None, **options):
        """Print what was found; CommandError with one sentence where something is wrong."""
        if systems is None:
            check_name(scenario)
        from simulator.engine.checked_node import NodeError
        from simulator.engine.failure import place_of
        from simulator.standalone.inputs.overrides import overridden
        from simulator.standalone.custom_systems import folder
        from simulator.scenarios.document import parse
        from simulator.scenarios.hunts import search as hunting
        from simulator.scenarios.hunts.rejection import check_model

        try:
            use_systems(systems, self.stderr)
            hunting.check_seeds(first_seed, seeds, hunting.MAX_SEED)
            document = hunting.hunted(overridden(parse(document_in(scenario)["scenario"]), pairs), pairs=pairs)
            check_model(model, document.facts)
            tally = self._search(document, range(first_seed, first_seed + seeds), model)
            violations, done = tally["violations"], tally["done"]
            found = tally | {"model": model, "rate": violations / done, "interval": hunting.interval(violations, done),
                             "shrunk": self._shrink(document, tally)}
        except Mistake as mistake:
            raise CommandError(str(mistake.sentence)) from None
        except NodeError as error:
            raise CommandError(str(folder.custom_error_message(error))) from None
        except OSError as trouble:
            raise CommandError(f"{trouble.filename}: {trouble.strerror}.") from None
        except CommandError:
            raise
        except Exception as error:
            if said := folder.custom_error_message(error) or place_of(error):  # in code of a system's own: first where, then the trace
                self.stderr.write(said)
            raise
        self.stdout.write(self._output(found, document, json))

    def _output(self, found: dict, document: "ScenarioDocument", as_json: bool) -> str:
        return _json(found) if as_json else "\n".join(_lines(found, document, self._stops_at_first()))

    def _stops_at_first(self) -> bool:
        return False

    def _shrink(self, document: "ScenarioDocument", tally: dict) -> dict | None:
        from simulator.scenarios.hunts.minimization import shrink

        return shrink(document, tally)

    def _search(self, document: "ScenarioDocument", seeds: range, model: str) -> dict:
        from simulator.scenarios.hunts import search as hunting

        tally, told = hunting.nothing(), time.monotonic()
        for start in range(0, len(seeds), CHUNK):
            tally = hunting.merged(tally, hunting.search(document, seeds[start:start + CHUNK], model=model))
            if sys.stderr.isatty() and time.monotonic() - told > 1:
                told = time.monotonic()
                self.stderr.write(f"{tally['done']:,} of {len(seeds):,} seeds, {counted(tally['violations'], 'violation')}", ending="\r")
        return tally


def _json(found: dict) -> str:
    return json.dumps(found, indent=1, ensure_ascii=False, allow_nan=False)


def _lines(found: dict, document: "ScenarioDocument", stop_at_first: bool = False):
    """What was found, for a person."""
    from simulator.standalone.told import told
    from simulator.scenarios.hunts.unchecked import unchecked_reason, unchecked_seeds
    from simulator.scenarios.hunts.verdict import schedule_advice

    low, high = found["interval"]
    seeds = counted(found["done"], "seed")
    yield f"violations: {found['violations']:,} of {seeds} ({found['rate']:.3%}; 95 % CI: {low:.3%} to {high:.3%})"
    if unchecked := unchecked_seeds(found):
        yield f"unchecked: {unchecked:,} of {seeds} ({unchecked_reason(found['model'])})"
    yield f"events: {found['events']:,}"
    if found["model"]:
        yield f"histories that violate {found['model']}: {found['violations']:,}"
    for one in document.facts.properties:
        if one.always and found["model"]:
            continue  # it was not looked at
        count = found["properties" if one.always else "reached"].get(one.key, 0)
        kind, outcome = ("invariant", "violated") if one.always else ("coverage check", "reached")
        yield f"{kind} {one.key}: {outcome} in {count:,} of {seeds}" if count else f"{kind} {one.key}: not {outcome}"
    small = found["shrunk"]
    if small is None:
        return
    worst = found["earliest"][0]
    yield f"failing seed: {worst['seed']}: {told(worst)} (at {worst['at_ns'] / 1e9:.9f} s)"
    if small["state"] == "lost":
        yield "minimal schedule: none; the violation does not recur when the faults are replayed without the nemesis"
        return
    if told(small["breach"]) != told(worst):
        yield f"violation with only the minimal schedule: {told(small['breach'])} (at {small['breach']['at_ns'] / 1e9:.9f} s)"
    actions, attempts = counted(len(small["schedule"]), "action"), counted(small["tried"], "attempt")
    if advice := schedule_advice(small, "--stop-at-first" if stop_at_first else ""):
        yield f"{'shrinking incomplete' if small['state'] == 'exhausted' else 'long schedule'}: {advice}"
    yield f"minimal schedule: {len(small['actions'])} of {actions}, after {attempts}"
    for action in small["actions"]:
        params = " ".join(f"{name}={value}" for name, value in action["params"].items())
        yield f"  {action['at_ns'] / 1e9:.9f} s  {' '.join(filter(None, (action['kind'], action['target'], params)))}"
