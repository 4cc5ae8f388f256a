"""The request and response bodies for proxy configurations, and the advice that accompanies results."""

from django.core.files.uploadedfile import UploadedFile
from django.http import QueryDict
from django.utils.translation import gettext_noop as N_
from rest_framework import serializers as s

from simulator.importers.report.proxy_report import Report
from simulator.web.api.typed_shapes import shape_of

ProxyReportShape = shape_of(Report)
UPSTREAM = N_("The only upstream, backend or cluster to simulate. By default, all that are in use.")
WARNINGS = N_("Warnings about the log, the proxy configuration and settings that the strategy ignores.")
_FILES = N_("One file, a zip or tar archive of a folder, or several files in repeated fields.")


class ProxyFiles(s.FileField):
    """A file field that may be repeated. Its value is a list."""

    def get_value(self, dictionary: QueryDict) -> object:
        """All files of this name."""
        value = super().get_value(dictionary)
        return dictionary.getlist(self.field_name) if isinstance(value, UploadedFile) else value

    def to_internal_value(self, data: object) -> list[UploadedFile]:
        """One of several may be empty."""
        files, validate = data if isinstance(data, list) else [data], super().to_internal_value
        self.allow_empty_file = len(files) > 1
        return [validate(file) for file in files]


class PreviewProxyConfig(s.Serializer):
    """nginx.conf, the output of nginx -T, haproxy.cfg, Envoy YAML, a Caddyfile or Traefik's configuration. The file is not stored."""

    file = ProxyFiles(help_text=_FILES)
    upstream = s.CharField(required=False, max_length=1000, help_text=UPSTREAM)
    scenario = s.SlugField(
        required=False,
        max_length=100,
        help_text=N_("The key of a load balancer scenario that supplies the traffic, actions and server capacities."),
    )


class NewProxyConfig(PreviewProxyConfig):
    """A proxy configuration to create a scenario from. The file is not stored."""

    visibility = s.ChoiceField(choices=("private", "unlisted", "public"), default="private")


class LogSetupFields(s.Serializer):
    """The setup that wrote a log."""

    workers = s.IntegerField(
        required=False, min_value=1, max_value=10_000, help_text=N_("How many requests each server currently processes concurrently.")
    )
    strategy = s.CharField(required=False, max_length=100, help_text=N_("The name of the current load balancing strategy."))
    proxy_config = ProxyFiles(required=False, help_text=N_("The configuration of the proxy that wrote the log. It is not stored."))
    upstream = s.CharField(required=False, max_length=1000, help_text=UPSTREAM)


class PoolInUse(s.Serializer):
    """A pool with the number of its servers, of its routes, and of its requests in the log. `key` is that of its row in a stress test."""

    key = s.CharField()
    name = s.CharField()
    servers = s.IntegerField()
    routes = s.IntegerField()
    requests = s.IntegerField(allow_null=True)


class UnreadPool(s.Serializer):
    """A pool that is in use, but cannot be simulated."""

    name = s.CharField()
    cause = s.CharField()


class PoolFields(s.Serializer):
    """The pools of a proxy configuration, most traffic first."""

    pools = PoolInUse(many=True, required=False)
    unused = s.ListField(child=s.CharField(), required=False)
    unread = UnreadPool(many=True, required=False)


class ProxyPreviewShape(PoolFields):
    """A preview of a proxy configuration. `report` is that of the first pool. `upstream` is null if none of several was chosen."""

    upstreams = s.ListField(child=s.CharField())
    upstream = s.CharField(allow_null=True)
    report = ProxyReportShape()


class ProxyChangesShape(s.Serializer):
    """The lines to change in the proxy configuration to get one lane or one configuration of an experiment."""

    title = s.CharField()
    lane = s.IntegerField(required=False)
    cell = s.IntegerField(required=False)
    suitable = s.BooleanField(help_text=N_("Whether this configuration was stable, stayed within the error limit and met the SLO."))
    product = s.CharField()
    edits = s.ListField(child=s.DictField(), help_text=N_("Each has file, line, place, remove and add. Empty if nothing needs to change."))
    notes = s.ListField(child=s.CharField())
    exact = s.BooleanField(help_text=N_("Whether the proxy can express every simulated option."))
    text = s.CharField(allow_blank=True, help_text=N_("The edits as a diff."))


class AdviceFields(s.Serializer):
    """The advice that accompanies a comparison or an experiment."""

    warnings = s.ListField(child=s.CharField(), help_text=WARNINGS)
    changes = ProxyChangesShape(
        many=True,
        help_text=N_(
            "Best configuration first. Empty until the results are complete, and unless the scenario came from a proxy configuration."
        ),
    )


class PatchedProxyConfig(s.Serializer):
    """The configuration that a scenario was imported from, and the fix to apply to it. The file is not stored."""

    file = ProxyFiles(help_text=_FILES)
    upstream = s.CharField(required=False, max_length=1000, help_text=N_("The upstream, backend or cluster. By default the scenario's."))
    key = s.CharField(max_length=100, help_text=N_("The key of a fix: settings or servers."))


class EditedProxyConfig(s.Serializer):
    """A proxy configuration with an edit, its base without it, and a log that the base wrote. No file is stored."""

    proxy_config = ProxyFiles(help_text=_FILES)
    base = ProxyFiles(help_text=_FILES)
    log = s.FileField(required=False)
    conditions = s.CharField(
        required=False,
        max_length=100_000,
        help_text=N_("A JSON object with any of objective, traffic, upstream, mapping, tests, load, fault_s, seeds and first_seed."),
    )
    output = s.ChoiceField(choices=("json", "markdown", "sarif"), default="json")
    folder = s.CharField(required=False, max_length=1000, help_text=N_("For SARIF: the folder of the edited files in their repository."))
