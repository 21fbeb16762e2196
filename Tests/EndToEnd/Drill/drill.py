"""Takes one DAO through the chosen disasters, in a fixed order."""

import argparse

from chain import Chain
from disasters import DISASTERS
from harness.browser import Browser
from harness.steps import play, step
from members import Members
from proxy import Proxy

parser = argparse.ArgumentParser(prog="Tests/EndToEnd/Drill/check", description=__doc__)
parser.add_argument("names", nargs="*", metavar="DISASTER", help=", ".join(DISASTERS))
names = parser.parse_args().names or DISASTERS
if unknown := set(names) - set(DISASTERS):
    parser.error(f"unknown disaster {min(unknown)}; choose from {', '.join(DISASTERS)}")

with Chain("drill") as net:
    play([net.launch])
    with Proxy(net.node) as page, Browser() as browser:
        dao = Members(net, page.address, browser)
        play([dao.settle_in])
        play([DISASTERS[name] for name in DISASTERS if name in names], net, dao)
step("done")
