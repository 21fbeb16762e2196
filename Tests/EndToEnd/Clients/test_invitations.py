"""Invitation commands explain themselves, and cope with large communities."""

import json
import unittest
from pathlib import Path

from addresses import address
from cli import ProxyTestCase, long, net, quiet, relay, run
from harness.devnet import Devnet
from harness.expect import wait_for
from harness.proxy import Request


class ImportTests(unittest.TestCase):
    def load(self, name: str, *lines: str, code: int = 0) -> str:
        quiet(f"genesis new --chain-id {name} --kind main --output {name}.json")
        Path(f"{name}.csv").write_text("\n".join(lines))
        result = run(f"genesis add-accounts {name}.csv --genesis {name}.json", code=code)
        return result.stdout + result.stderr

    def test_a_list_without_addresses_says_how_to_invite_everyone(self) -> None:
        text = self.load("no-addresses", "name,amount", "Ann,5", code=64)
        self.assertIn("none if you invite people", text)
        run(
            "genesis add-accounts no-addresses.csv --genesis no-addresses.json",
            "--address-column=none",
        )

    def test_the_summary_tells_accounts_from_invitations(self) -> None:
        rows = f"Al,,{address(1)},20", f"Bo,,{address(2)},30", "Cy,c@x.org,,4", "Di,d@x.org,,5"
        text = self.load("mixed", "name,email,address,amount", *rows)
        self.assertIn("accounts  smallest 20 ALT, largest 30 ALT", text)
        self.assertIn("links     smallest 4 ALT, largest 5 ALT", text)
        self.assertIn("columns for the links file only: name, email", text)
        self.assertNotIn("ignored", text)

    def test_a_links_file_can_be_larger_than_a_list(self) -> None:
        # Parsing that many rows is slow. A file that reaches the decoder has passed the limit.
        for mebibytes, error in (65, "file.encoding"), (257, "file.too_long"):
            with Path("large.csv").open("wb") as file:
                file.truncate(mebibytes << 20)
            self.assertIn(error, run("invite list --links large.csv --from judy", code=64).stderr)


class ListTests(ProxyTestCase):
    @classmethod
    def setUpClass(cls) -> None:
        quiet("invite create 5alt --to listed.csv --from judy")
        cls.invitation = net.items(f"accounts/{net.address('judy')}/invitations")[0]

    def test_hints_mention_genesis_invitations(self) -> None:
        self.assertIn("--from treasury", run("invite list", code=64).stderr)
        self.assertIn("--from treasury", run(f"invite list --from {address(1)}").stderr)
        refusal = run(f"invite cancel {self.invitation['id']} --from alice", code=1).stderr
        self.assertIn("Nobody can cancel a genesis invitation", refusal)

    @long
    def test_every_invitation_of_a_full_genesis_is_listed(self) -> None:
        pages = iter(range(1_009, -1, -1))

        def respond(request: Request) -> None:
            if "/invitations" not in request.path:
                return relay(request)
            page = {"items": [self.invitation] * 100, "next": "more" if next(pages) else None}
            return request.reply(200, json.dumps(page).encode())

        listed = quiet(f"invite list --from {address(1)} --no-verify --node {self.serve(respond)}")
        self.assertEqual(len(listed.split()), 101_000)


class CommitteeTests(unittest.TestCase):
    def test_a_committee_invites_once_and_cancels_but_cannot_accept(self) -> None:
        def statuses() -> list[str]:
            listed = run("invite list --from hosts").stdout.splitlines()
            return [json.loads(line)["status"] for line in listed]

        quiet("committee create hosts --members judy,ivan,bob --threshold 2 --from judy")
        quiet("send hosts 20alt --from judy")
        Path("guests.csv").write_text("email,amount\nguest@example.org,5\n")
        create = "invite create --csv guests.csv --as hosts --from judy --to"
        withdrawn = quiet(create, "guests-1.csv")
        self.assertIn("already invited", run(create, "guests-2.csv", code=6).stderr)
        quiet(f"committee withdraw {withdrawn} --from judy")
        quiet(f"committee approve {quiet(create, 'guests-2.csv')} --from ivan")
        self.assertIn("already invited", run(create, "guests-1.csv", code=6).stderr)
        self.assertEqual(statuses(), ["open"])

        refusal = run("invite accept --link-file guests-2.csv --as hosts --from judy", code=64)
        self.assertIn("motion.action_not_allowed", refusal.stderr)
        motion = quiet(f"invite cancel {quiet('invite list --from hosts')} --as hosts --from judy")
        quiet(f"committee approve {motion} --from ivan")
        self.assertEqual(statuses(), ["refunded"])


class PauseTests(unittest.TestCase):
    def test_a_member_joins_without_stake_while_staking_is_paused(self) -> None:
        chain = self.enterContext(Devnet("paused-joining"))
        chain.up()
        chain.run("gov propose pause staking 1d --from alice")
        chain.run("invite create 50alt --to link.csv --from alice")
        chain.run("gov vote 1 yes --from @validators")
        wait_for("the pause", lambda: chain.get("gov/proposals/1")["status"] == "executed")
        accept = "invite accept --link-file link.csv --name zoe --password-file password"
        (chain.directory / "password").write_text("correct horse battery")
        refusal = chain.attempt(f"{accept} --validator validator1").stderr
        self.assertRegex(refusal, "(?s)gov.paused.*omit --validator.*key `zoe` was kept")
        account = chain.address("zoe")
        chain.output(accept)
        self.assertTrue(chain.get(f"accounts/{account}")["balances"])
