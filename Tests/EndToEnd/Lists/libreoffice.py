"""Drives LibreOffice Calc. One process converts many files, because it starts slowly."""

import subprocess
import tempfile
from dataclasses import dataclass
from decimal import Decimal
from pathlib import Path
from xml.etree import ElementTree
from xml.sax.saxutils import escape

from dialects import decimal_places
from tables import Cell, Number, Table

NAMESPACES = {
    "office": "urn:oasis:names:tc:opendocument:xmlns:office:1.0",
    "table": "urn:oasis:names:tc:opendocument:xmlns:table:1.0",
    "text": "urn:oasis:names:tc:opendocument:xmlns:text:1.0",
    "style": "urn:oasis:names:tc:opendocument:xmlns:style:1.0",
    "number": "urn:oasis:names:tc:opendocument:xmlns:datastyle:1.0",
}
SETTINGS = """<oor:items xmlns:oor="http://openoffice.org/2001/registry">
<item oor:path="/org.openoffice.Setup/L10N">
<prop oor:name="ooSetupSystemLocale"><value>{}</value></prop>
</item></oor:items>"""


@dataclass
class ImportedCell:
    text: str
    kind: str | None
    value: Decimal | None
    formula: str | None


class Calc:
    """LibreOffice with the regional settings of one locale."""

    def __init__(self, directory: Path, locale: str, decimal_mark: str) -> None:
        self.directory, self.locale, self.decimal_mark = directory / locale, locale, decimal_mark
        user = self.directory / "profile/user"
        user.mkdir(parents=True)
        (user / "registrymodifications.xcu").write_text(SETTINGS.format(locale))

    def export(self, workbooks: list[str], separator: str) -> list[bytes]:
        """Saves cells as shown, which is the default."""
        files = [workbook.encode() for workbook in workbooks]
        return self._convert(files, "fods", csv_target(separator))

    def open(self, files: list[bytes], separators: str) -> list[list[list[ImportedCell]]]:
        """Returns each file's rows."""
        return list(map(parse, self._convert(files, "csv", "fods", csv_source(separators))))

    def resave(self, file: bytes, separator: str) -> bytes:
        return self._convert([file], "csv", csv_target(separator), csv_source(","))[0]

    def _convert(self, files: list[bytes], suffix: str, target: str, *flags: str) -> list[bytes]:
        work = Path(tempfile.mkdtemp(dir=self.directory))
        names = [f"{index}.{suffix}" for index in range(len(files))]
        for name, content in zip(names, files, strict=True):
            (work / name).write_bytes(content)
        profile = f"-env:UserInstallation={(self.directory / 'profile').as_uri()}"
        command = ["soffice", profile, "--headless", *flags, "--convert-to", target]
        command += ["--outdir", "out", *names]
        subprocess.run(command, cwd=work, check=True, capture_output=True, timeout=900)
        extension = target.partition(":")[0]
        return [(work / f"out/{index}.{extension}").read_bytes() for index in range(len(files))]


def csv_source(separators: str) -> str:
    codes = "/".join(str(ord(separator)) for separator in separators)
    return f"--infilter=Text - txt - csv (StarCalc):{codes},34,76,1"


def csv_target(separator: str) -> str:
    options = f"{ord(separator)},34,76,1,,0,false,true,true"
    return f"csv:Text - txt - csv (StarCalc):{options}"


def workbook(table: Table, places: int, is_grouped: bool) -> str:
    """A flat OpenDocument spreadsheet whose numbers are shown as the locale prescribes."""
    formats: dict[str, int] = {}

    def cell(content: Cell) -> str:
        if not isinstance(content, Number):
            lines = "".join(f"<text:p>{escape(line)}</text:p>" for line in content.split("\n"))
            return f"<table:table-cell>{lines if content else ''}</table:table-cell>"
        shown = max(places, decimal_places(content.value))
        number_format = (
            f"<number:text>{escape(content.prefix)}</number:text>"
            f'<number:number number:decimal-places="{shown}" number:min-decimal-places="{shown}" '
            f'number:min-integer-digits="1" number:grouping="{str(is_grouped).lower()}"/>'
            f"<number:text>{escape(content.suffix)}</number:text>"
        )
        index = formats.setdefault(number_format, len(formats))
        return (
            f'<table:table-cell table:style-name="c{index}" office:value-type="float" '
            f'office:value="{content.value:f}"/>'
        )

    rows = [f"<table:table-row>{''.join(map(cell, row))}</table:table-row>" for row in table.rows]
    styles = [
        f'<number:number-style style:name="n{index}">{number_format}</number:number-style>'
        f'<style:style style:name="c{index}" style:family="table-cell" '
        f'style:data-style-name="n{index}"/>'
        for number_format, index in formats.items()
    ]
    namespaces = " ".join(f'xmlns:{prefix}="{name}"' for prefix, name in NAMESPACES.items())
    return (
        f'<?xml version="1.0" encoding="UTF-8"?><office:document {namespaces} office:version="1.3" '
        'office:mimetype="application/vnd.oasis.opendocument.spreadsheet">'
        f"<office:automatic-styles>{''.join(styles)}</office:automatic-styles>"
        f"<office:body><office:spreadsheet><table:table>{''.join(rows)}</table:table>"
        "</office:spreadsheet></office:body></office:document>"
    )


def parse(document: bytes) -> list[list[ImportedCell]]:
    def attribute(element: ElementTree.Element, prefix: str, name: str) -> str | None:
        return element.get(f"{{{NAMESPACES[prefix]}}}{name}")

    rows = []
    for row in ElementTree.fromstring(document).iterfind(".//table:table-row", NAMESPACES):
        cells = []
        for cell in row:
            value = attribute(cell, "office", "value")
            imported = ImportedCell(
                text="".join(cell.itertext()).strip(),
                kind=attribute(cell, "office", "value-type"),
                value=None if value is None else Decimal(value),
                formula=attribute(cell, "table", "formula"),
            )
            cells += [imported] * int(attribute(cell, "table", "number-columns-repeated") or 1)
        rows += [cells] * int(attribute(row, "table", "number-rows-repeated") or 1)
    return rows
