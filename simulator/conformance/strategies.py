"""Checks a load-balancing strategy: it picks an eligible server, does so repeatably, and compiles."""

import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import replace

import numpy as np

from simulator.conformance.documentation import option_descriptions
from simulator.conformance.explanations import explain, explain_stuck
from simulator.conformance.report import CheckResult, Finding, failure, warning
from simulator.conformance.source_rules import STRATEGY_ADVICE, impure_code
from simulator.conformance.sources import Source
from simulator.conformance.watchdog import Stuck, Watchdog
from simulator.custom_systems.load_errors import COMPILED
from simulator.engine import chance
from simulator.engine.clock import MS
from simulator.engine.runtime import compiled
from simulator.parts.backends.definition import StrategyError
from simulator.parts.balancing.outcomes import OK, TIMED_OUT
from simulator.parts.balancing.strategies import LOAD, MEMORY_COLUMNS, SHARED_CELLS, SLOTS, TRUTH_COLUMNS, Strategy
from simulator.parts.jit.object_view import only_indexes
from simulator.scenarios.mistake import counted

MAX_PARAMS = 16
SERVERS, CLIENTS, PICKS = 6, 20, 60
ELIGIBLE = ((0, 1, 2, 3, 4, 5), (1, 3, 4), (5,), (0, 2), (0, 1, 2, 3, 4, 5))
"""The eligible servers in each phase of PICKS requests."""
SEED = 1


def strategy_results(strategy: Strategy, progress: Callable[[int, int], None] | None) -> Iterator[CheckResult]:
    """The result of each check."""
    source = Source.of_module(strategy.pick, strategy.pick.__module__)
    report = progress or (lambda _done, _total: None)
    report(0, 3)
    purity = CheckResult("purity", "No real clock, global RNG or set order", tuple(impure_code(source, STRATEGY_ADVICE)))
    yield purity
    picks = CheckResult("picks", "pick returns an eligible server, repeatably", detail="fix purity first", skipped=True)
    if purity.status != "failed":
        picks = CheckResult(picks.name, picks.title, tuple(check_picks(strategy, source)), counted(PICKS * len(ELIGIBLE), "request"))
    yield picks
    report(1, 3)
    reason = "Numba is not installed" if not compiled.POSSIBLE else "" if picks.status == "passed" else "fix the failures first"
    findings = () if reason else tuple(check_compilation(strategy, source))
    yield CheckResult("compilation", "The strategy compiles", findings, reason, bool(reason))
    report(2, 3)
    yield CheckResult("documentation", "The strategy and its options are described", tuple(check_texts(strategy, source)))
    report(3, 3)


def check_picks(strategy: Strategy, source: Source) -> Iterator[Finding]:
    """Call the strategy's functions in plain Python, twice, while the eligible servers change."""
    try:
        params = [float(value) for value in strategy.params(strategy.config())]
        if len(params) > MAX_PARAMS:
            yield failure(f"params= returns {len(params)} numbers.", f"Pass at most {MAX_PARAMS}.", source.keyword("params"))
            return
        with Watchdog(source.has), np.errstate(all="ignore"):
            first, second = list(_picks(strategy, params)), list(_picks(strategy, params))
    except Stuck as stuck:
        yield replace(explain_stuck(source, stuck, None, None), advice="Check for an infinite loop, also with a single eligible server.")
        return
    except Exception as error:  # user code may raise anything
        yield replace(explain(source, error), advice="Only servers[0] to servers[count - 1] are eligible, and count can be 1.", seed=SEED)
        return
    eligible, picked = first[-1]
    location = source.function(strategy.pick)
    if not _is_eligible(picked, eligible):
        message = f"pick returned {picked} when the eligible servers were {', '.join(map(str, eligible))}."
        yield Finding("failure", message, "Return servers[i] for an i below count, not i itself.", location, seed=SEED)
    elif first != second:
        message = "The same requests gave different picks the second time."
        yield Finding("failure", message, "Keep all state in memory and shared.", location, seed=SEED)


