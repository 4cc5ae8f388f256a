"""Lists the typos of a whole configuration: those in the reports on its pools and routes, and those in its other lines."""

from collections.abc import Iterable, Iterator
from io import BytesIO
from pathlib import Path

from simulator.importers.proxies.redaction import UNREADABLE
from simulator.importers.proxies.report import warnings_in
from simulator.importers.proxies.route_settings import RouteReader
from simulator.importers.proxies.setup import ProxySetup
from simulator.importers.proxies.source import MAIN, text_of
from simulator.importers.proxies.typos import Typo, Wordings
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.proxy_origin import Finding, ProductKey

TYPO_REASONS = ("unknown", "unreadable")
_MAX_WRITTEN = 100


def list_typos(setup: ProxySetup) -> list[Typo]:
    """Each once. Their lines count through the joined files of a folder, like those of a Selection."""
    of_lines = {_identify(typo.finding): typo for typo in check_lines(setup.product, setup.files, setup.include_root)}
    reported = {(_identify(typo.finding), typo.finding.directive): typo for pool in setup.list_pools() for typo in _list_reported(pool)}
    typos = []
    for (identity, directive), typo in reported.items():
        checked = of_lines.get(identity) if UNREADABLE in directive else None
        typos.append(checked._replace(finding=typo.finding) if checked else typo)
    known = {identity for identity, _directive in reported}
    typos += [typo for identity, typo in of_lines.items() if identity not in known]
    return sorted(typos, key=lambda typo: _identify(typo.finding))


def write_warning(setup: ProxySetup, typo: Typo) -> Phrase:
    """As a report has it, without the user's words."""
    return warnings_in([setup.selection.places.relocate(typo.finding)])[0]


def list_wordings(setup: ProxySetup, typos: Iterable[Typo]) -> Wordings:
    """typos: those of `setup`."""
    warnings = ((write_warning(setup, typo), typo.written[:_MAX_WRITTEN]) for typo in typos)
    return {warning: Phrase(warning.template, **warning.values | {"directive": written}) for warning, written in warnings}


def check_lines(product: ProductKey | None, files: dict[str, bytes], include_root: Path | None) -> Iterator[Typo]:
    """The typos that show without reading any pool. The other products have none beyond their reports. Raises Mistake."""
    text = text_of(BytesIO(files[MAIN]))
    if product == "nginx":  # like PRODUCTS, this imports only the one that the file needs
        from simulator.importers.proxies.nginx import includes
        from simulator.importers.proxies.nginx import typos as nginx_typos

        yield from nginx_typos.list_typos(includes.Includes(text, include_root, files).tree())
    elif product == "haproxy":
        from simulator.importers.proxies.haproxy import syntax
        from simulator.importers.proxies.haproxy import typos as haproxy_typos

        yield from haproxy_typos.list_typos(syntax.parse(text)[0])
    elif product == "kubernetes":
        from simulator.importers.proxies.kubernetes import typos as kubernetes_typos

        yield from kubernetes_typos.list_typos(text)


def _list_reported(pool: ProxySetup) -> Iterator[Typo]:
    selections = [pool.selection, *pool.selection.routes]
    routes = RouteReader(pool.product, pool.selection.directives)
    for route in pool.selection.routes:
        routes.read(route.directives)
    pairs = (pair for selection in selections for pair in zip(selection.directives, selection.originals, strict=True))
    originals = {(directive.file, directive.line): original for directive, original in pairs}
    for found in (*pool.selection.findings, *pool.derive().findings, *routes.findings):
        for line in found.lines if found.reason in TYPO_REASONS else ():
            original = originals.get((found.file, line))
            is_quotable = original and UNREADABLE in found.directive and pool.product not in ("nginx", "haproxy")
            written = " ".join(original.text.partition("\n")[0].split()) if original and is_quotable else found.directive
            yield Typo(found.model_copy(update={"lines": [line]}), original.file if original else found.file, written)


def _identify(found: Finding) -> tuple[str, int, str]:
    return found.file, found.lines[0], found.reason
