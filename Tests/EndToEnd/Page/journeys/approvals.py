"""One approval has the effect that was reviewed, despite reloads, false errors and translation.

$SCREENSHOTS may name a directory for pictures.
"""

import re
from pathlib import Path

import newcomer
from cooperative import Cooperative
from harness.browser import Browser
from harness.expect import equal, wait_for
from harness.steps import IS_LONG, play, step
from proxy import Proxy
from story import sign

TRANSLATOR = (Path(__file__).parents[1] / "support/translator.js").read_text()
READERS = ("de-DE", "scramble"), ("en-GB", "replace"), ("de-DE", "replace"), ("en-GB", "scramble")
# Replaces the response to the next submission with an error, or with silence.
INTERCEPT = """
const [isDelivered, code] = arguments;
const real = fetch;
window.isIntercepted = false;
window.fetch = async (url, options) => {
  if (url.pathname !== '/v1/txs') return real(url, options);
  window.fetch = real;
  if (isDelivered) await real(url, options);
  window.isIntercepted = true;
  if (!code) return new Promise(() => {});
  return Response.json({ code, detail: 'Rejected.' }, { status: 422 });
};
"""


class Member:
    def __init__(self, browser, net, page, language, mode):
        self.browser, self.net, self.page = browser, net, page
        self.language, self.name = language, f"{language}-{mode}".lower()
        self.paul = net.accounts["paul"]
        agent = {"userAgent": browser.run("return navigator.userAgent"), "acceptLanguage": language}
        script = {"source": f"{TRANSLATOR} translator.mode = '{mode}';"}
        browser.driver.execute_cdp_cmd("Emulation.setUserAgentOverride", agent)
        browser.driver.execute_cdp_cmd("Page.addScriptToEvaluateOnNewDocument", script)
        browser.allowed.add(page.removeprefix("http://"))

    def see(self, text):
        self.browser.wait(text)
        self.browser.screenshot("-".join([self.name, *re.findall(r"\w+", text)]))
        sent = self.browser.run("return translator.sent")
        assert sent, "the translator has not run"
        equal([each for each in sent if re.search(r"ALT|alth1|\d%|Pereira|Zeller", each)], [])

    def balance(self):
        return int(self.net.node.get(f"accounts/{self.paul}")["balances"][0]["amount"])

    def reload(self, text):
        self.browser.driver.refresh()
        self.browser.wait(text)

    def value(self, name):
        return self.browser.run("return document.getElementById(arguments[0]).value", name)

    def sign_intercepted(self, is_delivered, code=None):
        self.browser.run(INTERCEPT, is_delivered, code)
        self.browser.press("Sign and send")
        wait_for(self.browser.text, lambda: self.browser.run("return isIntercepted"))

    def join(self):
        self.address = newcomer.join(self.browser, self.net.invite(self.page), self.see)
        self.net.send(f"send {self.address} 5000alt", "alice")

    def watch_a_tally(self):
        browser, net = self.browser, self.net
        self.proposal = number = net.output("gov propose spend nora 5alt --from alice -y -q")
        net.send(f"gov vote {number} yes", "nora")
        browser.open(f"{self.page}/#/proposals/{number}", "Yes 100%")
        net.send(f"gov vote {number} no", "nora")
        self.see("No 100%")

    def vote(self):
        browser, number = self.browser, self.proposal
        for answer in "Yes", "No", "Yes":
            browser.go(f"#/do/vote?id={number}&answer={answer.lower()}", f"Vote {answer}")
            equal(browser.text("h1 [translate=no]"), answer)
            sign(browser, "Vote recorded")
        self.see("Vote recorded")

    def pay(self):
        before = self.balance()
        shown = ("1.1250", "1\u202f250") if self.language == "de-DE" else ("1.125", "1,250")
        for amount, text in zip(("1.1250", "1250"), shown, strict=True):
            self.browser.go(f"#/do/send?to={self.paul}&amount={amount}", "")
            self.see(f"Send {text} ALT")
        sign(self.browser, "Transfer complete")
        equal(self.balance() - before, 1_250_000_000)

    def approve_a_motion(self):
        net, before = self.net, self.balance()
        net.send(
            f"committee create {self.name} --members nora,{self.address} --threshold 2", "nora"
        )
        (committee,) = net.node.get(f"committees?member={self.address}")["items"]
        net.send(f"send {committee['address']} 20alt", "nora")
        events = net.send(f"send paul 17alt --as {committee['address']}", "nora")["events"]
        motion = next(each["motion"] for each in events if each["type"] == "motionOpened")
        self.browser.go(f"#/motions/{motion}", "1 of 2 approvals")
        self.see("17 ALT")
        self.browser.press("Approve and execute")
        self.see("Finalized in")
        equal(self.balance() - before, 17_000_000)

    def reload_while_proposing(self):
        browser = self.browser
        browser.go("#/propose/text", "Review proposal")
        browser.fill("Title", "Roof repair")
        browser.press("Review proposal")
        self.sign_intercepted(is_delivered=False)
        self.reload("Resend")
        self.see("signed, but not confirmed")
        browser.press("Resend")
        self.see("Proposal submitted")
        browser.press("See the proposal")
        browser.wait("Roof repair")
        browser.driver.back()
        browser.wait("Proposal submitted")
        browser.driver.back()
        browser.press("Review proposal")
        browser.wait("You have already made this transaction")
        titles = [each["title"] for each in self.net.node.get("gov/proposals")["items"]]
        equal(titles.count("Roof repair"), 1)

    def get_a_false_error(self):
        browser, before = self.browser, self.balance()
        link = f"{self.page}/#/do/send?to={self.paul}&amount=3"
        browser.open(link)
        self.sign_intercepted(is_delivered=True, code="tx.sequence_too_low")
        self.see("Rejected.")
        assert not re.search("Sign and send|Nothing was sent", browser.text())
        result = browser.driver.current_url
        browser.driver.switch_to.new_window("tab")
        browser.open(link, "You have already made this payment")
        browser.open(result, "Transfer complete")
        equal(self.balance() - before, 3_000_000)

    def keep_typed_text(self):
        browser = self.browser
        browser.go(f"#/send?to={self.paul}", "Public note")
        browser.fill("Amount", "4")
        browser.press("Review")
        browser.press("Back to the form")
        self.reload("Public note")
        equal((self.value("to"), self.value("amount")), (self.paul, "4"))
        browser.press("Review")
        sign(browser, "Transfer complete")
        browser.go(f"#/send?to={self.paul}", "Public note")
        equal(self.value("amount"), "")

        browser.go("#/keys/guardians", "Add row")
        browser.press("Add row")
        browser.driver.find_element("id", "0.accounts.3.who").send_keys("Pat")
        self.reload("Add row")
        equal(self.value("0.accounts.3.who"), "Pat")

        browser.go("#/wallet?new", "Restore a wallet")
        browser.press("Restore a wallet")
        browser.fill("Recovery phrase", "abandon")
        assert "abandon" not in browser.run("return JSON.stringify(sessionStorage)")

    def stand_beside_a_rival(self):
        browser, net = self.browser, self.net
        election = "election council --seats 2 --threshold 2 --nominations 6d"
        number = net.output(f"gov propose {election} --from alice -y -q")
        browser.go(f"#/proposals/{number}", "Review candidacy")
        browser.driver.find_element("id", "stand.statement").send_keys("Open books.")
        self.reload("Review candidacy")
        browser.press("Review candidacy")
        browser.wait("Signing account")
        net.send(f"gov stand {number}", "nora")
        sign(browser, "You are a candidate")
        equal(net.node.get(f"accounts/{self.address}/profile")["statement"], "Open books.")


def main():
    with Cooperative() as net:
        net.launch("dev", {"api.exempt": "127.0.0.1"})
        for reader in READERS if IS_LONG else READERS[:2]:
            step(" ".join(reader))
            with Proxy(net.node.api) as proxy, Browser() as browser:
                user = Member(browser, net, proxy.address, *reader)
                if IS_LONG or reader == READERS[0]:
                    play((user.join, user.watch_a_tally, user.vote))
                    play((user.pay, user.approve_a_motion))
                else:
                    user.watch_a_tally()
                if reader == READERS[0]:
                    play((user.reload_while_proposing, user.get_a_false_error))
                    play((user.keep_typed_text, user.stand_beside_a_rival))
    step("done")


if __name__ == "__main__":
    main()
