import csv
import json
import unittest
from pathlib import Path

from addresses import address
from cli import net, quiet, run, value


class FoundingTests(unittest.TestCase):
    def test_members_stake_vest_and_keep_their_totals(self):
        quiet("genesis", "new", "--chain-id", "coop", "--kind", "main")
        Path("entries").mkdir()
        for name in "wxyz":
            quiet("init", "--home", name)
            entry = f"--home {name} --keys {name} --operator {name} --moniker {name} --new-key"
            entry += f" --self-bond 5000alt --output entries/{name}.json"
            run("genesis", "entry", *entry.split(), ALTHING_PASSWORD="secret")
        quiet("genesis", "collect", "entries", "--balance", "10alt")
        rows = [f"{address(n)},{n}" for n in range(1, 299)]
        rows += [f"{address(299)},100000,,,4 years,12 months,95%", f"{address(300)},50,20,x"]
        header = "address,amount,stake,validator,vesting,cliff,vesting amount"

        def load(rows, *flags, code=0):
            Path("members.csv").write_text("\n".join([header, *rows]))
            return run(
                "genesis", "add-accounts", "members.csv", "--stake", "90%", *flags, code=code
            )

        before = Path("genesis.json").read_bytes()
        self.assertIn("line 302", load([*rows, "alth1typo,5"], code=64).stderr)
        self.assertIn("self-bonds", load([f"{address(1)},9000000"], code=6).stderr)
        self.assertEqual(Path("genesis.json").read_bytes(), before)
        load(rows)
        digest = quiet("genesis", "hash")
        self.assertIn("--replace", load(rows, code=64).stderr)
        load(rows[::-1], "--replace")
        self.assertEqual(quiet("genesis", "hash"), digest)

        hint = run("genesis", "check", code=1).stderr.split("althing ")[-1]
        run(*hint.split())
        report = value("genesis", "check")
        self.assertEqual(int(report["supply"]), (sum(range(299)) + 100_050 + 4 * 5010) * 10**6)
        # The member with one token is below the minimum delegation.
        self.assertEqual((report["electorate"]["voters"], report["toleratedFailures"]), (303, 1))
        treasury, endpoints = [each for each in report["warnings"] if "draft" not in each]
        self.assertIn("the treasury is empty", treasury)
        self.assertIn("no public endpoint", endpoints)
        start = ("node", "start", "--home", "w", "--genesis", "genesis.json")
        self.assertIn("has the hash", run(*start, "--genesis-hash", digest, code=6).stderr)
        self.assertFalse(Path("w/genesis.json").exists())


class InvitationTests(unittest.TestCase):
    def test_rows_without_an_address_become_members(self):
        Path("guests.csv").write_text(
            "name;e-mail;address;amount\n=Zoë;zoe@example.org;;12,5\nYan;yan@example.org;;7\n"
            f"Old;old@example.org;{address(1)};3\n"
        )
        create = ("invite", "create", "--csv", "guests.csv", "--to", "links.csv", "--from", "judy")
        self.assertNotIn("example.org", run(*create).stdout)
        self.assertIn("already been paid", run(*create, code=6).stderr)
        run(*create, "--expires", "60d", "--memo", "again", code=6)
        self.assertEqual(Path("links.csv").stat().st_mode & 0o777, 0o600)
        zoe, _ = csv.DictReader(Path("links.csv").read_text("utf-8-sig").splitlines())
        self.assertEqual((zoe["name"], zoe["amount"]), ("'=Zoë", "12.5 ALT"))
        Path("link").write_text(zoe["link"])
        accept = ("invite", "accept", "--link-file", "link", "--name", "zoe", "--home", "phone")
        run(*accept, "--validator", "validator2", "--verify", ALTHING_PASSWORD="secret")
        account = value("account", "show", "zoe", "--home", "phone")
        self.assertAlmostEqual(int(account["bonded"]), 9_375_000, delta=1000)
        self.assertIn("invitation.not_found", run(*accept, code=3).stderr)
        quiet("invite", "cancel", "2", "--from", "judy")
        listed = run("invite", "list", "--from", "judy", "--links", "links.csv").stdout
        first, second = map(json.loads, listed.splitlines())
        self.assertEqual(first["member"], account["address"])
        self.assertEqual((second["name"], second["status"]), ("Yan", "refunded"))

    def test_summing_duplicates_is_refused(self):
        Path("twice.csv").write_text("name,address,amount\nYan,,7\nYan,,5\n")
        create = ("invite", "create", "--csv", "twice.csv", "--to", "sums.csv", "--from", "judy")
        self.assertIn("merge the rows", run(*create, "--sum-duplicates", code=64).stderr)
        self.assertFalse(Path("sums.csv").exists())


class PayrollTests(unittest.TestCase):
    def test_saving_a_list_again_pays_nobody_twice(self):
        Path("march.csv").write_text("".join(f"{address(n)},1\n" for n in range(1000, 1070)))
        save = ("send", "--csv", "march.csv", "--memo", "March", "--from", "judy", "--save")
        quiet(*save, "march.json")
        quiet("tx", "wait", quiet("tx", "submit", "march-1.json"))
        self.assertIn("6 rows", run(*save, "rest.json").stderr)
        quiet("tx", "wait", quiet("tx", "submit", "march-2.json"))
        run("tx", "submit", "rest.json", code=1)
        self.assertIn("paid in full", run(*save, "more.json", code=6).stderr)
        for number in (1000, 1069):
            (balance,) = value("account", "show", address(number))["balances"]
            self.assertEqual(balance["amount"], "1000000")

    def test_list_whose_fees_exceed_the_balance_sends_nothing(self):
        quiet("send", quiet("keys", "new", "payer", "--unencrypted"), "70alt", "--from", "judy")
        Path("tight.csv").write_text("".join(f"{address(n)},1\n" for n in range(2000, 2070)))
        pay = ("send", "--csv", "tight.csv", "--from", "payer")
        self.assertIn("with fees", run(*pay, code=1).stderr)
        self.assertEqual(value("account", "show", "payer")["pendingSequence"], "0")
        quiet("send", "payer", "1alt", "--from", "judy")
        self.assertIn("70 rows", run(*pay).stderr)

    def test_damaged_journal_is_refused(self):
        Path("once.csv").write_text(f"{address(3000)},1\n")
        pay = ("send", "--csv", "once.csv", "--memo", "Once", "--from", "judy")
        directory = net.home / "payments"
        others = set(directory.glob("*.json"))
        quiet(*pay)
        (journal,) = set(directory.glob("*.json")) - others
        intact = journal.read_text()
        # With another amount the transaction still decodes, and the row would look unpaid.
        amount = (10**6).to_bytes(8, "little").hex()
        journal.write_text(intact.replace(amount, "5" + amount[1:], 1))
        self.assertIn("bulk.journal", run(*pay, code=74).stderr)
        journal.write_text(intact)
        self.assertIn("bulk.already_paid", run(*pay, code=6).stderr)
        (balance,) = value("account", "show", address(3000))["balances"]
        self.assertEqual(balance["amount"], "1000000")
