"""An Experiment as one HTML file that can be sent: what was asked, what came out, what was taken for granted.

Self-contained: styles and plots are in it, nothing is loaded, nothing runs.
"""

import json
from decimal import Decimal
from functools import partial

from simulator.standalone.markup import SafeString, format_html, format_html_join, mark_safe
from simulator.standalone.experiments.data import ExperimentData
from simulator.standalone.experiments.results import whole_cell_json
from simulator.reports.language import get_language, gettext as _
from simulator.standalone.experiment_report import advice as report_advice
from simulator.standalone.experiment_report.labels import amount, servers_title, shown_in, unit_of
from simulator.standalone.experiment_report.calibration import trace_calibration
from simulator.standalone.experiment_report.plots import COLOURS, plot
from simulator.standalone.experiment_report.traffic import traffic
from simulator.standalone.slo_text import format_slo

STYLE = """
body{font:15px/1.45 system-ui,sans-serif;max-width:62rem;margin:2rem auto;padding:0 1rem;color:#1a1a1a;background:#fff}
h1{font-size:1.6rem;margin-bottom:.2rem}h2{font-size:1.2rem;margin-top:2rem}
table{border-collapse:collapse;font-variant-numeric:tabular-nums;font-size:13px}
th,td{padding:.25rem .6rem;border-bottom:1px solid #ddd;text-align:right;white-space:nowrap}
th:first-child,td:first-child,td.text,th.text{text-align:left}th,td.text{white-space:normal}th{vertical-align:bottom}.wide td.text{min-width:4rem}.cells small{display:block}.wide table{font-size:12px}.wide :is(td,th){padding:.25rem .35rem}
.wide{overflow-x:auto;width:max-content;max-width:min(100vw - 2rem,50vw + 30rem)}@media print{.wide{overflow:visible;width:auto}.wide table{font-size:7px}.wide :is(td,th){padding:2px 3px}}
@media (max-width:40rem){body>table td{white-space:normal;padding:.25rem .35rem}}
td small{color:#666}.unstable{color:#a31515;font-weight:600}.sum{font-size:1.1rem}
.warnings{background:#fff6df;border-left:3px solid #946200;padding:.6rem 1rem .6rem 2rem}
figure{margin:1rem 0}svg{max-width:100%;height:auto}figcaption span{margin-right:1rem;display:inline-block}
svg text{font:11px system-ui,sans-serif;fill:#444}.grid{stroke:#e4e4e4}.end{text-anchor:end}.middle{text-anchor:middle}
.mark{width:14px;height:14px;vertical-align:-2px;margin-right:4px}pre{background:#f6f6f6;padding:1rem;overflow-x:auto;font-size:12px}
"""
TAILS_AT_MOST = len(COLOURS)
PAIRS_AT_MOST = 100
NOISE = 1e-9
"""An interval that is so small beside its number is arithmetic, not chance."""

DECIMALS = 12
"""Anything smaller is floating-point error."""

AT_ONCE = 1e-4
"""Times below this share of the longest are left out of a plot: nearly all requests took longer, and it would be empty there."""


def request_body(row: ExperimentData) -> dict:
    """The body of the POST request that reproduces an experiment."""
    return {"document": row.document, **{name: value for name, value in row.plan.items() if value is not None}}


def render(row: ExperimentData, facts: dict, system: dict, request: dict) -> str:
    """The report. facts: the experiment as JSON; system: with "modelled" and "left_out"; request: as `request_body` gives it."""
    results = _of_metrics(facts) if "metrics" in facts else [
        traffic(facts["recording"], facts["warnings"]), _sizes(facts), _plots(facts), _tails(row, facts), _cells(facts), _pairs(facts),
        _loads(facts)]
    parts = [_head(facts), report_advice.warnings(facts["warnings"]), _setting(facts), *results, report_advice.changes(facts["changes"]),
             trace_calibration(facts["calibration"], facts["warnings"]),
             _list(_("Assumptions"), facts["assumptions"]), _list(_("Modelled"), system["modelled"]),
             _list(_("Not modelled"), system["left_out"]), _again(request)]
    body = format_html_join("\n", "{}", ((part,) for part in parts))
    return format_html('<!doctype html>\n<html lang="{}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">'
                       "<title>{}</title><style>{}</style></head><body>\n{}\n</body></html>\n",
                       get_language(), facts["title"], mark_safe(STYLE), body)


