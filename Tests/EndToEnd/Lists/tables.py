"""Generates tables as people keep them, together with their meaning."""

import random
from dataclasses import dataclass, field, replace
from decimal import Decimal
from typing import NamedTuple

import vocabulary as words
from Clients.addresses import address
from vocabulary import DECIMALS

INVITATION = Decimal(5)  # For members without an amount.


class Payment(NamedTuple):
    recipient: str  # An address, or a guest's e-mail address.
    asset: str
    amount: int  # In base units.


@dataclass(frozen=True)
class Number:
    """A numeric cell. The dialect decides how its digits are written."""

    value: Decimal
    prefix: str = ""
    suffix: str = ""
    is_total: bool = False


Cell = str | Number
Row = dict[str, Cell]


@dataclass
class Table:
    """A payroll, or a member list whose members without an address are invited.

    A reader must refuse a table with a `defect`, and may refuse one with `quirks`. Any other table
    is ordinary, and must be accepted.
    """

    is_payroll: bool
    columns: list[str] = field(default_factory=list)
    has_header: bool = True
    rows: list[list[Cell]] = field(default_factory=list)
    meaning: list[Payment] = field(default_factory=list)
    vesting: set[str] = field(default_factory=set)  # Recipients; only a genesis can honour this.
    erased: str | None = None  # A recipient whose address is missing; a genesis invites them.
    quirks: set[str] = field(default_factory=set)
    defect: str | None = None


def generate(source: random.Random) -> Table:
    return Author(source).write()


