"""Every screen passes axe, fits a phone and names its accounts, on a real `main` chain.

Screens that need a passed proposal or closed nominations use a `dev` chain, whose clock can
advance.

With --long, every screen is also checked on a desktop in dark mode. $SCREENSHOTS may name a
directory for pictures of each screen.
"""

import re

import newcomer
from audit import Audit
from cooperative import (
    BUDGET,
    COUNCIL,
    DRAFT,
    ELECTION,
    GRANT,
    SPEND,
    TIMELOCKED,
    UNFUNDED,
    VESTING,
    Cooperative,
)
from harness.browser import Browser
from harness.expect import equal, wait_for
from harness.steps import play, step
from proxy import Proxy
from selenium.webdriver.common.keys import Keys
from story import short, sign

# By module and ID.
PURPOSES = {
    (2,): "Staking pool",
    (3,): "Proposal deposits",
    (4,): "Slashing escrow",
    (5,): "Collected fees",
    (6, BUDGET): "Budget",  # On the main chain, open proposals would create it.
    (6, GRANT): "Grant: Website",
    (6, VESTING): "Vesting: Harbour master",
    (8,): "Storage deposits",
    (9, 1): "Invitation",
    (9, 2): "Invitation",
}
MODULE_ADDRESS = """
const [module, id] = arguments;
const { addressText, numberedAccount } = await import('./js/client/address.js');
const { digest, integer } = await import('./js/client/bytes.js');
const bytes = id ? numberedAccount(module, id) : digest('alt.module.v1', integer(module, 2));
return addressText(await bytes, 'alth');
"""
PLANT = """
const [tag, textContent, style = ''] = arguments;
const element = Object.assign(document.createElement(tag), { textContent, style });
return document.body.appendChild(element);
"""
HOME_HEIGHT_MAX = 1_500  # On a phone, with five open votes.
# Every run checks these on a desktop in dark mode too.
MAIN_SCREENS = "", "wallet", "treasury", f"proposals/{SPEND}", f"proposals/{ELECTION}"


def file_name(text: str) -> str:
    return "-".join(re.findall(r"\w+", text.lower())) or "home"


