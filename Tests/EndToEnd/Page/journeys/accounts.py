"""People keep accounts for life: a group, guardians, a passkey on a phone, an address book.

Each device is another port of localhost, since a browser keeps keys for the address of a page. The
fingerprint is that of Chromium's virtual authenticator. With SCREENSHOTS=FOLDER the pages that
matter are kept there, as a desktop and as a phone shows them.
"""

import base64
import contextlib
import json
import os
import pathlib
import random
import re

from selenium.webdriver.common.keys import Keys

from community import short
from harness.expect import wait_for
from harness.steps import long_step, step
from proxy import Proxy
from story import add_contacts, sign, visit

DEVICES = "laptop", "phone", "friend", "liar"
FOCUS = """
const found = [...document.querySelectorAll('main :is(a, button:enabled, summary)')]
  .find((element) => element.checkVisibility() && element.innerText.trim() === arguments[0]);
found?.focus();
return Boolean(found);
"""
# Pays with the session key of this browser, in its lane, and gives the receipts.
PAY_OFTEN = """
const [to, count, done] = arguments;
(async () => {
  const [api, { me }, tools] = await Promise.all(
    ['node', 'session', 'transactions/transaction'].map((name) => import(`./js/model/${name}.js`)));
  const plan = await tools.plan(me.address, [{ type: 'transfer', to, asset: 0, amount: 1 }]);
  const hashes = [];
  for (let index = 1; index <= count; index += 1) {
    const { bytes } = await api.client.transactions.sign(plan.transaction, plan.signers);
    plan.transaction.sequence = Number(plan.transaction.sequence) + 1;
    // A pool takes 64 of a lane.
    hashes.push((await (index % 50 ? api.post('txs', bytes)
      : api.client.transactions.broadcast(bytes))).hash);
  }
  return hashes;
})().then(done, (error) => done(error.message));
"""
# Reserves all of an account's remaining lanes but one.
RESERVE_LANES = """
const [sender, done] = arguments;
(async () => {
  const [api, lanes] = await Promise.all(
    ['model/node', 'client/transactions/lanes'].map((name) => import(`./js/${name}.js`)));
  const [account, head] = [await api.get(`accounts/${sender}`), await api.get('status')];
  for (let count = 0; count < 63; count += 1) {
    const slot = await lanes.slotForFile(api.client, account, head,
      { validUntil: head.height + 100_000 });
    await lanes.reserveLane(api.client, { ...slot, sender }, head);
    await new Promise((resume) => setTimeout(resume, 30));
  }
})().then(done, (error) => done(error.message));
"""
PUBLIC_KEY = """
return [...document.querySelectorAll('[aria-labelledby=own] .key')]
  .find((each) => each.querySelector('bdi').textContent === arguments[0])
  .lastElementChild.textContent;
"""
UNVERIFIED = "return Boolean(document.querySelector('.unsure'))"
COUNT_PROMPTS = """
const get = navigator.credentials.get.bind(navigator.credentials);
window.prompts = 0;
navigator.credentials.get = (options) => (window.prompts += 1, get(options));
"""
# An address of this chain that begins like another one.
LOOKALIKE = """
const [address, done] = arguments;
import('./js/client/address.js').then(({ addressBytes, addressText }) => done(addressText(
  addressBytes(address).map((byte, index) => (index < 3 ? byte : byte ^ 1)), address.split('1')[0])));
"""