class Author:
    def __init__(self, source: random.Random) -> None:
        self.random, self.pick = source, source.choice
        self.table = Table(is_payroll=self.chance(0.65))
        self.table.has_header = self.chance(0.75 if self.table.is_payroll else 0.96)
        self.language = self.pick(["en"] * 10 + ["de", "fr"])
        self.case = self.pick([str, str.capitalize, str.title, str.upper, snake_case, camel_case])
        self.titles: dict[str, str] = {}
        self.headings: list[str] = []
        self.people: list[Row] = []
        self.asset_of: list[str] = []

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    def quirk(self, name: str, probability: float = 1) -> bool:
        if happens := self.chance(probability):
            self.table.quirks.add(name)
        return happens

    def write(self) -> Table:
        table = self.table
        self.choose_assets()
        self.choose_columns()
        for index in range(len(self.asset_of)):
            self.add_person(index)
        if self.chance(0.16):
            table.defect = self.spoil()
        if table.has_header:
            self.add_other_columns()
        body = self.add_other_rows(self.add_totals())
        table.columns = list(self.titles)
        if table.has_header and self.chance(0.25):
            self.headings += self.random.sample(words.HEADINGS[self.language], self.pick([1, 2]))
        elif not table.has_header and self.quirk("title without a header", 0.04):
            self.headings.append(self.pick(words.HEADINGS[self.language]))
        top = [{table.columns[0]: heading} for heading in self.headings]
        top += [{}] * (bool(top) and self.chance(0.6)) + [self.titles] * table.has_header
        table.rows = [[row.get(column, "") for column in table.columns] for row in top + body]
        return table

    def choose_assets(self) -> None:
        count = self.pick([1, 2, 2, 3, 3, 4, 5, 6, 8, 12])
        assets = ["alt"]
        self.asset_place = self.pick(["nowhere"] * 5 + ["column"] * 3 + ["cell", "title"])
        if self.asset_place == "title" and not self.table.has_header:
            self.asset_place = "nowhere"
        if self.table.is_payroll and self.asset_place != "nowhere":
            assets = self.random.sample(list(DECIMALS), self.pick([1, 2, 3]))
        if self.asset_place == "title":
            assets = assets[:1]
        self.asset_of = [self.pick(assets) for _ in range(count)]
        self.symbol = self.pick([str.upper, str.upper, str.lower])
        self.scale = self.pick(["whole", "round", "cents", "mixed", "mixed"])

    def choose_columns(self) -> None:
        table = self.table
        if table.is_payroll:
            columns = ["name"] * self.chance(0.6 if table.has_header else 0.2)
            columns += ["address", "amount"]
        else:
            columns = ["name"] * self.chance(0.9) + ["email"] + ["address"] * self.chance(0.5)
            columns += ["amount"] * (self.asset_place != "nowhere" or self.chance(0.6))
        columns += ["asset"] * (self.asset_place == "column")
        if table.has_header:
            extras = ["team", "date", "phone", "hours"] + ["email"] * table.is_payroll
            for extra in self.random.sample(extras, self.pick([0, 0, 0, 1, 1, 2])):
                columns.insert(self.random.randint(0, len(columns)), extra)
            columns += ["note"] * self.chance(0.45)
            if self.chance(0.15):
                self.random.shuffle(columns)
            if self.quirk("first cell starts with #", 0.015):
                columns.insert(0, "invoice")
            elif self.chance(0.12):
                columns.insert(0, "number")
        elif not table.is_payroll:
            self.quirk("member list without a header")
        elif self.quirk("extra column without a header", 0.12):
            extra = self.pick(["number", "note", "date", "team"])
            columns.insert(0 if extra == "number" else len(columns), extra)
        self.titles = {column: self.title(column) for column in columns}
        if self.asset_place == "title":
            symbol = self.symbol(self.asset_of[0])
            if self.quirk("asset in an unusual title", 0.35):
                self.titles["amount"] = self.pick(words.UNIT_TITLES).format(symbol.upper())
            else:
                self.titles["amount"] += f" ({symbol})"

    def title(self, column: str) -> str:
        if not self.table.has_header:
            return column
        if translations := words.TRANSLATED.get(self.language, {}).get(column):
            self.quirk("German or French")
            return self.pick(translations)
        if column in words.UNUSUAL and self.quirk(f"unusual {column} title", 0.04):
            return self.case(self.pick(words.UNUSUAL[column]))
        return self.case(self.pick(words.USUAL[column]))

    def amount(self, asset: str) -> Decimal:
        scale = self.scale
        if scale == "mixed":
            scale = self.pick(["whole", "round", "cents", "eighths", "fine"])
        whole = self.random.randint(2, self.pick([9, 99, 999, 9999]))
        if scale == "round":
            millions = [1_000_000, 2_500_000] * (asset != "alt")
            return Decimal(self.pick([50, 100, 250, 800, 1000, 1250, 5000, 12_000, *millions]))
        places = min(DECIMALS[asset], {"whole": 0, "cents": 2, "eighths": 3, "fine": 6}[scale])
        if places and self.table.is_payroll and self.chance(0.15):  # Too little for an invitation.
            return Decimal(self.pick(["0.25", "0.5", "0.75"]))
        return whole + Decimal(self.random.randrange(10**places)) / 10**places

    def add_person(self, index: int) -> None:
        table, asset = self.table, self.asset_of[index]
        value, wallet = self.amount(asset), address(self.random.randrange(16) + 16 * index)
        if index and asset not in self.asset_of[:index] and self.chance(0.3):
            wallet = table.meaning[0].recipient
        suffix = f" {self.symbol(asset)}" * (self.asset_place == "cell")
        row: Row = {
            "name": self.pick(words.NAMES),
            "email": f"{self.pick(['ada', 'j.doe', 'kai+dao', 'total', 'Zoe'])}{index}@example.org",
            "address": self.pick([wallet] * 30 + [f"{wallet} ", f"{wallet}\xa0", wallet.upper()]),
            "amount": Number(value, suffix=suffix),
            "asset": self.symbol(asset),
            "note": self.pick(words.NOTES),
            "team": self.pick(words.TEAMS),
            "date": self.pick(words.DATES).format(index + 1),
            "phone": self.pick(["+41 79 555 01 23", "030 5550123", "(202) 555-0123", ""]),
            "number": str(index + 1),
            "hours": str(self.pick([2, 8, 12, 40, 160])),
            "invoice": f"#{1040 + index}",
        }
        if "name" in self.titles and any(row["name"] == other["name"] for other in self.people):
            row["name"] = f"{row['name']} {'I' * index}"
        self.people.append(row)
        recipient = wallet
        if not table.is_payroll:
            if index and "address" in self.titles and self.chance(0.35):
                return
            recipient, row["address"] = row["email"], ""
            if "address" in self.titles and self.quirk("placeholder for an address", 0.03):
                row["address"] = self.pick(words.PLACEHOLDERS)
            if "amount" not in self.titles or (self.asset_place == "nowhere" and self.chance(0.1)):
                value, row["amount"] = INVITATION, ""
            if index and "name" in self.titles and self.quirk("member without e-mail", 0.01):
                recipient = row["email"] = ""
        table.meaning.append(Payment(str(recipient), asset, int(value * 10 ** DECIMALS[asset])))

    def spoil(self) -> str | None:
        """Leaves the table without a valid meaning, and names the defect."""
        table, first = self.table, self.people[0]
        defects = [self.repeat_person]
        if table.is_payroll:
            defects += [self.break_address]
        if isinstance(first["amount"], Number):
            defects += [self.break_amount, self.break_amount]
            if self.asset_place == "nowhere":
                defects += [self.use_other_unit] * 5
        if table.has_header:
            defects += [self.add_vesting] * 2 + [self.add_token_address] * table.is_payroll
        return self.pick(defects)()

    def repeat_person(self) -> str:
        again = self.people[0] | {"date": "2027-03-30", "number": "99"}
        self.people.append(again)
        self.asset_of.append(self.asset_of[0])
        return "person listed twice"

    def break_address(self) -> str:
        row = self.pick(self.people)
        text = str(row["address"]).strip().lower()
        typo = text[:20] + ("q" if text[20] != "q" else "p") + text[21:]
        foreign = "0x" + self.random.randbytes(20).hex()
        shortened = f"{text[:9]}…{text[-4:]}"
        row["address"] = self.pick([typo, text[:-1], shortened, foreign, "", "TBD", "n/a"])
        if not row["address"]:
            self.table.erased = text
        return "invalid address"

    def break_amount(self) -> str:
        row = self.people[0]
        number = row["amount"]
        assert isinstance(number, Number)
        choices: list[tuple[str, Cell]] = [
            ("negative amount", replace(number, prefix="-")),
            ("negative amount", replace(number, prefix="(", suffix=f"{number.suffix})")),
            ("negative amount", replace(number, suffix=f"-{number.suffix}")),
            ("too many decimals", replace(number, value=number.value + Decimal("0.0000001"))),
            (
                "amount is not a number",
                self.pick(["TBD", "?", "#REF!", "###", "100-200", "ca. 50"]),
            ),
            (
                "amount is not a number",
                self.pick(["5k", "2 x 50", "=B2*10", "1/2", "50+10", "1O0"]),
            ),
        ]
        if self.asset_of[0] == "pts-1":  # A narrow column shows 123456789012 like this.
            choices += [("rounded scientific notation", f"1.23457E+11{number.suffix}")] * 6
        defect, row["amount"] = self.pick(choices)
        return defect

    def use_other_unit(self) -> str:
        code = self.pick(words.FIAT_CODES)
        places = ["cell", "column"] + ["title", "title", "scale", "heading"] * self.table.has_header
        match self.pick(places):
            case "cell":
                prefix, suffix = self.pick([*words.FIAT_AFFIXES, ("", "%")])
                for row in self.people:
                    if isinstance(row["amount"], Number):
                        row["amount"] = replace(row["amount"], prefix=prefix, suffix=suffix)
                return "other unit in the cells"
            case "column":
                self.titles["asset"] = self.title("asset")
                code = self.pick([code, code, "€"])
                for row in self.people:
                    row["asset"] = code
                return "fiat currency in a column"
            case "title":
                coded = self.pick([*words.UNIT_TITLES, "Amount ({})"]).format(code)
                self.titles["amount"] = self.pick([coded, self.pick(words.FIAT_TITLES)])
                return "fiat currency in the header"
            case "scale":
                self.titles["amount"] = self.pick(words.SCALED_TITLES)
                return "scale in the header"
        self.headings.append(self.pick(words.FIAT_HEADINGS))
        return "fiat currency in the title"

    def add_vesting(self) -> str:
        title, period = self.pick(list(words.VESTING.items()))
        self.titles["vesting"] = self.case(title)
        for row in [self.people[0], *(row for row in self.people if self.chance(0.5))]:
            row["vesting"] = period
            self.table.vesting.add(str(row["address"]).strip().lower())
        return "vesting column"

    def add_token_address(self) -> str:
        self.titles["contract"] = self.case(self.pick(["token address", "token contract", "mint"]))
        self.pick(self.people)["contract"] = "0x" + self.random.randbytes(20).hex()
        return "token of another chain"

    def add_totals(self) -> list[Row]:
        if "amount" not in self.titles or not self.chance(0.4 if self.table.has_header else 0.05):
            return list(self.people)
        if not self.table.has_header:
            self.quirk("total without a header")
        if self.language != "en":
            self.quirk("German or French")
        labelled = [column for column in self.titles if column not in ("amount", "asset")]
        labelled = [column for column in labelled if column not in ("unused", "fiat")]
        self.label_column = self.pick([labelled[0], "name" if "name" in labelled else labelled[-1]])
        self.totals_name_asset = len(set(self.asset_of)) > 1 or self.chance(0.5)
        everyone, rows = range(len(self.people)), []
        if len(everyone) > 2 and self.chance(0.35):
            label, cut = self.pick(words.SUBTOTALS[self.language]), self.pick(everyone[1:])
            for team, group in zip(words.TEAMS, (everyone[:cut], everyone[cut:]), strict=False):
                rows += [self.people[index] for index in group]
                rows += self.totals(label.format(team), group)
        label = self.pick(words.TOTALS[self.language])
        if self.quirk("total with an unusual label", 0.12):
            label = self.pick(words.OTHER_TOTALS)
        rows, totals = rows or list(self.people), self.totals(label, everyone)
        if self.quirk("total that is out of date", 0.04):
            totals = self.totals(label, everyone, error=10)
        if self.table.has_header and self.quirk("total above the rows", 0.04):
            return totals + rows
        return rows + [{}] * self.chance(0.3) + totals

    def totals(self, label: str, group: range, error: int = 0) -> list[Row]:
        rows: dict[str, Row] = {}
        for index in group:
            person, asset = self.people[index], self.asset_of[index]
            if isinstance(number := person["amount"], Number):
                symbol = person["asset"] if self.totals_name_asset else ""
                row = rows.setdefault(asset, {self.label_column: label, "asset": symbol})
                before = row["amount"].value if "amount" in row else error
                row["amount"] = replace(number, value=before + number.value, is_total=True)
        return list(rows.values())

    def add_other_rows(self, rows: list[Row]) -> list[Row]:
        table, first = self.table, next(iter(self.titles))
        extra = self.people[0] | {"name": "Noor", "email": "noor@example.org", "vesting": ""}
        extra["address"] = address(999) if table.is_payroll else ""

        def insert(row: Row) -> None:
            rows.insert(self.random.randint(1, len(rows)), row)

        if self.chance(0.2):
            insert({})
        if self.quirk("group heading", 0.025):
            insert({first: self.pick(words.TEAMS)})
        if table.has_header and self.quirk("repeated header", 0.015):
            insert(dict(self.titles))
        if first in ("name", "address", "email") and self.quirk("row commented out", 0.03):
            insert(extra | {first: f"{self.pick(['#', '# ', '// '])}{extra[first]}"})
        elif table.is_payroll and self.quirk("nothing due to a payee", 0.02):
            insert(extra | {"amount": self.pick(["", "0", "-"])})
        if self.quirk("footer", 0.03):
            rows += [{}, {first: self.pick(words.FOOTERS)}]
        return rows

    def add_other_columns(self) -> None:
        if self.chance(0.03) and "vesting" not in self.titles:
            self.titles["unused"] = self.case(self.pick(["lockup date", "vesting", "cliff"]))
        if "amount" in self.titles and self.quirk("fiat value for reference", 0.02):
            self.titles["fiat"] = self.pick(["Value (EUR)", "USD equivalent", "approx. €"])
            for row in self.people:
                row["fiat"] = str(self.random.randint(1, 900))
        if "address" in self.titles and self.quirk("second address in a row", 0.025):
            title = self.pick(["Old address", "Referred by", "Previous wallet"])
            self.titles = {"old": title} | self.titles if self.chance(0.5) else self.titles
            self.titles["old"] = title
            for index, row in enumerate(self.people):
                row["old"] = address(1000 + index)


def snake_case(title: str) -> str:
    return title.replace(" ", "_")


def camel_case(title: str) -> str:
    first, *others = title.split()
    return first + "".join(word.title() for word in others)
