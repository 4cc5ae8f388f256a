"""The playback speed, status line and picture of every built-in scenario. Loading the trace costs most, so the checks share it."""

import pytest

from simulator.scenarios.library import builtin
from tests.front import actor_picture, architecture_picture, log_picture
from tests.front.actor_picture import LONGEST_LEGEND
from tests.front.status_audit import audit
from tests.front.status_line import S, load_with_theme, recorded

PROOFS = ("architecture-half-open", "black-hole", "log-last-replica", "raft-stale-read")
"""One for each check of the picture. The soak has all other scenarios."""
WATCHED_S = (45, 90)
FIRST_WITHIN_S = 10
LONGEST_UNFOLDED = 15
FAULTS = {"link down", "link down one way", "cut off", "old leader", "no quorum", "≠ logs diverge", "crashed"}
PACE = "async () => (await import('/tests/front/pace_probe.js')).measure(window.desk)"
GEOMETRY = """async (sizes) => {
  const { recording, faults } = await import("/tests/front/picture_probe.js");
  return sizes.flatMap(([width, height]) => {
    const picture = recording(width, height);
    return [0.1, 0.3, 0.4, 0.6, 0.9].flatMap((share) => {
      picture.draw({ ...window.desk.lanes[0], t_ns: Math.round(share * window.desk.duration_ns), linger_ns: 4.5e8 });
      return faults(picture).map((fault) => `${width} px at ${share}: ${fault}`);
    });
  });
}"""


@pytest.mark.proof
@pytest.mark.soak_except(*PROOFS)
@pytest.mark.parametrize("key", builtin())
def test_pace_status_line_and_picture(page, site, key):
    run = recorded(key)
    load_with_theme(page, site, run)
    check_pace(page)
    audit(page, run)
    system = builtin()[key].system
    if system == "architecture":
        check_geometry(page)
    elif system == "replicated_log":
        check_log_legend(page, choose_times(key))
    elif system != "load_balancer":  # its legend, like the architecture's, is a fixed list in HTML
        check_legend(page, choose_times(key))


def check_pace(page) -> None:
    """At automatic speed, the run plays in about a minute, and its first major event comes early."""
    times = page.evaluate(PACE)
    assert WATCHED_S[0] <= times["whole_s"] <= WATCHED_S[1] and times["first_s"] <= FIRST_WITHIN_S, times
    assert WATCHED_S[0] <= times["live_s"] <= WATCHED_S[1], f"while it is still being computed: {times}"


def check_geometry(page) -> None:
    """Nothing overlaps, text stays inside its box, and dots stay on wires."""
    assert page.evaluate(GEOMETRY, architecture_picture.SIZES) == []


def check_legend(page, times_ns: list[int]) -> None:
    """On a desktop, the legend is one short line that keeps the faults, and unfolds to explain every mark."""
    page.evaluate(actor_picture.CALL, ["attach"])
    for legend in page.evaluate(actor_picture.CALL, ["legendSurvey", *actor_picture.DESK, times_ns]):
        assert len(legend["shown"]) <= LONGEST_LEGEND and not legend["wrapped"], legend
        assert len(legend["all"]) <= LONGEST_UNFOLDED and not legend["missing"], legend
        assert FAULTS.intersection(legend["all"]) <= set(legend["shown"]), legend


def check_log_legend(page, times_ns: list[int]) -> None:
    """On a desktop, the legend is one short line."""
    for at_ns in times_ns:
        legend = log_picture.draw_log(page, at_ns / S, actor_picture.DESK)["legend"]
        assert 0 < len(legend) <= LONGEST_LEGEND and legend[-1]["top"] < legend[0]["bottom"], [item["text"] for item in legend]


def choose_times(key: str) -> list[int]:
    """The beats of a scenario and four times across its run, in ns."""
    scenario = builtin()[key]
    beats = [min(beat["at_ns"], scenario.duration_ns - 1) for beat in scenario.document().get("beats") or []]
    return beats + [scenario.duration_ns * eighths // 8 - 1 for eighths in (1, 3, 5, 8)]
