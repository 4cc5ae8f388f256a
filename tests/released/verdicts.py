"""Compares a release's report with the current one. Better rules may change the verdict, but no field and no measured number."""

from tests.released.compare import differences


def report_differences(before: dict, now: dict) -> list[str]:
    """Like `differences`, for a report or a response that has one."""
    return differences(*_without_verdicts(before, now))


def _without_verdicts(before: dict, now: dict) -> tuple[dict, dict]:
    if before.get("report"):
        old, new = _without_verdicts(before["report"], now["report"])
        return before | {"report": old}, _without_new_measures(before, now) | {"report": new}
    kinds = {finding["kind"] for finding in now["findings"]}
    return _describe(before, kinds), _describe(now, kinds)


def _without_new_measures(before: dict, now: dict) -> dict:
    """An experiment may list further measures after those of the release."""
    measures = (before.get("answer") or {}).get("measures")
    return now | {"answer": now["answer"] | {"measures": now["answer"]["measures"][: len(measures)]}} if measures else now


def _describe(report: dict, kinds: set[str]) -> dict:
    """Only a run's findings are measurements; the others depend on the ranking. A chart may have moved to another finding."""
    findings: dict[str, dict] = {}
    for finding in (finding for finding in report["findings"] if finding["kind"] in kinds):
        findings.setdefault(finding["kind"], finding | {"chart": None} if report["kind"] == "run" else dict.fromkeys(finding))
    tables = {table["key"]: _by_keys(table) for table in report["tables"]}
    return report | dict.fromkeys(("severity", "outcome", "assumptions", "conditions")) | {"findings": findings, "tables": tables}


def _by_keys(table: dict) -> dict:
    """Columns may be added, also to the `main` ones, and an experiment's configurations are listed best first, with their numbers."""
    keys = [column["key"] for column in table["columns"]]
    rows = [{key: cell | {"best": None} for key, cell in zip(keys, row["cells"], strict=True)} for row in table["rows"]]
    by_number = {str(row["number"]["value"] if "number" in row else place): row for place, row in enumerate(rows)}
    return table | {"columns": dict(zip(keys, table["columns"], strict=True)), "rows": by_number, "main": None}
