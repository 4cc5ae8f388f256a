"""`ask` for Django."""

from simulator.terminal.management.bridge import django_command

Command = django_command(__name__)
