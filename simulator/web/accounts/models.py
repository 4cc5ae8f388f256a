"""Models that extend Django's user: API tokens and OpenID Connect identities."""

from django.conf import settings
from django.db import models
from django.utils.translation import gettext_lazy as _
from knox.models import AbstractAuthToken


class Scope(models.TextChoices):
    """The permissions of a token."""

    READ = "read", _("read: view and export")
    WRITE = "write", _("write: also create, edit and delete")


class Token(AbstractAuthToken):
    """An API token. Only its digest is stored."""

    name = models.CharField(max_length=80)
    scope = models.CharField(max_length=5, choices=Scope, default=Scope.READ)

    class Meta:
        ordering = ["-created"]


class Identity(models.Model):
    """Links a user to an OpenID provider's `subject`, which stays the same when the name or address changes."""

    user = models.ForeignKey(settings.AUTH_USER_MODEL, models.CASCADE, related_name="identities")
    issuer = models.URLField()
    subject = models.CharField(max_length=255)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["issuer", "subject"], name="one_user_each")]

    def __str__(self) -> str:
        return f"{self.subject} at {self.issuer}"
