"""What the result of a search says about a load balancer's tests and candidates."""

from collections.abc import Iterator, Mapping, Sequence

from simulator.advice.pools import state_scope
from simulator.engine.words import N_
from simulator.reports.sentences import counted, joined
from simulator.reports.units import duration, number, percent
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase, restored
from simulator.scenarios.recordings.fit_notes import OTHER_COUNT, SERVER_ERRORS
from simulator.studies.fix.balancer.candidates import Applied
from simulator.studies.fix.balancer.checks import BROKEN_BURST, BROKEN_URL, CHECKS, is_check
from simulator.studies.fix.balancer.plan import BalancerPlan
from simulator.studies.fix.balancer.pod_texts import list_pod_assumptions, list_pod_costs, list_pod_warnings
from simulator.studies.fix.balancer.runs import BalancerSetup, SetupDetails, read_scale
from simulator.studies.fix.balancer.shapes import is_lone_server
from simulator.studies.fix.balancer.withholding import CONNECTION_LIMITS
from simulator.studies.fix.request import read_request
from simulator.studies.fix.tasks import SetupTest
from simulator.studies.fix.verdict.model import Change, Choice, DiffLine
from simulator.studies.fix.verdict.option_lines import list_option_lines
from simulator.studies.fix.verdict.subject_texts import CandidateTexts, SetupTexts
from simulator.studies.stress.balancer.options import get_balancer
from simulator.studies.stress.balancer.rows import misses_cookie, misses_weights
from simulator.studies.stress.suite import PlannedTest
from simulator.studies.stress.tasks import SETUP
from simulator.studies.stress.verdict.application import describe_application
from simulator.studies.stress.verdict.balancer import conditions
from simulator.studies.stress.verdict.balancer.grid import Grid
from simulator.studies.stress.verdict.balancer.names import SERVERS, describe_size, describe_tests
from simulator.studies.stress.verdict.balancer.one_server import explain_weakness, name_weakness
from simulator.studies.stress.verdict.balancer.verdict import IGNORED_WEIGHTS
from simulator.studies.stress.verdict.guesses import describe_inputs, format_fact
from simulator.studies.stress.verdict.log_gaps import describe_gap
from simulator.studies.stress.verdict.measures import describe_slo
from simulator.studies.stress.verdict.model import StressTest
from simulator.studies.stress.verdict.tables import describe_test
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.remedies.base import Scale, list_kinds
from simulator.systems.load_balancer.remedies.pods import FOR_ROLLOUTS
from simulator.systems.load_balancer.remedies.restarts import WAITS_MS
from simulator.systems.load_balancer.remedies.retries import repeats_more
from simulator.systems.load_balancer.remedies.routing import has_affinity

PERMISSIONS = {
    "unsafe_retries": N_("Retry requests that are not idempotent"),
    "no_affinity": N_("Drop client affinity"),
    "short_timeouts": N_("Shorten response timeouts"),
    "recent_version": N_("Use directives that need a recent release"),
}
MORE_SERVERS = (N_("{count} more server"), N_("{count} more servers"))
UNKNOWN_WORKERS = N_(
    "No limits were tried, because the log does not show for certain how many requests a server processes at once. "
    "State that with --workers, or when you import the log."
)
MISMATCH = N_("Check that the log comes from this configuration and this upstream.")
CUT_OFF = N_(
    "Logged requests that failed at your timeout of {timeout}: {count}. They are not simulated, because the log cannot show "
    "how long they needed. If no server hung, raise that timeout."
)
EARLIER_SEARCH = N_(
    "An earlier release found this fix, without checking it under open streams, bursts or a broken URL. Search again before you apply it."
)
EXAMPLE_PATH = "/YOUR-HEALTH-ENDPOINT"
IGNORED_COOKIE = N_("Your sticky sessions stay in the file, but were not simulated, so the numbers may be too good.")


