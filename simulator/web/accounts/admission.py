"""Maps an OpenID Connect sign-in to an account, or refuses it."""

import logging
from collections.abc import Mapping

from django.conf import settings
from django.contrib.auth.models import User
from django.core.exceptions import SuspiciousOperation
from django.db import IntegrityError, transaction
from django.utils.translation import gettext_noop as N_

from simulator.web.accounts.models import Identity
from simulator.web.accounts.name_order import order_name

Claims = Mapping[str, object]
NOT_INVITED = N_("Your organisation signed you in, but you have no account on this site. Ask its administrator to add your e-mail address.")
NOT_VERIFIED = N_(
    "Your identity provider has not verified your e-mail address, so this site cannot match it to an account. Contact the "
    "site administrator."
)

log = logging.getLogger(__name__)


class NotAdmitted(Exception):
    """The provider authenticated the user, but they get no account. The message is for the log, and `sentence` is for the user."""

    def __init__(self, reason: str, sentence: str = NOT_INVITED) -> None:
        super().__init__(reason)
        self.sentence = sentence


def account_for(token: Claims, userinfo: Claims) -> User:
    """The account with this subject; at the first sign-in the one with the verified address, or a new one. Raises NotAdmitted."""
    named = {"issuer": token["iss"], "subject": token["sub"]}
    address = verified_address(token, userinfo)
    if known := Identity.objects.filter(**named).select_related("user").first():
        _complete_address(known.user, address)
        return known.user
    claims, holders = {**token, **userinfo}, _holders(address)
    if any(not user.is_active for user in holders) and not any(user.is_active for user in holders):
        raise NotAdmitted(f"the account of {address!r} is deactivated")
    invited = [user for user in holders if user.is_active and not (user.is_staff or user.is_superuser or user.identities.exists())]
    if len(invited) != 1:
        _check_admission(address, claims, holders)
    with transaction.atomic():
        user = invited[0] if len(invited) == 1 else _new(claims, address)
        Identity.objects.create(user=user, **named)
    return user


def verified_address(token: Claims, userinfo: Claims) -> str:
    """The address that the provider, or the administrator through OIDC_TRUSTED_CLAIM, vouches for; otherwise empty.

    A flag counts only for the address beside it: the ID token and the userinfo response may name different ones.
    """
    denied = False
    for claims, other in ((userinfo, token), (token, userinfo)):
        flags = {str(claims[name]).lower() for name in ("email_verified", "xms_edov") if claims.get(name) is not None}
        denied = denied or not flags <= {"true", "1"}
        if flags and not denied and (address := _address(claims.get("email") or other.get("email"))):
            return address
    trusted = settings.OIDC_TRUSTED_CLAIM
    if not trusted or (denied and trusted == "email"):
        return ""
    return _address(token.get(trusted) or userinfo.get(trusted))


def _address(value: object) -> str:
    """`value` if it is an e-mail address, else "". An Entra ID guest's principal name (#EXT#) has the host's domain and is rejected."""
    return value if isinstance(value, str) and value.count("@") == 1 and len(value) <= 254 and "#ext#" not in value.lower() else ""


def _holders(address: str) -> list[User]:
    """The accounts with this address. Only ASCII letters match in either case: a database may fold "ı" and "i" together."""
    found = User.objects.filter(email__iexact=address) if address else []
    return [user for user in found if user.email.encode().lower() == address.encode().lower()]


def _check_admission(address: str, claims: Claims, holders: list[User]) -> None:
    allowed = settings.OIDC_ALLOWED_DOMAINS
    domain = address.rpartition("@")[2].encode().lower().decode()
    if "*" in allowed or (
        "." in domain and any(domain == pattern or (pattern.startswith("*.") and domain.endswith(pattern[1:])) for pattern in allowed)
    ):
        return
    if not address:
        who = claims.get("email") or claims.get("preferred_username") or claims["sub"]
        raise NotAdmitted(
            f"the provider sent no verified address for {who!r}. With Microsoft Entra ID, add the optional claims "
            "email and xms_edov to the ID token, or set OIDC_TRUSTED_CLAIM",
            NOT_VERIFIED,
        )
    if holders:
        raise NotAdmitted(f"{address!r} belongs to staff, to several accounts, or to an account with another identity at the provider")
    raise NotAdmitted(f"no account has the address {address!r}, and its domain is not in OIDC_ALLOWED_DOMAINS")


def _complete_address(user: User, address: str) -> None:
    """An account created without a verified address gets it later, so that a class list finds the account."""
    if user.email or not address or not user.is_active:
        return
    if holders := _holders(address):
        log.warning(
            "the accounts %r and %r belong to one person: see 'Duplicate accounts' in docs/operations/administration.md",
            user.username,
            holders[0].username,
        )
        return
    user.email = address
    user.save(update_fields=["email"])


def _new(claims: Claims, address: str) -> User:
    first, last = order_name(str(claims.get("given_name") or ""), str(claims.get("family_name") or ""))
    about = {"first_name": first[:150], "last_name": last[:150], "email": address}
    username = str(claims.get("preferred_username") or claims.get("upn") or claims.get("email") or claims["sub"])[:140]
    for number in range(1, 100):
        try:
            with transaction.atomic():
                return User.objects.create_user(username if number == 1 else f"{username}-{number}", **about)
        except IntegrityError:
            continue  # the user name is taken
    raise SuspiciousOperation("too many accounts with the same username")
