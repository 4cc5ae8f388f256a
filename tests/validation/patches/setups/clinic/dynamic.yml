# Appointment booking. Django under gunicorn, five sync workers per VM.
http:
  routers:
    booking:
      rule: Host(`booking.clinic.example`)
      entryPoints: [web]
      middlewares: [security-headers]
      service: booking

    booking-admin:
      rule: Host(`booking.clinic.example`) && PathPrefix(`/admin`)
      entryPoints: [web]
      middlewares: [vpn-only, security-headers]
      service: booking

  middlewares:
    security-headers:
      headers:
        frameDeny: true
        contentTypeNosniff: true
        referrerPolicy: same-origin
    vpn-only:
      ipAllowList:
        sourceRange:
          - 127.0.0.0/8

  services:
    booking:
      loadBalancer:
        passHostHeader: true
        healthCheck:
          path: /health/
          hostname: booking.clinic.example  # ALLOWED_HOSTS rejects the bare IP
          interval: 30s
          timeout: 5s
        servers:
          - url: http://127.0.0.1:21001
          - url: http://127.0.0.1:21002
          - url: http://127.0.0.1:21003
