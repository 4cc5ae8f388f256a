"""What leaves "Test a config" on the real product: patched files that NGINX and HAProxy accept, and a link with the sender's verdict."""

import subprocess

import pytest
from playwright.sync_api import expect

from tests.front.editor_page import drop
from tests.front.site import ROOT
from tests.studies.edit.patch_downloads import apply_patch, read_plain
from tests.validation.rig.programs import find

pytestmark = pytest.mark.proof

NGINX = """# Genève
pid nginx.pid;
events {}
http {
    access_log off;
    client_body_temp_path body;
    proxy_temp_path proxy;
    fastcgi_temp_path fastcgi;
    uwsgi_temp_path uwsgi;
    scgi_temp_path scgi;
    upstream shop {
        server 127.0.0.1:8001; # Zürich
        server 127.0.0.1:8002 weight=1
    }
    server {
        listen unix:nginx.sock;
        location / {
            proxy_pass http://shop;
        }
    }
}
""".replace("\n", "\r\n")
HAPROXY = """# 商店
defaults
    mode http
    timeout connect 5s
    timeout client 30s
    timeout server 30s
frontend web
    bind 127.0.0.1:8000
    default_backend sho
backend shop
    server a 127.0.0.1:8001 # 上海
    server b 127.0.0.1:8002
"""
CASES = {
    "nginx": (
        "nginx.conf",
        NGINX,
        "cp1252",
        [("weight=1", ";"), ("Zürich", "\nleast_conn; # Orléans")],
        ["-t", "-p", ".", "-e", "stderr", "-c", "nginx.conf"],
    ),
    "haproxy": (
        "haproxy.cfg",
        HAPROXY,
        "gb18030",
        [("default_backend sho", "p"), ("上海", "\nbalance leastconn # 北京")],
        ["-c", "-f", "haproxy.cfg"],
    ),
}
"""By program: a file with an error, its encoding, a repair and an edit for `type_after`, and the arguments that check the file."""
SECRET = "---\napiVersion: v1\nkind: Secret\nmetadata:\n  name: db\nstringData:\n  password: hunter2\n"


def type_after(page, line, text):
    page.locator(".cm-line", has_text=line).click()
    page.keyboard.press("End")
    page.keyboard.insert_text(text)


def read_verdict(page):
    expect(page.locator(".config-column-tabs .tag")).not_to_have_class("tag plain stopped")
    return page.locator(".edit-verdict").inner_text(), page.locator(".edit-table").inner_text()


@pytest.mark.parametrize("program", CASES)
def test_the_real_program_accepts_the_file_after_a_repair_and_an_edit(page, program, tmp_path):
    if not find(program):
        pytest.skip(f"{program} is not installed")
    name, text, encoding, (repair, edit), arguments = CASES[program]

    def check(content):
        (tmp_path / name).write_bytes(content)
        return subprocess.run([find(program), *arguments], cwd=tmp_path, capture_output=True, text=True, check=False, timeout=60)

    assert check(text.encode(encoding)).returncode != 0
    page.set_viewport_size({"width": 1440, "height": 1400})
    page.goto("/test/")
    expect(page.locator(".config-start")).to_be_visible()
    drop(page, {name: text.encode(encoding)})
    expect(page.locator(".config-problems .is-error, .edit-table")).to_be_visible()
    type_after(page, *repair)
    read_verdict(page)
    type_after(page, *edit)
    expect(page.locator(".cm-line.is-changed").first).to_be_visible()
    with page.expect_download() as download:
        page.get_by_role("button", name="Download patch").click()

    patched = apply_patch(download.value.path().read_bytes(), {name: text.encode(encoding)}, tmp_path)[name]
    assert read_plain(patched, encoding) == "\n".join(page.locator(".cm-line").all_text_contents())
    checked = check(patched)
    assert checked.returncode == 0, checked.stderr


def test_the_reader_of_a_link_sees_the_senders_rollout_but_no_secret(page):
    page.goto("/test/")
    expect(page.locator(".config-start")).to_be_visible()
    drop(page, {"shop.yaml": (ROOT / "static/distviz/editor/samples/kubernetes.yaml").read_text() + SECRET})
    default = read_verdict(page)
    page.get_by_role("button", name="Startup and shutdown").click()
    page.locator("[name=propagation_s]").fill("25")
    page.locator("[name=on_sigterm]").select_option("exit")
    page.get_by_role("button", name="Update").click()
    stated = read_verdict(page)
    page.get_by_role("button", name="Share", exact=True).click()
    expect(page.locator(".config-shared")).to_contain_text("Exits at once")
    expect(page.locator(".config-shared")).not_to_contain_text("hunter2")
    expect(page.get_by_role("button", name="Copy link")).to_be_enabled()
    link = page.get_by_label("Link", exact=True).input_value()
    page.goto("about:blank")
    page.goto(link)
    assert read_verdict(page) == stated != default
