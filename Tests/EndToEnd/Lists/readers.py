"""Gives sheets to the CLI and to the web app, and returns what each would pay."""

import base64
import json
import re
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path

from dialects import Sheet
from harness.dao import MODULES
from harness.devnet import Devnet
from harness.expect import wait_for
from tables import INVITATION, Payment
from vocabulary import DECIMALS

MARK_NAMES = {".": "point", ",": "comma"}
SUPPLY = 10**15


@dataclass
class Reading:
    """Exactly one field is set."""

    payments: list[Payment] | None = None
    refusal: str | None = None
    crash: str | None = None


def web_app(task: str, data: object):
    script = Path(__file__).with_name("web-app.mjs")
    command = ["node", "--no-warnings", script, task]
    return json.loads(subprocess.check_output(command, input=json.dumps(data), text=True))


class Readers:
    def __init__(self, net: Devnet) -> None:
        self.net = net
        net.run(f"token create pts {SUPPLY} --decimals 0 --from alice")
        net.run(f"gov propose create-asset gold --decimals 2 --supply alice={SUPPLY} --from alice")
        wait_for("the vote", lambda: net.get("gov/proposals/1")["status"] == "voting")
        net.run("gov vote 1 yes --from @validators")
        net.run("devnet warp 2m")
        wait_for("the asset", lambda: net.get("gov/proposals/1")["status"] == "executed")
        self.symbols = {asset["asset"]: asset["symbol"] for asset in net.items("assets")}
        net.output("genesis new --chain-id lists --kind main --output empty.json")

    def web_app(self, sheets: list[Sheet]) -> list[Reading]:
        data = {
            "chain": self.net.get("chain"),
            "assets": [
                {"asset": asset, "symbol": symbol, "decimals": DECIMALS[symbol]}
                for asset, symbol in self.symbols.items()
            ],
            "invitation": str(INVITATION * 10 ** DECIMALS["alt"]),
            "sheets": [
                {
                    "content": base64.b64encode(sheet.content).decode(),
                    "isPayroll": sheet.table.is_payroll,
                    "decimalMark": sheet.decimal_mark,
                }
                for sheet in sheets
            ],
        }
        readings = [Reading(**result) for result in web_app("lists", data)]
        for reading in readings:
            if reading.payments is not None:
                reading.payments = [Payment(*row[:2], int(row[2])) for row in reading.payments]
        return readings

    def cli(self, sheet: Sheet) -> Reading:
        """Reads the events of a dry run. An invitation's event does not name its guest."""
        invite = f"invite create {INVITATION}alt --page https://dao.example.org --to links.csv"
        command = "send" if sheet.table.is_payroll else invite
        output = self._run(f"{command} --from alice --dry-run --csv", sheet)
        if isinstance(output, Reading):
            return output
        payments = []
        for event in json.loads(output)["simulation"]["events"]:
            if event["type"] == "invitationCreated":
                payments.append(Payment("", "alt", int(event["amount"])))
            elif event["type"] == "transferred" and event["to"] != MODULES["deposits"]:
                symbol = self.symbols[event["asset"]]
                payments.append(Payment(event["to"], symbol, int(event["amount"])))
        return Reading(payments)

    def genesis(self, sheet: Sheet) -> Reading:
        """Vesting tokens count as the asset `vesting`."""
        draft = self.net.directory / "genesis.json"
        shutil.copy(self.net.directory / "empty.json", draft)
        draft.with_name("genesis-invitations.csv").unlink(missing_ok=True)
        output = self._run("genesis add-accounts", sheet)
        if isinstance(output, Reading):
            return output
        genesis = json.loads(draft.read_text())
        payments = [
            Payment(account["address"], "alt", int(balance["amount"]))
            for account in genesis["accounts"]
            for balance in account["balances"]
        ]
        for stream in genesis.get("vesting", []):
            payments.append(Payment(stream["recipient"], "vesting", int(stream["amount"])))
        for invitation in genesis.get("invitations", []):
            payments.append(Payment("", "alt", int(invitation["amount"])))
        return Reading(sorted(payments))

    def _run(self, command: str, sheet: Sheet) -> str | Reading:
        (self.net.directory / "list.csv").write_bytes(sheet.content)
        flags = ["--decimal-mark", MARK_NAMES[sheet.decimal_mark]] if sheet.decimal_mark else []
        result = self.net.attempt(command, "list.csv", *flags)
        if result.returncode == 0:
            return result.stdout
        if result.returncode == 64 and re.search(r"error\[(list\.|file\.encoding)", result.stderr):
            return Reading(refusal=result.stderr)
        return Reading(crash=f"exit {result.returncode}: {result.stderr}")
