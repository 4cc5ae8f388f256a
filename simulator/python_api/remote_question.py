"""Answers a question on a server's workers."""

from typing import cast

from simulator.python_api.errors import DistvizError
from simulator.python_api.pool import Progress
from simulator.python_api.remote import JobKind, run_job
from simulator.python_api.remote_client import Client
from simulator.python_api.remote_recordings import upload_recordings
from simulator.scenarios.document import ScenarioDocument
from simulator.studies.question.exports.question_json import QuestionJson
from simulator.studies.question.plan import Question
from simulator.studies.stress.study import Inputs

FIELDS = tuple(QuestionJson.__annotations__)
QUESTION = JobKind("question", "/api/questions/", "experiment", ("total", *FIELDS))


def ask_remotely(
    server: str, token: str | None, document: ScenarioDocument, question: Question, inputs: Inputs, progress: Progress | None
) -> tuple[QuestionJson, str]:
    """The answer and the URL of its page."""
    body = {
        "document": document.document(),
        "question": question["key"],
        "component": question["component"] or None,
        "mitigation": question["mitigation"] or None,
    }
    with Client(server, token) as client:
        upload_recordings(client, document, inputs)
        job = run_job(client, QUESTION, body, progress)
        content = cast(QuestionJson, {name: job.get(name) for name in FIELDS})
        if content["report"] is None or content["range"] is None:
            raise DistvizError(f"The server {client.url} finished the question without an answer.", "server")
        return content, QUESTION.locate_page(client, job)
