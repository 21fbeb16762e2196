"""A real Prometheus with the shipped alert rules, and machine faults for single nodes."""

import json
import re
import subprocess
from contextlib import contextmanager
from urllib.parse import urlencode

from harness.api import fetch
from harness.binary import require
from harness.expect import equal, wait_for
from harness.ports import new_host

SPEEDUP = 30
# Longer than a scaled `for: 5m`, and than three short epochs.
QUIET_SECONDS = 12

# Preloaded into a node. A fault lasts while a file with its name exists in $FAULTS.
FAULTS = r"""
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <netinet/in.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static int active(const char *fault) {
    char path[1024];
    snprintf(path, sizeof path, "%s/%s", getenv("FAULTS"), fault);
    int saved = errno, found = access(path, F_OK) == 0;
    errno = saved;
    return found;
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    int result = syscall(SYS_clock_gettime, clock, time);
    if (clock == CLOCK_REALTIME && active("slow-clock")) time->tv_sec -= 8;
    if (clock == CLOCK_REALTIME && active("fast-clock")) time->tv_sec += 8;
    if (clock == CLOCK_REALTIME && active("next-hour")) time->tv_sec += 3600;
    if (clock == CLOCK_REALTIME && active("next-year")) time->tv_sec += 365 * 86400;
    return result;
}

int statvfs(const char *path, struct statvfs *disk) {
    int result = ((typeof(&statvfs))dlsym(RTLD_NEXT, "statvfs"))(path, disk);
    if (result == 0 && active("full-disk")) disk->f_bavail = 1000;
    return result;
}

int fdatasync(int file) {
    char link[32], path[1024] = "";
    snprintf(link, sizeof link, "/proc/self/fd/%d", file);
    readlink(link, path, sizeof path - 1);
    if (strstr(path, "signed-votes") && active("slow-votes")) usleep(60000);
    return syscall(SYS_fdatasync, file);
}

// Kills the process before its Nth rename or unlink, where N is $KILL_AT.
static void step(const char *path) {
    static int count;
    if (strstr(path, "althing-copy-")) return;  // A temporary copy of the database.
    if (getenv("KILL_AT") && ++count == atoi(getenv("KILL_AT"))) raise(SIGKILL);
}

int rename(const char *from, const char *to) {
    step(from);
    return ((typeof(&rename))dlsym(RTLD_NEXT, "rename"))(from, to);
}

int unlink(const char *path) {
    step(path);
    return ((typeof(&unlink))dlsym(RTLD_NEXT, "unlink"))(path);
}

int connect(int socket, const struct sockaddr *address, socklen_t length) {
    char fault[32];
    int port = ntohs(((const struct sockaddr_in *)address)->sin_port);
    snprintf(fault, sizeof fault, "block-127.0.0.1:%d", port);
    if (!active(fault)) return syscall(SYS_connect, socket, address, length);
    errno = ECONNREFUSED;
    return -1;
}
"""


class Machine:
    """Gives a node its own clock, disk and outbound firewall from its next start."""

    def __init__(self, node):
        self.directory = node.cluster.directory / f"{node.name}-faults"
        self.directory.mkdir()
        library = self.directory / "faults.so"
        command = ["cc", "-shared", "-fPIC", "-x", "c", "-o", library, "-"]
        subprocess.run(command, input=FAULTS, text=True, check=True)
        node.env |= {"LD_PRELOAD": str(library), "FAULTS": str(self.directory)}

    @contextmanager
    def fault(self, *names):
        for name in names:
            (self.directory / name).touch()
        yield
        for name in names:
            (self.directory / name).unlink()


def scale_durations(rules):
    def scale(match):
        seconds = int(match[2]) * {"s": 1, "m": 60, "h": 3600}[match[3]]
        return f"{match[1]}{seconds * 1000 // SPEEDUP}ms"

    return re.sub(r"(for: |\[)(\d+)([smh])\b", scale, rules)


class Prometheus:
    """Scrapes every node's API, or the addresses in `targets`, once per second."""

    def __init__(self, cluster, targets=None):
        require("prometheus")
        self.targets = targets or {node: node.host for node in cluster.nodes}
        self.host = new_host()
        static = [{"targets": list(self.targets.values())}]
        config = {
            "global": {"scrape_interval": "1s", "evaluation_interval": "1s"},
            "rule_files": ["alerts.yml"],
            "scrape_configs": [{"job_name": "althing", "static_configs": static}],
        }
        rules = scale_durations(cluster.output("node alerts"))
        (cluster.directory / "alerts.yml").write_text(rules)
        (cluster.directory / "prometheus.yml").write_text(json.dumps(config))
        flags = ["--config.file=prometheus.yml", "--storage.tsdb.path=prometheus"]
        cluster.spawn("prometheus", ["prometheus", *flags, f"--web.listen-address={self.host}"])
        wait_for("Prometheus", lambda: fetch(f"http://{self.host}/-/ready")[0] == 200)

    def get(self, path, **parameters):
        status, body = fetch(f"http://{self.host}/api/v1/{path}?{urlencode(parameters)}")
        assert status == 200, body
        return json.loads(body)["data"]

    def query(self, expression):
        return [series["metric"] for series in self.get("query", query=expression)["result"]]

    def firing(self, node, name):
        wanted = {"instance": self.targets[node], "alertname": name}
        return [
            alert
            for alert in self.get("alerts")["alerts"]
            if alert["state"] == "firing" and alert["labels"].items() >= wanted.items()
        ]

    def wait_alert(self, node, name, **labels):
        def matching():
            return [a for a in self.firing(node, name) if a["labels"].items() >= labels.items()]

        (alert,) = wait_for(f"{name} {labels} on {node.name}", matching)
        for text in alert["annotations"].values():
            assert not re.search("<error|<no value>|  ", text), alert
        return alert

    def wait_quiet(self):
        """Waits for a period with all nodes up, no health problem and no alert."""
        period = f"[{QUIET_SECONDS}s]"
        # These two measure the test machine's disk, which other processes share.
        alerts = 'alertname!~"AlthingSlowDisk|AlthingDiskFillsUp"'
        noise = (
            f'ALERTS{{{alerts}}} or last_over_time(ALERTS{{{alerts},alertstate="firing"}}{period})'
            f" or max_over_time(althing_health_problem{period}) > 0"
        )
        scraped = f"althing_health_voting and althing_health_voting offset {QUIET_SECONDS}s"
        try:
            wait_for(
                "a quiet period",
                lambda: len(self.query(scraped)) == len(self.targets) and not self.query(noise),
            )
        except AssertionError as error:
            error.add_note(str(self.query(noise)))
            raise
        (group,) = self.get("rules")["groups"]
        equal([rule for rule in group["rules"] if rule["health"] != "ok"], [])
