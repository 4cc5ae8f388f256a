"""The shapes of histories that are judged, and of their verdicts."""

from django.utils.translation import gettext_noop as N_
from rest_framework import serializers as s

from simulator.histories.isolation import PROGRAM_MODELS
from simulator.web.api.schema import REPORT

ANSWERS = ("yes", "no", "unknown")
MODELS = ("linearizable", "sequential", "causal", "read_your_writes", "monotonic_reads", "monotonic_writes", "writes_follow_reads", "convergence")

LEVELS = ("strict-serializable", "serializable", "snapshot-isolation", "repeatable-read", "read-committed", "read-uncommitted")
PROMISES = ("exactly_once", "at_least_once", "at_most_once", "in_order", "one_log")
PROGRAM_CHECKS = ("protocol", "echo", "unique_ids", "set_full", "counter", "txn_replies", "progress", "availability", "msgs_per_op",
                  "median_latency", "max_latency", "correct_replies", *(name for name in PROGRAM_MODELS if name not in MODELS))
OBJECTS = ("register", "text", "lock", "set", "counter", "queue", "unordered-queue", "log")
INITIAL = N_("The initial value. If omitted, it is null, unless the history is consistent with exactly one other initial value.")
OBJECT = N_("The data type that the operations act on. If omitted, it is inferred from the operation names.")


class NewJudgement(s.Serializer):
    """A history as text (Jepsen's EDN or JSON, rows of a run, lines of events), or as a list of JSON entries."""

    history = s.JSONField(help_text=N_("The contents of the file, or a list of its entries as JSON."))
    models = s.ListField(child=s.ChoiceField(choices=(*MODELS, *LEVELS, *PROMISES)), required=False, min_length=1, help_text=N_(
        "The models to check; all applicable models if omitted."))
    initial = s.JSONField(required=False, allow_null=True, help_text=INITIAL)
    object = s.ChoiceField(choices=OBJECTS, required=False, help_text=OBJECT)


class JudgedFile(s.Serializer):
    """A history as a file upload."""

    file = s.FileField(help_text=N_("A history file or an archive of a Jepsen store directory; at most 16 MB, or 32 MB unpacked."))
    initial = s.CharField(required=False, allow_blank=True, max_length=10_000, trim_whitespace=False, help_text=INITIAL)
    object = s.ChoiceField(choices=OBJECTS, required=False, help_text=OBJECT)


class VariantsShape(s.Serializer):
    """Variants of causal consistency: weak (CC), convergent (CCv: one write order for all) and causal memory (CM: one per client)."""

    cc = s.ChoiceField(choices=ANSWERS)
    ccv = s.ChoiceField(choices=ANSWERS)
    cm = s.ChoiceField(choices=ANSWERS)


class VerdictShape(s.Serializer):
    """The verdict for one model."""

    model = s.ChoiceField(choices=(*MODELS, *LEVELS, *PROMISES, *PROGRAM_CHECKS), help_text=N_(
        "A consistency model, isolation level or delivery guarantee, or a check of a program's test."))
    group = s.CharField(required=False, help_text=N_("For a recorded program: protocol, workload, progress, availability or targets."))
    title = s.CharField()
    verdict = s.ChoiceField(choices=ANSWERS)
    said = s.CharField(help_text=N_("A one-sentence explanation of the verdict."))
    key = s.CharField(allow_null=True, help_text=N_("The key concerned, if the verdict is about a single key."))
    witness = s.ListField(child=s.IntegerField(), allow_null=True, help_text=N_("Operation IDs in an order that explains all results."))
    conflict = s.ListField(child=s.IntegerField(), allow_null=True, help_text=N_("Operation IDs of the minimal counterexample."))
    smallest = s.BooleanField(help_text=N_("Whether the counterexample is known to be minimal."))
    steps = s.IntegerField(help_text=N_("How many steps the check took."))
    variants = VariantsShape(required=False)
    sources = s.ListField(child=s.IntegerField(), required=False, help_text=N_(
        "Operations included in the counterexample only because they wrote values that other operations in the counterexample read."))
    stuck = s.IntegerField(required=False, help_text=N_("The operation whose result cannot be explained by any order of the operations."))
    anomaly = s.CharField(required=False, help_text=N_("For transactions and logs: the name of the anomaly that violates this model."))
    count = s.IntegerField(required=False, help_text=N_("For log histories: how many times the anomaly occurs."))
    unseen = s.IntegerField(required=False, help_text=N_("For logs: the number of committed records that were never read but are not "
                                                         "known to be lost."))


