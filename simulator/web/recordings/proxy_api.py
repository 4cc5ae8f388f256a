"""Proxy configurations over REST: preview one, or create a scenario from it."""

from django.utils.translation import gettext_noop as N_
from rest_framework.request import Request
from rest_framework.response import Response

from simulator.runs import access
from simulator.runs.models import Scenario
from simulator.runs.recordings import proxy_config
from simulator.web import lookup, shown
from simulator.web.api import shapes
from simulator.web.api.base import CONFIRM, checked, confirmed
from simulator.web.api.schema import operation
from simulator.web.recordings.api import Upload
from simulator.web.recordings.proxy_serializers import NewProxyConfig, PreviewProxyConfig, ProxyPreviewShape


class ProxyConfig(Upload):
    """A scenario built from a proxy configuration."""

    @operation(
        N_("Create a custom scenario from an NGINX, HAProxy, Envoy, Caddy or Traefik configuration."),
        shapes.WholeScenario,
        status=201,
        body=NewProxyConfig,
        parameters=CONFIRM,
    )
    def post(self, request: Request) -> Response:
        """Create the scenario."""
        access.needs_create(self.who)
        wanted = checked(NewProxyConfig, request)
        file, base = proxy_config.proxy_file(wanted["file"], wanted.get("upstream")), _base(wanted.get("scenario"), self.who)
        made = proxy_config.store_proxy_config(file, base, self.who, wanted["visibility"], confirmed(request))
        return Response(shown.whole_card(made, self.who), status=201)


class ProxyPreview(Upload):
    """A preview of a proxy configuration."""

    @operation(
        N_("List the upstreams of a proxy configuration, and which directives would be used, approximated or ignored."),
        ProxyPreviewShape,
        body=PreviewProxyConfig,
    )
    def post(self, request: Request) -> Response:
        """Parse the file without saving anything."""
        access.needs_create(self.who)
        wanted = checked(PreviewProxyConfig, request)
        file, base = proxy_config.proxy_file(wanted["file"], wanted.get("upstream")), _base(wanted.get("scenario"), self.who)
        return Response(proxy_config.preview_proxy_config(file, base, self.who))


def _base(key: str | None, who: access.Who) -> Scenario | None:
    return lookup.scenario(key, who) if key else None