def _head(facts: dict) -> SafeString:
    answer = facts["answer"]
    said = answer["sentence"] if answer else _("Not finished yet: {done} of {total} replications are done.").format(**facts)
    return format_html('<h1>{}</h1><p class="sum">{}</p>', facts["title"], said)


def _setting(facts: dict) -> SafeString:
    counted = (_("Events"), f"{facts['events']:,}") if "metrics" in facts else (_("Requests"), f"{facts['requests']:,}")
    rows = [
        (_("Replications"), f"{facts['done']:,}"), counted, (_("Seeds"), _seeds(facts)),
        (_("Duration of each replication"), f"{facts['duration_ns'] / 1e9:,g} s"),
        *((axis["title"], amount(_(", ").join(value["label"] for value in axis["values"]), unit_of(axis))) for axis in facts["axes"]),
        *([(_("SLO"), format_slo(facts["sizing"] or facts["objective"]))] if facts["sizing"] or facts["objective"] else []),
    ]
    return format_html("<h2>{}</h2><table>{}</table>", _("Question"),
                       format_html_join("", '<tr><td>{}</td><td class="text">{}</td></tr>', rows))


def _seeds(facts: dict) -> str:
    words = _("at most {count} per configuration, starting from {first}") if facts["sizing"] else _("{count} per configuration, starting from {first}")
    return words.format(count=facts["seeds"], first=facts["first_seed"])


def _sizes(facts: dict) -> SafeString:
    if not facts["sizing"] or not facts["answer"]:
        return mark_safe("")
    rows = ((_place(facts, size["at"]) or facts["title"], _count(size), size["said"])
            for size in facts["answer"]["sizes"])
    return format_html("<h2>{}</h2><table><tr><th></th><th>{}</th><th></th></tr>{}</table>", _("Servers needed"), _("Servers"),
                       format_html_join("", '<tr><td>{}</td><td>{}</td><td class="text">{}</td></tr>', rows))


def _count(size: dict) -> str:
    """The servers of a size or a cell: the total first, if there are several groups."""
    if "pool" in size:
        return _("{total} ({count} in group {group})").format(count=size["servers"], **size["pool"])
    return "–" if size["servers"] is None else str(size["servers"])


def _place(facts: dict, at: list) -> str:
    values = (axis["values"][index] for axis, index in zip(facts["axes"], at, strict=True) if index is not None)
    return ", ".join(value.get("setting", value["label"]) for value in values)


def _plots(facts: dict) -> SafeString:
    """Latency and goodput."""
    return _plotted(facts, [
        (_("Mean latency (ms)"), lambda cell: cell["latency_ms"] and cell["latency_ms"]["mean"]),
        (_("p99 latency (ms)"), lambda cell: cell["latency_ms"] and cell["latency_ms"]["p99"]),
        (_("Goodput (requests/s)"), lambda cell: cell["goodput_per_s"])])


def x_axis(facts: dict) -> tuple[int, str] | None:
    """The index and title of the axis to plot along: the load, or an axis of numbers. None if there is none, and for a sizing."""
    axes = facts["axes"]
    along = next((number for number, axis in enumerate(axes) if axis["load"]), None)
    if along is None:
        numeric = [number for number, axis in enumerate(axes) if len(axis["values"]) > 1 and all(
            type(value["value"]) in (int, float) for value in axis["values"])]
        along = min(numeric, key=lambda number: number == facts.get("compared"), default=None)
    if along is None or facts["sizing"]:
        return None
    unit = _("requests/s") if axes[along]["unit"] == "1/s" else axes[along]["unit"]
    return along, f"{axes[along]['title']} ({unit})" if unit else axes[along]["title"]


def _plotted(facts: dict, picks: list[tuple]) -> SafeString:
    """Along the load, or an axis of numbers: of every line of cells, each of `picks`, (title, function of a cell -> its estimate)."""
    if (axis := x_axis(facts)) is None:
        return mark_safe("")
    along, title = axis
    drawn = [(name, plot(_lines(facts, along, pick), title, name)) for name, pick in picks]
    return format_html_join("\n", "<h2>{}</h2>{}", [one for one in drawn if one[1]])


