"""The editor's connection, with a socket that the test answers: what it cancels, and what it sends again."""

import pytest

pytestmark = pytest.mark.proof

PRELUDE = """
const { askOnce, Connection } = await import("/static/distviz/editor/connection.js");
let [sent, isUp, handlers] = [[], true, null];
const heard = [];
const connection = new Connection((given) => {
  handlers = given;
  return { ask: (request) => isUp && sent.push(request) > 0, send: () => isUp, close() {} };
});
const ask = (kind, name, log) => {
  const request = connection.ask(kind, { name, log }, () => heard.push(`${name} replied`));
  request.finished.then(() => heard.push(`${name} finished`), (error) => heard.push(`${name} ${error.status}`));
  return request;
};
const idOf = (name) => sent.findLast((request) => request.body.name === name).id;
const tell = (name, message) => handlers.onText({ id: idOf(name), ...message });
const complete = (kind, name) => [ask(kind, name), tell(name, { reply: {} }), tell(name, { done: true })];
const end = (error = null) => handlers.onText({ is: "ended", error });
handlers.onOpen();
complete("open", "base");
complete("edit", "first");
await null;
[sent, heard.length] = [[], 0];
"""


@pytest.fixture
def run(page, site):
    """The names of the bodies that a script makes it send, and what the page hears. Before it, a base and an edit are complete."""
    page.goto(f"{site}/tests/front/charts/blank.html")
    return lambda script: page.evaluate(
        f"async () => {{ {PRELUDE} {script}; await null; return [sent.map((one) => one.body.name), heard]; }}"
    )


def test_a_cancelled_request_resolves_and_hears_nothing_more(run):
    _sent, heard = run("""
      ask("fix", "fix"); ask("play", "play"); ask("edit", "second"); ask("patch", "patch").cancel();
      for (const name of ["fix", "play", "patch"]) tell(name, { reply: {} })""")
    assert sorted(heard) == ["fix finished", "patch finished", "play replied"]


def test_an_ended_process_is_replaced_only_when_the_page_asks(run):
    assert run("end(); handlers.onOpen()") == [[], []]
    assert run('end(); ask("edit", "second")') == [["base", "second"], []]


def test_a_request_is_repeated_after_the_base_and_the_latest_readable_edit(run):
    sent, heard = run("""
      ask("edit", "broken"); tell("broken", { error: { status: 400 } });
      ask("fix", "fix"); const old = idOf("fix");
      handlers.onOpen();
      handlers.onText({ id: old, done: true }); tell("first", { reply: {} }); tell("fix", { reply: {} })""")
    assert sent == ["broken", "fix", "base", "first", "fix"]
    assert sorted(heard) == ["broken 400", "fix replied"]


def test_requests_wait_while_there_is_no_socket(run):
    sent, _heard = run('isUp = false; ask("play", "play"); ask("edit", "second"); ask("edit", "third"); isUp = true; handlers.onOpen()')
    assert sent == ["base", "third", "play"]


def test_a_limit_fails_the_unfinished_requests_instead_of_repeating_them(run):
    assert run('ask("edit", "second"); end({ status: 413 })') == [["second"], ["second 413"]]


def test_a_base_that_is_refused_when_it_is_repeated_is_reported_and_tried_again(run):
    sent, heard = run('end(); ask("edit", "second"); tell("base", { error: { status: 429 } }); ask("edit", "third")')
    assert (sent, heard) == (["base", "second", "base", "third"], ["second 429"])


def test_a_request_is_repeated_after_one_crash_but_not_after_two(run):
    crash = 'handlers.onText({ is: "crashed", error: { status: 500 } })'
    sent, heard = run(f'ask("edit", "second"); {crash}; {crash}; await null; ask("edit", "third"); {crash}')
    assert (sent, heard) == (["second", "base", "second", "base", "third", "base", "third"], ["second 500"])


def test_only_what_restores_a_process_is_marked_as_a_repeat(run):
    sent, _heard = run('end(); ask("note", "note"); sent = sent.filter((one) => one.isRepeat)')
    assert sent == ["base", "first"]


def test_a_log_is_sent_only_to_a_process_that_lacks_it(run):
    sent, _heard = run("""
      const [log, other] = [{ name: "a.log", content: "AAAA" }, { name: "a.log", content: "BBBB" }];
      const open = (name, given) => [ask("open", name, given), tell(name, { reply: { has_log: true } })];
      ask("open", "unconfirmed", log); open("new", log); open("held", log); open("other", other);
      ask("open", "none", null); open("again", other); open("held", other); end();
      sent = sent.filter((one) => one.body.log?.content)""")
    assert sent == ["unconfirmed", "new", "other", "again", "held"]


@pytest.mark.parametrize("interruption", ['handlers.onState("reconnecting")', 'ask("open", "other")'], ids=["lost", "superseded"])
def test_the_request_of_a_button_fails_when_it_cannot_be_answered(run, interruption):
    _sent, heard = run(f"""
      const asked = askOnce(connection, "strategies", {{ name: "button" }});
      {interruption};
      await asked.catch((error) => heard.push(error.name))""")
    assert heard == ["Error"]
