"""Automatic playback speed shows every built-in scenario in about a minute. The time is computed from its events, not by real playback."""

import json

import pytest

from simulator.scenarios import library, play
from simulator.scenarios.document import parse
from tests.computed_runs import computed
from tests.front.site import Answer

WATCHED_S = (45, 90)
FIRST_WITHIN_S = 10
MEASURE = """async (run) => {
  const { TraceStore } = await import("/static/distviz/trace/store.js");
  const { Clock, AUTO } = await import("/static/distviz/trace/clock.js");
  const { highlights, ACTION, ELECTION } = await import("/static/distviz/trace/highlights.js");
  const { pacing } = await import("/static/distviz/trace/pacing.js");
  const file = { actors: "stage/adapter_actors.js", traffic: "systems/load_balancer/adapter_traffic.js" }[run.kernel];
  const adapter = (await import(`/static/distviz/${file}`))[run.kernel];
  const store = new TraceStore(run);
  const clock = new Clock(run.duration_ns, AUTO);
  const lay = () => (clock.stretches = pacing(run.duration_ns, highlights(store, run), adapter.pace(store) ?? null));
  const watch = async (arrives) => { // the viewer's seconds until each Segment ends
    const ends = [];
    clock.seek(0);
    clock.play();
    for (let number = 0, wall_s = 0; number < run.segments; number += 1) {
      if (arrives) await store.put(number, new Uint8Array(await (await fetch(`/segments/${number}`)).arrayBuffer()));
      if (arrives || number === 0) lay();
      for (const until_ns = store.segment(number).until_ns; clock.t_ns < until_ns; wall_s += 0.05) clock.advance(50, until_ns);
      ends.push(wall_s);
    }
    return ends.at(-1);
  };
  const live_s = await watch(true);
  const whole_s = await watch(false);
  const heavy = highlights(store, run).filter(({ weight }) => weight >= ELECTION);
  const first = heavy.find(({ weight }) => weight >= ACTION) ?? heavy[0] ?? { at_ns: 0 };
  clock.seek(0);
  clock.play();
  let first_s = 0;
  for (; clock.t_ns < first.at_ns; first_s += 0.05) clock.advance(50, run.duration_ns);
  return { live_s, whole_s, first_s };
}"""


@pytest.mark.proof
@pytest.mark.parametrize("key", sorted(library.builtin(), key=lambda key: (key != "raft-figure-8-broken", key)))
def test_scenario_plays_in_about_a_minute_with_early_first_event(page, site, key):
    document = parse(library.builtin()[key].document())
    plan, payloads = play.prepare(document).plan, computed(document.document()).payloads
    run = {
        "duration_ns": document.duration_ns,
        "window_ns": plan.window_ns,
        "sample_ns": plan.sample_ns,
        "segments": len(payloads),
        "actions": [action.document() for action in document.deeds()],
        "kernel": document.facts.kernel,
    }
    site.answer("/segments/", lambda asked: Answer(payloads[int(asked.path[10:])], "application/octet-stream"))
    page.goto(f"{site}/tests/front/charts/blank.html")
    told = page.evaluate(MEASURE, json.loads(json.dumps(run)))
    assert WATCHED_S[0] <= told["whole_s"] <= WATCHED_S[1] and told["first_s"] <= FIRST_WITHIN_S, told
    assert WATCHED_S[0] <= told["live_s"] <= WATCHED_S[1], f"while it is still being computed: {told}"
