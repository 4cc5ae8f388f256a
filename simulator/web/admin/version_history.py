"""The admin's version history of a scenario.

admin_versions.html
    scenario    the scenario
    versions    [{"id", "author", "created", "now": whether it is current}, ...], newest first
    page_data   {"who", "socket", "urls", "system": SYSTEM, "documents": of the versions, in the same order}
"""

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import render
from django.urls import reverse
from django.utils.translation import gettext as _

from simulator.runs import Mistake
from simulator.runs.models import Scenario
from simulator.runs.shelf import change_scenario
from simulator.web import shown
from simulator.web.admin.home_page import version_of
from simulator.web.pages import data_of
from simulator.web.who import who_of


def view(request: HttpRequest, scenario: Scenario, context: dict[str, object]) -> HttpResponse:
    """List the versions. A POST restores the whole document of "version"."""
    if request.method == "POST":
        version = version_of(scenario.versions.all(), request.POST.get("version", ""))
        try:
            change_scenario(scenario, who_of(request), version.document, confirmed=True)
        except Mistake as error:
            messages.error(request, error.say(_))
        else:
            messages.success(request, _("The scenario has been restored to that version."))
        return HttpResponseRedirect(reverse("admin:runs_scenario_change", args=[scenario.pk]))
    rows = list(scenario.versions.select_related("author"))
    return render(
        request,
        "admin_versions.html",
        {
            **context,
            "scenario": scenario,
            "versions": [
                {"id": row.pk, "author": row.author and row.author.get_username(), "created": row.created, "now": not number}
                for number, row in enumerate(rows)
            ],
            "page_data": data_of(request, system=shown.system(scenario.document["system"]), documents=[row.document for row in rows]),
        },
    )
