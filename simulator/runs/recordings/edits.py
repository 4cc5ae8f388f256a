"""Compares two uploaded versions of a proxy configuration in a job. Nothing is stored."""

import json
import posixpath
from collections.abc import Mapping
from dataclasses import dataclass, replace
from io import BytesIO
from typing import BinaryIO
from urllib.parse import quote

from django.core.files.uploadedfile import UploadedFile

from simulator.runs.access import Budget, Who, needs_create
from simulator.runs.recordings.proxy_config import ProxyFile
from simulator.runs.recordings.uploads import read_in_job

MEDIA_TYPES = {"json": "application/json", "markdown": "text/markdown; charset=utf-8", "sarif": "application/sarif+json"}


@dataclass(frozen=True, slots=True)
class UploadedEdit:
    """conditions: an EditRequest, whose objective may be text. form: a key of MEDIA_TYPES. folder: that of the edited files, for SARIF."""

    edited: ProxyFile
    base: ProxyFile
    conditions: Mapping[str, object]
    form: str
    folder: str


def compare_uploads(edit: UploadedEdit, log: UploadedFile | None, who: Who) -> str:
    """The result in the wanted form. Raises Mistake."""
    needs_create(who)
    return read_in_job(_compare, log or BytesIO(), log.name if log else "", edit, who.budget)


def _compare(file: BinaryIO, log_name: str, edit: UploadedEdit, budget: Budget) -> str:
    """The study is imported here, because the web server needs none of it."""
    from simulator.studies.edit import opening
    from simulator.studies.edit.baseline import LogFile
    from simulator.studies.edit.cells import compute_cell
    from simulator.studies.edit.editor.bodies import read_conditions
    from simulator.studies.edit.editor.comparing import check_cost
    from simulator.studies.edit.editor.session import Allowance
    from simulator.studies.edit.exports.markdown import as_markdown
    from simulator.studies.edit.exports.sarif import as_sarif
    from simulator.studies.edit.verdict.result import describe_comparison

    request = read_conditions({"conditions": edit.conditions})
    sources = (opening.Source(files.name, replace(files, upstream=request.upstream).setup) for files in (edit.base, edit.edited))
    base, edited = opening.read_versions(*sources)
    baseline = opening.open_baseline(base, LogFile(log_name, file) if log_name else None, request)
    check_cost(baseline, Allowance(budget.upload_bytes, budget.experiment_replications, budget.experiment_requests))
    comparison = opening.open_comparison(baseline, edited)
    for cells in comparison.list_stages():
        comparison.outcomes.update({cell.key: compute_cell(cell) for cell in cells})
    result = describe_comparison(comparison)
    if edit.form == "sarif":
        return as_sarif(result, {path: quote(posixpath.join(edit.folder, path)) for path in (*edited.texts, *base.texts)})
    return as_markdown(result) if edit.form == "markdown" else json.dumps(result.document(), ensure_ascii=False)
