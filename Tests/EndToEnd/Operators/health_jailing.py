"""Every downtime jailing follows a failing /healthz and a critical alert, early enough to act.

Healthy validators raise no critical alert. $ALTHING_TEST_SEEDS, such as "7 8", replaces the seeds
of the trials `jailing_SEED`. The seed modulo the number of faults selects the fault.
"""

import os
import random
import signal
import time

from harness.api import fetch
from harness.expect import equal
from health_harness import Prometheus
from latency import SlowLink
from signer_harness import Signer
from trials import trial

# The least lead, in epochs: five minutes on a busy mainnet.
LEAD_MIN = 1 / 6
# An epoch lasts a minute, so it is shortened as much as the alert rules are.
BUSY = {
    "consensus.blockInterval": "250ms",
    "consensus.idleInterval": "250ms",
    "consensus.epochLength": 240,
}
# A slow signer has time for every vote, but not for a proposal.
IDLE = {
    "consensus.blockInterval": "100ms",
    "consensus.idleInterval": "1500ms",
    "consensus.leaderTimeoutExtra": "200ms",
    "consensus.epochLength": 72,
}
SLOW_SECONDS = 0.3


class Site:
    """A validator with a remote signer, monitored during the first epoch."""

    def __init__(self, cluster, parameters):
        *self.others, self.node = cluster.found(parameters=parameters)
        self.observer, self.epoch = self.others[0], parameters["consensus.epochLength"]
        self.signer = Signer.migrate(self.node)
        self.link = SlowLink(self.node, self.signer)
        self.prometheus = Prometheus(cluster)
        self.warnings = {}  # "/healthz" or a critical alert -> the height of its first report.
        cluster.start()
        self.node.wait("a healthy start", lambda: self.is_healthy() and not self.alerts())

    def alerts(self):
        return self.prometheus.query('ALERTS{severity="critical",alertstate="firing"}')

    def is_healthy(self):
        # The API closes briefly when the node loses or regains its signer.
        node = self.node
        return node.running and node.wait("a probe", lambda: fetch(f"{node.api}/healthz"))[0] == 200

    def sample(self):
        alerts = self.alerts()
        equal([alert for alert in alerts if alert["instance"] != self.node.host], [])
        names = [alert["alertname"] for alert in alerts]
        names += [] if self.is_healthy() else ["/healthz"]
        height = self.observer.height()
        if height < self.epoch:
            self.warnings = dict.fromkeys(names, height) | self.warnings
        return height

    def observe(self, epochs, until=None):
        """Returns whether the first epoch continues."""
        end = min(self.observer.height() + epochs * self.epoch, self.epoch)
        while (height := self.sample()) < end and until not in self.warnings:
            time.sleep(0.3)
            self.observer.wait_height(height + 1)
        return height < self.epoch

    def is_jailed(self):
        self.observe(1)
        self.observer.wait_height(self.epoch + 1)
        return bool(self.observer.validator(self.node.name)["jail"])


def slow_signer(site, _):
    site.link.seconds = SLOW_SECONDS
    site.observe(1, until="AlthingJailNear")
    uptime = site.node.validator()["uptime"]
    assert 2 * uptime["done"] > uptime["expected"], f"it should only miss turns: {uptime}"
    site.prometheus.wait_alert(site.node, "AlthingSignerSlow")


def intermittent_signer(site, generator):
    while site.observe(generator.uniform(0.01, 0.03)):
        site.signer.process.send_signal(signal.SIGSTOP)
        site.observe(generator.uniform(0.1, 0.2))
        site.signer.process.send_signal(signal.SIGCONT)


def wrong_signer(site, _):
    other = Signer(site.node.cluster, name="other")
    site.node.stop()
    other.allow(site.node)
    other.start()
    site.node.start().wait_problem("key_missing")


def stopped_node(site, _):
    site.node.kill()


FAULTS = [stopped_node, slow_signer, intermittent_signer, wrong_signer]


def jailing(cluster, seed):
    generator, fault = random.Random(seed), FAULTS[seed % len(FAULTS)]
    site = Site(cluster, IDLE if fault is slow_signer else BUSY)
    with site.link:
        site.observe(generator.uniform(0.02, 0.15))
        equal(site.warnings, {})
        fault(site, generator)
        assert site.is_jailed(), f"{fault.__name__} was too mild to test anything"
    leads = {name: site.epoch - height for name, height in site.warnings.items()}
    print(f"{fault.__name__}: leads in blocks, of {site.epoch} per epoch: {leads}", flush=True)
    assert leads.pop("/healthz", 0) >= LEAD_MIN * site.epoch
    assert max(leads.values(), default=0) >= LEAD_MIN * site.epoch
    if site.node.running:
        assert leads.get("AlthingJailNear", 0) >= LEAD_MIN * site.epoch
    equal([node.name for node in site.others if node.validator()["jail"]], [])
    cluster.assert_safe()


@trial
def repair_prevents_jail(cluster):
    """The operator ignores every alert except the forecast, and then needs a tenth of an epoch."""
    site = Site(cluster, BUSY)
    with site.link:
        site.signer.kill()
        assert site.observe(1, until="AlthingJailNear")
        site.observe(0.1)
        site.signer.start()
        assert not site.is_jailed()
        site.node.wait("the end of all alerts", lambda: site.is_healthy() and not site.alerts())


for seed in map(int, os.environ.get("ALTHING_TEST_SEEDS", "1 2 3 4").split()):
    trial(lambda cluster, seed=seed: jailing(cluster, seed), name=f"jailing_{seed}")
