"""Unique-ids nodes that use relative paths. Each is valid only if it sees the files that its author expects."""

from pathlib import Path
from typing import NamedTuple

from tests.maelstrom.hosting import program

SETUP = """
count = 0
def read(name):
    return open(name).read() if os.path.exists(name) else ""
def write(name, text):
    with open(name, "a") as file:
        file.write(text)
"""
HANDLER = """
if kind == "generate":
    count += 1
    try:
        {statement}
        reply(id=[me, count])
    except Exception as error:
        print(error, file=sys.stderr)
        reply(id="duplicate")
else:
    reply()
"""
OPTIONS = "-w unique-ids --bin ./node --node-count 2 --time-limit 0.5 --rate 40 --recovery-time 0"


class Case(NamedTuple):
    """`statement` runs for each request. `files` are in the user's directory."""

    statement: str
    files: dict[str, str]

    def write(self, folder: Path) -> None:
        program(folder, HANDLER.format(statement=self.statement), SETUP)
        for name, text in self.files.items():
            (folder / name).parent.mkdir(exist_ok=True)
            (folder / name).write_text(text)


CONFIG = "assert read('node.ini') == 'on'"
STATE = "write('state', 'x'); assert read('state') == 'x' * count"

OF_0_3 = {
    "optional-config": Case(CONFIG, {"node.ini": "on"}),
    "caught-error": Case("open('field.txt')", {"field.txt": ""}),
    "computed-name": Case("assert read(f'conf/{me}') == me", {"conf/n0": "n0", "conf/n1": "n1"}),
    "pattern": Case("assert any(name.endswith('.ini') for name in os.listdir())", {"node.ini": ""}),
    "config-and-old-log": Case(f"write('debug.log', me); {CONFIG}", {"node.ini": "on", "debug.log": "old"}),
    "output-folder": Case("write(f'logs/{me}', 'x')", {"logs/README": ""}),
    "large-input": Case("assert read('data/7') == '7'", {f"data/{number}": str(number) for number in range(250)}),
}
OF_0_4 = {
    "state": Case(STATE, {}),
    "stale-state": Case(STATE, {"state": "old"}),
    "large-stale-state": Case(STATE, {"state": "x" * 5_000_000}),
    "written-once": Case("read('id') or write('id', me); assert read('id') == me", {"id": "n0"}),
    "written-late": Case("assert 'old' not in read('snapshot'); count > 3 and write('snapshot', 'x')", {"snapshot": "old"}),
    "stale-folder": Case("os.makedirs('wal', exist_ok=True); assert not os.listdir('wal')", {"wal/1": "old"}),
    "exclusive": Case("open(str(count), 'x')", {"1": "old"}),
    "name-of-a-folder": Case(STATE, {"state/README": ""}),
    "listing": Case("write(str(count), ''); assert len(os.listdir()) == count", {"notes": ""}),
    "deleting": Case("[*map(os.remove, os.listdir())]; write('a', '')", {"notes": "mine"}),
}
OF_BOTH = {
    "config-and-state": Case(f"{STATE}; {CONFIG}", {"node.ini": "on", "state": "old"}),
    "config-enables-state": Case(f"{CONFIG}; {STATE}", {"node.ini": "on", "state": "old"}),
}
CASES = OF_0_3 | OF_0_4 | OF_BOTH
