"""A visitor gets a test wallet and votes, and learns why the app fails if it does.

These chapters share the chain of access.py. $SCREENSHOTS may name a directory for pictures.
"""

from community import Story
from harness.expect import equal
from story import sign

WALLETS = """
const { storedKeys } = await import('./js/model/storage.js');
return (await storedKeys()).map(({ name }) => name).sort();
"""
ACTIVE = "return (await import('./js/model/session.js')).me.address"
# The connection fails after the faucet has paid.
INTERRUPT = """
const { client } = await import('./js/model/node.js');
const real = window.fetch;
let isFunded = false;
window.fetch = async (url, options) => {
  if (isFunded && `${url}`.includes('/validators'))
    return Response.json({ code: 'test.cut', detail: 'Interrupted.' }, { status: 400 });
  isFunded ||= new URL(url, client.node.url).pathname.endsWith('/txs');
  return real(url, options);
};
"""
CROWD = """
const { requestTokens } = await import('./js/model/accounts/test-wallet.js');
const results = await Promise.allSettled(arguments[0].map(requestTokens));
return results.flatMap(({ reason }) => (reason ? [`${reason.code}: ${reason.message}`] : []));
"""
OLD_BROWSER = """
delete URL.canParse;
const real = SubtleCrypto.prototype.importKey;
SubtleCrypto.prototype.importKey = function (format, key, kind, ...rest) {
  if (kind !== 'Ed25519') return real.call(this, format, key, kind, ...rest);
  return Promise.reject(new DOMException('Unrecognized name', 'NotSupportedError'));
};
"""
HEADER_FAULTS = """
const tabs = [...document.querySelectorAll('.top nav a')];
const isClipped = (each) =>
  each.scrollWidth > each.clientWidth || each.scrollHeight > each.clientHeight + 2;
return [
  ...[...document.querySelectorAll('.brand bdi, .switcher summary bdi')].filter(isClipped),
  ...tabs.filter(({ offsetTop }) => offsetTop !== tabs[0].offsetTop),
  ...tabs.filter((each) => getComputedStyle(each).textDecorationLine !== 'none'),
].map(({ textContent }) => textContent);
"""
TOO_OLD = "This browser is too old"
UNEXPECTED = "The app met an unexpected error"


def forget_console(story: Story) -> None:
    story.browser.leave()
    story.browser.driver.get_log("browser")


def try_the_chain(story: Story) -> None:
    """An interrupted setup resumes, beside the wallet that names.py has stored."""
    browser = story.browser
    browser.open(f"{story.net.page}/#/try")
    before = browser.run(WALLETS)
    story.see("try", "Your other wallets stay as they are")
    browser.run(INTERRUPT)
    browser.press("Create a test wallet")
    browser.wait("Interrupted.")
    browser.open(f"{story.net.page}/#/try")
    browser.press("Finish the test wallet")
    story.see("try-ready", "Your test wallet is ready")
    equal(browser.run(WALLETS), sorted([*before, "Test wallet"]))
    address = browser.run(ACTIVE)
    account, stake = (story.get(f"accounts/{address}{part}") for part in ("", "/stake"))
    equal(round((int(account["balances"][0]["amount"]) + int(stake["bonded"])) / 1e6), 1_000)

    browser.press("Cast your first vote")
    browser.wait("Sample poll", "h1")
    browser.press("Yes")
    sign(browser, "Vote recorded")
    browser.press("Wallet")
    story.see("try-wallet", "This is a test wallet")
    browser.look(360, "light")
    browser.press("Explorer")
    browser.wait("Explorer", ".top nav [aria-current]")
    equal(browser.run(HEADER_FAULTS), [])
    browser.look(1280, "light")


def share_the_faucet(story: Story) -> None:
    visitors = story.payees[-5:]
    equal(story.browser.run(CROWD, visitors), [])
    for each in visitors:
        equal(story.get(f"accounts/{each}")["balances"][0]["amount"], "1000000000")
    forget_console(story)  # The node rejected those who lost a race for the faucet's sequence.


def contribute_to_a_deposit(story: Story) -> None:
    browser = story.browser
    number = story.cli("gov propose text Pooled --deposit 2alt --from alice -y -q")
    browser.open(f"{story.net.page}/#/proposals/{number}")
    browser.press("Add to the deposit")
    story.see("deposit", "8 ALT of 10 ALT is missing")
    browser.replace("Amount", "0.1")
    browser.press("Review")
    browser.wait_for_mistake("Enter 0.15625 ALT to 8 ALT")
    browser.replace("Amount", "3")
    browser.press("Review")
    story.see("deposit-review", "Still missing\n5 ALT")
    sign(browser, "Deposit added")
    equal(story.get(f"gov/proposals/{number}")["deposit"]["missing"], "5000000")


def meet_errors(story: Story) -> None:
    browser = story.browser
    browser.open(f"{story.net.page}/#/wallet?new")
    browser.run("crypto.getRandomValues = null")
    browser.press("Create a wallet")
    browser.wait(UNEXPECTED, "#notice")
    browser.wait("TypeError: crypto.getRandomValues", "#notice")
    browser.screenshot("unexpected-error")
    # A screen that fails while it is drawn must not stay blank.
    browser.run("(await import('./js/model/session.js')).chain.has = null")
    browser.go("#/try", UNEXPECTED)
    forget_console(story)

    devtools = browser.driver.execute_cdp_cmd
    script = devtools("Page.addScriptToEvaluateOnNewDocument", {"source": OLD_BROWSER})
    browser.open(story.net.page)
    browser.wait("Safari 17", "#notice")
    browser.wait(TOO_OLD, "footer")
    browser.screenshot("old-browser")
    browser.go("#/wallet", TOO_OLD)
    devtools("Page.removeScriptToEvaluateOnNewDocument", script)
    forget_console(story)


def recreate_the_chain(story: Story) -> None:
    browser, net = story.browser, story.net
    browser.leave()
    net.output(f"devnet up --new --validators 1 --ports {net.first_port}")
    browser.open(f"{net.page}/#/try")
    assert "Test wallet" not in browser.run("return switcher.textContent")
    browser.press("Create a test wallet")
    browser.press("Cast your first vote")
    browser.wait("Sample poll", "h1")
    browser.wait("Verified against block", "footer")
    assert "alice" in browser.run(WALLETS)
    browser.check()


CHAPTERS = try_the_chain, share_the_faucet, contribute_to_a_deposit, meet_errors
