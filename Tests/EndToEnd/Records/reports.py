"""The treasurer's report in the API and the CLI."""

import functools
import json

from harness.dao import ALT, DAO, PRUNED, books, report
from harness.expect import equal
from harness.proxy import Request, serve


def compare_a_budget_with_its_spending(net: DAO) -> None:
    (budget,) = report.check(net, net.node)["budgets"]
    equal([int(budget[key]) / ALT for key in report.BUDGET], [0, 300, -123, -197, 0, 0])
    equal(int(budget["otherReceipts"]), 20 * ALT)
    rows = [line.split() for line in net.output("query report -o table").splitlines()]
    assert ["0", "300", "20", "-123", "-197", "0", "Budget", "1:", "Payroll"] in rows, rows
    wage = books.statement(net, budget["account"])["items"][1]
    (carried,) = report.check(net, net.node, since=wage["time"])["budgets"]
    equal((int(carried["opening"]), carried["funding"]), (300 * ALT, "0"))
    equal(carried["otherReceipts"], budget["otherReceipts"])
    equal(net.run("query report --since 2999-01-01")["budgets"], [])


def add_up_pages(net: DAO) -> None:
    pages = []

    def shorten(request: Request) -> None:
        if "/report" in request.path:
            request.path += "&maxEntries=1"
            pages.append(request.path)
        request.relay(net.node)

    with serve(shorten) as node:
        report.check(net, node)
    assert len(pages) > 4, pages
    for query in ("cursor=1", "cursor=0.0.1.0", "cursor=2.1.0.0.0", "maxEntries=0"):
        net.get(f"treasury/report?{query}", status=400)
    net.get("treasury/report?cursor=0.0.999999999.0.0", status=404)


def reject_an_unbalanced_report(net: DAO) -> None:
    def add_a_unit(lines: str, field: str, body: bytes) -> bytes:
        if not body.startswith(b"{"):
            return body
        page = json.loads(body)
        for line in page.get(lines, [])[:1]:
            line[field] = str(int(line[field]) + 1)
        return json.dumps(page).encode()

    for target in (("categories", "amount"), ("months", "income"), ("budgets", "returned")):
        edit = functools.partial(add_a_unit, *target)
        with serve(functools.partial(Request.relay, node=net.node, edit=edit)) as node:
            net.expect_error(f"query report --node {node}", "unbalanced")


def report_from_a_pruned_node(net: DAO) -> None:
    found = report.check(net, net.apis[PRUNED])
    lines = {line["name"]: int(line["amount"]) for line in found["categories"]}
    equal(lines["Proposal 1: Repair the pier"], -400 * ALT)
    assert len(found["months"]) > 2, found