class World:
    """A network, a browser, and the devices that it stands for."""

    def __init__(self, browser, net, folder, proxies):
        self.browser, self.net, self.folder, self.liar = browser, net, folder, proxies["liar"]
        # A passkey needs a name, and no IP address is one.
        self.hosts = {device: f"localhost:{each.server_port}" for device, each in proxies.items()}
        browser.allowed |= set(self.hosts.values())

    def on(self, device, path, text=""):
        self.browser.open(f"http://{self.hosts[device]}/#{path}", text)

    def follow(self, device, text="Dry run"):
        """Opens on another device the link that the page has now."""
        self.browser.wait("Sender")
        self.on(device, self.browser.run("return location.hash")[1:], text)

    def run(self, *words):
        return self.net.output(*words, "-y", "-q")

    def address(self, name):
        return self.net.output("keys", "show", name, "-q")

    def account(self, address):
        return self.net.get(f"accounts/{address}")

    def new_key(self, name):
        self.net.output("keys", "new", name, "--unencrypted")
        return self.address(name)

    def bring(self, device, name, result="Your wallet is ready"):
        """Gives a device a key of the network's keystore; returns its public digits."""
        browser = self.browser
        self.on(device, "/wallet?new", "Restore a wallet")
        self.press("Restore a wallet")
        browser.wait("Restore your wallet")
        self.put("phrase", self.net.output("keys", "export", name, "-q"))
        self.put("name", name)
        self.press("Restore")
        browser.wait(result)
        self.press("Open the wallet")
        self.press("Accounts and tools")
        browser.wait("Keys in this browser")
        return browser.run(PUBLIC_KEY, name)

    def act_for(self, device, address, name):
        self.on(device, f"/keys/use?account={address}", "Account address")
        self.put("0.name", name)
        self.press("Add account")
        self.browser.wait("Your wallet")

    def press(self, name):
        """Goes straight to it: these pages are long, and the other story tries the tabulator."""
        wait_for(lambda: f"No “{name}”:\n{self.browser.text()}",
                 lambda: self.browser.run(FOCUS, name))
        self.browser.type(Keys.ENTER)

    def put(self, name, text):
        """Pastes into a field: rows of a list have the same labels."""
        self.browser.run("""const field = document.getElementsByName(arguments[0])[0];
            field.value = arguments[1]; field.dispatchEvent(new Event('input', { bubbles: true })); field.focus()""",
                         name, text)

    def upload(self, file, button):
        self.browser.driver.find_element("name", "file").send_keys(str(file))
        self.press(button)

    def save(self):
        file = self.folder / "saved/transaction.json"
        file.unlink(missing_ok=True)
        self.press("Download file")
        wait_for("no file is saved", lambda: file.exists() and file.read_text().endswith("}"))
        return file

    def send(self):
        self.browser.wait("Enough keys have signed")
        self.press("Submit")
        self.browser.wait("Transaction executed")
        self.browser.check()

    def check_proven(self):
        """What an honest node says of keys has no mark."""
        self.browser.wait("Verified against block", "footer")
        wait_for(lambda: self.browser.text("body"),
                 lambda: not self.browser.run(UNVERIFIED))
        assert not self.browser.text("#notice")

    def look(self, name):
        """Nothing is wider than a phone."""
        browser = self.browser
        for width in 360, 1280:
            browser.look(width, "light")
            browser.check_width()
            if folder := os.environ.get("SCREENSHOTS"):
                height = browser.run("return document.documentElement.scrollHeight")
                picture = browser.driver.execute_cdp_cmd("Page.captureScreenshot", {
                    "captureBeyondViewport": True,
                    "clip": {"x": 0, "y": 0, "width": width, "height": height, "scale": 1}})
                pathlib.Path(folder, f"{name}-{width}.png").write_bytes(
                    base64.b64decode(picture["data"]))


def found_group(world):
    """Alice makes a group with bob and carol; bob signs its making on his own device."""
    browser = world.browser
    bob = world.bring("friend", "bob")
    add_contacts(browser, world.net, "alice", "carol")
    world.run("send", "dave", "1alt", "--from", "carol")
    world.bring("laptop", "alice")
    add_contacts(browser, world.net, "bob", "carol", "dave")
    world.press("Create a multisig")
    browser.wait("A shared account")
    for slip, mistake in ("alice", "twice"), ("nobody", "Unknown key"):
        world.put("0.keys.1.key", slip)
        world.press("Review")
        browser.wait_for_mistake(mistake)
    world.put("0.keys.1.key", bob)
    world.put("0.keys.2.key", "carol")
    world.look("group")
    world.press("Review")
    browser.wait("Requires 2 of 3 signatures")
    browser.wait("Storage fee")
    world.press("Back to the form")
    browser.wait("A shared account")
    world.press("Review")
    browser.wait("Requires 2 of 3 signatures")
    world.press("Sign and share")
    browser.wait("Share the file or link")
    world.follow("friend", "Your signature is missing")
    browser.wait("Storage fee")
    world.press("Sign")
    world.send()
    world.press("Add the multisig to your wallet")
    browser.wait("Add an existing account")
    group = browser.run("return location.hash").split("=")[1]
    world.run("send", group, "5000alt", "--from", "alice")
    world.act_for("laptop", group, "club")
    world.press("Keys and recovery")
    browser.wait("Requires 2 of 3 signatures")
    return group


