"""Connection pools, cache expiry and deadline propagation in the diagram editor, and pools in the picture."""

import pytest
from playwright.sync_api import expect

from tests.front.architecture_picture import PICTURE, SIZES, evaluate, pooled
from tests.front.canvas import add, connect, part
from tests.front.diagram_editor import clear, more, sent

pytestmark = pytest.mark.slow

DRAWINGS = """
  return argument.map(([width, height]) => {
    const picture = recording(width, height);
    picture.draw(view(9e9));
    const link = picture.scene.links.at(-1);
    const distance = (name) => {
      const { x, y, width, height } = picture.cards.get(name);
      const { box } = link.meter;
      return Math.hypot(Math.max(0, x - box.x - box.width, box.x - x - width), Math.max(0, y - box.y - box.height, box.y - y - height));
    };
    return {
      faults: faults(picture), texts: picture.texts.map(({ text }) => text), pool: link.pool, isAtCaller: distance("api") < distance("db"),
      tips: [{ arrow: ["api", "db"] }, { component: "db" }].map((hit) => picture.tip(hit, picture.shown)),
    };
  });"""


@pytest.mark.proof
def test_exhausted_pool_is_red_and_its_queue_is_at_the_caller(page, site):
    for drawing in evaluate(page, site, pooled(80), DRAWINGS, SIZES):
        queued = drawing["pool"]["queued"]
        assert 100 < queued < 260  # 20 a second too many, for 9 s
        assert drawing["faults"] == [] and drawing["pool"]["tone"] == "bad" and drawing["isAtCaller"]
        assert {"6/6", "pool 6/6"} & set(drawing["texts"]) and {"Pool exhausted", f"{queued} queued for pool"} <= set(drawing["texts"])
        assert f"6 of 6 in use (3 per instance)\n{queued} queued at api" in drawing["tips"][0]


@pytest.mark.proof
def test_idle_pool_is_plain_and_its_database_counts_idle_connections(page, site):
    for drawing in evaluate(page, site, pooled(2), DRAWINGS, SIZES):
        assert drawing["faults"] == [] and drawing["pool"]["tone"] is None and any("6/100" in text for text in drawing["texts"])
        assert not any("queued" in text for text in drawing["texts"])


@pytest.mark.proof
def test_refused_connections_show_on_the_meter_and_only_on_the_instances_that_lack_them(page, site):
    document = pooled(80, instances=8, connections=15)  # five instances get their three connections
    document["config"]["links"][1]["pool_timeout_ms"] = 1000
    body = f"""
      const {{ lookOf }} = await import("{PICTURE}/card.js");
      const picture = recording(1040, 560);
      picture.draw(view(9e9));
      const [api, db] = ["api", "db"].map((name) => picture.scene.cards.get(name));
      return {{
        looks: api.instances.map((instance) => lookOf(instance, api)), db: db.reading, link: picture.scene.links.at(-1).reading,
      }};"""
    found = evaluate(page, site, document, body)
    assert sorted(found["looks"]) == 3 * ["slow"] + 5 * ["up"]
    assert found["db"]["errors"] == 0 and found["db"]["rate"] == pytest.approx(5 / 8 * 80, rel=0.25)
    assert found["link"]["errors"] == pytest.approx(3 / 8, abs=0.1)
    drawings = evaluate(page, site, document, DRAWINGS, SIZES)
    assert {"connected", "15/24", "3 of 8 instances"} <= set(drawings[0]["texts"])
    for drawing in drawings:
        assert drawing["faults"] == [] and "15 of 24 open\n3 instances lack connections" in drawing["tips"][0]


def test_new_clients_do_not_propagate_their_deadline(draw):
    added = draw(("add", "service"), ("add", "clients"), ("add", "attacker"), ("connect", 1, 0), ("connect", 2, 0))[-1:]
    for step in added + draw(*[("template", index) for index in range(6)]):
        assert {clients.get("propagates_deadline") for clients in step["config"]["parts"] if clients["kind"] == "clients"} == {False}


@pytest.mark.proof
def test_pool_is_set_on_a_drawn_arrow_and_survives_rename_copy_delete_and_undo(sheet):
    page, posted = sheet()
    clear(page)
    add(page, "Clients")
    expect(page.get_by_text("The clients have nothing to call")).to_be_visible()
    add(page, "Service")
    database = page.get_by_role("button", name="Add: Database", exact=True)
    database.drag_to(page.get_by_role("application"), target_position={"x": 120, "y": 70})
    connect(page, "users", "service")
    connect(page, "service", "database")
    page.get_by_label("Max connections", exact=True).fill("40")
    size = page.get_by_label("Connection pool size", exact=True)
    part(page, "users").click()
    page.get_by_label("Propagate the deadline", exact=True).check()
    page.get_by_role("button", name="users calls service").click()
    more(page, "Delay, backoff and more")
    expect(page.get_by_role("heading", name="Delay")).to_be_visible()
    expect(size).to_have_count(0)
    part(page, "service").click()
    page.get_by_role("button", name="service calls database").click()
    size.fill("5")
    page.get_by_label("Acquisition timeout", exact=True).fill("")
    part(page, "service").dblclick()
    page.keyboard.type("api\n")
    page.keyboard.press("Control+d")
    part(page, "database").press("Enter")
    page.keyboard.press("Delete")
    page.keyboard.press("Control+z")
    config = sent(page, posted)
    names = ["users", "api", "database", "api 2"]
    assert [component["name"] for component in config["parts"]] == names and set(posted[-1]["document"]["positions"]) == set(names)
    pools = [(link["source"], link["target"], link["pool_size"], link["pool_timeout_ms"]) for link in config["links"]]
    assert pools == [("api", "database", 5, None), ("api 2", "database", 5, None)]
    assert "propagates_deadline" not in config["parts"][0] and config["parts"][2]["connections"] == 40


@pytest.mark.proof
def test_new_cache_leads_to_its_expiry_settings(sheet):
    page, posted = sheet()
    add(page, "Cache")
    page.get_by_role("button", name="Simulate expiry").click()
    page.get_by_label("TTL jitter", exact=True).fill("0.2")
    page.get_by_label("Stale-while-revalidate", exact=True).fill("30")
    cache = sent(page, posted)["parts"][-1]
    assert (cache["hit_share"], cache["ttl_jitter"], cache["stale_s"]) == (None, 0.2, 30)
