"""The base model of user-created objects: an owner and a visibility."""

from django.conf import settings
from django.db import models
from django.utils import timezone
from django.utils.translation import gettext_lazy as _


class Visibility(models.TextChoices):
    """Visible to the owner only, to anyone with the link, or to everyone and listed."""

    PRIVATE = "private", _("private")
    UNLISTED = "unlisted", _("unlisted (by link)")
    PUBLIC = "public", _("public")


class Owned(models.Model):
    """A user-created object. `session_key` identifies an owner who has not signed in."""

    owner = models.ForeignKey(settings.AUTH_USER_MODEL, models.CASCADE, null=True, blank=True, verbose_name=_("owner"))
    session_key = models.CharField(max_length=64, blank=True, default="", editable=False, db_index=True)
    visibility = models.CharField(_("visibility"), max_length=8, choices=Visibility, default=Visibility.PRIVATE)
    created = models.DateTimeField(_("created"), default=timezone.now, editable=False, db_index=True)

    class Meta:
        abstract = True
