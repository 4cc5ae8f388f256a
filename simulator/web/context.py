"""What every page knows about its visitor."""

from django.http import HttpRequest

from simulator.stage.page_data import STRANGER
from simulator.web.load_errors import current_errors
from simulator.web.who import who_of


def site(request: HttpRequest) -> dict:
    """Context processor: {"site": {"open_mode", "may_create", "signed_in", "name", "staff"}, "slips": [SLIP (slips.py), ...]}.

    A request that was refused before it had a session (a host that is not ours, say) has a stranger's page.
    """
    return {"site": describe(request) if hasattr(request, "user") else STRANGER, "slips": current_errors()}


def describe(request: HttpRequest) -> dict:
    """The visitor as JSON, for templates and for `page_data.who`."""
    who = who_of(request)
    user = request.user
    return {
        "open_mode": who.open_mode, "may_create": who.may_create, "signed_in": user.is_authenticated,
        "name": user.get_username() if user.is_authenticated else "", "staff": user.is_staff,
    }
