"""Reads the scenario that the command line of `compare` or `experiment` describes."""

from collections.abc import Mapping
from dataclasses import replace

from simulator.inputs.simulation_inputs import Options, combined, read_inputs
from simulator.python_api.scenarios import Scenario
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.program_replay import refuse_program
from simulator.terminal.process import INPUT_OPTIONS


def read_scenario(name: str | None, options: Mapping[str, object]) -> tuple[Scenario, ScenarioDocument]:
    """The scenario with all options applied, and its document before --set and --servers, which remove the suggested lanes."""
    given = Options(name, **{key: options[key] for key in (*INPUT_OPTIONS, "seed") if key in options})  # type: ignore[arg-type]
    plain = read_inputs(replace(given, pairs=(), servers=None))
    refuse_program(plain.document)
    changes = Options(pairs=given.pairs, servers=given.servers, seed=given.seed)
    return Scenario(combined(changes, plain, None, None)), plain.document
