"""The problems that the stage reports for a partition of a replicated log."""

import pytest

pytestmark = pytest.mark.slow

PROBLEMS = """async (group) => {
  const { problemsOf } = await import("/static/distviz/systems/replicated_log/problems.js");
  const config = { consumers: { isolation: "read_uncommitted" } };
  return problemsOf({ leader: 0, groups: [group] }, { config, t_ns: 0 }).map(({ text }) => text);
}"""


@pytest.mark.parametrize(("lag", "problems"), [(0, []), (1, ["No consumer is assigned"])], ids=["no lag", "lag"])
def test_an_unassigned_partition_is_reported_only_with_consumer_lag(page, site, lag, problems):
    page.goto(f"{site}/tests/front/charts/blank.html")
    assert page.evaluate(PROBLEMS, {"readers": [], "unprocessed": lag}) == problems
