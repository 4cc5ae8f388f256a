"""The commands that a stage offers to the keyboard, the palette and the help."""

import pytest

pytestmark = pytest.mark.slow

OFFERED = """async (modes) => {
  const { commands } = await import("/static/distviz/stage/commands.js");
  const value = [{ run: { journal: [] } }];
  const desk = {
    lanes: { value, peek: () => value }, comparison: { peek: () => null }, story: { beats: [] }, who: { may_create: true },
    tab: { value: "topology" }, system: { actions: [] }, kernel: { hands: () => ({}), tabs: () => [], order: [] },
  };
  return modes.map((mode) => commands({ ...desk, ...mode }).map(({ key }) => key));
}"""


def test_read_only_stage_offers_no_actions_and_one_without_a_server_no_sharing(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    modes = [{}, {"readOnly": True}, {"reader": {}}, {"readOnly": True, "reader": {}}]
    everything, read_only, serverless, both = map(set, page.evaluate(OFFERED, modes))
    assert everything - read_only == {"act", "parent", "partition", "heal"}
    assert everything - serverless == {"share", "save-svg", "save-gif", "follow-me"}
    assert both == read_only & serverless and "play" in both
