"""`ask` and `list_questions`: validate the arguments, and answer a question about a diagram on local cores or on a server."""

from collections.abc import Iterable
from dataclasses import replace

from simulator.python_api.arguments import ActionLike, Options, check_progress, check_token, require_type
from simulator.python_api.errors import user_errors
from simulator.python_api.job import Job
from simulator.python_api.pool import Progress
from simulator.python_api.question_results import Answer
from simulator.python_api.scenarios import Scenario, Source, find_recordings, load_scenario
from simulator.python_api.studies import run_job
from simulator.python_api.tables import Table
from simulator.scenarios.document import parse
from simulator.studies.question.offered import choose_question, list_offers
from simulator.studies.question.study import QuestionStudy


def list_questions(scenario: Source) -> Table:
    """The questions that a diagram offers, each with the components and mitigations that `ask` takes for it."""
    loaded = load_scenario(scenario)
    with user_errors():
        return Table.from_rows(offer._asdict() for offer in list_offers(loaded.document))


def ask(
    scenario: Source,
    question: str,
    component: str | None = None,
    *,
    mitigation: str | None = None,
    options: Options | None = None,
    objective: str | None = None,
    actions: Iterable[ActionLike] = (),
    seed: int | None = None,
    jobs: int | None = None,
    server: str | None = None,
    token: str | None = None,
    progress: Progress | None = None,
) -> Answer:
    """Answer a what-if question about the diagram of an architecture, as the workbench does.

    question: "capacity" or "recovery" for the whole system; "slower", "down", "size" or "warm" for a component.
    component: its name. For "recovery", the one to disturb; by default the scenario's last fault, or else what saturates first.
    mitigation: for "recovery", "retry_budget" or "load_shedding" as the remedy in the second map.
    options, actions, seed: change the scenario first, as in `load_scenario`.
    objective: the SLO. By default the scenario's, or else one that is scaled to its latency under light load.
    jobs: the number of processes, by default one per core. server, token: use that server's workers instead. Results are identical.
    """
    require_type("question", question, str, 'a key, such as "capacity"')
    require_type("component", component, str | None, "the name of a component")
    require_type("mitigation", mitigation, str | None, 'a key, such as "load_shedding"')
    check_progress(progress)
    check_token(server, token)
    loaded = load_scenario(scenario, options, seed=seed, actions=actions, objective=objective)
    with user_errors():
        chosen = choose_question(loaded.document, question, component, mitigation)
        document = parse(loaded.to_dict())
        job = Job(QuestionStudy, document, chosen, find_recordings(loaded, document), progress)
        content = run_job(job, jobs, server, token)
    return Answer(Scenario(replace(loaded.inputs, document=document, journal=(), seed=None), loaded.changes), content, job.url)