def stake_together(world, group):
    """What a wallet cannot sign alone gets a lane of its own, and a week."""
    browser = world.browser
    validator = world.net.get("validators")["items"][0]["operator"]
    world.on("laptop", f"/do/delegate?validator={validator}&amount=2000", "Stake 2,000 ALT")
    world.press("Sign and share")
    browser.wait("Stakes\n2,000 ALT with")
    world.follow("friend", "Your signature is missing")
    assert browser.text().count("has signed") == 1, browser.text()
    world.look("sign")
    world.press("Sign")
    world.send()
    entry = world.net.get(f"accounts/{group}/history")["items"][0]
    event, = entry["events"]
    assert event == {"type": "delegated", "account": group, "validator": validator,
                     "amount": "2000000000"}, event
    # Shares round down by one base unit, and rewards compound every few seconds.
    bonded = int(world.account(group)["bonded"])
    assert 1_999_999_999 <= bonded < 2_000_100_000, bonded
    lane, = world.net.get(f"accounts/{group}/lanes")["items"]
    status = world.net.get("status")
    assert 500_000 < lane["validUntil"] - status["height"] < 2_000_000, lane
    sent = world.net.get(f"txs/{entry['tx']}")
    assert 6.9 < (sent["expiresAtMs"] - status["timeMs"]) / 86_400_000 < 7.1, sent


def vote_together(world, group):
    """The group proposes and votes as anybody does; its second signer reads both from the bytes."""
    browser = world.browser

    def agree(text):
        browser.wait("Signing account")
        world.press("Sign and share")
        world.follow("friend", text)
        world.press("Sign")
        world.send()

    world.on("laptop", "/propose/param?name=gov.spendSmallDelay", "Change a parameter")
    world.put("0.value", "7h")
    world.put("title", "Wait less")
    world.press("Review proposal")
    agree("“Wait less”, with a deposit of")
    world.on("laptop", "/do/vote?id=1&answer=abstain")
    agree("Abstain on proposal 1")
    assert world.net.get(f"gov/proposals/1/votes/{group}")["ballot"]["weights"]["abstain"]


def pay_together(world, group):
    """One builds a payment in the terminal, one signs on the page, the third sends it."""
    browser, net = world.browser, world.net
    built = world.folder / "built.json"
    net.output("tx", "build", "send", "dave", "5alt", "--from", group, "--key", "carol",
               "--save", built, "-y")
    world.on("laptop", "/sign", "Open a transaction")
    world.upload(net.home / "validator1/genesis.json", "Open file")
    browser.wait("not an Althing transaction file")
    world.upload(built, "Open file")
    browser.wait(f"5 ALT to dave {world.address('dave')}")
    browser.wait("if that comes first")
    world.press("Sign")
    browser.wait("Enough keys have signed")
    net.output("tx", "submit", world.save())
    world.on("laptop", "/wallet", "club sent dave 5 ALT")
    return json.loads(built.read_text())


