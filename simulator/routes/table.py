"""The routes that an interactive site answers, and the server's view for each. Paths are below /api/."""

from pkgutil import resolve_name
from typing import NamedTuple

from simulator.routes.request import Request


class Route(NamedTuple):
    """Code is named here, not imported: both ends lie in higher layers, and a browser loads each module on first use."""

    method: str
    path: str
    """With at most one placeholder, as its second part: `{id}` for a run, a comparison or a study, and `{key}` for a challenge."""
    browser: str
    """A function below simulator.browser_engine, which takes a Call."""
    server: str | None = None
    """A view below simulator.web."""
    request: str | None = None
    """A Request below simulator.routes, or by its full name: the query of a GET, and otherwise the body."""
    status: int = 200
    """Of a success."""
    why_no_server: str = ""

    def load_request(self) -> type[Request] | None:
        """The class that `request` names."""
        if self.request is None:
            return None
        declared: type[Request] = resolve_name(self.request if self.request.startswith("simulator.") else f"{__package__}.{self.request}")
        return declared


_STUDY = "simulator.studies.api_requests.NewStudy"
_SOURCE = "simulator.studies.stress.api_requests.StressSource"
_PARTS = "simulator.studies.stress.api_requests.TableParts"
_POSITION = "simulator.studies.stress.api_requests.StressPosition"

SHARED = (
    Route("POST", "scenarios/check/", "run_routes.check", "api.scenarios.Check", "runs.DocumentOnly"),
    Route("POST", "runs/", "run_routes.create_run", "runs.api.Runs", "runs.NewRun", 201),
    Route("GET", "runs/{id}/", "run_routes.show", "runs.api.OneRun"),
    Route("POST", "runs/{id}/branch/", "run_routes.branch", "runs.api.Branch", "runs.Branching", 201),
    Route("POST", "runs/{id}/cancel/", "run_routes.cancel", "runs.api.Cancel"),
    Route("PATCH", "runs/{id}/layout/", "workbench_routes.layout", "workbench.api.Layout", "workbench.LayoutChange"),
    Route("GET", "runs/{id}/report/", "result_routes.report", "runs.reports_api.RunReport"),
    Route("GET", "runs/{id}/verdicts/", "result_routes.verdicts", "histories.api.Verdicts"),
    Route("GET", "runs/{id}/why/", "result_routes.why", "runs.api.Why", "results.ChosenEvent"),
    Route("GET", "runs/{id}/causes/", "cause_routes.causes", "runs.causes_api.RunCauses"),
    Route("POST", "runs/{id}/causes/compare/", "cause_routes.compare", "runs.causes_api.CompareCause", "results.ChosenAlternative", 201),
    Route("GET", "runs/{id}/requests.csv", "export_routes.requests_csv", "runs.exports_api.RequestsCSV"),
    Route("GET", "runs/{id}/requests.json", "export_routes.requests_json", "runs.exports_api.RequestsJSON"),
    Route("GET", "runs/{id}/messages.csv", "export_routes.messages_csv", "runs.exports_api.MessagesCSV"),
    Route("GET", "runs/{id}/messages.json", "export_routes.messages_json", "runs.exports_api.MessagesJSON"),
    Route("GET", "runs/{id}/series.csv", "export_routes.series_csv", "runs.exports_api.SeriesCSV"),
    Route("GET", "runs/{id}/series.json", "export_routes.series_json", "runs.exports_api.SeriesJSON"),
    Route("GET", "runs/{id}/history.json", "export_routes.history_json", "runs.exports_api.HistoryJSON"),
    Route("GET", "runs/{id}/history.edn", "export_routes.history_edn", "runs.exports_api.HistoryEDN"),
    Route("GET", "runs/{id}/shiviz.log", "export_routes.shiviz", "runs.exports_api.ShiViz"),
    Route("GET", "runs/{id}/chrome-trace.json", "export_routes.chrome_trace", "runs.exports_api.ChromeTrace"),
    Route("GET", "runs/{id}/document.json", "export_routes.document", "runs.exports_api.WholeDocument"),
    Route("POST", "comparisons/", "run_routes.create_comparison", "runs.comparisons_api.Comparisons", "runs.NewComparison", 201),
    Route("GET", "comparisons/{id}/", "run_routes.show", "runs.comparisons_api.OneComparison"),
    Route("POST", "comparisons/{id}/branch/", "run_routes.branch", "runs.comparisons_api.Branch", "runs.Branching", 201),
    Route("POST", "comparisons/{id}/lanes/", "run_routes.change_lanes", "runs.comparisons_api.Lanes", "runs.NewLanes", 201),
    Route("GET", "comparisons/{id}/report/", "result_routes.report", "runs.reports_api.ComparisonReport"),
    Route("GET", "comparisons/{id}/causes/", "cause_routes.causes", "runs.causes_api.ComparisonCauses"),
    Route("POST", "challenges/{key}/runs/", "challenge_routes.start", "challenges.api.Beginning", "challenges.Begin", 201),
    Route("POST", "challenges/{key}/judge/", "challenge_routes.judge", "challenges.api.Judge", "challenges.Judging"),
    Route("POST", "stress-tests/", "studies.page_routes.create", "experiments.tables_api.StressTests", _SOURCE, 201),
    Route("GET", "stress-tests/{id}/", "studies.page_routes.show_parts", "experiments.tables_api.OneStressTest", _PARTS),
    Route("POST", "stress-tests/{id}/watch/", "studies.page_routes.watch", "experiments.tables_api.WatchStress", _POSITION, 201),
    Route("GET", "stress-tests/{id}/results.json", "studies.page_routes.export_json", "experiments.tables_api.StressJSON"),
    Route("GET", "stress-tests/{id}/results.csv", "studies.page_routes.export_csv", "experiments.tables_api.StressCSV"),
    Route("GET", "stress-tests/{id}/report.html", "studies.page_routes.export_html", "experiments.tables_api.StressReport"),
    Route("POST", "studies/", "studies.routes.create", "experiments.studies_api.Studies", _STUDY, 201),
    Route("GET", "studies/{id}/", "studies.routes.show", "experiments.studies_api.OneStudy"),
    Route("GET", "studies/{id}/results/", "studies.routes.list_results", "experiments.studies_api.Results"),
)

