"""The plan of a stress test or a search in several pools: each pool's own plan."""

from collections.abc import Callable, Mapping, Sequence
from typing import NotRequired, TypedDict, TypeVar

from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase, kept
from simulator.scenarios.pool_documents import hash_behaviour, list_pools, read_pool
from simulator.studies.stress.balancer.faults import list_suite
from simulator.studies.stress.balancer.options import get_balancer
from simulator.studies.stress.request import Conditions
from simulator.studies.stress.suite import SuiteTest
from simulator.studies.study import Limits, Refusals, TooManyPools

RequestT = TypeVar("RequestT", bound=Conditions)

REFUSALS = Refusals(
    requests=N_(
        "The pools need about {count:,} requests, but your limit is {most:,}. Choose one pool with upstream, or use fewer seeds or tests."
    ),
    field="upstream",
)
_TOO_MANY = N_(
    "Your limit of {most:,} runs covers {fitting:,} of the {count:,} pools. Choose one pool with upstream, or use fewer seeds or tests."
)


class Member(TypedDict):
    """like: the index of the first pool that behaves the same. Only that one has a plan or a refusal, and is computed.

    refusal: the stored sentence on why it cannot be tested.
    """

    like: int
    plan: NotRequired[Mapping[str, object]]
    refusal: NotRequired[JsonValue]


class Details(TypedDict):
    """pools: most traffic first."""

    pools: list[Member]


def plan_pools(
    document: ScenarioDocument, request: RequestT, plan_pool: Callable[[ScenarioDocument, RequestT], Mapping[str, object]], limits: Limits
) -> Details:
    """A pool that cannot be tested does not stop the others. Raises Mistake if none can be, or a test applies to none."""
    first_alike: dict[str, int] = {}
    members, errors, known = [], [], set[str]()
    pools = list_pools(document)
    for index, pool in enumerate(pools):
        member = Member(like=first_alike.setdefault(hash_behaviour(pool), index))
        members.append(member)
        if member["like"] != index:
            continue
        scenario = read_pool(pool)
        suite = list_suite(scenario, get_balancer(scenario))
        known |= {test.key for test in suite}
        try:
            member["plan"] = plan_pool(scenario, narrow_tests(request, suite))
        except Mistake as error:
            member["refusal"] = kept(error.sentence)
            errors.append(error)
        if limits.runs is not None and add_up(members, "runs") > limits.runs:
            raise TooManyPools("upstream", Phrase(_TOO_MANY, count=len(pools), most=limits.runs, fitting=index), status=413)
    if any(not test.actions and test.key not in known for test in request.tests or ()):
        plan_pool(read_pool(pools[0]), request)  # it names the test and lists the others
    if not any("plan" in member for member in members):
        raise errors[0]
    return Details(pools=members)


def add_up(members: Sequence[Member], field: str) -> float:
    """A number of all plans, such as their runs."""
    numbers = (member["plan"][field] for member in members if "plan" in member)
    return sum(number for number in numbers if isinstance(number, int | float))


def narrow_tests(request: RequestT, suite: Sequence[SuiteTest]) -> RequestT:
    """Without the tests that do not apply. A TCP pool, for example, has none with an HTTP status. Raises Mistake if none is left."""
    if request.tests is None:
        return request
    keys = {test.key for test in suite if test.is_default}
    tests = [test for test in request.tests if test.actions or test.key in keys]
    if not tests:
        raise Mistake("tests", N_("None of the selected tests applies to it."))
    return request.model_copy(update={"tests": tests})
