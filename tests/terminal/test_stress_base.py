"""`stress --base`, `distviz.stress_edit`, and the recipes of their guide."""

import json
import os
import re
import shutil
import subprocess
import sys
from io import BytesIO, StringIO, TextIOWrapper
from pathlib import Path

import pytest
from django.core.management import call_command

import distviz
from simulator.python_api import edit_runner
from simulator.terminal.command import CommandError
from simulator.terminal.edit_command import REFUSED
from simulator.terminal.management.commands.stress import Command
from tests.importers.proxies.nginx_folder import MAIN, SITES, write_files
from tests.studies.edit.comparing import SHOP, write_log
from tests.studies.edit.sarif_files import read_results
from tests.terminal.processes import ROOT

pytestmark = pytest.mark.slow

HARMFUL = SHOP.replace("10s;", "100ms;")
QUICK = "--tests none,crash --seeds 3 --fault-duration 15 --jobs 1"
BOTH = "--proxy-config new.conf --base old.conf"


@pytest.fixture(autouse=True)
def _files(tmp_path, monkeypatch):
    monkeypatch.chdir(write_files(tmp_path, {"old.conf": SHOP, "new.conf": HARMFUL, "broken.conf": SHOP + "}"}))
    Path("access.csv").write_bytes(write_log())


def call(line, *words):
    """The exit code, and the output or the error."""
    out = StringIO()
    try:
        call_command("stress", *QUICK.split(), *line.split(), *words, stdout=out, stderr=StringIO())
    except CommandError as error:
        return error.returncode, str(error)
    except SystemExit as stop:
        return stop.code, out.getvalue()
    return 0, out.getvalue()


def read_json(line, *words):
    return json.loads(call(line, "--json", *words)[1])


def test_a_regression_exits_with_1_and_quotes_its_line():
    code, text = call(BOTH, "-o", "a.md", "-o", "a.sarif", "-o", "a.json")
    assert code == 1 and "new.conf:11  + proxy_read_timeout 100ms;" in text and len(text.splitlines()) <= 25
    assert json.loads(Path("a.json").read_text())["is_regression"] is True
    assert read_results(Path("a.sarif").read_text()) == [("regression", "error", "new.conf", 11)]
    assert "proxy_read_timeout 100ms;" in Path("a.md").read_text()


@pytest.mark.parametrize(
    ("base", "edited"), [(HARMFUL, SHOP), (HARMFUL, HARMFUL), (SHOP, SHOP.replace("listen 80;", "listen 80; gzip on;"))]
)
def test_anything_else_exits_with_0(base, edited):
    write_files(Path.cwd(), {"old.conf": base, "new.conf": edited})
    assert call(BOTH)[0] == 0


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("--proxy-config broken.conf --base old.conf", "In the edited configuration: Line 14"),
        ("--proxy-config new.conf --base broken.conf", "In the base: Line 14"),
        ("--proxy-config new.conf --base absent.conf", "absent.conf"),
        ("--proxy-config - --base -", "standard input"),
        ("--base old.conf", "--proxy-config"),
        (f"{BOTH} --upstream other", "In the base: "),
        (f"{BOTH} --recording old.conf", "not a request log"),
        (f"{BOTH} --recording access.csv --rate 5", "workers"),
        (f"{BOTH} --workers 0", "--workers must"),
        (f"{BOTH} --service-time -1", "--service-time must"),
        (f"{BOTH} --seeds 1", "--seeds must"),
        (f"{BOTH} --tests sloow", "sloow"),
        (f"{BOTH} --param slow.factor=2", "slow.factor"),
        (f"{BOTH} --mapping {{}}", "--recording"),
        (f"{BOTH} -o a.html", ".sarif"),
        (f"{BOTH} --today 0", "--today cannot"),
        (f"{BOTH} --server http://127.0.0.1:1", "--server cannot"),
        (f"calm {BOTH}", "A scenario cannot"),
    ],
)
def test_invalid_input_exits_with_2(line, message):
    code, text = call(line)
    assert code == 2 and message in text, text


def test_every_option_is_used_or_refused():
    used = "proxy_config base recording mapping upstream workers rate service_time objective tests param load fault_duration seeds"
    used += " propagation startup on_sigterm"
    general = "first_seed jobs output force json verbosity settings pythonpath traceback no_color force_color"
    assert set(vars(Command().create_parser("distviz", "stress").parse_args([]))) == {*used.split(), *general.split(), *REFUSED}


def test_absurd_work_is_refused_before_any_run(monkeypatch):
    monkeypatch.setattr(edit_runner, "open_comparison", None)
    code, text = call(f"{BOTH} --rate 10000 --workers 1 --service-time 1000 --load 1000 --fault-duration 600")
    assert code == 2 and "requests" in text, text


def test_an_internal_error_is_no_regression(monkeypatch):
    monkeypatch.setattr(edit_runner, "open_comparison", None)
    assert call(BOTH)[0] == 3


