"""Board members' actions by touch. Each phone is a browser of its own."""

from community import Community
from harness.browser import Browser
from web import see, visit

TAPS_MAX = 3
RECORD_INPUT = """
window.inputs = [];
for (const type of ['pointerdown', 'keydown']) {
  addEventListener(type, (event) => inputs.push(event.pointerType ?? 'key'), true);
}
"""


def set_up(net: Community, seed: str) -> Browser:
    with visit(net, "wallet", device=net.devices.enter_context(Browser())) as phone:
        phone.tap("Restore a wallet")
        phone.fill("Recovery phrase", seed)
        phone.tap("Restore")
        see(phone, "Your wallet is ready")
        return phone


def add_account(net: Community, phone: Browser, name: str) -> None:
    with visit(net, f"keys/use?account={net.address(name)}", device=phone):
        phone.fill("Name", name)
        phone.tap("Add account")
        see(phone, "Your wallet")


def stand(net: Community, phone: Browser, profile: dict[str, str]) -> None:
    with visit(net, "", device=phone):
        phone.tap("Stand")
        for label, text in profile.items():
            phone.fill(label, text)
        phone.tap("Review candidacy")
        phone.tap("Sign and send")
        see(phone, "You are a candidate")


def claim_deposit(net: Community, phone: Browser) -> None:
    with visit(net, "", device=phone):
        phone.tap("Claim")
        phone.tap("Sign and send")
        see(phone, "Claimed")


def approve(net: Community, phone: Browser, review: list[str], result: str) -> None:
    finish_task(net, phone, "Motion to approve", review, "Approve", result)


def execute(net: Community, phone: Browser, review: list[str]) -> None:
    finish_task(net, phone, "Motion to execute", review, "Execute", "Motion executed")


def finish_task(
    net: Community, phone: Browser, task: str, review: list[str], button: str, result: str
) -> None:
    """Starts at Home, without a link or the motion's number. The page counts the taps."""
    with visit(net, "", device=phone):
        phone.run(RECORD_INPUT)
        see(phone, task)
        phone.tap("Review")
        see(phone, *review)
        phone.wait("Verified against block", "footer")
        phone.tap(button)
        see(phone, result)
        inputs = phone.run("return inputs")
        assert set(inputs) == {"touch"} and len(inputs) <= TAPS_MAX, inputs


def fail_to_approve(net: Community, phone: Browser, motion: int) -> None:
    with visit(net, f"motions/{motion}", device=phone):
        see(phone, "key was replaced", "Request signatures")
        assert "Approve" not in phone.text("main form"), phone.text()
