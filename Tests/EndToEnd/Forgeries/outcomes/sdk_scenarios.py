"""What an SDK program does: a call through the proxy, and then the manual's advice."""

from collections.abc import Callable

from harness.api import Json
from run import Run


def transfer(run: Run) -> None:
    call_and_resume(run, "transfer", lambda _: run.judge.reported_paid())
    run.finish()
    run.judge.finished_payment()


def create_committee(run: Run) -> None:
    call_and_resume(run, "createCommittee", lambda it: run.judge.reported_committee(*it["created"]))
    run.finish()


def pay_once(run: Run) -> None:
    for node in run.proxy, run.honest:
        result = run.call("payOnce", node)
        if result["isSuccess"]:
            run.judge.reported_paid()
            break
        run.judge.expect(run.lies, "fails without a lie")
        if result["hasFailed"]:
            run.judge.reported_failed(run.liar.signed.values())
        run.release_early()
    run.finish()
    run.judge.finished_payment()


def call_and_resume(run: Run, operation: str, judge_success: Callable[[Json], None]) -> None:
    result = run.call(operation, run.proxy)
    run.judge.expect(run.lies or result["isSuccess"], "fails without a lie")
    if result.get("signed") and not is_ruled_out(result):
        result = run.call("broadcast", run.honest, signed=result["signed"])
    if is_ruled_out(result):
        run.judge.reported_failed(run.liar.signed.values())
        run.release_early()
        result = run.call(operation, run.honest)
    if result["isSuccess"]:
        judge_success(result)


def is_ruled_out(result: Json) -> bool:
    """An error without `hash` promises that nothing was sent, or that it cannot execute."""
    return not result["isSuccess"] and (result["hasFailed"] or not result.get("hash"))


SCENARIOS = {"sdk-transfer": transfer, "sdk-committee": create_committee, "sdk-pay-once": pay_once}
