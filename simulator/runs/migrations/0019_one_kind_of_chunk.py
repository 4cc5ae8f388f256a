"""Hunts go on in stages like experiments, and both share one table of chunks.

The former chunks are dropped: their results are in the hunt or the cells, and unfinished work restarts under the new engine.
"""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("runs", "0018_split_rows_of_equal_titles")]

    operations = [
        migrations.DeleteModel("HuntChunk"),
        migrations.DeleteModel("ExperimentChunk"),
        migrations.RemoveField("hunt", "attempts"),
        migrations.RemoveField("hunt", "turn_until"),
        migrations.RenameField("hunt", "seed_s", "slot_s"),
        *(migrations.AddField("hunt", name, models.PositiveIntegerField(default=0)) for name in ("stage", "stage_slots", "stage_done")),
        *(migrations.AddField(model, "stage_progress", models.JSONField(null=True)) for model in ("hunt", "experiment")),
        migrations.AddField("hunt", "request_key", models.CharField(editable=False, max_length=64, null=True, unique=True)),
        migrations.AddField("hunt", "request_body", models.CharField(default="", editable=False, max_length=64)),
        migrations.CreateModel(
            "Chunk",
            [
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("stage", models.PositiveIntegerField()),
                ("number", models.PositiveIntegerField()),
                ("count", models.PositiveIntegerField()),
                ("lease_until", models.DateTimeField()),
                ("attempts", models.PositiveSmallIntegerField(default=1)),
                ("experiment", models.ForeignKey("runs.experiment", django.db.models.deletion.CASCADE, null=True, related_name="chunks")),
                ("hunt", models.ForeignKey("runs.hunt", django.db.models.deletion.CASCADE, null=True, related_name="chunks")),
            ],
        ),
    ]
