"""The title of a new assignment."""

import pytest

from simulator.runs import Mistake
from simulator.runs.challenges.submissions import create_assignment
from simulator.runs.models import Challenge

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.fixture
def challenge():
    return Challenge.objects.create(key="any", document={}, builtin=True, visibility="public")


@pytest.mark.parametrize("length", [1, 200])
def test_a_title_within_the_limits_is_kept(challenge, other, length):
    assert create_assignment(f" {'周' * length} ", [challenge], other).title == "周" * length


@pytest.mark.parametrize("length", [0, 201])
def test_any_other_title_is_refused(challenge, other, length):
    with pytest.raises(Mistake) as refusal:
        create_assignment(f" {'周' * length} ", [challenge], other)
    assert refusal.value.field == "title"
