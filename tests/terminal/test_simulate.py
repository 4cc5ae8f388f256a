"""`simulate` on a terminal shows what --json has, on any screen, and a pipe gets the released output."""

import json
import lzma
from io import StringIO
from pathlib import Path

import pytest
from django.core.management import call_command
from rich.cells import cell_len

from simulator.scenarios.files import BUILTIN
from tests.own_folder import example
from tests.terminal.processes import run
from tests.terminal.screens import as_json, figure, flat, piped, raw, row, shown, suggested, value

LOG = Path(__file__).parent.parent / "validation/recorded/b-nginx-today.log.xz"
SCENARIOS = (
    "calm",
    "architecture-shop-checkout",
    "edge-everyday",
    "federated-first-rounds",
    "mapreduce-word-count",
    "multi-paxos-steady",
    "paxos-bug",
    "raft-first-election",
    "log-first-records",
    "store-cut-consistent",
    "resize-modulo",
    "commit-one-transaction",
)
NGINX = """http {
upstream app {
    server 10.0.0.1:80;
    server 10.0.0.2:80;
    keepalive 16;
}
server { listen 80; location / { proxy_pass http://app; } } }
"""


def scenario_file(folder: Path, **fields) -> Path:
    path = folder / "scenario.json"
    path.write_text(json.dumps({"format": "distviz-scenario/1", "system": "paxos", "duration_s": 2} | fields), encoding="utf-8")
    return path


def test_the_examples_cover_every_system():
    assert {next(BUILTIN.glob(f"*/{key}.json")).parent for key in SCENARIOS} == {path for path in BUILTIN.iterdir() if path.is_dir()}


@pytest.mark.quick_rows("edge-everyday", "mapreduce-word-count", "paxos-bug", "commit-one-transaction")
@pytest.mark.soak_except(
    "edge-everyday", "mapreduce-word-count", "paxos-bug", "commit-one-transaction", "calm", "log-first-records", "raft-first-election"
)
@pytest.mark.parametrize("key", SCENARIOS)
def test_figures_match_the_json_and_fit_a_narrow_terminal(key):
    summary, text = as_json("simulate", key), shown("simulate", key)
    assert flat(text)[2:].startswith(summary["report"]["headline"])
    assert summary["digest"] in text and f"{summary['events']:,} events" in text
    succeeded = summary["ok"] if "ok" in summary else summary["operations"]["ok"]
    if key.startswith("log-"):  # the report counts writes, and the summary also the consumers' polls
        assert 0 < value(figure(text, "Succeeded")) < succeeded
    elif succeeded:
        assert figure(text, "Succeeded") == f"{succeeded:,}"
        assert value(figure(text, "p99 latency")) == pytest.approx(summary["latency_ms"]["p99"], rel=0.005)
    for metric in summary.get("metrics", ()):
        if metric["value"] is None:
            assert f"  {metric['title']} ." not in text
        elif metric["unit"] in ("", "ms", "s", "share"):
            cell = figure(text, metric["title"])
            assert value(cell) == pytest.approx(metric["value"] * (1000 if metric["unit"] == "s" else 1), rel=0.005, abs=0.0005)
    narrow = shown("simulate", key, columns=60)
    assert max(cell_len(line) for line in narrow.splitlines() if "distviz " not in line) <= 60
    assert not set(text.replace(summary["digest"], "").split()) - set(narrow.split()) - {"." * count for count in range(200)}


def test_a_violation_comes_first_with_its_sentence_and_time():
    first = min(as_json("simulate", "raft-figure-8-broken")["breaches"], key=lambda one: one["at_ns"])
    text = shown("simulate", "raft-figure-8-broken")
    headline = flat(text).partition("”.")[0]
    assert headline.startswith("✗ An invariant") and f"violated at {first['at_ns'] / 1e9:.2f} s: “Leader completeness" in headline
    assert first["template"].format(**first["values"]) in flat(text)
    assert ["simulate", "raft-figure-8-broken", "--open"] in suggested(text)
    repeated, _label, assumptions = flat(shown("simulate", "raft-figure-8-broken", "--no-causes", LINES="24")).rpartition(" Assumptions: ")
    assert repeated.endswith(f"{headline}”.") and assumptions.startswith("A planted bug")