def check_compilation(strategy: Strategy, source: Source) -> Iterator[Finding]:
    """Compile the strategy's own functions. A run hides an error, because it falls back to the much slower interpreter."""
    from simulator.parts.backends import numba_kernel, wasm_kernel
    from simulator.systems.load_balancer.kernel.compiled_kernel import KERNEL

    with suppress(StrategyError):
        wasm_kernel.compile_strategy(KERNEL, strategy)
        return
    try:
        numba_kernel.compile_strategy(KERNEL, strategy)
    except StrategyError as rejection:
        error = rejection.__cause__
        text = re.sub(r"\x1b\[\d*m", "", str(error))
        places = [
            source.at(own.path, int(line))
            for path, line in COMPILED.findall(text)
            for own in source.files
            if own.path.endswith(path.lstrip("./"))
        ]
        reasons = [line.strip() for line in text.partition("File ")[0].splitlines() if line.strip()]
        reason = next((line for line in reversed(reasons) if not line.startswith(("During", "raised from"))), type(error).__name__)
        if "NRT required" in text:  # the message for an allocation names only Numba's own functions
            reason = "it creates a list or an array, as indexing with an array also does"
        yield failure(
            f"Numba cannot compile the strategy: {reason.rstrip('.')}.",
            "Use only numbers, loops, the given arrays and functions of the same file: no lists, dicts or new arrays.",
            places[0] if places else source.function(strategy.pick),
        )


def check_texts(strategy: Strategy, source: Source) -> Iterator[Finding]:
    """Menus and the model description have their texts."""
    for name in (name for name in ("title", "description") if not getattr(strategy, name)):
        yield warning(f"The strategy has no {name}.", f"Set {name}= in @strategy.", source.keyword(name))
    yield from option_descriptions(strategy.config, source)


def _is_eligible(picked: object, eligible: tuple[int, ...]) -> bool:
    return isinstance(picked, (int, np.integer)) and picked in eligible


def _picks(strategy: Strategy, numbers: list[float]) -> Iterator[tuple[tuple[int, ...], object]]:
    """The eligible servers and the pick for each request, up to the first invalid one. A request ends three picks later."""
    key, params = chance.key(SEED, "strategy"), np.array(numbers + [0.0] * (MAX_PARAMS - len(numbers)))
    in_flight, weight = np.zeros(SERVERS, np.int64), np.arange(1.0, SERVERS + 1)
    memory, truth = np.zeros((1, SERVERS, MEMORY_COLUMNS)), np.zeros((SERVERS, TRUTH_COLUMNS))
    shared = np.zeros(SHARED_CELLS + strategy.count_index_cells(SERVERS))
    truth[:, SLOTS] = 1
    simple = all(map(only_indexes, (strategy.pick, strategy.observe, strategy.served)))

    def call(function: Callable[..., int], *arguments: object) -> int:
        """As the interpreted kernel calls it: the items of a memoryview are Python's numbers, which do not overflow."""
        return function(*(value.data if simple and isinstance(value, np.ndarray) else value for value in arguments))

    table, open_requests = np.zeros(CLIENTS if strategy.cookies else 0, np.int64), []
    for phase, eligible in enumerate(ELIGIBLE):
        servers = np.array(eligible, np.int64)
        if strategy.build is not None:
            listed = np.arange(SERVERS) if strategy.table_use == "fixed" else servers
            table = np.asarray(strategy.build(listed, weight, params, key), np.int64)
        for k in range(phase * PICKS, (phase + 1) * PICKS):
            picked = call(
                strategy.pick,
                k,
                k * MS,
                k % CLIENTS,
                servers,
                len(servers),
                in_flight,
                weight,
                truth,
                table,
                memory[0],
                shared,
                params,
                key,
            )
            yield eligible, picked
            if not _is_eligible(picked, eligible):
                return
            open_requests.append(picked)
            in_flight[picked] += 1
            if len(open_requests) > 3:
                server, outcome = open_requests.pop(0), OK if k % 10 else TIMED_OUT
                in_flight[server] -= 1
                call(strategy.served, server, k * MS, 3 * MS, int(in_flight[server]) + 1, outcome, truth, memory, params, key)
                call(strategy.observe, server, k * MS, 3 * MS, outcome, in_flight, truth, memory[0], shared, params)
            truth[:, LOAD] = in_flight
