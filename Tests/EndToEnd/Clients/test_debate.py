import hashlib
import json
import re
import struct
import unittest

from addresses import address
from cli import ProxyTestCase, long, net, quiet, relay, run, value


def table(*words):
    return run("gov", *words, "-o", "table").stdout


def propose(*words):
    return quiet("gov", "propose", *words, "--from", "heidi")


def comment(proposal, *words):
    quiet("gov", "comment", proposal, *words, "--from", "heidi")


def digest(domain, data):
    return hashlib.sha256(domain.encode().ljust(16, b"\0") + data).hexdigest()


def pick(*indexes):
    return lambda items: [items[index] for index in indexes]


def alter(**fields):
    return lambda items: [items[0], items[1] | fields, items[2]]


class VerificationTests(ProxyTestCase):
    """A draft with three revisions and three comments, which the API lists newest first."""

    @classmethod
    def setUpClass(cls):
        cls.draft = propose("spend", "carol", "500alt", "--discuss", "5d")
        comment(cls.draft, "Why not 300?")
        for amount in ("400alt", "300alt"):
            propose("spend", "carol", amount, "--revises", cls.draft)
            comment(cls.draft, f"Now {amount}.", "--reply-to", "1")

    def setUp(self):
        def edit(body):
            page = json.loads(body)
            return json.dumps(page | {"items": self.change(page["items"])}).encode()

        def respond(request):
            is_debate = request.path.split("?")[0].endswith(("/comments", "/revisions"))
            relay(request, edit=edit if is_debate else bytes)

        self.change = list
        self.proxied = (self.draft, "--node", self.serve(respond))

    def assert_refused(self, command, **changes):
        gaps = {"no newest": pick(1, 2), "no middle": pick(0, 2), "reordered": pick(0, 2, 1)}
        for name, change in (gaps | changes).items():
            with self.subTest(name):
                self.change = change
                result = run("gov", command, *self.proxied, "-o", "table", code=6)
                self.assertIn("proof.debate", result.stderr)
                self.assertEqual(result.stdout, "")

    def test_honest_responses_verify(self):
        thread = table("comments", *self.proxied, "--verify")
        self.assertIn("3 of 3 comments, complete", thread)
        self.assertEqual(thread.count("on an older revision"), 2)
        self.assertEqual(thread.count("reply to #1"), 2)
        diff = table("diff", *self.proxied, "--verify")
        self.assertRegex(diff, r"(?s)- action +spend 400 ALT.*\+ action +spend 300 ALT")

    def test_tampered_comments_are_refused(self):
        self.assert_refused(
            "comments",
            text=alter(text="No."),
            rehashed=alter(text="No.", textHash=digest("alt.text.v1", b"No.")),
            author=alter(author=address(1)),
            parent=alter(replyTo=None),
        )

    def test_tampered_revisions_are_refused(self):
        self.assert_refused("diff", body=alter(body="Other"), actions=alter(actions=[]))

    def test_missing_oldest_entries_are_counted(self):
        self.change = pick(0, 1)
        self.assertIn("2 of 3 comments available", table("comments", *self.proxied))
        self.assertIn("revision 2 of 3", table("diff", *self.proxied))
        missing = run("gov", "diff", *self.proxied, "--old", "1", code=3)
        self.assertIn("2 of 3 revisions", missing.stderr)
        self.change = pick()
        self.assertIn("0 of 3 comments available", table("comments", *self.proxied))

    def test_hashes_follow_the_specification(self):
        def encode(entry, *names):
            fields = (str(entry[name]) for name in names)
            return b"".join(
                bytes.fromhex(field) if len(field) == 64 else struct.pack("<Q", int(field))
                for field in fields
            )

        record = value("gov", "show", self.draft)
        revision = value("gov", "diff", self.draft)["new"]
        data = encode(revision, "number", "previous", "height", "timeMs", "contentHash")
        self.assertEqual(digest("alt.revision.v1", data), record["revisions"]["hash"])

        key = value("account", "show", "heidi")["authority"]["publicKey"]
        last = value("gov", "comments", self.draft)["items"][-1]
        last["author"] = digest("alt.address.v1", bytes.fromhex(key))
        last["textHash"] = digest("alt.text.v1", last["text"].encode())
        data = encode(last, "proposal", "number", "previous", "author", "height", "timeMs")
        data += encode(last, "contentHash") + b"\1" + encode(last, "replyTo", "textHash")
        self.assertEqual(digest("alt.comment.v1", data), record["comments"]["hash"])


