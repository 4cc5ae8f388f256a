"""The options of simulated attacks on calls and responses, and of the defences against them. Nothing here leaves the simulation."""

from collections.abc import Sequence

from pydantic import ConfigDict

from simulator.engine.words import N_
from simulator.parts.options import Option, quantity
from simulator.systems.architecture.options.diagram import Drawn


class LinkAttack(Option):
    """What the attacks on the calls of a link have."""

    source: str = quantity("", N_("From"), max_length=40)
    target: str = quantity("", N_("To"), max_length=40)
    share: float = quantity(0.0, N_("Fraction"), ge=0, le=1, about=N_("Fraction of the calls on this link that are attacked. 0: none."))


class Forgery(LinkAttack, title=N_("Spoofed responses")):
    __doc__ = N_("An attacker impersonates the called component and responds in its place. The real component never receives the call.")

    authenticated: bool = quantity(
        False, N_("Authenticate responses"), about=N_("The caller rejects a spoofed response and gets the genuine response instead.")
    )
    check_ms: float = quantity(0.05, N_("Verification time"), "ms", when="authenticated", ge=0, le=60_000, about=N_("Per call."))


class Alteration(LinkAttack, title=N_("Message tampering")):
    __doc__ = N_("An attacker modifies a call in transit, for example the amount of a payment.")

    coded: bool = quantity(
        False, N_("Sign messages (HMAC)"), about=N_("A tampered message fails verification. The receiver rejects it, and it is resent.")
    )
    check_ms: float = quantity(
        0.05,
        N_("CPU time per verification"),
        "ms",
        ge=0,
        le=60_000,
        about=N_("CPU time that the receiver spends verifying each call."),
        when="coded",
    )


class Replay(LinkAttack, title=N_("Replay attack")):
    __doc__ = N_("An attacker captures a call and sends it again. A service with idempotency keys executes it only once.")

    after_s: float = quantity(1.0, N_("Replay delay"), "s", when="share", ge=0, le=86_400)


class Liars(Option, title=N_("Byzantine replicas")):
    __doc__ = N_("Some database replicas return the same forged value for every read.")

    store: str = quantity("", N_("Database"), max_length=40)
    count: int = quantity(
        0,
        N_("Count"),
        ge=0,
        le=1000,
        about=N_("Number of Byzantine replicas, chosen from the highest-numbered instances. 0: none."),
        when="store",
    )
    asked: int = quantity(
        1,
        N_("Replicas queried per read"),
        when="store",
        ge=1,
        le=16,
        about=N_("Replicas are queried in parallel. Querying 2f + 1 is enough to tolerate f Byzantine replicas."),
    )
    equal: int = quantity(
        1,
        N_("Matching replies required"),
        ge=1,
        le=16,
        about=N_("Tolerating f Byzantine replicas requires f + 1 matching replies."),
        when="store",
    )


class Theft(Option, title=N_("Stolen tokens")):
    __doc__ = N_("An attacker steals users' access tokens and impersonates them until the tokens expire.")

    thieves: str = quantity("", N_("Attacking clients"), max_length=40, about=N_("Empty: no attack."))
    at_s: float = quantity(10.0, N_("Stolen at"), "s", when="thieves", ge=0, le=86_400 * 90)
    life_s: float = quantity(
        3600.0,
        N_("Token lifetime"),
        "s",
        ge=0.001,
        le=86_400 * 90,
        about=N_("When a token expires, its owner gets a new token."),
        when="thieves",
    )
    refresh_ms: float = quantity(5.0, N_("Cost of a token refresh"), "ms", when="thieves", ge=0, le=60_000)
    revoked_s: float | None = quantity(
        None,
        N_("Revoked after"),
        "s",
        when="thieves",
        ge=0,
        le=86_400 * 90,
        about=N_(
            "How long after the theft the tokens are added to a revocation list. The list is checked on every request. "
            "Empty: no revocation list."
        ),
    )
    look_ms: float = quantity(0.1, N_("Cost of a revocation check"), "ms", when="thieves & revoked_s!=null", ge=0, le=60_000)


class Threats(Option, title=N_("Threats")):
    __doc__ = N_("Attacks on requests and responses, and their mitigations. Every mitigation adds overhead for legitimate users.")
    model_config = ConfigDict(json_schema_extra={"input": "threats"})

    forged: Forgery = quantity(Forgery(), N_("Spoofed responses"))
    changed: Alteration = quantity(Alteration(), N_("Message tampering"))
    replayed: Replay = quantity(Replay(), N_("Replay attack"))
    lying: Liars = quantity(Liars(), N_("Byzantine replicas"))
    stolen: Theft = quantity(Theft(), N_("Stolen tokens"))


def is_default(threats: Threats) -> bool:
    """Whether no option is set. The group is then omitted from documents, so that earlier documents stay unchanged."""
    return threats == Threats()


def is_active(threats: Threats) -> bool:
    """Whether any attack or defence is configured."""
    links = (threats.forged, threats.changed, threats.replayed)
    return any(link.source and link.target for link in links) or bool(threats.lying.store or threats.stolen.thieves)


def check_threats(threats: Threats, parts: Sequence[Drawn]) -> None:
    """Raise ValueError if a threat names a component that is missing or of the wrong kind."""
    kinds = {part.name: part.kind for part in parts}
    named = {name for link in (threats.forged, threats.changed, threats.replayed) for name in (link.source, link.target) if name}
    if not named <= set(kinds):
        raise ValueError(N_("A threat refers to a component that does not exist."))
    if kinds.get(threats.replayed.source) == "function":
        raise ValueError(N_("Calls from a function cannot be replayed. Choose another link."))
    if threats.stolen.thieves and kinds.get(threats.stolen.thieves) != "clients":
        raise ValueError(N_("Only client components can use stolen tokens."))
    lying = threats.lying
    if not lying.store:
        return
    if kinds.get(lying.store) != "store":
        raise ValueError(N_("Only database instances can be Byzantine replicas."))
    instances = next(part.instances for part in parts if part.kind == "store" and part.name == lying.store)
    if not max(lying.count, lying.asked) <= instances or lying.equal > lying.asked:
        raise ValueError(
            N_(
                "Neither the number of Byzantine replicas nor the number of replicas queried may exceed the number of "
                "instances. A read also cannot require more matching replies than the number of replicas it queries."
            )
        )
