"""A follower's stage syncs to the teacher's clock regardless of message delay: it jumps for large offsets and slews for small ones."""

import pytest

pytestmark = pytest.mark.slow

LOAD = """async () => {
  const { LeaderClock, catchUpRate } = await import("/static/distviz/lesson/clock.js");
  const { Clock } = await import("/static/distviz/trace/clock.js");
  const told = { t_ns: 10e9, said_ms: 5000, playing: true, speed: 2, stretches: [] };
  const heard = (changed = {}, age_ms = 0, now_ms = 905000) => {
    const clock = new LeaderClock(60e9);
    clock.receive({ ...told, ...changed }, age_ms, now_ms);
    return clock;
  };
  Object.assign(window, { LeaderClock, Clock, catchUpRate, told, heard });
}"""


@pytest.fixture
def clocks(page, site):
    """Evaluate an expression in the browser. The follower's clock is 900 s ahead of the teacher's."""
    page.goto(f"{site}/tests/front/charts/blank.html")
    page.evaluate(LOAD)
    return page.evaluate


def test_clock_advances_at_reported_speed(clocks):
    assert clocks("() => [905000, 906000, 907500].map((now) => heard().at(now) / 1e9)") == [10, 12, 15]
    assert clocks("() => heard({ playing: false }).at(999000) / 1e9") == 10
    assert clocks("() => heard({ speed: 'max' }).at(9999000) / 1e9") == 60


def test_late_joiner_accounts_for_message_age(clocks):
    assert clocks("() => heard({}, 3000).at(905000) / 1e9") == 16


def test_scheduled_speed_change_is_applied(clocks):
    """The speed changes from 0.5 to 4 at 11 s of simulated time: two wall-clock seconds reach that point, and the third runs at the new
    speed.
    """
    assert clocks("() => heard({ speed: 'auto', stretches: [[11e9, 0.5], [60e9, 4]] }).at(908000) / 1e9") == 15


def test_clock_offset_is_estimated_from_fastest_message(clocks):
    told = clocks("""() => {
      const clock = heard({}, 0, 905400);
      const before = clock.at(907000);
      clock.receive({ ...told, said_ms: 6000, t_ns: 12e9 }, 0, 906020);
      clock.receive({ ...told, said_ms: 7000, t_ns: 14e9 }, 0, 907900);
      return [before, clock.at(908000)].map((t_ns) => t_ns / 1e9);
    }""")
    assert told == pytest.approx([13.2, 15.96])


def test_new_leader_machine_resets_clock_offset(clocks):
    assert (
        clocks("""() => {
      const clock = heard();
      clock.receive({ ...told, said_ms: 800000 }, 0, 906000);
      return clock.at(907000) / 1e9;
    }""")
        == 12
    )


def test_small_lag_is_corrected_smoothly_within_seconds(clocks):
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


def test_large_offset_causes_a_jump(clocks):
    assert clocks("() => [catchUpRate(0), catchUpRate(1.5), catchUpRate(-1.5)]") == [1, None, None]
