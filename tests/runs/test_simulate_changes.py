"""Describing a change to `simulate` in a proxy's terms, and what the output says about a fit that had to guess."""

import heapq
import io
import json
import random

import pytest
from django.core.management import call_command

from simulator.inputs.simulation_inputs import Options, read_inputs
from simulator.terminal.command import CommandError

pytestmark = pytest.mark.slow

UPSTREAM = "events {}\nhttp {\nupstream shop {\n%s}\nserver { location / { proxy_pass http://shop; } }\n}\n"


def configuration(*parameters: str) -> str:
    return UPSTREAM % "".join(f"server 10.0.0.{number}:80 {text};\n" for number, text in enumerate(parameters, 1))


def access_log(
    speeds: list[float], rate: float, least: bool = False, named: bool = True, turns: tuple[int, ...] = (), download_s: float = 0.0
) -> tuple[str, list[float]]:
    """A minute of servers with two workers each, and the latencies in ms. Every seventh client takes `download_s` on average."""
    rng, now, rows = random.Random(1), 0.0, []
    free, ends = [[0.0, 0.0] for _ in speeds], [[] for _ in speeds]
    while (now := now + rng.expovariate(rate)) < 59:
        ends = [[end for end in own if end > now] for own in ends]
        turn = turns[len(rows) % len(turns)] if turns else len(rows) % len(speeds)
        server = min(range(len(speeds)), key=lambda index: (len(ends[index]), (index - turn) % len(speeds))) if least else turn
        end = max(now, free[server][0]) + 0.1 * rng.lognormvariate(-0.18, 0.6) / speeds[server]
        heapq.heapreplace(free[server], end)
        ends[server].append(end)
        download = download_s * rng.expovariate(1) if download_s and len(rows) % 7 == 0 else 0.0
        rows.append((end + download, round(end + download - now, 3), server, end - now))
    lines = (
        f'10.1.1.1 - - [01/Mar/2026:10:{int(end) // 60:02}:{int(end) % 60:02} +0000] "GET / HTTP/1.1" 200 1 "-" "-" rt={took:.3f}'
        + f' ua="10.0.0.{server + 1}:80" urt={stay:.3f}' * named
        + "\n"
        for end, took, server, stay in sorted(rows)
    )
    return "".join(lines), sorted(1000 * row[1] for row in rows)


@pytest.fixture(autouse=True)
def files(tmp_path, monkeypatch):
    (tmp_path / "equal.conf").write_text(configuration(*[""] * 6))
    (tmp_path / "mixed.conf").write_text(configuration("weight=2", "weight=2", "weight=2", "", "backup"))
    monkeypatch.chdir(tmp_path)
    return tmp_path


def simulate(arguments: str) -> str:
    output = io.StringIO()
    call_command("simulate", *arguments.split(), stdout=output)
    return output.getvalue()


@pytest.mark.quick_rows("+2-6-lines0")
@pytest.mark.parametrize(
    ("servers", "active", "lines"),
    [
        ("+2", 6, ["+ server 192.0.2.6:80 weight=2;", "+ server 192.0.2.7:80 weight=2;"]),
        ("4", 4, []),
        ("-1", 3, ["- server 10.0.0.4:80 ;"]),
        ("2", 2, ["- server 10.0.0.3:80 weight=2;", "- server 10.0.0.4:80 ;"]),
    ],
)
def test_servers_resizes_the_whole_pool_and_leaves_the_backup(servers, active, lines):
    result = json.loads(simulate(f"--proxy-config mixed.conf --set duration_s=15 --servers {servers} --json"))
    assert sum(server["ok"] > 0 for server in result["servers"]) == active
    assert [line for line in result["changes"]["text"].splitlines() if not line.startswith("#")] == lines


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ("--proxy-config mixed.conf --servers -4", "leaves no server"),
        ("--proxy-config mixed.conf --servers many", r"5, \+2 or -1"),
        ("raft-first-election --servers 3", "load balancer"),
    ],
)
def test_an_impossible_number_of_servers_is_refused(arguments, message):
    with pytest.raises(CommandError, match=message):
        simulate(arguments)


