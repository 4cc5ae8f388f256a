"""The example notebooks run, and their outputs show what their text claims."""

import html
import re

import nbformat
import pytest

from tests.python_api.example_notebooks import EXAMPLES, executed
from tests.web.html_files import content_of


def stage_of(output: dict[str, str]) -> dict:
    return content_of(html.unescape(re.search(r'srcdoc="([^"]*)"', output["text/html"])[1]))["languages"]["en"]


def test_examples_are_stored_without_outputs():
    notebooks = {file.stem: nbformat.read(file, as_version=4) for file in EXAMPLES.glob("*.ipynb")}
    assert set(notebooks) == {"load_balancing", "custom_protocol"}
    for notebook in notebooks.values():
        nbformat.validate(notebook)
        assert not any(cell.get("outputs") or cell.get("execution_count") for cell in notebook.cells)


@pytest.mark.proof
def test_load_balancing_notebook():
    outputs = executed("load_balancing")
    text = {cell: output["text/plain"] for cell, output in outputs.items()}
    assert "does not keep up: the queue at server-9 grows" in text["simulate"]
    assert stage_of(outputs["simulate"])["page_data"]["runs"][0]["title"] == "Round robin with one slow server"
    medians = {name: float(median) for name, median in re.findall(r"(server-\d) +\d+ +([\d.]+)", text["tables"])}
    assert medians.pop("server-9") > 10 * max(medians.values())
    assert [run["lane_title"] for run in stage_of(outputs["compare"])["page_data"]["runs"]] == ["round_robin", "least_connections"]
    assert "Peak EWMA" in text["experiment"].splitlines()[0]
    assert "<svg" in outputs["experiment"]["text/html"]
    assert "3,600 requests" in text["log"]
    p99_ms = [float(value) for value in re.search(r"^p99 +ms +(.*)$", text["replay"], re.MULTILINE)[1].replace(",", "").split()]
    assert p99_ms[0] > p99_ms[1] > p99_ms[2]


@pytest.mark.soak
def test_custom_protocol_notebook():
    outputs = executed("custom_protocol")
    text = {cell: output["text/plain"] for cell, output in outputs.items()}
    assert "No invariant violated" in text["healthy"]
    seed = int(re.search(r"Failing seed (\d+), at ", text["hunt"])[1])
    assert re.search(r"Minimal fault schedule of seed \d+: [1-4] of", text["hunt"])
    shown = stage_of(outputs["stage"])
    [run] = shown["page_data"]["runs"]
    assert (run["seed"], run["summary"]["breaches"][0]["property"]) == (seed, "no_lost_update")
    assert any(why["broken_rule"] and why["broken_rule"]["node"] == "storage-0" for why in shown["explanations"][0].values())
    assert text["check"].startswith("The history violates linearizability.")
    assert "No invariant was violated in 200 seeds." in text["fix"].partition("\n")[0]
    assert text["fixed-check"].startswith("The history satisfies linearizability")
