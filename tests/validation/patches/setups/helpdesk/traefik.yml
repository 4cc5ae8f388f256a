global:
  checkNewVersion: false
  sendAnonymousUsage: false

entryPoints:
  web:
    address: "127.0.0.1:21000"
  ops:
    address: "127.0.0.1:21020"

ping:
  entryPoint: ops

providers:
  file:
    filename: config/routes.yaml
    watch: false

accessLog:
  format: json
