"""Log importer: reads a file of real requests into a recording, and builds a scenario that replays it.

1. lines.py cuts the decoded file (../decoding.py) into whole lines, and envelopes.py unwraps containers. source.py keeps the first lines.
2. From those, proposal.py completes a Mapping (mapping.py), which gives columns their roles and units. It uses known formats (known.py),
   column names (vocabulary.py) and the shape of values (inference.py). The user's own mapping takes precedence.
3. log.py parses the file: formats.py splits lines, selection.py keeps one row per request, and roles.py converts the cells.
   survey.py follows the other columns, failures.py finds the failed requests, and import_report.py lists what became of each column.
   With a proxy configuration, trails.py notes what shows each row's pool and route, and pools.py gives each pool its rows.
4. work.py determines each request's service demand, and reading.py assembles the Recording, with warnings from doubts.py.
5. replay.py builds a load balancer scenario, or functions.py a serverless one.

The file is read in one pass, with times as integer nanoseconds. A preview (preview.py) takes the same path as an import, so they agree.
"""

from collections.abc import Callable, Sequence
from typing import BinaryIO

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.importers.logs.configured import configured_mapping
from simulator.importers.logs.functions import functions_scenario, is_function_log
from simulator.importers.logs.hashes import source_role
from simulator.importers.decoding import Limits
from simulator.importers.logs.mapping import Mapping, parse_mapping
from simulator.importers.logs.not_traces import refuse_traces
from simulator.importers.logs.pools import RoutedLog, SplitLog, route_log, with_hash
from simulator.importers.logs.preview import Preview, columns_of, figures, first_rows
from simulator.importers.logs.provenance import OF_LINES, formats, provenance
from simulator.importers.logs.reading import Source, head_rows, read_source
from simulator.scenarios.recordings.current import MAX_WORKERS, CurrentSetup
from simulator.scenarios.recordings.recording import Recording
from simulator.importers.logs.replay import SERVERS_AT_MOST, readable, scenario
from simulator.scenarios.option_paths import suggesting
from simulator.scenarios.spelling import similar
from simulator.parts.balancing.strategies import strategies

__all__ = ["OF_LINES", "CurrentSetup", "Limits", "Mapping", "Preview", "Recording", "RoutedLog", "SplitLog", "figures", "formats",
           "parse_mapping", "preview", "preview_pools", "provenance", "read", "read_pools", "readable", "replay", "route_pools", "scenario",
           "source_role", "split_pools"]


def preview(file: BinaryIO, filename: str, mapping: Mapping | dict | None = None, limits: Limits | None = None,
            servers: int | None = None, current: CurrentSetup | None = None) -> Preview:
    """Read `file` once through and show what it holds, as `mapping` says; what it leaves open is as it seems.

    servers: how many answer its requests today, if anybody knows: it tells their work from their waiting.
    current: what else is known about today's setup.
    """
    limits = limits or Limits()
    source = Source(file if mapping else refuse_traces(file, limits), limits)
    mapping = with_hash(configured_mapping(mapping, source.head, current.log_formats if current else ()), current)
    names, rows = head_rows(mapping, source.head)
    recording = _recording(source, filename, mapping, limits, servers, current)
    return Preview(mapping, columns_of(names, rows), first_rows(rows), recording)


def read(file: BinaryIO, filename: str, mapping: Mapping | dict | None = None, limits: Limits | None = None,
         servers: int | None = None, current: CurrentSetup | None = None) -> Recording:
    """The Recording in `file`, called `filename`; servers as for `preview`. Mistake says what is wrong; status 413 where it is too large."""
    limits = limits or Limits()
    source = Source(file if mapping else refuse_traces(file, limits), limits)
    mapping = with_hash(configured_mapping(mapping, source.head, current.log_formats if current else ()), current)
    return _recording(source, filename, mapping, limits, servers, current)


def _recording(source: Source, filename: str, mapping: Mapping, limits: Limits, servers: int | None,
               current: CurrentSetup | None) -> Recording:
    servers, current = today(servers), _checked(current)
    if current is None or current.routing is None:
        return read_source(source, _name(filename), mapping, limits, servers, current)
    return route_log(source, _name(filename), mapping, limits, [current]).split([current], CurrentSetup(servers)).recordings[current.pool]


