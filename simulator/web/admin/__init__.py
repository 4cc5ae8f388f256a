"""The Django admin. Importing this package registers all of its pages."""

from simulator.moved import forward
from simulator.web.admin import admin as _registered

forward(__name__, _registered.__name__)
