"""Sheets that LibreOffice exports, and our own exports as LibreOffice reads them."""

import csv
import io
import itertools
import random
import re
from decimal import Decimal

import tables
from dialects import Sheet, has_digits_after_amount, is_ambiguous
from harness import api
from harness.devnet import Devnet
from harness.expect import equal
from harness.proxy import Request, serve
from harness.steps import step
from libreoffice import Calc, workbook
from readers import MARK_NAMES, Readers, web_app
from verdicts import examine

DECIMAL_MARKS = {"en-US": ".", "de-DE": ",", "fr-FR": ",", "de-CH": "."}
SEPARATORS = ",;\t"
SHEETS_PER_EXPORT = 25

AMOUNTS = ["1.125", "12.5", "1000.125", "999.999", "5000", "0.125", "1.12", "3.000001", "31.12"]
FORMULAS = ["=2+2", "x;=2+2;y", "x,=2+2,y", "x\t=2+2\ty", 'x";=2+2;"', 'x;"=2+2";y', "x\n=2+2"]
FORMULAS += ["+2+2", "@SUM(2)"]
GUESTS = 70  # More than one transaction holds.


def play_all(net: Devnet, readers: Readers, seed: str) -> None:
    calcs = [Calc(net.directory, *settings) for settings in DECIMAL_MARKS.items()]
    step("sheets exported as shown")
    sheets = [sheet for calc in calcs for sheet in exported_sheets(calc, seed)]
    examine(readers, sheets, len(sheets))
    statements = export_statements(net)
    rows = [["name", "note"], *(["Ada", formula] for formula in FORMULAS)]
    exports = [*(file for file, _ in statements), web_app("links", rows).encode()]
    for calc in calcs:
        step(f"statements and links in {calc.locale}")
        check_amounts(calc, statements)
        check_formulas(calc, [*exports, resume_invitations(net, calc)])


def exported_sheets(calc: Calc, seed: str) -> list[Sheet]:
    sheets = []
    for separator in SEPARATORS:
        source = random.Random(name := f"{seed}.{calc.locale}.{ord(separator)}")
        generated = [tables.generate(source) for _ in range(SHEETS_PER_EXPORT)]
        styles = [(source.choice([0, 0, 2, 3]), source.random() < 0.6) for _ in generated]
        books = [workbook(table, *style) for table, style in zip(generated, styles, strict=True)]
        for table, content in zip(generated, calc.export(books, separator), strict=True):
            rows = rows_of(content.decode(), separator)
            amounts = [
                text
                for cells, row in zip(table.rows, rows, strict=False)
                for cell, text in zip(cells, row, strict=False)
                if isinstance(cell, tables.Number) and not cell.is_total
            ]
            stated = calc.decimal_mark if source.random() < 0.3 else None
            if is_ambiguous(amounts) and not stated:
                table.quirks.add("ambiguous decimal mark")
            if separator == "," and has_digits_after_amount(table, rows):
                table.quirks.add("digits after an amount and a comma")
            sheets.append(Sheet(f"{name}.{len(sheets)}", table, content, "utf-8", stated))
    return sheets


def rows_of(text: str, separator: str) -> list[list[str]]:
    return list(csv.reader(io.StringIO(text.lstrip("\ufeff"), newline=""), delimiter=separator))


def export_statements(net: Devnet) -> list[tuple[bytes, str]]:
    """Returns each file with its decimal mark."""
    payee = net.output("keys new payee --unencrypted -q")
    for amount, memo in zip(AMOUNTS, FORMULAS, strict=True):
        net.run(f"send payee {amount}alt --from bob", f"--memo={memo}")
    net.run("send bob 1.125alt --from payee")
    (statement,) = api.pages(net.node, f"accounts/{payee}/statement")
    parts = [{"statement": statement, "unit": {"symbol": "alt", "decimals": 6}}]
    files = []
    for mark, name in MARK_NAMES.items():
        net.run(f"account history payee --csv {name}.csv --decimal-mark {name}")
        files.append(((net.directory / f"{name}.csv").read_bytes(), mark))
        files.append((web_app("statement", [parts, payee, mark]).encode(), mark))
    return files


