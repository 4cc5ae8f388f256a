"""The groups into which the network slider partitions the nodes."""

import pytest

pytestmark = pytest.mark.slow

FIRST_STEP = """async (nodes) => {
  const { html, render, signal } = await import("/static/distviz/lib/html.js");
  const { CutSlider } = await import("/static/distviz/stage/partition_slider.js");
  const desk = {
    system: { roles: { server: "Server", client: "Client" }, actions: [{ kind: "partition" }] },
    lanes: signal([{ run: { id: 1, can_act: true }, store: { revision: signal(1) } }]),
    readout: signal(0), cursor: signal(0), acting: signal(null), duration_ns: 1e9,
    frame: () => ({ nodes, cut: [] }),
  };
  const actions = [], holder = document.createElement("div");
  render(html`<${CutSlider} desk=${desk} acting=${{ act: (action) => actions.push(action) }} />`, holder);
  Object.assign(holder.querySelector("input"), { value: 1 }).dispatchEvent(new Event("change"));
  return actions;
}"""


def test_a_client_stays_with_the_server_of_its_number(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    nodes = [{"id": f"{role}-{number}", "role": role} for role, count in (("server", 3), ("client", 6)) for number in range(count)]
    groups = "server-0,server-1,client-0,client-1,client-3,client-4|server-2,client-2,client-5"
    assert page.evaluate(FIRST_STEP, nodes) == [{"kind": "partition", "params": {"groups": groups}}]
