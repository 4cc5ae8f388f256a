"""Who asks: the access rules' view of a request's or a socket's visitor. docs/operations/ownership.md describes the modes."""

from django.conf import settings
from django.contrib.auth.signals import user_logged_in
from django.dispatch import receiver

from simulator.runs.owners import ownership
from simulator.runs.access import Who
from simulator.runs.owners.owner_keys import LOCAL, of_session
from simulator.web import single_user
from simulator.web.sessions import VISITOR

EMBED_SOCKET = "/ws/embed/"


def who_of(request) -> Who:
    """The asker of an HTTP request (Django's or DRF's)."""
    return made(request.user, request.session, _is_local(request))


def who_of_socket(scope) -> Who:
    """The asker behind a websocket. An embed shows the same to everybody, although its owner's browser sends the session."""
    if scope["path"] == EMBED_SOCKET:
        return Who()
    headers = {name.decode("latin1").lower(): value.decode("latin1") for name, value in scope["headers"]}
    return made(scope["user"], scope["session"], single_user.is_local((scope.get("client") or [""])[0], headers))


def made(user, session, local: bool = False) -> Who:
    """The asker behind a user and a session; both may be empty. local: the request is the local user's, in single-user mode."""
    account, key = user if user.is_authenticated else None, of_session(session.session_key or "")
    if local:
        return Who(account, LOCAL, True, single_user=True, browser_key=key)
    if settings.DISTVIZ_OPEN and user.is_superuser:  # what was made in single-user mode stays within reach on a shared installation
        return Who(account, LOCAL, True, browser_key=key)
    return Who(account, key, settings.DISTVIZ_OPEN)


def remembered(request) -> Who:
    """The asker, with a session to own what is made: in open mode a visitor gets one at the first look. The local user needs none."""
    request.session.get(VISITOR)  # a key that was not given here, of another site on this host, falls away once it is read
    if settings.DISTVIZ_OPEN and not _is_local(request):
        request.session.keep_alive(optional=request.method in ("GET", "HEAD"))
    return who_of(request)


def _is_local(request) -> bool:
    return single_user.is_local(request.META.get("REMOTE_ADDR", ""), request.headers)


@receiver(user_logged_in)
def keep_what_the_visitor_made(sender, request, user, **more) -> None:
    """Signing in replaces the session key, so its work goes to the account; or to the local user, who keeps it after signing out."""
    session_key = request.session.pop(VISITOR, "")
    if session_key and _is_local(request):
        ownership.transfer([of_session(session_key)], Who(session_key=LOCAL))
    elif session_key:
        ownership.adopt(session_key, user)
