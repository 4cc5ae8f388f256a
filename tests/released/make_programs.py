"""Adds the user programs to a small copy, and records their output."""

import json
import shutil
from pathlib import Path

from tests.released import user_programs
from tests.released.release import HERE

PROGRAMS = HERE / "programs"
TEST = "distviz maelstrom test -w broadcast --bin programs/raw_node.py --node-count 2 --time-limit 1 --rate 10 --recovery-time 1 --seed 3"


def recorded_runs(scratch: Path) -> dict[str, dict]:
    """The run.json that `distviz maelstrom test` writes, in virtual and in real time."""
    found = {}
    for name, options in (("program-deterministic", ["--deterministic"]), ("program-real-time", [])):
        user_programs.run([*TEST.split(), *options, "--store", str(scratch / name)], HERE, scratch)
        found[name] = json.loads(next((scratch / name).rglob("run.json")).read_bytes())
    return found


def write(folder: Path, scratch: Path) -> None:
    """The programs read the other files of the copy, so this comes last."""
    expected = shutil.copytree(PROGRAMS, folder / "programs") / "expected"
    (expected / "commands").mkdir(parents=True)
    user_programs.run(["distviz", "maelstrom", "new", "kit"], folder, scratch)
    for name in ("python_api", "python_extensions", "python_fix"):
        (expected / f"{name}.json").write_text(json.dumps(user_programs.python_api(folder, scratch, name)), encoding="utf-8")
    codes, outputs = user_programs.commands(folder, scratch, (PROGRAMS / "commands.sh").read_text(encoding="utf-8"))
    (expected / "commands.txt").write_text(codes, encoding="utf-8")
    for name, text in outputs.items():
        (expected / "commands" / name).write_text(text, encoding="utf-8")
