"""Takes apart the rows of My work that were formed by title.

A row does not say why an item is in it. So an item stays only with what it can be shown to come from, or with an equal setup.
Only `row`, `category` and `is_derived` of the index change.
"""

import json
from itertools import groupby
from operator import attrgetter
from uuid import NAMESPACE_URL, uuid5

from django.db import migrations

KINDS = ("scenario", "run", "comparison", "experiment", "hunt")
SETUP = ("system", "config", "actions", "duration_s", "seed")


def split_rows(apps, schema_editor):
    WorkItem = apps.get_model("runs", "WorkItem")
    lineage = Lineage(apps)
    items = list(WorkItem.objects.exclude(category="log").only("row", "category", "is_derived", *KINDS).order_by("row"))
    for _row, members in groupby(items, attrgetter("row")):
        lineage.split(list(members))
    WorkItem.objects.bulk_update(items, ["row", "category", "is_derived"], batch_size=200)


def named(*identity):
    """As in my_work/grouping.py, so that later work finds the row."""
    return uuid5(NAMESPACE_URL, "distviz:" + "\n".join(map(str, identity)))


class Lineage:
    def __init__(self, apps):
        self.models = {kind: apps.get_model("runs", kind) for kind in KINDS}
        self.builtin = set(self.models["scenario"].objects.filter(builtin=True).values_list("pk", flat=True))
        self.attempts = dict(apps.get_model("runs", "Try").objects.values_list("run", "challenge"))
        self.lanes = dict(self.models["run"].objects.exclude(comparison=None).values_list("pk", "comparison"))
        hunts = self.models["hunt"].objects.values_list("pk", "worst_run", "shrunk_run")
        self.hunts = {run: hunt for hunt, *runs in hunts for run in runs}

    def split(self, items):
        """Saved scenarios come first, because each begins a row. An origin is older than what follows it."""
        subjects = sorted(map(self.read, items), key=lambda subject: (subject["kind"] != "scenario", subject["created"]))
        by_key, by_setup = {}, {}
        for subject in subjects:
            item = subject["item"]
            if origin := by_key.get(self.find_origin(subject)):
                item.row, item.category, item.is_derived = origin.row, origin.category, origin.is_derived
            elif subject["scenario"] not in self.builtin:
                self.place(subject, by_setup.get(subject["setup"]))
            item.is_derived |= subject["pk"] in self.hunts
            by_key[str(subject["pk"])] = item
            by_setup.setdefault(subject["setup"], item)

    def place(self, subject, equal):
        item = subject["item"]
        if subject["scenario"]:
            item.row = named("scenario", subject["scenario"])
        elif subject["pk"] in self.attempts:
            item.row = named("challenge", self.attempts[subject["pk"]])
            return
        elif equal and item.category != "program":  # a document does not have the program
            item.row, item.category = equal.row, equal.category
            return
        else:
            item.row = named(subject["kind"], subject["pk"])
        if subject["system"] == "architecture":  # it may have had the title of a built-in one
            item.category = "diagram"

    def find_origin(self, subject):
        plan = subject.get("plan", {})
        if source := plan.get("source") or (plan.get("origin") or [None])[-1]:
            return source
        parent = self.hunts.get(subject["pk"]) or subject.get("parent")
        return str(self.lanes.get(parent, parent))

    def read(self, item):
        kind = next(kind for kind in KINDS if getattr(item, f"{kind}_id") is not None)
        model = self.models[kind]
        fields = [field.name for field in model._meta.fields if field.name in ("created", "document", "scenario", "parent", "plan")]
        subject = model.objects.values("pk", *fields).get(pk=getattr(item, f"{kind}_id"))
        document = subject.pop("document")
        setup = hash(json.dumps([document.get(name) for name in SETUP], sort_keys=True))
        return {"scenario": subject["pk"], **subject, "kind": kind, "item": item, "system": document["system"], "setup": setup}


class Migration(migrations.Migration):

    dependencies = [
        ('runs', '0017_work_item_lineage'),
    ]

    operations = [
        migrations.RunPython(split_rows, migrations.RunPython.noop),
    ]
