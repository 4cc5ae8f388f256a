"""A mock OpenID provider on loopback: it signs in the configured user and validates the requests it receives."""

import json
import threading
import time
from base64 import b64decode, urlsafe_b64encode
from hashlib import sha256
from html import escape
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qs, parse_qsl, unquote_plus, urlencode, urlsplit

import jwt
from cryptography.hazmat.primitives.asymmetric import rsa

KEY = rsa.generate_private_key(65537, 2048)


class Provider(ThreadingHTTPServer):
    """claims: the claims of the user who signs in. lies: claims to override in the ID token.

    supported: the client authentication methods that it advertises; registered: the one that it accepts; used: those that it has seen.
    """

    daemon_threads = True

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Answer)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.claims, self.lies, self.asked = {}, {}, {}
        self.supported, self.registered, self.secret, self.used = None, "client_secret_basic", "hidden", []
        threading.Thread(target=self.serve_forever, args=(0.01,), daemon=True).start()

    def authorise(self, address: str) -> str:
        """Simulate a browser that is redirected to `address` and signs in there. Returns the callback URL."""
        parts = urlsplit(address)
        self.asked = dict(parse_qsl(parts.query))
        assert parts.path == "/authorize" and self.asked["client_id"] == "distviz" and "openid" in self.asked["scope"].split()
        return f"{self.asked['redirect_uri']}?{urlencode({'code': 'a code', 'state': self.asked['state']})}"

    def knows_client(self, body: dict, authorization: str | None) -> bool:
        """Whether the client authenticates with its registered method and credentials."""
        self.used.append("client_secret_basic" if authorization else "client_secret_post")
        if authorization:
            assert "client_secret" not in body
            given = [unquote_plus(part) for part in b64decode(authorization.removeprefix("Basic ")).decode().split(":")]
        else:
            given = [body["client_id"], body["client_secret"]]
        return self.used[-1] == self.registered and given == ["distviz", self.secret]

    def token(self, body: dict) -> dict:
        """Exchange the authorization code for tokens."""
        proof = urlsafe_b64encode(sha256(body["code_verifier"].encode()).digest()).rstrip(b"=").decode()
        assert (body["code"], proof) == ("a code", self.asked["code_challenge"])
        told = {"iss": self.url, "aud": "distviz", "sub": self.claims["sub"], "nonce": self.asked["nonce"], "exp": time.time() + 60}
        return {"access_token": "access", "token_type": "Bearer", "id_token": jwt.encode(told | self.lies, KEY, "RS256", {"kid": "one"})}


class Answer(BaseHTTPRequestHandler):
    """The provider's endpoints."""

    def do_GET(self):
        if self.path.startswith("/authorize?"):
            return self.ask_for_consent()
        url = self.server.url
        self.say(
            {
                "/.well-known/openid-configuration": {
                    "issuer": url,
                    "authorization_endpoint": f"{url}/authorize",
                    "token_endpoint": f"{url}/token",
                    "userinfo_endpoint": f"{url}/userinfo",
                    "jwks_uri": f"{url}/keys",
                    **({"token_endpoint_auth_methods_supported": self.server.supported} if self.server.supported else {}),
                },
                "/keys": {"keys": [json.loads(jwt.algorithms.RSAAlgorithm.to_jwk(KEY.public_key())) | {"kid": "one", "alg": "RS256"}]},
                "/userinfo": self.server.claims,
            }[self.path]
        )

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        form = {name: value for name, (value,) in parse_qs(body).items()}
        if self.server.knows_client(form, self.headers["Authorization"]):
            self.say(self.server.token(form))
        else:
            self.say({"error": "invalid_client"}, 401)

    def ask_for_consent(self):
        """A page with a link, so that a real browser returns to the client from another site."""
        self.send_response(200)
        self.send_header("Content-Type", "text/html")
        self.end_headers()
        self.wfile.write(f'<link rel=icon href=data:,><a href="{escape(self.server.authorise(self.path))}">Continue</a>'.encode())

    def say(self, value, status=200):
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(value).encode())

    def log_message(self, *_):
        pass
