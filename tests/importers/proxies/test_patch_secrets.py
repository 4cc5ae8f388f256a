"""No patch quotes a secret, wherever it is in the file, and `patch` and Git still apply it at the right place."""

import codecs
import random
import re
from itertools import islice
from textwrap import dedent

import pytest

from simulator.importers.proxies.patching.harmless import is_harmless, is_quotable
from simulator.importers.proxies.patching.hunks import find_changes, split_lines, write_hunks
from simulator.importers.proxies.patching.patch import make_patch
from simulator.scenarios.mistake import Mistake
from tests.importers.proxies.patch_samples import SAMPLES
from tests.importers.proxies.patching import assert_reads_back, enter_servers, fix_config, import_file, refusal, run_patch

pytestmark = pytest.mark.slow

SECRETS = ("hunter2", "swordfish", "48151623", "c2hvcDpzM2NyM3Q=", "$2a$14$Zkx19XLiW6VYouLHR5NmfO", "sk_live_4eC39HqLyj", "Tr0ub4dor&3")
COMMENTS = ("# @7", "# the password is @", "#server http://bob:@@10.0.0.9;")
LINES = {
    "nginx": ('proxy_set_header Authorization "Basic @";', "proxy_set_header X-Tenant @;", "set $a @;", "fastcgi_param DB\n  @;"),
    "haproxy": ("stats auth bob:@", "http-request set-header X-Tenant @", "acl known hdr(x-id) @", "http-check send hdr X-Id @"),
    "caddy": ('header_up Authorization "Bearer @"', "header_up X-Tenant @", "health_headers {\n  X-Id @\n}"),
    "traefik": ('X-Id: "@"', 'users: ["bob:@"]', 'users:\n  - "@"', 'plugin: {name: a, id: "@"}'),
    "traefik, TOML": ('X-Id = "@"', 'users = [\n  "@",\n]', 'forward = {address = "https://bob:@@a.example"}'),
    "envoy": ('inline_string: "@"', 'headers: [{header: {key: a, value: "@"}}]', "text: |\n  @"),
}
CHANGES = ("least connections", "two choices", "statuses", "attempt timeout", "connect timeout", "max_fails", "more servers")
TOOLS = (("patch", "-p1", "--fuzz=0", "--batch"), ("git", "apply"))


def apply_with_both(diff, content, folder, is_bare=False):
    results = set()
    for command in (TOOLS[0], (*TOOLS[1], *["--unidiff-zero"] * is_bare)):
        (folder / "proxy.conf").write_bytes(content)
        run_patch(diff, folder, command)
        results.add((folder / "proxy.conf").read_bytes())
    assert len(results) == 1
    return results.pop()


def plant(name, rng):
    """The sample with a secret above each line, below the last, and in a comment on each line. Then the secret."""
    lines = dedent(SAMPLES[name]).strip().split("\n")
    for position, line in enumerate([*lines, lines[-1]]):
        indent = re.match(" *", line)[0]
        for shapes in (LINES[name], COMMENTS):
            secret = rng.choice(SECRETS)
            planted = [indent + each for each in rng.choice(shapes).replace("@", secret, 1).split("\n")]
            yield [*lines[:position], *planted, *lines[position:]], secret
        if position < len(lines):
            yield [*lines[:position], f"{line}  {rng.choice(COMMENTS).replace('@', secret, 1)}", *lines[position + 1 :]], secret


def save(lines, name, rng):
    if name in ("nginx", "haproxy", "caddy") and rng.random() < 0.5:
        lines = [line.replace("    ", "\t") for line in lines]
    newline = rng.choice(["\n", "\r\n"])
    return rng.choice([b"", codecs.BOM_UTF8]) + (newline.join(lines) + rng.choice([newline, ""])).encode()