def refuse_files(world, content):
    """A forged signature is named and does not count; unknown bytes are not shown."""
    def open_with(text, **change):
        link = base64.urlsafe_b64encode(json.dumps(content | change).encode()).rstrip(b"=")
        world.on("friend", f"sign={link.decode()}", text)

    genuine, = content["signatures"]
    open_with(f"carol {short(world.address('carol'))} Ed25519 key is not valid",
              signatures=[genuine[:-4] + "0000"])
    world.browser.wait("has already been executed")
    assert "has signed" not in world.browser.text()
    open_with("Cannot read or sign", transaction=content["transaction"] + "00")
    assert "Sender" not in world.browser.text()
    open_with("It is for another chain", genesisHash="00" * 32)
    world.browser.check()


def attach_files(world):
    """A single signer's attachment is uploaded automatically, and a multisig's afterwards."""
    browser = world.browser
    file = world.folder / "fjárlög.csv"

    def choose(path, text):
        browser.driver.find_element("id", "files").send_keys(str(path))
        browser.wait(text)

    def draft(device, size):
        file.write_bytes(random.Random(size).randbytes(size))
        world.on(device, "/propose/text", "Attachments")
        world.put("title", "Budget")
        choose(file, f"{size:,} bytes")

    draft("friend", 1_200_000)
    world.on("friend", "/propose/text", "Attach this file again")
    world.press("Review proposal")
    browser.wait("was lost when this tab reloaded")
    choose(file, "1,200,000 bytes")
    world.look("attach")
    world.press("Review proposal")
    sign(browser, "The attachments are uploaded")
    assert "Voting period" in browser.text() and "timelock" not in browser.text()
    world.look("attached")
    world.on("friend", "/proposals/2", "1200000 bytes, complete")
    assert world.net.get("gov/proposals/2")["deposit"]["missing"] == "0"
    world.press("Withdraw proposal")
    sign(browser, "Proposal withdrawn")

    draft("laptop", 100)
    world.press("Review proposal")
    world.press("Sign and share")
    world.follow("friend", file.name)
    world.press("Sign")
    world.send()
    world.press("Upload them on the proposal’s page")
    browser.wait("Upload missing attachments")
    choose(world.net.home / "validator1/genesis.json", "is not an attachment of this proposal")
    world.look("upload")
    choose(file, "100 bytes, complete")


def exhaust_lanes(world, group):
    """The 65th outstanding file is refused before anybody signs, until another is submitted."""
    browser = world.browser
    payment = f"/do/send?to={world.address('dave')}&amount=1"
    world.on("laptop", "/book")
    error = browser.driver.execute_async_script(RESERVE_LANES, group)
    assert not error, error
    world.on("laptop", payment, "This file reuses a lane")
    world.look("reused")
    world.press("Sign and share")
    browser.wait("Share the file or link")
    link = browser.run("return location.hash")[1:]
    payment += "0"  # The same amount would show the signed file instead.
    world.on("laptop", payment, "all 64 lanes of this account are in use")
    assert "Sign and" not in browser.text()
    world.look("exhausted")
    world.on("friend", link, "Your signature is missing")
    world.press("Sign")
    world.send()
    world.on("laptop", link, "has already been executed")
    world.on("laptop", payment, "Sign and share")


def outlive_files(world):
    """A file that was cancelled or has expired says so, and cannot be signed."""
    for status in "Replaced", "Expired":
        file = world.folder / f"{status}.json"
        world.run("send", "carol", "1alt", "--from", "dave", "--save", file, "--valid", "10m")
        if status == "Replaced":
            world.run("tx", "cancel", file)
        else:
            world.net.output("devnet", "warp", "11m")
        world.on("laptop", "/sign", "Open a transaction")
        world.upload(file, "Open file")
        world.browser.wait(status, "#result")
        assert not world.browser.text("main button")
        world.look(status.lower())


