"""What a stress test and a search for a fix share on a server: how they start, and how a server of another version is reported."""

from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import TypeVar

from pydantic import TypeAdapter

from simulator.python_api.errors import DistvizError
from simulator.python_api.pool import Progress
from simulator.python_api.remote import Job, JobKind, run_job
from simulator.python_api.remote_client import Client, ServerError
from simulator.python_api.remote_recordings import upload_recordings
from simulator.scenarios.document import ScenarioDocument
from simulator.studies.stress.study import Inputs

ResultT = TypeVar("ResultT")


class RemoteSuite:
    """A stress test or a search on the server of `client`. plural: what an error calls its results."""

    def __init__(self, client: Client, kind: JobKind, plural: str) -> None:
        self._client, self._kind, self._plural = client, kind, plural

    def run(
        self,
        document: ScenarioDocument,
        request: Mapping[str, object],
        inputs: Inputs,
        progress: Progress | None = None,
        observe: Callable[[Job], None] | None = None,
    ) -> Job:
        """Send the scenario with its recordings, and wait until the job is done. observe: sees each of its states."""
        upload_recordings(self._client, document, inputs)
        try:
            return run_job(self._client, self._kind, {"document": document.document(), **request}, progress, observe)
        except ServerError as error:
            if error.status == 404:  # an earlier release has no such route
                raise self.describe_mismatch() from None
            raise

    def read_result(self, sent: Mapping[str, object], model: TypeAdapter[ResultT], format_name: str) -> ResultT:
        """The JSON of a result as the model that a local one has."""
        with suppress(ValueError):
            result = model.validate_python(sent)
            if sent.get("format") == format_name:
                return result
        raise self.describe_mismatch()

    def describe_mismatch(self) -> DistvizError:
        """The error for a response that this version cannot read."""
        sentence = f"The server {self._client.url} does not return the {self._plural} that this version of distviz reads"
        return DistvizError(f"{sentence}: install the same version on both.", "server")
