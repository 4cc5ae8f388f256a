"""Keeps an admin form from saving over a newer version."""

from django.contrib import admin
from django.db.models import Model
from django.forms import ModelForm, ValidationError
from django.http import HttpRequest, HttpResponse
from django.utils.translation import gettext as _

from simulator.runs import Mistake
from simulator.runs.revisions import lock, read_fields, require_revision
from simulator.web.form_revision import describe_revision, read_revision


class RevisionAdmin(admin.ModelAdmin):
    """The base of every admin that edits. Its template includes _revision.html, and shows the form's non-field errors."""

    def get_form(self, request: HttpRequest, obj: Model | None = None, change: bool = False, **more: object) -> type[ModelForm]:
        """A newer stored version is a validation error, so the form comes back with what was typed."""
        base: type[ModelForm] = super().get_form(request, obj, change=change, **more)
        if obj is None:
            return base

        def clean(form: ModelForm) -> object:
            _check_revision(request, obj)
            return base.clean(form)

        return type(base.__name__, (base,), {"clean": clean})

    def render_change_form(
        self,
        request: HttpRequest,
        context: dict[str, object],
        add: bool = False,
        change: bool = False,
        form_url: str = "",
        obj: Model | None = None,
    ) -> HttpResponse:
        """Add `revision` to the context. `obj` has the posted values by now, so it is loaded again."""
        stored = obj and self.model.objects.filter(pk=obj.pk).first()
        revision = stored and describe_revision(request, read_fields(stored))
        return super().render_change_form(request, context | {"revision": revision}, add, change, form_url, obj)


def _check_revision(request: HttpRequest, row: Model) -> None:
    """The admin validates and saves in one transaction, and has not yet put the posted values into `row`."""
    try:
        lock(row)
        require_revision(read_revision(request), read_fields(row))
    except Mistake as error:
        raise ValidationError(error.say(_)) from error
