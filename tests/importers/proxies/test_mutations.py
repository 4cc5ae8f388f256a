"""No directive is dropped without a word: changing it changes the options, or the report names it, or it cannot affect the traffic.

The corpus has one directive or key on each line. Lines that end in `# other` belong to another upstream.
"""

import re
from pathlib import Path

import pytest

from simulator.scenarios.mistake import Mistake
from tests.importers.proxies.reading import read, statuses

pytestmark = pytest.mark.slow

CORPUS = {path.name: path.read_text(encoding="utf-8").splitlines() for path in sorted(Path(__file__).with_name("corpus").iterdir())}
HARMLESS = re.compile(
    r"user|sendfile|gzip|access_log|server_name|listen 5432|keepalive_timeout 65|proxy_set_header Host|proxy_buffering|"
    r"log|daemon|acl|option (?:httplog|forwardfor)|timeout http-request|http-request set-header|nbthread|"
    r"address|name|stat_prefix|domains|prefix_rewrite|cluster_name"
)
"""The lines of the corpus that do not affect the traffic."""
NUMBER = re.compile(r"(?<![\w.:/-])(?<!zone app )[0-9]+(?![0-9.]*xx|[0-9]*\.[0-9]+\.)")
"""Not within a name or an address, and not the size of a shared memory zone."""
NEW = {".conf": "new_directive 1;", ".cfg": "new-keyword 1", ".yaml": "new_field: 1"}


def outcome(lines):
    """What a file gives, and the lines that its report calls approximated or ignored. A refusal is an outcome too."""
    try:
        setup = read("\n".join(lines), "app")
    except Mistake as mistake:
        return str(mistake), set()
    derived = setup.derive()
    return (derived.options, derived.servers), {line for line, found in statuses(setup).items() if found != {"used"}}


def replaced(lines, index, *new):
    return [*lines[:index], *new, *lines[index + 1 :]]


def directives(lines):
    """The indices of the lines that belong to the upstream and neither open nor close a block."""
    return [index for index, line in enumerate(lines) if not re.search(r"(?:[{:]|^\s*}|# other|^(?:global|defaults|\w+end \w+))$", line)]


def mutants(line):
    """The line with each of its numbers changed in turn, or without them, removed."""
    changed = [f"{line[: found.start()]}{int(found[0]) + 1}{line[found.end() :]}" for found in NUMBER.finditer(line)]
    return changed or [re.match(r"\s*(?:- )?", line)[0]]


@pytest.mark.parametrize("name", CORPUS)
def test_each_directive_changes_the_options_or_is_reported(name):
    lines = CORPUS[name]
    options, reported = outcome(lines)
    assert not isinstance(options, str), options
    silent = [
        (lines[index].strip(), mutant.strip())
        for index in directives(lines)
        if index + 1 not in reported and not HARMLESS.match(lines[index].lstrip(" -"))
        for mutant in mutants(lines[index])
        if outcome(replaced(lines, index, mutant))[0] == options
    ]
    assert silent == []


@pytest.mark.parametrize("name", CORPUS)
def test_an_unknown_directive_is_reported_wherever_it_applies(name):
    lines, silent, tried = CORPUS[name], [], 0
    for index in directives(lines):
        if lines[index].lstrip().startswith("- {"):
            continue
        indent = re.match(r"[ -]*", lines[index])[0].replace("-", " ")
        options, reported = outcome(replaced(lines, index, lines[index], indent + NEW[Path(name).suffix]))
        tried += not isinstance(options, str)
        if index + 2 not in reported and not isinstance(options, str):
            silent.append(lines[index].strip())
    assert silent == [] and tried > 10
