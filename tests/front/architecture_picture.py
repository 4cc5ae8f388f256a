"""Builds small architectures and draws their picture without a stage, through picture_probe.js."""

from simulator.scenarios.library import builtin
from tests.front.blank_page import open_blank
from tests.front.status_line import load, recorded

KEYS = [key for key, scenario in builtin().items() if scenario.system == "architecture"]
SIZES = [(1040, 560), (700, 560), (366, 480), (480, 290)]  # alone, beside a story, on a phone, one of four lanes
PICTURE = "/static/distviz/systems/architecture/picture"


def evaluate(page, site, key, body, argument=None):
    """Run `body` with the probe's functions, `view(t_ns)` of the built-in scenario `key` (if any), and `argument`."""
    open_blank(page, site, themed=True)
    if key:
        load(page, site, recorded(key))
    return page.evaluate(
        f"""async (argument) => {{
      const {{ recording, faults }} = await import("/tests/front/picture_probe.js");
      const {{ arrowsOf }} = await import("{PICTURE}/arrows_of.js");
      const view = (t_ns, more) => ({{ ...window.desk.lanes[0], t_ns, linger_ns: 4.5e8, ...more }});
      {body}
    }}""",
        argument,
    )


def service(name, *steps):
    return {"kind": "service", "name": name, "endpoints": [{"steps": list(steps)}]}


def call(part, **options):
    return {"do": "call", "part": part, **options}


def pooled(rate_per_s, instances=2, connections=100):
    """Each instance of the API has 3 connections, which carry 30 queries a second."""
    parts = [
        {"kind": "clients", "name": "users", "arrivals": {"law": "poisson", "rate_per_s": rate_per_s}},
        service("api", call("db")) | {"instances": instances},
        {"kind": "store", "name": "db", "cores": 64, "read": {"law": "deterministic", "mean_ms": 100}, "connections": connections},
    ]
    links = [{"source": "users", "target": "api", "timeout_ms": None}, {"source": "api", "target": "db", "pool_size": 3}]
    return {"format": "distviz-scenario/1", "system": "architecture", "duration_s": 10, "config": {"parts": parts, "links": links}}
