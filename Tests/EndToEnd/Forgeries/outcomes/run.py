"""One run: an account, the proxy that lies to it, and the judge of what its client reports."""

import json
from collections.abc import Collection

from chain import Account
from harness.api import Json
from harness.proxy import Server
from harness.sandbox import Result
from judge import Judge
from liar import Liar
from lies import Delivery
from program import Program
from transactions import slot

# A run with lies often waits in vain. One without must succeed, even on a busy machine.
SECONDS_WITH_LIES, SECONDS_WITHOUT_LIES, SECONDS_TO_RESUME = 1, 60, 5


class Run:
    def __init__(
        self, account: Account, lies: Collection[str], proxy: Server, program: Program
    ) -> None:
        self.account, self.lies, self.program = account, lies, program
        self.liar, self.judge = Liar(account), Judge(account)
        self.liar.begin(lies)
        proxy.respond = self.liar.respond
        self.proxy, self.honest = proxy.address, account.chain.node
        self.transcript: list[str] = []

    def seconds(self, node: str) -> int:
        if node == self.honest:
            return SECONDS_TO_RESUME
        return SECONDS_WITH_LIES if self.liar.lies else SECONDS_WITHOUT_LIES

    def command(self, command: str, node: str) -> Result:
        result = self.account.attempt(command, node)
        self.record(command, node, f"{result.stderr}{result.stdout}exit {result.returncode}")
        self.judge.expect(result.returncode >= 0, "crashes")
        return result

    def send(self, command: str, node: str) -> Result:
        return self.command(f"{command} --from me --yes --timeout {self.seconds(node)}s", node)

    def call(self, operation: str, node: str, **fields: object) -> Json:
        account = self.account
        fields |= {"node": node, "genesisHash": account.chain.genesis_hash}
        fields |= {"secret": account.secret, "payee": account.payee}
        result = self.program.call(operation, timeoutMs=1000 * self.seconds(node), **fields)
        self.record(operation, node, json.dumps(result))
        self.judge.expect(not result.get("isCrash"), "crashes")
        return result

    def record(self, request: str, node: str, response: str) -> None:
        self.transcript += [
            f"$ {request} ({'honest' if node == self.honest else 'proxy'})",
            response,
        ]
        self.account.settle()

    def release_early(self) -> None:
        self.liar.release(Delivery.BEFORE_THE_REPEAT)
        self.account.settle()

    def finish(self) -> None:
        """Releases the kept signatures. The user's next payment unlocks any later sequence."""
        self.liar.release(Delivery.BEFORE_THE_REPEAT, Delivery.LAST)
        sequence = self.account.settle()
        if later := [each for each in self.liar.signed.values() if slot(each)[1] > sequence]:
            self.account.pay_someone_else()
            # The mempool drops a transaction that waits too long behind a gap.
            self.account.chain.submit(later[-1])
            self.account.settle()
        self.transcript.append(f"payments: {self.account.payments()}")
