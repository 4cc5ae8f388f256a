"""Small searches for a fix whose outcome can be worked out by hand."""

import subprocess
from pathlib import Path

from tests.importers.logs import proxy_logs

CONFIG = """# The shop's proxy
events {}
http {
    include pool.conf;
    server {
        location / {
            proxy_pass http://shop;  # all of it
        }
    }
}
"""
UPSTREAM = "upstream shop {\n" + "".join(f"    server 10.0.0.{host}:8080;\n" for host in range(1, 5)) + "}\n"
SLO = "p99 <= 3 s"
"""At a quarter of its capacity the pool meets this, but not in the test "errors": NGINX does not retry a 500 by default."""


def write_proxy_files(folder: Path) -> tuple[Path, Path]:
    """An nginx.conf that includes pool.conf, and its log."""
    config, log = folder / "nginx.conf", folder / "access.log"
    config.write_text(CONFIG)
    (folder / "pool.conf").write_text(UPSTREAM)
    log.write_bytes(proxy_logs.nginx_log(proxy_logs.serve(proxy_logs.traffic(300, 10, seed=1), proxy_logs.Setup(4))))
    return config, log


def apply_patch(patch: bytes, folder: Path) -> None:
    subprocess.run(["patch", "-p1", "--fuzz=0"], input=patch, cwd=folder, check=True, capture_output=True)
