"""A committee pays 40 wages from a phone, and a hostile node cannot swap what members approve.

$SCREENSHOTS may name a directory for pictures of each screen.
"""

import base64
import json
import re

from audit import Audit
from harness.api import Json
from harness.browser import Browser
from harness.devnet import Devnet
from harness.expect import equal
from harness.steps import IS_LONG, play, step
from proxy import Proxy
from story import sign

PAYEES = """
const { addressText } = await import('./js/client/address.js');
return Array.from({ length: 39 }, (_, at) => addressText(new Uint8Array(32).fill(at + 1), 'alth'));
"""
BUTTONS = "return [...document.querySelectorAll('main button')].map((each) => each.innerText)"
PAYROLL = "430 ALT in 40 payments"


class Crew:
    def __init__(self, audit: Audit, net: Devnet, proxy: Proxy) -> None:
        self.audit, self.browser, self.net, self.proxy = audit, audit.browser, net, proxy

    def send(self, command: str, sender: str) -> Json:
        return self.net.run(f"{command} --from {sender} -y")

    def open(self, path: str, text: str) -> None:
        self.browser.open(f"{self.proxy.address}/#/{path}", text)

    def press(self, button: str, text: str) -> None:
        self.browser.press(button)
        self.browser.wait(text)

    def restore(self, name: str) -> None:
        self.open("wallet?new", "Restore a wallet")
        self.press("Restore a wallet", "Restore your wallet")
        for field, text in {
            "phrase": self.net.output(f"keys export {name} -q"),
            "name": name,
        }.items():
            self.browser.run(f"document.getElementById('{field}').value = arguments[0]", text)
        self.press("Restore", "is ready")

    def check_payroll(self, name: str) -> None:
        """The total and the outlier are on a phone's first screen."""
        self.browser.wait("dave", "[aria-labelledby=largest]")
        self.browser.screenshot(name)
        self.browser.check_first_screen("[aria-labelledby=largest]")
        self.browser.check_height(3_500)

    def create(self) -> None:
        """a member creates a committee"""
        browser = self.browser
        self.restore("alice")
        browser.go("#/committees?new", "Create a committee")
        browser.fill("Name", "crew")
        for index, name in (1, "bob"), (2, "carol"):
            browser.driver.find_element("id", f"0.members.{index}.account").send_keys(name)
        browser.replace("Threshold", "4")
        browser.press("Review")
        browser.wait_for_mistake("exceeds the number of members")
        browser.replace("Threshold", "2")
        self.audit.inspect("committee-new")
        self.press("Review", "2 of 3 must approve")
        sign(browser, "Committee created")
        self.press("See the committee", "No motions are open")
        self.address = self.net.items("committees")[0]["address"]
        self.audit.names[self.address] = "crew"
        browser.wait("has no funds to pay from")
        self.press("Propose a budget", "Release period")
        equal(browser.run("return document.getElementById('0.manager').value"), self.address)
        equal(browser.run("return document.getElementById('0.over').value"), "12 months")
        self.send(f"send {self.address} 900alt", "dave")

    def open_motions(self) -> None:
        """forms open motions"""
        browser = self.browser
        browser.press("Active account")
        self.audit.inspect("committee-switcher")
        browser.press("Switch to “crew”")
        browser.wait("crew", "#switcher summary")
        browser.go("#/keys/guardians", "A committee cannot manage keys")
        self.open(f"do/send?to={self.net.address('dave')}&amount=5", "Motion title")
        self.audit.inspect("motion-opening")
        self.press("Open motion", "Motion opened")
        self.press("See the motion", "You have approved")

        rows = [f"{each},10" for each in browser.run(PAYEES)] + [f"{self.net.address('dave')},40"]
        file = self.net.directory / "payroll.csv"
        file.write_text("\n".join(["address,amount", *rows]))
        browser.go("#/payroll", "This opens a motion")
        browser.driver.find_element("id", "list").send_keys(str(file))
        browser.fill("Public note", "March")
        self.press("Review payments", "Motion deposit")
        self.check_payroll("payroll-review")
        self.press("Open motion", "Motion opened")
        assert "paid in full" not in browser.text()

    def meet_hostile_node(self) -> None:
        """a hostile node cannot swap a motion's actions"""
        self.restore("bob")
        self.net.output("tx build committee approve 2 --from bob --save approval.json")
        file = json.loads((self.net.directory / "approval.json").read_text()) | {"signatures": []}
        decoy, payroll = (self.net.get(f"motions/{number}?proof=1") for number in (1, 2))

        def link(content_hash: str) -> str:
            text = json.dumps(file).replace(payroll["contentHash"], content_hash)
            return f"sign?file={base64.urlsafe_b64encode(text.encode()).decode()}"

        def content(motion: Json) -> Json:
            return next(r for r in motion["proof"]["records"] if r["key"].startswith("050085"))

        swapped = payroll | {"actions": decoy["actions"]}
        forged = json.dumps(swapped).replace(content(payroll)["value"], content(decoy)["value"])
        refusal = "Cannot verify this motion"
        for response, expected in (
            (json.dumps(swapped), PAYROLL),
            (forged, refusal),
            (json.dumps(swapped | {"proof": None}), refusal),
            (json.dumps(decoy), refusal),
        ):
            self.proxy.change = lambda path, body, response=response: (
                response.encode() if path.startswith("/v1/motions/2?") else body
            )
            for path in "motions/2", link(payroll["contentHash"]):
                self.open(path, expected)
                can_sign = {"Approve and execute", "Sign"} & set(self.browser.run(BUTTONS))
                equal(bool(can_sign), expected == PAYROLL)
        self.proxy.change = lambda _, body: body
        self.open(link(decoy["contentHash"]), "does not match the content of motion 2")
        equal(self.browser.run(BUTTONS), [])

    def approve(self) -> None:
        """two taps from Home approve and execute the payroll"""
        browser = self.browser
        self.open("", "Open votes")
        assert "Motion to" not in browser.text(), "bob has not acted in the committee yet"
        browser.wait("A committee that lists you has an open motion")
        browser.go("#/motions/1", "Send 5 ALT")
        browser.press("Reject")
        self.press("Confirm rejection", "Rejection recorded")
        browser.press("Active account")
        browser.press("Switch to alice")
        browser.wait("alice", "#switcher summary")
        browser.go("#/", "Motion to approve")
        self.press("Review as bob: Motion to approve", PAYROLL)
        self.check_payroll("payroll-motion")
        self.press("Approve and execute", "Motion executed")
        latest = self.net.items(f"accounts/{self.net.address('bob')}/history")[0]
        equal(latest["actions"], ["approveMotion", "executeMotion"])
        equal(self.net.get(f"accounts/{self.address}")["balances"][0]["amount"], "470000000")

        self.send(f"send --csv payroll.csv --memo Again --as {self.address}", "carol")
        browser.go("#/motions/3", "See motion 2")
        self.audit.inspect("motion-duplicate")
        browser.go(f"#/committees/{self.address}", "Pays 430 ALT")
        self.audit.inspect("committee-queue")

        browser.go(f"#/statements/{self.address}", "motion 2")
        self.press("motion 2", PAYROLL)
        self.audit.inspect("motion-executed", "Approved by")

    def resume_payroll(self) -> None:
        """a node that names an earlier, withdrawn motion cannot have a list paid again"""
        browser, net = self.browser, self.net

        def balance() -> int:
            return int(net.get(f"accounts/{self.address}")["balances"][0]["amount"])

        def forge(path: str, body: bytes) -> bytes:
            if re.fullmatch(r"/v1/txs/\w+/proof", path):
                return b"{}" if withholds_proofs else body
            is_result = path.startswith("/v1/txs")
            return re.sub(rb'"motion": ?\d+', b'"motion":4', body) if is_result else body

        def reload(text: str) -> set[str]:
            browser.driver.refresh()
            browser.wait(text)
            return set(browser.run(BUTTONS))

        self.send(f"send {self.address} 7alt", "dave")
        before = balance()
        browser.go(f"#/committees/{self.address}", "Membership")
        self.press("Make a payment", "This opens a motion")
        browser.fill("To", net.address("dave"))
        browser.fill("Amount", "7")
        self.press("Review", "Motion title")
        browser.wait("bob", "#switcher summary")
        file = net.directory / "bonus.csv"
        file.write_text(f"address,amount\n{net.address('dave')},7")
        browser.go(f"#/committees/{self.address}", "Membership")
        self.press("Pay a CSV list", "This opens a motion")
        browser.driver.find_element("id", "list").send_keys(str(file))
        self.press("Review payments", "Motion deposit")
        self.press("Open motion", "motion 4: open")
        self.send("committee withdraw 4", "bob")
        assert "Open motion" in reload("motion 4: withdrawn")

        # Motion 5 is withdrawn too, but the node proves only the fate of motion 4.
        withholds_proofs, self.proxy.change = True, forge
        self.press("Open motion", "Outcome unknown")
        self.send("committee withdraw 5", "bob")
        assert "Open motion" not in reload("may have been paid")
        self.audit.inspect("payroll-unproven")
        self.press("Treat these rows as unpaid", "Motion deposit")

        # The choice does not carry over to motion 6, which executes.
        self.press("Open motion", "Outcome unknown")
        self.send("committee approve 6", "alice")
        equal(before - balance(), 7_000_000)
        assert "Open motion" not in reload("Outcome unknown")
        withholds_proofs = False
        assert not {"Open motion", "Treat these rows as unpaid"} & reload("paid in full")
        browser.wait("motion 6: executed")
        self.proxy.change = lambda _, body: body
        browser.wait("bob", "#switcher summary")

    def find_ballot_motion(self) -> None:
        """a committee's ballot links to the motion that would cast it"""
        self.send("stake delegate validator1 100alt", "dave")
        self.send(f"gov represent add {self.address}=100%", "dave")
        proposal = self.net.output("gov propose text 'Open on Sundays?' --from dave -y -q")
        self.send(f"gov vote {proposal} yes --as {self.address}", "carol")
        motion = self.net.items(f"committees/{self.address}/motions", status="open")[0]["id"]
        self.browser.go(f"#/proposals/{proposal}?as={self.address}", "is deciding its vote")
        self.press(f"motion {motion}", "Approve and execute")
        self.send(f"committee withdraw {motion}", "carol")

    def resign(self) -> None:
        """a resignation that would freeze the committee is refused"""
        self.send(f"committee resign {self.address}", "carol")
        self.browser.go(f"#/committees/{self.address}", "2 of 2")
        self.audit.inspect("committee", "Executed", on_desktop=True)
        self.press("Resign", "committee.would_freeze")
        assert "Sign and send" not in self.browser.run(BUTTONS)

    def rotate_key(self) -> None:
        """the wallet lists multisigs that accept a replaced key"""
        self.send("account create --keys bob,carol --threshold 1 --name safe", "carol")
        self.send("account authority --keys alice --threshold 1", "bob")
        self.browser.go("#/wallet", "These multisigs still accept your old key")

    def wind_up(self) -> None:
        """the members lower the threshold and spend everything"""
        browser, path = self.browser, f"#/committees/{self.address}"
        browser.go(path, "Membership")
        self.press("Change members", "Current members")
        self.audit.inspect("committee-members")
        browser.replace("Threshold", "1")
        self.press("Review", "from 2 of 2 to 1 of 2")
        self.press("Open motion", "Motion opened")
        self.press("See the motion", "from 2 of 2 to 1 of 2")
        browser.press("Review as alice")
        self.press("Approve and execute", "Motion executed")
        browser.go("#/motions/1", "Voided")
        browser.press("Withdraw motion")
        self.press("Confirm withdrawal", "Motion withdrawn")
        browser.go(path, "1 of 2")
        self.press("Act as this committee", "Your committee")
        self.audit.inspect("committee-wallet")
        browser.go(f"#/do/send?to={self.net.address('dave')}&amount=470", "Motion title")
        self.press("Open and execute motion", "Transfer complete")
        browser.go(path, "Membership")
        assert "Dissol" not in browser.text()


def main() -> None:
    chapters = [
        Crew.create,
        Crew.open_motions,
        Crew.meet_hostile_node,
        Crew.approve,
        Crew.resume_payroll,
        Crew.find_ballot_motion,
        Crew.resign,
        Crew.rotate_key,
    ]
    with Devnet("committees") as net:
        net.up("gov.textPeriod=1h")
        with Proxy(net.node) as proxy, Browser() as browser:
            browser.allowed.add(proxy.host)
            audit = Audit(browser)
            play([*chapters, Crew.wind_up] if IS_LONG else chapters, Crew(audit, net, proxy))
            browser.check()
    equal(audit.faults, [])
    step("done")


if __name__ == "__main__":
    main()