@pytest.mark.parametrize(
    ("directive", "name"),
    [
        ("least_conn", "weighted_least_connections"),
        ("random two least_conn;", "power_of_two"),
        ("balance leastconn", "haproxy_leastconn"),
        ("random(2)", "haproxy_random"),
        ("LEAST_REQUEST", "least_request"),
        ("random", "random"),
        ("round_robin", "round_robin"),
    ],
)
def test_a_strategy_can_be_named_by_its_directive(directive, name):
    assert read_inputs(Options(preset="nginx", pairs=[f"strategy.name={directive}"])).document.options.strategy.name == name


@pytest.mark.proof
def test_lines_that_give_another_strategy_are_a_warning():
    def warnings(strategy):
        return json.loads(simulate(f"--proxy-config mixed.conf --set duration_s=15 --set strategy.name={strategy} --json"))["warnings"]

    assert not any("lines to change" in warning for warning in warnings("least_conn"))
    inexact = warnings("round_robin")[-1]
    assert "do not give exactly the simulated setup" in inexact and "ignores the weights" in inexact


@pytest.mark.proof
def test_a_slow_server_splits_the_pool_and_the_output_shows_it(files):
    log, latencies = access_log([1, 1, 0.5, 1, 1, 1], 50)
    (files / "access.log").write_text(log)
    one_group = simulate("--proxy-config equal.conf --recording access.log --workers 2 --set servers.0.count=5")
    assert "servers in total: 9 (servers.0: count 5," in one_group and "now 9 in total" in one_group and "\nhint: " not in one_group
    whole = simulate("--proxy-config equal.conf --recording access.log --servers 5")
    assert "servers in total: 5 (" in whole and "only one group" not in whole and "\n- server 10.0.0.6:80" in whole
    assert "which is number 3 of 6." in whole and "\nhint: To describe the setup that wrote the log, add --workers N" in whole
    p99 = latencies[-(len(latencies) // 100) - 1]
    assert f"\nprediction.logged.p99_ms: {p99:.0f}\n" in whole


@pytest.mark.proof
def test_a_contradicted_strategy_is_not_called_missing(files):
    (files / "access.log").write_text(access_log([1] * 6, 95, least=True)[0])
    text = simulate("--proxy-config equal.conf --recording access.log --workers 2")
    assert "It looks like least connections" in text and "was not given" not in text
    assert "does not look like" not in simulate("--recording access.log --workers 2 --today-strategy least_conn")


@pytest.mark.proof
def test_only_what_was_guessed_is_asked_for(files):
    (files / "access.log").write_text(access_log([1] * 6, 90, named=False)[0])
    configured, alone = simulate("--proxy-config equal.conf --recording access.log"), simulate("--recording access.log")
    assert "workers per server was guessed" in configured and "add the proxy configuration" not in configured
    assert "does not confirm the setup" in configured and "only roughly" not in configured
    assert "The verdicts on capacity are about that setup" in alone and "--today N" in alone and "--today N" not in configured


@pytest.mark.proof
def test_slow_clients_are_part_of_the_prediction(files):
    log, latencies = access_log([1] * 6, 70, download_s=0.5)
    (files / "access.log").write_text(log)
    result = json.loads(simulate("--proxy-config equal.conf --recording access.log --workers 2 --json"))
    p99 = latencies[-len(latencies) // 100]
    assert result["prediction"]["p99_ms"]["value"] == pytest.approx(p99, rel=0.1) and result["latency_ms"]["p99"] < p99 / 2
    assert any(warning.startswith("Slow clients add") for warning in result["warnings"])


@pytest.mark.proof
def test_host_names_are_paired_with_addresses_by_weight(files):
    (files / "names.conf").write_text(UPSTREAM % "server big.internal weight=2;\nserver a.internal;\nserver b.internal;\n")
    (files / "access.log").write_text(access_log([1, 1, 2], 55, turns=(2, 0, 1, 2))[0])
    groups = read_inputs(Options(proxy_config="names.conf", recording="access.log", workers=2)).document.options.servers
    assert [(group.count, group.weight or 1, round(group.speed)) for group in groups] == [(1, 2, 2), (2, 1, 1)]
    text = simulate("--proxy-config names.conf --recording access.log --workers 2 --servers -1")
    assert "They were paired by weight" in text and "Check that these are the servers you mean" in text
