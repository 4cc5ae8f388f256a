"""Input files of `import`, and a way to run a command on them."""

import json
from io import StringIO

import yaml
from django.core.management import call_command

from tests.importers.kubernetes.written import SHOP
from tests.importers.traces.written import Piece, jaeger, numbered, otlp, zipkin

SPANS = numbered(*(Piece("shop", "GET /", 100_000 * at, 100_000 * at + 900, "server") for at in range(30)))
QUERIES = json.dumps(
    [
        {"traceId": f"{at:016x}", "localEndpoint": {"serviceName": "shop"}, "timestamp": 10**15 + 100_000 * at + start, **span}
        for at in range(1, 31)
        for start, span in (
            (0, {"id": "a", "kind": "SERVER", "name": "GET /", "duration": 900}),
            (100, {"id": "b", "parentId": "a", "kind": "CLIENT", "name": "SELECT", "duration": 700, "tags": {"db.system": "postgresql"}}),
        )
    ]
)
FILES = {
    "compose.yaml": "services:\n  web: {image: a, depends_on: [db], env_file: a}\n  db: {image: mysql, cpus: 4}\n",
    "more.yaml": "services:\n  web: {scale: 3}\n",
    "empty.yaml": "# filled in by the pipeline\n",
    "shop.yaml": yaml.safe_dump_all(SHOP),
    "otlp.json": otlp(SPANS),
    "queries.json": QUERIES,
    "jaeger.json": jaeger(SPANS),
    "zipkin.json": zipkin(SPANS),
    "nginx.conf": "upstream a { server b; }",
    "requests.csv": "time,duration_ms\n1700000000,5\n1700000001,6\n1700000002,7\n",
    **{f"k8s/{at}.yml": yaml.safe_dump(made) for at, made in enumerate(SHOP)},
}


def command(line):
    output, errors = StringIO(), StringIO()
    call_command(*line.split(), stdout=output, stderr=errors)
    return output.getvalue(), errors.getvalue()
