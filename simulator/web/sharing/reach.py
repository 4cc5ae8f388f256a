"""Whether a link to this server could be opened elsewhere."""

from django.http import HttpRequest
from django.http.request import split_domain_port

from simulator.web.single_user import is_loopback


def on_loopback(request: HttpRequest) -> bool:
    """Whether the visitor has an address of this server that holds on its own machine alone."""
    return is_loopback(split_domain_port(request.get_host())[0])
