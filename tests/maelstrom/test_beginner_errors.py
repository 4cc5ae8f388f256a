"""Each usual mistake in a program gets one message that names it."""

import sys

import pytest

from simulator.programs.command import ProgramError, find_command
from tests.maelstrom.hosting import ECHO, program, results, script

pytestmark = pytest.mark.slow

OK = "{'src': me, 'dest': message['src'], 'body': {'type': 'init_ok', 'in_reply_to': 1}}"
FATAL = {
    "not_json": ("print('starting up', flush=True)", "not JSON: starting up."),
    "almost_json": (f"print({OK}, flush=True)", "double quotes"),
    "body_not_object": ("send('c0', json.dumps({'type': 'init_ok', 'in_reply_to': 1}))", "as JSON once"),
    "split_json": (f"print(json.dumps({OK}, indent=1), flush=True)", "as one line"),
    "joined_json": (f"print(json.dumps({OK}) * 2, flush=True)", "more than one JSON value"),
    "bad_envelope": ("print(json.dumps({'type': 'init_ok'}), flush=True)", "src and dest"),
    "unknown_dest": ("send('nobody', {'type': 'init_ok'})", 'to "nobody"'),
    "unknown_src": ("send('c0', {'type': 'init_ok'}, src='node1')", 'from "node1"'),
    "swapped": ("send(me, {'type': 'init_ok', 'in_reply_to': 1}, src='c0')", "Swap src and dest"),
    "bad_in_reply_to": ("send('c0', {'type': 'init_ok', 'in_reply_to': '1'})", "answers no request"),
    "bad_setup_reply": ("send('c0', {'type': 'ok', 'in_reply_to': 1})", "must have the type init_ok"),
    "too_deep": ("send('c0', json.loads('[' * 200 + ']' * 200))", "nested"),
    "exited": ("sys.exit(0)", "exited with status 0"),
    "signalled": ("os.kill(os.getpid(), 9)", "SIGKILL"),
}


@pytest.mark.soak_except(*(f"{kind}-True" for kind in FATAL), "not_json-False", "swapped-False", "exited-False", "signalled-False")
@pytest.mark.parametrize("deterministic", [False, True])
@pytest.mark.parametrize("kind", FATAL)
def test_protocol_error_ends_the_test(tmp_path, kind, deterministic):
    handler, words = FATAL[kind]
    found = results(program(tmp_path, handler), deterministic=deterministic)
    assert found["valid"] is False and found["warnings"] == []
    assert [(check["check"], words in check["message"]) for check in found["checks"]] == [(kind, True)]


def test_the_same_node_without_a_mistake_is_valid(tmp_path):
    node = program(tmp_path, f"print(flush=True); print('a log line', file=sys.stderr); {ECHO}")
    found = results(node, rate_per_s=40)  # below coverage.MIN_REQUESTED, so that slow replies cause no warning
    assert found["valid"] is True and found["warnings"] == []


def test_crash_shows_the_last_lines_of_stderr(tmp_path):
    (check,) = results(program(tmp_path, f"assert kind == 'init', 'not yet written'\n{ECHO}"))["checks"]
    assert check["message"].startswith("n0 exited with status 1.")
    assert check["stderr"][0].startswith("Traceback") and check["stderr"][-1] == "AssertionError: not yet written"


@pytest.mark.parametrize(
    ("kind", "handler"),
    [
        ("unflushed", f"buffered.write(json.dumps({OK}) + chr(10))"),
        ("no_newline", f"print(json.dumps({OK}), end='', flush=True)"),
        ("no_init_ok", "print('got it', file=sys.stderr)"),
    ],
)
def test_missing_init_ok_is_explained(tmp_path, kind, handler):
    setup = "import atexit; buffered = open(1, 'w', closefd=False); atexit.register(buffered.flush)"
    found = results(program(tmp_path, handler, setup), init_timeout_s=1)
    assert found["valid"] is False and [check["check"] for check in found["checks"]] == [kind]


def test_slow_start_is_not_mistaken_for_unflushed_output(tmp_path):
    setup = "import select; closed = select.poll(); closed.register(0, select.POLLHUP); closed.poll()"
    (check,) = results(program(tmp_path, setup=setup), init_timeout_s=0.2)["checks"]
    assert check["check"] == "init_unread" and "--init-timeout" in check["message"]


