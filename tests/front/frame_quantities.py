"""Where the stage shows each quantity: from the texts of one frame to {quantity: {place: text}}."""

import re
from collections import defaultdict
from itertools import pairwise

NUMBER = r"\d+(?:,\d{3})*(?:\.\d+)?"
COUNTERS = {
    "Nodes up": "nodes_up",
    "messages in flight": "in_flight",
    "Messages in flight": "in_flight",
    "Operations in progress": "in_progress",
    "queued": "queued",
    "Queued requests": "queued",
    "in service": "busy",
    "succeeded": "ok",
    "failed": "failed",
    "awaiting a response": "in_system",
}
"""Labels in the inspector and the transport bar, other than gauge titles."""
HEADLINES = {
    "consumer lag": "committed_lag",
    "offline partitions": "offline",
    "under-replicated": "under_replicated",
    "lost": "lost",
    "being replicated": "replicating",
    "divergent keys": "divergent",
    "mean age": "age",
    "devices that consider themselves connected": "connected",
    "dropped": "dropped",
    "readings dropped": "dropped",
    "sent": "traffic",
    "privacy budget used": "epsilon",
    "maps": "maps_done",
    "reducers": "reduces_done",
    "caught up": "lag_gone_in",
    "speculative attempts": "copies",
}
SENTENCES = {
    "in_flight": [rf"Messages in flight: ({NUMBER})"],
    "in_progress": [rf"Pending operations: ({NUMBER})"],
    "queued": [
        rf"in the system, ({NUMBER}) queued",
        rf"average\), ({NUMBER}) queued",
        rf"with ({NUMBER}) requests queued",
        rf"(?:: |; )({NUMBER}) requests? (?:is|are) queued(?! at| there)",
    ],
    "in_system": [rf"({NUMBER}) in the system"],
    "oldest": [rf"(?:at most|(?<!was )up to|newest reading is) ({NUMBER} (?:s|min|h)) old"],  # "was" tells of a past peak
    "connected": [rf"({NUMBER}) of {NUMBER} devices are connected"],
    "dropped": [rf"({NUMBER}) readings? ha\w+ been dropped"],
    "twice": [rf"({NUMBER}) readings? ha\w+ arrived twice"],
    "broken": [rf"has broken ({NUMBER}) of"],
    "accuracy": [rf"[Aa]ccuracy (?:is|has fallen from {NUMBER} % to) ({NUMBER} %)"],
    "maps_done": [rf"({NUMBER}) of {NUMBER} map tasks"],
    "reduces_done": [rf"({NUMBER}) of {NUMBER} reduce tasks"],
    "committed_lag": [rf"[Cc]onsumer lag is ({NUMBER})"],
    "offline": [rf"({NUMBER}) partitions? \w+ offline"],
    "under_min_isr": [rf"({NUMBER}) partitions? \w+ below min"],
    "under_replicated": [rf"({NUMBER}) \w+ \w+ (?:reported )?under-replicated(?! at \d)"],  # a verdict may name an earlier time
    "lost": [rf"({NUMBER}) blocks? \w+ reported to have no live replica"],
    "dead_letters": [rf"({NUMBER}) (?:dead letters?|messages? ha\w+ become)"],
    "divergent": [rf"disagree on ({NUMBER}) key"],
}
"""How the status line and the text for screen readers name quantities."""


def shown(frame: dict, index: int, system: dict) -> dict[str, dict[str, str]]:
    """The quantities of one lane."""
    lane, found = frame["lanes"][index] | {"status": frame["status"] if len(frame["lanes"]) == 1 else ""}, defaultdict(dict)
    gauges = {gauge["title"]: gauge["name"] for gauge in system.get("gauges") or ()}
    for place, names in (("inspector", COUNTERS | gauges), ("transport", COUNTERS | gauges), ("legends", gauges), ("headline", HEADLINES)):
        for title, text in lane[place].items():
            if title in names:
                found[names[title]][place] = text
    for place in ("spoken", "status"):
        for name, patterns in SENTENCES.items():
            for nth, match in enumerate(match for pattern in patterns for match in re.findall(pattern, lane[place])):
                found[name][f"{place} {nth}"] = match
    for name, place, text in PICTURES.get(system["key"], lambda _lane: ())(lane):
        found[name][place] = str(text)
    return found


