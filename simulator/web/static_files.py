"""Serves static files ahead of Django, so that the up to 170 modules of a stage do not queue behind page requests."""

from asgiref.typing import ASGI3Application, ASGIReceiveCallable, ASGISendCallable, HTTPScope, Scope
from whitenoise.middleware import WhiteNoiseMiddleware
from whitenoise.responders import StaticFile

NOSNIFF = (b"x-content-type-options", b"nosniff")


class StaticFiles:
    """ASGI middleware that sends WhiteNoise's responses from the event loop."""

    def __init__(self, application: ASGI3Application) -> None:
        self.application = application
        self.files = WhiteNoiseMiddleware(lambda _request: None)

    async def __call__(self, scope: Scope, receive: ASGIReceiveCallable, send: ASGISendCallable) -> None:
        """Serve the request if its path is that of a static file, and pass it to the application otherwise."""
        if scope["type"] == "http" and scope["path"].startswith(self.files.static_prefix):
            file = self.files.find_file(scope["path"])
            if file is not None:
                await _serve(file, scope, send)
                return
        await self.application(scope, receive, send)


async def _serve(file: StaticFile, scope: HTTPScope, send: ASGISendCallable) -> None:
    environ = {"HTTP_" + name.decode("latin-1").upper().replace("-", "_"): value.decode("latin-1") for name, value in scope["headers"]}
    response = file.get_response(scope["method"], environ)
    headers = [(name.lower().encode("latin-1"), value.encode("latin-1")) for name, value in response.headers]
    body = b""
    if response.file is not None:
        with response.file:
            body = response.file.read()
    await send({"type": "http.response.start", "status": int(response.status), "headers": [*headers, NOSNIFF], "trailers": False})
    await send({"type": "http.response.body", "body": body, "more_body": False})