def describe_setup(document: ScenarioDocument, plan: BalancerPlan, setup: BalancerSetup) -> SetupTexts:
    """The stress test's own sentences, and the names of the checks."""
    own, details, allowed = setup["details"], plan["details"]["stress"], read_request(plan["request"]).allow
    suite = [test for test in own["tests"] if not is_check(test)]
    grid = Grid(document, details, {SETUP: own["pilot"]})
    columns, _unused = describe_tests(Grid(document, details | {"tests": suite}, grid.results))
    log = own["pilot"]["log"]
    reasons = [restored(reason) if isinstance(reason, dict) else reason for reason in log["withheld"]] if log else []
    # `_list_warnings` has its own sentence on the log's failures.
    of_inputs = [text for text in conditions.list_input_warnings(grid) if not _is_sentence(text, SERVER_ERRORS)]
    if gap := own["pilot"].get("gap"):
        return SetupTexts((), describe_slo(grid.objective, False), {}, warnings=tuple(of_inputs), gap=describe_gap(gap))
    planned = (*columns, *(_describe_check(test) for test in own["tests"] if is_check(test)))
    return SetupTexts(
        (*planned, *(_describe_ranged(test, planned) for test in setup["tests"] if test["role"] == "range")),
        describe_slo(grid.objective, details["has_default_slo"]),
        {kind: Phrase(title) for kind, title in list_kinds(grid.config, grid.details["product"]).items()},
        tuple(Choice(key, Phrase(title), key in allowed) for key, title in PERMISSIONS.items() if key in (*own["permissions"], *allowed)),
        tuple(conditions.list_general(grid)),
        tuple(conditions.list_setup_assumptions(grid)),
        (*_list_warnings(grid, read_scale(setup)), *(text for text in of_inputs if not _is_sentence(text, OTHER_COUNT))),
        joined(*reasons),
        grid.product_name,
        tuple(_list_doubts(grid.config, own, of_inputs)),
        tuple(restored(stored) for stored in own.get("withheld", ()) if isinstance(stored, dict)),
        weakness=name_weakness(document) if is_lone_server(document) else "",
        advice=explain_weakness(document) if is_lone_server(document) else "",
        routes=grid.routes,
        inputs=describe_inputs(details.get("guesses")),
        application=describe_application(document),
        scope=state_scope(document),
    )


def describe_candidate(document: ScenarioDocument, setup: BalancerSetup, applied: Applied) -> CandidateTexts:
    """Without remedies, it is the user's setup."""
    config, added = applied.config.model_dump(mode="json"), sum(remedy.added for remedy in applied.remedies)
    size = describe_size(applied.config)
    if not applied.remedies:
        return CandidateTexts(config, (), (), size)
    changes = tuple(Change(item.key, item.kind, Phrase(item.title or item.phrase, **item.values)) for item in applied.remedies)
    lines, warnings = _describe_patch(document, applied) if document.proxy else (list_option_lines(document.options, applied.config), ())
    earlier = () if "adds_by_hand" in setup else (Phrase(EARLIER_SEARCH),)
    warnings = (*earlier, *warnings, *_warn_of_side_effects(applied))
    costs = tuple(_list_costs(get_balancer(document), applied))
    assumptions = tuple(_list_assumptions(document, setup, applied))
    return CandidateTexts(config, changes, lines, size, counted(added, MORE_SERVERS) if added else "", warnings, costs, assumptions)


def _list_doubts(config: Config, own: SetupDetails, warnings: Sequence[str]) -> Iterator[str]:
    """warnings: those on the inputs."""
    yield from (joined(text, Phrase(MISMATCH)) for text in warnings if _is_sentence(text, OTHER_COUNT))
    if (count := own.get("cut_off")) and config.retries.try_timeout_ms:
        yield Phrase(CUT_OFF, count=number(count), timeout=duration(config.retries.try_timeout_ms))


def _is_sentence(text: str, template: str) -> bool:
    return isinstance(text, Phrase) and text.template == template


def _describe_check(test: PlannedTest) -> StressTest:
    return describe_test(CHECKS[test["key"]], {}, _describe_size(test["params"]))


def _describe_ranged(test: SetupTest, planned: Sequence[StressTest]) -> StressTest:
    value = format_fact(test["extreme"]["fact"], test["extreme"]["value"])
    return StressTest(test["key"], Phrase(N_("{test} with {value}"), test=planned[test["varies"]].title, value=value))


