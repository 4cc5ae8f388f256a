"""Compares the status line at many times with a naive reading of the trace."""

import re
from collections import Counter

from tests.front.status_line import Recorded, S, lines
from tests.front.status_recount import Reader, allowed, false_figures

MOMENTS = 60


def audit(page, run: Recorded) -> Counter:
    """Compare the status line's severity and figures with the trace rows of the loaded run. Return the number of checks per reason and the
    number of figures checked.
    """
    reader, checked, wrong = Reader(run), Counter(), []
    times = [run.run["duration_ns"] * (2 * step + 1) // (2 * MOMENTS) + 12_345 for step in range(MOMENTS)]
    for t_ns, line in zip(times, lines(page, times), strict=True):
        now = reader.state(t_ns)
        tones, why = allowed(reader, now)
        false, figures = false_figures(reader, now, line["words"] if why != "violation" else line["more"])
        if line["tone"] not in tones or false or line["words"].startswith("Invariant violated") != (why == "violation"):
            wrong.append((t_ns / S, why, false, line["words"]))
        if re.search(r"undefined|null|NaN|Infinity|–|[{}]", line["words"]):
            wrong.append((t_ns / S, "a value is missing", line["words"]))
        checked.update({why: 1, "figures": figures})
    assert not wrong, wrong[:3]
    return checked
