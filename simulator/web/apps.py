"""The Django app of the top floor: pages, REST, the socket and the admin."""

from django.apps import AppConfig
from django.contrib.staticfiles import finders

from simulator.rendering import static_files


class WebConfig(AppConfig):
    """Pages, REST, sockets and admin. It has no models of its own: those are `runs`' and `accounts`'."""

    name = "simulator.web"
    label = "web"
    verbose_name = "distviz"

    def ready(self):
        """Shared code finds the same static files as Django."""
        static_files.use_finder(finders.find)
