"""The status line of a run at many moments, computed by the browser's modules without a stage."""

import json
import zlib
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache

import msgpack

from simulator.engine.action import Action
from simulator.reports.result import Result
from simulator.scenarios import library, play
from simulator.scenarios.document import parse
from simulator.stage.codec import unpack
from simulator.stage.systems import systems
from tests.computed_runs import computed
from tests.front.blank_page import open_blank
from tests.front.kept_stage import HOST
from tests.front.pages import module_of
from tests.front.site import ADAPTERS, Answer

S = 1_000_000_000

LOAD = """async ({ runs, system, adapter, module }) => {
  const { TraceStore } = await import("/static/distviz/trace/store.js");
  const { withOwn } = await import("/static/distviz/stage/adapters.js");
  const usual = (await import(adapter))[system.kernel];
  const kernel = withOwn(usual, module ? await import(module) : {});
  const lanes = [];
  for (const [place, { run, sizes, title }] of runs.entries()) {
    const bytes = new Uint8Array(await (await fetch(`/segments/${place}`)).arrayBuffer());
    const store = Object.assign(new TraceStore(run), { system });
    let from = 0;
    for (const [number, size] of sizes.entries()) {
      if (size) await store.put(number, bytes.subarray(from, (from += size)));
    }
    lanes.push({ run, store, title });
  }
  window.desk = { kernel, system, duration_ns: runs[0].run.duration_ns, lanes };
}"""
AT = """async (times) => {
  const { comparisonStatus } = await import("/static/distviz/stage/status_line.js");
  const { kernel, lanes } = window.desk;
  const statuses = times.map((t_ns) => {
    const status = lanes.length > 1 ? comparisonStatus(lanes, t_ns, window.desk) : kernel.standing(lanes[0], t_ns, window.desk);
    const { tone, label, words, more, remedy, leader } = status;
    return { tone, label: label ?? "", words, more: more ?? "", remedy: remedy?.title ?? null, leader: leader ?? null };
  });
  return JSON.stringify(statuses);
}"""


@dataclass
class Recorded:
    """A run as the page gets it, its segments as they are stored, and what its report is made from."""

    run: dict
    payloads: list[bytes]
    result: Result | None = None

    def segments(self) -> list[dict]:
        """The segments, unpacked."""
        return [unpack(payload) for payload in self.payloads]


def recorded(scenario: str | dict, journal: Sequence[Action] = ()) -> Recorded:
    """The run of a built-in scenario or of a document, with a user's actions."""
    document = parse(library.builtin()[scenario].document() if isinstance(scenario, str) else scenario)
    plan, actions = play.prepare(document).plan, [action.document() for action in journal]
    payloads, summary, timeline = computed(document.document(), actions)
    return Recorded(
        {
            "system": document.system,
            "config": document.config,
            "duration_ns": document.duration_ns,
            "state": "done",
            "actions": [action.document() for action in document.deeds()],
            "journal": actions,
            "window_ns": plan.window_ns,
            "sample_ns": plan.sample_ns,
            "summary": json.loads(summary),
        },
        payloads,
        Result(document, json.loads(summary), timeline, journal),
    )


@cache
def system_of(key: str) -> dict:
    """A system as the page gets it."""
    return json.loads(json.dumps(next(system for system in systems() if system["key"] == key)))


def load(page, site, *runs: Recorded, own: bool = True) -> None:
    """Load the runs into the page as lanes A, B, ... If `own` is false, skip the system-specific module."""
    if not page.url.startswith(site) or page.url.endswith(HOST):
        page.goto(f"{site}/tests/front/charts/blank.html")
    site.answer("/segments/", lambda asked: Answer(b"".join(runs[int(asked.path.split("/")[-1])].payloads), "application/octet-stream"))
    key = runs[0].run["system"]
    system = system_of(key)
    given = [
        {"run": lane.run, "sizes": [len(payload) for payload in lane.payloads], "title": title}
        for title, lane in zip("ABCD", runs, strict=False)
    ]
    data = {"runs": given, "system": system, "adapter": ADAPTERS[system["kernel"]], "module": module_of(key) if own else None}
    page.evaluate(f"(text) => ({LOAD})(JSON.parse(text))", json.dumps(data))  # Playwright is slow to pass large objects


def load_with_theme(page, site, run: Recorded) -> None:
    """Load the run into an empty page that has the colours and fonts for drawing its picture."""
    open_blank(page, site, themed=True)
    load(page, site, run)


def lines(page, times_ns: list[int]) -> list[dict]:
    """The status {tone, label, words, more, remedy, leader} of the loaded runs at each time."""
    return json.loads(page.evaluate(AT, times_ns))


def older(run: Recorded) -> Recorded:
    """The run of an architecture without the columns that engine 7 added."""
    kept = {
        "samples": ("t_ns", "sent", "delivered", "lost", "in_flight", "ok", "failed", "unknown", "mean_ms", "p99_ms", "waiting", "busiest"),
        "levels": ("busy", "waiting", "outside", "taken", "blame_ms"),
    }
    segments = [msgpack.unpackb(zlib.decompress(payload)) for payload in run.payloads]
    for segment in segments:
        segment["tables"] |= {table: {name: segment["tables"][table][name] for name in names} for table, names in kept.items()}
        del segment["tables"]["figures"], segment["tables"]["failures"], segment["meta"]["figures"]
    return Recorded(run.run, [zlib.compress(msgpack.packb(segment)) for segment in segments])
