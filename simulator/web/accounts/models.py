"""What an account has beside Django's user: tokens for REST, and its identity at an OpenID provider."""

from django.conf import settings
from django.db import models
from django.utils.translation import gettext_lazy as _
from knox.models import AbstractAuthToken


class Scope(models.TextChoices):
    """What may be done with a token."""

    READ = "read", _("read: view and export")
    WRITE = "write", _("write: also create, edit and delete")


class Token(AbstractAuthToken):
    """Stands for its user over REST. Only its digest is stored."""

    name = models.CharField(max_length=80)
    scope = models.CharField(max_length=5, choices=Scope, default=Scope.READ)

    class Meta:
        ordering = ["-created"]


class Identity(models.Model):
    """The user whom an OpenID provider calls `subject`: addresses and names may change there, this does not."""

    user = models.ForeignKey(settings.AUTH_USER_MODEL, models.CASCADE, related_name="identities")
    issuer = models.URLField()
    subject = models.CharField(max_length=255)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["issuer", "subject"], name="one_user_each")]

    def __str__(self) -> str:
        return f"{self.subject} at {self.issuer}"
