import unittest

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
        self.assertNotIn("Confirmed", result.stderr)

    def test_a_transaction_ends_with_its_outcome(self) -> None:
        result = run("send bob 1alt --from heidi -o table")
        self.assertIn("succeeded in block", result.stdout)
        self.assertRegex(result.stderr, r"Confirmed: send 1 ALT to bob .*\n$")
