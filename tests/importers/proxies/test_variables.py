"""NGINX's variables in a target, and placeholders that stand for whole directives."""

import io

import pytest

from simulator.importers import proxies
from simulator.scenarios.mistake import Mistake
from tests.importers.proxies.reading import read

pytestmark = pytest.mark.slow

POOLS = "upstream app { server 192.0.2.1; }\nupstream reports { server 192.0.2.2; }\n"
DECOY = "server { set $t app; set $h app; location / { proxy_pass http://$t; proxy_read_timeout 3s; } }\n"
SLOW = "proxy_read_timeout 300s;"


def reasons(text, upstream="reports"):
    setup = read(text, upstream)
    return {found.reason for found in setup.origin(setup.derive()).report}


def timeout_ms(text, upstream="reports"):
    return read(text, upstream).derive().options["retries.try_timeout_ms"]


@pytest.mark.parametrize(
    "site",
    [
        "server { set $t reports; location / { proxy_pass http://$t; %s } }",
        "server { location / { proxy_pass http://$t; %s } set $T reports; }",
        "server { set $t app; location / { proxy_pass http://${t}/v1$request_uri; set $t reports; %s } }",
        "server { location / { set $t app; set $t 'http://reports/v1'; proxy_pass $t; %s } }",
        "server { set $s http; set $a rep; set $h ${a}orts; set $p /v1; location / { proxy_pass $s://$h$p; %s } }",
        "server { set $t reports; location /a { set $t app; location /a/b { proxy_pass http://$t; %s } } }",
        "server { set $t app; location / { if ($arg_a) { set $t reports; proxy_pass http://$t; } %s } }",
        "map $host $m { hostnames; default reports; }\nserver { location / { proxy_pass http://$m; %s } }",
        "server { location /a { set $t reports; try_files $uri @b; } location @b { proxy_pass http://$t; %s } }",
    ],
)
def test_a_variable_with_one_value_selects_its_own_block(site):
    text = POOLS + DECOY + site % SLOW
    assert (timeout_ms(text), timeout_ms(text, "app")) == (300_000, 3000)
    assert not (reasons(text) | reasons(text, "app")) & {"other_route", "same_route", "variable_target", "unknown_target"}


@pytest.mark.parametrize(
    "site",
    [
        "server { set $t app; if ($arg_a) { set $t reports; } location / { proxy_pass http://$t; %s } }",
        "map $host $m { default app; a.example reports; }\nserver { location / { proxy_pass http://$m; %s } }",
        "server { location ~ ^/r(?<rest>/.*) { proxy_pass http://reports$rest; %s } }",
    ],
)
def test_a_variable_with_several_values_is_reported_and_yields_to_a_certain_route(site):
    text = POOLS + site % SLOW
    assert timeout_ms(text) == 300_000 and "variable_target" in reasons(text)
    assert timeout_ms(text + "server { location /r { proxy_pass http://reports; proxy_read_timeout 7s; } }") == 7000


def test_an_unknown_variable_claims_no_block_and_is_warned_of():
    text = POOLS + DECOY + f"server {{ location / {{ proxy_pass http://$t; {SLOW} }} }}"
    assert (timeout_ms(text), timeout_ms(text, "app")) == (60_000, 3000)
    assert any(warning.startswith("Line 4, proxy_pass") and "unknown" in warning for warning in read(text, "reports").warnings)


def test_a_direct_target_is_warned_of_only_its_own_unknown_variable():
    text = "server {\n location / { proxy_pass http://192.0.2.1:8080; }\n location /a { proxy_pass http://$t; }\n}"
    fixed, variable = proxies.upstreams(io.BytesIO(text.encode()), "")
    assert "unknown_target" not in reasons(text, fixed)
    assert "unknown_target" in reasons(text, variable)


def test_a_variable_with_a_port_is_a_host_and_not_the_upstream():
    text = POOLS + f"server {{ set $t reports; set $p 8080; location / {{ proxy_pass http://$t:$p; {SLOW} }} }}"
    assert proxies.upstreams(io.BytesIO(text.encode()), "") == ["app", "reports", "reports:8080"]
    assert (timeout_ms(text), timeout_ms(text, "reports:8080")) == (60_000, 300_000)


def test_a_variable_that_contains_itself_is_bounded():
    assert "unknown_target" in reasons(POOLS + "server { set $t $t$t$t; location / { proxy_pass http://$t; } }")


@pytest.mark.parametrize("placeholder", ["${SERVERS}", "$SERVERS", "%SERVERS%", "@@SERVERS@@", "__SERVERS__", "<SERVERS>"])
@pytest.mark.parametrize(
    "text",
    [
        "upstream app {\n  least_conn;\n  %s\n}",
        "upstream app {\n  server 192.0.2.1;\n  %s\n  keepalive_requests 5;\n}",
        "upstream app { server 192.0.2.1; }\nmap $a $b {\n  %s\n}",
        "backend app\n  server a 192.0.2.1:80\n  %s\n",
        "- name: app\n  lb_policy: RANDOM\n  %s\n  connect_timeout: 1s\n",
        "- name: app\n  load_assignment:\n    %s\n",
    ],
)
def test_a_placeholder_on_its_own_line_is_a_template(text, placeholder):
    with pytest.raises(Mistake, match="Line 3: this is a template"):
        read(text % placeholder)


def test_placeholders_in_values_and_scripts_are_no_templates():
    assert (
        read("- name: app\n  lb_policy: RANDOM\n  alt_stat_name: ${NAME}\n  metadata: |\n    ${A}\n  hosts:\n  - ${HOST}\n").upstream
        == "app"
    )
    assert read("log_format a\n  $remote_addr;\nmap $a $b { <none> 1; }\nupstream app { server ${HOST}; }").upstream == "app"


def test_a_host_that_comes_from_the_request_is_no_pool():
    setup = read(POOLS + "server { location / { proxy_pass http://app; } location ~ ^/get/(.*) { proxy_pass $1$is_args$args; } }")
    assert ([pool.upstream for pool in setup.list_pools()], list(setup.survey.serverless)) == (["app"], ["$1$is_args$args"])


@pytest.mark.parametrize(("target", "is_reported"), [("$site", True), ("rep${site}", True), ("$site.example.com", False)])
def test_an_unknown_target_is_reported_for_the_upstreams_that_it_may_name(target, is_reported):
    assert ("unknown_target" in reasons(POOLS + f"server {{ location / {{ proxy_pass http://{target}; }} }}")) == is_reported
