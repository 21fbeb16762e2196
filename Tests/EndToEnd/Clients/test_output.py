import tempfile
import unittest
from pathlib import Path

from cli import run


class OutputTests(unittest.TestCase):
    def test_the_help_topic_explains_rare_options(self) -> None:
        page = run("gov", "vote", "--help").stdout
        self.assertEqual(run("help", "gov", "vote").stdout, page)
        self.assertNotIn("--fee-payer <", page)
        self.assertIn("--fee-payer <", run("help", "options").stdout)

    def test_a_review_quotes_the_start_of_the_body(self) -> None:
        body = "\n\n".join(f"Article {number}" for number in range(1, 11))
        result = run("gov propose text Bylaws --from heidi --dry-run -o table --body", body)
        self.assertIn("  > Article 3\n  > Article 4\n  (6 more lines)\n", result.stderr)
        self.assertNotIn("succeeded", result.stdout + result.stderr)

    def test_a_list_marks_the_fields_of_its_items(self) -> None:
        for kind in ("stream", "grant"):
            fields = run(f"gov kinds {kind} -o table").stdout
            self.assertRegex(fields, r"\nfield +- amount +amount")
            self.assertNotIn("␣", fields)

    def test_a_transaction_ends_with_its_outcome(self) -> None:
        result = run("send bob 1alt --from heidi -o table")
        self.assertRegex(result.stdout, r"^hash +\w{64}\nsucceeded in block .*\n$")
        self.assertRegex(result.stderr, r"^send 1 ALT\nto +bob \(alth1\w{58}\)\n")

    def test_a_transaction_file_does_not_replace_a_key(self) -> None:
        with tempfile.TemporaryDirectory() as home:
            run(f"keys new spare --unencrypted --home {home}")
            key = Path(home) / "keys/spare.json"
            before = key.read_text()
            result = run(f"send bob 1alt --from heidi --write-to {key}", code=6)
            self.assertIn("file.exists", result.stderr + result.stdout)
            self.assertEqual(key.read_text(), before)

    def test_an_export_marks_a_self_declared_name(self) -> None:
        run("keys new impostor --unencrypted")
        run("send impostor 20alt --from heidi")
        run("account describe --name Treasury --from impostor")
        self.assertIn("Treasury (self-declared)", run("account history heidi --csv -").stdout)
