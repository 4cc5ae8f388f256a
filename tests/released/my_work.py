"""Reads the titles of My work, and names the reports that a copy holds."""

from unittest.mock import patch

from django.test import Client
from django.test.utils import instrumented_test_render

from tests.web.my_work import rows


def read_rows(client: Client) -> list:
    """The ShownRows of all pages. Outside pytest, a response has no context unless rendering is instrumented."""
    with patch("simulator.web.my_work.pages.ROWS_A_PAGE", 100), patch("django.template.Template._render", instrumented_test_render):
        return rows(client)


def report_addresses(kept: dict, runs: dict[str, dict]) -> dict[str, str]:
    """By the report's path in the copy, without `.json`."""
    return {
        **{f"reports/{name}": f"/api/runs/{run['id']}/report/" for name, run in runs.items()},
        **{f"reports/comparisons.{name}": f"/api/comparisons/{id}/report/" for name, id in kept["comparisons"].items()},
        **{f"reports/repeats.{name}": f"/api/repeats/{id}/" for name, id in kept["repeats"].items()},
    }
