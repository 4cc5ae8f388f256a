"""The OpenAPI document: what all operations share, said once."""

from django.utils.translation import gettext_noop as N_
from drf_spectacular.extensions import OpenApiAuthenticationExtension
from drf_spectacular.types import OpenApiTypes
from drf_spectacular.utils import OpenApiParameter, OpenApiResponse, extend_schema

from simulator.reports.model import Report
from simulator.routes.request import Request
from simulator.runs.models import State
from simulator.web.api import shapes
from simulator.web.api.request_serializers import parameters_of, serializer_of
from simulator.web.api.typed_shapes import shape_of
from simulator.web.recordings.proxy_serializers import EditedProxyConfig, NewProxyConfig, PatchedProxyConfig, PreviewProxyConfig

MEANINGS = {
    400: "The request is invalid; `field` names the offending field.",
    401: "The token is invalid.",
    403: "Permission denied, or the CSRF token is missing.",
    404: "Not found, or not visible to you.",
    409: "The request conflicts with the current state of the resource.",
    413: "The request exceeds a size limit.",
    415: "Unsupported content type.",
    422: "This Idempotency-Key was already used with a different body.",
    429: "A rate limit or concurrency limit was exceeded.",
    503: "A required service is not responding.",
    507: "The server is out of disk space.",
}
ERRORS_OF_PARAMETERS = {"confirm": 409, "Idempotency-Key": 422}
PAGING = [OpenApiParameter("limit", int, description=N_("At most 200.")), OpenApiParameter("offset", int)]
STATE_FILTER = OpenApiParameter("state", str, enum=State.values)
BINARY = OpenApiTypes.BINARY
REPORT = shape_of(Report, "Report")
UPLOADS = (shapes.NewRecording, shapes.PreviewRecording, NewProxyConfig, PreviewProxyConfig, PatchedProxyConfig, EditedProxyConfig)


class SessionScheme(OpenApiAuthenticationExtension):
    """The session cookie, as OpenAPI writes it."""

    target_class = "simulator.web.api.base.Session"
    name = "session"

    def get_security_definition(self, auto_schema):
        """A cookie."""
        return {"type": "apiKey", "in": "cookie", "name": "sessionid"}


def operation(summary: str, answer=None, *errors: int, status: int = 200, body=None, media: str = "", may_be_empty: bool = False,
              query: type[Request] | None = None, other_answers: dict[str, object] | None = None, **more):
    """Document one operation: what it does, its answer, its body, and the errors that its request does not imply.

    body: a serializer or a declared Request. query: the declared Request of a GET. other_answers: by media type, besides JSON.
    """
    if isinstance(body, type) and issubclass(body, Request):
        body = serializer_of(body)
    if query:
        more["parameters"] = [*parameters_of(query), *more.get("parameters", ())]
    names = [getattr(parameter, "name", None) for parameter in more.get("parameters", ())]
    codes = {401, 403, 404, 429, 503, 507, *errors, *((400, 413, 415) if body else ()), *((400,) if query else ())}
    codes |= {code for name, code in ERRORS_OF_PARAMETERS.items() if name in names}
    wrong = {code: OpenApiResponse(shapes.Error, MEANINGS[code]) for code in sorted(codes)}
    key = (status, media) if media else status
    request = {"multipart/form-data": body} if body in UPLOADS else body
    empty = {204: None} if may_be_empty else {}
    others = {(status, other): shape for other, shape in (other_answers or {}).items()}
    document = extend_schema(summary=summary, request=request, responses={key: answer, **others, **empty, **wrong}, **more)

    def described(method):
        method.__doc__ = summary
        return document(method)

    return described


def list_operation(operation_id: str, summary: str, shape, *filters):
    """Document an operation that returns one page of a list of `shape`. filters: its own query parameters."""
    return operation(summary, shapes.page_of(shape), 400, operation_id=operation_id, parameters=[*filters, *PAGING])