def test_unmodified_program_in_a_deterministic_run(tmp_path):
    (check,) = results(program(tmp_path, "reply(); continue"), deterministic=True, init_timeout_s=0.5)["checks"]
    assert check["check"] == "no_done" and "adapter" in check["message"]


@pytest.mark.parametrize(
    ("handler", "words"),
    [
        ("send(message['src'], {'type': 'echo_ok', 'echo': body['echo']})", "answers no request"),
        ("send(message['src'], {'type': 'echo', 'in_reply_to': body['msg_id']})", "must have the type echo_ok"),
        ("reply()", "The field echo is missing"),
        ("send(message['src'], {'type': 'error', 'code': 10, 'in_reply_to': body['msg_id']})", '"code": 10'),
        ("pass", "did not reply to echo within 5 s"),
    ],
)
def test_operations_that_never_succeed_are_explained(tmp_path, handler, words):
    found = results(program(tmp_path, f"if kind == 'init': reply()\nelse: {handler}"), deterministic=True)
    assert found["valid"] is False and found["warnings"] == []
    assert found["checks"][0]["check"] == "progress" and words in found["checks"][0]["message"]


def test_extension_without_its_flag_and_a_forgotten_done(tmp_path):
    (check,) = results(program(tmp_path, "reply(); send('distviz', {'type': 'done'})"))["checks"]
    assert "Add --deterministic" in check["message"]
    found = results(program(tmp_path, f"{ECHO}\nif kind == 'echo': continue"), deterministic=True, init_timeout_s=1)
    assert [check["check"] for check in found["checks"]] == ["forgot_done"] and found["repeatable"] is None


@pytest.mark.proof
@pytest.mark.parametrize(("hung", "valid"), [("n1", True), ("n0 n1", False)])
def test_node_that_stops_replying(tmp_path, hung, valid):
    handler = f"if me not in {hung!r} or message['time'] < 10**9: reply(**({{'value': 0}} if kind == 'read' else {{}}))"
    adds_fail = "if kind == 'add' and body['delta']: send(message['src'], {'type': 'error', 'code': 11, 'in_reply_to': body['msg_id']})\nel"
    found = results(program(tmp_path, adds_fail + handler), workload="g-counter", nodes=("n0", "n1"), deterministic=True, time_limit_s=2)
    assert found["valid"] is valid and ["may be deadlocked" in text for text in found["warnings"]] == [True]
    assert valid or found["checks"][0]["message"].startswith("No final read succeeded")


def test_field_that_maelstrom_rejects_is_a_warning(tmp_path):
    found = results(program(tmp_path, "reply(echo=body.get('echo'), note='hello')"), deterministic=True)
    assert found["valid"] is True and ['extra field "note"' in text for text in found["warnings"]] == [True]


@pytest.mark.proof
def test_constant_in_reply_to_is_a_warning_but_a_duplicate_reply_is_not(tmp_path):
    constant = "send(message['src'], {'type': kind + '_ok', 'in_reply_to': 1, 'id': message['id']})"
    options = {"workload": "unique-ids", "deterministic": True, "time_limit_s": 12}
    assert ["answers no request" in text for text in results(program(tmp_path, constant), **options)["warnings"]] == [True]
    twice = "for _ in range(2 * (body['msg_id'] != 3)): reply(id=message['id'])"
    assert results(program(tmp_path, twice), **options | {"rate_per_s": 5})["warnings"] == []


@pytest.mark.parametrize(
    ("text", "mode", "words"),
    [
        (f"#!{sys.executable}\n", 0o644, "chmod +x"),
        ("#!/usr/bin/env python3\r\n", 0o755, "Windows line endings"),
        ("#!/no/such/python\n", 0o755, "names /no/such/python"),
    ],
)
def test_file_that_cannot_run_is_refused(tmp_path, text, mode, words):
    path = tmp_path / "node"
    path.write_bytes(text.encode())
    path.chmod(mode)
    with pytest.raises(ProgramError, match=words.replace("+", r"\+")):
        find_command(str(path))


def test_script_without_an_interpreter_line(tmp_path):
    assert [check["check"] for check in results(script(tmp_path, "import sys\n"))["checks"]] == ["not_executable"]
