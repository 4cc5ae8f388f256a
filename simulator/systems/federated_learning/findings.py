"""What the report of a run says about federated learning: how well the model has learned."""

from collections.abc import Iterator
from functools import partial

from simulator.engine.findings import Findings, FinishedRun, Noun, Observation, Share, Text, plural
from simulator.engine.words import N_
from simulator.systems.federated_learning.config import Config
from simulator.systems.federated_learning.mechanisms import GAUGES, observe_mechanisms
from simulator.systems.federated_learning.rounds import spent

GUESSING, LEARNED, BLIND, FALLEN = 0.2, 0.6, 0.25, 0.15
"""Accuracies: twice that of chance; a model that has learned; a digit's share of the overall one; a loss that is more than noise."""
ROUND = Noun(N_("round attempt"), (N_("{count} round attempt"), N_("{count} round attempts")))


def observe(run: FinishedRun[Config]) -> Iterator[Observation]:
    """The accuracy, a digit that the model does not recognise, rounds that did not finish, and what shaped the training."""
    accuracy, rounds, worst = run.metric("accuracy") or 0, run.metric("rounds") or 0, run.metric("worst_label")
    yield _observe_accuracy(run, accuracy, rounds)
    if accuracy > LEARNED and worst is not None and worst < BLIND * accuracy:
        label = Text(N_("an accuracy of {share} on one digit"), share=Share(worst))
        claim = Text(N_("the run ended with {what}"), what=label)
        evidence, key = {"accuracy": worst}, "worst_label"
        yield Observation("weak_digit", "warning", claim, (), label, 1 - worst, metric=key, gauge=key, evidence=evidence)
    if 0 < rounds < run.options.rounds:
        yield _observe_unfinished(run, int(rounds))
    yield from observe_mechanisms(run)


def find_conditions(run: FinishedRun[Config]) -> Iterator[Text]:
    """Attackers."""
    if run.options.attack.attackers:
        yield Text(N_("a poisoning attack"))


def _observe_unfinished(run: FinishedRun[Config], rounds: int) -> Observation:
    """A warning only if something went wrong. The privacy budget and the run's duration end the training by design."""
    options, planned = run.options, run.options.rounds
    unfinished = partial(Observation, "rounds", evidence={"rounds": rounds})
    if (budget := options.privacy.budget) is not None and spent(options, rounds) <= budget < spent(options, rounds + 1):
        claim = Text(N_("the privacy budget allowed only {count} of {all} rounds"), count=rounds, all=planned)
        return unfinished("note", claim, gauge="epsilon", extends_headline=True)
    claim = Text(N_("only {count} of {all} rounds finished"), count=rounds, all=planned)
    has_fault = options.nemesis.rate_per_s or any(action.kind != "train" for action in run.actions)
    if not (has_fault or run.metric("repeats")):
        return unfinished("note", claim, [Text(N_("The run ended before the training did."))], gauge="round")
    label = plural(planned - rounds, (N_("{count} unfinished round"), N_("{count} unfinished rounds")))
    return unfinished("warning", claim, (), label, planned - rounds)


def _observe_accuracy(run: FinishedRun[Config], accuracy: float, rounds: float) -> Observation:
    evidence, share = {"accuracy": accuracy, "rounds": rounds}, Share(accuracy)
    learning = partial(Observation, "learning", metric="accuracy", gauge="accuracy", evidence=evidence)
    best_ns, best = max(run.gauge("accuracy"), key=lambda reading: reading[1], default=(0, 0))
    if not rounds:
        return learning("failure", Text(N_("no round finished")), label=Text(N_("only unfinished rounds")))
    if accuracy < best - FALLEN:
        claim = Text(N_("accuracy fell from {best} to {share}"), best=Share(best), share=share)
        label = Text(N_("an accuracy that falls to {share}"), share=share)
        return learning("failure", claim, (), label, 1 - accuracy, evidence=evidence | {"best": best}, window=(best_ns, run.end_ns))
    if accuracy < GUESSING:
        claim, detail = Text(N_("accuracy was only {share} at the end"), share=share), Text(N_("That is close to random guessing."))
        return learning("failure", claim, [detail], Text(N_("a model that does not learn")), 1 - accuracy)
    forms = N_("accuracy was {share} after {count} round"), N_("accuracy was {share} after {count} rounds")
    return learning("ok", plural(rounds, forms, share=share))


FINDINGS = Findings(observe=observe, gauges=GAUGES, noun=ROUND, operations="long", has_clients=False, conditions=find_conditions)
