"""What the report of a run says about federated learning: how well the model has learned."""

from collections.abc import Iterator
from functools import partial

from simulator.engine.findings import Findings, FinishedRun, Noun, Observation, Share, Text, plural
from simulator.engine.words import N_
from simulator.systems.federated_learning.config import Config

GUESSING, LEARNED, BLIND, FALLEN = 0.2, 0.6, 0.25, 0.15
"""Accuracies: twice that of chance; a model that has learned; a digit's share of the overall one; a loss that is more than noise."""
ROUND = Noun(N_("round attempt"), (N_("{count} round attempt"), N_("{count} round attempts")))


def observe(run: FinishedRun[Config]) -> Iterator[Observation]:
    """The accuracy, a digit that the model does not recognise, and rounds that did not finish."""
    accuracy, rounds, worst = run.metric("accuracy") or 0, run.metric("rounds") or 0, run.metric("worst_label")
    yield _observe_accuracy(run, accuracy, rounds)
    if accuracy > LEARNED and worst is not None and worst < BLIND * accuracy:
        label = Text(N_("an accuracy of {share} on one digit"), share=Share(worst))
        claim = Text(N_("the run ended with {what}"), what=label)
        evidence, key = {"accuracy": worst}, "worst_label"
        yield Observation("weak_digit", "warning", claim, (), label, 1 - worst, metric=key, gauge=key, evidence=evidence)
    planned = run.options.rounds
    if 0 < rounds < planned and (run.totals.pending or run.stopped_nodes):  # a spent privacy budget ends the training by design
        claim = Text(N_("only {count} of {all} rounds finished"), count=rounds, all=planned)
        label = plural(planned - rounds, (N_("{count} unfinished round"), N_("{count} unfinished rounds")))
        yield Observation("rounds", "warning", claim, (), label, planned - rounds, evidence={"rounds": rounds})


def find_conditions(run: FinishedRun[Config]) -> Iterator[Text]:
    """Attackers."""
    if run.options.attack.attackers:
        yield Text(N_("a poisoning attack"))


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


FINDINGS = Findings(observe=observe, noun=ROUND, operations="long", has_clients=False, conditions=find_conditions)
