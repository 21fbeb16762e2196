"""Verifies the books from the first genesis on, across every restart."""

from harness.dao import PRUNED, books
from harness.expect import equal


def check(net, allocations):
    block = net.archive.get("blocks/latest")
    height, period = block["height"], {"untilMs": block["timeMs"] + 1}
    balances = books.state_balances(net, height)
    (supply,) = net.archive.get(f"supply?at={height}")["items"]
    equal(balances.total(), int(supply["supply"]))

    net.wait_height(height + 1)  # The period must not end between two pages.
    for key in sorted({*allocations, *balances}):
        found = books.statement(net, key[0], **period)
        equal((key, found["missing"], found["opening"]["height"]), (key, [], 0))
        assert "unrecorded" not in {item["kind"] for item in found["items"]}, key
        equal((key, allocations.get(key, 0) + books.total(found["items"])), (key, balances[key]))

    net.pruned.wait_pruned()
    for account in books.TREASURY, books.CONSOLIDATED:
        expected = books.statement(net, account, **period)
        equal(books.statement(net, account, PRUNED, **period), expected)
    books.export(net, "treasury", PRUNED)
    for node in net.running():
        node.output("db check")
