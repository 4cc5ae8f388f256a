"""Offers the terminal's commands to Django: for `call_command`, `manage.py help` and `--settings`."""

from importlib import import_module

import django
from django.core.management.base import BaseCommand, CommandError


def django_command(module: str) -> type[BaseCommand]:
    """The class for the management command in `module`. It behaves like the plain command, but raises Django's CommandError."""
    name = module.rpartition(".")[2]
    plain = import_module(f"simulator.terminal.commands.{name}")
    fields = {"__module__": module, "error_class": CommandError, "version": django.__version__, "requires_system_checks": ()}
    return type("Command", (plain.Command, BaseCommand), fields)
