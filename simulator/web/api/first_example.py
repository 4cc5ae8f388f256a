"""The shell script at the top of /api/docs/, which starts a run and exports it."""

from shlex import quote

from django.conf import settings
from django.http import HttpRequest

WITH_TOKEN = """api() { curl -s -H "Authorization: Bearer $DISTVIZ_TOKEN" "$@"; }"""

WITH_SESSION = """jar=$(mktemp)
curl -s -c $jar -o /dev/null $site/
api() { curl -s -b $jar -H "X-CSRFToken: $(awk '/csrftoken/ {print $7}' $jar)" "$@"; }"""

# `halt_error` prints a refusal with its hint, and the loop also ends if the run failed or never existed.
RUN = """run='{"scenario": "calm", "seed": 7}'
id=$(api $site/api/runs/ -H 'Content-Type: application/json' -d "$run" | jq -r '.id // halt_error')
while api $site/api/runs/$id/ | jq -r .state | grep -qE 'queued|running'; do sleep 1; done
api -o run.json $site/api/runs/$id/document.json
api -o requests.csv $site/api/runs/$id/requests.csv"""


def first_example(request: HttpRequest) -> dict[str, object]:
    """{"script", "needs_token"} for this server: one that needs no sign-in takes a session instead of a token."""
    site = quote(request.build_absolute_uri("/").rstrip("/"))
    needs_token = not settings.DISTVIZ_OPEN
    return {"script": f"site={site}\n{WITH_TOKEN if needs_token else WITH_SESSION}\n\n{RUN}", "needs_token": needs_token}