class Tour:
    def __init__(self, audit: Audit, net: Cooperative, page: str) -> None:
        self.audit, self.net, self.page = audit, net, page
        self.browser = browser = audit.browser
        self.values, audit.names = net.accounts | net.values, net.names
        browser.open(page)
        for module, purpose in PURPOSES.items():
            net.names[browser.run(MODULE_ADDRESS, *module)] = purpose

    def go(self, route: str) -> None:
        """A route names its values as in `accounts/<nora>`."""
        browser = self.browser
        path = re.sub(r"<(\w+)>", lambda match: str(self.values[match[1]]), route)
        browser.run("document.activeElement.blur(); location.hash = arguments[0]", f"#/{path}")
        # The app moves the focus once it has drawn the new screen.
        wait_for(route, lambda: browser.run("return document.activeElement.matches('h1')"))

    def show(self, screens: dict[str, str]) -> None:
        """Each route comes with a text that its screen must show."""
        for route, text in screens.items():
            self.go(route)
            self.audit.inspect(file_name(route), text, on_desktop=route in MAIN_SCREENS)

    def submit(self, button: str, fields: dict[str, str]) -> None:
        for label, text in fields.items():
            self.browser.fill(label, text)
        self.browser.press(button)

    def plant_faults(self) -> None:
        self.go("nowhere")
        nora, key = (each for each, name in self.net.names.items() if name == "Nora Nyberg")
        for expected, *element in (
            ("bare account", "p", nora),
            ("bare account", "p", f"Paul Pereira {short(nora)}"),
            ("bare account", "p", key),
            ("axe label", "input", ""),
            ("axe color-contrast", "p", "Pale", "color: #ccc"),
            ("too wide", "p", "Wide", "min-width: 400px"),
        ):
            planted = self.browser.run(PLANT, *element)
            faults = self.audit.find_faults()
            assert any(fault.startswith(expected) for fault in faults), (element, faults)
            self.browser.run("arguments[0].remove()", planted)
        assert {"wallet", "blocks/*", "do/vote", "keys/group"} < set(self.audit.missed_routes())

    def join(self) -> None:
        def see(text: str) -> None:
            self.audit.inspect(file_name(f"invite {text}"), text)

        self.go("wallet")
        self.audit.inspect("wallet-none", "Create a wallet")
        member = newcomer.join(self.browser, self.net.invite(self.page), see)
        self.net.names[member] = newcomer.NAME
        see("You have staked")
        self.go(f"proposals/{SPEND}")
        self.audit.inspect("proposal-new-member", "Your stake is too new for this vote")

    def restore_wallet(self) -> None:
        self.go("wallet?new")
        self.browser.press("Restore a wallet")
        self.audit.inspect("wallet-restore", "phrase")
        phrase = self.net.output("keys export alice -q")
        for field, text in {"phrase": phrase, "name": "Alice Ash"}.items():
            self.browser.run(f"document.getElementById('{field}').value = arguments[0]", text)
        self.browser.press("Restore")
        self.audit.inspect("wallet-ready", "is ready")

    def read_governance(self) -> None:
        self.show(
            {
                "": "Board election",
                "proposals": "Nora Nyberg",
                f"proposals/{ELECTION}": "Harbour Board",
                f"proposals/{SPEND}": "Oak costs more.",
                f"proposals/{DRAFT}": "Regatta",
                f"proposals/{UNFUNDED}": "Paul Pereira",
                f"ballots/{SPEND}": "Paul Pereira",
                "committees": "Committees that list you",
                "committees/<crew>": "Paul Pereira",
                "motions/1": "Approve and execute",
                "delegates": "For open books.",
                "parameters": "constitution to lower",
                "treasury": "Propose a payment",
                "statements/<alice>": "Closing balance",
            }
        )

    def read_books(self) -> None:
        self.show(
            {
                "treasury": "Payroll",
                "streams": "Website",
                "statements/treasury": "Closing balance",
                "statements/consolidated": "Totals by year",
                "statements/consolidated?category=spending": "March",
                "report?since=": "Budget against actual",
                "": "deposit refunds",
                "accounts/<board>": "Payroll",
                "txs/<hash>": "(“Payroll”)",
                "devnet": "Faucet",
                "restart": "never restarted",  # restart.py audits the real screen.
                f"proposals/{GRANT}": "Paul Pereira",
                f"proposals/{TIMELOCKED}": "Executes in",
                f"streams/{BUDGET}": "March",
                f"streams/{GRANT}": "Next milestone",
                f"streams/{VESTING}": "Stake from this stream",
                f"do/claim-stream?id={VESTING}": "Vesting: Harbour master",
                f"do/claim-deposit?id={BUDGET}": "Claim your deposit",
                f"do/refunds?ids={BUDGET},{GRANT}": "Website",
                f"do/execute?id={TIMELOCKED}": "Retry execution",
                f"do/petition?id={TIMELOCKED}&kind=cancel": "Petition to cancel",
                f"proposals/{COUNCIL}": "Tick everyone you accept",
                f"do/elect?id={COUNCIL}&shares=<nora>-10000": "is an approval vote",
                f"do/tick?id={COUNCIL}&for=1": "Consider ticking more candidates",
            }
        )
        self.go(f"streams/{GRANT}")
        self.browser.press("Approve milestone")
        self.audit.inspect("review-milestone", "Signing account")
        sign(self.browser, "Milestone approved")
        self.audit.inspect("receipt")

    def measure_spending_votes(self) -> None:
        """a grant, and a payment with a comment, stay short on a phone"""
        browser, net = self.browser, self.net
        body = "The compressor failed twice in December. Paul has a quote for parts and labour."
        milestones = "--milestone Design=100alt --milestone Launch=200alt"
        for plan in "spend paul 120alt", f"grant paul {milestones} --reviewer nora --expires 180d":
            command = f"gov propose {plan} --title 'Repair the cold room' --body '{body}'"
            number = net.output(f"{command} --from nora -y -q")
            net.send(f"gov comment {number} 'Is there a second quote?'", "paul")
            net.send(f"gov vote {number} yes", "nora")
            self.go(f"proposals/{number}")
            browser.wait("ALT · 1 voter", ".shares")
            browser.wait("Votes count by stake", "#ballot")
            browser.check_height(1_800, with_user_text=True)
            browser.tap("Yes")
            browser.wait("Signing account")
            browser.check_first_screen()

    def explore(self) -> None:
        self.show(
            {
                "accounts/<paul>": "Nora Nyberg",
                "accounts/<board>": "Paul Pereira",
                "validators": "Staking timeline",
                "validators/<v1>": "Commission",
                "blocks": "Transaction in block",
                "blocks?all": "latest finalized blocks",
                "blocks/<height>": "Signed by",
                "txs/<hash>": "Nora Nyberg",
                "epochs/latest": "In progress",
                "assets": "GOLD",
                "assets/1": "Nora Nyberg",
                "contracts": "Smart contracts",
                "contracts/<pool>": "Call a method",
                "search?q=<nora>": "Nora Nyberg",
                "search?q=nyb": "Nora Nyberg",
                "network": "Protocol\nVersion 7",
                "devnet": "only on a devnet",
                "try": "only on a devnet",
                "nowhere": "Page not found",
            }
        )

    def open_wallet_forms(self) -> None:
        self.show(
            {
                "wallet": "Staked",
                "send": "Amount",
                "represent": "Representative 1",
                "leave?validator=<v1>": "Unbond stake",
                "move?validator=<v1>": "Redelegate stake",
                "token": "Create a token",
                "profile": "Display name",
                "invitations": "Review invitations",
                "payroll": "Review payments",
                "discover": "Harbour Board",
                "keys/change": "Change keys",
                "keys/guardians": "Set guardians",
                "keys/group": "Create a multisig",
                "keys/recover?account=<paul>": "Recover an account",
                "recovery": "Lost account",
                "keys/grant": "Grant a session key",
                "keys/use": "Add an existing account",
                "sign": "Open a transaction",
                "sign?file=<file>": "Paul Pereira",
            }
        )
        self.browser.press("Active account")
        self.audit.inspect("switcher")

    def open_proposal_forms(self) -> None:
        self.show({"propose": "Choose a proposal type"})
        links = "return [...document.querySelectorAll('.types a')].map(({ hash }) => hash.slice(2))"
        forms = dict.fromkeys([*self.browser.run(links), f"propose/revise?id={DRAFT}"], "Title")
        assert "propose/budget" in forms, forms
        self.show(forms | {"propose/stream": "Nothing vests before"})

    def review_links(self) -> None:
        self.show(
            {
                "do/send?to=<nora>&amount=5": "Nora Nyberg",
                "do/delegate?validator=<v2>&amount=5": "Stake 5 ALT",
                "do/leave?validator=<v1>": "Unbond",
                "do/move?validator=<v1>&to=<v2>": "Redelegate all",
                "do/return?validator=<v1>&epoch=0": "Rebond stake",
                "do/collect": "of staking rewards",
                "do/represent?topic=treasury&account=<paul>&weight=10000": "Paul Pereira",
                f"deposit/{UNFUNDED}": "You can give a part",
                f"do/deposit?id={UNFUNDED}": "Voting opens",
                f"do/cancel?id={DRAFT}": "Withdraw your proposal",
                f"do/rank?id={ELECTION}&ranks=1,2,3": "Vote by ranking",
                f"do/elect?id={SPEND}&shares=<nora>-10000": "is not an election",
                f"do/tick?id={SPEND}&for=1": "is not an approval vote",
                f"do/vote?id={SPEND}&answer=yes": "Vote Yes",
                "do": "Cannot load this page",
            }
        )

    def decide_on_a_phone(self) -> None:
        """a vote takes three taps from Home, and everyday reviews need no scrolling"""
        browser = self.browser
        self.go("")
        browser.tap("Fix the pier")
        browser.wait("Oak costs more.")
        browser.check_height(1_800)
        browser.check_first_screen(".votes a")
        browser.tap("Yes")
        browser.wait("Signing account")
        browser.check_first_screen()
        browser.tap("Sign and send")
        browser.wait("Vote recorded")
        self.go("do/send?to=<nora>&amount=5&memo=Lunch")
        browser.check_first_screen()
        self.go(f"proposals/{DRAFT}")
        self.submit("Review comment", {"Your comment": "Is the boat included?"})
        browser.wait("Signing account")
        browser.check_first_screen()

    def warn_of_a_short_term(self) -> None:
        election = "election brief --seats 1 --threshold 1 --term 6d --nominations 6d"
        self.go("proposals/" + self.net.output(f"gov propose {election} --from alice -y -q"))
        self.browser.wait("term lasts less than a week", ".note")

    def review_forms(self) -> None:
        nora, paul = self.net.accounts["nora"], self.net.accounts["paul"]
        for route, button, fields in (
            ("token", "Review", {"Name": "Tin", "Symbol": "tin", "Supply": "9", "Mint": nora}),
            ("contracts/<pool>", "Review call", {"Least": "1"}),
            ("keys/recover?account=<paul>", "Review", {"Key": nora}),
            (f"proposals/{SPEND}", "Review comment", {"Your comment": "Agreed."}),
            ("propose/spend", "Review proposal", {"Recipient": paul, "Amount": "5", "Title": "A"}),
        ):
            self.go(route)
            self.submit(button, fields)
            self.audit.inspect(file_name(f"review {route}"), "Signing account")
        sign(self.browser, "Proposal submitted")
        self.audit.inspect("receipt")
        self.browser.driver.refresh()
        self.audit.inspect("sent", "Signed by")

        file = self.net.directory / "payroll.csv"
        file.write_text(f"name,address,amount\nN. Nyberg,{nora},310\nP. Pereira,{paul},4000\n")
        self.go("payroll")
        self.browser.driver.find_element("id", "list").send_keys(str(file))
        self.browser.press("Review payments")
        self.audit.inspect("review-payroll", "Send 2 payments")

        self.go("propose/stream")
        self.browser.press("Import streams")
        self.browser.driver.find_element("id", "list").send_keys(str(file))
        self.browser.press("Import list")
        self.audit.inspect("propose-stream-list", "Imported streams: 2")
        self.submit("Review proposal", {"Duration": "12 months", "Title": "Crew"})
        self.audit.inspect("review-streams", "Total of 2 streams: 4,310 ALT, under 0.1% of the")

        # Last, because a contact's name would hide a missing profile name.
        self.go("book")
        self.submit("Save", {"Address": nora, "Name": "Nora Nyberg"})
        self.audit.inspect("book", "Remove")

    def pick_payee(self) -> None:
        browser, paul = self.browser, self.net.accounts["paul"]
        self.net.describe("board", "Paul Pereira")
        browser.open(f"{self.page}/#/send")
        browser.fill("Amount", "1")
        browser.fill("To", "Paul Pereira")
        self.audit.inspect("picker", "Unverified. Confirm", on_desktop=True)
        equal(browser.text("#suggestions").count("similar name"), 2)
        browser.type(Keys.ENTER)
        browser.wait_for_mistake("Choose a name from the list")
        browser.type(Keys.DOWN + Keys.ENTER)
        browser.wait("Paid before", ".picker:not(:has(ul))")
        browser.replace("To", "pere")
        browser.tap(f"“Paul Pereira” {short(paul)}", "[role=option]")
        wait_for("the address", lambda: browser.run("return document.activeElement.value") == paul)
        self.audit.inspect("picker-chosen")

    def measure_home(self) -> None:
        for title in "Extend the opening hours?", "Hold the annual meeting in May?":
            self.net.send(f"gov propose text '{title}'", "nora")
        self.go("")
        self.audit.inspect("home-five-votes", "votes to cast")
        equal(self.browser.text("[aria-labelledby=open]").count(" left"), 5)
        height = self.browser.run("return document.documentElement.scrollHeight")
        assert height <= HOME_HEIGHT_MAX, f"Home is {height} px high"


