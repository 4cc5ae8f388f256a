"""The canvas imports OTLP protobuf and console output."""

import pytest
from playwright.sync_api import expect

from tests.front.canvas import part
from tests.importers.traces.sdk_output import bodies, framed, printed

pytestmark = pytest.mark.soak  # further formats of the import in test_workbench.py

FILES = {"export.pb": framed(bodies(20)), "traces.txt": printed(count=20).encode()}


@pytest.mark.parametrize("name", FILES)
def test_a_chosen_file_is_imported_as_traces(page, name):
    page.goto("/draw/")
    page.locator(".workbench-start input[type=file]").set_input_files({"name": name, "mimeType": "", "buffer": FILES[name]})
    page.get_by_label("Cores per service").fill("2")
    page.get_by_role("button", name="Import", exact=True).click()
    expect(part(page, "postgresql")).to_be_visible()
