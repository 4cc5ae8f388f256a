"""Witnesses: for each setup of planted_bugs.py, a seed under which the planted bug violates its invariant.

    python -m tests.systems.witnesses [SYSTEM ...]           keeps the witnesses that still hold and searches for the others
    python -m tests.systems.witnesses --again [SYSTEM ...]   searches for all of them

Both rewrite witnesses.json, and exit with an error that names every bug which no seed exposes.
"""

import argparse
import json
import sys
from collections import Counter
from collections.abc import Iterable
from math import inf
from pathlib import Path
from typing import NamedTuple, TypedDict

from simulator.scenarios.play import Playing, prepare
from tests.systems.planted_bugs import Setup, setups
from tests.systems.replicated_store import stores

TABLE = Path(__file__).with_name("witnesses.json")
CHEAP_EVENTS = 1000
FURTHER_SEEDS = 20
"""If a witness needs more than CHEAP_EVENTS, the search tries this many further seeds for one that needs fewer."""


class Witness(TypedDict):
    """An entry of witnesses.json."""

    seed: int
    invariant: str


class Run(NamedTuple):
    """The invariants that a run violated, and its length."""

    violated: list[str]
    events: int
    until_ns: int


class NotFound(Exception):
    """No seed of a setup exposes its bug."""


def stored() -> dict[str, Witness]:
    """The witnesses by the name of their setup."""
    return json.loads(TABLE.read_text(encoding="utf-8"))


def history_verdict(playing: Playing, model: str) -> str:
    """Whether the clients' history satisfies the consistency model: yes, no or unknown."""
    return stores.verdicts(playing._simulation, model)[model]


def replay(setup: Setup, seed: int, max_events: float = inf) -> Run:
    """Run with the bug until the setup's invariant is violated, or else to the end or to `max_events`."""
    playing = prepare(setup.scenario(setup.bug, seed), seed, keep=False)
    playing.rush(lambda: setup.invariant in playing.breaches or playing.events > max_events)
    rejected = setup.in_history and playing.events <= max_events and history_verdict(playing, setup.invariant) == "no"
    return Run([*playing.breaches, *[setup.invariant] * rejected], playing.events, playing.now_ns)


def search(setup: Setup) -> int:
    """A seed under which the bug violates the setup's invariant, preferably early. Violations of other invariants do not count."""
    others: Counter[str] = Counter()
    for seed in setup.seeds:
        run = replay(setup, seed)
        if setup.invariant in run.violated:
            return _cheapest(setup, seed, run.events)
        others.update(run.violated)
    raise NotFound(
        f"{setup.name}: no seed from {setup.seeds[0]} to {setup.seeds[-1]} violates {setup.invariant}"
        f" (violated instead: {', '.join(others) or 'nothing'})."
    )


def _cheapest(setup: Setup, best: int, events: int) -> int:
    for seed in setup.seeds[setup.seeds.index(best) + 1 :][:FURTHER_SEEDS]:
        if events <= CHEAP_EVENTS or setup.in_history:  # a history is checked at the end, so all seeds cost about the same
            break
        run = replay(setup, seed, events)
        if setup.invariant in run.violated and run.events < events:
            best, events = seed, run.events
    return best


def holds(setup: Setup, witness: Witness) -> bool:
    """Whether the witness still exposes the bug as the setup demands."""
    seed = witness["seed"]
    return witness["invariant"] == setup.invariant and seed in setup.seeds and setup.invariant in replay(setup, seed).violated


def updated(table: dict[str, Witness], wanted: Iterable[Setup], again: bool = False) -> tuple[dict[str, Witness], list[str]]:
    """The table with a valid witness for each wanted setup, and a message for each one that has none."""
    table, failures = dict(table), []
    for setup in wanted:
        old = table.pop(setup.name, None)
        try:
            seed = old["seed"] if old and not again and holds(setup, old) else search(setup)
        except NotFound as error:
            failures.append(str(error))
            continue
        table[setup.name] = {"seed": seed, "invariant": setup.invariant}
        if table[setup.name] != old:
            print(f"{setup.name}: seed {seed} violates {setup.invariant}", flush=True)
    return table, failures


def main(arguments: list[str]) -> None:
    """The command described at the top."""
    parser = argparse.ArgumentParser(prog="python -m tests.systems.witnesses", description="Rewrite tests/systems/witnesses.json.")
    parser.add_argument("systems", nargs="*", metavar="SYSTEM", help="only the planted bugs of these systems")
    parser.add_argument("--again", action="store_true", help="also search for witnesses that still hold")
    asked = parser.parse_args(arguments)
    known = {setup.system for setup in setups().values()}
    if unknown := sorted(set(asked.systems) - known):
        parser.error(f"tests/systems/planted_bugs.py has no setup for {', '.join(unknown)}; choose from {', '.join(sorted(known))}")
    wanted = [setup for setup in setups().values() if setup.system in (asked.systems or known)]
    table, failures = updated(stored(), wanted, asked.again)
    lines = [f" {json.dumps(name)}: {json.dumps(table[name])}" for name in sorted(table) if name in setups()]
    TABLE.write_text("{\n" + ",\n".join(lines) + "\n}\n", encoding="utf-8")
    if failures:
        sys.exit("\n".join([*failures, "Either the checker misses the bug, or its setup in tests/systems/planted_bugs.py is too mild."]))
    print(f"All {len(wanted)} witnesses hold.")


if __name__ == "__main__":
    main(sys.argv[1:])
