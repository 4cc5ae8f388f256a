"""Health checks that only the servers with a role pass, in each proxy's syntax."""

import pytest

from tests.importers.proxies.reading import read

pytestmark = pytest.mark.slow


def haproxy(check="option httpchk", server="5432 check port 8008", defaults=""):
    return (
        f"defaults\n mode tcp\n {defaults}\nlisten db\n bind :6432\n {check}\n server a 192.0.2.1:{server}\n server b 192.0.2.2:{server}\n"
    )


def nginx(check):
    return f"stream {{ upstream db {{ zone db 64k; server 192.0.2.1:5432; }} server {{ listen 5432; proxy_pass db; {check}; }} }}"


def caddy(check):
    return f":80 {{\n reverse_proxy 192.0.2.1:8200 192.0.2.2:8200 {{\n {check}\n }}\n}}\n"


def traefik(check):
    return f"""http:
  services:
    db:
      loadBalancer:
        healthCheck:
          {check}
        servers:
          - url: http://192.0.2.1:8200
"""


def envoy(path, port=0):
    check = f", health_check_config: {{port_value: {port}}}" if port else ""
    return f"""static_resources:
  clusters:
  - name: db
    health_checks: [{{timeout: 1s, interval: 2s, http_health_check: {{path: {path}}}}}]
    load_assignment:
      cluster_name: db
      endpoints:
      - lb_endpoints:
        - endpoint: {{address: {{socket_address: {{address: 192.0.2.1, port_value: 5432}}}}{check}}}
"""


def warnings(text):
    return [str(warning) for warning in read(text).warnings if "with a role" in str(warning)]


@pytest.mark.parametrize(
    "text",
    [
        haproxy(),
        haproxy("option httpchk OPTIONS /", "6000 check port 8008"),
        haproxy(server="5432 check port 23267"),
        haproxy("default-server check port 8008", "5432", defaults="option httpchk"),
        haproxy("option httpchk\n http-check connect port 8008\n http-check expect status 200", "5432 check"),
        haproxy("option httpchk GET /primary"),
        haproxy("option httpchk GET /sync", "5432 check"),
        nginx("health_check port=8008 uri=/"),
        caddy("health_uri /v1/sys/health"),
        caddy("health_uri /leader"),
        traefik("path: /primary"),
        envoy("/replica"),
        envoy("/", 8008),
    ],
)
def test_a_check_that_selects_a_role_warns_once(text):
    assert len(warnings(text)) == 1


@pytest.mark.parametrize(
    "text",
    [
        haproxy("option httpchk GET /health"),
        haproxy("option tcp-check"),
        haproxy(server="8008 check port 8008"),
        haproxy(server="8080 check port 8008"),
        haproxy(server="3306 check port 9200"),  # every synced node of a Galera cluster passes
        haproxy("option httpchk  # not /primary", "5432 check"),
        nginx("health_check port=8008"),
        caddy("health_uri /v1/sys/health?standbyok=true"),
        traefik("path: /up"),
        envoy("/liveness", 8008),
    ],
)
def test_a_check_that_every_running_server_passes_does_not_warn(text):
    assert not warnings(text)