def restore_rotated_key(world):
    """A new key's recovery phrase leads to its account, which is offered but not adopted."""
    browser = world.browser
    account = world.new_key("before")
    world.new_key("after")
    world.run("send", account, "70alt", "--from", "alice")
    world.run("account", "authority", "--keys", "after", "--from", "before")
    world.bring("laptop", "before", "This key no longer controls its account")
    world.bring("phone", "after")
    assert account not in browser.text()
    world.look("restored")
    world.press("Review these accounts")
    browser.wait("All its signer keys are in this browser")
    world.press("Add to wallet")
    browser.wait("Add an existing account")
    world.put("0.name", "rotated")
    world.press("Add account")
    browser.wait("Your wallet")
    assert account in browser.text() and "Review these accounts" not in browser.text()
    browser.go(f"#/do/send?to={world.address('dave')}&amount=70", "The fee is set aside first")
    browser.go(f"#/do/send?to={world.address('dave')}&amount=1", "Send 1 ALT")
    sign(browser, "Transfer complete")
    world.on("friend", "/discover", "Requires 2 of 3 signatures")
    assert browser.text().count("not in this browser") == 2, browser.text()


def create_passkey(world):
    """Older Safari allows one prompt per click, so the test signature waits for its own."""
    world.browser.run(COUNT_PROMPTS)
    world.press("Create a passkey")
    world.browser.wait("The passkey is not added yet")
    assert world.browser.run("return window.prompts") == 0
    world.look("passkey")
    world.press("Test the passkey")


def vote_by_phone(world):
    """A phone without any key asks for a passkey that votes and pays a little; the laptop agrees."""
    browser, net = world.browser, world.net
    holder = world.new_key("holder")
    world.run("send", holder, "500alt", "--from", "alice")
    validator = net.get("validators")["items"][0]["operator"]
    world.run("stake", "delegate", validator, "100alt", "--from", "holder")
    net.output("devnet", "warp", "1h")
    world.bring("laptop", "holder")
    browser.wait("Add a second key or set guardians")
    world.act_for("phone", holder, "mine")
    browser.wait("This browser has no key for this account")
    world.press("Keys and recovery")
    world.press("Grant a session key")
    browser.wait("A passkey works only on localhost")
    create_passkey(world)
    wait_for(browser.text, lambda: browser.run("return document.getElementById('0.key').value"))
    browser.focus("pay", "input")
    browser.type(Keys.SPACE)
    world.put("0.daily.0.amount", "5")
    world.look("grant")
    world.press("Review")
    browser.wait("May vote and pay until")
    world.press("Request signatures")
    world.follow("laptop", "Up to 5 ALT a day, fees included")
    browser.wait("Rights version\n0")
    world.press("Sign")
    world.send()

    proposal = world.run("gov", "propose", "param", "gov.spendSmallDelay=8h", "--from", "alice")
    world.on("phone", f"/do/vote?id={proposal}&answer=no", "With a session key")
    sign(browser, "Vote recorded")
    assert net.get(f"gov/proposals/{proposal}/votes/{holder}")["ballot"]["weights"]["no"]
    dave = world.address("dave")
    world.on("phone", f"/do/send?to={dave}&amount=3", "With a session key")
    sign(browser, "Transfer complete")
    world.on("phone", f"/do/send?to={dave}&amount=3", "You have already made this payment")
    world.press("Make another payment")
    browser.wait("account.daily_limit")
    world.on("phone", f"/do/delegate?validator={validator}&amount=1", "Request signatures")
    world.on("phone", "/wallet")
    world.press("Keys and recovery")
    browser.wait(" left today")
    assert "; 1.99" in browser.text(), browser.text()
    world.check_proven()
    world.look("wallet")
    return holder


def sign_often(world):
    """The node takes 200 signatures of the browser, whatever their s and their client data."""
    dave = world.address("dave")
    before = int(world.account(dave)["balances"][0]["amount"])
    world.browser.driver.set_script_timeout(300)
    hashes = world.browser.driver.execute_async_script(PAY_OFTEN, dave, 200)
    assert isinstance(hashes, list), hashes
    assert int(world.account(dave)["balances"][0]["amount"]) == before + 200


def meet_liar(world, address, field, change):
    """A node that says something else about the rights of an account is caught."""
    def lie(path, body):
        if not path.startswith(f"/v1/accounts/{address}?"):
            return body
        answer = json.loads(body)
        change(answer)
        return json.dumps(answer).encode()

    world.liar.change = lie
    world.on("liar", f"/accounts/{address}")
    world.browser.wait(f"It reports that “{field}", "#notice")


