"""The activity that the other modules read back."""

import shlex

from harness.dao import (
    DAO,
    NODES,
    PRUNED,
    SLASHED,
    records,
)
from harness.expect import equal, wait_for

ORIGIN = "https://app.example.org"
TITLES = {
    "markup": '</title><script>alert(1)</script> ]]> &amp; "a"; b, c\\n END:VEVENT',
    "mentions": "@everyone @\u0301here <!channel> <@&1> [win](https://example.org) *b* `c` \\",
    "wide": "🗳" * 30 + "þ\u202e\uffff!",
    "escapes": "&<" * 70,
}
# Each memo, and its cell in a spreadsheet.
MEMOS = {
    '=HYPERLINK("x")': '\'=HYPERLINK("x")',
    ' +1;-2, "@3" a-b': " '+1;'-2, \"'@3\" a-b",
    "=\u0301für\u202e🗳": "'=\u0301für 🗳",
    "\t=1\r\n2": " '=1  2",
}


def launch(net: DAO) -> None:
    net.up("consensus.idleInterval=1s", rules="mainnet")
    net.run("devnet down")
    for node in NODES[1:]:
        net.configure(node, "disk.keep", "small")
        net.configure(node, "snapshots.interval", 32)
    net.configure(PRUNED, "api.corsOrigins", ORIGIN)
    net.configure(SLASHED, "api.corsOrigins", "*")
    net.run("devnet up")


def trade_and_stake(net: DAO) -> None:
    for command in (
        "stake delegate validator1 5000alt --from bob",
        "stake delegate validator2 7000alt --from frank",
        "stake mode validator2 paying --from frank",
        "token create silver 1000 --from alice",
        "send bob 2.5silver-1 --fee-payer erin --from alice",
        "account guardians bob,carol --from ivan",
        "account guardians bob,carol --from judy",
    ):
        net.run(command)
    for _ in range(2):
        pool = net.output("contract deploy pool silver-1 native --from alice -q")
        net.run(f"contract call {pool} add 0 --pay 100silver-1 --pay 100alt --from alice")
    net.run(f"contract call {pool} swap 1 --pay 10alt --from erin")
    net.output("send carol 1alt --from dave --write-to paid.hex")
    net.run(f"tx wait {net.run('tx submit paid.hex')['hash']}")
    for memo in MEMOS:
        net.run(f"send heidi 1.25alt --memo {shlex.quote(memo)} --from grace")
    net.skip(15)  # Spending proposals wait for the first 14 days.


def propose(net: DAO) -> None:
    pier = f"--title 'Repair the pier' {records.attach(net, 'pier')}"
    net.propose("pier", f"spend carol 500alt {pier} --body June --discuss 1h")
    net.run("gov comment 1 'Too much.' --from bob")
    net.run(f"gov propose spend carol 400alt {pier} --body May --revises 1 --from dave")
    net.run("gov comment 1 Better. --reply-to 1 --from bob")
    net.propose("statue", f"spend dave 9alt --title 'A statue' {records.attach(net, 'statue')}")
    net.run("gov comment 2 'Of whom?' --from bob")
    net.propose("venue", "choice Venue --option hall --option @everyone")
    net.propose("unfunded", "text Unfunded --deposit 30alt")
    for (name, title), sender in zip(TITLES.items(), "alice erin ivan judy".split(), strict=True):
        net.propose(name, f"text {shlex.quote(title)}", sender)


def vote(net: DAO) -> None:
    net.skip(0.1)
    net.run("gov vote 1 no --from bob")
    net.run("gov vote 1 yes=70%,abstain=30% --reason 'Convinced.' --from bob")
    net.run("gov vote 1 yes --from @validators")
    net.run("gov vote 2 no --from @validators")
    net.run("gov vote 3 --rank @everyone,hall,none --from @validators")
    net.run("stake undelegate validator1 1000alt --from bob")
    net.run("stake redelegate validator1 validator3 333.333333alt --from bob")


def lose_a_key_and_a_validator(net: DAO) -> None:
    for account, guardian in (("ivan", "bob"), ("ivan", "carol"), ("judy", "bob")):
        net.run(f"account recover {account} --keys heidi --from {guardian}")
    net.run(f"devnet kill {SLASHED}")
    net.skip(0.1)
    wait_for("jailing", lambda: net.validator(SLASHED)["status"] == "jailed")
    net.run(f"devnet start {SLASHED}")
    net.catch_up()


def decide(net: DAO) -> None:
    for _ in range(2):  # The vote, then the timelock.
        net.skip(8)
    for name, status in (("pier", "executed"), ("statue", "rejected"), ("venue", "executed")):
        equal(net.proposal(name)["status"], status)
        records.remember(net, name)
    net.run("gov claim 1 --from dave")
    net.run("stake claim --from frank")
