"""A lost WebSocket does not wait for its backoff once the reader is back."""

import pytest

pytestmark = pytest.mark.slow

COUNT_CONNECTIONS = """async (hidden) => {
  const { Socket } = await import("/static/distviz/lib/socket.js");
  let count = 0;
  window.WebSocket = class {
    static CLOSED = 3;
    readyState = 3;
    constructor() { count += 1; }
    close() {}
  };
  const socket = new Socket("/ws/", { onState() {} });
  Object.defineProperty(document, "hidden", { value: hidden });
  document.dispatchEvent(new Event("visibilitychange"));
  socket.close();
  return count;
}"""


@pytest.mark.parametrize(("hidden", "connections"), [(False, 2), (True, 1)])
def test_only_a_tab_that_becomes_visible_reconnects_at_once(page, site, hidden, connections):
    page.goto(f"{site}/tests/front/charts/blank.html?patched")  # no later test gets this document
    assert page.evaluate(COUNT_CONNECTIONS, hidden) == connections


GO_OFFLINE = """async () => {
  const { Socket } = await import("/static/distviz/lib/socket.js");
  window.WebSocket = class {
    static OPEN = 1;
    readyState = 1;
    close() {}
  };
  const states = [];
  const socket = new Socket("/ws/", { onOpen() {}, onState: (state) => states.push(state) });
  await Promise.resolve();
  dispatchEvent(new Event("offline"));
  socket.close();
  return states;
}"""


def test_a_socket_that_stays_open_without_a_network_counts_as_lost(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html?patched")
    assert page.evaluate(GO_OFFLINE) == ["connecting", "live", "reconnecting"]
