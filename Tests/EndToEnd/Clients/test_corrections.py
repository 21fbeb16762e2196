"""Corrected, reordered and re-saved lists do what they say, and fund nobody twice."""

import csv
import json
import re
import unittest
from pathlib import Path

from addresses import address
from cli import net, quiet, run
from harness import api


def balance(account):
    return sum(int(each["amount"]) for each in net.get(f"accounts/{account}")["balances"])


class GenesisTests(unittest.TestCase):
    def test_replace_names_or_removes_unlisted_accounts(self):
        def load(numbers, *flags):
            rows = [f"{address(n)},100,4 years" for n in numbers]
            Path("draft.csv").write_text("\n".join(["address,amount,vesting", *rows]))
            return run("genesis", "add-accounts", "draft.csv", "--genesis", "draft.json", *flags)

        def holders():
            return [n for n in (1, 2, 3) if address(n) in Path("draft.json").read_text()]

        quiet("genesis", "new", "--chain-id", "draft", "--kind", "main", "--output", "draft.json")
        self.assertIn("smallest 100 ALT, largest 100 ALT", load([1, 2]).stdout)
        self.assertIn(f"kept {address(2)} with 100 ALT", load([1, 3], "--replace", "-q").stderr)
        self.assertEqual(holders(), [1, 2, 3])
        removal = load([1, 3], "--replace", "--remove-unlisted")
        self.assertIn(f"removed {address(2)} with 100 ALT", removal.stderr)
        self.assertEqual(holders(), [1, 3])


class InvitationTests(unittest.TestCase):
    def invite(self, *rows, code=0, to="people-links.csv"):
        lines = ["Timestamp,Name,Email,Address,Amount", *(f"1/2/2027,{row}" for row in rows)]
        Path("people.csv").write_text("\n".join(lines))
        command = ("invite", "create", "--csv", "people.csv", "--to", to)
        return run(*command, "--from", "heidi", code=code).stderr

    def funded(self):
        listed = run("invite", "list", "--from", "heidi", "--links", "people-links.csv").stdout
        return sorted(json.loads(line)["name"] for line in listed.splitlines())

    def resave(self, edit):
        """Saves the links as a German Excel would, after a mail merge has added a column."""
        path = Path("people-links.csv")
        header, *rows = csv.reader(path.read_text("utf-8-sig").splitlines())
        with path.open("w", encoding="utf-8-sig", newline="") as file:
            lines = [[*header, "Sent"], *([*row, "Ja"] for row in edit(rows))]
            csv.writer(file, delimiter=";").writerows(lines)

    def test_links_are_matched_to_people(self):
        ann, zoe, late = "Ann,ann@example.org,,5", "Zoë,,,4", "Late,late@example.org,,7"
        self.invite(ann, zoe)
        links = Path("people-links.csv")
        links.write_text(links.read_text("utf-8-sig"), "cp1252")
        self.assertIn("CSV UTF-8", self.invite(ann, zoe, code=64))
        links.write_text(links.read_text("cp1252"), "utf-8")
        self.resave(reversed)
        self.assertIn("paid in full", self.invite(zoe, ann, code=6))
        self.assertIn("1 row, total 7 ALT", self.invite(late, zoe, ann.replace("ann@", "ANN@")))
        self.assertEqual(self.funded(), ["Ann", "Late", "Zoë"])
        self.assertIn("Sent", Path("people-links.csv").read_text())

        new = "New,new@example.org,,5"
        self.assertIn("not on it: Ann", self.invite(ann.replace("@", "e@"), zoe, late, code=6))
        self.assertIn("other amounts", self.invite(ann + "0", zoe, late, new, code=6))
        self.assertIn("not an account", self.invite(ann, new.replace(",,", ",TBD,"), code=64))
        self.invite(ann.replace(",,", f",{address(1)},"), zoe, late, new)

        # Neither an outdated links file nor another one funds anyone again.
        self.resave(lambda rows: [row for row in rows if "New" not in row])
        self.assertIn("New: already invited", self.invite(ann, zoe, late, new, code=6))
        self.assertIn("Late: already invited", self.invite(late, to="other.csv", code=6))
        listed = run("invite", "list", "--from", "heidi").stdout.splitlines()
        self.assertEqual(len(listed), 4)

        quiet("invite", "cancel", json.loads(listed[0])["id"], "--from", "heidi")
        self.assertIn("1 row, total 5 ALT", self.invite(ann, zoe, late, new))
        self.invite(ann, zoe, late, new, code=6)

    def test_names_that_release_0_6_garbled_are_not_invited_again(self):
        def invite(name, to, code):
            Path("polish.csv").write_text(f"name,amount\n{name},5\n", "utf-8")
            return run(f"invite create --csv polish.csv --to {to} --from grace", code=code).stderr

        invite("Łucja".encode("cp1250").decode("cp1252"), "garbled.csv", 0)
        self.assertIn("paid in full", invite("Łucja", "garbled.csv", 6))
        self.assertIn("Łucja: already invited", invite("Łucja", "fresh.csv", 6))

    def test_another_accounts_refund_funds_nobody_again(self):
        def submit(*actions):
            quiet("send", "alice", "1alt", "--from", "bob", "--save", "forged.json")
            intent = {"sender": net.address("bob"), "actions": list(actions)}
            unsigned = api.post(net.node, "txs/build", intent)["unsigned"]
            file = json.loads(Path("forged.json").read_text())
            file |= {"transaction": unsigned, "signatures": []}
            Path("forged.json").write_text(json.dumps(file))
            quiet("tx", "sign", "forged.json", "--key", "bob")
            quiet("tx", "wait", quiet("tx", "submit", "forged.json"))

        Path("eve.csv").write_text("email,amount\neve@example.org,5\n")
        create = ("invite", "create", "--csv", "eve.csv", "--to", "eve-links.csv", "--from", "ivan")
        quiet(*create)
        funder = net.address("ivan")
        (real,) = net.items(f"accounts/{funder}/invitations")
        copy = {"key": real["key"], "amount": real["amount"], "expires": 86_400_000}
        submit({"type": "createInvitation", **copy})
        (own,) = net.items(f"accounts/{net.address('bob')}/invitations")
        # The transfer puts this transaction into the funder's history, which must omit the refund.
        transfer = {"type": "transfer", "to": funder, "amount": "1"}
        submit({"type": "cancelInvitation", "invitation": own["id"]}, transfer)
        self.assertIn("paid in full", run(*create, code=6).stderr)

    def test_links_without_names_resume(self):
        create = ("invite", "create", "5alt", "--to", "count.csv", "--from", "carol", "--count")
        quiet(*create, "2")
        self.assertIn("1 row, total 5 ALT", run(*create, "3").stderr)

    def test_multisig_accepts_from_a_file(self):
        keys = ("--keys", "frank,grace", "--threshold", "2")
        quiet("account", "create", *keys, "--name", "pair", "--from", "frank")
        quiet("invite", "create", "9alt", "--to", "pair.csv", "--from", "grace")
        Path("pair.txt").write_text(Path("pair.csv").read_text().split(",")[-1])
        accept = ("invite", "accept", "--link-file", "pair.txt", "--from", "pair")
        quiet(*accept, "--key", "frank", "--save", "accept.json")
        quiet("tx", "sign", "accept.json", "--key", "grace")
        quiet("tx", "wait", quiet("tx", "submit", "accept.json"))
        self.assertAlmostEqual(balance(net.address("pair")), 9_000_000, delta=10_000)


