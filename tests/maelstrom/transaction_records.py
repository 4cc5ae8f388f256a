"""Builds the records of completed transactions."""

from tests.maelstrom.workload_driver import records


def transactions(*completed, overlapping=True):
    return records(
        *(
            (
                index,
                "txn",
                None,
                [[f, key, None if f == "r" else value] for f, key, value in txn],
                txn,
                2 * index,
                99 if overlapping else 2 * index + 1,
            )
            for index, txn in enumerate(completed)
        )
    )
