"""What a Swift program does (Driver/PayingProgram.swift): it retries, or uses another node."""

import json
import subprocess
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from libraries import swift_driver
from run import Run
from transactions import slot

ENDED = "failed", "expired", "replaced"


def retry(run: Run) -> None:
    """A retry loop repeats `send` on one client, whose node eventually stops lying."""
    with program(run) as call:
        status = first_send(run, call)
        if status != "succeeded":
            run.release_early()
            status = call("send", run.proxy)
        run.liar.lies = ()
        if status != "succeeded":
            status = call("send", run.proxy)
        if status == "unsettled":
            status = call("submit", run.proxy)
        run.judge.expect(status == "succeeded", "cannot finish on an honest node")
    run.finish()
    run.judge.finished_payment()


def fail_over(run: Run) -> None:
    """After an error, the program asks for the outcome, and continues with a second client."""
    with program(run) as call:
        status = first_send(run, call)
        if run.liar.signed:
            call("get", run.proxy)
            status = call("status", run.proxy)
        run.release_early()
        if status != "succeeded":
            is_open = run.liar.signed and status not in ENDED
            status = call("submit" if is_open else "send", run.honest)
        run.judge.expect(status == "succeeded", "cannot finish on an honest node")
    run.finish()
    run.judge.finished_payment()


def first_send(run: Run, call: Callable[[str, str], str]) -> str:
    sequence = run.account.settle()
    status = call("send", run.proxy)
    run.judge.expect(run.lies or status == "succeeded", "fails without a lie")
    is_proven = all(slot(signed)[1] == sequence for signed in run.liar.signed.values())
    run.judge.expect(is_proven, "signs a sequence from the node's word")
    return status


@contextmanager
def program(run: Run) -> Iterator[Callable[[str, str], str]]:
    """Yields a function that performs an operation on a node, and judges the reported status."""
    account, chain = run.account, run.account.chain
    fields = {"genesisHash": chain.genesis_hash, "secret": account.secret, "payee": account.payee}
    with subprocess.Popen(
        [swift_driver(), "pay"],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
        env=chain.environment,
    ) as process:

        def call(operation: str, node: str) -> str:
            request = fields | {"operation": operation, "node": node}
            print(json.dumps(request), file=process.stdin, flush=True)
            response = process.stdout.readline()
            assert response, f"the Swift program crashed: {run.lies}, {run.transcript}"
            status = json.loads(response)["status"]
            if status == "succeeded":
                run.judge.reported_paid()
            elif status in ENDED:
                run.judge.reported_failed(run.liar.signed.values())
            run.record(operation, node, response.strip())
            return status

        yield call


SCENARIOS = {"swift-retry": retry, "swift-fail-over": fail_over}