@pytest.mark.proof
def test_an_overload_has_no_latencies():
    servers, text = as_json("simulate", "one-slow-server")["servers"], shown("simulate", "one-slow-server")
    assert flat(text).startswith("✗ The system does not keep up") and "Assumptions: A slow server." in flat(text)
    assert figure(text, "p99 latency") == "keeps rising"
    assert [value(cell) for cell in row(text, "server-9")] == pytest.approx(
        [servers[9][name] for name in ("sent", "ok", "failed", "utilisation", "mean_queue", "max_queue")], rel=0.005
    )


@pytest.mark.proof
def test_everything_about_a_log_and_a_configuration_is_shown(tmp_path):
    (tmp_path / "access.log").write_bytes(b"".join(lzma.decompress(LOG.read_bytes()).splitlines(True)[:600]) + b"no request\n")
    (tmp_path / "nginx.conf").write_text(NGINX)
    words = ("simulate", "--recording", tmp_path / "access.log", "--proxy-config", tmp_path / "nginx.conf", "--servers", "6")
    summary, text = as_json(*words), shown(*words, columns=300)
    prediction = summary["prediction"]
    sentences = [
        *summary["warnings"],
        prediction["sentence"],
        *prediction["notes"],
        summary["validation"]["sentence"],
        summary["recording"]["work"],
        summary["recording"]["calibration"]["sentence"],
        *summary["changes"]["text"].splitlines(),
        *(one[name] for one in summary["proxy_config"]["directives"] for name in ("directive", "note")),
        *(line.partition(": ")[2][1:] for line in piped(*words).splitlines() if line.startswith(("setup:", "hint:"))),
    ]
    assert len(sentences) > 20 and [one for one in sentences if flat(one) not in flat(text)] == []
    assert value(row(text.split("█ Prediction")[1], "p99")[0]) == pytest.approx(prediction["p99_ms"]["value"], rel=0.005)
    assert figure(text, "Rejected rows") == "1"


def test_refused_actions_are_reported(tmp_path):
    crash = {"kind": "crash", "target": "acceptor-0"}
    text = shown("simulate", scenario_file(tmp_path, actions=[crash | {"at_ns": 10**8}, crash | {"at_ns": 15 * 10**8}]))
    assert "The action crash at 1.5 s was skipped" in text
    assert "skipped" not in shown("simulate", scenario_file(tmp_path, actions=[crash | {"at_ns": 10**8}]))


def test_a_title_stays_text(tmp_path):
    text = raw("simulate", scenario_file(tmp_path, title="[red]a[/red] :smile: \x1b]0;b\x07\x9b2J \u202e 中"), NO_COLOR="1")
    assert r"[red]a[/red] :smile: \x1b]0;b\x07\x9b2J \u202e 中" in text
    assert text.replace("\n", "").isprintable()


def test_colours_can_be_turned_off_without_losing_anything():
    words = ("simulate", "raft-figure-8-broken")
    assert "\x1b[" in raw(*words)
    assert raw(*words, NO_COLOR="1") == raw(*words, TERM="dumb") == raw(*words, "--no-color") == shown(*words)


@pytest.mark.parametrize("encoding", ["ascii", "latin-1", "cp437"])
def test_other_encodings_get_replacements(tmp_path, encoding):
    text = shown("simulate", scenario_file(tmp_path, title="p99 ≤ 1 中"), encoding=encoding)
    assert text.encode(encoding) and "+ A value was chosen" in text and ("p99 <= 1 ?" in text or "p99 ≤ 1 ?" in text)


@pytest.mark.proof_rows("words1")
@pytest.mark.parametrize("words", [("paxos-duel",), ("one-slow-server", "--preset", "nginx"), ("paxos-duel", "--json")])
def test_only_json_is_the_same_on_a_terminal_and_in_a_pipe(words):
    released = StringIO()
    call_command("simulate", *words, stdout=released)
    assert (raw("simulate", *words) == released.getvalue()) == ("--json" in words)


@pytest.mark.proof
def test_a_custom_system_has_the_same_report(tmp_path):
    (tmp_path / "token_ring.py").write_text(example("add-a-system.md"))
    result = run("simulate", "token-ring", "--systems", tmp_path, terminal=True)
    assert result.code == 0 and "✓ No invariant violated" in result.out and f"--systems {tmp_path} --open" in result.out
