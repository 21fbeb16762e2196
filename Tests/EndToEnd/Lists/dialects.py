"""Writes a table as spreadsheets, scripts and people do."""

import random
import re
from dataclasses import dataclass
from decimal import Decimal

import tables
from tables import Cell, Number, Table
from vocabulary import COMMENTS

ALIGNED = " "
AMBIGUOUS = re.compile(r"(?<![\d.,'’\xa0\u202f ])[1-9]\d{0,2}[.,]\d{3}(?![\d.,Ee])")
GROUPING = {
    ".": ["", "", "", ",", ",", "'", "’", " "],
    ",": ["", "", ".", ".", " ", "\xa0", "\u202f"],
}


@dataclass
class Sheet:
    name: str
    table: Table
    content: bytes
    encoding: str
    decimal_mark: str | None  # As the user states it, if at all.


def generate(seed: str) -> Sheet:
    source = random.Random(seed)
    return Writer(source, tables.generate(source)).write(seed)


def decimal_places(value: Decimal) -> int:
    return len(f"{value:f}".partition(".")[2].rstrip("0"))


def is_ambiguous(amounts: list[str]) -> bool:
    """Whether an amount such as 1.250 lacks another amount that shows the decimal mark."""
    marked = [text for text in amounts if re.search(r"[.,]", text)]
    plain = [text for text in marked if not re.search(r"\d[Ee]", text)]
    return bool(plain) and all(AMBIGUOUS.search(text) for text in plain)


def has_digits_after_amount(table: Table, rows: list[list[str]]) -> bool:
    """Then `12,50` could be one amount or two cells."""
    if "amount" not in table.columns:
        return False
    at = table.columns.index("amount")
    return any(
        re.fullmatch(r"\d+,\d+", ",".join(row[at : at + 2])) for row in rows if row[at + 1 :]
    )


