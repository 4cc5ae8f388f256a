"""Diagrams for the tests of questions, and a way to answer one without a database."""

from simulator.reports.model import Report
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.studies.question import plan
from simulator.studies.question import request as questions
from simulator.studies.question import tasks as question_tasks
from simulator.studies.question.results import restore_results
from simulator.studies.question.study import QuestionStudy
from simulator.studies.question.trials import Lab
from simulator.studies.question.verdict.report import question_report
from tests.studies.computing import compute_stage, plan_study

S = 10**9
FORMER_CALIBRATION = {"diagram": "", "requests": 1, "entries": [{"name": "GET /", "requests": 1, "measured": {}, "simulated": {}}]}
"""Makes a diagram an import of release 0.3.0."""


def exponential(mean_ms: float) -> dict:
    return {"law": "exponential", "mean_ms": mean_ms}


def users(rate: float, **more) -> dict:
    return {"kind": "clients", "name": "users", "arrivals": {"law": "poisson", "rate_per_s": rate}, **more}


def service(name: str, mean_ms: float, *steps: dict, **more) -> dict:
    return {"kind": "service", "name": name, "endpoints": [{"steps": [{"do": "work", "time": exponential(mean_ms)}, *steps]}], **more}


def scenario(parts: list[dict], links: list[dict] = (), config: dict | None = None, **more) -> dict:
    return {
        "format": "distviz-scenario/1",
        "system": "architecture",
        "title": "Checkout",
        "duration_s": 30,
        "config": {"parts": parts, "links": list(links), **(config or {})},
        **more,
    }


def single(rate: float, link: dict | None = None, options: dict | None = None, **more) -> dict:
    """One service with 10 ms of work per request, and by default no timeout."""
    return scenario(
        [users(rate), service("api", 10, **(options or {}))],
        [{"source": "users", "target": "api", "timeout_ms": None, **(link or {})}],
        **more,
    )


def storm(rate: float = 70) -> dict:
    """A capacity of 100 requests per second, and three attempts of 500 ms."""
    return single(rate, {"timeout_ms": 500, "tries": 3}, positions={"users": [10, 20], "api": [400, 20]})


def pooled(rate: float = 15, pool: dict | None = None, call: dict | None = None, **options: dict) -> dict:
    """gateway → orders → db, whose queries take 120 ms on ample cores. The pool of 4 serves 33 requests a second. options: by component."""
    parts = [
        users(rate, **options.get("users", {})),
        service("gateway", 1, {"do": "call", "part": "orders"}, cores=4, **options.get("gateway", {})),
        service("orders", 2, {"do": "call", "part": "db", "endpoint": "write"}, cores=4, **options.get("orders", {})),
        {"kind": "store", "name": "db", "cores": 200, "write": {"law": "erlang", "mean_ms": 120}, **options.get("db", {})},
    ]
    links = [
        {"source": "users", "target": "gateway", "timeout_ms": None},
        {"source": "gateway", "target": "orders", "timeout_ms": None, **(call or {})},
        {"source": "orders", "target": "db", "timeout_ms": None, **({"pool_size": 4} if pool is None else pool)},
    ]
    return scenario(parts, links, objective={"below_ms": 1000, "failure_share": 0.01})


def shop() -> dict:
    """Two services behind a balancer, with a look-aside cache that crashes. Without it the database needs 400 x 12 ms = 4.8 cores."""
    call = {"do": "call", "part": "db", "endpoint": "read", "cache": "cache"}
    parts = [
        users(400, patience_ms=1000, asks=[{"part": "balancer"}]),
        {"kind": "balancer", "name": "balancer", "routes": [{"target": "a"}, {"target": "b"}]},
        *(service(name, 4, call, instances=2, cores=2, threads=32, backlog=100) for name in "ab"),
        {"kind": "cache", "name": "cache", "hit_share": 0.9},
        {"kind": "store", "name": "db", "cores": 1, "read": exponential(12), "write": exponential(12), "price": 0.1},
    ]
    return scenario(parts, actions=[{"at_ns": 10 * S, "kind": "crash", "target": "cache-0"}])


def answers(raw: dict, key: str, component: str = "") -> list:
    """The results of a question's first tasks: the answer and those of its variants, or the setup of a map."""
    document = parse(raw)
    question = questions.checked(document, key, component)
    return [question_tasks.perform(Lab(document, {}), question, task) for task in plan.first_tasks(document, question)]


def finished(raw: dict, key: str, component: str = "", **setup) -> tuple[ScenarioDocument, plan.Question, dict]:
    """A question with the results of its tasks.

    Of a recovery map, only the diagram's own load is computed, with one seed. `setup` replaces fields of its setup.
    """
    study, results = plan_study(QuestionStudy, parse(raw), {"key": key, "component": component}), {}
    compute_stage(study, results, study.list_tasks(results).tasks)
    if study.setup_task is not None:
        results[study.setup_task] |= {"seeds": 1, "loads": [results[study.setup_task]["load"]]} | setup
        compute_stage(study, results, study.list_tasks(results).tasks)
    return study.document, study.plan, restore_results(results)


def report(raw: dict, key: str, component: str = "", **setup) -> Report:
    """See `finished`."""
    return question_report(*finished(raw, key, component, **setup))


def answer(raw: dict, key: str, component: str = "") -> dict:
    return answers(raw, key, component)[0]
