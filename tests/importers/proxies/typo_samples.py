"""Valid configurations, and typos in them."""

NGINX = """pid nginx.pid;
events {}
http {
  access_log off;
  client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
  limit_conn_zone $host zone=open:1m;
  limit_req_zone $host zone=rate:1m rate=900r/s;
  map $uri $kind { default plain; }
  upstream shop {
    server 127.0.0.1:9001 max_fails=0 weight=2 fail_timeout=5s;
    server 127.0.0.1:9002;
    keepalive 8;
  }
  server {
    listen 127.0.0.1:18099;
    keepalive_timeout 65 60;
    location / {
      proxy_pass http://shop;
      proxy_next_upstream error timeout;
      limit_conn open 500;
      limit_req zone=rate burst=50 nodelay;
    }
    location /search {
      proxy_pass http://shop;
      proxy_read_timeout 20s;
    }
    location /static {
      gzip on;
    }
  }
}
"""
HAPROXY = """defaults
  mode http
  timeout connect 1s
  timeout client 20s
  timeout server 30s
frontend web
  bind 127.0.0.1:18099
  default_backend be_web
backend be_web
  balance roundrobin
  option forwardfor
  retry-on conn-failure 503
  server a 127.0.0.1:9001 check inter 2s rise 2 weight 10
  server b 127.0.0.1:9002 check
backend be_spare
  server c 127.0.0.1:9003 maxconn 5
"""
FILES = {"nginx": NGINX, "haproxy": HAPROXY}
TYPOS = [
    ("nginx", "weight=2", "weight=0", "weight=0"),
    ("nginx", "weight=2", "weight=two", "weight=two"),
    ("nginx", "weight=2", "wieght=2", "wieght"),
    ("nginx", "fail_timeout=5s", "fail_timeout=500ms", "fail_timeout=500ms"),
    ("nginx", "keepalive 8", "keepalive 0", "0"),
    ("nginx", "error timeout", "error timout", "timout"),
    ("nginx", "open 500", "open 0", "0"),
    ("nginx", "burst=50", "burst=0", "burst=0"),
    ("nginx", "proxy_read_timeout", "proxy_read_timout", "proxy_read_timout"),
    ("nginx", "20s", "20x", "20x"),
    ("nginx", "20s", "1.5s", "1.5s"),
    ("nginx", "gzip on", "gizp on", "gizp"),
    ("nginx", "gzip on", "proxy_set_heder A b", "proxy_set_heder"),
    ("nginx", "gzip on", "ssl_protocosl TLSv1.3", "ssl_protocosl"),
    ("haproxy", "option forwardfor", "http-check expct status 200", "expct"),
    ("haproxy", "option forwardfor", "option forwardfr", "forwardfr"),
    ("haproxy", "balance", "balanse", "balanse"),
    ("haproxy", "roundrobin", "roundrobn", "roundrobn"),
    ("haproxy", "timeout server", "timeout sever", "sever"),
    ("haproxy", "client 20s", "client 20x", "20x"),
    ("haproxy", "conn-failure", "conn-fail", "conn-fail"),
    ("haproxy", "inter 2s", "intr 2s", "intr"),
    ("haproxy", "inter 2s", "inter 0", "0"),
    ("haproxy", "rise 2", "rise 0", "0"),
    ("haproxy", "weight 10", "weight 300", "300"),
    ("haproxy", "inter 2s", "inter soon", "soon"),
    ("haproxy", "maxconn 5", "maxcon 5", "maxcon"),
    ("haproxy", "default_backend be_web", "default_backend be_wbe", "be_wbe"),
]
