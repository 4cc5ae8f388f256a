"""history.edn and history.txt: the operations of the clients and the nemesis, in order of time."""

from collections.abc import Iterator
from heapq import merge
from operator import itemgetter

from simulator.judges.telling.jepsen import edn, entries, with_keywords
from simulator.programs.jepsen_files.layout import Map, Raw, flat, keyword
from simulator.programs.jepsen_files.nemesis import nemesis_operations
from simulator.programs.replay import Replayed


def history_entries(replayed: Replayed) -> list[Map]:
    """The entries, each of which `flat` turns into a line of history.edn."""
    of_clients = map(_of_client, entries(map(dict, replayed.history)))
    merged = merge(_of_nemesis(replayed), of_clients, key=itemgetter(":time"))
    return [{":index": index, **entry} for index, entry in enumerate(merged)]


def text_line(entry: Map) -> str:
    """A line of history.txt. It has no column for a register's key, which Jepsen pairs with the value."""
    has_key = ":key" in entry and entry[":f"] in (":read", ":write", ":cas")
    value = [Raw(entry[":key"]), entry[":value"]] if has_key else entry[":value"]
    return "\t".join(map(flat, (entry[":process"], entry[":type"], entry[":f"], value)))


def _of_client(entry: dict[str, object]) -> Map:
    fields = with_keywords(entry)
    return {
        f":{name}": Raw(edn(item)) if name in ("type", "f", "value", "group") else item for name, item in fields.items() if name != "index"
    }


def _of_nemesis(replayed: Replayed) -> Iterator[Map]:
    faults = replayed.results["faults"]
    for at_ns, f, *values in nemesis_operations(faults, replayed.recorded.recording.header.config.nodes):
        for value in values:
            yield {":type": keyword("info"), ":process": keyword("nemesis"), ":f": keyword(f), ":value": value, ":time": at_ns}
