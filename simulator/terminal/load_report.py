"""The figures of a system under load: requests, latency, the SLO, and tables by server, request type, component and queue."""

from collections.abc import Iterator, Sequence

from simulator.scenarios.mistake import counted
from simulator.terminal.fields import Fields
from simulator.terminal.page import Cell, Figure, Page, Styled
from simulator.terminal.units import UNKNOWN, duration, number, percent, quantity, share_of, titled

ROWS_SHOWN = 20
_OUTCOMES = {
    "timeout": "Timed out",
    "late": "Missed the deadline",
    "crashed": "Lost in a crash",
    "refused": "Sent to a crashed server",
    "rejected": "Rejected (queue full)",
    "no_server": "No server available",
    "no_instance": "No server available",
    "overflow": "Over the concurrency limit",
    "limited": "Over the rate limit",
    "shed": "Shed by a server",
    "cancelled": "Cancelled for another attempt",
    "dropped": "Dropped by a balancer",
    "lost": "Lost in a balancer crash",
    "failed": "Returned an error",
    "circuit_open": "Rejected by a circuit breaker",
}
_ORIGINS = {
    "errors": "returned errors",
    "down": "instances were down",
    "timeouts": "timeouts",
    "refusals": "rejected or throttled",
    "circuit_open": "open circuit breaker",
}
_LATENCIES = {"mean": "Mean", "p50": "p50", "p90": "p90", "p99": "p99", "p99_9": "p99.9", "max": "Max"}
_BRIEF = ("mean", "p50", "p99")


def write(page: Page, summary: Fields) -> None:
    """Write the sections that `summary` has figures for."""
    if "sent" in summary.raw:
        _requests(page, summary)
    _objective(page, summary.part("objective"))
    _by_type(page, summary)
    if "servers" in summary.raw:
        _servers(page, summary)
    _components(page, summary)
    page.section("Failures by origin")
    _table(
        page,
        ("Component", "Reason", "Failures"),
        [
            (row.text("component"), _ORIGINS.get(row.text("reason"), row.text("reason")), number(row.number("count")))
            for row in summary.rows("failure_origins")
        ],
        "<<>",
    )
    page.section("Messages by queue")
    names = {"accepted": "Accepted", "processed": "Processed", "dead_letters": "Dead letters", "lost": "Lost", "pending": "Pending"}
    _table(
        page,
        ("Queue", *names.values()),
        [(row.text("name"), *(number(row.number(name)) for name in names)) for row in summary.rows("queues")],
    )


def failure_reasons(summary: Fields) -> Iterator[Figure]:
    """Why requests failed, the most frequent reason first."""
    outcomes = summary.part("outcomes")
    for name in sorted(filter(outcomes.count, outcomes.raw), key=lambda name: -outcomes.count(name)):
        yield Figure(f"  {_OUTCOMES.get(name, titled(name))}", number(outcomes.count(name)))


def latency_figures(page: Page, summary: Fields) -> None:
    """The section with the percentiles, or with the reason why there are none."""
    latency = summary.part("latency_ms")
    page.section("Latency")
    if summary.get("stable") is False:
        page.prose("No percentiles: a queue keeps growing, so they depend on how long the run lasts.")
    elif latency.number("mean") is None:
        page.prose("No percentiles: there was no successful response.")
    else:
        names = [name for name in _LATENCIES if name in latency.raw]
        page.table(
            [*(_LATENCIES[name] for name in names), "Responses"],
            [
                [
                    *(Styled(duration(latency.number(name)), "bold" if name == "p99" else "") for name in names),
                    number(latency.number("count")),
                ]
            ],
            ">" * (len(names) + 1),
        )


def _requests(page: Page, summary: Fields) -> None:
    sent, ok, failed, open_now = (summary.count(name) for name in ("sent", "ok", "failed", "in_system"))
    warm_up_s, stop, closed = summary.number("warm_up_s"), summary.part("graceful_stop"), summary.part("closed")
    page.section("Requests")
    figures = [
        Figure("Sent", number(sent), f"after a warm-up of {quantity(warm_up_s, 's')}" if warm_up_s else ""),
        Figure("Succeeded", number(ok), share_of(ok, sent)),
        Figure("Failed", Styled(number(failed), "red" if failed else ""), share_of(failed, sent)),
        *failure_reasons(summary),
        Figure("Still in flight", number(open_now), share_of(open_now, sent)),
        Figure("Throughput", quantity(summary.get("throughput_per_s"), "1/s")),
    ]
    if stop:
        figures.append(
            Figure("In flight at the end", number(stop.number("in_flight")), f"allowed {quantity(stop.get('limit_s'), 's')} to finish")
        )
    if summary.get("cache_hit_ratio") is not None:
        figures.append(Figure("Cache hit rate", percent(summary.number("cache_hit_ratio"))))
    if closed:
        figures.append(
            Figure(
                "Closed-loop clients",
                number(closed.number("clients")),
                f"think time {duration(closed.number('think_ms'))}, response time {duration(closed.number('response_ms'))}",
            )
        )
    page.figures(figures)
    latency_figures(page, summary)


