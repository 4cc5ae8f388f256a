"""The settings that change a Go build, and the `again` command that keeps them."""

import json
import os
import shlex
import shutil
import subprocess
import sys

import pytest

from simulator.programs.wasi import go_build
from simulator.programs.wasi.go_settings import add_tag, read_build_settings
from simulator.terminal.maelstrom_options import with_build_settings
from tests.terminal import processes

needs_go = pytest.mark.skipif(not shutil.which("go"), reason="go is not on the PATH")
ECHO = """package main
import ("bufio"; "encoding/json"; "os")
var Suffix = "_unset"
func main() {
    for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
        var m struct { Src, Dest string; Body map[string]any }
        json.Unmarshal(lines.Bytes(), &m)
        body := map[string]any{"type": m.Body["type"].(string) + Suffix, "in_reply_to": m.Body["msg_id"]}
        if m.Body["type"] == "echo" { body["echo"] = Echo }
        json.NewEncoder(os.Stdout).Encode(map[string]any{"src": m.Dest, "dest": m.Src, "body": body})
    }
}
"""
GOFLAGS = "-tags=wrong '-ldflags=-X=main.Suffix=_ok -X=main.Echo=$HOME;*'"


@pytest.fixture
def program(tmp_path):
    (folder := tmp_path / "my node").mkdir()
    (folder / "go.mod").write_text("module node\ngo 1.21\n")
    (folder / "main.go").write_text(ECHO)
    (folder / "wrong.go").write_text('//go:build wrong\npackage main\nvar Echo = "unset"\n')
    return folder


def test_a_shell_reads_the_settings_back_and_gets_no_passwords(tmp_path, monkeypatch):
    settings = {"GOFLAGS": GOFLAGS, "GOEXPERIMENT": "noswissmap", "GOWASM": "satconv", "GOWORK": "/my work/go.work"}
    for name, value in (settings | {"GOPROXY": "https://me:secret@proxy.example", "PATH": str(tmp_path)}).items():
        monkeypatch.setenv(name, value)
    line = with_build_settings({"go": str(tmp_path)}, "/usr/bin/env")
    printed = subprocess.check_output(["/bin/sh", "-c", line], env={}, text=True).splitlines()
    assert {f"{name}={value}" for name, value in settings.items()} <= set(printed) and "secret" not in line
    assert with_build_settings({"bin": "node.wasm"}, "distviz") == "distviz"


@pytest.mark.parametrize(
    ("goflags", "tags"), [("", "x"), ("-mod=mod -tags=a,b", "a,b,x"), ("'-tags=a b' -v", "a,b,x"), ("-tags=a --tags=b", "b,x")]
)
def test_an_added_tag_keeps_those_of_the_user(goflags, tags):
    assert add_tag("x", goflags) == f"-tags={tags}"


@needs_go
def test_flags_in_gos_own_settings_file_count(program, monkeypatch):
    (program / "env").write_text("GOFLAGS=-tags=wrong\n")
    monkeypatch.setenv("GOENV", str(program / "env"))
    monkeypatch.delenv("GOFLAGS", raising=False)
    assert read_build_settings(program)["GOFLAGS"] == "-tags=wrong"


@needs_go
@pytest.mark.proof
def test_a_cached_build_is_not_used_for_other_flags(program, monkeypatch):
    for marker in ("first-marker", "second-marker"):
        monkeypatch.setenv("GOFLAGS", f"-tags=wrong -ldflags=-X=main.Echo={marker}")
        assert marker.encode() in go_build.build(program)


@needs_go
@pytest.mark.proof
@pytest.mark.parametrize("verb", [("test",), ("hunt", "--seeds", "2", "--jobs", "1")])
def test_the_printed_command_repeats_the_history_in_another_shell(program, tmp_path, verb):
    words = ["maelstrom", *verb, "-w", "echo", "--go", program, "--node-count", "1", "--time-limit", "2", "--store", tmp_path / "first"]
    found = processes.run(*words, GOFLAGS=GOFLAGS)
    (line,) = (line for line in found.out.splitlines() if "maelstrom again" in line)
    clean = {name: value for name, value in os.environ.items() if not name.startswith("GO")}
    clean["PATH"] = os.pathsep.join([os.path.dirname(sys.executable), clean["PATH"]])
    command = f"{line} --store {shlex.quote(str(tmp_path / 'second'))}"
    again = subprocess.run(["/bin/sh", "-c", command], cwd=processes.ROOT, env=clean, capture_output=True, text=True, check=False)
    first, second = (tmp_path / store / "latest" for store in ("first", "second"))
    assert found.code == again.returncode == 1 and "module differs" not in again.stderr
    assert "$HOME;*" in (history := (first / "history.edn").read_text()) and history == (second / "history.edn").read_text()
    assert json.loads((first / "run.json").read_text())["digest"] == json.loads((second / "run.json").read_text())["digest"]