class AnomaliesShape(s.Serializer):
    """Operation IDs by type of anomaly."""

    stale = s.ListField(child=s.IntegerField(), help_text=N_("Stale reads: reads that returned a value that an acknowledged write had "
                                                             "overwritten before the read began."))
    lost = s.ListField(child=s.IntegerField(), help_text=N_("Writes that were acknowledged but permanently lost."))
    duplicated = s.ListField(child=s.IntegerField(), help_text=N_("Duplicated writes: writes whose value came back permanently after a "
                                                                  "newer value had been read."))
    unseen = s.ListField(child=s.IntegerField(), required=False, help_text=N_(
        "For log histories: the operations that sent a record that was committed but never read."))


class IsolationStep(s.Serializer):
    """A dependency between two transactions."""

    source = s.IntegerField()
    target = s.IntegerField()
    kind = s.ChoiceField(choices=("ww", "wr", "rw", "rt"), help_text=N_(
        "The dependency type: write-write (ww), write-read (wr), read-write anti-dependency (rw) or real-time order (rt)."))
    key = s.CharField(allow_null=True)
    inferred = s.BooleanField(help_text=N_("Whether the order of the two writes is inferred: no read observed this order, but the "
                                           "reverse order would also cause an anomaly."))
    said = s.CharField(help_text=N_("A one-sentence description of the step."))


class IsolationAnomaly(s.Serializer):
    """A transaction anomaly. If its steps form a cycle, the last one leads back to the first transaction."""

    name = s.CharField(help_text=N_("The anomaly's name in Elle, such as G2-item."))
    title = s.CharField()
    said = s.CharField(help_text=N_("A one-sentence description of the anomaly."))
    count = s.IntegerField(help_text=N_("How many times the anomaly occurs. If it occurs in several cycles, only the smallest cycle is "
                                        "returned."))
    transactions = s.ListField(child=s.IntegerField(), help_text=N_("IDs of the operations involved."))
    steps = IsolationStep(many=True)
    smallest = s.BooleanField(help_text=N_("Whether this is known to be the smallest cycle of its type."))


class VerdictsShape(s.Serializer):
    """The verdicts for a history, strongest model first."""

    verdict = s.ChoiceField(choices=ANSWERS, help_text=N_("The overall verdict. It is “no” if any checked model is violated."))
    verdicts = VerdictShape(many=True)
    anomalies = AnomaliesShape()
    isolation = IsolationAnomaly(many=True, allow_null=True, help_text=N_(
        "Transaction anomalies, starting with those that violate the weakest model; null if the history has no transactions."))
    workload = s.CharField(required=False, help_text=N_("For a recorded program: the workload whose checks these are."))
    report = REPORT(required=False, help_text=N_("For a recorded program, see the run's report instead."))


class ClientOperation(s.Serializer):
    """One operation of a client."""

    id = s.IntegerField()
    client = s.CharField()
    f = s.CharField()
    key = s.CharField(allow_null=True, allow_blank=True)
    value = s.JSONField(allow_null=True)
    result = s.JSONField(allow_null=True)
    invoked_ns = s.IntegerField()
    completed_ns = s.IntegerField(allow_null=True)
    outcome = s.CharField(help_text=N_("ok, fail (did not take effect) or info (outcome unknown)."))


class FaultBand(s.Serializer):
    """An injected fault and its time interval."""

    from_ns = s.IntegerField()
    until_ns = s.IntegerField(allow_null=True)
    what = s.CharField()


class JudgedHistory(VerdictsShape):
    """One history of a file, and its verdicts."""

    name = s.CharField(allow_blank=True)
    expected = s.ChoiceField(choices=ANSWERS, allow_null=True, help_text=N_("The linearizability verdict recorded in the file itself."))
    object = s.ChoiceField(choices=OBJECTS, help_text=N_("The data type that the operations act on."))
    initial = s.JSONField(allow_null=True, help_text=N_("The initial value."))
    guessed = s.BooleanField(help_text=N_("Whether the initial value was inferred because no other value is consistent with the history."))
    operations = ClientOperation(many=True)
    faults = FaultBand(many=True)
    timed = s.BooleanField(help_text=N_("Whether the history has real timestamps. If it does not, each entry's position in the file is "
                                        "used as its time."))


class JudgedHistories(s.Serializer):
    """All histories of a file."""

    histories = JudgedHistory(many=True)
    report = REPORT()
