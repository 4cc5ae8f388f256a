"""Storage, access control and workers for runs, hunts, experiments and the other features of the server.

1. The web layer calls a feature's subpackage, such as runs/ or studies/. access.py decides who may see, change and create
   what, for pages, REST and sockets alike.
2. The feature stores the work (models.py), and scheduling/ admits and queues it.
3. A Celery task (tasks.py) takes a lease, computes and stores the results. jobs/ limits the memory and time of work that depends on
   user input.
4. announce.py publishes on Redis that a run has advanced, and reader.py passes that to the viewers in each server process.

The database is the source of truth. Announcements carry no payload and may be lost, tasks are safe to deliver twice, and reconcile.py
requeues unfinished work that has no worker.
"""

from simulator.scenarios.mistake import Mistake, Phrase


class Forbidden(Exception):
    """The person may not do this; the text is one sentence for them."""

    def __init__(self, sentence: str):
        super().__init__(sentence)
        self.sentence = sentence if isinstance(sentence, Phrase) else Phrase(sentence)


__all__ = ["Forbidden", "Mistake", "Phrase"]
