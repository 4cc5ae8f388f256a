"""A configuration with several pools on the running product. See also tests/front/test_pool_states.py."""

import re
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.browser.accessibility import barriers
from tests.browser.conftest import wait_until_done
from tests.browser.forms import post
from tests.studies.pool_files import NGINX
from tests.web.proxy_files import access_log

pytestmark = pytest.mark.proof

LONG_FOLDER = "sites-" + "é" * 60
"""Its paths do not fit a tar header."""


def list_pools(page: Page) -> list[str]:
    names = page.get_by_role("region", name="Pools").get_by_role("rowheader")
    expect(names.first).to_be_visible()
    return names.all_inner_texts()


def read_id(page: Page) -> str:
    return page.url.split("/")[4]


def test_a_folder_leads_to_its_pools_and_to_the_strategies_of_one(page: Page, tmp_path: Path) -> None:
    (tmp_path / LONG_FOLDER).mkdir()
    (tmp_path / LONG_FOLDER / "shop.conf").write_text(NGINX)
    (tmp_path / "nginx.conf").write_text(f"events {{}}\nhttp {{ include {LONG_FOLDER}/*.conf; }}\n", encoding="utf-8")
    page.goto("/recordings/")
    page.get_by_label("Choose a folder").set_input_files(tmp_path)
    assert list_pools(page) == ["shop", "admin", "old"]
    page.get_by_role("button", name="Run the stress test").click()
    expect(page.locator(".stress-pool-name")).to_have_text(["shop", "admin"])
    post(page, f"/api/experiments/{read_id(page)}/cancel/")

    whole = post(page, "/api/stress-tests/", stress_test=read_id(page), tests=["none", "crash"], seeds=2, fault_s=3)
    wait_until_done(page, f"/api/stress-tests/{whole['id']}/")
    page.goto(whole["url"])
    expect(page.get_by_role("list", name="Pools that are not tested")).to_contain_text("old")
    assert list(barriers(page)) == []
    page.get_by_role("button", name="admin").press("Enter")
    page.wait_for_url(re.compile("#from="))
    expect(page.locator(".stress-of-pool b")).to_have_text("admin")
    pool = wait_until_done(page, f"/api/stress-tests/{read_id(page)}/")
    assert (pool["stress"]["subject"], pool["stress"]["seeds"]) == ("strategies", 2)
    assert sum(group["count"] for group in pool["document"]["config"]["servers"]) == 2

    page.get_by_label("Workers per server").fill("4")
    with page.expect_navigation():
        page.keyboard.press("Enter")
    stated = wait_until_done(page, f"/api/stress-tests/{read_id(page)}/")
    assert [each["key"] for each in stated["stress"]["inputs"] if not each["is_guessed"]] == ["workers"]
    page.get_by_role("link", name="All pools").click()
    page.wait_for_url(f"**{whole['url']}")


@pytest.mark.parametrize("log_name", ["access.log", "requests"])
def test_the_log_is_found_among_the_files_of_a_configuration(page: Page, log_name: str) -> None:
    contents = {"nginx.conf": b"events {}\nhttp { include site.conf; }", log_name: access_log(), "site.conf": NGINX.encode()}
    page.goto("/recordings/")
    page.get_by_label("Choose files").set_input_files(
        [{"name": name, "mimeType": "text/plain", "buffer": content} for name, content in contents.items()]
    )
    expect(page.locator(".drop-files strong")).to_have_text([log_name, "nginx.conf, site.conf"])
    assert list_pools(page) == ["shop", "admin", "old"]
    page.get_by_role("button", name="Run the stress test").click()
    page.wait_for_url(re.compile("/experiments/"))
    post(page, f"/api/experiments/{read_id(page)}/cancel/")
    assert "recording" in page.request.get(f"/api/stress-tests/{read_id(page)}/").json()["document"]["config"]["arrivals"]
