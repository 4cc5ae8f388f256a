# docker compose -f deploy/compose.yaml builds it from the repository; .dockerignore lists what it can see.
FROM python:3.13-slim-trixie

# pg_dump and pg_restore for `distviz backup` and `distviz restore`. They must not be older than the server in compose.yaml.
RUN apt-get update && apt-get install --yes --no-install-recommends postgresql-client-17 && rm -r /var/lib/apt/lists/*

COPY deploy/requirements.txt /source/deploy/requirements.txt
RUN pip install --no-cache-dir --only-binary :all: --requirement /source/deploy/requirements.txt

COPY pyproject.toml README.md LICENSE /source/
COPY distviz /source/distviz
COPY simulator /source/simulator
COPY static /source/static
COPY templates /source/templates
RUN pip install --no-cache-dir --no-deps /source && rm -r /source && useradd --create-home --home-dir /data distviz

USER distviz
WORKDIR /data
ENV DISTVIZ_VAR=/data PYTHONUNBUFFERED=1
VOLUME /data