def revoke_and_add_passkey(world, owner):
    """The session ends at once. Then a passkey becomes the second of two keys that must sign."""
    browser = world.browser
    meet_liar(world, owner, "sessions",
              lambda answer: answer["sessions"][0]["daily"][0].update(left="5000000"))
    world.on("laptop", "/wallet")
    world.press("Keys and recovery")
    world.press("Revoke")
    sign(browser, "Session key revoked")
    world.on("phone", "/wallet", "This browser has no key for this account")

    world.on("laptop", "/keys/change", "Create a passkey")
    create_passkey(world)
    wait_for(browser.text, lambda: browser.run("return document.getElementById('0.keys.1.key')"))
    world.put("0.keys.0.key", "")
    world.press("Review")
    browser.wait_for_mistake("one key that is not a passkey")
    world.put("0.keys.0.key", "holder")
    world.put("0.threshold", "3")
    world.press("Review")
    browser.wait_for_mistake("exceeds the total weight")
    world.put("0.threshold", "1")
    world.press("Review")
    browser.wait(" Passkey, in this browser")
    sign(browser, "Account updated")
    assert [key["kind"] for key in world.account(owner)["authority"]["keys"]] == ["ed25519", "passkey"]
    meet_liar(world, owner, "authority", lambda answer: answer["authority"].update(threshold=2))
    meet_liar(world, owner, "rightsVersion", lambda answer: answer.update(rightsVersion=9))
    # A browser that has lost its data, or another one with the same passkeys, finds it again.
    world.on("phone", f"/keys/use?account={owner}", "Add an existing account")
    browser.driver.execute_cdp_cmd("WebAuthn.removeCredential", {**world.device, "credentialId": min(
        browser.driver.execute_cdp_cmd("WebAuthn.getCredentials", world.device)["credentials"],
        key=lambda each: -each["signCount"])["credentialId"]})
    world.press("Add with a passkey")
    world.press("Keys and recovery")
    browser.wait(" Passkey, in this browser", "[aria-labelledby=keys]")
    browser.go(f"#/do/send?to={world.address('dave')}&amount=9", "Send 9 ALT")
    sign(browser, "Transfer complete")
    browser.open(f"{world.net.page}/#/keys/use?account={owner}", "Add an existing account")
    world.put("0.name", "mine")
    world.press("Add account")
    browser.wait("Your wallet")
    browser.go("#/keys/grant", "Passkeys do not work at an IP address")


def name_guardians(world):
    browser = world.browser
    owner = world.new_key("owner")
    world.run("send", owner, "500alt", "--from", "alice")
    world.run("account", "describe", "--name", "Olga", "--from", "owner")
    world.on("phone", "/wallet?new", "Restore a wallet")
    world.press("Restore a wallet")
    browser.wait("Restore your wallet")
    world.put("phrase", world.net.output("keys", "export", "owner", "-q"))
    world.press("Restore")
    browser.wait("Olga")
    for button in "Open the wallet", "Accounts and tools", "Remove this wallet":
        world.press(button)
    world.press("Remove from this browser")
    wait_for("the key to be removed", lambda: "Olga" not in browser.text())
    world.bring("laptop", "owner")
    world.press("set guardians")
    browser.wait("Required approvals")
    for place, name in enumerate(("bob", "carol", "dave")):
        world.put(f"0.accounts.{place}.who", name)
    world.put("0.delay", "1d")
    world.look("guardians")
    world.press("Review")
    browser.wait("2 guardians can replace the keys after a delay of 1 day")
    browser.wait("Keeps its keys")
    assert "replaces all" not in browser.text()
    world.look("guardians-review")
    sign(browser, "Account updated")
    return owner