def _objective(page: Page, objective: Fields) -> None:
    if not objective:
        return
    page.section("SLO")
    figures = [
        Figure(
            "Unsuccessful",
            percent(objective.number("unanswered_share"), decimals=2),
            f"limit {number(100 * (objective.number('failure_share') or 0), 6)} %",
        ),
        Figure("Error budget used: errors", percent(objective.number("failure_budget"))),
    ]
    if objective.get("below_ms") is not None:
        timely = percent(objective.number("timely_share"), decimals=2)
        figures[:0] = [
            Figure(
                f"Succeeded within {duration(objective.number('below_ms'))}",
                timely,
                f"target {number(100 * (objective.number('percentile') or 0), 6)} %",
            ),
            Figure("Error budget used: latency", percent(objective.number("late_budget"))),
        ]
    page.figures(figures)


def _by_type(page: Page, summary: Fields) -> None:
    def row(group: Fields) -> list[Cell]:
        latencies = (UNKNOWN if summary.get("stable") is False else duration(group.number(f"latency_ms.{key}")) for key in _BRIEF)
        return [group.text("name"), *(number(group.number(key)) for key in ("sent", "ok", "failed") if key in group.raw), *latencies]

    page.section("By request class")
    _table(page, ("Class", "Sent", "Succeeded", "Failed", "Mean", "p50", "p99"), [row(group) for group in summary.rows("classes")])
    if len(requests := summary.rows("requests")) > 1:
        page.section("By request type")
        _table(page, ("Request", "Succeeded", "Failed", "Mean", "p50", "p99"), [row(group) for group in requests])
    if users := summary.part("users"):
        page.section("Legitimate users")
        page.figures(
            [
                Figure("Succeeded", number(users.number("ok"))),
                Figure("Failed", number(users.number("fail"))),
                Figure("p99 latency", duration(users.number("p99"))),
            ]
        )


def _servers(page: Page, summary: Fields) -> None:
    little, servers = summary.part("little"), summary.rows("servers")
    page.section("Servers")
    error = little.number("error") if summary.get("stable") else None  # the law needs a steady state
    page.figures(
        [
            Figure("Utilisation", percent(summary.number("utilisation"))),
            Figure("Fairness (Jain)", number(summary.number("fairness")), "1 is an even load"),
            Figure(
                "Mean requests in system", number(little.number("l")), "" if error is None else f"within {percent(error)} of Little's law"
            ),
        ]
    )
    page.space()
    if len(servers) > ROWS_SHOWN:
        page.prose(Styled("The busiest first:", "dim"))
        servers.sort(key=lambda server: -(server.number("utilisation") or 0))
    _table(
        page,
        ("Server", "Sent", "Succeeded", "Failed", "Utilisation", "Mean queue", "Longest queue"),
        [
            (
                server.text("id") + "".join(f" ({flag})" for flag in ("backup", "disabled") if server.get(flag)),
                *(number(server.number(name)) for name in ("sent", "ok", "failed")),
                percent(server.number("utilisation")),
                UNKNOWN if server.get("mean_queue") is None else f"{server.number('mean_queue'):,.2f}",
                number(server.number("max_queue")),
            )
            for server in servers
        ],
    )


def _components(page: Page, summary: Fields) -> None:
    components = [component for component in summary.rows("parts") if component.text("kind") != "clients"]
    page.section("By component")
    _table(
        page,
        ("Component", "Instances", "Utilisation", "Failed", "Longest queue", "Share of latency", "Queued", "Working"),
        [
            (
                component.text("name"),
                number(component.number("instances")),
                percent(component.number("utilisation")),
                number(component.number("failed")),
                number(component.number("longest_queue")),
                percent(component.number("share")),
                duration(component.number("waited_ms")),
                duration(component.number("worked_ms")),
            )
            for component in components
        ],
    )


def _table(page: Page, head: Sequence[str], rows: Sequence[Sequence[Cell]], align: str = "") -> None:
    page.table(head, rows[:ROWS_SHOWN], align)
    if len(rows) > ROWS_SHOWN:
        page.prose(Styled(f"{counted(len(rows) - ROWS_SHOWN, 'more row')} in --json.", "dim"))
