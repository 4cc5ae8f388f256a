"""Account pages.

account.html            GET /accounts/
    tokens      [Token, ...], newest first
    form        NewToken
    made        the new token; it is shown once and never stored
    POST /accounts/tokens/               creates a token from name, scope and days
    POST /accounts/tokens/<key>/revoke/  revokes it
account_form.html       GET, POST /accounts/password/, /accounts/forgotten/, /accounts/reset/<uid>/<token>/
    title, form, button; `invalid` is the reason if no form is shown
"""

from datetime import timedelta

from django import forms
from django.conf import settings
from django.contrib import messages
from django.contrib.auth import views
from django.contrib.auth.decorators import login_required
from django.contrib.auth.forms import PasswordResetForm
from django.contrib.auth.models import User
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse_lazy
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as __

from simulator.web.accounts import failures
from simulator.web.accounts.models import Scope, Token
from simulator.web.page import page, too_many_requests
from simulator.web.throttling import RateLimited, sender
from simulator.web.who import who_of

MAX_TOKENS = 50


class NewToken(forms.Form):
    """The purpose, scope and lifetime of a new token."""

    name = forms.CharField(label=__("Purpose"), max_length=80)
    scope = forms.ChoiceField(label=__("Permissions"), choices=Scope.choices, widget=forms.RadioSelect, initial=Scope.READ)
    days = forms.TypedChoiceField(
        label=__("Valid for"), coerce=int, choices=[(90, __("90 days")), (365, __("1 year")), (0, __("until revoked"))]
    )


@page("GET")
@login_required
def account(request: HttpRequest) -> HttpResponse:
    """GET /accounts/"""
    return _account(request, NewToken())


@page("POST")
@login_required
def new_token(request: HttpRequest) -> HttpResponse:
    """POST /accounts/tokens/"""
    form = NewToken(request.POST)
    if form.is_valid() and _tokens(request).count() >= MAX_TOKENS:
        form.add_error(None, _("You already have {most} tokens. Revoke one first.").format(most=MAX_TOKENS))
    if not form.is_valid():
        return _account(request, form)
    chosen = form.cleaned_data
    lifetime = timedelta(days=chosen["days"]) if chosen["days"] else None
    _row, new_secret = Token.objects.create(request.user, expiry=lifetime, name=chosen["name"], scope=chosen["scope"])
    return _account(request, NewToken(), new_secret)


@page("POST")
@login_required
def revoke_token(request: HttpRequest, key: str) -> HttpResponse:
    """POST /accounts/tokens/<key>/revoke/"""
    if _tokens(request).filter(token_key=key).delete()[0]:
        messages.success(request, _("The token has been revoked."))
    return redirect("account")


def _tokens(request: HttpRequest) -> QuerySet[Token]:
    return Token.objects.filter(user=request.user).exclude(expiry__lt=timezone.now())


def _account(request: HttpRequest, form: NewToken, new_secret: str = "") -> HttpResponse:
    response = render(request, "account.html", {"tokens": _tokens(request), "form": form, "made": new_secret})
    response["Cache-Control"] = "no-store"
    return response


class Password(views.PasswordChangeView):
    """GET, POST /accounts/password/"""

    template_name = "account_form.html"
    success_url = reverse_lazy("account")
    extra_context = {"title": __("Change password"), "button": __("Change password")}

    def form_valid(self, form: forms.Form) -> HttpResponse:
        """Add a success message."""
        messages.success(self.request, _("Your password has been changed."))
        return super().form_valid(form)


class Forgotten(PasswordResetForm):
    """The e-mail address for a password reset link."""

    def get_users(self, email: str) -> list[User]:
        """The active users with this address, including invited ones who have no password yet."""
        return list(User.objects.filter(email__iexact=email, is_active=True)) if email else []


class ForgottenPassword(views.PasswordResetView):
    """GET, POST /accounts/forgotten/: e-mails a reset link, if mail is configured."""

    template_name = "account_form.html"
    form_class = Forgotten
    success_url = reverse_lazy("login")

    def get_context_data(self, **context: object) -> dict[str, object]:
        """Refer the user to the administrator if mail is not configured."""
        invalid = "" if settings.EMAIL_HOST else _("This site does not send e-mail. Contact the administrator for a password reset link.")
        return super().get_context_data(**context) | {"title": _("Forgotten password"), "button": _("Send me a link"), "invalid": invalid}

    def post(self, request: HttpRequest, *arguments: object, **named: object) -> HttpResponse:
        """Send the link, with a rate limit against mail flooding."""
        if not settings.EMAIL_HOST:
            return redirect("forgotten")
        wait = sender(request, who_of(request)).wait_s("mail")
        if wait:
            return too_many_requests(request, RateLimited(wait))
        return super().post(request, *arguments, **named)

    def form_valid(self, form: forms.Form) -> HttpResponse:
        """Show the same message whether or not the account exists."""
        messages.success(self.request, _("If an account with this address exists, a password reset link has been sent to it."))
        return super().form_valid(form)


class NewPassword(views.PasswordResetConfirmView):
    """GET, POST /accounts/reset/<uid>/<token>/: sets the password and signs the user in."""

    template_name = "account_form.html"
    post_reset_login = True
    post_reset_login_backend = "django.contrib.auth.backends.ModelBackend"
    success_url = reverse_lazy("gallery")

    def form_valid(self, form: forms.Form) -> HttpResponse:
        """Mark this browser as known, so that password guessing cannot lock it out."""
        response = super().form_valid(form)
        failures.remember(self.user.get_username(), response)
        return response

    def get_context_data(self, **context: object) -> dict[str, object]:
        """Show an error if the link has expired or has been used."""
        invalid = "" if self.validlink else _("This link has expired or has already been used. Request a new one.")
        return super().get_context_data(**context) | {
            "title": _("Set your password"),
            "button": _("Set password and sign in"),
            "invalid": invalid,
            "name": self.user.get_username() if self.validlink else "",
        }