def _describe_size(params: Mapping[str, float]) -> str:
    """A few characters below the title of a check."""
    match params:
        case {"factor": factor, "seconds": seconds}:
            return Phrase(N_("{factor}× for {time}"), factor=number(factor), time=duration(1000 * seconds))
        case {"factor": factor}:
            return Phrase(N_("{factor}×"), factor=number(factor))
        case {"seconds": seconds}:
            return duration(1000 * seconds)
        case {"share": share}:
            return percent(share, 0)
        case {"rate": rate}:
            return Phrase(N_("{rate}/s"), rate=number(rate))
        case {"servers": servers}:
            return counted(servers, SERVERS)
    return number(params["count"])


def _list_warnings(grid: Grid, scale: Scale) -> Iterator[str]:
    has_limits = "limits" in list_kinds(grid.config, scale.product)
    if has_limits and not scale.knows_times:
        yield Phrase(N_("No limits or shorter response timeouts were tried, because their values have to come from your access log."))
    elif has_limits and not scale.knows_workers:
        yield Phrase(UNKNOWN_WORKERS)
    yield from conditions.list_setup_warnings(grid)
    yield from conditions.warn_of_short_log(grid, 2 * grid.details["fault_s"] * grid.setup["rate_per_s"])
    if (log := grid.setup["log"]) and log["failed"]:
        template = N_(
            "{failed} of {rows} logged requests failed. The simulation does not reproduce these failures, so no fix addresses them."
        )
        yield Phrase(template, failed=number(log["failed"]), rows=number(log["rows"]))


def _describe_patch(document: ScenarioDocument, applied: Applied) -> tuple[tuple[DiffLine, ...], tuple[str, ...]]:
    """The lines and the warnings beside them."""
    from simulator.importers.proxies.listing import list_lines, list_notes  # only an imported scenario needs the importers

    assert document.proxy is not None
    config = applied.config.model_dump(mode="json")
    needs_traffic = any(remedy.key not in FOR_ROLLOUTS for remedy in applied.remedies) and document.proxy.reports("example_traffic")
    doubts = {
        N_("Not validated: distviz has not been compared with a real Envoy."): document.proxy.product == "envoy",
        N_("This patch rests on example traffic. Add your access log before you apply it."): needs_traffic,
        IGNORED_COOKIE: misses_cookie(document),
        IGNORED_WEIGHTS: misses_weights(document),
    }
    warnings = [Phrase(text) for text, holds in doubts.items() if holds]
    # A fix of an earlier release may get no patch today, such as one whose health check has no path.
    example = config | {"health": config["health"] | {"path": EXAMPLE_PATH}}
    for options in (config, example):
        try:
            lines, notes = list_lines(document, options), list_notes(document, options)
        except Mistake as refusal:
            warnings.insert(0, refusal.sentence)
        else:
            return tuple(DiffLine(line.kind, line.text) for line in lines), (*warnings, *notes)
    return list_option_lines(document.options, applied.config), (warnings[0],)


def _warn_of_side_effects(applied: Applied) -> Iterator[str]:
    """What no test shows."""
    config, keys = applied.config, {remedy.key for remedy in applied.remedies}
    yield from list_pod_warnings(config, keys)
    if has_affinity(config) and config.retries.target != "same" and keys & {"retry_statuses", "retry_timeouts", "retry_elsewhere"}:
        yield Phrase(N_("A retry can move a client to another server although its own is up. Its session may be missing there."))
    if "address_hash" in keys:
        yield Phrase(N_("Most clients move to another server once, when you apply this. Sessions that only their server has are lost."))
    if keys.intersection(CONNECTION_LIMITS):
        template = N_("The limit assumes a concurrency of {count} per server. If yours can process more at once, it lowers their capacity.")
        yield Phrase(template, count=_list_workers(applied.config))


def _list_workers(config: Config) -> str:
    least, most = (choose(group.slots for group in config.servers) for choose in (min, max))
    return number(most) if least == most else Phrase(N_("{low} to {high}"), low=number(least), high=number(most))


