"""Compares readings with the sheets' meanings, and reports refusals by cause."""

import re
from collections import Counter, defaultdict

from dialects import Sheet
from readers import Readers, Reading
from tables import Payment, Table

EXAMPLES_MAX = 12
ORDINARY = "ordinary"


def examine(readers: Readers, sheets: list[Sheet], count_for_cli: int) -> None:
    web_app, cli, genesis = map(Verdicts, ("web app", "CLI", "genesis"))
    for index, (sheet, reading) in enumerate(zip(sheets, readers.web_app(sheets), strict=True)):
        table, cause = sheet.table, cause_of(sheet.table)
        meaning = None if table.defect else table.meaning
        web_app.judge(sheet, reading, meaning, cause)
        if index >= count_for_cli:
            continue
        if meaning and not table.is_payroll:
            meaning = [payment._replace(recipient="") for payment in meaning]
        cli.judge(sheet, own := readers.cli(sheet), meaning, cause)
        cli.compare(sheet, own, reading)
        if table.is_payroll:
            genesis.judge(sheet, readers.genesis(sheet), *as_allocations(table))
    for verdicts in (web_app, cli, genesis):
        verdicts.report(by_cause=verdicts is web_app)
    assert not (web_app.failures or cli.failures or genesis.failures), "see FAILED above"


def as_allocations(table: Table) -> tuple[list[Payment] | None, str]:
    """The meaning and cause for a genesis, which has one asset but supports vesting."""
    if table.defect == "not UTF-8":
        return None, cause_of(table)
    if any(payment.asset != "alt" for payment in table.meaning):
        return None, "invalid: another asset"
    if table.erased:
        allocations = [
            payment._replace(recipient="") if payment.recipient == table.erased else payment
            for payment in table.meaning
        ]
        return sorted(allocations), "unusual: a row to invite"
    if table.defect and not table.vesting:
        return None, cause_of(table)
    allocations = [
        payment._replace(asset="vesting") if payment.recipient in table.vesting else payment
        for payment in sorted(table.meaning)
    ]
    return allocations, "unusual: vesting column" if table.vesting else cause_of(table)


def cause_of(table: Table) -> str:
    if table.defect:
        return f"invalid: {table.defect}"
    if len(table.quirks) > 1:
        return "unusual: several causes"
    return f"unusual: {min(table.quirks)}" if table.quirks else ORDINARY


class Verdicts:
    """The results of one reader."""

    def __init__(self, reader: str) -> None:
        self.reader = reader
        self.sheets: Counter[str] = Counter()
        self.refused: Counter[str] = Counter()
        self.failures: dict[tuple[str, str], list[tuple[Sheet, str]]] = defaultdict(list)

    def judge(
        self, sheet: Sheet, reading: Reading, meaning: list[Payment] | None, cause: str
    ) -> None:
        """`meaning` is None if the reader must refuse the sheet."""
        self.sheets[cause] += 1
        if reading.crash is not None:
            self.fail("crashed", cause, sheet, reading.crash)
        elif reading.refusal is not None:
            self.refused[cause] += 1
            if cause == ORDINARY:
                self.fail("refused", f"{cause}: {gist(reading.refusal)}", sheet, reading.refusal)
        elif reading.payments != meaning:
            detail = f"read {brief(reading.payments)}\nmeant {brief(meaning)}"
            self.fail("misread", cause, sheet, detail)

    def compare(self, sheet: Sheet, own: Reading, other: Reading) -> None:
        """Readers that both accept a sheet agree through its meaning."""
        if (own.refusal is None) != (other.refusal is None):
            refuser = "only this reader" if own.refusal else "only the web app"
            refusal = own.refusal or other.refusal or ""
            self.fail("disagreed", f"{refuser} refuses: {gist(refusal)}", sheet, refusal)

    def fail(self, kind: str, cause: str, sheet: Sheet, detail: str) -> None:
        self.failures[kind, cause].append((sheet, detail))

    def report(self, by_cause: bool = False) -> None:
        groups = []
        for group in (ORDINARY, "unusual", "invalid"):
            causes = [cause for cause in self.sheets if cause.startswith(group)]
            groups.append(f"{self.share(causes)} {group}")
        print(f"{self.reader}: refused {self.share(list(self.sheets))}: {', '.join(groups)}")
        for cause in sorted(self.sheets) if by_cause else []:
            print(f"  {cause:58}{self.share([cause]):>24}")
        for (kind, cause), cases in sorted(self.failures.items()):
            print(f"  FAILED: {kind} {len(cases)} ({cause})")
        for (kind, cause), cases in sorted(self.failures.items())[:EXAMPLES_MAX]:
            sheet, detail = min(cases, key=lambda case: len(case[0].content))
            print(f"\n{kind} {sheet.name} ({cause}), decimal mark {sheet.decimal_mark!r}:")
            print(f"{sheet.content.decode(sheet.encoding)!r}\n{detail.strip()}")

    def share(self, causes: list[str]) -> str:
        refused = sum(self.refused[cause] for cause in causes)
        total = sum(self.sheets[cause] for cause in causes)
        return f"{refused} of {total} ({refused / max(total, 1):.0%})"


def gist(refusal: str) -> str:
    """The first problem without its particulars, so that each rule gets its own example."""
    problem = re.sub(r"error\[.*:\n", "", refusal).partition("\n")[0]
    return re.sub(r"line \d+:?|“.*?”|`.*?`", "", problem).strip()[:60]


def brief(payments: list[Payment] | None) -> str:
    if payments is None:
        return "nothing valid"
    return ", ".join(f"{who[:12]} {amount} {asset}" for who, asset, amount in payments)
