"""What a web app user does: pays through the proxy, opens the transaction's page, and then enters
the same payment again in the same browser."""

import json
import re
import subprocess
from pathlib import Path

from harness.api import Json
from run import Run

PAID = re.compile("Transfer complete|You have already made this payment")
RULED_OUT = re.compile("Failed|Expired|Replaced")
# Before it plans, the app waits this long for another client's pending transaction.
PLANNING_SECONDS = 5


def visit(run: Run, screen: str, node: str, **fields: object) -> Json:
    account = run.account
    fields |= {"screen": screen, "node": f"{node}/", "siteData": str(account.home / "site-data")}
    fields |= {"secret": account.secret, "address": account.address, "payee": account.payee}
    fields |= {"timeoutMs": 1000 * max(run.seconds(node), PLANNING_SECONDS)}
    result = subprocess.run(
        ["node", "--no-warnings", Path(__file__).with_name("visit.mjs")],
        input=json.dumps(fields),
        capture_output=True,
        text=True,
        env=account.chain.environment,
    )
    run.record(screen, node, result.stdout + result.stderr)
    run.judge.expect(result.returncode == 0, "crashes")
    return json.loads(result.stdout or "{}")


def pay(run: Run, node: str) -> bool:
    """Returns whether the app reports the payment as made."""
    earlier = list(run.liar.signed.values())
    seen = visit(run, "payment", node)
    before, after = seen.get("before", ""), seen.get("after", "")
    if RULED_OUT.match(before):
        run.judge.reported_failed(earlier)
    if RULED_OUT.match(after):
        run.judge.reported_failed(run.liar.signed.values())
    if re.search("Nothing was (signed|sent)", after):
        run.judge.expect(len(run.liar.signed) == len(earlier), "denies that it sent a transaction")
    if is_paid := bool(PAID.search(after)):
        run.judge.reported_paid()
    return is_paid


def read_transaction(run: Run, hash: str) -> None:
    shown = visit(run, "transaction", run.proxy, hash=hash).get("after", "")
    result = re.match("Succeeded|Failed|Expired|Replaced", shown)
    run.judge.expect(result or run.lies, "shows no result without a lie")
    if result:
        status = run.account.chain.status(run.liar.signed[hash])["status"]
        run.judge.expect(result[0].lower() == status, "shows a false result")


def payment(run: Run) -> None:
    is_paid = pay(run, run.proxy)
    run.judge.expect(is_paid or run.lies, "fails without a lie")
    for hash in list(run.liar.signed):
        read_transaction(run, hash)
    if not is_paid:
        pay(run, run.proxy)
    run.release_early()
    run.judge.expect(pay(run, run.honest), "cannot finish on an honest node")
    run.finish()
    run.judge.finished_payment()


SCENARIOS = {"web-payment": payment}