def _lines(facts: dict, along: int, pick) -> list[dict]:
    lines: dict = {}
    for cell in facts["cells"]:
        estimate = pick(cell)
        name = _place(facts, [index if number != along else None for number, index in enumerate(cell["at"])]) or facts["title"]
        line = lines.setdefault(name, [])
        if estimate:
            line.append((facts["axes"][along]["values"][cell["at"][along]]["value"], estimate["mean"], estimate["half"]))
    return [{"name": name, "points": points} for name, points in lines.items() if points]


def _tails(row: ExperimentData, facts: dict) -> SafeString:
    """The complementary distributions: of the numbers of servers found, of the last load that all are stable at, or of the first cells."""
    wanted = [cell["number"] for cell in facts["cells"] if cell["latency_ms"]]
    sizes = (facts["answer"] or {}).get("sizes", ())
    wanted = [probe["cell"] for size in sizes for probe in size["probes"] if probe["servers"] == size["servers"]] or wanted
    if facts["answer"] and facts["answer"].get("points"):
        best = max(reversed(facts["answer"]["points"]), key=lambda point: (sum(number in wanted for number in point["cells"]), point["at"].count(None)))
        wanted = [number for number in best["cells"] if number in wanted]
    series = []
    for cell in sorted((row.read_cell(number, "records", "tail") for number in sorted(wanted[:TAILS_AT_MOST])), key=lambda cell: cell.at):
        whole = whole_cell_json(row, cell)
        tail = whole["tail"]
        points = [(ms, share, None) for ms, share in zip(tail["ms"], tail["share"], strict=True) if ms > tail["ms"][-1] * AT_ONCE]
        servers = servers_title(whole) if cell.servers is not None else ""
        name = ", ".join(part for part in (_place(facts, cell.at), servers) if part)
        series.append({"name": name, "points": points, "marked": False})
    drawn = plot([one for one in series if one["points"]], _("Latency (ms)"), _("Fraction of slower requests"), True, True)
    return format_html("<h2>{}</h2>{}", _("Tail latency"), drawn) if drawn else mark_safe("")


def _cells(facts: dict) -> SafeString:
    places = [axis["title"] for axis in facts["axes"]] + ([_("Servers")] if facts["sizing"] else [])
    titles = [_("Mean (ms)"), "p50", "p90", "p99", "p99.9", _("Throughput (requests/s)"), _("Goodput (requests/s)"), _("Failed (%)"),
              _("Utilisation (%)"), _("Server-hours")]
    judged = _("Sufficient") if facts["sizing"] else _("Sustained")
    head = format_html_join("", '<th class="{}">{}</th>', (
        *(("text", title) for title in places), ("", _("Seeds")), ("text", judged), *(("", title) for title in titles)))
    probes = {probe["cell"]: probe for size in (facts["answer"] or {}).get("sizes", ()) for probe in size["probes"]}
    cells = sorted(facts["cells"], key=lambda cell: (cell["at"], cell["servers"] or 0))
    body = format_html_join("\n", "<tr>{}</tr>", ((_row(facts, cell, probes.get(cell["number"])),) for cell in cells))
    return format_html('<h2>{}</h2><div class="wide cells"><table><tr>{}</tr>{}</table></div>', _("All configurations"), head, body)


def _row(facts: dict, cell: dict, probe: dict | None) -> SafeString:
    labels = [axis["values"][index]["label"] for axis, index in zip(facts["axes"], cell["at"], strict=True)]
    labels += [_count(cell)] if facts["sizing"] else []
    latency = cell["latency_ms"]
    if latency:
        shown_latency = format_html_join("", "<td>{}</td>", ((_said(latency[name]),) for name in ("mean", "p50", "p90", "p99", "p99_9")))
    else:
        word = _("unstable") if cell["stable"] is False else "–"
        shown_latency = format_html('<td colspan="5" class="unstable text">{}</td>', word)
    rest = (cell["throughput_per_s"], cell["goodput_per_s"], _percent(cell["failure_share"]), _percent(cell["utilisation"]),
            cell["server_hours"])
    return format_html("{}<td>{}</td>{}{}{}", format_html_join("", '<td class="text">{}</td>', ((label,) for label in labels)), cell["done"],
                       _enough(probe) if probe else _served(cell), shown_latency, format_html_join("", "<td>{}</td>", ((_said(one),) for one in rest)))


