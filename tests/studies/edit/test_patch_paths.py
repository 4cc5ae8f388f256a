"""The paths in the editor's patch."""

import re

import pytest

from tests.studies.edit.comparing import SHOP
from tests.studies.edit.patch_downloads import ask_patch, bring


@pytest.mark.parametrize(
    ("root", "folders"), [("", ("snippets/", "conf.d/")), ("/etc/nginx/", ("snippets/", "conf.d/")), ("../", ("", ""))]
)
def test_files_that_came_without_folders_get_those_of_their_includes(root, folders):
    base = {
        "nginx.conf": f"events {{}}\nhttp {{\n    include {root}conf.d/*.conf;\n}}\n",
        "site.conf": SHOP.replace("proxy_read_timeout 10s;", f"include {root}snippets/proxy.conf;"),
        "proxy.conf": "proxy_read_timeout 10s;\n",
    }
    patch = ask_patch({path: bring(text) for path, text in base.items()}, {path: f"{text}# new\n" for path, text in base.items()})
    paths = re.findall(r"(?m)^\+\+\+ b/(\S+)", patch.decode())
    assert sorted(paths) == sorted(["nginx.conf", f"{folders[0]}proxy.conf", f"{folders[1]}site.conf"])
