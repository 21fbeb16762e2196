"""Tries the changes to one recording in as few runs as possible.

Most changes have no effect, so they are made together. A group is split unless the outcome is the
honest one, or the client admits every change in it. A refusal or a fault therefore always belongs
to a single change.
"""

from collections import Counter, defaultdict
from collections.abc import Hashable

from changes import Change, forge
from oracle import Client, Outcome, signing_fault


class History:
    """What the operations of one client have learnt about each use."""

    def __init__(self) -> None:
        self.verdicts: dict[Hashable, set[str]] = defaultdict(set)
        self.planned: set[Hashable] = set()


class Attack:
    def __init__(self, client: Client, name: str, history: History) -> None:
        self.client, self.node, self.name, self.history = client, client.node, name, history
        self.counts: Counter[str] = Counter()

    def run(self, found: list[Change]) -> None:
        # If a faithful replay failed, every forgery would seem to be refused.
        self.control = self.replay([])
        if error := self.control.error or signing_fault(self.node, self.control, []):
            return self.report("no change", repr(error[-400:]))
        for queue in self.plan(found):
            self.search(queue)

    def report(self, change: object, fault: str) -> None:
        print(f"FAULT {self.name} | {change} | {fault[:500]}\n", end="", flush=True)
        self.counts["faults"] += 1

    def plan(self, found: list[Change]) -> list[list[Change]]:
        """Groups the changes that are likely to get the same verdict."""
        queues: dict[Hashable, list[Change]] = defaultdict(list)
        for index, change in enumerate(found):
            use = self.client.use(self.name, change)
            verdicts = self.history.verdicts[use.key]
            if self.is_refused(change) or use.is_shared and use.key in self.history.planned:
                continue
            self.history.planned.add(use.key)
            if verdicts - {"ignored", "admitted"}:
                queues[index].append(change)
            else:
                # Kinds stay apart, because a client can drop a malformed response as a whole.
                is_beside_proof = change.has_proof and change.path[:1] not in [(), ("proof",)]
                is_new = not verdicts and not is_beside_proof
                scope = (change.route, change.has_proof) if is_new else "admitted" in verdicts
                queues[change.kind, scope].append(change)
        return list(queues.values())

    def verdicts(self, change: Change) -> set[str]:
        return self.history.verdicts[self.client.use(self.name, change).key]

    def is_refused(self, change: Change) -> bool:
        return self.verdicts(change) == {"refused"}

    def search(self, queue: list[Change]) -> None:
        size, was_cleared = len(queue), False
        # Other groups and workers keep adding to the history.
        while queue := [each for each in queue if not self.is_refused(each)]:
            # A refused forgery looks like an honest refusal, so it would hide the rest of a group.
            group, rest = independent(queue, 1 if self.control.is_refusal else size)
            verdict = self.judge(group)
            is_cleared = verdict in ("ignored", "admitted")
            if not is_cleared and len(group) > 1:
                size, was_cleared = max(1, len(group) // 3), False
                continue
            for change in group:
                self.verdicts(change).add(verdict)
            self.counts[verdict] += len(group) * (verdict != "faults")
            queue = rest
            size, was_cleared = size * (4 if is_cleared and was_cleared else 1), is_cleared

    def judge(self, group: list[Change]) -> str:
        forged = self.replay(group)
        fault = signing_fault(self.node, forged, group)
        if not fault and self.client.fault(self.control, forged, group):
            if len(group) == 1:  # Relative times may have moved on since the last honest run.
                self.control = self.replay([])
            fault = self.client.fault(self.control, forged, group)
        if fault:
            if len(group) == 1:
                self.report(group[0], fault)
            return "faults"
        if forged.error:
            return "refused"
        if forged.shown == self.control.shown:
            return "ignored"
        return "admitted" if all(self.client.admits(forged, each) for each in group) else "hidden"

    def replay(self, group: list[Change]) -> Outcome:
        assert not self.node.world.is_closed, "the run was interrupted"
        self.counts["runs"] += 1
        self.node.replay(forge(self.node, group))
        return self.client.run(self.name)


def independent(queue: list[Change], size: int) -> tuple[list[Change], list[Change]]:
    """Takes up to `size` changes, none of which overwrites another. Also returns the rest."""
    group, rest, changed, parents = [], [], set(), set()
    for change in queue:
        place = (change.request, *change.path)
        prefixes = {place[:length] for length in range(1, len(place) + 1)}
        if len(group) == size or place in parents or prefixes & changed:
            rest.append(change)
        else:
            group.append(change)
            changed.add(place)
            parents |= prefixes
    return group, rest
