"""Logs are read in a job process, with the same outcome."""

import gzip
import io
from contextvars import Context

import pytest
from django.utils import translation

from simulator.runs import Mistake
from simulator.runs.jobs import web_jobs
from simulator.runs.recordings.uploads import preview_recording

pytestmark = pytest.mark.proof

LOG = b"time,work\n" + b"".join(b"%d.5,0.010\n" % second for second in range(2000))


@pytest.fixture(scope="module")
def shared_process():
    yield
    web_jobs.places.close()


@pytest.fixture
def in_a_job(shared_process):
    """Run in the same context as a web request."""
    with web_jobs.serving(web_jobs.Client("somebody")):
        yield


@pytest.mark.parametrize("content", [LOG, gzip.compress(LOG, mtime=0)], ids=["plain", "gzip"])
def test_a_job_gives_the_same_preview(in_a_job, who, content):
    here = Context().run(preview_recording, io.BytesIO(content), "log.csv", None, who)  # outside the request, so without a job
    assert preview_recording(io.BytesIO(content), "log.csv", None, who) == here
    assert here["rows"] == 2000


def test_job_error_keeps_its_fields_and_is_translatable(in_a_job, who):
    with pytest.raises(Mistake) as mistake:
        preview_recording(io.BytesIO(b"PK\3\4" + LOG), "log.zip", None, who)
    assert (mistake.value.field, mistake.value.status) == ("file", 400)
    with translation.override("zh-hans"):
        assert mistake.value.say(translation.gettext) != str(mistake.value)
