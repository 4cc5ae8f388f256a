"""The Django admin. Importing this package registers all of its pages."""

from simulator.web.admin import admin  # noqa: F401
