"""Finds the user's name for each simulated server, also after the scenario's servers were changed."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import cast

from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.proxy_origin import ProxyOrigin, ServerNames

Group = Mapping[str, object]
Columns = Mapping[str, Sequence[object]]

_LOG_ADDRESSES = ("nginx", "envoy")
"""Their logs have the address that a host name resolved to."""
_MAX_PODS = 1000
"""Of a whole run, because each is a server of its own."""


def name_server(document: ScenarioDocument, index: int) -> str:
    """The user's name for it, or else the target that actions have for it."""
    return name_servers(document).get(index, f"server-{index}")


def label_servers(lanes: Sequence[ScenarioDocument]) -> dict[str, str]:
    """What each id with a name is called in a text about all of these runs. If it is another server in some of them, it has both names."""
    named = [name_servers(document) for document in lanes]
    if not any(named):
        return {}
    ids = [{index: f"server-{index}" for index in range(_count_servers(document))} for document in lanes]
    labels = [unnamed | names for unnamed, names in zip(ids, named, strict=True)]
    return {
        f"server-{index}": " / ".join(dict.fromkeys(lane[index] for lane in labels if index in lane))
        for index in sorted({index for names in named for index in names})
    }


def name_requests(blocks: Iterable[Columns], document: ScenarioDocument) -> Iterator[Columns]:
    """The columns of a run's requests, and after them `server_name` if the scenario has the user's names."""
    has_names, labels = bool(document.proxy and document.proxy.names), label_servers([document])
    for block in blocks:
        yield {**block, "server_name": [labels.get(str(server)) for server in block["server"]]} if has_names else block


def name_servers(document: ScenarioDocument) -> dict[int, str]:
    """By index. A new server has no name, nor has one that could be any of several in the file. Pods are numbered."""
    if document.system == "load_balancer" and document.config.get("deployment"):
        return {index: f"pod-{index}" for index in range(_MAX_PODS)}
    origin = document.proxy
    if origin is None or origin.names is None or document.system != "load_balancer":
        return {}
    lane, simulated = origin.names.lane, _read_groups(document.config)
    in_file = _read_groups({"servers": lane.groups} if lane else origin.options)
    if document.recordings() and _is_pairing_guessed(origin, in_file):
        return {}
    names = lane.servers if lane else _number_repeats(origin.names.servers)
    return {index: name for place, index in _pair(in_file, simulated) if place < len(names) and (name := names[place])}


def list_names(document: ScenarioDocument) -> ServerNames:
    """`name_servers` for each server with which a run begins."""
    names = name_servers(document)
    return [names.get(index) for index in range(_count_servers(document))]


def name_lane(document: ScenarioDocument, servers: ServerNames | None) -> ScenarioDocument:
    """The scenario of a lane with these names, if it has any. Its options do not show which of several equal servers an edit removed."""
    origin = document.proxy
    if servers is None or origin is None or origin.names is None:
        return document
    names = origin.names.model_dump() | {"lane": {"servers": servers, "groups": _read_groups(document.config)}}
    return parse(document.document() | {"proxy": origin.model_dump(mode="json") | {"names": names}})


def _count_servers(document: ScenarioDocument) -> int:
    return sum(cast(int, group["count"]) for group in _read_groups(document.config))


def _number_repeats(names: Sequence[str]) -> list[str]:
    """A file may list one address several times."""
    seen: Counter[str] = Counter()
    distinct = []
    for name in names:
        seen[name] += 1
        distinct.append(name if seen[name] == 1 else f"{name} ({seen[name]})")
    return distinct


def _read_groups(options: Mapping[str, object]) -> list[Group]:
    """The record of the file is not validated, so it may have anything."""
    groups = options.get("servers")
    is_valid = isinstance(groups, list) and all(isinstance(group, dict) and isinstance(group.get("count"), int) for group in groups)
    return cast(list[Group], groups) if is_valid else []


def _is_pairing_guessed(origin: ProxyOrigin, groups: Sequence[Group]) -> bool:
    """A log with addresses does not show which host name belongs to its slow server."""
    differ = len({repr((group.get("speed"), group.get("slots"))) for group in groups}) > 1
    return differ and origin.product in _LOG_ADDRESSES and origin.reports("host_name")


def _pair(old: Sequence[Group], new: Sequence[Group]) -> Iterator[tuple[int, int]]:
    """The indices of the same server before and after. A group grows and shrinks at its end."""
    before, after = ([cast(int, group["count"]) for group in groups] for groups in (old, new))
    if len(old) != len(new) and sum(before) == sum(after):  # groups were only split or merged
        before, after = [sum(before)], [sum(after)]
    elif len(old) != len(new):  # the groups after one that was added or removed cannot be told apart
        are_same = [{**first, "count": 0} == {**second, "count": 0} for first, second in zip(old, new, strict=False)]
        before = before[: [*are_same, False].index(False)]
    place = index = 0
    for old_count, new_count in zip(before, after, strict=False):
        yield from ((place + offset, index + offset) for offset in range(min(old_count, new_count)))
        place, index = place + old_count, index + new_count
