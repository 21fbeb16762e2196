import re
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from cli import long, quiet, run, value


class WalletTests(unittest.TestCase):
    @long
    def test_more_saved_files_than_lanes_all_pay(self):
        def save(number):
            file = f"pay{number}.json"
            return file, run("send", "bob", "1alt", "--from", "carol", "--save", file).stderr

        with ThreadPoolExecutor(2) as pool:
            for numbers, queued in [(range(66), 2), (range(66, 70), 0)]:
                saved = dict(pool.map(save, numbers))
                last = [file for file, note in saved.items() if "before this file" in note]
                self.assertEqual(len(last), queued)
                for file in last:
                    self.assertIn("tx.queued", run("tx", "submit", file, code=6).stderr)
                files = [file for file in saved if file not in last] + last
                for digest in [quiet("tx", "submit", file) for file in files]:
                    quiet("tx", "wait", digest)
        self.assertEqual(quiet("tx", "status", "pay69.json"), "succeeded")

    @long
    def test_overwritten_drafts_block_nothing(self):
        for _ in range(65):
            quiet("send", "bob", "1alt", "--from", "grace", "--save", "redone.json")
        quiet("tx", "wait", quiet("tx", "submit", "redone.json"))

    def test_recovery_phrase_finds_a_rotated_account(self):
        words = value("keys", "new", "laptop", "--unencrypted")["mnemonic"]
        Path("words").write_text(words)
        quiet("account", "authority", "--keys", "laptop", "--from", "dave")
        home = ("--home", "restored")
        quiet("keys", "import", "mine", "--file", "words", "--unencrypted", *home)
        dave = quiet("keys", "show", "dave")
        self.assertIn(dave, run("account", "list", *home).stderr)
        self.assertIn(dave, run("account", "show", "mine", *home).stderr)
        quiet("contacts", "add", "me", dave, *home)
        quiet("send", "mine", "1alt", "--from", "me", *home)

    def test_long_attachment_name_is_shortened(self):
        name = "ж" * 45 + ".csv"
        Path(name).write_text("1")
        proposal = quiet("gov", "propose", "text", "Budget", "--attach", name, "--from", "frank")
        self.assertEqual(value("gov", "show", proposal)["documents"][0]["name"], "ж" * 30 + ".csv")

    def test_contract_events_are_decoded_and_a_plain_spend_is_refused(self):
        erin = ("--from", "erin")
        gold = quiet("token", "create", "gold", "1000", *erin)
        pool = quiet("contract", "deploy", "pool", gold, "native", *erin)
        sent = value(
            "contract", "call", pool, "add", "0", "--pay", f"8{gold}", "--pay", "2alt", *erin
        )
        (event,) = (each for each in sent["events"] if each["type"] == "contractEmitted")
        self.assertEqual((event["name"], len(event["data"])), ("reserves", 48))
        self.assertEqual(event["fields"][0], {"label": "x", "type": "u64", "value": "8000000"})
        shown = run("tx", "show", sent["hash"], "-o", "table").stdout
        self.assertIn("x: 8000000, y: 2000000", shown)
        self.assertIn(f"amount=8 {gold.upper()}", shown)
        refusal = run("gov", "propose", "spend", pool, "5alt", *erin, code=1).stderr
        self.assertIn("is a contract", refusal)

    def test_stale_file_cannot_undo_a_key_change(self):
        for name in ("stale", "fresh"):
            quiet("keys", "new", name, "--unencrypted")
        change = ("account", "authority", "--from", "heidi", "--keys")
        quiet(*change, "stale", "--save", "stale.json")
        quiet(*change, "heidi,fresh", "--threshold", "1")
        self.assertIn("rights", run("tx", "submit", "stale.json", code=1).stderr)

    @long
    def test_contract_results_are_recorded_and_a_modified_sdk_is_reported(self):
        quiet("contract", "new", "vault")
        scenario = Path("vault/vault.scenario")
        scenario.write_text("alice deploys vault\nalice vault lock native 1h --pay 5alt\n")
        self.assertIn("updated", run("contract", "test", "vault", "--update", "-o", "table").stdout)
        self.assertIn("→ 1", scenario.read_text())
        sdk = Path("vault/SDK/SDK.swift")
        sdk.write_text(sdk.read_text().replace("guard condition else", "guard !condition else"))
        code = quiet("contract", "build", "vault")
        self.assertIn("SDK differs", run("contract", "verify", code, "vault").stderr)

    @long
    def test_verifying_an_older_contract_reports_a_padded_key(self):
        quiet("contract", "new", "padded")
        (file,) = Path("padded").glob("*.swift")
        key = "struct Key: Stored { var flag: Bool, id: UInt64 }\n"
        source = file.read_text().replace("Table<UInt64, Lock>", "Table<Key, Lock>")
        file.write_text(key + source.replace("locks[id]", "locks[Key(flag: true, id: id)]"))
        # This release builds no such code, so take its digest from a failed comparison.
        other = run("contract", "verify", "0" * 64, "padded", code=1).stderr
        (code,) = re.findall(r"padded is (\w{64})", other)
        verified = run("contract", "verify", code, "padded").stderr
        self.assertIn("warning: the table key `Key` has padding", verified)
