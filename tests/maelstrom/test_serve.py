"""`distviz maelstrom serve`: the list of saved tests, what it refuses, and its flags."""

import re
from contextlib import closing
from http.client import HTTPConnection
from io import StringIO
from threading import Thread

import pytest

from simulator.programs.store_browser import page
from simulator.programs.store_browser.http_server import StoreServer
from simulator.terminal import maelstrom_serve
from simulator.terminal.command import CommandError
from simulator.terminal.management.commands.maelstrom import Command
from tests.maelstrom.commands import maelstrom, saved
from tests.maelstrom.hosting import program, replayed

pytestmark = pytest.mark.slow


@pytest.fixture
def server(tmp_path):
    with StoreServer(tmp_path / "store", 0) as started:
        yield started


def get(server, path, host="localhost:9000"):
    thread = Thread(target=server.handle_request)
    thread.start()
    with closing(HTTPConnection(*server.server_address)) as connection:
        connection.request("GET", path, headers={"Host": host})
        response = connection.getresponse()
        thread.join()
        return response.status, response.headers.get_content_type(), response.read().decode()


def write(server, name, text=""):
    (server.store / name).parent.mkdir(parents=True, exist_ok=True)
    (server.store / name).write_text(text)


def verdicts(server, path="/"):
    return re.findall(r'class="tag (\w+)', get(server, path)[2])


def test_list_is_newest_first_and_survives_damaged_folders(server, monkeypatch):
    write(server, "echo/20250102T000000.1/results.json", '{"valid": true, "program": "<b>\\ud800"}')
    (server.store / "echo/latest").symlink_to("20250102T000000.1")
    assert verdicts(server) == ["ok"] and "&lt;b&gt;" in get(server, "/")[2]
    write(server, "kafka/20250101T000000.000Z/results.edn", "{:net {:valid? true},\n :valid? false}\n")
    for number, text in enumerate(("{", "[]", '{"valid": []}')):
        write(server, f"kafka/20250103T000000.{number}/results.json", text)
    assert verdicts(server) == ["stopped"] * 3 + ["ok", "failed"]
    monkeypatch.setattr(page, "TESTS_PER_PAGE", 3)
    assert verdicts(server, "/?page=2") == ["ok", "failed"]


def test_only_the_files_of_tests_are_served_and_only_to_loopback_names(server):
    for name in ("echo/1/node-logs/n0.log", "echo/1/notes.txt", "../other/results.edn"):
        write(server, name, "<html>")
    (server.store / "echo/1/results.edn").symlink_to(server.store / "../other/results.edn")
    assert get(server, "/files/echo/1/node-logs/n0.log") == (200, "text/plain", "<html>")
    for name in ("echo/1/notes.txt", "echo/1/results.edn", "../other/results.edn", "%2e%2e%2fother/results.edn", "%00/run.html"):
        assert get(server, f"/files/{name}")[0] == 404
    assert [get(server, "/", host)[0] for host in ("localhost", "[::1]:1", "localhost.example:80", "")] == [200, 200, 403, 403]
    write(server, "echo/1/run.json", "{")
    assert get(server, "/files/echo/1/run.html")[0] == 422


def test_errors_say_what_to_do(server):
    with pytest.raises(CommandError, match="no saved tests"):
        maelstrom("serve", "--store", server.store, "-p", server.server_port)
    write(server, "echo/1/run.json")
    for flags, message in (((), "already in use"), (("-p", -1), "--port must"), (("-b", "any"), "ssh -L"), (("path",), "uses no port")):
        with pytest.raises(CommandError, match=message):
            maelstrom("serve", "--store", server.store, "-p", server.server_port, *flags)


@pytest.mark.parametrize(("is_terminal", "flags", "serves"), [(False, [], False), (False, ["--port", "0"], True), (True, [], True)])
def test_plain_serve_keeps_running_only_in_a_terminal(server, monkeypatch, is_terminal, flags, serves):
    write(server, "echo/1/run.json")
    (server.store / "latest").symlink_to("echo/1")
    calls, stream = [], StringIO()
    stream.isatty = lambda: is_terminal
    monkeypatch.setattr(maelstrom_serve, "DEFAULT_PORT", 0)
    monkeypatch.setattr(maelstrom_serve, "_open_as_file", lambda _command, path: calls.append(path))
    monkeypatch.setattr(StoreServer, "serve_forever", lambda _server: calls.append("served"))
    monkeypatch.setattr("webbrowser.open", lambda _url: None)
    command = Command(stream, stream)
    command.execute(**vars(command.create_parser("distviz", "maelstrom").parse_args(["serve", "--store", str(server.store), *flags])))
    assert calls == ["served" if serves else server.store / "latest"]


@pytest.mark.proof
def test_every_link_works_without_the_program_and_a_test_still_opens_as_a_file(server, tmp_path, monkeypatch):
    node, opened = program(tmp_path), []
    folder = saved(server.store, replayed(node, deterministic=True))
    node.unlink()
    links = re.findall(r'(?:href|src)="([^"#]+)', get(server, "/")[2])
    assert any(link.endswith("run.html") for link in links) and {get(server, link)[0] for link in links} == {200}
    monkeypatch.setattr("webbrowser.open", opened.append)
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path))
    monkeypatch.setattr(maelstrom_serve, "DEFAULT_PORT", server.server_port)
    assert maelstrom("serve", folder)[0] == maelstrom("serve", "--store", server.store)[0] == 0
    assert [url[:5] for url in opened] == ["file:"] * 2
