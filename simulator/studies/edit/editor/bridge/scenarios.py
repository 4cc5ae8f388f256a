"""A pool's scenario as it leaves the editor: for a server to store, or for a link of an interactive site."""

import json
from collections.abc import Mapping

from simulator.engine.words import N_
from simulator.scenarios.content import in_language
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.proxy_origin import PRODUCT_NAMES
from simulator.studies.edit.editor.bridge.fitted_traffic import fit_traffic
from simulator.studies.edit.request import EditRequest
from simulator.studies.edit.variants import PoolVariant
from simulator.studies.stress.balancer.options import get_balancer

_EDITED = {"en": "{title} (edited)", "zh-hans": "{title}（修改后）"}
_WITH_EXAMPLE = {"en": "{product} with example traffic", "zh-hans": "{product}，示例流量"}
_WITH_FITTED = {"en": "{product} with traffic fitted to a log", "zh-hans": "{product}，按日志拟合的流量"}
_OTHER_COLUMNS = N_("This edit needs routes or hash keys that a saved log does not have, so it can be shown only here.")


def export_scenario(pool: PoolVariant, raw: Mapping[str, object], is_link: bool, is_edited: bool) -> ScenarioDocument:
    """raw: the pool's scenario, or one of its cells'. Raises Mistake if no other page could show it faithfully."""
    if not is_link and pool.edited.inputs.keys() != pool.planned.inputs.keys():
        raise Mistake("", _OTHER_COLUMNS, status=409)
    kept = {name: value for name, value in raw.items() if name not in ("text", "watch_for")}  # they describe the base
    if is_link:
        kept |= _detach(pool, parse(kept))
    document = parse(kept)
    title = {language: text.format(title=in_language(document.title, language)) for language, text in _EDITED.items()}
    return parse(kept | {"title": title}) if is_edited else document


def describe_upload(document: ScenarioDocument, request: EditRequest) -> dict[str, object] | None:
    """The form fields with which POST /api/recordings/ reads the log and the base as the editor did. None if no log is needed."""
    if not document.recordings():
        return None
    fields = {"upstream": request.upstream, "workers": request.traffic.workers, "mapping": request.mapping and json.dumps(request.mapping)}
    return {name: value for name, value in fields.items() if value}


def _detach(pool: PoolVariant, document: ScenarioDocument) -> dict[str, object]:
    """A link has no recording, and the pages that open it cannot read the record of a proxy's file. The title names the traffic instead."""
    log, product = next(iter(pool.edited.inputs.values()), None), PRODUCT_NAMES[pool.edited.setup.product]
    title = {language: text.format(product=product) for language, text in (_WITH_FITTED if log else _WITH_EXAMPLE).items()}
    config = document.config | fit_traffic(get_balancer(document), log) if log else document.config
    return {"title": title, "config": config, "proxy": None}
