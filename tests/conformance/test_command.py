"""`distviz check-system`: its output, its exit codes, and the commands that it suggests."""

import json
import shlex
from io import StringIO

import pytest
from django.core.management import call_command

from simulator.conformance import checks
from simulator.terminal.command import CommandError
from tests.conformance.lease_lock import CORRECT, SCENARIO, at_top, changed, on_write
from tests.own_folder import example
from tests.terminal import processes
from tests.terminal.screens import ESCAPE, Terminal, flat, piped

pytestmark = pytest.mark.slow

RANDOM = changed(at_top("import random") | on_write("random.random()"))
RANDOM_LINE = RANDOM.splitlines().index("        random.random()") + 1
UNFENCED = changed({"m.token < self.highest and": "False and"})


def check(own, *words, out=None) -> tuple[int, str]:
    """The exit code, and the output or the error."""
    out = out or StringIO()
    try:
        call_command("check-system", "--systems", str(own.path), *words, stdout=out)
    except SystemExit as stopped:
        return stopped.code, out.getvalue()
    except CommandError as error:
        return error.returncode, str(error)
    return 0, out.getvalue()


def keep_checks(monkeypatch, *names):
    """The command cannot select checks, and all of them take seconds."""
    monkeypatch.setattr(checks, "CHECKS", [one for one in checks.CHECKS if one.name in names])


@pytest.mark.proof
def test_the_skeleton_and_the_manuals_example_pass_without_a_warning(own):
    printed = piped("new-system", "my-protocol", "--systems", own.path)
    assert "check-system my-protocol --systems" in printed
    own.save("token_ring.py", example("add-a-system.md"))
    code, text = check(own, "--strict", "--seeds", "5")
    assert (code, text.splitlines()[0]) == (0, "my_protocol, token_ring passed.")
    assert "skipped" not in text


@pytest.mark.proof
def test_the_generated_strategy_passes(own):
    assert "check-system my-strategy --systems" in piped("new-strategy", "my-strategy", "--systems", own.path)
    assert check(own, "my-strategy", "--strict")[0] == 0


@pytest.mark.proof
def test_a_pipe_gets_the_verdict_then_a_line_for_each_finding(own):
    own.save("lease_lock.py", RANDOM)
    code, text = check(own)
    verdict, finding, *rows = text.splitlines()
    assert (code, verdict) == (1, "lease_lock failed: 1 failure.")
    assert finding.startswith(f"{own.path}/lease_lock.py:{RANDOM_LINE}: failure: random.random() is not controlled by the run's seed. Use ")
    assert "check lease_lock runs: skipped (fix purity first)" in rows


def test_a_terminal_gets_the_verdict_the_source_line_and_a_table(own):
    own.save("lease_lock.py", RANDOM)
    code, text = check(own, out=Terminal())
    lines = [line.strip() for line in ESCAPE.sub("", text).splitlines() if line.strip()]
    assert (code, lines[0]) == (1, "✗ lease_lock failed: 1 failure.")
    assert "random.random()" in lines and "✓ isolation: Nodes do not reach into each other" in flat("\n".join(lines))


@pytest.mark.proof
def test_json_has_the_file_the_line_and_the_seed(own):
    own.save("lease_lock.py", changed(on_write("print(src)", "{}[src]")))
    code, text = check(own, "--json")
    result = json.loads(text)
    (finding,) = {entry["name"]: entry for entry in result["reports"][0]["checks"]}["runs"]["findings"]
    assert (code, result["ok"], result["reports"][0]["warnings"]) == (1, False, 1)
    assert (finding["file"], finding["source"], finding["seed"]) == (str(own.path / "lease_lock.py"), "{}[src]", 1)


@pytest.mark.proof
def test_the_suggested_hunt_finds_the_same_violation(own, monkeypatch):
    keep_checks(monkeypatch, "invariants")
    own.save("lease_lock.py", UNFENCED)
    code, text = check(own, "--seeds", "20")
    finding, command = next(pair for pair in zip(text.splitlines(), text.splitlines()[1:], strict=False) if ": failure: " in pair[0])
    hunt = json.loads(piped(*shlex.split(command.partition("reproduce: distviz ")[2]), "--json"))
    first = hunt["earliest"][0]
    assert code == 1 and f"seed {first['seed']}," in finding and first["template"].format(**first["values"]) in finding


@pytest.mark.proof
def test_the_suggested_hunt_raises_the_same_exception(own, monkeypatch):
    keep_checks(monkeypatch, "faults")
    own.save("lease_lock.py", changed(on_write("assert m is not getattr(self, '_m', None), 'duplicate'", "self._m = m")))
    command = next(line for line in check(own, "--seeds", "1")[1].splitlines() if "reproduce: " in line)
    with pytest.raises((AssertionError, CommandError), match="duplicate"):
        piped(*shlex.split(command.partition("reproduce: distviz ")[2]))


@pytest.mark.proof
def test_only_strict_fails_on_a_warning(own, monkeypatch):
    keep_checks(monkeypatch, "documentation")
    own.save("lease_lock.py", changed({'("Gray and Cheriton 1989",)': "()"}))
    assert [check(own, *more)[0] for more in ([], ["--strict"])] == [0, 1]


@pytest.mark.proof
def test_files_that_do_not_load_fail_and_keys_select_among_them(own):
    own.save("lease_lock.py", RANDOM)
    own.save("broken.py", "def (")
    own.save("broken-first.json", json.dumps(SCENARIO | {"system": "broken"}))
    own.save("stale.json", json.dumps(SCENARIO | {"config": {"servers": 2}}, indent=1))
    for keys, files in (([], ["broken.py", "stale.json"]), (["lease-lock"], ["stale.json"]), (["broken"], ["broken.py"])):
        code, text = check(own, "--json", *keys)
        assert (code, [report["key"] for report in json.loads(text)["reports"] if report["kind"] == "file"]) == (1, files)


@pytest.mark.parametrize(
    ("files", "words", "sentence"),
    [
        ({}, [], "has no system or strategy"),
        ({"lease_lock.py": CORRECT}, ["lease-lok"], "There is no system or strategy lease-lok. Did you mean lease_lock?"),
        ({"lease_lock.py": CORRECT}, ["--seeds", "0"], "seeds must be an integer"),
        ({"notes.py": "x = 1\n"}, ["notes"], "notes.py registers nothing"),
        ({}, ["--systems", "no-such-folder"], "no-such-folder is not a folder."),
    ],
    ids=["empty", "key", "seeds", "unregistered", "folder"],
)
def test_unusable_input_exits_with_2(own, files, words, sentence):
    for name, text in files.items():
        own.save(name, text)
    code, text = check(own, *words)
    assert code == 2 and sentence in text


@pytest.mark.proof
def test_the_process_needs_no_django_setup_and_no_pytest(tmp_path):
    (tmp_path / "lease_lock.py").write_text(RANDOM + "print('imported')\n", encoding="utf-8")
    result = processes.run("check-system", "--systems", tmp_path, "--json", python=["-X", "importtime"])
    imported = {line.rpartition("| ")[2].strip() for line in result.err.splitlines()}
    assert (result.code, json.loads(result.out)["ok"]) == (1, False)
    assert "simulator.conformance" in imported
    assert not imported & {"pytest", "tests", "celery", "distviz.settings", "simulator.runs.models"}
