"""Small searches for a fix over REST, computed without a worker."""

from collections.abc import Mapping

from django.test import Client

from simulator.systems.load_balancer.remedies.base import DEPLOYS, KINDS
from tests.web.stress import post, take_step

FIXES = "/api/fixes/"
SMALL = {"tests": ["none", "errors"], "seeds": 2, "fault_s": 4}
NGINX = b"""# Caf\xc3\xa9
upstream shop {
    server 127.0.0.1:9001;  # the oldest
    server 127.0.0.1:9002;
    server 127.0.0.1:9003;
}
upstream other {
    server 127.0.0.1:9004;
}
server {
    location / {
        proxy_pass http://shop;
    }
    location /other {
        proxy_pass http://other;
    }
}
"""


def lock_all_but(*kinds: str) -> dict[str, list[str]]:
    """The part of a request that keeps the search in a load balancer short."""
    return {"locks": [kind for kind in KINDS if kind not in (*kinds, DEPLOYS)]}


def start(client: Client, body: Mapping[str, object]) -> dict:
    """A queued search; SMALL unless `body` says otherwise."""
    response = post(client, FIXES, {**SMALL, **body})
    assert response.status_code == 201, response.content
    return response.json()


def fetch(client: Client, search: Mapping[str, object]) -> dict:
    response = client.get(f"{FIXES}{search['id']}/")
    assert response.status_code == 200, response.content
    return response.json()


def compute(client: Client, body: Mapping[str, object]) -> dict:
    """A finished search."""
    search = start(client, body)
    assert not all(take_step(search) for _step in range(2000)), "the search does not end"
    search = fetch(client, search)
    assert search["state"] == "done", search["error"]
    return search