def _list_costs(original: Config, applied: Applied) -> Iterator[str]:
    yield from list_pod_costs(original, applied.config, {remedy.key for remedy in applied.remedies})
    if any(remedy.needs == "no_affinity" for remedy in applied.remedies):
        yield Phrase(N_("Clients no longer stay with one server, as you allowed."))
    if any(remedy.key == "rate_limit" for remedy in applied.remedies):
        yield Phrase(N_("The higher rate limit also lets more unwanted traffic through."))
    if repeats_more(original, applied.config):
        yield Phrase(N_("A request that is not idempotent can run twice, as you allowed."))


def _list_assumptions(document: ScenarioDocument, setup: BalancerSetup, applied: Applied) -> Iterator[str]:
    config, kinds, keys = applied.config, {remedy.kind for remedy in applied.remedies}, {remedy.key for remedy in applied.remedies}
    yield from list_pod_assumptions(keys)
    if keys.intersection(WAITS_MS):
        yield Phrase(N_("The server refuses connections while it restarts, and is back within that time."))
    elif config.retries.idempotent_only and ((config.retries.retries and kinds & {"retries", "timeouts"}) or "hedging" in keys):
        yield _describe_repeats(document, config, read_scale(setup))
    if config.retries.try_timeout_ms and keys & {"attempt_timeout", "generous_timeout"}:
        logged = N_("No request needs more than {timeout}: the slowest endpoint in your log takes up to {time}.")
        modelled = N_("No request needs more than {timeout}: all but one in a thousand take up to {time} on an idle server.")
        values = {"timeout": duration(config.retries.try_timeout_ms), "time": duration(read_scale(setup).slowest_ms, 2)}
        yield Phrase(logged if document.recordings() else modelled, **values)
    if "connect_timeout" in keys and document.proxy:
        yield Phrase(N_("The servers are near the proxy: a connection takes less than 200 ms."))
    if "health_checks" in keys and config.health.path:
        yield Phrase(N_("Every healthy server answers GET {path} with 2xx."), path=config.health.path)
    if "health_checks" in kinds and config.health.on and not config.health.queued and not config.health.connect_only:
        yield Phrase(N_("Under a lasting overload, a server still answers its health check in time."))
    if "retry_statuses" in keys and config.passive.on and any(group.backup for group in config.servers):
        yield Phrase(N_("A backup serves the same application: it also gets a request that all other servers answer with 5xx."))
    if _can_eject_all(config) and ("ejection" in kinds or "retry_statuses" in keys):
        yield from _describe_broken_url(setup["details"]["tests"])
    if document.recordings():
        yield Phrase(N_("Concurrent requests that a server can process: {count}."), count=_list_workers(config))
    if any(remedy.added for remedy in applied.remedies):
        yield Phrase(N_("New servers are like your usual ones, and what they depend on can take the load."))


def _can_eject_all(config: Config) -> bool:
    """Whether 5xx responses can take every server out of rotation."""
    thresholds = [config.passive.max_fails if group.max_fails is None else group.max_fails for group in config.servers]
    is_skipped = config.passive.on and any(thresholds) and bool(config.retries.statuses)
    return is_skipped or (config.outliers.on and bool(config.outliers.statuses) and config.outliers.max_ejection_share >= 1)


def _describe_broken_url(tests: Sequence[PlannedTest]) -> Iterator[Phrase]:
    params = {test["key"]: test["params"] for test in tests if is_check(test)}
    if BROKEN_URL in params and BROKEN_BURST in params:
        template = N_("A broken URL gets at most {rate} requests/s, or {count} at once. Many more could briefly eject every server.")
        yield Phrase(template, rate=number(params[BROKEN_URL]["rate"]), count=number(params[BROKEN_BURST]["count"]))


def _describe_repeats(document: ScenarioDocument, config: Config, scale: Scale) -> Phrase:
    if config.non_idempotent_share:
        template = N_("Only idempotent requests are repeated. The other {share} still fail with their server.")
        return Phrase(template, share=percent(config.non_idempotent_share))
    if not scale.knows_methods:
        return Phrase(N_("Your log has no HTTP methods. The numbers treat all requests as idempotent; any others would not be repeated."))
    logged = N_("Requests can be repeated: your log shows no POST, PATCH or LOCK.")
    return Phrase(logged if document.recordings() else N_("All requests are idempotent. Any others would not be repeated."))