def value_of(text: str) -> str:
    """The first number of a text as it is written; "unknown" if it has none."""
    match = re.search(NUMBER, text)
    return match[0].replace(",", "") if match else "unknown"


def _line(lane: dict, label: str) -> list[str]:
    """The texts on the canvas to the right of `label`; empty if the label is absent."""
    anchor = next((at for at in lane["canvas"] if at["text"] == label), None)
    right = [at for at in lane["canvas"] if anchor and abs(at["y"] - anchor["y"]) < 3 and at["x"] > anchor["x"]]
    return [at["text"] for at in sorted(right, key=lambda at: at["x"])]


def _load_balancer(lane):
    texts = [at["text"] for at in lane["canvas"]]
    figures = ((label.removesuffix(" so far"), text) for label, text in pairwise(texts[:6]))
    yield from ((label, "figures", text) for label, text in figures if label in ("queued", "failed") and text[-1].isdigit())
    heaps = {server: count for count, server in re.findall(rf"({NUMBER}) queued at (server-\d+)", " ".join(texts))}
    rows = {row[0]: row[2] for row in lane["spoken_rows"] if row[0].startswith("server-")}
    for place, queues in (("heap", heaps), ("list", lane["listed"]), ("spoken table", rows)):
        yield from ((f"queue of {server}", place, text) for server, text in queues.items() if text)
    for match in re.finditer(rf"(server-\d+) cannot keep up: ({NUMBER}) requests are queued there and ({NUMBER})", lane["status"]):
        yield f"queue of {match[1]}", "status", match[2]
        yield "queued", "status", int(value_of(match[2])) + int(value_of(match[3]))
    if rows:
        yield "queued", "sum of the spoken table", sum(int(value_of(text)) for text in rows.values())


def _replicated_log(lane):
    names = {at["text"] for at in lane["canvas"] if re.fullmatch(r"t\d+-\d+", at["text"])}
    lags = [next((text for text in _line(lane, name) if text.startswith("lag ")), None) for name in names]
    if "consumer lag" in lane["headline"] and lags and all(lags):
        yield "committed_lag", "sum of the rows", sum(int(value_of(text)) for text in lags)


def _sharded_files(lane):
    if "DataNodes declared dead" in lane["inspector"] and len(lane["listed"]) < 40:
        yield "dead", "list", sum("declared dead" in text for text in lane["listed"].values())
        if any(at["text"] == "declared dead" for at in lane["canvas"]):
            yield "dead", "cards", sum(at["text"] == "declared dead" for at in lane["canvas"])


def _replicated_store(lane):
    named = re.findall(r"\b[a-z]\w*", lane["headline"].get("divergent keys", "").replace("unknown", ""))
    if named:
        yield "divergent", "keys named", len(named)


def _federated_learning(lane):
    yield from (("traffic", "meter", at["text"]) for at in lane["canvas"] if re.fullmatch(rf"{NUMBER} [kM]B", at["text"]))
    yield from (("energy", "meter", at["text"]) for at in lane["canvas"] if at["text"].endswith("J of energy"))
    yield from (("epsilon", "meter", at["text"]) for at in lane["canvas"] if at["text"].startswith("ε") or at["text"] == "no guarantee")
    yield from (("accuracy", "chart", text) for text in _line(lane, "Accuracy by round")[:1] if text.endswith("%"))


def _architecture(lane):
    texts = [at["text"] for at in lane["canvas"]]
    goodput = [text for title, text in pairwise(texts) if title.startswith("Goodput") and re.fullmatch(r"\d+ %", text)]
    for share in re.findall(r"(\d\d) % of (?:user )?requests failed", lane["status"]):
        yield "failing", "status", share
        shares = (float(text.split()[0]) for title, text in lane["transport"].items() if "Goodput" in title)  # below 10, with a decimal
        yield from (("failing", "transport", 100 - round(share)) for share in shares)
        yield from (("failing", "goodput panel", 100 - int(text.split()[0])) for text in goodput)


PICTURES = {
    "load_balancer": _load_balancer,
    "replicated_log": _replicated_log,
    "sharded_files": _sharded_files,
    "replicated_store": _replicated_store,
    "federated_learning": _federated_learning,
    "architecture": _architecture,
}
