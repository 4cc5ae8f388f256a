"""Configurations with several pools."""

NGINX = """
upstream admin {
    server 10.0.2.1:9000 max_fails=0;
    server 10.0.2.2:9000 max_fails=0;
}
upstream old {
    server 10.0.9.1:9000;
}
upstream shop {
    server 10.0.1.1:8000;
    server 10.0.1.2:8000;
    server 10.0.1.3:8000;
}
server {
    listen 80;
    location /admin/ {
        proxy_pass http://admin;
        proxy_next_upstream off;
    }
    location / {
        proxy_pass http://shop;
    }
}
"""
HAPROXY = """defaults
    mode http
    timeout connect 5s
    timeout server 60s

frontend web
    bind :80
    use_backend api if { path_beg /api }
    default_backend shop

backend shop
    balance roundrobin
    server a 10.0.1.1:80
    server b 10.0.1.2:80
    server c 10.0.1.3:80

backend api
    balance roundrobin
    server a 10.0.2.1:80
    server b 10.0.2.2:80
"""
CADDY = """shop.example {
    reverse_proxy 10.0.1.1:80 10.0.1.2:80 10.0.1.3:80
}

blog.example {
    reverse_proxy 10.0.2.1:80 10.0.2.2:80
}
"""
TRAEFIK = """http:
  routers:
    shop:
      rule: PathPrefix(`/`)
      service: shop
    api:
      rule: PathPrefix(`/api`)
      service: api
  services:
    shop:
      loadBalancer:
        servers:
          - url: http://10.0.1.1:80
          - url: http://10.0.1.2:80
          - url: http://10.0.1.3:80
    api:
      loadBalancer:
        servers:
          - url: http://10.0.2.1:80
          - url: http://10.0.2.2:80
"""
DATABASE = "\nlisten db\n    mode tcp\n    bind :5432\n    server a 10.0.3.1:5432\n    server b 10.0.3.2:5432\n"


def write_log(requests: int = 600) -> bytes:
    """Two of three requests are for the pool that NGINX alone would rank second."""
    rows = (f"{1_700_000_000 + n / 10},GET,{'/admin/users' if n % 3 else '/cart'},{0.02 + n % 7 / 100:.2f},200" for n in range(requests))
    return "\n".join(["timestamp,method,path,duration_s,status", *rows]).encode()
