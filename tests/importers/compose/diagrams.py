"""Reads the facts that tests compare out of an imported scenario."""

from simulator.importers.report.rows import rows_of
from simulator.scenarios.document import parse
from simulator.scenarios.play import prepare
from tests.importers.importing import imported


class Imported:
    """The scenario of a file. `text` includes the remarks."""

    def __init__(self, content, name="compose.yaml"):
        self.document, remarks = imported(content, name)
        self.parts = {part["name"]: part for part in self.document["config"]["parts"]}
        self.text = " ".join([self.document["text"]["en"], *remarks])
        self.requests = [(ask["part"], ask["endpoint"]) for ask in self.parts["clients"]["asks"]]

    def steps(self, name):
        """The call steps of a service."""
        return [step for endpoint in self.parts[name].get("endpoints", ()) for step in endpoint["steps"] if step["do"] == "call"]

    def routes(self, name):
        """(path, target, weight) of each route."""
        return [(route["path"], route["target"], route["weight"]) for route in self.parts[name].get("routes", ())]

    @property
    def calls(self):
        """Every call as "source>target"."""
        found = {f"clients>{part}" for part, _endpoint in self.requests}
        for name, part in self.parts.items():
            targets = [
                part.get("target"),
                *(target for _path, target, _weight in self.routes(name)),
                *(step.get(key) for step in self.steps(name) for key in ("part", "cache")),
            ]
            found |= {f"{name}>{target}" for target in targets if target}
        return found

    def link(self, source, target):
        """The options of a link that are not the defaults."""
        found = (link for link in self.document["config"].get("links", ()) if (link["source"], link["target"]) == (source, target))
        return {name: value for name, value in next(found, {}).items() if name not in ("source", "target")}

    @property
    def rows(self):
        """The import report."""
        return rows_of(parse(self.document).import_report, str)

    @property
    def warned(self):
        """The notes of the important entries, by field or else by place."""
        return {row["field"] or row["place"]: row["note"] for row in self.rows if row["important"]}

    def run(self, **changes):
        """The summary of a run."""
        playing = prepare(parse(self.document | changes), keep=False)
        playing.rush()
        return playing.summary()


def calls(text):
    """The set of the calls in "a>b b>c"."""
    return set(text.split())


SHOP = """
x-common: &common
  restart: always
  deploy: &deploy {resources: {limits: {cpus: '0.50', memory: 512M}}}

services:
  web:
    <<: *common
    build: .
    deploy: {<<: *deploy, replicas: 3}
    environment:
      DATABASE_URL: postgres://me:secret@db:5432/shop
      CACHE_HOST: ${CACHE:-cache}
      ALLOWED_ORIGINS: http://gateway:8080
      POSTGRES_DB: queue
    depends_on:
      db: {condition: service_healthy}
  worker:
    extends: {service: web}
    scale: 2
    environment: [BROKERS=queue:9092, STOCK_ADDR]
    command: ["./wait-for-it.sh", "stock:80", "--", "work"]
    profiles: [busy]
  stock:
    image: ghcr.io/shop/stock:1
    links: ["db:database"]
    mem_limit: 1.5g
    cpu_quota: 150000
    environment: {DSN: "Server=database;Port=5432"}
  gateway: {image: "nginx:1.27-alpine", command: "proxy --upstream http://web:8000"}
  db: {image: "postgis/postgis:16-3.4"}
  cache: {image: "${CACHE_IMAGE:-valkey/valkey}:8"}
  queue: {image: confluentinc/cp-kafka@sha256:1234}
  kafka-ui: {image: provectuslabs/kafka-ui}
"""


def compose(*services):
    return Imported("services:\n" + "".join(f"  {service}\n" for service in services))
