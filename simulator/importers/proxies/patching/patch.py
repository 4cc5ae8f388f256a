"""The patch that gives a proxy's file the options of a fix. It is read back before it is handed out."""

import posixpath
import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.importers.diagram.common import shortened
from simulator.importers.proxies.envoy.patching import change_data
from simulator.importers.proxies.patching import lines
from simulator.importers.proxies.patching.text import Source, make_relative, write_diff
from simulator.importers.proxies.patching.tree import Tree
from simulator.importers.proxies.plan import Plan
from simulator.importers.proxies.products import PRODUCTS, Configuration
from simulator.importers.proxies.read_back import import_again, origin_of, plan_patch
from simulator.importers.proxies.scenario import config_of
from simulator.importers.proxies.setup import MAIN, ProxySetup, parse_files
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.systems.load_balancer.config import Config

Files = dict[str, bytes]

_OTHER_FILE = N_(
    "This is not the configuration that the scenario was imported from, or its settings have changed since. "
    "Use that file and the same upstream, or import this one and search again."
)
_UNVERIFIED = N_("distviz cannot patch this file so that it gives exactly the simulated setup. Make the listed changes by hand.")
_STYLES = {"nginx": lines.NGINX, "haproxy": lines.HAPROXY, "caddy": lines.CADDY, "traefik": lines.YAML}
_DUMP_HEADER = re.compile(rb"^# configuration file (.+):[ \t]*\r?\n", re.M)
_OTHERS_COMPARED, _OTHERS_NAMED = 100, 5


class Patch(NamedTuple):
    """encoding: that of the main file. notes: what only the file shows, such as other upstreams that change too."""

    diff: bytes
    encoding: str
    notes: list[Phrase]


def make_patch(document: ScenarioDocument, config: Mapping[str, object], setup: ProxySetup, name: str) -> Patch:
    """The patch towards `config`, a result of `read_back`. name: the main file's path in the diff. Raises Mistake."""
    _check_origin(document, setup)
    wanted, encoding = config_of(config), Source(setup.files[MAIN]).encoding
    plan, _goal = plan_patch(document, wanted, setup)
    is_dump = any(original.file not in setup.files for original in setup.selection.originals)
    before = _split_dump(setup.files[MAIN]) if is_dump else setup.files
    after = before | dict(_edit(setup, plan, before))
    notes = _verify(document, wanted, setup, {MAIN: _join_dump(after)} if is_dump else after)
    changed = [path for path in before if after[path] != before[path]]
    if not changed:
        raise Mistake("file", N_("This fix changes nothing in the proxy's configuration, so there is no patch."))
    if is_dump:
        folder = posixpath.commonpath([posixpath.dirname(posixpath.join("/", path)) for path in (next(iter(before)), *changed)])
        names = [posixpath.relpath(posixpath.join("/", path), folder) for path in changed]
        notes.append(Phrase(N_("This patch is for the files that nginx -T printed. Apply it in {folder}."), folder=folder))
    else:
        names = [_name_file(path, setup, make_relative(name)) for path in changed]
    return Patch(b"".join(write_diff(own, before[path], after[path]) for path, own in zip(changed, names, strict=True)), encoding, notes)


def _check_origin(document: ScenarioDocument, setup: ProxySetup) -> None:
    """Line numbers may differ, as they do after a comment was added."""
    origin = origin_of(document)
    stored, read = ([(each.scope, each.words) for each in directives] for directives in (origin.directives, setup.selection.directives))
    if (origin.product, stored) != (setup.product, read):
        raise Mistake("file", _OTHER_FILE)


def _edit(setup: ProxySetup, plan: Plan, files: Files) -> Iterator[tuple[str, bytes]]:
    if setup.product == "envoy":
        source = Source(files[MAIN])
        tree = Tree(source.text)
        documents = tree.load()
        change_data(documents, plan)
        yield MAIN, source.apply(tree.rewrite(documents))
        return
    edits = list(dict.fromkeys(PRODUCTS[setup.product].edits(plan)))
    is_toml = any(step.directive.words[-1] == "toml" for step in plan.find("http", "tcp"))
    for path in dict.fromkeys(edit.file for edit in edits):
        source, own = Source(files[path]), [edit for edit in edits if edit.file == path]
        yield path, source.apply(lines.find_splices(source.text, own, lines.TOML if is_toml else _STYLES[setup.product]))


def _split_dump(content: bytes) -> Files:
    """nginx -T prints a line end after each file."""
    _, *parts = _DUMP_HEADER.split(re.sub(rb"(?m)^nginx: .*\n", b"", content))
    return {path.decode("utf-8", "replace"): re.sub(rb"\r?\n\Z", b"", text) for path, text in zip(parts[0::2], parts[1::2], strict=True)}


def _join_dump(files: Files) -> bytes:
    return b"".join(b"# configuration file %s:\n%s\n" % (path.encode(), content) for path, content in files.items())


def _name_file(path: str, setup: ProxySetup, main: str) -> str:
    """An included file is named from the main file's folder. `patch` does not follow links, such as those in sites-enabled."""
    if path == MAIN or setup.include_root is None:
        return main
    root, target = setup.include_root.resolve(), Path(path).resolve()
    relative = target.relative_to(root) if target.is_relative_to(root) else Path(path).relative_to(posixpath.abspath(setup.include_root))
    return posixpath.join(posixpath.dirname(main), relative.as_posix())


def _verify(document: ScenarioDocument, wanted: Config, setup: ProxySetup, files: Files) -> list[Phrase]:
    """Raises Mistake unless the files give `wanted`. The result names the other upstreams that change too."""
    _, old = parse_files(dict(setup.files), setup.include_root)
    with suppress(Mistake):
        _, new = parse_files(dict(files), setup.include_root)
        renamed = [name for name in new.names() if name not in old.names()]  # some upstreams are named after their addresses
        for name in (name for name in (*renamed, setup.upstream) if name in new.names()):
            with suppress(Mistake):
                derived = ProxySetup(setup.product, new.select(name)).derive(wanted.sources.population)
                if import_again(document, wanted, derived) == wanted:
                    return _compare_others(setup, old, new)
    raise Mistake("file", _UNVERIFIED)


def _compare_others(setup: ProxySetup, old: Configuration, new: Configuration) -> list[Phrase]:
    changed = []
    for name in [name for name in old.names() if name != setup.upstream and name in new.names()][:_OTHERS_COMPARED]:
        with suppress(Mistake):  # it cannot be read, with or without the patch
            before, after = (ProxySetup(setup.product, each.select(name)).derive() for each in (old, new))
            changed += [shortened(name)] * ((before.options, before.servers) != (after.options, after.servers))
    names = ", ".join(changed[:_OTHERS_NAMED]) + (", …" if changed[_OTHERS_NAMED:] else "")
    sentence = N_("Other upstreams share the changed lines and change too, which was not simulated: {names}.")
    return [Phrase(sentence, names=names)] if changed else []
