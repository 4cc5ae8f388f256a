"""Handles uploaded proxy configurations. A file is parsed in a job and never stored: only the options derived from it are."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from io import BytesIO
from pathlib import Path

from django.core.files.uploadedfile import UploadedFile

from simulator.advice.warnings import scenario_warnings
from simulator.engine.words import N_
from simulator.importers.deferred import logs, proxies
from simulator.inputs.simulation_inputs import Inputs, Options, combined
from simulator.rendering.told import said
from simulator.runs import Mistake, Phrase
from simulator.runs.access import Who, can_see, needs_create
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Recording, Scenario
from simulator.runs.privacy.redaction import redacted_document
from simulator.runs.shelf import save_scenario
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.pool_documents import format_key, has_several_pools, list_pools, name_pool
from simulator.scenarios.wants import one_of
from simulator.stage.systems import strategy_titles

ADDRESS = "/api/recordings/proxy-config/"
"""The endpoint for proxy configurations."""


@dataclass(frozen=True, slots=True)
class ProxyFile:
    """An uploaded configuration. `field` is the request's field that held it, and `upstream` the user's choice, if any.

    uploads: the name and content of one file, of several, or of an archive.
    """

    uploads: tuple[tuple[str, bytes], ...] = field(repr=False)
    upstream: str | None = None
    field: str = "file"

    @property
    def name(self) -> str:
        """That of the first file."""
        return self.uploads[0][0]

    def upstreams(self) -> list[str]:
        """The upstreams, backends or clusters that the user can choose from."""
        return proxies.parse_files(*self._unpack())[1].names()

    def product(self) -> str | None:
        """The key of the proxy whose file it seems to be."""
        return proxies.product_of(BytesIO(self._unpack()[0][proxies.MAIN]))

    def setup(self) -> proxies.ProxySetup:
        """The parsed file. Its `include` directives are followed only among the uploaded files."""
        try:
            files, root = self._unpack()
            return proxies.read_files(files, self.upstream, root)
        except Mistake as error:
            raise Mistake("upstream" if error.field == "upstream" else self.field, error.sentence, error.status) from None

    def read_again(self, imported: ScenarioDocument) -> proxies.ProxySetup:
        """The setup from which a scenario was imported. Raises Mistake if this cannot be its file."""
        from simulator.importers.proxies.patching.record import find_pool  # deferred, like the importers

        if imported.proxy is None:
            raise Mistake(
                "file", N_("This scenario was not imported from a proxy configuration, so there is no file to patch."), status=409
            )
        if self.product() not in (None, imported.proxy.product):
            raise Mistake("file", N_("This is the configuration of another proxy. Choose the file that you imported."))
        if has_several_pools(imported):
            if self.upstream:
                raise Mistake("upstream", N_("This fix is one patch for all pools. Omit upstream, or search for a fix for that upstream."))
            return self.setup()
        upstreams = self.upstreams()
        known = (name for name in (name_pool(list_pools(imported)[0], 0), imported.proxy.upstream) if name in upstreams)
        setup = replace(self, upstream=self.upstream or next(known, None)).setup()
        return find_pool(setup, imported.proxy) or setup

    def _unpack(self) -> tuple[dict[str, bytes], Path | None]:
        return proxies.unpack_uploads([(name, BytesIO(content)) for name, content in self.uploads])


@dataclass(frozen=True, slots=True)
class LogSetup:
    """What the user says about the setup that wrote a log, besides the number of servers. It overrides the configuration."""

    workers: int | None = None
    strategy: str | None = None
    proxy: ProxyFile | None = None

    def read(self) -> proxies.ProxySetup | None:
        """The parsed configuration, if there is one. Raises Mistake, also for an unknown strategy."""
        if self.strategy and self.strategy not in strategy_titles():
            raise Mistake("strategy", Phrase(N_("{field} must be {wanted}."), field="strategy", wanted=one_of(strategy_titles())))
        return self.proxy.setup() if self.proxy else None

    def describe(self) -> logs.CurrentSetup:
        """As the log importer takes it without a configuration."""
        return logs.CurrentSetup(workers=self.workers, strategy=self.strategy or None)

    def describe_pools(self, setup: proxies.ProxySetup) -> list[logs.CurrentSetup]:
        """The same for each pool of a configuration. `strategy` is not applied, because it describes only the busiest."""
        return [replace(pool.current(), workers=self.workers) for pool in setup.list_pools()]


def proxy_file(files: Sequence[UploadedFile], upstream: str | None, field: str = "file") -> ProxyFile:
    """Read an upload. One byte more than the limit is enough for the parser to reject a larger file."""
    if len(files) > 1 and sum(file.size for file in files) > proxies.MAX_BYTES:
        sentence = N_("The files of a configuration are limited to {size} MB in total.")
        raise Mistake(field, Phrase(sentence, size=proxies.MAX_BYTES >> 20), status=413)
    for file in files:
        file.seek(0)
    return ProxyFile(tuple((file.name, file.read(proxies.MAX_BYTES + 1)) for file in files), upstream or None, field)


def preview_proxy_config(file: ProxyFile, base: Scenario | None, who: Who) -> dict[str, object]:
    """The pools of a file, and the directive report of the first."""
    needs_create(who)
    return web_jobs.call(_preview, file, base and redacted_document(base, who), _find_log(base, who))


def store_proxy_config(file: ProxyFile, base: Scenario | None, who: Who, visibility: str = "private", confirmed: bool = False) -> Scenario:
    """Save one scenario with the file's pools. The first has the traffic, actions and server capacities of `base`, if given."""
    needs_create(who)
    document = web_jobs.call(_document, file, base and redacted_document(base, who), _find_log(base, who))
    return save_scenario(document, who, visibility=visibility, confirmed=confirmed)


