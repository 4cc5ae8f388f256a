"""Calls the workbench's copy and paste functions."""

import json

from tests.released.browser_modules import evaluate


def copied(scenario: dict) -> str:
    """The text on the clipboard after all components of a scenario were copied."""
    config = scenario["config"]
    diagram = {"parts": config["parts"], "links": config["links"], "positions": scenario["positions"]}
    return _evaluate(f"copied({json.dumps(diagram)}, {json.dumps([part['name'] for part in config['parts']])})")


def pasted(text: str) -> dict | None:
    """{diagram, names} after `text` was pasted into an empty diagram; None if it is ignored."""
    return _evaluate(f"pasted({{parts: [], links: [], actions: [], positions: {{}}}}, {json.dumps(text)}, (parts) => parts)")


def _evaluate(call: str):
    return evaluate(["systems/architecture/editor/clipboard"], f"return clipboard.{call};")
