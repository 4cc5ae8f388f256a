"""Whether a link to this server could be opened elsewhere."""

from django.http import HttpRequest
from django.http.request import split_domain_port

from simulator.web.single_user import is_loopback


def on_loopback(request: HttpRequest) -> bool:
    """Whether the request's host name only works on the server's own machine."""
    return is_loopback(split_domain_port(request.get_host())[0])
