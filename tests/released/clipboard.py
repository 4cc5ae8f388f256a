"""Calls the workbench's copy and paste functions. They need no page, so Deno, which the linter installs, runs them."""

import json
import os
import subprocess
from tempfile import TemporaryDirectory

from deno import find_deno_bin

from tests.released.release import HERE

MODULE = HERE.parents[1] / "static" / "distviz" / "systems" / "architecture" / "editor" / "clipboard.js"


def copied(scenario: dict) -> str:
    """The text on the clipboard after all components of a scenario were copied."""
    config = scenario["config"]
    diagram = {"parts": config["parts"], "links": config["links"], "positions": scenario["positions"]}
    return _evaluate(f"copied({json.dumps(diagram)}, {json.dumps([part['name'] for part in config['parts']])})")


def pasted(text: str) -> dict | None:
    """{diagram, names} after `text` was pasted into an empty diagram; None if it is ignored."""
    return _evaluate(f"pasted({{parts: [], links: [], actions: [], positions: {{}}}}, {json.dumps(text)}, (parts) => parts)")


def _evaluate(call: str):
    script = f"import * as clipboard from {json.dumps(MODULE.as_uri())}; console.log(JSON.stringify(clipboard.{call}));"
    with TemporaryDirectory() as cache:
        environment = os.environ | {"DENO_DIR": cache, "DENO_NO_UPDATE_CHECK": "1"}
        return json.loads(subprocess.check_output([find_deno_bin(), "eval", "--no-remote", script], cwd=cache, env=environment))
