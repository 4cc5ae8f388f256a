"""Reads frames of a real stage, and compares their quantities with each other and with a recount of the trace."""

import json
from collections import Counter

from tests.front.frame_quantities import shown, value_of
from tests.front.frame_recount import recount

S = 1_000_000_000
READER = """async ([name, ...given]) => {
  const reader = await import("/tests/front/frame_reader.js");
  return JSON.stringify(await reader[name](...given) ?? null);
}"""
SECONDS = {"min": 60, "h": 3600}


class Stage:
    """A real stage of real runs; `check` compares what its frames show."""

    def __init__(self, page, site, runs):
        """Show `runs`, a FakeCluster, so that all canvas text is drawn after the frame reader has started listening."""
        self.page, self.runs = page, runs
        self.compared = Counter()
        """(quantity, place) -> in how many frames it was compared with another place."""
        page.set_viewport_size({"width": 1400, "height": 900})
        runs.open(page, site, t_ns=0)
        self.ask("loaded")
        page.set_viewport_size({"width": 1440, "height": 1000})
        self.ask("paused", 1, False)

    def ask(self, *call):
        """Call a function of frame_reader.js."""
        return json.loads(self.page.evaluate(READER, list(call)))  # Playwright is slow to pass large objects

    def check(self, frames):
        """Fail, listing every quantity that has conflicting values in any of `frames`."""
        wrong = [text for frame in frames for lane in range(len(frame["lanes"])) for text in self._contradictions(frame, lane)]
        assert not wrong, "\n".join(wrong)

    def places(self, name):
        """Where the quantity has been compared so far."""
        return {place for quantity, place in self.compared if quantity == name}

    def _contradictions(self, frame, lane):
        run = self.runs.first[lane]
        counted = recount(run, self.runs.payloads[run["id"]], frame["t_ns"])
        for name, places in shown(frame, lane, self.runs.system).items():
            exact = name in counted and not any(text.startswith(("about", "≈")) for text in places.values())
            if len(places) + exact > 1:
                self.compared.update((name, place.rstrip(" 0123456789")) for place in [*places, *["recount"] * exact])
            if len(set(map(value_of, places.values()))) > 1 or (exact and not _is_rounded(next(iter(places.values())), counted[name])):
                yield f"{name} at {frame['t_ns'] / S} s in lane {lane}: {places}, recounted: {counted.get(name)}"


def _is_rounded(text, value):
    written = value_of(text)
    unit = SECONDS.get(text.split()[-1], 1)
    return written != "unknown" and abs(float(written) - value / unit) <= 0.5001 / 10 ** len(written.partition(".")[2])