class Writer:
    def __init__(self, source: random.Random, table: Table) -> None:
        self.random, self.pick, self.table = source, source.choice, table
        separators = [","] * 16 + [";"] * 10 + ["\t"] * 8 + [ALIGNED, "|"]
        if not table.has_header:
            separators += [ALIGNED] * 8 + ["="] * 20 * (table.columns == ["address", "amount"])
        self.separator = self.pick(separators)
        self.mark = self.pick(".,,," if self.separator == ";" else "...,")
        self.grouping = self.pick(GROUPING[self.mark])
        self.places = self.pick([0, 0, 0, 2, 2, 3, 6])
        self.is_scientific = self.chance(0.05)
        self.quoting = self.pick(["minimal"] * 7 + ["all", "text", "none"])
        if self.separator in (ALIGNED, "="):
            self.quoting = "none"
        self.encoding = self.pick(["utf-8"] * 20 + ["utf-8-sig"] * 10 + ["cp1252", "utf-16"])
        self.amounts: list[str] = []

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    def write(self, name: str) -> Sheet:
        quirks = self.table.quirks
        rows = [[self.text(cell) for cell in row] for row in self.table.rows]
        stated = self.mark if self.chance(0.5 if is_ambiguous(self.amounts) else 0.05) else None
        if is_ambiguous(self.amounts) and not stated:
            quirks.add("ambiguous decimal mark")
        lines = self.aligned(rows) if self.separator == ALIGNED else self.delimited(rows)
        if self.chance(0.06 if self.table.has_header else 0.3):
            lines.insert(0, self.pick(COMMENTS))
            if self.chance(0.4):
                lines.insert(self.random.randint(0, len(lines)), self.pick(COMMENTS))
        elif self.separator in ",;" and self.table.has_header and self.chance(0.03):
            lines.insert(0, f"sep={self.separator}")
        newline = self.pick(["\n"] * 5 + ["\r\n"] * 5 + ["\r"])
        text = newline.join(lines) + newline * self.pick([0, 1, 1, 1, 3])
        if self.encoding == "cp1252" and text.encode("cp1252", "ignore").isascii():
            self.encoding = "utf-8"
        if not self.encoding.startswith("utf-8"):
            self.table.defect = "not UTF-8"
        return Sheet(name, self.table, text.encode(self.encoding, "replace"), self.encoding, stated)

    def text(self, cell: Cell) -> str:
        if not isinstance(cell, Number):
            return cell
        if self.is_scientific:
            digits = self.scientific(cell.value)
        else:
            digits = f"{cell.value:,.{max(self.places, decimal_places(cell.value))}f}"
        digits = digits.translate({ord(","): self.grouping, ord("."): self.mark})
        if not cell.is_total:
            self.amounts.append(digits)
        return cell.prefix + digits + cell.suffix

    def scientific(self, value: Decimal) -> str:
        mantissa, _, exponent = f"{value.normalize():E}".partition("E")
        if int(exponent) > decimal_places(Decimal(mantissa)):
            self.table.quirks.add("scientific notation that may be rounded")
        return f"{mantissa}{self.pick('Ee')}{int(exponent):+03}"

    def aligned(self, rows: list[list[str]]) -> list[str]:
        if any(not cell or re.search(r'[\s"]', cell) for row in rows if any(row) for cell in row):
            self.table.quirks.add("aligned cells that are empty or have spaces")
        rows = [[cell.replace("\n", " ") for cell in row] for row in rows]
        widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
        gap, justify = " " * self.pick([1, 2, 4]), self.pick([str.ljust, str.ljust, str.rjust])
        return [gap.join(map(justify, row, widths)).rstrip() for row in rows]

    def delimited(self, rows: list[list[str]]) -> list[str]:
        table, separator = self.table, self.separator
        if separator == "|":
            table.quirks.add("separated by bars")
        if separator == "," and has_digits_after_amount(table, rows):
            table.quirks.add("digits after an amount and a comma")
        rows = [
            [self.quote(text, cell) for text, cell in zip(row, cells, strict=True)]
            for row, cells in zip(rows, table.rows, strict=True)
        ]
        if self.quoting == "none" or self.chance(0.1):
            self.add_stray_quotes(rows)
        # Shifted into a numeric column of a short row, a cell would leave no trace of the mistake.
        may_hide_shift = "missing quotes" in table.quirks and {"hours", "fiat"} & {*table.columns}
        if self.chance(0.2) and not may_hide_shift:
            for row in rows:
                while row and not row[-1]:
                    row.pop()
        elif separator != "=" and self.chance(0.1):
            margin = [""] * (table.has_header and self.chance(0.4))
            padding = [""] * self.pick([1, 3])
            rows = [margin + row + padding for row in rows]
        if separator != "\t" and self.chance(0.08):
            separator = " = " if separator == "=" else f"{separator} "
        return [separator.join(row) if any(row) or "=" not in separator else "" for row in rows]

    def quote(self, text: str, cell: Cell) -> str:
        is_needed = any(character in text for character in (self.separator, '"', "\n"))
        if self.quoting == "none":
            if is_needed:
                self.table.quirks.add("missing quotes")
            return text
        is_text = bool(text) and not isinstance(cell, Number)
        if is_needed or self.quoting == "all" or (self.quoting == "text" and is_text):
            return '"' + text.replace('"', '""') + '"'
        return text

    def add_stray_quotes(self, rows: list[list[str]]) -> None:
        """Ditto marks, or an opening quote that a later inch mark seems to close."""
        if "note" not in self.table.columns:
            return
        people = [
            row
            for row, cells in zip(rows, self.table.rows, strict=True)
            if any("@" in str(cell) or "alth1" in str(cell) for cell in cells)
        ]
        notes = self.pick([['"', '"'], ['"urgent', 'screen 27"'], ['"as agreed']])
        for index, note in zip(
            sorted(self.random.sample(range(len(people)), min(len(notes), len(people)))),
            notes,
            strict=False,
        ):
            people[index][self.table.columns.index("note")] = note
            self.table.quirks.add("stray quotes")
