"""Large logs are read in a process of their own, with the same outcome."""

import gzip
import io
import os

import pytest
from django.utils import translation

from simulator.runs import Mistake, service
from simulator.runs.apart import apart
from simulator.runs.recordings import storage, uploads

LOG = b"time,work\n" + b"".join(b"%d.5,0.010\n" % second for second in range(2000))


@pytest.fixture
def all_are_large(monkeypatch):
    """Even a short log is read apart."""
    monkeypatch.setattr(uploads, "SMALL_BYTES", 0)


@pytest.mark.parametrize("content", [LOG, gzip.compress(LOG, mtime=0)])
def test_a_large_log_is_previewed_as_a_small_one(all_are_large, who, content):
    here = storage.preview_recording(io.BytesIO(content), "log.csv", None, who)
    assert service.preview_recording(io.BytesIO(content), "log.csv", None, who) == here
    assert here["rows"] == 2000


def test_a_mistake_comes_back_whole_and_can_be_told_in_any_language(all_are_large, who):
    with pytest.raises(Mistake) as mistake:
        service.preview_recording(io.BytesIO(b"PK\3\4" + LOG), "log.zip", None, who)
    assert (mistake.value.field, mistake.value.status) == ("file", 400)
    with translation.override("zh-hans"):
        assert mistake.value.say(translation.gettext) != str(mistake.value)


@pytest.mark.proof
def test_what_is_done_apart_speaks_the_caller_s_language():
    with translation.override("zh-hans"):
        assert apart(translation.get_language) == "zh-hans"


def test_a_process_that_dies_is_an_error_and_not_an_answer():
    with pytest.raises(RuntimeError, match="exit code 3"):
        apart(os._exit, 3)


def test_an_error_apart_tells_where_it_arose():
    with pytest.raises(ZeroDivisionError) as error:
        apart(divmod, 1, 0)
    assert "function(*arguments)" in error.value.__notes__[0]
