"""The REST client against scripted servers on loopback: responses that a healthy distviz server does not give."""

import json
import socket
import threading
import traceback
from contextlib import ExitStack
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from urllib3.util import retry

import distviz
from simulator.engine import ENGINE_VERSION
from simulator.python_api import remote_client, remote_runner

pytestmark = pytest.mark.slow

TOKEN = "distviz_" + "5ec7e7" * 10
MISMATCH = "install the same version on both."
SYSTEM = (200, {"key": "paxos"})
JOB = {
    "id": "0" * 32,
    "state": "queued",
    "engine_version": ENGINE_VERSION,
    "stored_as": "hunt",
    "done": 0,
    "total": 3,
    "unattended": False,
    "error": None,
}


@pytest.fixture
def scripted():
    """Starts a server that gives the responses (status, body, headers) in order. It has `url`, and the requests in `seen`."""
    with ExitStack() as stack:

        def start(*responses):
            class Handler(BaseHTTPRequestHandler):
                def respond(self):
                    self.rfile.read(int(self.headers.get("Content-Length", 0)))
                    status, body, *headers = responses[len(server.seen)]
                    server.seen.append((self.command, self.path, self.headers["Authorization"]))
                    self.send_response(status)
                    for name, value in dict(*headers).items():
                        self.send_header(name, value)
                    self.end_headers()
                    self.wfile.write((body if isinstance(body, str) else json.dumps(body)).encode())

                do_GET = do_POST = respond

                def log_message(self, *_arguments):
                    pass

            server = stack.enter_context(HTTPServer(("127.0.0.1", 0), Handler))
            server.url, server.seen = f"http://127.0.0.1:{server.server_port}", []
            threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
            stack.callback(server.shutdown)
            return server

        yield start


@pytest.fixture(autouse=True)
def pauses(monkeypatch):
    """The client's pauses, which take no time."""
    taken = []
    clock = type("Clock", (), {"sleep": staticmethod(taken.append)})
    for module in (remote_runner, retry):
        monkeypatch.setattr(module, "time", clock)
    return taken


def error_of(server, token=TOKEN):
    with pytest.raises(distviz.DistvizError) as raised:
        distviz.hunt("paxos-duel", seeds=3, server=server, token=token)
    assert "5ec7e7" not in "".join(traceback.format_exception(raised.value)) and "\n" not in str(raised.value)
    return str(raised.value)


def test_an_unreachable_server():
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        url = f"http://127.0.0.1:{closed.getsockname()[1]}"
        assert error_of(url) == f"The server {url} cannot be reached."


@pytest.mark.parametrize(
    ("responses", "message"),
    [
        ([(200, "<html>Welcome</html>")], "is not a distviz server"),
        ([(404, "<html>Not found</html>")], "is not a distviz server"),
        ([SYSTEM, (429, "slow down", {"Retry-After": "17"})], "try again in 17 s."),
        ([SYSTEM, (429, {"error": "You have reached the limit.", "field": "hunt"})], "refused the request: You have reached the limit."),
        ([SYSTEM, (413, "<html>nginx</html>")], "responded with 413"),
        ([(502, "")], "responded with 502 Bad Gateway."),
        ([(401, {"error": f"Bad\n{TOKEN}", "field": ""})], "rejected the token: Bad [token]"),
        ([SYSTEM, (201, JOB | {"state": "budget", "error": "Limit reached: 5 events."})], "did not finish: Limit reached: 5 events."),
        ([SYSTEM, (201, JOB | {"state": "done"}), (200, JOB | {"state": "done"})], MISMATCH),
        ([SYSTEM, (201, {"id": JOB["id"]})], MISMATCH),
        ([SYSTEM, (404, {"error": "Not found.", "field": ""})], MISMATCH),
        ([SYSTEM, (201, JOB), *[(404, {"error": "Not found.", "field": ""})] * 2], "was deleted from the server"),
    ],
)
def test_a_failure_gets_one_sentence(scripted, responses, message):
    assert message in error_of(scripted(*responses).url)


def test_a_server_that_requires_a_token_says_so(scripted):
    server = scripted(SYSTEM, (200, ""), (403, {"error": "Sign in.", "field": ""}))
    assert "needs an API token with the write scope" in error_of(server.url, None)


def test_a_redirect_is_not_followed(scripted):
    other = scripted(SYSTEM)
    first = scripted((307, "", {"Location": f"{other.url}/api/systems/paxos/"}))
    assert f"redirects to {other.url};" in error_of(first.url)
    assert [authorization for _method, _path, authorization in first.seen] == [f"Bearer {TOKEN}"] and other.seen == []


def test_waiting_survives_a_rate_limit_and_a_restart(scripted, pauses):
    local = distviz.hunt("paxos-duel", seeds=3, jobs=1)
    done = JOB | {"state": "done", "done": 3}
    plan = {"seeds": 3, "first_seed": 1, "model": "", "stop_at_first": False}
    results = {"plan": plan, "results": {"tally": local.summary, "shrinking": None}}
    server = scripted(SYSTEM, (201, JOB), (429, "", {"Retry-After": "7"}), (503, ""), (200, done), (200, results))
    assert distviz.hunt("paxos-duel", seeds=3, server=server.url, token=TOKEN).summary == local.summary
    assert pauses[1:] == [7, 2] and [method for method, _path, _authorization in server.seen].count("POST") == 1


def test_waiting_gives_up_after_a_minute_and_a_long_retry_after_is_capped(scripted, pauses):
    server = scripted(*[(503, "")] * 7, (429, "", {"Retry-After": "9999"}), SYSTEM, (503, ""))
    with remote_client.Client(server.url, TOKEN) as client:
        with pytest.raises(remote_client.ServerError) as raised:
            client.get_with_retries("/")
        assert (raised.value.status, sum(pauses)) == (503, 60)
        assert client.get_with_retries("/") == SYSTEM[1] and pauses[-1] == 120
        with pytest.raises(remote_client.ServerError):
            client.get("/")
    assert len(server.seen) == 10


def test_a_job_without_workers_causes_one_warning(scripted):
    waiting = [(200, JOB | {"unattended": True})] * (remote_runner.UNATTENDED_POLLS + 2)
    server = scripted(SYSTEM, *waiting, (200, JOB | {"state": "cancelled"}))
    with pytest.warns(RuntimeWarning, match="no worker") as caught:
        assert "was cancelled" in error_of(server.url)
    assert len(caught) == 1


def test_invalid_arguments_are_rejected_without_quoting_them(scripted):
    server = scripted()
    address = server.url.removeprefix("http://")
    for url in (address, TOKEN, f"ftp://{address}", f"{server.url}/?token={TOKEN}", "http://[", 8000):
        assert "server must be a URL" in error_of(url)
    assert "must not contain a user name" in error_of(f"http://ada:{TOKEN}@{address}")
    for token in (f"{TOKEN}\nX: y", "", TOKEN.encode(), f"{TOKEN}é"):
        assert "token must be an API token" in error_of(server.url, token)
    with remote_client.Client(server.url, TOKEN) as client:
        assert TOKEN not in repr(client) and server.seen == []
