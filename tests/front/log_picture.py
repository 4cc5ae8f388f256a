"""Loads a run of the replicated log, and reads the texts and boxes of its picture."""

import json
import re

from simulator.scenarios import play
from tests.front.frame_recount import nodes_at, segment_at
from tests.front.status_line import Recorded, load_with_theme

S = 1_000_000_000
DESK, COURSE, EMBED, PHONE, LANE = (1400, 620), (660, 330), (780, 290), (366, 260), (350, 540)
DRAWN = """async (given) => {
  const { drawn } = await import("/tests/front/log_picture_probe.js");
  return JSON.stringify({ ...await drawn(...given), canvases: null });
}"""


def scenario(config, actions=(), duration_s=3):
    timed = [{"at_ns": round(at_s * S), "kind": kind, "target": target} for at_s, kind, target in actions]
    return {
        "format": "distviz-scenario/1",
        "system": "replicated_log",
        "title": "Log",
        "seed": 1,
        "duration_s": duration_s,
        "config": config,
        "actions": timed,
    }


def partitions(count, consumers=3):
    """Each partition gets a record every 120 ms or less, and consumer-1 crashes at 1 s."""
    producers = {"partitioner": "round_robin", "between": {"law": "constant", "delay_ms": 10}, "linger_ms": 100}
    config = {
        "topics": {"partitions": count, "replication_factor": 3},
        "producers": producers,
        "consumers": {"count": consumers, "commit_s": 0.2},
    }
    return scenario(config, [(1, "crash", "consumer-1")], 2)


def draw_log(page, at_s, size=DESK, **view):
    """The texts and boxes of the page's run. They come as JSON, because Playwright is slow to pass large objects."""
    return json.loads(page.evaluate(DRAWN, [round(at_s * S), *size, view]))


class Log:
    """A run, and what its picture shows. With `stage_at_s`, the whole stage is opened, paused at that time."""

    def __init__(self, page, site, cluster, stage_at_s=None):
        self.page, self.cluster, self.run = page, cluster, cluster.first[0]
        if stage_at_s is None:
            load_with_theme(page, site, Recorded(self.run, cluster.payloads[self.run["id"]]))
        else:
            page.set_viewport_size({"width": 1440, "height": 900})
            cluster.open(page, site, t_ns=round(stage_at_s * S))

    def drawn(self, at_s, size=DESK, **view):
        return draw_log(self.page, at_s, size, **view)

    def nodes(self, at_s):
        segment = segment_at(self.run, self.cluster.payloads[self.run["id"]], at_s * S)
        return {node["id"]: node for node in nodes_at(segment, round(at_s * S))}

    def metrics(self, at_s):
        """From a simulation up to that time, which reads no trace."""
        playing = play.prepare(self.cluster.documents[self.run["id"]], keep=False)
        playing.live(round(at_s * S))
        return {metric["key"]: metric["value"] for metric in playing.summary()["metrics"]}


def middle(box):
    return (box["left"] + box["right"]) / 2, (box["top"] + box["bottom"]) / 2


def texts_in(picture, box):
    """From left to right."""
    inside = [
        text
        for text in picture["texts"]
        if box["left"] <= middle(text)[0] <= box["right"] and box["top"] <= middle(text)[1] <= box["bottom"]
    ]
    return [text["text"] for text in sorted(inside, key=lambda text: text["left"])]


def numbers(texts, pattern):
    return [int(match[1].replace(",", "")) for text in texts if (match := re.match(pattern.replace("#", r"([\d,]+)"), text))]


def words(picture):
    return [text["text"] for text in picture["texts"]]


def overlap(a, b):
    return min(a["right"], b["right"]) - max(a["left"], b["left"]) > 1 and min(a["bottom"], b["bottom"]) - max(a["top"], b["top"]) > 1