HISTORY = {"main": (Cooperative.open_votes, Cooperative.trade), "dev": (Cooperative.fund_work,)}
CHAPTERS = {
    "main": (
        Tour.plant_faults,
        Tour.join,
        Tour.restore_wallet,
        Tour.read_governance,
        Tour.explore,
        Tour.open_wallet_forms,
        Tour.open_proposal_forms,
        Tour.review_links,
        Tour.decide_on_a_phone,
        Tour.review_forms,
        Tour.pick_payee,
        Tour.measure_home,
        Tour.warn_of_a_short_term,
    ),
    "dev": (Tour.restore_wallet, Tour.read_books, Tour.measure_spending_votes),
}


def main() -> None:
    with Browser() as browser:
        audit = Audit(browser)
        for kind, chapters in CHAPTERS.items():
            step(f"a {kind} chain")
            audit.prefix = f"{kind}-"
            with Cooperative() as net:
                net.launch(kind, {"api.exempt": "127.0.0.1"})
                play(HISTORY[kind], net)
                with Proxy(net.node.api) as page:
                    browser.allowed.add(page.host)
                    play(chapters, Tour(audit, net, page.address))
                    missed = audit.missed_routes()
                    browser.leave()
    equal(audit.faults + [f"screens.py never visits #/{route}" for route in missed], [])
    step("done")


if __name__ == "__main__":
    main()
