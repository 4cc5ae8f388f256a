"""Decides the instances of each service, and the cores that its processes share."""

from collections.abc import Collection, Mapping

from simulator.importers.traces.queueing.entry_services import EntryService
from simulator.importers.traces.queueing.holds import MIN_HOLDS, Axis, Holds, Link
from simulator.importers.traces.queueing.instances import Groupings, groupings
from simulator.importers.traces.queueing.limits import Given, Limit, Limits
from simulator.importers.traces.retiming import Retiming

MAX_INSTANCES = 500
LATE_SPANS = 0.01
"""This share of the spans may exceed a given limit, because others end late."""
_ROUNDED_CORES = 0.1


def group_processes(holds: Holds, service: str, given: Given) -> Groupings:
    """Processes that name no host are instances, unless the given threads or cores show that they are the workers of one."""
    found = groupings([visit for _key, visit in holds.visits[service]])
    threads, processes = given.threads.get(service), found.process.running
    if not threads or found.usual.of == found.socket.of:
        return found
    requests = holds.threads(service)
    if Axis(requests, found.socket).overlap.peak > threads:
        return found
    is_serial = Axis(requests, found.process).overlap.peak == 1
    has_a_thread_each = is_serial and (threads == processes or (threads > processes and len(requests) >= MIN_HOLDS))
    return found._replace(usual=found.socket) if has_a_thread_each or given.cores.get(service, processes) < processes else found


def _queues_elsewhere(service: str, queued: Collection[str | Link]) -> bool:
    return any(subject != service for subject in queued)


class Machines:
    """with_given_cores: the entry services whose given cores can explain all of their self time, so that no limit needs to be inferred.

    `queued` has the components and links for whose limits requests waited.
    """

    def __init__(self, holds: Holds, groupings: Mapping[str, Groupings], given: Given, is_complete: bool, per_traced_ns: float):
        self._holds, self._groupings, self._given = holds, groupings, given
        names = [name for name in groupings if holds.is_entry(name) and holds.bursts(name)]
        self._entries = {name: EntryService(name, holds, groupings[name], is_complete, per_traced_ns) for name in names}
        self.with_given_cores = {
            name
            for name, entry in self._entries.items()
            if name in given.cores and entry.fits(entry.divide(given.cores[name], groupings[name].usual))
        }

    def find_async_workers(self) -> dict[str, int]:
        """The given threads that must count an entry service's processes, because each of these has more requests in progress."""
        found: dict[str, int] = {}
        for name, count in self._given.threads.items():
            if name in self._entries and count == (process := self._groupings[name].process).running:
                is_exceeded = (Axis(self._holds.threads(name), process).overlap.others >= count).mean() > LATE_SPANS
                found |= {name: count} if is_exceeded else {}
        return found

    def choose_instances(self, limits: Limits) -> None:
        """An instance is as large as its largest limit requires. Given cores that cannot be divided among them may merge them.

        Fewer cores than processes need no guess: the processes share them.
        """
        for service, found in self._groupings.items():
            own = [limit.grouping for limit in (limits.threads.get(service), limits.cores.get(service)) if limit and limit.grouping]
            has_pool = any(link[0] == service for link in limits.pools)
            chosen = min(own, key=lambda grouping: grouping.running, default=found.process if has_pool else found.usual)
            cores = self._given.cores.get(service, chosen.running)
            is_merged = cores < chosen.running or (cores % chosen.running > _ROUNDED_CORES * cores and not (own or has_pool))
            limits.instances[service] = found.whole if is_merged else chosen
            limits.merged += [service] * (is_merged and cores > chosen.running)
        if sum(grouping.running for grouping in limits.instances.values()) > MAX_INSTANCES:
            limits.instances = {service: found.whole for service, found in self._groupings.items()}

    def share_cores(
        self, limits: Limits, retiming: Retiming, slowed: Collection[str], resumed: Collection[str | Link], queued: Collection[str | Link]
    ) -> None:
        """Take the wait for known cores out of the times of entry services, but only once.

        It has been taken out of the self time of the `slowed`, and out of the client spans of the `resumed`.
        """
        for name, entry in self._entries.items():
            if name in self.with_given_cores or self._waits_without_a_core(name, limits):
                limits.cores[name] = self._usable_cores(name, limits)
            if not ((limit := limits.cores.get(name)) and self._holds.bursts(name)):
                continue
            cores = entry.divide(limit.total, limit.grouping or limits.instances[name])
            if not _queues_elsewhere(name, queued):
                if limit.is_given and (fewer := entry.find_fewer_cores(cores)):
                    limits.fewer_cores[name] = fewer
                if name not in resumed:
                    entry.remove_resuming(cores, retiming)
            if entry.runs_to_completion(cores):
                limits.cores[name] = limit._replace(is_shared=False, is_outside=True)
            elif name not in slowed and (name in self.with_given_cores or entry.fits(cores)):
                entry.remove_sharing(cores, retiming)
                limits.cores[name] = limit._replace(is_shared=True, is_outside=True)
                limits.cpu_shares = {key: share for key, share in limits.cpu_shares.items() if key[0] != name}

    def _waits_without_a_core(self, name: str, limits: Limits) -> bool:
        entry, given = self._entries[name], self._given.cores.get(name)
        return bool(given and name not in limits.cores and entry.shows_waiting(entry.divide(given, limits.instances[name]), limits))

    def _usable_cores(self, name: str, limits: Limits) -> Limit:
        given, instances, threads = self._given.cores[name], limits.instances[name], limits.threads.get(name)
        processes = self._groupings[name].process
        if self._entries[name].is_single_core and processes.running < min(given, threads.total if threads else given):
            limits.single_core.append(name)
            return Limit(1, processes, is_given=True, is_shared=True)
        return Limit(given // instances.running, instances, is_given=True, is_shared=True)

    def estimate_cpu_times(self, limits: Limits, queued: Collection[str | Link]) -> None:
        """Of the entry services."""
        for name, entry in self._entries.items():
            if not self._holds.bursts(name):  # all of its self time was waiting
                continue
            if blocked_ns := entry.follow_ups.blocking_ns:
                limits.blocked_ns[name] = blocked_ns
                limits.outside_ns[name] = max(0.0, limits.outside_ns.get(name, 0.0) - blocked_ns)  # a handover includes it
            if limit := limits.cores.get(name):
                entry.set_cpu_time(limits, limit, _queues_elsewhere(name, queued))
            else:
                entry.bound_cpu_time(limits, self._given.cores.get(name))
