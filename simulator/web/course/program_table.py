"""The program runs that were submitted to a class, as the context of its page and as rows of a CSV file."""

from collections.abc import Iterator, Sequence

from django.urls import reverse
from django.utils.translation import gettext as _

from simulator.rendering.told import in_language
from simulator.runs.access import Who
from simulator.runs.course.program_submissions import Submitted, own_program_submissions, submittable_runs
from simulator.runs.models import CourseClass, ProgramSubmission
from simulator.runs.program_runs.flags import option_flags, target_flags

MAX_ROWS = 500
"""On the page. The CSV file has all."""
VERDICTS = {"yes": "valid", "no": "invalid", "unknown": "unknown"}


def for_teacher(submitted: Sequence[Submitted]) -> dict[str, object]:
    """The context of classes/_programs.html."""
    rows = [{"name": row.name, "account": row.account, **_row(row.submission)} for row in submitted[:MAX_ROWS]]
    return {"rows": rows, "more": len(submitted) - len(rows)}


def for_learner(course_class: CourseClass, who: Who) -> dict[str, object]:
    """The context of classes/_own_programs.html."""
    runs = submittable_runs(course_class, who)
    return {
        "rows": [*map(_row, own_program_submissions(course_class, who))],
        "runs": [{"id": run.pk, "title": in_language(run.document["title"]), "created": run.created} for run in runs],
    }


def csv_rows(submitted: Sequence[Submitted], origin: str) -> Iterator[list[str | int]]:
    """The header, then one row for each submission. `origin` begins each URL. The text is not yet guarded against formulas."""
    yield [
        "name",
        "account",
        "program",
        "workload",
        "options",
        "targets",
        "added_faults",
        "verdict",
        "failed_check",
        "verification",
        "submitted",
        "recording",
        "run",
    ]
    for row in submitted:
        found, config = row.submission, row.submission.config
        yield [
            row.name,
            row.account,
            found.program,
            config["workload"],
            " ".join(option_flags(config)),
            " ".join(target_flags(config)),
            found.faults,
            VERDICTS[found.verdict],
            found.check_title,
            "unverified",
            found.created.isoformat(timespec="seconds"),
            config["recording"],
            origin + reverse("run", args=[found.run_id]),
        ]


def _row(submission: ProgramSubmission) -> dict[str, object]:
    config = submission.config
    return {
        "run": submission.run_id,
        "program": submission.program,
        "workload": config["workload"],
        "options": option_flags(config),
        "targets": target_flags(config),
        "faults": submission.faults,
        "verdict": submission.verdict,
        "check": submission.check_title and _(submission.check_title),
        "created": submission.created,
    }
