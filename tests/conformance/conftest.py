"""An empty folder of custom systems."""

import pytest

from tests.own_folder import opened


@pytest.fixture
def own(tmp_path):
    with opened(tmp_path) as folder:
        yield folder
