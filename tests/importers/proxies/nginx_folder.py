"""The files of an NGINX configuration as a distribution lays them out."""

UPSTREAM = "upstream shop {\n  server 10.0.0.1:80;\n  server 10.0.0.2:80;\n}"
SITE = "server {\n  location / {\n    proxy_pass http://shop;\n    include snippets/proxy.conf;\n  }\n}\n"
SITES = {"conf.d/pool.conf": UPSTREAM, "sites-enabled/shop": SITE, "snippets/proxy.conf": "proxy_read_timeout 7s;\n"}
MAIN = "events {}\nhttp {\n  include /etc/nginx/conf.d/*.conf;\n  include sites-enabled/*;\n}\n"
