"""What got better or worse, the lines that are responsible, and what is not simulated."""

import pytest

from simulator.judges.objective import Objective
from simulator.reports.model import Severity
from simulator.scenarios.mistake import Mistake
from simulator.studies.edit.cells import compute_cell
from simulator.studies.edit.changes import find_change
from simulator.studies.edit.comparison import Comparison
from simulator.studies.edit.verdict.result import describe_comparison
from simulator.studies.fix.search.evidence import Score
from tests.studies import pool_files
from tests.studies.edit.comparing import SHOP, compare, find_cell, list_lines, make_version, read_base, write_log

pytestmark = pytest.mark.slow

OBJECTIVE = Objective(percentile=0.99, below_ms=1000.0, failure_share=0.01)
LEAST_CONN = SHOP.replace("upstream shop {", "upstream shop {\n    least_conn;")
SHORT = SHOP.replace("10s", "100ms")


def score(*harmed, failed=0):
    counted = [10_000] * len(harmed)
    return Score({"counted": counted, "harmed": list(harmed), "failed": failed, "passes": sum(harmed) <= sum(counted) / 100})


@pytest.mark.parametrize(
    ("base", "edited", "direction"),
    [
        (score(0, 0, 0), score(300, 310, 290), "worse"),
        (score(300, 310, 290), score(0, 0, 0), "better"),
        (score(95, 99, 97), score(103, 101, 105), None),
        (score(5000, 5010, 4990), score(5150, 5160, 5140), None),
        (score(900, 1000, 1100), score(1500, 700, 1400), None),
        (score(0, 0, 0), score(0, 0, 6000), "worse"),
        (score(500, 510, 490), score(500, 510, 490, failed=1500), "worse"),
        (score(900, 910, 890), score(300, 310, 290, failed=900), "better"),
    ],
    ids=["rise", "fall", "at the SLO", "small part", "noise", "one collapse", "errors for late", "fewer but errors"],
)
def test_only_a_clear_difference_is_a_change(base, edited, direction):
    change = find_change(base, edited, OBJECTIVE, is_usual=False)
    assert (change and change.direction) == direction


def test_a_gain_does_not_hide_a_loss():
    result = compare(SHOP, LEAST_CONN, tests=["hang", "errors"])
    assert [cell.change for cell in result.rows[0].cells] == ["better", "worse"]
    assert (result.is_regression, result.focus) == (True, ("pool-1", "errors"))
    assert list_lines(result) == list_lines(result, "better") == [("main.conf", 2)]


def test_an_improvement_is_no_regression():
    result = compare(SHOP, SHOP.replace("5s", "200ms"), tests=["unreachable"])
    assert (result.is_regression, result.severity, list_lines(result, "better")) == (False, Severity.OK, [("main.conf", 10)])


def test_a_limit_that_only_open_streams_reach_is_a_regression():
    result = compare(SHOP, SHOP.replace("max_fails=0", "max_fails=0 max_conns=20"), tests=["none"])
    assert find_cell(result, "none").change == ""
    assert "streams" in [finding.test for finding in result.findings if finding.is_check and finding.change == "worse"]
    assert result.is_regression


def test_only_the_responsible_line_of_a_large_edit_is_named():
    edited = SHORT.replace("5s;", "4s;\n        proxy_set_header Host $host;").replace("listen 80;", "listen 80;  # HTTP\n    gzip on;")
    result = compare(SHOP, edited.replace("    ", "\t"), tests=["none"])
    assert [[place.line for place in finding.lines] for finding in result.findings if finding.test == "none"] == [[13]]
    assert [place.line for part in result.unsimulated for place in part.lines] == [8, 12]


def test_a_line_is_found_in_a_file_that_was_also_reformatted():
    joined = SHOP.replace(";\n        ", "; ")
    assert list_lines(compare(joined, SHORT, tests=["none"])) == [("main.conf", 11)]


def test_a_removed_line_is_named_by_the_one_before_it():
    result = compare(LEAST_CONN, SHOP, tests=["hang"])
    (place,) = result.findings[0].lines
    assert (place.line, place.text, place.is_removed) == (1, "least_conn;", True)


def test_lines_that_are_each_enough_are_named_together():
    result = compare(SHOP, SHOP.replace(" max_fails=0", " down"), tests=["none"])
    assert list_lines(result) == [("main.conf", line) for line in (2, 3, 4)]


def test_many_changed_servers_do_not_share_the_blame():
    base = SHOP.replace("upstream shop {", "upstream shop {" + "".join(f"\n    server 10.0.2.{host}:80 max_fails=0;" for host in range(9)))
    edited = base.replace("max_fails=0", "max_fails=0 weight=2").replace("10s", "100ms")
    assert list_lines(compare(base, edited, tests=["none"], traffic={"rate_per_s": 20})) == [("main.conf", 20)]


