"""A small, awkward scene of each kind of lesson picture. The options come from the real models, so their defaults apply."""

from itertools import combinations

from simulator.course import picture_options as options
from simulator.course.rows import REQUEST_TIMES
from simulator.course.scenes import Scene

TIME = {"from_ms": 0, "until_ms": 1000}
TURN_MS = 600
"""The scenes with and without `trouble` are the same before this time."""
COLUMNS = [["client"], ["n1", "n2", "n3"], ["n4", "n5"]]
IDS = [name for column in COLUMNS for name in column]


def node(name: str, word: str, trouble: bool, cells: int = 0) -> Scene:
    log = [options.Cell(label=f"x={index}", filled=index == 0) for index in range(cells)]
    first = {"at_ms": 0, "health": "up"} | options.NodeLook(text=word, cells=log).model_dump()
    later = [first | {"at_ms": TURN_MS, "health": "down"}] if trouble and name == "n2" else []
    return {"id": name, "label": name, "states": [first, *later]}


def network(word: str, trouble: bool, cells: int = 0) -> Scene:
    """Every pair exchanges a message early on. A last one is halfway at TURN_MS."""
    look = {"label": word, "tone": "request", "fate": "delivered"}
    pairs = enumerate(combinations(IDS, 2))
    messages = [look | {"src": a, "dst": b, "sent_ms": 25 * index, "arrive_ms": 25 * index + 100} for index, (a, b) in pairs]
    messages.append(look | {"src": "client", "dst": "n1", "sent_ms": 500, "arrive_ms": 700, "fate": "lost" if trouble else "delivered"})
    links = [link for a in IDS[:4] for b in IDS[4:] for link in ([a, b], [b, a])]
    cuts = [{"at_ms": TURN_MS, "links": links}, {"at_ms": 900, "links": [["client", "n1"]]}] if trouble else []
    return {"nodes": [node(name, word, trouble, cells) for name in IDS], "messages": messages, "cuts": cuts}


def queues(word: str, trouble: bool) -> Scene:
    """A request reaches n2 every 10 ms from 20 ms on. The first is in service until TURN_MS, and the others never start."""
    look = options.RequestMark().model_dump() | dict.fromkeys(REQUEST_TIMES) | {"server": "n2", "outcome": "in_system"}
    requests = [look | {"sent_ms": at_ms, "at_balancer_ms": at_ms + 10, "at_server_ms": at_ms + 20} for at_ms in range(0, 400, 10)]
    requests[0] |= {"start_ms": 20, "depart_ms": TURN_MS, "back_ms": 700, "done_ms": 800, "outcome": "crashed" if trouble else "ok"}
    nodes = [node(name, word, trouble) for name in ("n1", "n2")]
    return options.Queues(kind="queues", clients="100/s").model_dump() | {"nodes": nodes, "requests": requests, "balancer_states": []}


def ring_frame(at_ms: float, word: str, count: int) -> Scene:
    def point(position: float, label: str, owner: int) -> Scene:
        return {"position": position, "label": label, "tone": f"series-{owner + 1}"}

    owners = [point((index + 1) / count, f"{word} {index}", index) for index in range(count)]
    keys = [point(at, f"k{index}", int(at * count)) for index, at in enumerate([0.1, 0.105, 0.3, 0.55, 0.7, 0.9])]
    return {"at_ms": at_ms} | options.RingFrame.model_validate({"owners": owners, "keys": keys}).model_dump()


def scenes(word: str = "write", trouble: bool = True) -> dict[str, Scene]:
    value = 90 if trouble else 20
    markers = [options.Marker(at_ms=TURN_MS, label=word)] if trouble else []
    spans = [
        options.Span(lane="client", from_ms=10, until_ms=11, label=word, result="ok", tone="ok"),
        options.Span(lane="client", from_ms=30, until_ms=TURN_MS, label=word, result=str(value), tone="failed" if trouble else "ok"),
    ]
    lines = [
        options.Line(label=word, points=[[0, 10], [300, 40], [TURN_MS, value], [1000, 50]]),
        options.Line(label="Capacity of all servers", points=[[0, 50], [1000, 50]], tone="muted", dashed=True),
    ]
    bars = [{"at_ms": at_ms, "bars": [options.Bar(label=word, value=size).model_dump()]} for at_ms, size in ((0, 50), (TURN_MS, value))]
    row = options.DotRow(label=word, values=[0.0] * 30 + [40.0] * 12 + [70, 100], text="14 waited")
    rings = [ring_frame(0, word, 4), ring_frame(TURN_MS, word, 5 if trouble else 3)]
    return {
        "queues": queues(word, trouble),
        "nodes": options.Nodes(kind="nodes", columns=COLUMNS).model_dump() | network(word, trouble, 2),
        "rows": options.Rows(kind="rows", nodes=IDS, numbered=True).model_dump() | network(word, trouble, 5),
        "timeline": options.Timeline(kind="timeline", lanes=IDS, spans=spans, markers=markers).model_dump() | network(word, trouble),
        "chart": options.Chart(kind="chart", lines=lines, markers=markers, max=100, unit="/s").model_dump(),
        "bars": options.Scaled(kind="bars", max=100, unit="%").model_dump() | {"frames": bars},
        "dots": options.Dots(kind="dots", rows=[row], max=100, unit="ms").model_dump(),
        "ring": options.Picture(kind="ring", title=word, legend=[options.LegendItem(text=word)]).model_dump() | {"frames": rings},
    }
