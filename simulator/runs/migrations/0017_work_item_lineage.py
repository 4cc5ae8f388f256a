import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('runs', '0016_work_item_chart'),
    ]

    operations = [
        migrations.AddField(
            model_name='workitem',
            name='based_on',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='runs.scenario'),
        ),
        migrations.AddField(
            model_name='workitem',
            name='is_derived',
            field=models.BooleanField(default=False),
        ),
    ]