def read_pools(file: BinaryIO, filename: str, currents: Sequence[CurrentSetup], mapping: Mapping | dict | None = None,
               limits: Limits | None = None, servers: int | None = None, strategy: str | None = None) -> SplitLog:
    """A Recording for each pool of one configuration, from one pass over `file`. Raises Mistake as `read` does.

    currents: their setups. servers, strategy: today's of the busiest, if the configuration has others.
    """
    limits = limits or Limits()
    source = Source(file if mapping else refuse_traces(file, limits), limits)
    agreed = configured_mapping(mapping, source.head, currents[0].log_formats)
    return _split(source, filename, agreed, limits, currents, CurrentSetup(servers, strategy=strategy))


def route_pools(file: BinaryIO, filename: str, currents: Sequence[CurrentSetup], mapping: Mapping | dict | None,
                beat: Callable[[], None]) -> RoutedLog:
    """The first half of `read_pools`: the pass over `file`. beat: is called often, and may raise to stop it."""
    limits = Limits()
    source = Source(file if mapping else refuse_traces(file, limits), limits)
    agreed = configured_mapping(mapping, source.head, currents[0].log_formats)
    return route_log(source, _name(filename), agreed, limits, currents, beat)


def split_pools(log: RoutedLog, currents: Sequence[CurrentSetup], beat: Callable[[], None]) -> SplitLog:
    """The second half of `read_pools`, which empties `log`. The workers of `currents` may differ from those of the first half."""
    for current in currents:
        _checked(current)
    return log.split(currents, CurrentSetup(), beat)


def preview_pools(file: BinaryIO, filename: str, currents: Sequence[CurrentSetup], mapping: Mapping | dict | None, limits: Limits,
                  servers: int | None, strategy: str | None) -> tuple[Preview, SplitLog]:
    """What `read_pools` gives, and the preview of the busiest pool."""
    source = Source(file if mapping else refuse_traces(file, limits), limits)
    agreed = configured_mapping(mapping, source.head, currents[0].log_formats)
    names, rows = head_rows(agreed, source.head)
    log = _split(source, filename, agreed, limits, currents, CurrentSetup(servers, strategy=strategy))
    shown = agreed if currents[1:] else with_hash(agreed, currents[0])  # sent back, one pool's hash would apply to all
    return Preview(shown, columns_of(names, rows), first_rows(rows), next(iter(log.recordings.values()))), log


def _split(source: Source, filename: str, mapping: Mapping, limits: Limits, currents: Sequence[CurrentSetup],
           stated: CurrentSetup) -> SplitLog:
    for current in (stated, *currents):
        _checked(current)
    return route_log(source, _name(filename), mapping, limits, currents).split(currents, stated)


def replay(recording: Recording, servers: int | None = None) -> dict:
    """The Scenario that suits `recording` best: calls of functions start environments, all others go to `servers` servers."""
    return functions_scenario(recording) if is_function_log(recording) else scenario(recording, servers)


def today(servers: int | None) -> int | None:
    """`servers` if there can be so many."""
    if servers is not None and not 1 <= servers <= SERVERS_AT_MOST:
        raise Mistake("servers", Phrase(N_("servers must be an integer between 1 and {most:,}."), most=SERVERS_AT_MOST))
    return servers


def _checked(current: CurrentSetup | None) -> CurrentSetup | None:
    if current is None:
        return None
    today(current.servers)
    if current.workers is not None and not 1 <= current.workers <= MAX_WORKERS:
        raise Mistake("workers", Phrase(N_("workers must be an integer between 1 and {most:,}."), most=MAX_WORKERS))
    if current.strategy is not None and current.strategy not in strategies():
        sentence = Phrase(N_("strategy must be one of: {names}."), names=", ".join(sorted(strategies())))
        raise Mistake("strategy", suggesting(sentence, similar(current.strategy, strategies())))
    return current


def _name(filename: str) -> str:
    """`filename` without what cannot be shown."""
    return "".join(letter for letter in filename if letter.isprintable())[:200].strip() or "recording"
