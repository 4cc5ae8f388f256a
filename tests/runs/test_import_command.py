"""`import` writes a scenario file that runs, and each command names the right one for a file of another kind."""

import json
import re
from pathlib import Path

import pytest

from simulator.terminal.command import CommandError
from tests.importers.kubernetes.written import SHOP
from tests.runs.import_inputs import FILES, command

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def files(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("k8s").mkdir()
    for name, text in FILES.items():
        Path(name).write_text(text, encoding="utf-8")


def parts(arguments):
    return {part["name"]: part for part in json.loads(command(f"import {arguments}")[0])["config"]["parts"]}


@pytest.mark.proof
@pytest.mark.parametrize("name", ["compose.yaml", "shop.yaml", "otlp.json"])
def test_the_scenario_file_runs_without_a_database(name):
    report, errors = command(f"import {name} -o out.json")
    assert "guessed" in report and "distviz simulate out.json\n" in report and not errors
    assert report.endswith("distviz ask out.json\n")
    assert json.loads(command("simulate out.json --json")[0])["stable"]


def test_the_report_names_guesses_and_omissions_beside_the_json():
    _document, report = command("import compose.yaml")
    rows = {line.split()[0]: " ".join(line.split()[1:]) for line in report.splitlines() if line}
    assert rows["web"] == "service 1 x 2 CPU cores, times and calls db" and rows["db"] == "database 1 x 4 CPU times"
    assert "env_file" in report


def test_the_report_on_traces_has_their_calibration():
    lines = command("import zipkin.json")[1].splitlines()
    assert lines[-3].startswith("calibration: few. ") and lines[-1].split()[-8:-3] == ["30", "0.9", "ms", "0.9", "ms"]


def test_an_existing_file_is_replaced_only_with_force():
    with pytest.raises(CommandError, match="--force"):
        command("import compose.yaml -o more.yaml")
    assert Path("more.yaml").read_text(encoding="utf-8") == FILES["more.yaml"]
    command("import compose.yaml -o more.yaml --force")
    assert json.loads(Path("more.yaml").read_bytes())["system"] == "architecture"


def test_a_folder_or_several_files_are_read_together():
    assert parts("k8s") == parts(" ".join(f"k8s/{at}.yml" for at in range(len(SHOP)))) == parts("shop.yaml")
    assert parts("compose.yaml more.yaml")["web"]["instances"] == 3
    assert set(parts("otlp.json jaeger.json")) == {"clients", "shop"}


@pytest.mark.parametrize(("options", "cores"), [("--cores 8", (8, 4)), ("--cores 8 --cores DB=1", (8, 1))])
def test_options_replace_guesses(options, cores):
    found = parts(f"compose.yaml --rate 150 {options}")
    assert (found["web"]["cores"], found["db"]["cores"]) == cores and found["clients"]["arrivals"]["rate_per_s"] == 150
    assert not {"cores", "arrivals"} & {option for part in found.values() for option in part.get("guessed", ())}


@pytest.mark.parametrize("flags", ["--threads 7 --pools 3", "--threads 2 --threads shop=7 --pool shop->postgresql=3"])
def test_threads_and_pools_are_stated_for_traces(flags):
    document, report = command(f"import queries.json {flags}")
    config = json.loads(document)["config"]
    assert config["parts"][1]["threads"] == 7 and [link["pool_size"] for link in config["links"] if "pool_size" in link] == [3]
    assert limits(report)["shop"] == ["7, given", "unknown, at least 1", "postgresql: 3, given"]


def test_a_file_of_comments_among_manifests_changes_nothing():
    assert parts("shop.yaml empty.yaml") == parts("shop.yaml")


def limits(report):
    """The cells of the table of limits, by component."""
    rows = [re.split(r" {2,}", line) for line in report.partition("limits per instance")[2].partition("\n\n")[0].splitlines()]
    return {name: cells for name, *cells in rows[1:]}


def test_the_report_has_the_lower_bounds_of_unknown_limits():
    assert limits(command("import queries.json")[1])["shop"] == ["unknown, at least 1"] * 2 + ["postgresql: unknown, at least 1"]


@pytest.mark.parametrize("name", ["compose.yaml", "shop.yaml", "otlp.json"])
def test_imported_clients_do_not_propagate_their_deadline(name):
    assert parts(name)["clients"]["propagates_deadline"] is False


def test_the_sampling_rate_scales_the_load_of_traces():
    whole, sampled = (parts(f"otlp.json --sampling-rate {rate}")["clients"]["arrivals"]["rate_per_s"] for rate in ("1", "10%"))
    assert sampled == pytest.approx(10 * whole)


@pytest.mark.parametrize(
    ("line", "message"),
    [
        *(
            (f"simulate --recording {name}", f"distviz import {name}")
            for name in ("otlp.json", "jaeger.json", "zipkin.json", "shop.yaml", "k8s")
        ),
        ("import requests.csv", "simulate --recording requests.csv"),
        ("import nginx.conf", "--proxy-config nginx.conf"),
        ("import missing.yaml", "missing.yaml: No such file"),
        ("import compose.yaml shop.yaml", "must all be"),
        ("import compose.yaml --cores shop=2", "--cores: .*no component called shop"),
        ("import compose.yaml --cores 0", "--cores: "),
        ("import compose.yaml --rate nan", "--rate: "),
        ("import compose.yaml --sampling-rate 0.1", "only to traces"),
        ("import compose.yaml --threads 4", "--threads applies only to traces"),
        ("import shop.yaml --pool 4", "--pools applies only to traces"),
        ("import queries.json --threads 0", "--threads: Threads must be"),
        ("import queries.json --threads sohp=2", "--threads: .*no service called sohp"),
        ("import queries.json --pools postgresql->shop=2", "--pools: .*shop->postgresql"),
        ("import otlp.json --rate 5", "--sampling-rate"),
    ],
)
def test_an_error_names_the_right_way(line, message):
    with pytest.raises(CommandError, match=message):
        command(line)
