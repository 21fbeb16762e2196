"""Names, ties, ballots and budgets in the CLI, for a reader who has no contacts."""

import csv
import io
import json
from decimal import Decimal

from harness.dao import ARCHIVE, DAO
from harness.expect import equal
from harness.proxy import serve

PROFILES = {"alice": "Nora", "bob": "=Paul", "dave": "Dana", "erin": "N0ra"}


def launch(net: DAO) -> None:
    net.default_node = ARCHIVE
    net.up(
        "gov.textPeriod=4d",
        "gov.textConfirm=1d",
        "gov.spendSmallPeriod=4d",
        "gov.spendSmallDelay=1d",
        "gov.peoplePeriod=1h",
        "gov.peopleDelay=1s",
    )
    for account, name in PROFILES.items():
        net.run(f"account describe --from {account} --name", name)


def read(net: DAO, command: str) -> str:
    return net.output(f"{command} --home reader -o table")


def export(net: DAO, command: str) -> list[dict[str, str]]:
    return list(csv.DictReader(io.StringIO(read(net, f"{command} --csv -"))))


def name_candidates_and_disclose_a_tie(net: DAO) -> None:
    net.run("account create --keys alice,bob --threshold 2 --name slate --from alice")
    for manager in ("dave", "slate"):
        budget = f"gov propose budget {manager} 300alt --expires 90d --from dave --dry-run"
        (net.directory / f"{manager}.json").write_text(net.output(budget))
    net.propose("board", "choice Payroll --option a=dave.json --option b=slate.json")
    net.wait_for_vote("board")
    number = net.proposals["board"]
    net.run(f"gov vote {number} --rank a=b,none --reason '=1+1' --from validator1,bob")
    equal(net.proposal("board")["tally"]["tie"], {"options": [0, 1], "decidedBy": "order"})
    shown = read(net, f"gov show {number} --verbose")
    proposer = f'"Dana" (self-declared, {net.address("dave")})'
    for text in (
        proposer,
        'the key of "Nora" (self-declared',
        "from 2 voters",
        "listed first wins",
    ):
        assert text in shown, shown
    assert '"Dana"' in read(net, "gov list --verbose")
    equal(read(net, "gov delegates").count("RESEMBLES"), 2)
    net.run(f"contacts add friend {net.address('alice')} --home careful")
    for command in ("account show", "gov delegates"):
        assert "resembles" in net.output(f"{command} {net.address('erin')} --home careful -o table")
    for comment in ("Question", "Aside", "Answer --reply-to 1"):
        net.run(f"gov comment {number} {comment} --from bob")
    thread = read(net, f"gov comments {number}")
    assert thread.index("Question") < thread.index("Answer") < thread.index("Aside"), thread
    net.skip(4.1)


def export_ballots(net: DAO) -> None:
    command = f"gov votes {net.proposals['board']}"
    rows = export(net, command)
    equal({row["name"] for row in rows}, {"validator1", "'=Paul"})
    equal({(row["vote"], row["reason"]) for row in rows}, {("a = b > none", "'=1+1")})
    total = sum(Decimal(row["power"]) for row in rows)
    equal(total.scaleb(6), int(net.proposal("board")["tally"]["cast"]))
    (net.directory / "minutes.csv").write_text("notes")
    net.expect_error(f"{command} --csv minutes.csv", "file.exists")

    def drop_a_ballot(body: bytes) -> bytes:
        page = json.loads(body)
        return json.dumps({"items": page["items"][1:]} if b'"voter"' in body else page).encode()

    with serve(lambda request: request.relay(net.node, drop_a_ballot)) as node:
        export_short = f"{command} --csv short.csv --no-verify --node {node}"
        net.expect_error(export_short, "gov.ballots_missing")

    def turn_no_into_abstain(body: bytes) -> bytes:
        page = json.loads(body)
        for ballot in page["items"] if b'"voter"' in body else []:
            ballot["amounts"] |= {"abstain": ballot["amounts"]["no"], "no": "0"}
        return json.dumps(page).encode()

    equal([row["vote"] for row in export(net, "gov votes 1")], ["split"])
    with serve(lambda request: request.relay(net.node, turn_no_into_abstain)) as node:
        net.expect_error(f"gov votes 1 --no-verify --node {node}", "gov.ballots_missing")


def list_a_budgets_payments(net: DAO) -> None:
    net.skip(1.1)
    (net.directory / "wages.csv").write_text("name,address,amount\nA,alice,5\nB,bob,90\nC,carol,5")
    review = net.attempt("stream pay 1 --csv wages.csv --from dave --dry-run").stderr
    assert f"check first: 90 ALT on line 3: bob ({net.address('bob')}), listed as B" in review, (
        review
    )
    net.run("stream pay 1 alice 123alt --memo Wages --from dave")
    account = net.get("streams/1")["account"]
    for amount in (8, 12):
        net.run(f"send {account} {amount}alt --from alice")
    net.run("stream close 1 --from dave")
    amounts = [row["amount"] for row in export(net, "stream payments 1")[1:-1]]
    equal(amounts, ["300", "-123", "8", "12", "-197"])
    shown = read(net, "stream payments 1")
    assert '"Budget: Payroll"' in shown and '"Nora"' in shown, shown
    rows = export(net, "account history treasury --consolidated")
    (wage,) = (row for row in rows if row["kind"] == "stream")
    equal((wage["counterparty"], wage["purpose"]), (net.address("alice"), "Budget: Payroll"))
    equal(list(wage.values())[14:], ["Nora (self-declared)", "Payroll", "spending.stream.1"])
    net.expect_error("stream payments 2", "gov.stream_not_found")
    net.expect_error("account history alice --consolidated", "only `treasury`")
