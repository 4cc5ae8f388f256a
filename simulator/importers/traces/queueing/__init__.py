"""Finds the limits at which traced requests queued, and takes that waiting out of their times.

    overlap.py      counts the spans in progress
    ceilings.py     a queue in front of a span: the overlap has a ceiling, and the gap before a span grows there
    slowdowns.py    a queue inside a span: it takes longer when others are in progress, as FIFO service or shared cores predict
    throughput.py   the CPU time of a request, from the rate at which overlapping requests finish
    instances.py    groups a service's processes into instances
    holds.py        the intervals for which requests hold a thread, a connection or a core, and the gaps before them
    transactions.py the work during which a request keeps its connection
    inference.py    decides which limits explain the waiting; limits.py is its result
    machines.py     decides the instances of each service, and the cores that they share
    follow_ups.py   the work of a process between its requests
    entry_services.py  the CPU time of a service whose spans no client span surrounds
    bounds.py       what the traces prove about the other limits

The first four know only arrays. ../retiming.py applies the changes to the requests.
"""
