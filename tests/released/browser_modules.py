"""Calls browser modules that need no page. Deno, which the linter installs, runs them."""

import json
import os
import subprocess
from tempfile import TemporaryDirectory

from deno import find_deno_bin

from tests.released.release import HERE

MODULES = HERE.parents[1] / "static" / "distviz"
SITE = "https://site.example/lab/en/work.html"


def evaluate(modules: list[str], body: str, given=None, url: str = SITE):
    """What the function `body` returns at `url`, with empty storage. It sees `given`, and each module under its file's name."""
    imports = [f"import * as {name.rpartition('/')[2]} from {json.dumps((MODULES / f'{name}.js').as_uri())};" for name in modules]
    script = "\n".join([*imports, f"console.log(JSON.stringify(await (async (given) => {{{body}}})({json.dumps(given)})));"])
    with TemporaryDirectory() as cache:
        environment = os.environ | {"DENO_DIR": cache, "DENO_NO_UPDATE_CHECK": "1"}
        command = [find_deno_bin(), "run", "--no-remote", "--allow-read", "--allow-env", f"--location={url}", "-"]
        return json.loads(subprocess.check_output(command, cwd=cache, env=environment, input=script.encode()))