def report_for(document: ScenarioDocument) -> dict[str, object]:
    """The directive report of a scenario that is not saved yet, with all of its warnings."""
    return dict(proxies.report_of(document, said) or {}) | {"warnings": [said(warning) for warning in scenario_warnings(document)]}


def describe_survey(setup: proxies.ProxySetup, base: Inputs | None, log: logs.SplitLog | None = None) -> dict[str, object]:
    """The pools in use, in the order of their scenario, the unused ones, those that cannot be read, and those without servers."""
    from simulator.inputs.pool_traffic import order_pools  # it loads the importers

    routes = Counter(route.pool for route in setup.configuration.list_routes())
    ordered = order_pools(setup, log, base.document if base else None, base.recordings if base else {})
    pools = [
        {
            "key": format_key(index),
            "name": pool.setup.upstream,
            "servers": len(pool.setup.selection.addresses),
            "routes": routes[pool.setup.upstream],
            "requests": pool.requests if log else None,
        }
        for index, pool in enumerate(ordered)
    ]
    unused, unread, serverless = (setup.survey.unused, setup.survey.unread, setup.survey.serverless) if setup.survey else ([], {}, {})
    return {
        "pools": pools,
        "unused": unused,
        "unread": [{"name": name, "cause": said(error.sentence)} for name, error in unread.items()],
        "no_servers": [{"name": name, "cause": said(Phrase(cause))} for name, cause in serverless.items()],
    }


def _find_log(base: Scenario | None, who: Who) -> int | None:
    """The primary key of the recording that `base` replays, if `who` may see it. Their own copy is preferred."""
    rows = Recording.objects.defer("arrays").filter(key__in=parse(base.document).recordings()).order_by("pk") if base else ()
    visible = sorted((row for row in rows if can_see(who, row)), key=lambda row: not who.made(row))
    return visible[0].pk if visible else None


def _read_base(base: Mapping[str, object] | None, log: int | None) -> Inputs | None:
    row = Recording.objects.filter(pk=log).first()
    return Inputs(parse(dict(base)), {row.key: logs.Recording.from_bytes(bytes(row.arrays))} if row else {}) if base else None


def _document(file: ProxyFile, base: dict[str, object] | None, log: int | None) -> dict[str, object]:
    return combined(Options(), _read_base(base, log), None, file.setup()).document.document()


def _preview(file: ProxyFile, base: dict[str, object] | None, log: int | None) -> dict[str, object]:
    setup, inputs = file.setup(), _read_base(base, log)
    upstreams = setup.configuration.names()
    return {
        "upstreams": upstreams,
        "upstream": file.upstream or (upstreams[0] if len(upstreams) == 1 else None),
        "report": report_for(combined(Options(), inputs, None, setup).document) if inputs else setup.report(said),
        **describe_survey(setup, inputs),
    }
