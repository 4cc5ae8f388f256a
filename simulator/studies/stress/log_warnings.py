"""The warnings on how a log was read, which the setup of a load balancer keeps."""

from pydantic import JsonValue

from simulator.advice.warnings import log_warnings
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import kept
from simulator.studies.study import Inputs


def list_log_warnings(document: ScenarioDocument, inputs: Inputs) -> list[JsonValue]:
    """As stored sentences. Rejected rows are counted but not quoted, because a study can be shared without its log."""
    return [kept(text) for key in document.recordings() for text in log_warnings(inputs[key], quotes_rows=False)]


def renew_log_warnings(setup: object, document: ScenarioDocument, inputs: Inputs) -> None:
    """Put them into a setup that a server has computed. It got only the log's requests, so it cannot know how the file was read."""
    if inputs and isinstance(setup, dict) and "warnings" in setup:
        setup["warnings"] = list_log_warnings(document, inputs)