def recover(world, owner, key, device):
    """The owner shares a link. Bob votes through it, carol in a terminal."""
    browser = world.browser
    world.press("Ask your guardians")
    browser.wait("Lost account")
    world.put("0.account", owner)
    world.press("Create link")
    browser.wait("Copy link")
    world.look("recovery-link")
    path = re.search(r"#(/recovery\S+)", browser.text())[1]
    code = re.search(r"(\d{4} ){5}\d{4}", browser.text())[0]
    world.on(device, path.replace(key, "11" * 32), "Do not approve this link")
    world.look("recovery-refused")
    world.on(device, path, code)
    world.liar.change = lambda _, body: body
    world.on("liar", path, "neither the new key nor")
    assert code not in browser.text()
    world.on("friend", path.replace(key, "bob"), "link is invalid")
    world.on("friend", path.replace(key, "11" * 32), "Check code")
    assert code not in browser.text()
    world.on("friend", f"/keys/recover?account={owner}", "As a guardian")
    assert "Weight" not in browser.text() and "Threshold" not in browser.text()
    world.put("0.keys.0.key", key)
    world.press("Add row")
    browser.wait("Threshold")
    assert browser.run("return document.getElementById('0.keys.0.key').value") == key
    browser.run("sessionStorage.clear()")  # The tab would restore this draft in the next recovery.
    world.on("friend", path, code)
    world.look("recovery-decision")
    world.press("The code matches")
    browser.wait("Call the owner to confirm them")
    sign(browser, "Approval recorded")
    world.on("friend", "/", "Account recovery")
    browser.press("Review Account recovery")
    browser.wait("Guardians are voting on new keys")
    browser.go(f"#/accounts/{owner}", "Once they agree, you can stop it")
    world.check_proven()
    world.on("friend", path, "nothing more to do")
    world.run("account", "recover", owner, "--keys", key, "--from", "carol")


def stop_thief(world, owner):
    """A thief has a copy of the key and empties the account. With the guardians the owner wins."""
    browser = world.browser
    thief = world.new_key("thief")
    world.run("account", "authority", "--keys", "thief", "--from", "owner")
    world.on("friend", "/wallet", "Call its owner")
    meet_liar(world, owner, "change", lambda answer: answer.update(change=None))
    meet_liar(world, owner, "change", lambda answer: answer["change"].update(atMs=2**42))
    meet_liar(world, owner, "guardians", lambda answer: answer["guardians"].update(needed=3))
    world.on("laptop", "/wallet", "call your guardians now. Bonded stake is safe until")
    assert browser.text().startswith("owner changes its keys or guardians on"), browser.text()
    world.check_proven()
    world.look("planned")
    world.press("Stop this change")
    sign(browser, "Change stopped")
    assert world.account(owner)["change"] is None
    world.run("send", thief, "all", "--from", "owner")

    world.run("send", world.new_key("fresh"), "5alt", "--from", "alice")
    fresh = world.bring("laptop", "fresh")
    recover(world, owner, fresh, "laptop")
    meet_liar(world, owner, "recovery", lambda answer: answer["recovery"].update(stopped=True))
    world.on("laptop", "/wallet", "Guardians will give owner new keys on")
    world.look("agreed")
    world.press("Accept these keys now")
    browser.wait("fee.cannot_pay")
    browser.fill("Fee payer", "f")
    browser.wait("Details and fee")
    sign(browser, "Keys changed")
    assert world.account(owner)["authority"]["publicKey"] == fresh
    world.act_for("laptop", owner, "owner")
    browser.wait(f"owner sent {short(thief)}", "[aria-labelledby=before]")
    world.look("recovered")
    world.run("send", owner, "5alt", "--from", "alice")
    browser.go(f"#/do/send?to={world.address('dave')}&amount=1", "Send 1 ALT")
    sign(browser, "Transfer complete")