_PROGRAMS = "A server never runs a user's program."
_FILE = "The worker has no network, so the page supplies the files. A server has GET runs/{id}/file.html."
_NO_WORKERS = "A server's workers compute a study and store its results; here the page does both."

SITE_ONLY = (
    Route("GET", "stages/{id}/", "run_routes.stage", why_no_server="A server puts this data into the page."),
    Route("POST", "programs/", "program_routes.replay", why_no_server=_PROGRAMS),
    Route("POST", "programs/flags/", "program_routes.check_flags", why_no_server=_PROGRAMS),
    Route("POST", "programs/export/", "program_routes.export", why_no_server=_PROGRAMS),
    Route("POST", "runs/{id}/needed-files/", "file_routes.needed_files", why_no_server=_FILE),
    Route("POST", "runs/{id}/file.html", "file_routes.file", why_no_server=_FILE),
    Route("POST", "runs/{id}/rename/", "workbench_routes.rename", why_no_server="Only a link changes with the run's layout."),
    Route("GET", "runs/{id}/budget/", "workbench_routes.budget", why_no_server="It is the share of the browser's own limit."),
    Route("PUT", "studies/{id}/results/", "studies.routes.restore_results", why_no_server=_NO_WORKERS),
    Route("POST", "studies/{id}/advance/", "studies.routes.advance", why_no_server=_NO_WORKERS),
    Route("POST", "studies/{id}/cancel/", "studies.routes.cancel", why_no_server="A server cancels it as an experiment or a hunt."),
    Route("POST", "stress-tests/{id}/advance/", "studies.page_routes.advance", why_no_server=_NO_WORKERS),
    Route("GET", "stress-tests/{id}/tasks/", "studies.page_routes.list_results", why_no_server=_NO_WORKERS),
    Route("PUT", "stress-tests/{id}/tasks/", "studies.page_routes.restore_results", why_no_server=_NO_WORKERS),
    Route("POST", "stress-tests/{id}/cancel/", "studies.page_routes.cancel", why_no_server="A server cancels it as an experiment."),
)
