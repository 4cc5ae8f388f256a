"""Fills a new Wagtail site. It runs in `manage.py shell`."""

from home.models import HomePage

home = HomePage.objects.get()
for number in range(50):
    home.add_child(instance=HomePage(title=f"Article {number}", slug=f"article-{number}"))
