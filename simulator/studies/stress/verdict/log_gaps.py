"""The result of a stress test or a search for a fix whose log cannot support a verdict: why, and how to get a log that can."""

from collections.abc import Sequence
from typing import Literal, NamedTuple

from simulator.engine.words import N_
from simulator.reports.model import Report, ReportFinding, Severity
from simulator.reports.sentences import joined
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.recordings.wrong_load import explain_wrong_load
from simulator.studies.stress.balancer.log_gaps import LogGap

_NO_DURATIONS = N_("No verdict: the log has no request durations.")
_ZERO_DURATIONS = N_("No verdict: no successful request in the log has a duration above zero.")
_STATE_TIMES = N_("Service times would be invented, unless the scenario states them (service.mean_ms).")
_ANY_LOG = N_("Log the duration of each request. If the log has it, name its column in mapping.duration.")
_NGINX_FORMAT = (
    'log_format distviz \'$remote_addr [$time_local] $msec "$request" $status $body_bytes_sent '
    '$request_time "$upstream_addr" "$upstream_response_time"\';'
)
_ADVICE = {
    "nginx": (
        N_("Add these lines to NGINX's http block, and the second also to each block with its own access_log. Then use the new log:"),
        (_NGINX_FORMAT, "access_log /var/log/nginx/distviz.log distviz;"),
    ),
    "haproxy": (N_("Put this line in HAProxy's frontend, in place of any log-format. Then use the new log:"), ("option httplog",)),
    "caddy": (
        N_("Add these lines to the site in your Caddyfile. Then use the new log:"),
        ("log {", "    output file /var/log/caddy/distviz.log", "    format json", "}"),
    ),
    "traefik": (
        N_("Put these lines in Traefik's static configuration. Then use the new log:"),
        ("accessLog:", "  filePath: /var/log/traefik/distviz.log", "  format: json"),
    ),
    "envoy": (
        N_("Put these lines in Envoy's HTTP connection manager, whose default format has durations. Then use the new log:"),
        (
            "access_log:",
            "- name: envoy.access_loggers.file",
            "  typed_config:",
            '    "@type": type.googleapis.com/envoy.extensions.access_loggers.file.v3.FileAccessLog',
            "    path: /var/log/envoy/distviz.log",
        ),
    ),
}


class GapTexts(NamedTuple):
    """advice: the sentences below the headline. lines: those to add to the proxy's configuration, if any."""

    headline: str
    advice: str
    lines: tuple[str, ...] = ()


def describe_gap(gap: LogGap) -> GapTexts:
    """The texts that replace the verdict and the table."""
    if gap["kind"] == "sampled" or gap["kind"] == "mixed":
        return GapTexts(*explain_wrong_load(gap["kind"]))
    if gap["kind"] == "zero_durations":
        return GapTexts(Phrase(_ZERO_DURATIONS), Phrase(_STATE_TIMES))
    advice, lines = _ADVICE.get(gap["product"], (_ANY_LOG, ()))
    return GapTexts(Phrase(_NO_DURATIONS), joined(Phrase(_STATE_TIMES), Phrase(advice)), lines)


def report_gap(kind: Literal["stress", "fix"], texts: GapTexts, warnings: Sequence[str]) -> Report:
    """A report without figures. warnings: those on the inputs."""
    finding = ReportFinding("no_prediction", Severity.UNDECIDED, texts.headline, texts.advice)
    distinct = tuple(dict.fromkeys(warnings))
    return Report(kind, Severity.UNDECIDED, texts.headline, findings=(finding,), warnings=distinct, outcome="no verdict")