@pytest.mark.parametrize("step", [4, pytest.param(1, marks=pytest.mark.soak)])
@pytest.mark.parametrize("name", SAMPLES)
def test_a_secret_on_any_line_stays_out_of_the_patch(name, step, tmp_path):
    """Each line has three cases, so every fourth case takes their shapes in turn."""
    rng, patched, refused = random.Random(name), 0, 0
    for lines, secret in islice(plant(name, rng), 0, None, step):
        content = save(lines, name, rng)
        try:
            document, setup = import_file(content)
            config = fix_config(document, "two choices", *rng.sample(CHANGES, 3))
        except Mistake:  # that line is not valid there
            continue
        try:
            diff, notes, *_rest = make_patch(document, config, setup, "proxy.conf")
        except Mistake as error:
            assert "may hold a secret" in str(error) and secret not in str(error)
            refused += 1
            continue
        assert secret.encode() not in diff
        after = apply_with_both(diff, content, tmp_path, any("--unidiff-zero" in note for note in notes))
        assert after.count(secret.encode()) == 1
        assert_reads_back(document, config, setup, enter_servers(content, after))
        patched += 1
    assert patched >= max(12 / step, 2 * refused)


def test_hunks_with_uneven_context_apply_at_their_own_lines(tmp_path):
    """The lines are all alike, so a hunk that slid would fit elsewhere."""
    rng = random.Random(1)
    for _ in range(40):
        old = [rng.choice([b"}\n", b"}\n", b"secret\n"]) for _ in range(rng.randint(2, 12))]
        new = [each for line in old for each in rng.choice([[line], [line], [b"new\n", line], [b"other\n"], []])] or [b"new\n"]
        diff = write_hunks("proxy.conf", old, find_changes(old, new), lambda line: line != b"secret\n")
        assert not diff or apply_with_both(diff, b"".join(old), tmp_path) == b"".join(new)


def patch_text(text, *remedies):
    document, setup = import_file(text)
    return make_patch(document, fix_config(document, *remedies), setup, "proxy.conf").diff.decode().split("\n", 2)[2]


def test_three_harmless_lines_show_where_a_change_is():
    diff = patch_text(dedent(SAMPLES["haproxy"]).lstrip() + "    stats auth bob:hunter2\n", "least connections")
    assert [line[:1] for line in split_lines(diff.encode())] == [bytes([sign]) for sign in b"@   -+   "]


def test_new_lines_move_away_from_a_secret_within_their_block():
    location = 'location / {\n  proxy_pass http://shop;\n  if ($http_x_id = "hunter2") {\n    return 403;\n  }\n}\n'
    diff = patch_text("upstream shop {\n  server a:80;\n  server b:80;\n}\n" + location, "connect timeout")
    assert diff == "@@ -5,2 +5,3 @@\n location / {\n+  proxy_connect_timeout 250ms;\n   proxy_pass http://shop;\n"


def test_a_line_of_keywords_may_be_below_a_change():
    assert " stats enable" in patch_text("backend shop\n  balance first\n  stats enable\n  server a a:80\n", "least connections")


def test_a_line_directly_above_a_secret_is_replaced_without_context(tmp_path):
    blog = "backend blog\n  balance roundrobin\n  server b b:80\n"
    content = f"{blog}backend shop\n  balance roundrobin\n  stats auth bob:hunter2\n  server a a:80\n".encode()
    document, setup = import_file(content, "shop")
    diff = make_patch(document, fix_config(document, "least connections"), setup, "proxy.conf").diff
    assert diff.endswith(b"@@ -5 +5 @@\n-  balance roundrobin\n+  balance leastconn\n")
    assert apply_with_both(diff, content, tmp_path, is_bare=True) == content.replace(b"roundrobin\n  stats", b"leastconn\n  stats")


def test_a_balancing_method_never_moves_below_keepalive():
    assert "line 2" in refusal("upstream shop {\n  server a:80;  # hunter2\n  keepalive 8;  # hunter2\n}\n")


@pytest.mark.parametrize(
    "text",
    [
        "reverse_proxy bob:hunter2@a:80 b:80\n",
        "reverse_proxy a:80 b:80 {\n  lb_policy cookie id hunter2\n}\n",
    ],
)
def test_a_change_that_must_quote_a_secret_is_refused_with_its_line(text):
    assert re.fullmatch(r"proxy\.conf, line \d: .* may hold a secret\..*", refusal(text))