def test_the_log_is_read_again_for_a_new_hash():
    Path("new.conf").write_text(SHOP.replace("upstream shop {", "upstream shop { hash $remote_addr;"))
    assert read_json(f"{BOTH} --recording access.csv")["stage"] == "done"


def test_the_conditions_reach_the_result():
    result = read_json(f"{BOTH} --rate 20 --service-time 50 --workers 3 --load 2 --param crash.servers=2", "--objective", "p99 <= 400 ms")
    assert [each["value"] for each in result["inputs"]] == [20, 50, 3]
    assert (result["rows"][0]["slo"]["objective"]["below_ms"], result["tests"][1]["params"][0]["value"]) == (400, 2)
    assert "40/s" in result["rows"][0]["note"]


def test_either_version_can_come_from_standard_input(monkeypatch):
    expected = read_json(BOTH)["rows"]
    for line, text in (("--proxy-config new.conf --base -", SHOP), ("--proxy-config - --base old.conf", HARMFUL)):
        monkeypatch.setattr(sys, "stdin", TextIOWrapper(BytesIO(text.encode())))
        assert read_json(line)["rows"] == expected


def test_the_base_can_be_a_pipe():
    reading, writing = os.pipe()
    with open(writing, "w") as pipe:
        pipe.write(SHOP)
    with open(reading):
        assert read_json(f"--proxy-config new.conf --base /dev/fd/{reading}") == read_json(BOTH)


def test_sarif_names_the_target_of_a_link_and_a_shared_include_is_reported():
    files = {"nginx.conf": MAIN, **SITES, "sites-available/my shop": SITES["sites-enabled/shop"]}
    files["sites-enabled/shop"] = Path("../sites-available/my shop")
    write_files(Path("old").absolute(), files)
    edited = files["sites-available/my shop"].replace("include snippets/proxy.conf", "proxy_read_timeout 100ms")
    write_files(Path("etc/nginx").absolute(), files | {"sites-available/my shop": edited, "old.conf": MAIN})
    assert call("--proxy-config etc/nginx/nginx.conf --base old -o a.sarif")[0] == 1
    assert read_results(Path("a.sarif").read_text())[0] == ("regression", "error", "etc/nginx/sites-available/my%20shop", 4)
    assert "sites-enabled/shop" in read_json("--proxy-config etc/nginx/nginx.conf --base etc/nginx/old.conf")["warnings"][0]


def test_python_gives_the_json_of_the_command_on_any_number_of_cores():
    found = distviz.stress_edit("new.conf", Path("old.conf"), ["none", "crash"], log="access.csv", seeds=3, fault_s=15, jobs=2)
    assert found.summary == read_json(f"{BOTH} --recording access.csv")
    assert (list(found.cells["change"]), found.findings["line"][0]) == (["worse", "worse"], 11)
    assert found.verdict in repr(found) and "<table" in found._repr_html_()
    with pytest.raises(distviz.InvariantViolation):
        found.assert_ok()
    with pytest.raises(distviz.DistvizError) as caught:
        distviz.stress_edit("new.conf", "broken.conf")
    assert caught.value.field == "base"


@pytest.mark.proof
@pytest.mark.soak_except("1-nginx/conf.d/shop.conf")
@pytest.mark.parametrize(("number", "path"), [(0, "nginx.conf"), (1, "nginx/conf.d/shop.conf")])
def test_the_recipes_of_the_guide(number, path):
    recipe = re.findall(r"```sh\n(.*?)```", (ROOT / "docs/guides/pull-requests.md").read_text(), re.S)[number]
    example = ROOT / "simulator/terminal/example"
    sample = (example / "nginx.conf").read_text()
    head, body = sample.split("http {")
    folder = {"nginx/nginx.conf": head + "http { include /etc/nginx/conf.d/*.conf; }", path: body.rstrip().removesuffix("}")}
    write_files(Path.cwd(), folder if number else {path: sample})
    shutil.copy(example / "access.log.gz", ".")
    commit = "git init -q; git add .; git -c user.name=a -c user.email=a@example.com commit -qm base; git branch origin/main"
    environment = os.environ | {"PYTHONPATH": str(ROOT), "GIT_CONFIG_GLOBAL": os.devnull, "TMPDIR": str(Path.cwd())}
    subprocess.run(["bash", "-ec", commit], env=environment, check=True)

    def run():
        script = f'distviz() {{ "{sys.executable}" -m distviz "$@"; }}\n{recipe}'
        return subprocess.run(["bash", "-ec", script], env=environment, check=False).returncode, read_results(
            Path("distviz.sarif").read_text()
        )

    assert run() == (0, [])
    Path(path).write_text(text := Path(path).read_text().replace("proxy_read_timeout 30s", "proxy_read_timeout 100ms"))
    assert run() == (1, [("regression", "error", path, text[: text.index("100ms")].count("\n") + 1)])
    assert "proxy_read_timeout 100ms;" in Path("comment.md").read_text()
