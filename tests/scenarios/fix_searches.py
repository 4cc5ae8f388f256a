"""Searches for a fix in this process, and a small configuration of each proxy."""

import io
import json
from dataclasses import dataclass

from simulator.importers import proxies
from simulator.scenarios.document import parse
from simulator.studies.fix import study as steps
from simulator.studies.fix.tasks import SETUP
from simulator.studies.fix.verdict.model import FixResult

SERVERS = [f"192.0.2.{number}:80" for number in range(1, 7)]
TEMPLATES = {
    "nginx": ("upstream shop {\nSERVERS}\nserver {\n  location / {\n    proxy_pass http://shop;\n  }\n}\n", "  server {1};\n"),
    "haproxy": ("defaults\n  mode http\n  timeout connect 5s\n  timeout server 10s\nbackend shop\nSERVERS", "  server s{0} {1} check\n"),
    "caddy": (":80 {\n\treverse_proxySERVERS\n}\n", " {1}"),
    "traefik": (
        "http:\n  routers:\n    shop:\n      rule: Path(`/`)\n      service: shop\n"
        "  services:\n    shop:\n      loadBalancer:\n        servers:\nSERVERS",
        "          - url: http://{1}\n",
    ),
}
FILES = {
    product: text.replace("SERVERS", "".join(line.format(*server) for server in enumerate(SERVERS)))
    for product, (text, line) in TEMPLATES.items()
}


@dataclass
class Search:
    document: object
    plan: dict
    results: dict
    result: FixResult

    def fixed(self, key="settings"):
        return parse(steps.apply_fix(self.document, self.plan, self.results, key))

    def shares(self, row):
        return [cell.values["failed_or_late"].value for cell in next(one for one in self.result.rows if one.key == row).cells]


def find(document, *tests, inputs=None, **request):
    plan, results = steps.plan_fix(document, {"tests": list(tests) or None, "seeds": 3} | request, inputs or {}), {}
    while tasks := steps.find_next_stage(results).tasks:
        for task in tasks:
            results[task] = json.loads(json.dumps(steps.perform_task(document, plan, task, results.get(SETUP), inputs or {}).result))
        json.dumps(steps.describe_fix(document, plan, results).document())  # it can be stopped at any stage
    return Search(document, plan, results, steps.describe_fix(document, plan, results))


def set_up(document, inputs=None, **request):
    plan = steps.plan_fix(document, request, inputs or {})
    return plan, steps.perform_task(document, plan, SETUP, None, inputs or {}).result


def imported(product, base=None):
    return parse(proxies.apply(proxies.read(io.BytesIO(FILES[product].encode()), "file"), base and base.document()))
