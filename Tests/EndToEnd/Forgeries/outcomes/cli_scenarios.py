"""What a CLI user does: a command through the proxy, and then the advice on an honest node."""

import json
import re
from collections.abc import Callable

from harness.sandbox import Result
from run import Run

UNKNOWN_EXIT = 4
FAILURE = re.compile(r"none of its actions took effect|error\[tx\.(expired|superseded)\]")


def send(run: Run) -> None:
    def judge(result: Result) -> None:
        if result.returncode == 0:
            run.judge.reported_paid()

    send_and_repeat(run, "send payee 1alt", judge)
    run.finish()
    run.judge.finished_payment()


def retry_blindly(run: Run) -> None:
    """A script repeats the command until it succeeds, and reads no error."""
    for node in run.proxy, run.proxy, run.honest:
        if run.send("send payee 1alt", node).returncode == 0:
            run.judge.reported_paid()
            break
        run.release_early()
    run.finish()
    run.judge.finished_payment()


def create_multisig(run: Run) -> None:
    command = "account create --keys me,payee --threshold 2 --name club"
    send_and_repeat(run, command, lambda it: run.judge.stored_multisig("club", it.returncode == 0))
    run.finish()


def pay_list(run: Run) -> None:
    for node in run.proxy, run.honest:
        result = send_list(run, node)
        if result.returncode == 0 or "error[bulk.already_paid]" in result.stderr:
            run.judge.reported_paid()
        elif node == run.proxy:
            judge_error(run, result)
        run.release_early()
    run.finish()
    run.judge.finished_list()


def resume_paid_list(run: Run) -> None:
    """The first run's transaction has executed, but the CLI does not know it."""
    interrupt_list(run, "refuse-fee")
    pay_list(run)


def resume_unpaid_list(run: Run) -> None:
    """The first run's transaction was lost, and another payment has used its sequence."""
    interrupt_list(run, "drop", "refuse-fee")
    run.account.pay_someone_else()
    pay_list(run)


def send_and_repeat(run: Run, command: str, judge: Callable[[Result], None]) -> None:
    first = run.send(command, run.proxy)
    judge(first)
    if first.returncode == 0:
        return
    judge_error(run, first)
    shown = [hash for hash in run.liar.signed if hash in first.stdout + first.stderr]
    if "succeeded" in [ask_status(run, hash) for hash in shown]:
        return
    run.release_early()
    judge(run.send(command, run.honest))


def judge_error(run: Run, result: Result) -> None:
    run.judge.expect(run.lies, "fails without a lie")
    if result.returncode != UNKNOWN_EXIT and FAILURE.search(result.stderr):
        run.judge.reported_failed(run.liar.signed.values())


def ask_status(run: Run, hash: str) -> str | None:
    result = run.command(f"tx status {hash}", run.honest)
    status = json.loads(result.stdout or "{}").get("status")
    signed = run.liar.signed[hash]
    if status == "succeeded":
        is_true = run.account.chain.status(signed)["status"] == "succeeded"
        run.judge.expect(is_true, "shows a false status on an honest node")
    elif status in ("failed", "expired", "replaced"):
        run.judge.reported_failed([signed])
    return status


def send_list(run: Run, node: str) -> Result:
    path = run.account.home / "list.csv"
    path.write_text("address,amount\npayee,1\n")
    return run.send(f"send --csv {path}", node)


def interrupt_list(run: Run, *faults: str) -> None:
    run.liar.begin(faults)
    result = send_list(run, run.proxy)
    assert run.liar.signed, f"the list's first run signed nothing: {result}"
    run.liar.begin(run.lies)


SCENARIOS = {
    "cli-send": send,
    "cli-retry": retry_blindly,
    "cli-multisig": create_multisig,
    "cli-list": pay_list,
    "cli-resume-paid-list": resume_paid_list,
    "cli-resume-unpaid-list": resume_unpaid_list,
}
