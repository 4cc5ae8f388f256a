"""The request for tokens, with the client authentication that the OpenID provider expects."""

from base64 import b64encode
from collections.abc import Container
from urllib.parse import quote_plus

import requests
from django.conf import settings

BASIC, POST = "client_secret_basic", "client_secret_post"
_CLIENT_ERRORS = ("invalid_client", "unauthorized_client", "invalid_request")


def request_tokens(endpoint: str, form: dict[str, str], supported: Container[str], timeout_s: float) -> requests.Response:
    """The provider's response to `form`, which holds the client's id and secret.

    Discovery lists what the provider supports, not what this client is registered for. So unless OIDC_CLIENT_AUTH names the
    method, a request whose client authentication is refused is repeated once with the other one.
    """
    if settings.OIDC_CLIENT_AUTH:
        return _post(endpoint, form, settings.OIDC_CLIENT_AUTH, timeout_s)
    first, second = (POST, BASIC) if POST in supported and BASIC not in supported else (BASIC, POST)
    response = _post(endpoint, form, first, timeout_s)
    refused = response.status_code in (401, 403) or (not response.ok and any(error in response.text for error in _CLIENT_ERRORS))
    return _post(endpoint, form, second, timeout_s) if refused else response


def _post(endpoint: str, form: dict[str, str], method: str, timeout_s: float) -> requests.Response:
    if method == POST:
        return requests.post(endpoint, data=form, timeout=timeout_s)
    body = dict(form)
    credentials = f"{quote_plus(body.pop('client_id'))}:{quote_plus(body.pop('client_secret'))}"  # RFC 6749, section 2.3.1
    return requests.post(
        endpoint, data=body, headers={"Authorization": f"Basic {b64encode(credentials.encode()).decode()}"}, timeout=timeout_s
    )
