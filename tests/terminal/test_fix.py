"""`distviz fix`: its patch applies and holds, it never touches an input, and its exit codes."""

import json
import os
import pty
import re
import signal
import subprocess
from copy import deepcopy

import pytest

import distviz
from simulator.studies.fix.study import FixStudy
from simulator.terminal.brief_report import MAX_LINES
from simulator.terminal.command import CommandError
from simulator.terminal.example_files import read_example
from tests.manual_pages import blocks, page
from tests.python_api.fix_cases import SLO, apply_patch, write_proxy_files
from tests.python_api.stress_cases import POOL, SMALL, SMALL_FLAGS
from tests.studies.fix_searches import lock_all_but
from tests.terminal.processes import read, start
from tests.terminal.screens import as_json, call, count_lines_beside_diff, flat, piped, shown, suggested
from tests.tools.example_log import write_log

pytestmark = pytest.mark.slow

QUICK = (*SMALL_FLAGS, "--jobs", "1")
ERRORS = ("--tests", "errors", *QUICK)


def allow_only(*kinds) -> list[str]:
    return [f"--lock={kind}" for kind in lock_all_but(*kinds)]


RETRIES = (*ERRORS, *allow_only("retries"))
TWO_FIXES = ("--tests", "errors,spike", "--load", "3", *QUICK)


@pytest.fixture(autouse=True, scope="module")
def _shared_tasks():
    """Many commands search for the same fix. In this process, each task of equal searches is computed once."""
    perform, performed = FixStudy.perform, {}

    def perform_once(study, task, setup, beat):
        key = json.dumps([study.document.document(), study.plan, task])
        if key not in performed:
            performed[key] = perform(study, task, setup, beat)
        return deepcopy(performed[key])

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(FixStudy, "perform", perform_once)
        yield


@pytest.fixture
def pool(tmp_path):
    (path := tmp_path / "pool.json").write_text(json.dumps(POOL))
    return path


@pytest.fixture
def proxy(tmp_path):
    config, log = write_proxy_files(tmp_path)
    return ("--proxy-config", config, "--recording", log, "--workers", "1", "--objective", SLO)


@pytest.fixture
def no_search(monkeypatch):
    monkeypatch.setattr("simulator.python_api.fixes.run_job", lambda *_arguments: pytest.fail("the search has started"))


def read_folder(folder) -> dict[str, bytes]:
    return {file.name: file.read_bytes() for file in folder.iterdir()}


@pytest.mark.proof
def test_the_printed_command_applies_the_patch_and_the_stress_test_then_passes(proxy, tmp_path):
    before = read_folder(tmp_path)
    assert as_json("stress", *proxy, *ERRORS)["passed"] is False
    result = call("fix", *proxy, *ERRORS, "--patch", tmp_path / "my fix.patch")
    assert result.code == 0, result.err
    assert before.items() < read_folder(tmp_path).items()
    assert re.search(r"(?m)^ +\+ +proxy_next_upstream .*http_500", result.out) and "# all of it" not in result.out
    subprocess.run(re.search(r"Apply it with: (.*)", result.err)[1], shell=True, check=True, capture_output=True)
    strategy = re.search(r"--today-strategy (\w+)", result.out)[1]
    assert as_json("stress", *proxy, *ERRORS, "--today-strategy", strategy, "--first-seed", "500")["passed"] is True


def test_a_dash_prints_only_the_patch_with_the_files_own_bytes(proxy, tmp_path):
    config = tmp_path / "nginx.conf"
    config.write_bytes(config.read_bytes().replace(b"all of it", b"caf\xe9").replace(b"\n", b"\r\n"))
    process = start(["fix", *proxy, *ERRORS, "--patch", "-"], subprocess.PIPE, subprocess.PIPE)
    patch, _errors = process.communicate()
    assert process.returncode == 0 and all(line[:1] in b"#-+@ \\" for line in patch.splitlines())
    apply_patch(patch, tmp_path)
    assert b"http_500" in config.read_bytes() and b"caf\xe9\r\n" in config.read_bytes()


def test_the_patch_of_a_diagram_is_for_its_scenario_file(tmp_path):
    distviz.load_scenario("architecture-rolling-deploy").save(file := tmp_path / "shop.json")
    before = distviz.load_scenario(file).options
    files = ("--patch", tmp_path / "fix.patch", "--save-scenario", tmp_path / "fixed.json")
    piped("fix", file, "--tests", "own", "--lock", "retries", *QUICK, *files)
    apply_patch((tmp_path / "fix.patch").read_bytes(), tmp_path)
    assert distviz.load_scenario(file).options == distviz.load_scenario(tmp_path / "fixed.json").options != before


def test_no_patch_is_written_for_a_setup_that_passes(pool, tmp_path):
    result = call("fix", pool, "--tests", "none", *QUICK, "--patch", tmp_path / "fix.patch")
    assert result.code == 0 and "nothing to change, so no patch was written" in result.err
    assert not (tmp_path / "fix.patch").exists()


