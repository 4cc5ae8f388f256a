"""The ASGI application: pages and REST over HTTP, live Segments over WebSocket. Any ASGI server can run it."""

import gc
import os
import sys
from importlib import import_module

gc.disable()  # nothing that is loaded here goes again: to look for it would take a seventh of the start

from channels.routing import ProtocolTypeRouter
from django.core.asgi import get_asgi_application

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "distviz.settings")
pages = get_asgi_application()  # before anything that needs models

from django.conf import settings  # noqa: E402

from simulator.engine import system
from simulator.runs.course import lesson_cache  # noqa: E402
from simulator.web.bodies import BodyLimit  # noqa: E402
from simulator.web.clients import Clients  # noqa: E402
from simulator.web.monitoring import Operators  # noqa: E402
from simulator.web.recordings.budget import UploadBudget  # noqa: E402
from simulator.web.socket.routing import websocket  # noqa: E402
from simulator.web.static_files import StaticFiles  # noqa: E402

if "daphne.cli" in sys.modules:  # it is Daphne that loads this
    from simulator.web import backpressure

    backpressure.install()

import_module("simulator.systems")
if settings.DISTVIZ_SYSTEMS:  # a reload replaces the registry, and would lose a system that another thread is just importing
    system.registered()
import_module(settings.ROOT_URLCONF)  # all pages, while the garbage collector is off
lesson_cache.log_folder_problems()

limited = BodyLimit(UploadBudget(Clients(pages)), settings.DISTVIZ_BODY_BYTES)
application = Operators(ProtocolTypeRouter({
    "http": StaticFiles(limited) if settings.DISTVIZ_OPEN else limited,
    "websocket": Clients(websocket),
}))

gc.freeze()
gc.set_threshold(20_000)  # by default, a class that loads its runs has the whole heap searched several times a second
gc.enable()
sys.setswitchinterval(0.001)  # a page gives up the interpreter lock at every query, and by default waits 5 ms for it if sockets are busy
