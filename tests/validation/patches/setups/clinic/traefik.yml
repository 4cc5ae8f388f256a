global:
  checkNewVersion: false
  sendAnonymousUsage: false

entryPoints:
  web:
    address: "127.0.0.1:21000"
    transport:
      respondingTimeouts:
        readTimeout: 120s  # scanned referrals over slow practice lines

providers:
  file:
    filename: dynamic.yml
    watch: false

log:
  level: WARN

accessLog:
  format: json
