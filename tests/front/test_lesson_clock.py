"""A follower's stage goes by the teacher's clock: at once where it is far off, gently where it is near, whatever way messages take."""

import pytest

LOAD = """async () => {
  const { LeaderClock, catchUpRate } = await import("/static/distviz/lesson/clock.js");
  const { Clock } = await import("/static/distviz/trace/clock.js");
  const told = { t_ns: 10e9, said_ms: 5000, playing: true, speed: 2, stretches: [] };
  const heard = (changed = {}, age_ms = 0, now_ms = 905000) => {
    const clock = new LeaderClock(60e9);
    clock.hear({ ...told, ...changed }, age_ms, now_ms);
    return clock;
  };
  Object.assign(window, { LeaderClock, Clock, catchUpRate, told, heard });
}"""


@pytest.fixture
def clocks(page, site):
    """What the browser makes of an expression; the follower's clock is 900 s ahead of the teacher's."""
    page.goto(f"{site}/tests/front/charts/blank.html")
    page.evaluate(LOAD)
    return page.evaluate


def test_the_moment_goes_on_at_the_pace_that_was_said(clocks):
    assert clocks("() => [905000, 906000, 907500].map((now) => heard().at(now) / 1e9)") == [10, 12, 15]
    assert clocks("() => heard({ playing: false }).at(999000) / 1e9") == 10
    assert clocks("() => heard({ speed: 'max' }).at(9999000) / 1e9") == 60


def test_who_joins_late_counts_how_old_the_message_is(clocks):
    assert clocks("() => heard({}, 3000).at(905000) / 1e9") == 16


def test_a_pace_that_will_change_is_known_ahead(clocks):
    """From 0.5 to 4 simulated seconds in one of the viewer's, at 11 s: two seconds get there, and the third goes on from it."""
    assert clocks("() => heard({ speed: 'auto', stretches: [[11e9, 0.5], [60e9, 4]] }).at(908000) / 1e9") == 15


def test_the_quickest_message_tells_how_far_clocks_are_apart(clocks):
    told = clocks("""() => {
      const clock = heard({}, 0, 905400);
      const before = clock.at(907000);
      clock.hear({ ...told, said_ms: 6000, t_ns: 12e9 }, 0, 906020);
      clock.hear({ ...told, said_ms: 7000, t_ns: 14e9 }, 0, 907900);
      return [before, clock.at(908000)].map((t_ns) => t_ns / 1e9);
    }""")
    assert told == pytest.approx([13.2, 15.96])


def test_another_machine_that_leads_has_another_clock(clocks):
    assert clocks("""() => {
      const clock = heard();
      clock.hear({ ...told, said_ms: 800000 }, 0, 906000);
      return clock.at(907000) / 1e9;
    }""") == 12


def test_a_small_lag_is_made_up_within_seconds_and_without_a_step(clocks):
    late, steps = clocks("""() => {
      const leads = heard();
      const own = new Clock(60e9, 2);
      own.seek(9.2e9);
      own.playing = true;
      const steps = [];
      for (let now = 905000; now < 911000; now += 16) {
        own.haste = catchUpRate(leads.between(own.t_ns, leads.at(now)));
        const before = own.t_ns;
        steps.push((own.advance(16, 60e9) - before) / (16 * 2e6));
      }
      return [leads.between(own.t_ns, leads.at(911000)), steps];
    }""")
    assert abs(late) < 0.03
    assert min(steps) > 0.74 and max(steps) < 1.26


def test_whoever_is_far_off_jumps(clocks):
    assert clocks("() => [catchUpRate(0), catchUpRate(1.5), catchUpRate(-1.5)]") == [1, None, None]