class PayrollTests(unittest.TestCase):
    def test_list_that_was_misread_and_paid_in_part(self):
        # Release 0.3 read these amounts as with `--decimal-mark point`.
        payees = [address(n) for n in range(4000, 4066)]
        Path("misread.csv").write_text("".join(f"{payee},1.250\n" for payee in payees))
        pay = ("send", "--csv", "misread.csv", "--memo", "Misread", "--from", "erin")
        quiet(*pay, "--decimal-mark", "point", "--save", "misread.json")
        quiet("tx", "wait", quiet("tx", "submit", "misread-1.json"))
        self.assertIn("ambiguous", run(*pay, code=64).stderr)
        self.assertIn("bulk.unfinished", run(*pay, "--decimal-mark", "comma", code=6).stderr)
        quiet("tx", "cancel", "misread-2.json")
        refusal = run(*pay, "--decimal-mark", "comma", code=6).stderr
        self.assertIn("line 64:", refusal)
        self.assertNotIn("line 65:", refusal)
        self.assertIn("2 rows, total 2.5 ALT", run(*pay, "--decimal-mark", "point").stderr)
        self.assertEqual({balance(payee) for payee in payees}, {1_250_000})

    def test_refusal_names_every_paid_recipient(self):
        def pay(amounts, code=0):
            rows = [f"{address(number)},{amount}" for number, amount in amounts.items()]
            Path("bonus.csv").write_text("\n".join(rows))
            command = ("send", "--csv", "bonus.csv", "--memo", "Bonus", "--from", "erin")
            return run(*command, code=code).stderr

        pay({4200: 1})
        pay({4201: 1})
        self.assertIn("paid 1 ALT, but the list has 2 ALT", pay({4200: 1, 4201: 2}, code=6))
        self.assertIn("paid 1 ALT, but the list has 2 ALT", pay({4201: 2}, code=6))
        self.assertIn("bulk.already_paid", pay({4200: 3, 4202: 1}, code=6))
        pay({4202: 1})
        self.assertEqual({balance(address(number)) for number in (4200, 4201, 4202)}, {1_000_000})

    def test_replaced_file_that_can_revive_is_not_paid_again(self):
        Path("revive.csv").write_text(f"{address(4100)},1\n")
        pay = ("send", "--csv", "revive.csv", "--memo", "Revive", "--from", "dave")
        lane = int(re.search(r"lane (\d+)", run(*pay, "--save", "revive.json").stderr)[1])
        # Its lane is forgotten when this shorter-lived rival expires.
        transfer = {"type": "transfer", "to": net.address("dave"), "amount": "1"}
        intent = {"sender": net.address("dave"), "lane": lane, "actions": [transfer]}
        unsigned = api.post(net.node, "txs/build", intent)["unsigned"]
        rival = json.loads(Path("revive.json").read_text())
        rival |= {"transaction": unsigned, "signatures": []}
        Path("rival.json").write_text(json.dumps(rival))
        quiet("tx", "sign", "rival.json", "--key", "dave")
        quiet("tx", "wait", quiet("tx", "submit", "rival.json"))
        self.assertIn("bulk.unfinished", run(*pay, code=6).stderr)
        self.assertEqual(balance(address(4100)), 0)
