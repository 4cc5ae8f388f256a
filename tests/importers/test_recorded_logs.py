"""Previews of request logs, what is inferred from them and the scenarios that replay them are as recorded."""

from io import BytesIO
from pathlib import Path

import pytest

from simulator.importers import logs
from simulator.scenarios.mistake import Mistake
from tests.importers.logs import proxy_logs
from tests.importers.logs.ambiguous_logs import DAYS, LONG
from tests.importers.logs.applications import MISLEADING, SEVERAL_LINES
from tests.importers.logs.written import KINDS, asked
from tests.readable import checksum, outline, sections
from tests.recorded_text import assert_as_recorded

pytestmark = pytest.mark.slow

FOLDER = Path(__file__).with_name("transcripts")
FORMATS = {"formats": KINDS, "several-lines": SEVERAL_LINES, "misleading": MISLEADING}
ODD = {
    "day or month first": DAYS,
    "implausible unit": LONG,
    "bad and short rows": "start,duration_ms,status,path\n"
    + "".join(f"{n / 7:.3f},{20 + n * 7 % 31},{500 if n % 9 == 0 else 200},/items/{n}\n" for n in range(40))
    + "6.0,12\nsoon,3,200,/\n7.0,-4,200,/\n900,35,200,/late\n",
    "function calls": "app,func,end_timestamp,duration\n"
    + "".join(f"a,f{n % 3},{n * n / 9:.3f},{0.1 + n % 5 / 10:.1f}\n" for n in range(2, 60)),
    "arrivals only": "time\n" + "".join(f"{n * n % 97 + n}\n" for n in range(50)),
    "no times": "name,city\nAda,London\nKurt,Brno\n",
}
SETUPS = {
    "nginx": (proxy_logs.nginx_log, proxy_logs.Setup(3), {}),
    "haproxy": (proxy_logs.haproxy_log, proxy_logs.Setup(3, strategy="least_connections", speeds=(0.5,)), {"workers": 1}),
    "unknown-setup": (proxy_logs.csv_log, proxy_logs.Setup(3), {}),
    "csv": (proxy_logs.csv_log, proxy_logs.Setup(3), {"servers": 3, "workers": 1, "strategy": "round_robin"}),
}


def previewed(text, **known):
    """The preview of a log and the scenario that replays it, or the error."""
    try:
        preview = logs.preview(BytesIO(text.encode()), "access.log", current=logs.CurrentSetup(**known) if known else None)
    except Mistake as error:
        return {"error": str(error), "field": error.field}
    return preview.document() | {"scenario": logs.replay(preview.recording)}


def inferred(text):
    """What tells one format from another. The requests are the same in all of them."""
    try:
        reading = logs.provenance(logs.read(BytesIO(text.encode()), "access.log"))
    except Mistake as error:
        return {"error": str(error), "field": error.field}
    mapping = {key: value for key, value in reading["mapping"].items() if value and key != "pattern"}
    return mapping | {"warnings": [warning[:60] for warning in reading["warnings"]], "checksum of the rest": checksum(reading)}


@pytest.mark.parametrize("family", FORMATS)
def test_inferred_mappings(pytestconfig, family):
    text = sections((name, inferred(shape.text(asked(1, 8)))) for name, shape in FORMATS[family].items())
    assert_as_recorded(pytestconfig, FOLDER / f"logs-{family}.txt", text)


def test_previews_of_doubtful_logs(pytestconfig):
    assert_as_recorded(pytestconfig, FOLDER / "logs-doubtful.txt", sections({name: previewed(text) for name, text in ODD.items()}, rows=4))


@pytest.mark.parametrize("name", SETUPS)
def test_service_times_separated_from_queueing(pytestconfig, name):
    write, setup, known = SETUPS[name]
    text = write(proxy_logs.serve(proxy_logs.traffic(800, 18, seed=1), setup)).decode()
    assert_as_recorded(pytestconfig, FOLDER / f"logs-queued-{name}.txt", outline(previewed(text, **known), rows=4))
