"""When the server requires confirmation, the user is prompted."""

import pytest

from tests.front.site import Answer, told

pytestmark = pytest.mark.slow

ASK = """async () => (await import("/static/distviz/lib/rest.js")).askSure("DELETE", "/api/runs/1/")"""


@pytest.mark.parametrize("sure", [True, False])
def test_delete_affecting_others_needs_confirmation(page, site, sure):
    asked, said = [], []

    def answer(request):
        asked.append(request.path)
        return Answer("", status=204) if "confirm" in request.path else told({"error": "It has branches.", "field": "confirm"}, 409)

    def decide(dialog):
        said.append(dialog.message)
        dialog.accept() if sure else dialog.dismiss()

    site.answer("/api/", answer)
    page.goto(f"{site}/tests/front/charts/blank.html")
    page.once("dialog", decide)
    assert page.evaluate(ASK) is sure and said == ["It has branches."]
    assert asked == ["/api/runs/1/", "/api/runs/1/?confirm=true"][: 1 + sure]
    page.troubles.clear()  # the expected 409 before confirmation
