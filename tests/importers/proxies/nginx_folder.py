"""The files of an NGINX configuration as a distribution lays them out."""

from pathlib import Path

UPSTREAM = "upstream shop {\n  server 10.0.0.1:80;\n  server 10.0.0.2:80;\n}"
SITE = "server {\n  location / {\n    proxy_pass http://shop;\n    include snippets/proxy.conf;\n  }\n}\n"
SITES = {"conf.d/pool.conf": UPSTREAM, "sites-enabled/shop": SITE, "snippets/proxy.conf": "proxy_read_timeout 7s;\n"}
MAIN = "events {}\nhttp {\n  include /etc/nginx/conf.d/*.conf;\n  include sites-enabled/*;\n}\n"


def write_files(folder, files):
    for name, content in files.items():
        (path := folder / name).parent.mkdir(parents=True, exist_ok=True)
        if isinstance(content, Path):
            path.symlink_to(content)
        else:
            path.write_text(content.replace("ROOT", str(folder)))
    return folder
