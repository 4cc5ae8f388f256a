"""The settings outside a Go program's folder that change what it builds to."""

import os
import re
import shutil
import subprocess
from pathlib import Path

_FLAGS = ("GOFLAGS", "GOEXPERIMENT", "GOWASM")
"""Empty by default, so any value is the user's, from the environment or from `go env -w`."""
_VARIABLES = ("GOFIPS140", "GOTOOLCHAIN", "GOWORK", "GO111MODULE", "GOENV")
"""Go reports a default for these, so only the environment shows a choice. Download settings are left out: they may hold passwords."""
_TAGS = re.compile(r"""(?:^|\s)(?:--?tags=(\S*)|'--?tags=([^']*)'|"--?tags=([^"]*)")""")


def read_build_settings(package: Path) -> dict[str, str]:
    """The environment variables that repeat the build of `package` in another shell."""
    settings = {name: os.environ.get(name, "") for name in (*_FLAGS, *_VARIABLES)}
    if go := shutil.which("go"):
        command, folder = [os.path.abspath(go), "env", *_FLAGS], package if package.is_dir() else package.parent
        environment = os.environ | {"GOOS": "wasip1", "GOARCH": "wasm"}
        done = subprocess.run(command, cwd=folder, env=environment, capture_output=True, encoding="utf-8", errors="replace", check=False)
        settings |= {name: value for name, value in zip(_FLAGS, done.stdout.splitlines(), strict=False) if not settings[name]}
    if settings["GO111MODULE"] in ("off", "auto"):  # without modules, imports are looked up there
        settings["GOPATH"] = os.environ.get("GOPATH", "")
    return {name: value for name, value in settings.items() if value}


def add_tag(tag: str, goflags: str) -> str:
    """A -tags flag with `tag` and those of GOFLAGS, which a flag on the command line would replace."""
    given = ["".join(groups) for groups in _TAGS.findall(goflags)]
    return "-tags=" + ",".join([*"".join(given[-1:]).replace(",", " ").split(), tag])
