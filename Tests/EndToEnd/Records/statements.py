"""Account statements in the API, the CLI and CSV."""

import itertools
import json

from community import MEMOS
from harness.api import Json
from harness.dao import (
    ALT,
    ARCHIVE,
    DAO,
    PRUNED,
    books,
)
from harness.dao.books import TREASURY, statement, total
from harness.devnet import DAY_MS
from harness.expect import equal
from harness.proxy import serve


def entries(net: DAO, account: str, kind: str) -> list[Json]:
    return [item for item in statement(net, net.address(account))["items"] if item["kind"] == kind]


def balance_every_account(net: DAO) -> None:
    books.balance_every_account(net)
    for account in ("treasury", "alice", "bob", "validator1"):
        assert "missing" not in {row["kind"] for row in books.export(net, account)}


def explain_movements(net: DAO) -> None:
    (spend,) = entries(net, "carol", "spend")
    equal((spend["counterparty"], spend["proposal"], total([spend])), (TREASURY, 1, 400 * ALT))
    for kind in ("deposit", "refund"):
        assert 1 in [entry["proposal"] for entry in entries(net, "dave", kind)], kind
    fees = entries(net, "erin", "fee")
    transactions = [net.get(f"txs/{fee['tx']}", ARCHIVE) for fee in fees]
    equal(-total(fees), sum(int(transaction["fee"]) for transaction in transactions))
    assert net.address("alice") in [transaction["sender"] for transaction in transactions]
    assert total(entries(net, "frank", "claim")) > 0

    bob = statement(net, net.address("bob"))
    account = net.get(f"accounts/{net.address('bob')}?at={bob['closing']['height']}", ARCHIVE)
    stake = int(account["bonded"]) + 1_000 * ALT  # That part is still unbonding.
    equal(int(bob["closing"]["stake"]), stake)
    rewards = [item for item in bob["items"] if item["kind"] == "reward"]
    rounding = total([item for item in bob["items"] if item["kind"] == "rounding"], "stakeChange")
    assert len(rewards) > 5 and total(rewards) == 0 and abs(rounding) < 10, bob
    equal(total(rewards, "stakeChange") + rounding, stake - 5_010 * ALT)


def select_periods(net: DAO) -> None:
    bob = net.address("bob")
    fee = entries(net, "bob", "fee")[2]
    before = statement(net, bob, untilMs=fee["timeMs"])
    after = statement(net, bob, sinceMs=fee["timeMs"])
    equal(before["closing"], after["opening"])
    assert fee in after["items"] and fee not in before["items"]
    end = net.get("status")["timeMs"] - 1
    equal(statement(net, bob, untilMs=end, limit=1), statement(net, bob, untilMs=end))

    day = fee["time"][:10]
    rows = books.export(net, f"bob --since {day} --until {day} --asset alt")
    equal({row["time"][:10] for row in rows[1:-1]}, {day})
    assert fee["tx"] in [row["transaction"] for row in rows]
    net.expect_error("account history bob --since 01/02/2027", "--since")
    net.expect_error(f"account history bob --since {day} --until 2020-01-01", "--until")


def keep_memos_as_text(net: DAO) -> None:
    equal([entry["memo"] for entry in entries(net, "heidi", "transfer")], list(MEMOS))
    rows = books.export(net, "heidi")[1:-1]
    equal([row["memo"] for row in rows], list(MEMOS.values()))
    equal({(row["amount"], row["counterparty"]) for row in rows}, {("1.25", net.address("grace"))})
    assert not set("\t\u202e") & set(net.output("account history heidi -o table"))


def overwrite_only_statements(net: DAO) -> None:
    released = books.HEADER.replace(",counterparty_name,proposal_title", "")
    (net.directory / "heidi.csv").write_text(released)
    for _ in range(2):
        net.run("account history heidi --csv heidi.csv")
    net.expect_error("account history grace --csv heidi.csv", "file.exists")
    net.run("account history heidi --csv heidi.csv --decimal-mark comma")
    annotated = net.directory / "heidi.csv"
    assert ";1,25;" in annotated.read_text()
    annotated.write_text(annotated.read_text().rstrip() + ";checked\n")
    net.expect_error("account history heidi --csv heidi.csv", "file.exists")
    payroll = net.directory / "payroll.csv"
    payroll.write_text("bob,5\n")
    net.expect_error(f"account history heidi --csv {payroll}", "file.exists")
    equal(payroll.read_text(), "bob,5\n")


def reject_an_unbalanced_statement(net: DAO) -> None:
    def drop_an_entry(body: bytes) -> bytes:
        if b'"opening"' not in body:
            return body
        page = json.loads(body)
        return json.dumps(page | {"items": page["items"][1:]}).encode()

    with serve(lambda request: request.relay(net.node, drop_an_entry)) as node:
        net.expect_error(f"account history heidi --csv wrong.csv --node {node}", "unbalanced")
    assert not (net.directory / "wrong.csv").exists()


def keep_the_treasury_on_a_pruned_node(net: DAO) -> None:
    books.check_the_missing_range(net, "bob", PRUNED)
    books.check_the_consolidated_statement(net)
    expected = []
    items = books.check_the_pruned_treasury(net)["items"]
    for day, group in itertools.groupby(items, lambda item: item["timeMs"] // DAY_MS):
        movements = list(group)
        income = sum(max(0, int(movement["amount"])) for movement in movements)
        balance = int(movements[-1]["balance"])
        expected.append([day * DAY_MS, income, income - total(movements), balance])
    expected.pop()  # The last day is not over.
    days = net.items("treasury/days", PRUNED, limit=2)[::-1][: len(expected)]
    keys = ("dayMs", "income", "spending", "balance")
    equal([[int(day[key]) for key in keys] for day in days], expected)
