"""The stress test of an edited proxy configuration over REST."""

from django.http import HttpResponse
from django.utils.translation import gettext_noop as N_
from drf_spectacular.types import OpenApiTypes
from rest_framework import serializers as s
from rest_framework.request import Request

from simulator.runs import Mistake, access
from simulator.runs.recordings.edits import MEDIA_TYPES, UploadedEdit, compare_uploads
from simulator.runs.recordings.proxy_config import proxy_file
from simulator.studies.edit.model import EditResult
from simulator.web.api.base import checked
from simulator.web.api.parsers import parse
from simulator.web.api.schema import operation
from simulator.web.api.typed_shapes import shape_of
from simulator.web.recordings.api import Upload
from simulator.web.recordings.proxy_serializers import EditedProxyConfig


class EditStressResult(shape_of(EditResult, "Edit")):  # type: ignore[misc]
    """What an edit makes better or worse. `is_regression` is true if any test or check of any pool got worse."""

    format = s.CharField()


class EditStressTest(Upload):
    """Two versions of a proxy configuration under the same requests and faults."""

    @operation(
        N_("Compare an edited proxy configuration with its base. The response is the finished result, and nothing is stored."),
        EditStressResult,
        body=EditedProxyConfig,
        other_answers={"text/markdown": OpenApiTypes.STR, MEDIA_TYPES["sarif"]: OpenApiTypes.OBJECT},
    )
    def post(self, request: Request) -> HttpResponse:
        """See the operation."""
        access.needs_create(self.who)
        wanted = checked(EditedProxyConfig, request)
        conditions = parse(wanted.get("conditions") or "{}")
        if not isinstance(conditions, dict):
            raise Mistake("conditions", N_("conditions must be a JSON object."))
        edited, base = (proxy_file(wanted[field], None) for field in ("proxy_config", "base"))
        edit = UploadedEdit(edited, base, conditions, wanted["output"], wanted.get("folder", "").strip("/"))
        return HttpResponse(compare_uploads(edit, wanted.get("log"), self.who), content_type=MEDIA_TYPES[edit.form])
