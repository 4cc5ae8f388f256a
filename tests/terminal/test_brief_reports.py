"""The short form of `stress` and `fix` fits one screen, and -v 2 has what it leaves out."""

import re

import pytest

from simulator.terminal.brief_report import MAX_LINES
from simulator.terminal.example_files import read_example
from tests.studies.pool_files import NGINX
from tests.terminal.screens import as_json, count_lines_beside_diff, flat, piped, row, shown, suggested

pytestmark = pytest.mark.slow

QUICK = ("--seeds", "2", "--fault-duration", "15", "--jobs", "1")


@pytest.fixture
def sample(tmp_path):
    for name, content in read_example().items():
        (tmp_path / name).write_bytes(content)
    return "--proxy-config", tmp_path / "nginx.conf", "--recording", tmp_path / "access.log"


@pytest.fixture
def pools(tmp_path):
    (tmp_path / "nginx.conf").write_text(NGINX)
    return "--proxy-config", tmp_path / "nginx.conf"


@pytest.mark.parametrize(("has_log", "screen"), [(True, shown), (False, piped)])
def test_a_stress_test_of_one_pool_fits(sample, has_log, screen):
    assert len(screen("stress", *sample[: 4 if has_log else 2], *QUICK).strip().splitlines()) <= MAX_LINES


@pytest.mark.soak
@pytest.mark.parametrize("has_log", [True, False])
def test_a_fix_for_all_tests_fits_apart_from_its_diff(sample, has_log):
    assert count_lines_beside_diff(shown("fix", *sample[: 4 if has_log else 2], *QUICK)) <= MAX_LINES


def test_verbosity_2_has_every_warning_and_cause(sample):
    words = ("stress", *sample[:2], "--tests", "none,hang,errors", *QUICK)
    report, text = as_json(*words)["report"], flat(piped(*words, "-v", "2"))
    causes = [finding["title"] for finding in report["findings"]]
    assert report["warnings"] and causes and all(sentence in text for sentence in (*report["warnings"], *causes))


def test_each_pool_has_a_row_and_the_suggested_command_compares_its_strategies(pools):
    text = shown("stress", *pools, "--tests", "none,crash", *QUICK)
    assert [row(text, name)[0] for name in ("shop (3 servers)", "admin (2 servers)")] == ["2 of 2", "1 of 2"]
    assert re.search(r"\bold\b", text)
    narrowed = next(command for command in suggested(text) if "--upstream" in command)
    assert as_json(*narrowed)["subject"] == "strategies"


def test_verbosity_2_lists_each_pools_servers_and_routes(tmp_path):
    routes = "location / { proxy_pass http://shop; } location /export/ { proxy_pass http://shop; proxy_read_timeout 7s; }"
    (tmp_path / "nginx.conf").write_text(f"upstream shop {{ server web1.test; server web2.test; }} server {{ {routes} }}")
    text = piped("stress", "--proxy-config", tmp_path / "nginx.conf", "--tests", "none", "-v", "2", *QUICK)
    assert re.search(r"shop: web1.test .*web2.test\n +/: .*\n +/export/: .* 7 s\n", text)
