"""A hundred members at one address load the app and vote within a minute, under default limits.

This script records one visit in a real browser, and room.mjs replays it for every member.
"""

import base64
import json
import pathlib
import subprocess
from typing import Any

from community import Story
from harness.browser import Browser
from harness.devnet import Devnet
from harness.expect import wait_for
from harness.steps import step
from story import visit

# Requests that were in flight together form a wave.
Waves = list[list[dict[str, str]]]

# A browser opens six connections to a host, and the event stream takes one.
WAVE_SIZE_MAX = 5
# The test drives the app's clock and refresh timer, so a slow machine records the same requests.
MANUAL_CLOCK = """
window.clock = { now: Date.now(), tick: null, height: 0 };
Date.now = () => clock.now;
const realTimeout = setTimeout;
window.setTimeout = (run, ms) => (ms === 2000 ? (clock.tick = run) : realTimeout(run, ms));
window.EventSource = class extends EventSource {
  constructor(url) {
    super(url);
    this.addEventListener('block', ({ data }) => { clock.height = JSON.parse(data).height; });
  }
};
"""
TICK = "const { tick } = clock; clock.tick = null; clock.now += arguments[0]; tick();"


class Recorder:
    def __init__(self, browser: Browser, story: Story) -> None:
        self.browser, self.story = browser, story

    def take(self) -> Waves:
        """Returns the requests since the last call."""
        wait_for("The app is still loading", lambda: self.browser.run("return !!clock.tick"))
        waves: Waves = []
        in_flight: set[str] = set()
        for entry in self.browser.driver.get_log("performance"):
            message = json.loads(entry["message"])["message"]
            event, details = message["method"], message["params"]
            if event == "Network.loadingFinished" and details["requestId"] in in_flight:
                in_flight.clear()
            if event != "Network.requestWillBeSent":
                continue
            if len(in_flight) in (0, WAVE_SIZE_MAX):
                in_flight.clear()
                waves.append([])
            in_flight.add(details["requestId"])
            request = details["request"]
            parts = request.get("postDataEntries", [])
            body = b"".join(base64.b64decode(part["bytes"]) for part in parts)
            assert bool(body) == (request["method"] == "POST"), request
            path = request["url"].removeprefix(self.story.net.page)
            waves[-1].append({"path": path, "body": body.hex()})
        return waves

    def refresh(self, elapsed_ms: int) -> Waves:
        height = self.story.get("status")["height"]
        wait_for("No block event", lambda: self.browser.run("return clock.height") > height)
        self.browser.run(TICK, elapsed_ms)
        return self.take()

    def live_screen(self, text: str) -> dict[str, Waves]:
        """Records a load, then a refresh after a ballot, an empty block and cache expiry."""
        self.browser.wait(text)
        self.browser.wait("Verified against block", "footer")
        load = self.take()
        self.story.cli("gov vote 1 no --from validator1 -y")
        return {
            "load": load,
            "gov": self.refresh(5_000),
            "block": self.refresh(0),
            "expired": self.refresh(20_000),
        }


def paths(waves: Waves) -> set[str]:
    return {request["path"].partition("?")[0] for wave in waves for request in wave}


def record(browser: Browser, story: Story) -> dict[str, Any]:
    address = story.restore(story.net.page, "alice")
    # Keeps the key and forgets the verified chain, as on a first visit.
    browser.run("localStorage.removeItem('chain')")
    browser.leave()
    browser.check()
    browser.driver.execute_cdp_cmd(
        "Page.addScriptToEvaluateOnNewDocument", {"source": MANUAL_CLOCK}
    )
    recorder = Recorder(browser, story)
    browser.driver.get(story.net.page)
    home = recorder.live_screen("1 vote to cast")
    browser.press("Vote")
    proposal = recorder.live_screen("Your voting power")
    assert "/v1/gov/proposals/1" in paths(proposal["gov"]), proposal
    assert paths(proposal["block"]) <= {"/v1/status"}, proposal
    browser.press("Yes")
    browser.wait("Signing account")
    review = {"load": recorder.take()}
    browser.press("Sign and send")
    browser.wait("Vote recorded")
    receipt = {"load": recorder.take()}
    browser.press("See the proposal")
    browser.wait("You voted")
    results = proposal | {"load": recorder.take()}
    browser.leave()
    browser.check()
    return {"address": address, "screens": [home, proposal, review, receipt, results]}


def check_ballot_cache(browser: Browser, story: Story) -> None:
    """Another ballot updates the tally, but does not reload a hundred proven ballots at once."""
    recorder = Recorder(browser, story)
    browser.driver.get(f"{story.net.page}/#/proposals/1")
    refreshed = paths(recorder.live_screen("You voted")["gov"])
    assert "/v1/gov/proposals/1" in refreshed, refreshed
    assert "/v1/gov/proposals/1/votes" not in refreshed, refreshed
    assert "/v1/gov/proposals/1/votes" in paths(recorder.refresh(60_000))


def run_members(net: Devnet, command: str, argument: object) -> None:
    script = pathlib.Path(__file__).with_suffix(".mjs")
    subprocess.run(
        ["node", "--no-warnings", script, command, net.node],
        input=json.dumps(argument).encode(),
        check=True,
        timeout=300,
    )


def main() -> None:
    settings = "staking.unbonding=1d", "gov.textPeriod=1h"
    with visit(*settings, rules="dev", is_cached=False) as (browser, net):
        story = Story(browser, net)
        step("a hundred members stake")
        story.cli("stake delegate validator1 10alt --from alice -y")
        run_members(net, "stake", story.cli("keys export alice -q"))
        body = "Repair the roof before the winter. " * 60
        net.output(
            "gov", "propose", "text", "--title", "Roof", "--body", body, "--from", "bob", "-y"
        )
        step("record one visit")
        recording = record(browser, story)
        step("replay it for everyone")
        run_members(net, "replay", recording)
        step("refresh a proposal with a hundred ballots")
        check_ballot_cache(browser, story)
    step("done")


if __name__ == "__main__":
    main()
