# docker compose -f deploy/compose.yaml up --detach --build
# The file deploy/.env gives POSTGRES_PASSWORD, REDIS_PASSWORD, SECRET_KEY and ALLOWED_HOSTS, and any other setting of docs/reference/settings.md.
# Put a proxy with TLS in front: nginx.conf.
name: distviz

x-distviz: &distviz
  image: distviz
  restart: unless-stopped
  volumes: [files:/data]
  env_file: [{path: .env, required: false}]
  environment:  # these override .env
    DATABASE_URL: postgres://distviz@database/distviz
    DISTVIZ_DATABASE_PASSWORD: ${POSTGRES_PASSWORD:?}
    REDIS_URL: redis://broker:6379/0
    DISTVIZ_REDIS_PASSWORD: ${REDIS_PASSWORD:?}
    DISTVIZ_VAR: /data
    SECRET_KEY: ${SECRET_KEY:?}
    ALLOWED_HOSTS: ${ALLOWED_HOSTS:?}
    DISTVIZ_BEHIND_PROXY: "1"
  depends_on:
    prepare: {condition: service_completed_successfully}

services:
  database:
    image: postgres:17
    restart: unless-stopped
    environment: {POSTGRES_USER: distviz, POSTGRES_DB: distviz, POSTGRES_PASSWORD: "${POSTGRES_PASSWORD:?}"}
    volumes: [database:/var/lib/postgresql/data]
    healthcheck: {test: pg_isready --host 127.0.0.1 --username distviz, interval: 5s}

  broker:
    image: valkey/valkey:8
    restart: unless-stopped
    command: [valkey-server, --requirepass, "${REDIS_PASSWORD:?}", --save, "", --appendonly, "no"]

  prepare:
    <<: *distviz
    build: {context: .., dockerfile: deploy/Dockerfile}
    restart: on-failure
    command: distviz prepare
    depends_on:
      database: {condition: service_healthy}

  prebuild:  # exits when the caches are full; nothing waits for it
    <<: *distviz
    restart: "no"
    command: distviz prebuild

  web:
    <<: *distviz
    command: daphne --bind 0.0.0.0 --port 8000 distviz.asgi:application
    ports: ["127.0.0.1:8000:8000"]

  worker:
    <<: *distviz
    command: celery --quiet --app distviz worker --pool prefork -O fair
    stop_grace_period: 250s
    oom_score_adj: 500  # if the machine runs out of memory, the kernel kills a job before the database

  reconciler:
    <<: *distviz
    command: distviz reconcile --every 2

volumes:
  database:
  files:
