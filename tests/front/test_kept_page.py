"""The shared page carries nothing from one test into the next."""

import pytest

pytestmark = pytest.mark.slow

OPENS = """() => new Promise((done) => {
  const socket = new WebSocket(`ws://${location.host}/no-socket/`);
  Object.assign(socket, { onopen: () => done(true), onerror: () => done(false) });
})"""

CHANGES = {
    "socket route": (lambda page: page.route_web_socket("**/no-socket/", lambda _socket: None), OPENS),
    "init script": (lambda page: page.add_init_script("window.left = true"), "'left' in window"),
    "context's function": (lambda page: page.context.expose_function("left", lambda: None), "'left' in window"),
    "clock": (lambda page: page.clock.install(time=1), "new Date().getUTCFullYear() === 1970"),
    "listener": (lambda page: page.on("dialog", lambda dialog: dialog.accept()), "confirm('Sure?')"),
}


@pytest.mark.soak_except("socket route")
@pytest.mark.parametrize("name", CHANGES)
def test_a_change_that_survives_navigation_ends_with_its_test(kept, name):
    change, is_changed = CHANGES[name]
    change(kept.lend())
    seen = []
    for _test in range(2):
        page = kept.lend()
        page.goto(kept.home)
        seen.append(page.evaluate(is_changed))
        kept.take(good=True)
    kept.close()  # the refused socket may be logged late
    assert seen == [True, False]


def test_an_unchanged_page_is_kept(kept):
    page = kept.lend()
    kept.take(good=True)
    assert kept.lend() is page
