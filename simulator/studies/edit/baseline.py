"""The base of an edit. It fixes the traffic, the service times, the SLO, the durations of the faults and the servers that they hit."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import cached_property, partial
from typing import BinaryIO, NamedTuple

from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.importers import logs
from simulator.importers.proxies.edits.scenario import BasePool
from simulator.importers.proxies.edits.versions import Version
from simulator.importers.proxies.redaction import write_name
from simulator.importers.proxies.setup import ProxySetup
from simulator.inputs.pool_traffic import order_pools
from simulator.inputs.simulation_inputs import Options, combined
from simulator.judges.objective import Objective
from simulator.reports.sentences import joined
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.pool_documents import format_key, list_pools, read_pool
from simulator.scenarios.recordings.columns import Column
from simulator.scenarios.traffic_facts import find_guesses, state_traffic
from simulator.studies.edit.request import EditRequest
from simulator.studies.fix.balancer.checks import ORDINARY
from simulator.studies.fix.balancer.plan import Details as CheckDetails
from simulator.studies.fix.balancer.runs import build_setup
from simulator.studies.stress.balancer.cells import Runner
from simulator.studies.stress.balancer.faults import list_suite
from simulator.studies.stress.balancer.log_gaps import find_log_gap
from simulator.studies.stress.balancer.options import get_balancer
from simulator.studies.stress.balancer.pilots import Setup, run_setup
from simulator.studies.stress.balancer.plan import Details, plan_strategies
from simulator.studies.stress.pools.plan import narrow_tests
from simulator.studies.stress.request import StressRequest
from simulator.studies.stress.suite import PlannedTest
from simulator.studies.stress.verdict.log_gaps import describe_gap
from simulator.studies.study import Beat, Inputs, Limits

_ONLY_WORKERS = N_("The log shows the rate and the service times. Only the workers can be stated with it.")


class LogOrigin(NamedTuple):
    """The configuration that wrote a log, and the user's mapping of its columns."""

    version: Version
    mapping: dict[str, JsonValue] | None


class LogFile:
    """An access log that the base wrote. The file must stay open, because an edit that hashes another key has it read again."""

    def __init__(self, name: str, file: BinaryIO) -> None:
        self.name, self._file = name, file
        self._is_at_start = True

    def read(self, origin: LogOrigin, currents: Sequence[logs.CurrentSetup], beat: Beat) -> logs.SplitLog:
        """The requests of each of these pools. Raises Mistake."""
        return logs.split_pools(self._route(origin, currents, beat), currents, beat)

    def _route(self, origin: LogOrigin, currents: Sequence[logs.CurrentSetup], beat: Beat) -> logs.RoutedLog:
        if not self._is_at_start:  # a pipe can be read once, but cannot seek
            self._file.seek(0)
        self._is_at_start = False
        return logs.route_pools(self._file, self.name, currents, origin.mapping, beat)


class PlannedPool:
    """A pool of the base with its conditions. key: stands for it in requests. Raises Mistake if it cannot be tested."""

    def __init__(self, key: str, base: BasePool, inputs: Inputs, request: StressRequest, beat: Beat) -> None:
        self._beat = beat
        self.key, self.base, self.document, self.inputs = key, base, base.document, inputs
        self.name, self.request = write_name(base.setup.upstream), request
        plan = plan_strategies(self.document, request, self.inputs, Limits(), compares=False)
        self.details: Details = plan["details"]
        self.runs, self.requests = plan["runs"], plan["requests"]
        self.objective = Objective.model_validate(self.details["objective"])

    @property
    def is_stated(self) -> bool:
        """Whether the user has given all numbers of its traffic, in place of a log."""
        return not self.inputs and not find_guesses(self.document)

    @cached_property
    def pilot(self) -> Setup:
        """The load, and the servers to hit. It takes a few runs."""
        return run_setup(self.document, self.details, Runner.from_plan(self.details, self.inputs, self._beat), self.inputs)

    @cached_property
    def checks(self) -> list[PlannedTest]:
        """Those with ordinary traffic that apply, as in the search for a fix."""
        details = CheckDetails(stress=self.details, fault_s={})
        planned = build_setup(self.document, details, self.pilot, self.inputs)["details"]["tests"]
        keys = {check.key for check in ORDINARY} - {test["key"] for test in self.details["tests"]}
        return [test for test in planned if test["key"] in keys]


class Baseline:
    """The base, read once for any number of edits. Raises Mistake, with the field "log" if the log cannot support a verdict.

    pools: the busiest first. refused: why a pool in use cannot be tested, by its name.
    beat: may raise to cancel a pilot or the reading of the log.
    """

    def __init__(self, version: Version, log: LogFile | None, request: EditRequest, beat: Beat = lambda: None) -> None:
        self.version, self.request = version, request
        self.log_name = log.name if log else ""
        self.setup = version.read(request.upstream)
        self._log, self._beat = log, beat
        self._rehashed: dict[str, Mapping[str, logs.Recording]] = {}
        split = self._read_log(log) if log else None
        imported = combined(Options(), None, split, self.setup)
        stated = request.traffic.model_dump(exclude_none=True, exclude={"workers"} if log else None)  # those went into reading the log
        self.document = state_traffic(imported.document, stated)
        self.inputs: Inputs = imported.recordings
        self.pools: list[PlannedPool] = []
        self.refused: dict[str, Mistake] = dict(self.setup.survey.unread) if self.setup.survey else {}
        self._plan_pools([pool.setup for pool in order_pools(self.setup, split, None, {})])

    def _plan_pools(self, setups: list[ProxySetup]) -> None:
        request = self.request.as_stress()
        for index, (setup, pool) in enumerate(zip(setups, list_pools(self.document), strict=True)):
            document = read_pool(pool)
            inputs = {key: self.inputs[key] for key in document.recordings()}
            _check_log(document, inputs, setup.product)
            base = BasePool(setup, document, next(iter(inputs.values()), None), partial(self._hash_keys, setup.upstream))
            try:
                own = narrow_tests(request, list_suite(document, get_balancer(document))) if setups[1:] else request
                self.pools.append(PlannedPool(format_key(index), base, inputs, own, self._beat))
            except Mistake as error:
                self.refused[setup.upstream] = error
        if not self.pools:
            raise self.refused[setups[0].upstream]

    def _hash_keys(self, pool: str, name: str) -> Column | None:
        if self._log and name not in self._rehashed:
            self._rehashed[name] = self._read_log(self._log, name).recordings
        return self._rehashed[name][pool].hashed

    def _read_log(self, log: LogFile, hash_name: str | None = None) -> logs.SplitLog:
        """hash_name: in place of each pool's own."""
        traffic = self.request.traffic
        if traffic.rate_per_s or traffic.service_ms:
            raise Mistake("traffic", _ONLY_WORKERS)
        currents = [replace(pool.current(), workers=traffic.workers) for pool in self.setup.list_pools()]
        currents = [replace(current, hash=hash_name or current.hash) for current in currents]
        try:
            return log.read(LogOrigin(self.version, self.request.mapping), currents, self._beat)
        except Mistake as error:
            raise Mistake("log", error.sentence, error.status) from None


def _check_log(document: ScenarioDocument, inputs: Mapping[str, logs.Recording], product: str) -> None:
    if gap := find_log_gap(document, inputs, product):
        texts = describe_gap(gap)
        advice = Phrase("{advice}\n{lines}", advice=texts.advice, lines="\n".join(texts.lines)) if texts.lines else texts.advice
        raise Mistake("log", joined(texts.headline, advice))