def check_amounts(calc: Calc, statements: list[tuple[bytes, str]]) -> None:
    """An amount keeps its value. With the other decimal mark, it may stay text instead."""
    for file, mark in statements:
        separator = "," if mark == "." else ";"
        header, *written = rows_of(file.decode(), separator)
        # The control shows that the regional settings apply.
        (_, *rows), [[control]] = calc.open([file, b"1.125"], separator)
        equal(control.value, {"de-DE": 1125, "fr-FR": None}.get(calc.locale, Decimal("1.125")))
        found = set()
        for (texts, cells), title in itertools.product(
            zip(written, rows, strict=True), ("amount", "stake_change", "balance", "stake")
        ):
            text, cell = texts[header.index(title)], cells[header.index(title)]
            if not text:
                continue
            found.add(value := Decimal(text.replace(mark, ".")))
            if mark == calc.decimal_mark or cell.kind != "string":
                assert cell.value == value, f"{calc.locale} reads {text} as {cell}"
        assert found > {Decimal("-1.125"), *map(Decimal, AMOUNTS)}, found


def check_formulas(calc: Calc, files: list[bytes]) -> None:
    for separators in (",", ";", "\t", ",;\t"):
        [[control]], *imported = calc.open([b"=2+2", *files], separators)
        assert control.formula, control
        for file, rows in zip(files, imported, strict=True):
            assert b"2+2" in file
            formulas = [cell.formula for row in rows for cell in row if cell.formula]
            assert not formulas, f"split at {separators!r}, {file[:60]!r} has {formulas}"


def resume_invitations(net: Devnet, calc: Calc) -> bytes:
    """Interrupts `invite create`, and saves its links again. Returns the original links file."""
    members, links = (net.directory / f"{name}-{calc.locale}.csv" for name in ("members", "links"))
    with members.open("w", newline="") as file:
        writer = csv.writer(file)
        writer.writerow(["no.", "name", "email", "phone", "joined", "amount", "note"])
        for n in range(GUESTS):
            # LibreOffice rewrites the number, the phone and the date.
            email = f"m{n}@{calc.locale}.example.org"
            person = [f"{n:03}", f"Zoë Müller {n}", email, f"+4179555{n:04}"]
            writer.writerow([*person, "2027-03-01", AMOUNTS[n % 2], FORMULAS[n % len(FORMULAS)]])
    create = f"invite create --csv {members} --to {links} --page https://dao.example.org --from bob"
    path = f"accounts/{net.address('bob')}/invitations"
    earlier, submissions = len(net.items(path)), itertools.count()

    def fail_after_one_transaction(request: Request) -> None:
        if request.path.partition("?")[0] != "/v1/txs" or next(submissions) == 0:
            request.relay(net.node)
        else:
            request.reply(403)

    with serve(fail_after_one_transaction) as node:
        assert net.attempt(create, "--node", node).returncode != 0
    equal(len(net.items(path)) - earlier, 64)
    original = links.read_bytes()
    separator = SEPARATORS[list(DECIMAL_MARKS).index(calc.locale) % len(SEPARATORS)]
    links.write_bytes(calc.resave(original, separator))
    assert links.read_bytes() != original
    net.output(create)
    net.attempt(create)
    funded = sorted(net.items(path), key=lambda each: int(each["id"]))[earlier:]
    equal([int(each["amount"]) for each in funded], [1_125_000, 12_500_000] * (GUESTS // 2))
    # The links that may already be in the post are the funded ones.
    (net.directory / "original.csv").write_bytes(original)
    listed = net.output("invite list --from bob --links original.csv")
    equal(len(re.findall(r'"name": ?"', listed)), GUESTS)
    return original