def test_a_renaming_is_not_blamed():
    assert list_lines(compare(SHOP, SHORT.replace("shop", "web"), tests=["none"])) == [("main.conf", 11)]


def test_a_line_of_an_included_file_has_its_path():
    main = "events {}\nhttp {\n    include sites/*.conf;\n}\n"
    files = [{"nginx.conf": main, "sites/shop.example.com.conf": text} for text in (SHOP, SHORT)]
    assert list_lines(compare(*files, tests=["none"])) == [("sites/shop.example.com.conf", 11)]


def test_each_pool_is_blamed_on_its_own_lines():
    edited = pool_files.HAPROXY.replace("    server c 10.0.1.3:80\n", "").replace("backend api\n", "backend api\n    timeout server 50ms\n")
    result = compare(pool_files.HAPROXY, edited, tests=["errors"])
    blamed = {finding.pool: [place.text for place in finding.lines] for finding in result.findings if finding.test == "errors"}
    assert blamed == {"pool-1": ["server c 10.0.1.3:80"], "pool-2": ["timeout server 50ms"]}


def test_comments_and_formatting_run_nothing():
    baseline = read_base(SHOP, tests=["errors"])
    first = Comparison(baseline, baseline.version, {})
    first.outcomes.update({cell.key: compute_cell(cell) for cell in next(first.list_stages())})
    comparison = Comparison(
        baseline, make_version("# shop\n" + SHOP.replace(";\n    ", ";  # x\n\n\t").replace(" {\n", "{")), first.outcomes
    )
    assert not any(comparison.list_stages(has_preview=True))
    result = describe_comparison(comparison)
    assert (result.changed, result.unsimulated, result.is_regression, result.severity) == ((), (), False, Severity.OK)


@pytest.mark.parametrize(
    ("old", "new"),
    [("listen 80;", "listen 80;\n    client_max_body_size 1k;"), ("listen 80;", "listen 80;\n    location /search { return 404; }")],
    ids=["directive", "route"],
)
def test_an_edit_that_is_not_simulated_gets_no_verdict(old, new):
    result = compare(SHOP, SHOP.replace(old, new), write_log(), tests=["none"])
    assert (result.severity, result.is_regression) == (Severity.WARNING if "search" in new else Severity.UNDECIDED, False)
    assert [place.line for part in result.unsimulated for place in part.lines] == [8]
    assert len(result.unsimulated) == 1 + ("search" in new)


def test_a_pool_that_loses_its_route_is_not_passed_over():
    result = compare(pool_files.NGINX, pool_files.NGINX.replace("http://admin", "http://shop"), tests=["none"])
    assert [row.title for row in result.rows] == ["shop"]
    assert "admin" in result.unsimulated[0].text


def test_a_preview_is_marked_and_has_no_verdict():
    comparison = Comparison(read_base(SHOP, tests=["none"]), make_version(SHORT), {})
    (cell,) = next(comparison.list_stages(has_preview=True))
    comparison.outcomes[cell.key] = compute_cell(cell)
    result = describe_comparison(comparison)
    assert (len(cell.seeds), find_cell(result, "none").is_provisional, result.is_regression, result.headline) == (1, True, None, "")


@pytest.mark.parametrize(
    ("base", "old", "new"),
    [
        (pool_files.HAPROXY, "default_backend shop", "default_backend shpo"),
        (pool_files.HAPROXY.replace("use_backend", "# use_backend"), "default_backend shop", ""),
        (pool_files.TRAEFIK, "service: shop", "service: shpo"),
        (SHOP, "proxy_pass http://shop;", "return 503;"),
    ],
    ids=["haproxy", "only route", "traefik", "nginx"],
)
def test_a_pool_that_no_route_leads_to_any_more_is_refused(base, old, new):
    with pytest.raises(Mistake, match="shop"):
        compare(base, base.replace(old, new), tests=["none"])


def test_a_pool_that_is_retired_with_its_route_is_no_error():
    edited = pool_files.HAPROXY.partition("backend api\n    balance")[0].replace("use_backend", "# use_backend")
    result = compare(pool_files.HAPROXY, edited, tests=["none"])
    assert (result.severity, result.is_regression, result.unsimulated[0].risk) == (Severity.WARNING, False, "unrouted")


def test_a_value_that_cannot_be_read_decides_the_headline():
    result = compare(pool_files.HAPROXY, pool_files.HAPROXY.replace("roundrobin", "leastcon"), tests=["none"])
    assert (result.severity, result.unsimulated[0].risk) == (Severity.WARNING, "invalid")


def test_a_short_timeout_is_not_taken_for_lateness():
    result = compare(
        SHOP, SHORT.replace("100ms;", "100ms; proxy_next_upstream off;"), tests=["none"], traffic={"workers": 100, "rate_per_s": 20}
    )
    assert "timeout" in find_cell(result, "none").cause