class DiffTests(unittest.TestCase):
    def test_a_longer_document_name_changes_no_other_line(self):
        short, longer = net.directory / "a.txt", net.directory / "a-much-longer-name.txt"
        for file in (short, longer):
            file.write_text(file.name)
        attach = ("text", "Minutes", "--attach", str(short))
        draft = propose(*attach, "--discuss", "5d")
        propose(*attach, "--attach", str(longer), "--revises", draft)
        (changed,) = re.findall(r"(?m)^ *[-+] .*", table("diff", draft))
        self.assertRegex(changed, r"\+ document +a-much-longer-name\.txt")


class ThreadTests(unittest.TestCase):
    @long
    def test_long_thread_verifies_across_pages(self):
        proposal = propose("text", "Busy")
        authors = "alice,bob,carol,erin,frank,grace,heidi,ivan,judy,@validators"
        for turn in range(8):
            quiet("gov", "comment", proposal, f"Turn {turn}", "--from", authors)
        items = value("gov", "comments", proposal, "--verify")["items"]
        self.assertEqual([int(item["number"]) for item in items], list(range(1, 105)))
        self.assertIn("101 of 104 comments shown", table("comments", proposal, "--limit", "101"))

    def test_hidden_text_leaves_the_thread_verifiable(self):
        proposal = propose("text", "Moderated")
        comment(proposal, "Spam")
        comment(proposal, "Sense")
        spam, _ = value("gov", "comments", proposal)["items"]
        home = net.home / "validator1"
        run("documents", "drop", spam["textHash"], "--home", home)
        items = value("gov", "comments", proposal, "--verify")["items"]
        self.assertEqual([item["text"] for item in items], [None, "Sense"])
        self.assertIn("1 of them hidden", table("comments", proposal))
        (home / "documents.refused").write_text("")
        self.assertIn("> Spam", table("comments", proposal))

    def test_control_characters_never_reach_the_terminal(self):
        choice = ("choice", "Logo", "--option", "raven", "--option")
        for label in ("oak\x1b[2J", "oak\nash"):
            refused = run("gov", "propose", *choice, label, "--from", "heidi", code=64)
            self.assertIn("option 2", refused.stderr)
        proposal = propose(*choice, "oak\u202e")
        text = "a\x1b[2J\x9b\x08\u202e\r#7  alice\n#8  bob"
        comment(proposal, text)
        self.assertEqual(value("gov", "comments", proposal)["items"][0]["text"], text)
        for command in ("comments", "show"):
            self.assertNotRegex(table(command, proposal), "[\x1b\x9b\x08\u202e]|\n#[78]")

    def test_voting_session_key_comments_and_ranks_within_its_limit(self):
        proposal = propose("choice", "Venue", "--option", "hall", "--option", "park")
        quiet("keys", "new", "voter", "--unencrypted")
        owner = ("--from", "validator3")
        grant = ("account", "grant", "voter", "--may", "vote", "--until", "30d", *owner)
        session = (*owner, "--key", "voter")
        quiet(*grant)
        quiet("gov", "comment", proposal, "x" * 4096, *session)
        quiet("gov", "vote", proposal, "--rank", "park,none,rest", "--reason", "Sunny", *session)
        self.assertIn("voted park > none > hall", table("comments", proposal))

        # A new key's limit covers many fees, but the charge for only one KiB.
        quiet("account", "revoke", "voter", *owner)
        quiet(*grant, "--daily", "0.015alt")
        refused = run("gov", "comment", proposal, "x" * 1025, *session, code=1)
        self.assertIn("account.daily_limit", refused.stderr)
        quiet("gov", "comment", proposal, "x" * 1024, *session)

    def test_option_files_without_labels_do_not_become_a_poll(self):
        options = ("--option", "a.json", "--option", "b.json", "--from", "alice")
        self.assertIn(
            "LABEL=FILE", run("gov", "propose", "choice", "Who", *options, code=64).stderr
        )