def test_the_exit_code_is_1_if_no_fix_passes(pool):
    result = call("fix", pool, "--tests", "none", "--objective", "p99 <= 1 ms", *QUICK, *allow_only("strategy", "servers"))
    assert result.code == 1 and "check the SLO against your service times" in flat(result.out)


@pytest.mark.proof
def test_the_exit_code_is_that_of_the_saved_fix(pool, tmp_path):
    assert call("fix", pool, *TWO_FIXES).code == 0
    saved = call("fix", pool, *TWO_FIXES, "--save-scenario", tmp_path / "fixed.json")
    assert saved.code == 1 and "Fix A comes first, because it needs no more servers." in flat(saved.out)


def test_an_alternative_is_saved_only_when_it_is_named(pool, tmp_path):
    """Under overload, a limit turns late responses into errors."""
    words = ("fix", pool, "--tests", "none", "--load", "4.8", *QUICK, *allow_only("limits", "shedding"))
    result = as_json(*words, "--save-scenario", tmp_path / "default.json")
    assert result["alternative"]["warnings"] and not result["fixes"]
    assert not (tmp_path / "default.json").exists()
    piped(*words, "--fix", "alternative", "--save-scenario", tmp_path / "chosen.json")
    assert distviz.load_scenario(tmp_path / "chosen.json").options != distviz.load_scenario(pool).options


def test_the_saved_scenario_has_the_slo_that_it_was_fixed_for(pool, tmp_path):
    piped("fix", pool, *RETRIES, "--objective", "p99 <= 2500 ms", "--save-scenario", tmp_path / "fixed.json")
    assert json.loads((tmp_path / "fixed.json").read_bytes())["objective"]["below_ms"] == 2500


def test_a_log_of_other_servers_is_doubted_beside_the_headline(proxy, tmp_path):
    (tmp_path / "pool.conf").write_text("upstream shop { server 10.0.0.1:8080; server 10.0.0.2:8080; }")
    assert as_json("fix", *proxy, "--tests", "none", *QUICK)["caveat"].startswith("The log shows 4 servers, not 2.")


def test_the_exit_code_is_1_if_the_chosen_fix_does_not_exist(pool, tmp_path):
    result = call("fix", pool, *RETRIES, "--fix", "servers", "--save-scenario", tmp_path / "fixed.json")
    assert result.code == 1 and "no fix with more servers, so no scenario was written" in result.err


def test_every_option_reaches_the_request_and_the_files_equal_those_of_python(pool, tmp_path):
    options = {"locks": ["servers"], "allow": ["no_affinity"], "load": 1.5, "first_seed": 5}
    found = distviz.fix(POOL, ["errors"], params={"errors.share": 0.5}, **options, **SMALL, jobs=1)
    flags = ("--lock", "servers", "--allow", "no-affinity", "--load", "1.5", "--first-seed", "5", "--param", "errors.share=0.5")
    printed = as_json("fix", pool, *ERRORS, *flags, "-o", tmp_path / "fix.html", "--save-scenario", tmp_path / "fixed.json")
    assert printed == found.summary and set(options) < set(printed["request"])
    assert (tmp_path / "fix.html").read_text() == found.html()
    assert json.loads((tmp_path / "fixed.json").read_text()) == found.apply().to_dict()


def test_a_permission_may_be_spelled_as_results_show_it(pool):
    result = as_json("fix", pool, "--tests", "none", *QUICK, "--allow", "no_affinity", "--allow", "short-timeouts")
    assert result["request"]["allow"] == ["no_affinity", "short_timeouts"]


def test_a_failing_stress_test_suggests_the_search_with_its_tests(pool):
    (command,) = (words for words in suggested(shown("stress", pool, "--strategies", "maglev", *ERRORS)) if words[0] == "fix")
    assert as_json(*command) == as_json("fix", pool, *ERRORS)
    assert "fix" not in [words[0] for words in suggested(shown("stress", pool, "--tests", "none", *QUICK))]


@pytest.mark.parametrize(("scenario", "is_suggested"), [("overload", True), ("calm", False), ("paxos-bug", False)])
def test_only_a_failing_load_balancer_run_suggests_the_search(scenario, is_suggested):
    assert (["fix", scenario] in suggested(shown("simulate", scenario, "--no-causes"))) == is_suggested


