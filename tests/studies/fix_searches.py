"""Searches for a fix in this process, and a small configuration of each proxy."""

import io
import json
from dataclasses import dataclass

from simulator.importers import proxies
from simulator.scenarios.document import parse
from simulator.studies.fix.study import FixStudy
from simulator.studies.fix.tasks import SETUP
from simulator.studies.fix.verdict.model import FixResult
from tests.studies.computing import compute_stage, perform, plan_study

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
KINDS = ("strategy", "timeouts", "retries", "retry_budget", "hedging", "health_checks", "ejection", "limits", "shedding", "servers")


@dataclass
class Search:
    document: object
    plan: dict
    results: dict
    result: FixResult

    def fixed(self, key="settings"):
        return parse(FixStudy(self.document, self.plan).apply(self.results, key))

    def shares(self, row):
        return [cell.values["failed_or_late"].value for cell in next(one for one in self.result.rows if one.key == row).cells]


def lock_all_but(*kinds):
    """A search takes the longer the more remedies it has to try."""
    return [kind for kind in KINDS if kind not in kinds]


def find(document, *tests, inputs=None, **request):
    study, results = plan_study(FixStudy, document, {"tests": list(tests) or None, "seeds": 3} | request, inputs), {}
    while tasks := study.list_tasks(results).tasks:
        compute_stage(study, results, tasks)
        json.dumps(study.conclude(results).document())  # it can be stopped at any stage
    return Search(document, study.plan, results, study.conclude(results))


def set_up(document, inputs=None, **request):
    study = plan_study(FixStudy, document, request, inputs)
    return study.plan, perform(study, SETUP)


def imported(product, base=None):
    return parse(proxies.apply(proxies.read(io.BytesIO(FILES[product].encode()), "file"), base and base.document()))
