"""Reads the versions of a configuration that a patch passes through. Each is checked several times, also by the next pool's patcher."""

import re
from collections.abc import Sequence
from contextlib import suppress
from functools import lru_cache

from simulator.importers.proxies.patching.quoting import list_private_words, list_words
from simulator.importers.proxies.patching.text import Files
from simulator.importers.proxies.products import Configuration
from simulator.importers.proxies.selection import Original
from simulator.importers.proxies.setup import MAIN, ProxySetup, parse_files
from simulator.scenarios.mistake import Mistake

_DUMP_HEADER = re.compile(rb"^# configuration file (.+):[ \t]*\r?\n", re.M)
_VERSIONS_KEPT = 4
_OTHERS_COMPARED = 50


class Versions:
    """What the patchers of one patch have read. setup: any pool of the user's files.

    originals: those files. For the output of `nginx -T`, they are the ones that it printed.
    """

    def __init__(self, setup: ProxySetup) -> None:
        self._setup = setup
        self._parse = lru_cache(_VERSIONS_KEPT)(self._parse_contents)
        self._select = lru_cache(_VERSIONS_KEPT * _OTHERS_COMPARED)(self._select_pool)
        is_dump = any(original.file not in setup.files for original in setup.selection.originals)
        self.originals = split_dump(setup.files[MAIN]) if is_dump else setup.files
        self._private = list_private_words(self.originals.values())

    def parse(self, files: Files) -> Configuration:
        """The user's files or those of `split_dump`, with any changes. Raises Mistake."""
        return self._parse(tuple(files.items()))

    def list_private_words(self, public: str) -> set[bytes]:
        """The words that occur only in lines that may be secret. public: text that is known to have no secret."""
        return self._private - list_words([public.encode()])

    def find_changed_other(self, own: Sequence[ProxySetup], old: Configuration, new: Configuration) -> str | None:
        """The name of a pool beside `own` whose settings differ. Only a single pool may change those that serve the same requests."""
        common, names = [] if own[1:] else _list_common(own[0]), {setup.upstream for setup in own}
        for name in [name for name in old.names() if name not in names][:_OTHERS_COMPARED]:
            with suppress(Mistake):  # it cannot be read, or has another name now
                before, after = self._select(old, name), self._select(new, name)
                is_other = before.selection.addresses == after.selection.addresses
                if is_other and not any(each in common for each in _list_common(before)) and _differ(before, after):
                    return name
        return None

    def _parse_contents(self, contents: tuple[tuple[str, bytes], ...]) -> Configuration:
        files = dict(contents)
        return parse_files(files if MAIN in files else {MAIN: _join_dump(files)}, self._setup.include_root)[1]

    def _select_pool(self, configuration: Configuration, name: str) -> ProxySetup:
        return ProxySetup(self._setup.product, configuration, configuration.select(name))


def derive_settings(setup: ProxySetup) -> object:
    """Equal for setups that behave the same."""
    derived = setup.derive()
    return derived.options, derived.servers, derived.routes


def split_dump(content: bytes) -> Files:
    """The files in the output of `nginx -T`, which prints a line end after each."""
    _, *parts = _DUMP_HEADER.split(re.sub(rb"(?m)^nginx: .*\n", b"", content))
    return {path.decode("utf-8", "replace"): re.sub(rb"\r?\n\Z", b"", text) for path, text in zip(parts[0::2], parts[1::2], strict=True)}


def _join_dump(files: Files) -> bytes:
    return b"".join(b"# configuration file %s:\n%s\n" % (path.encode(), content) for path, content in files.items())


def _differ(before: ProxySetup, after: ProxySetup) -> bool:
    """Mostly, a pool has only moved to other lines."""
    old, new = ([(each.scope, each.words) for each in setup.selection.directives] for setup in (before, after))
    return old != new and derive_settings(before) != derive_settings(after)


def _list_common(setup: ProxySetup) -> list[tuple[int, Original]]:
    """Upstreams that have one of these in common serve the same requests: a composed service and its parts, or weighted clusters."""
    keys = {"traefik": ("server", "router"), "envoy": ("route", "tcp_proxy")}.get(setup.product, ())
    pairs = zip(setup.selection.directives, setup.selection.originals, strict=True)
    return [(directive.line, original) for directive, original in pairs if directive.words[0] in keys]
