http:
  routers:
    app:
      rule: "Host(`shop`)"
      service: app

  services:
    app:
      loadBalancer:
        servers:
        - url: "http://127.0.0.1:9281/"
        - url: "http://127.0.0.1:9282/"
        - url: "http://127.0.0.1:9283/"
        - url: "http://127.0.0.1:9284/"