def test_the_report_fits_one_screen_and_its_suggested_command_saves_the_patch(proxy, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    text = shown("fix", *proxy, *ERRORS)
    assert count_lines_beside_diff(text) <= MAX_LINES
    piped(*suggested(text)[0])
    assert b"http_500" in (tmp_path / "fix-settings.patch").read_bytes()


@pytest.mark.proof
def test_ctrl_c_reports_the_best_fix_so_far_and_writes_no_patch(pool, tmp_path):
    reading, writing = pty.openpty()
    long_to_confirm = ("--tests", "errors", "--seeds", "100", "--fault-duration", "60", *allow_only("retries"))
    process = start(["fix", pool, *long_to_confirm, "--patch", tmp_path / "fix.patch"], subprocess.PIPE, writing)
    os.close(writing)
    try:
        assert b"Best so far: " in read(reading, lambda data: b"Best so far: " in data)
        os.killpg(process.pid, signal.SIGINT)
        errors, out = read(reading), process.communicate()[0].decode()
    finally:
        process.kill()
        os.close(reading)
    assert process.returncode == 130 and "the best so far, not confirmed" in out
    assert b"no patch was written" in errors and b"Traceback" not in errors and not (tmp_path / "fix.patch").exists()


@pytest.mark.parametrize("flag", ["--patch", "--output", "--save-scenario"])
@pytest.mark.parametrize("name", ["nginx.conf", "access.log", "pool.conf", "pool.json"])
@pytest.mark.parametrize("link", [os.symlink, os.link])
def test_an_input_is_never_overwritten(proxy, pool, tmp_path, no_search, flag, name, link):
    link(tmp_path / name, tmp_path / "link.json")
    before = read_folder(tmp_path)
    with pytest.raises(CommandError, match=rf"{flag} would overwrite the input .*{name}"):
        piped("fix", pool, *proxy, flag, tmp_path / "link.json", "--force")
    assert read_folder(tmp_path) == before


@pytest.mark.parametrize(
    ("words", "message"),
    [
        ((), "Specify a scenario"),
        (("paxos-duel",), "load balancer"),
        (("calm", "--lock", "timeoots"), "timeoots"),
        (("calm", "--seeds", "1"), "--seeds must be"),
        (("calm", "--patch", "fix.patch"), "--patch needs your own file"),
        (("calm", "--patch", "-", "--json"), "both need standard output"),
        (("calm", "--patch", "missing/fix.patch"), "--patch: the folder missing does not exist"),
        (("calm", "--save-scenario", "a.json", "-o", "./a.json"), "name the same file"),
        (("calm", "--output", "cells.csv"), "--output must end in"),
        (("calm", "--example", "shop"), "--example brings its own files"),
    ],
)
def test_invalid_input_is_refused_before_the_search_with_exit_code_2(words, message, no_search, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with pytest.raises(CommandError, match=message) as raised:
        piped("fix", *words)
    assert raised.value.returncode == 2 and read_folder(tmp_path) == {}


def test_a_file_that_cannot_be_patched_is_refused_before_the_search(no_search, tmp_path):
    config, _log = write_proxy_files(tmp_path)
    config.write_bytes(config.read_text().encode("utf-16"))
    with pytest.raises(CommandError, match="UTF-16") as raised:
        piped("fix", "--proxy-config", str(config), "--patch", "-")
    assert raised.value.returncode == 2


@pytest.mark.parametrize("command", ["fix", "stress", "simulate"])
def test_the_hint_for_a_misplaced_file_names_the_command_that_was_run(command, tmp_path):
    config, log = write_proxy_files(tmp_path)
    if command == "simulate":  # the others take a configuration as their argument
        with pytest.raises(CommandError, match=f"distviz {command} --proxy-config .*nginx.conf"):
            piped(command, config)
    with pytest.raises(CommandError, match=f"distviz {command} --recording .*access.log"):
        piped(command, "--proxy-config", log, "--recording", config)


def test_the_report_has_the_checks_and_says_which_fix_is_recommended_and_which_is_saved(pool, tmp_path):
    words = ("fix", pool, *TWO_FIXES, "-v", "2")
    result = as_json(*words)
    best, other = sorted(result["fixes"], key=lambda fix: fix["key"] != result["best"])
    text = flat(piped(*words, "--fix", other["key"], "--patch", tmp_path / "fix.patch"))
    assert f"{best['title']} (recommended): what to change" in text and f"{other['title']}: what to change" in text
    assert text.index(f"Apply {other['title']}, which is saved as") < text.index(f"Or save {best['title']} (recommended) as a patch")
    table = text.partition("Further checks")[2].partition("what to change")[0]
    assert result["checks"] and all(check["title"] in table for check in result["checks"])


def test_the_example_is_copied_and_its_log_is_reproduced(tmp_path):
    piped("fix", "--example", tmp_path / "shop", "--tests", "none", *QUICK)
    assert read_folder(tmp_path / "shop") == read_example()
    log = distviz.read_log(tmp_path / "shop/access.log", proxy_config=distviz.read_proxy_config(tmp_path / "shop/nginx.conf"))
    assert log.summary["calibration"]["trusted"] and log.summary["calibration"]["workers"] == 2


def test_the_example_overwrites_no_file(tmp_path):
    (tmp_path / "nginx.conf").write_text("mine")
    with pytest.raises(CommandError, match="is not the sample"):
        piped("fix", "--example", tmp_path)
    assert read_folder(tmp_path) == {"nginx.conf": b"mine"}


def test_the_example_log_is_that_of_its_script():
    assert read_example()["access.log"] == write_log()


@pytest.mark.proof
def test_the_manual_quotes_the_real_report_of_the_example(tmp_path):
    report = piped("fix", "--example", tmp_path, "-v", "2").splitlines()
    (excerpt,) = (block for block in blocks(page("guides/find-a-fix.md"), "text") if "Your setup (" in block)
    assert [line for line in excerpt.splitlines() if line not in (*report, "…")] == []
    assert any("--- a/nginx.conf" in line for line in report)