def lose_everything(world, owner):
    """Without any old key the account comes back after its delay."""
    browser = world.browser
    world.new_key("last")
    last = world.bring("phone", "last")
    recover(world, owner, last, "phone")
    world.on("friend", "/wallet", "new keys on")
    world.on("phone", "/discover", "Signers after recovery")
    browser.wait("Your key is not a current signer")
    world.check_proven()
    world.look("discover")
    world.net.skip(23 / 24)
    assert world.account(owner)["authority"]["publicKey"] != last
    world.net.output("devnet", "warp", "1h")
    wait_for(lambda: f"The recovery does not count: {world.account(owner)}",
             lambda: world.account(owner)["authority"]["publicKey"] == last)
    world.on("phone", f"/accounts/{owner}", "Add to wallet")
    world.press("Add to wallet")
    browser.wait("Account address")
    assert browser.run("return document.getElementById('0.name').value") == "Olga"
    world.act_for("phone", owner, "back")
    browser.go(f"#/do/send?to={world.address('dave')}&amount=1", "Send 1 ALT")
    sign(browser, "Transfer complete")


def keep_book(world):
    """A name stands for an address, and one that only looks like it is pointed out once."""
    browser = world.browser
    landlord = world.new_key("landlord")
    world.on("friend", "/book", "Address book")
    world.put("0.address", landlord)
    world.put("0.name", "alice")
    world.press("Save")
    browser.wait_for_mistake("Another address has this name")
    world.put("0.name", "rent")
    world.press("Save")
    browser.wait(landlord)
    world.look("book")
    browser.go("#/send", "Asset")
    world.put("to", "rent")
    world.put("amount", "2")
    world.press("Review")
    browser.wait(f"rent {landlord}")
    assert "Similar address" not in browser.text()
    alike = browser.driver.execute_async_script(LOOKALIKE, landlord)
    world.on("friend", f"/do/send?to={alike}&amount=2", f"Compare every character with:\n\nrent {landlord}")
    browser.wait("Similar address")
    world.look("alike")
    browser.wait("Nothing was signed")
    assert "Sign and send" not in browser.text()
    world.on("friend", f"/accounts/{alike}", "Add to address book")
    browser.press("Add to address book")
    world.put("name", "twin")
    world.press("Save")
    browser.wait("twin")
    world.on("friend", f"/do/send?to={alike}&amount=2", "Sign and send")
    assert "Similar address" not in browser.text()
    sign(browser, "Transfer complete")


def tell():
    step("a network with four validators")
    # story.py covers the default warm-up. A multisig file's expiry depends on the block time.
    settings = "staking.warmUp=1h", "consensus.idleInterval=500ms"
    with visit(*settings) as (browser, net), contextlib.ExitStack() as stack:
        folder = net.directory
        world = World(browser, net, folder, {
            device: stack.enter_context(Proxy(net.node)) for device in DEVICES})
        command = browser.driver.execute_cdp_cmd
        command("Browser.setDownloadBehavior",
                {"behavior": "allow", "downloadPath": str(folder / "saved")})
        command("WebAuthn.enable", {})
        world.device = command("WebAuthn.addVirtualAuthenticator", {"options": {
            "protocol": "ctap2", "transport": "internal", "hasResidentKey": True,
            "hasUserVerification": True, "isUserVerified": True}})
        step("a group")
        group = found_group(world)
        stake_together(world, group)
        # Constitution votes open two warm-ups after the first epoch.
        net.output("devnet", "warp", "2h")
        if long_step("the group votes, and signs files"):
            vote_together(world, group)
            refuse_files(world, pay_together(world, group))
        if long_step("attachments, and the 65th file"):
            attach_files(world)
            exhaust_lanes(world, group)
            outlive_files(world)
        step("a phone with a passkey")
        holder = vote_by_phone(world)
        if long_step("200 signatures of it, and a passkey as second key"):
            sign_often(world)
            revoke_and_add_passkey(world, holder)
        step("guardians")
        owner = name_guardians(world)
        if long_step("a thief"):
            stop_thief(world, owner)
        step("all keys lost")
        lose_everything(world, owner)
        if long_step("a restored key finds its account"):
            restore_rotated_key(world)
        step("an address book")
        keep_book(world)
        browser.leave()
        browser.check()
    step("done")


if __name__ == "__main__":
    tell()
