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
    """`statement` runs for each request. `files` are in the user's directory, and the nodes change their copies of `changed`."""

    statement: str
    files: dict[str, str]
    changed: tuple[str, ...] = ()

    def write(self, folder: Path) -> None:
        program(folder, HANDLER.format(statement=self.statement), SETUP)
        for name, text in self.files.items():
            (folder / name).parent.mkdir(exist_ok=True)
            (folder / name).write_text(text)


CONFIG = "assert read('node.ini') == 'on'"
STATE = "write('state', 'x'); assert read('state') == 'x' * count"

CASES = {
    "optional-config": Case(CONFIG, {"node.ini": "on"}),
    "computed-name": Case("assert read(f'conf/{me}') == me", {"conf/n0": "n0", "conf/n1": "n1"}),
    "hidden-folder": Case("assert read('.config/node') == 'on'", {".config/node": "on"}),
    "pattern": Case("assert any(name.endswith('.ini') for name in os.listdir())", {"node.ini": ""}),
    "sibling-module": Case("import store.keys", {"store/keys.py": ""}),
    "many-files": Case("assert read('data/7') == '7'", {f"data/{number}": str(number) for number in range(250)}),
    "large-file": Case("assert os.path.getsize('data') == 5_000_000", {"data": "x" * 5_000_000}),
    "state": Case(f"{STATE}; {CONFIG}", {"node.ini": "on"}),
    "empty-file": Case(STATE, {"state": ""}, ("state",)),
    "overwriting": Case("open('words'); open('notes', 'w').write(me)", {"words": "", "notes": "mine"}, ("notes",)),
    "appending": Case("write('log', 'x'); assert read('log') == 'old' + 'x' * count", {"log": "old"}, ("log",)),
    "renaming": Case("count > 1 or os.replace('a', 'b'); assert read('b') == 'a'", {"a": "a", "b": "b"}, ("a", "b")),
    "deleting": Case("count > 1 or __import__('shutil').rmtree('data')", {"data/a": "mine"}, ("data", "data/a")),
    "adding-to-a-folder": Case("open(f'wal/{count}', 'x')", {"wal/old": ""}, ("wal",)),
    "beside-the-script": Case("write(os.path.dirname(os.path.realpath(__file__)) + '/notes', me)", {"notes": "mine"}, ("notes",)),
}
