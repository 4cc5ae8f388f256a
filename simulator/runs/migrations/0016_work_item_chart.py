from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('runs', '0015_my_work'),
    ]

    operations = [
        migrations.AddField(
            model_name='workitem',
            name='chart',
            field=models.JSONField(null=True),
        ),
    ]
