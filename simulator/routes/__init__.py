"""The REST routes that both a server and an interactive site answer, and their requests. Nothing here imports Django.

table.py lists the routes. A request is a subclass of `Request` (request.py), in the module of its subject or in the folder of its
study. The server validates with it and generates its OpenAPI schema from it (web/api/shared_routes.py), and the browser's engine validates
with it (browser_engine/calls.py). docs/internals/recipes.md shows how to add a route.
"""