def test_a_snippet_with_a_secret_is_not_copied():
    sites = "".join(f":8{n} {{\n\treverse_proxy {name}:80 {{\n\t\timport common\n\t}}\n}}\n" for n, name in enumerate(("blog", "shop")))
    content = "(common) {\n\theader_up X-Tenant open\n\tlb_policy round_robin\n}\n" + sites
    assert "copy a setting" in refusal(content, upstream="shop:80")


def test_a_new_server_does_not_copy_a_secret():
    diff = patch_text("backend shop\n  balance first\n\n  server a a:80 agent-send hunter2\n", "more servers", "least connections")
    assert "leastconn" in diff and "hunter2" not in diff


@pytest.mark.parametrize(
    "line",
    [
        "server web-1.eu.example.com:8000 weight=2 max_fails=3;",
        "server s1 [2001:db8::1]:443 ssl verify required ca-file /etc/ssl/ca.pem cookie s1",
        "location /api/v1/ {",
        "proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;",
        "shop.example.com, www.shop.example.com {",
        "reverse_proxy {$SHOP:shop:80} unix//run/shop.sock {",
        'shop: {service: shop, middlewares: ["retry@file"], rule: "Host(`shop.example`) && PathPrefix(`/api`)"}',
        "middlewares: [headers, hdr]",
        "stats enable",
        "stats refresh 5s",
        "redirect scheme https code 301 if !{ ssl_fc }",
        "errorfile 503 /etc/haproxy/errors/503.http",
        "ssl_protocols TLSv1.2 TLSv1.3;",
        "auth_basic off;",
        "tls_insecure_skip_verify",
        "protocol: TCP",
        "[[http.services.shop.loadBalancer.servers]]",
        '"connectTimeout": "0.25s",',
    ],
)
def test_ordinary_lines_are_harmless(line):
    assert is_harmless(line.encode())
    assert is_quotable(f"{line}  # the two bigger boxes, since 2021".encode()) and not is_harmless(f"{line} # old".encode())


@pytest.mark.parametrize(
    "line",
    [
        'url: "http://bob:open@a:80"',
        "health_uri /up?id=open",
        "location /hooks/T0B1x9Qz {",
        "proxy_pass http://shop/hook/xK3v9Qm2;",
        'rule: "Header(`X-Id`, `open`)"',
        "use_backend shop if { hdr(x-id) open }",
        r"option httpchk GET / HTTP/1.1\r\nX-Id:\ open",
        "proxy_pass http://shop; set $a open;",
        '{"name":"shop","password":"open"}',
        "swordfish",
        "stats enable swordfish",
        "stats realm swordfish",
        "auth_basic swordfish;",
        "user swordfish",
        "import site swordfish",
        "lb_retry_match header X-Id swordfish",
        "string_match: {prefix: swordfish}",
        'value: "$wordfish"',
        "server a:80;  # password: open",
        "server a:80;  # 密码 123",
        "# server 10.0.0.1 password swordfish",
    ],
)
def test_other_lines_are_not_quoted(line):
    assert not is_quotable(line.encode())


@pytest.mark.parametrize(
    "comment", ["primary", "Rechenzentrum Nord, Schrank 4", "ajouté pour les soldes", "behind HAProxy", "备用服务器", "img0"]
)
def test_a_changed_line_may_have_a_comment_in_any_language(comment):
    assert comment in patch_text(f"upstream shop {{\n  server a:80;  # {comment}\n  server b:80;\n}}\n", "max_fails")


@pytest.mark.parametrize("comment", ["password swordfish", "Kennwort swordfish", "admin / swordfish", "密码 swordfish", "sWoRdFiSh"])
def test_a_word_beside_a_label_or_in_mixed_case_is_not_quoted(comment):
    assert not is_quotable(f"server a:80;  # {comment}".encode())


def test_a_comment_may_repeat_a_name_of_its_line():
    assert is_quotable(b"server cache01.internal:80;  # cache01") and not is_quotable(b"server cache01.internal:80;  # hunter2")
