"""Builds a Go program for WASI, without writing into its folder."""

import logging
import os
import re
import shutil
import subprocess
from contextlib import suppress
from hashlib import sha256
from itertools import islice
from pathlib import Path
from tempfile import TemporaryDirectory

from simulator.parts.jit.wasm import cache
from simulator.programs.command import WASM_MAGIC, ProgramError
from simulator.programs.wasi.go_overlay import REJECTED, write_overlay
from simulator.programs.wasi.go_settings import add_tag, read_build_settings

OLDEST = (1, 21)
INSTALL = "Install Go 1.21 or later: https://go.dev/dl/"
NO_ADDITIONS = (
    "Warning: distviz could not add preemption to this release of Go. Polling loops and signal.Notify will end the test, "
    "and os.Getpid is the same on all nodes."
)
TARGET = {"GOOS": "wasip1", "GOARCH": "wasm", "CGO_ENABLED": "0"}
REPRODUCIBLE = ("-trimpath", "-buildvcs=false")
"""The same source gives the same module in another folder, and after a commit."""
SANDBOX_TAG, NEEDS_SANDBOX_TAG = "appengine", re.compile(r"undefined: .*is\w*terminal", re.I)
"""Logging libraries from before WASI, such as logrus 1.9.3, cannot detect a terminal there. This conventional tag leaves that out."""
MAX_LINES, MAX_SEARCHED, MAX_SUGGESTED = 30, 2000, 8


def build(path: Path) -> bytes:
    """The module for the folder of a main package, or for a single file. Raises ProgramError."""
    sources = _sources(path)
    if not (found := shutil.which("go")):
        raise ProgramError(f"--go: there is no go command on the PATH. {INSTALL}")
    go, folder = os.path.abspath(found), sources[0].parent
    goroot, downloads, module_file = _settings(go, folder)
    is_package = path.is_dir() and module_file != os.devnull
    targets = ["."] if is_package else [f"./{source.name}" for source in sources]
    with TemporaryDirectory(prefix="distviz-go-") as name:
        temporary, variables = Path(name), TARGET
        if downloads and Path(goroot).is_relative_to(downloads):  # Go takes no overlay for a downloaded toolchain under that path
            (temporary / "go").symlink_to(goroot)
            go, goroot = f"{goroot}/bin/go", str(temporary / "go")
            variables = TARGET | {"GOROOT": goroot, "GOTOOLCHAIN": "local"}
        output, overlay = temporary / "node.wasm", write_overlay(Path(goroot), temporary)
        key = f"go-{sha256(bytes(path.resolve())).hexdigest()}"
        if previous := cache.read(key):  # Go does not link again if its output is up to date
            output.write_bytes(previous)
        command, additions = [go, "build", *REPRODUCIBLE, "-o", str(output)], [f"-overlay={overlay}"] if overlay else []
        while (done := _run([*command, *additions, *targets], folder, variables)).returncode:
            if additions and REJECTED.search(done.stderr):
                additions = []
            elif not command[-1].startswith("-tags=") and NEEDS_SANDBOX_TAG.search(done.stderr):
                command.append(add_tag(SANDBOX_TAG, read_build_settings(path).get("GOFLAGS", "")))
            else:
                raise ProgramError(f"--go: {path} does not build with GOOS=wasip1 GOARCH=wasm:\n{_quoted(done.stderr)}")
        if not (content := output.read_bytes()).startswith(WASM_MAGIC):
            raise _no_main(path)
        if not additions:
            logging.getLogger(__name__).warning(NO_ADDITIONS)
        if content != previous:
            cache.write(key, content)
        return content


def _sources(path: Path) -> list[Path]:
    if not os.path.exists(path):
        raise ProgramError(f"--go: {path} does not exist.")
    if not path.is_dir() and path.suffix != ".go":
        raise ProgramError(f"--go: {path} is not a folder. Name the folder of the main package, or use --bin for a program that is built.")
    sources = sorted(path.glob("[!._]*.go")) if path.is_dir() else [path]
    sources = [source for source in sources if not source.name.endswith("_test.go")]
    if not any(map(_is_main, sources)):
        raise _no_main(path)
    return sources


def _settings(go: str, folder: Path) -> list[str]:
    """Asked in `folder`, because its go.mod can select another toolchain."""
    done = _run([go, "env", "GOVERSION", "GOROOT", "GOMODCACHE", "GOMOD"], folder, {})
    version, *settings = done.stdout.splitlines() or [""]
    if done.returncode or len(settings) != 3:
        raise ProgramError(f"--go: go env failed in {folder}:\n{_quoted(done.stderr)}")
    release = re.search(r"go(\d+)\.(\d+)", version)
    if not version or (release and tuple(map(int, release.groups())) < OLDEST):
        raise ProgramError(f"--go: {version or 'this release of Go'} cannot build for WASI. {INSTALL}")
    return settings


def _run(command: list[str], folder: Path, variables: dict[str, str]) -> subprocess.CompletedProcess[str]:
    environment = os.environ | variables
    return subprocess.run(command, cwd=folder, env=environment, capture_output=True, encoding="utf-8", errors="replace", check=False)


def _is_main(source: Path) -> bool:
    with suppress(OSError):
        return source.is_file() and bool(re.search(rb"\bpackage\s+main\b", source.read_bytes()))
    return False


def _no_main(path: Path) -> ProgramError:
    below = islice((source for depth in (1, 2, 3) for source in path.glob("[!.]*/" * depth + "*.go")), MAX_SEARCHED)
    folders = sorted({str(source.parent) for source in below if _is_main(source)})
    listed = ", ".join(folders[:MAX_SUGGESTED] + ["..."] * (len(folders) > MAX_SUGGESTED))
    advice = f"These folders have one: {listed}" if folders else "Name the folder that has func main."
    return ProgramError(f"--go: {path} has no main package. {advice}")


def _quoted(output: str) -> str:
    return "\n".join([line for line in output.splitlines() if not line.startswith(("# ", "go: downloading "))][:MAX_LINES])