def _percent(estimate: dict | None) -> dict | None:
    return estimate and estimate | {name: 100 * estimate[name] for name in ("mean", "half") if estimate[name]}


def _enough(probe: dict) -> SafeString:
    """Whether a number of servers is."""
    words = _("undecided") if probe["undecided"] else {True: _("yes"), False: _("no"), None: "–"}[probe["holds"]]
    return format_html('<td class="text{}">{}</td>', "" if probe["holds"] else " unstable", words)


def _served(cell: dict) -> SafeString:
    """Whether it was; of an objective, whether it was met."""
    held = cell["objective"]
    if cell["served"] is None:
        return mark_safe("<td>–</td>")
    if held is not None:
        words = _("SLO met") if held["met"] else _("SLO missed")
        return format_html('<td class="text{}" title="{}">{}</td>', "" if held["met"] else " unstable", held["sentence"], words)
    return format_html('<td class="text{}" title="{}">{}</td>', "" if cell["served"] else " unstable", cell["service"], _("yes") if cell["served"] else _("no"))


def _said(estimate: dict | None) -> SafeString | str:
    if estimate is None:
        return "–"
    if not estimate["half"] or estimate["half"] <= NOISE * abs(estimate["mean"]):
        return _four(estimate["mean"])
    return format_html("{} <small>± {}</small>", _four(estimate["mean"]), _half(estimate["half"]))


def _four(value: float, sign: str = "") -> str:
    """Four digits, or all before the point: 12,345 and not 1.234e+04."""
    return format(value, f"{sign},.0f") if abs(value) >= 1000 else format(Decimal(f"{round(value, DECIMALS):.4g}"), f"{sign},f")


def _half(value: float) -> str:
    """Two digits, written out: 150 and not 1.5e+02."""
    return format(Decimal(f"{round(value, DECIMALS):.2g}"), ",f")


def _pairs(facts: dict) -> SafeString:
    return _differences(facts, [(_("Mean: second minus first (ms)"), lambda pair: pair["mean_ms"]),
                                (_("p99: second minus first (ms)"), lambda pair: pair["p99_ms"])])


def _differences(facts: dict, picks: list[tuple]) -> SafeString:
    """picks: (title, function of a pair -> its difference) of each column."""
    answer = facts["answer"]
    if not answer or not answer.get("points"):
        return mark_safe("")
    labels = [value["label"] for value in facts["axes"][answer["compared"]]["values"]]
    rows = [(_place(facts, point["at"]), labels[pair["a"]], labels[pair["b"]], *(_differs(pick(pair)) for _title, pick in picks))
            for point in answer["points"] for pair in point["pairs"] if any(pick(pair) for _title, pick in picks)][:PAIRS_AT_MOST]
    if not rows:
        return mark_safe("")
    head = format_html_join("", '<th class="{}">{}</th>', (("", _("Point")), ("text", _("First")), ("text", _("Second")),
                                                          *(("", title) for title, _pick in picks)))
    body = format_html_join("\n", '<tr><td>{}</td><td class="text">{}</td><td class="text">{}</td>' + "<td>{}</td>" * len(picks) + "</tr>", rows)
    return format_html('<h2>{}</h2><p>{}</p><div class="wide"><table><tr>{}</tr>{}</table></div>', _("Paired differences (same seeds)"),
                       _("An asterisk marks a statistically significant difference."), head, body)


def _differs(diff: dict | None) -> SafeString | str:
    if diff is None:
        return "–"
    if diff["half"] <= NOISE * abs(diff["difference"]):
        return _four(diff["difference"], "+").replace("-", "−") + " *" * diff["significant"] if diff["difference"] else "0"
    return format_html("{} <small>± {}</small>{}", _four(diff["difference"], "+").replace("-", "−"), _half(diff["half"]), " *" if diff["significant"] else "")


