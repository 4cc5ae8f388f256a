"""The fields with which an upload of traces states what the file lacks, and the response that says whether they applied."""

from django.utils.translation import gettext_noop as N_
from rest_framework import serializers as s


class TraceFields(s.Serializer):
    """Facts that the file lacks. A kind of file to which one does not apply ignores it."""

    cores = s.CharField(
        required=False,
        allow_blank=True,
        max_length=10_000,
        help_text=N_(
            "The cores of each service: one number, or numbers by service, as in orders=4, payments=2. For traces this is the total; for "
            "Compose files and Kubernetes manifests it is per instance."
        ),
    )
    sampling_rate = s.CharField(
        required=False,
        allow_blank=True,
        max_length=100,
        help_text=N_("Traces only. The fraction of requests that were traced, as in 0.1 or 10%."),
    )
    threads = s.CharField(
        required=False,
        allow_blank=True,
        max_length=10_000,
        help_text=N_(
            "Traces only. The threads or workers of each instance: one number, or numbers by service, as in orders=16, catalog=2."
        ),
    )
    pools = s.CharField(
        required=False,
        allow_blank=True,
        max_length=10_000,
        help_text=N_(
            "Traces only. The connection pool size of each calling instance: one number for all links to databases, orders=4 for those "
            "of one service, or orders->postgresql=4 for one link."
        ),
    )


class ImportFields(s.Serializer):
    """What was imported."""

    file_kind = s.CharField(help_text=N_("The kind of file: traces, compose or kubernetes."))
    accepts = s.ListField(child=s.CharField(), help_text=N_("The optional form fields that apply to this kind of file."))
