"""Pages, REST, the WebSocket and the admin. It asks `simulator.runs` for everything else, and simulates nothing itself.

A request passes these steps:

1. Plain ASGI layers in front of Django serve static files and health probes, refuse oversized bodies, and tie the request's jobs to its
   client (static_files.py, monitoring.py, bodies.py, clients.py).
2. who.py decides who is asking: the single local user, a browser session or an account. throttling.py has the rate limits, which
   page_limits.py applies to every page, and REST views apply after reading the token.
3. urls.py picks the view. lookup.py finds its objects under the access rules, so that what a visitor may not see does not exist.
4. shown.py turns them into JSON in the visitor's language, for pages, REST and sockets alike. A page passes that to its script as
   `page_data`, whose keys pages.py lists. errors.py turns a failure into one sentence, as a page or as JSON.

A feature such as hunts/ or course/ has a subpackage with its pages and endpoints, and one of the same name in `simulator.runs` with its
storage and rules. api/ has what all endpoints share, and socket/ streams segments and receives actions.
"""