def _loads(facts: dict) -> SafeString:
    answer = facts["answer"]
    if not answer or not answer.get("loads"):
        return mark_safe("")
    axis = facts["axes"][answer["loads"][0]["axis"]]
    lowest = amount(axis["values"][0]["label"], unit_of(axis))
    columns = [(_("Highest sustained load"), "largest_served", "served_open"), (_("Knee"), "knee", "knee_open")]
    if facts["objective"]:
        columns.insert(1, (_("Highest load that meets the SLO"), "largest_met", "met_open"))
    head = format_html_join("", "<th>{}</th>", ((title,) for title, _name, _open in columns))
    rows = ((_place(facts, one["at"]) or facts["title"], format_html_join("", "<td>{}</td>", (
        (_bound(one[name], one[is_open], axis["unit"], lowest if name != "knee" else ""),) for _title, name, is_open in columns)))
            for one in answer["loads"])
    return format_html('<h2>{}</h2><table><tr><th></th>{}</tr>{}</table>', _("Load"), head, format_html_join("", "<tr><td>{}</td>{}</tr>", rows))


def _bound(value: float | None, is_open: bool, unit: str, lowest: str) -> str:
    if value is None:
        return _("below {load}").format(load=lowest) if lowest else "–"
    return f"≥ {amount(f'{value:,.6g}', unit)}" if is_open else amount(f"{value:,.6g}", unit)


def _of_metrics(facts: dict) -> list[SafeString]:
    """The results where the system's own metrics are estimated: what else the answer says, plots, all cells, differences."""
    picks = [(_titled(metric), partial(_scaled, metric)) for metric in facts["metrics"]]
    others = list(facts["answer"]["sentences"].values())[1:] if facts["answer"] else []
    gaps = [(_("{metric}: second minus first").format(metric=title), pick) for title, pick in picks]
    return [*([_list(_("Other metrics"), others)] if others else []), _plotted(facts, picks), _metric_cells(facts, picks), _differences(facts, gaps)]


def _titled(metric: dict) -> str:
    unit, _times = shown_in(metric)
    return f"{metric['title']} ({unit})" if unit else metric["title"]


def _scaled(metric: dict, holder: dict) -> dict | None:
    """A cell's estimate of a metric, or a pair's difference in it, in the unit in which it is written."""
    found, (_unit, times) = holder["metrics"].get(metric["key"]), shown_in(metric)
    return found and found | {name: found[name] * times for name in ("mean", "difference", "half") if found.get(name)}


def _metric_cells(facts: dict, picks: list[tuple]) -> SafeString:
    titles = (_("Seeds"), *(title for title, _pick in picks), _("Seeds with violations"))
    head = format_html_join("", '<th class="{}">{}</th>', (*(("text", axis["title"]) for axis in facts["axes"]), *(("", title) for title in titles)))
    rows = ((*(axis["values"][index]["label"] for axis, index in zip(facts["axes"], cell["at"], strict=True)), cell["done"],
             *(_of_some(pick(cell), cell["done"]) for _title, pick in picks), cell["broken"]) for cell in facts["cells"])
    body = format_html_join("\n", "<tr>" + '<td class="text">{}</td>' * len(facts["axes"]) + "<td>{}</td>" * len(titles) + "</tr>", rows)
    return format_html('<h2>{}</h2><div class="wide cells"><table><tr>{}</tr>{}</table></div>', _("All configurations"), head, body)


def _of_some(estimate: dict | None, done: int) -> SafeString | str:
    """An estimate, with how many seeds it is of where some have no value."""
    if estimate is None or estimate["count"] == done:
        return _said(estimate)
    return format_html("{} <small>({})</small>", _said(estimate), _("{done} of {seeds} seeds").format(done=estimate["count"], seeds=done))


def _list(title: str, sentences) -> SafeString:
    return format_html("<h2>{}</h2><ul>{}</ul>", title, format_html_join("", "<li>{}</li>", ((sentence,) for sentence in sentences)))


def _again(request: dict) -> SafeString:
    """What makes the same numbers again."""
    body = json.dumps(request, ensure_ascii=False, indent=1)
    return format_html("<h2>{}</h2><details><summary>{}</summary><pre>{}</pre></details>", _("How to reproduce"),
                       _("POST this to /api/experiments/ to reproduce the results exactly."), body)
