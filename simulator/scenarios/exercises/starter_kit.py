"""Writes a starter kit: an adapter, a starter node and an example, and for Python the exercises. The files of `kit/` are data."""

from pathlib import Path

from simulator.scenarios.exercises.kit_steps import STEPS, Step
from simulator.scenarios.exercises.library import exercises

KIT = Path(__file__).parent / "kit"
LANGUAGES = ("python", "javascript", "go", "rust")
BUILD = {"go": "go build -o bin/ ./...", "rust": "rustc -O starter.rs && rustc -O broadcast.rs"}
"""The shell command that builds a kit in its folder, for the compiled languages."""
PROGRAM = {"python": "./{}.py", "javascript": "./{}.mjs", "go": "bin/{}", "rust": "./{}"}
"""The path of the built program "starter" or "broadcast", relative to the kit's folder."""

_SOURCE_SUFFIXES = (".py", ".mjs", ".go", ".mod", ".rs")
_PYTHON_ADAPTER = "distviz_node.py"
_GO_README = """# Your own node

Edit `starter/main.go`; its comments say what to build next. The broadcast example shows retries.

```sh
distviz maelstrom test -w echo --go starter --node-count 1 --time-limit 5
distviz maelstrom test -w broadcast --go broadcast --node-count 5 --time-limit 20 --nemesis partition
distviz maelstrom hunt -w broadcast --go broadcast --seeds 10
```

`--go` builds the folder as WebAssembly and runs it in virtual time, so every run repeats exactly. Ordinary Go is allowed:
goroutines, channels, timers, maps and `math/rand`. You can use Maelstrom's Go library instead of the package `node`.
It needs Go 1.21 or later and the Python package `wasmtime`; the first test says how to install that.

## Native builds

Under `--go`, goroutines never run in parallel, so data races stay hidden. Look for them in real time:

```sh
go build -race -o bin/ ./...
GORACE=halt_on_error=1 distviz maelstrom test -w broadcast --bin bin/broadcast --time-limit 5 --rate 100
```

A native build also runs under Maelstrom, and with `--deterministic` if it keeps to the rules at the top of `node/node.go`.
"""


def write_kit(folder: Path, language: str) -> list[Path]:
    """Write a kit and return its files. Scripts are executable.

    Raises ValueError for an unknown language, and FileExistsError, before anything is written, if one of the paths is taken.
    """
    files = {folder / name: text for name, text in kit_files(language).items()}
    for file in files:
        for path in (file, *file.parents):
            if (path.exists() or path.is_symlink()) and (path == file or not path.is_dir()):
                raise FileExistsError(f"{path} already exists. Choose a new folder.")
    for file, text in files.items():
        file.parent.mkdir(parents=True, exist_ok=True)
        with file.open("x", encoding="utf-8", newline="\n") as stream:
            stream.write(text)
        if text.startswith("#!/"):
            mode = file.stat().st_mode
            file.chmod(mode | (mode & 0o444) >> 2)  # executable for all who may read it
    return list(files)


def kit_files(language: str) -> dict[str, str]:
    """The texts of a kit by relative path."""
    if language not in LANGUAGES:
        raise ValueError(f"There is no kit for {language!r}. Choose one of {', '.join(LANGUAGES)}.")
    root = KIT / language
    files = {
        file.relative_to(root).as_posix(): file.read_text(encoding="utf-8")
        for file in sorted(root.rglob("*"))
        if file.suffix in _SOURCE_SUFFIXES
    }
    if language == "python":
        for step in STEPS:
            solution = files[f"solutions/{step.name}.py"] = files[step.source or f"solutions/{step.name}.py"]
            files[f"bugs/{step.name}.py"] = _planted(step, solution)
        # Python looks for imports in the script's own folder.
        files |= {f"{folder}/{_PYTHON_ADAPTER}": files[_PYTHON_ADAPTER] for folder in ("solutions", "bugs")}
        files["solutions/README.md"] = "# The planted bugs\n" + "".join(
            f"\n## {exercise.step.name}\n\n{exercise.page.question.explanation.en}\n" for exercise in exercises().values()
        )
    return files | {"README.md": _GO_README if language == "go" else _readme(language)}


def _planted(step: Step, solution: str) -> str:
    assert solution.count(step.old) == 1, f"the replacement of {step.name} does not match its solution exactly once"
    return solution.replace(step.old, step.new)


def _readme(language: str) -> str:
    starter, example = (PROGRAM[language].format(name) for name in ("starter", "broadcast"))
    commands = [
        *([BUILD[language]] if language in BUILD else []),
        f"distviz maelstrom test -w echo --bin {starter} --node-count 1 --time-limit 5 --deterministic",
        f"distviz maelstrom test -w broadcast --bin {example} --node-count 5 --time-limit 20 --nemesis partition --deterministic",
    ]
    text = (
        "# Your own node\n\nEdit the starter node; its comments say what to build next. The broadcast example shows retries.\n"
        "Without `--deterministic` the same programs run in real time, and they also run under Maelstrom.\n\n" + _shell(commands)
    )
    if language == "rust":
        text += "\nA program with threads or Tokio cannot run as WebAssembly. For virtual time, port it to the adapter.\n"
    if language == "python":
        text += (
            "\n## Find the bug\n\nEach node in `bugs/` has one planted bug, which its command below exposes. Add `--open` to see "
            "the run.\n`solutions/` has the correct nodes, and its README explains the bugs.\n\n"
        )
        text += _shell([exercise.bug_command() for exercise in exercises().values()])
    return text


def _shell(commands: list[str]) -> str:
    return "```sh\n" + "".join(f"{command}\n" for command in commands) + "```\n"
