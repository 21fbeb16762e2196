"""A proxy that loses API requests and responses at random, as a bad network does."""

import random
import threading
from collections import Counter
from typing import Literal

from .proxy import Request, Server

Fate = Literal["delivered", "request lost", "response lost"]

# Chromium silently repeats a request that fails on a reused connection, which would hide the loss.
NO_REUSE = {"Connection": "close"}


class LossyProxy(Server):
    """Serves `node` at `address` for the duration of a `with` statement.

    `rate` is the share of API calls that fail, and may be changed at any time. Half of them never
    reach the node; the node handles the others, and their responses are lost. The client sees a
    closed connection or a gateway timeout. Static files and the event stream always pass.

    Set `submission_rate` to give transaction submissions, which are rare, a rate of their own.
    `calls` counts API calls by fate, and `submissions` those that submit a transaction.
    """

    def __init__(self, node: str, seed: int, rate: float = 0.3, port: int | None = None) -> None:
        super().__init__(self._respond, port=port)
        self.node, self.rate = node, rate
        self.submission_rate: float | None = None
        self.calls: Counter[Fate] = Counter()
        self.submissions: Counter[Fate] = Counter()
        # Separate, so that the fates of submissions do not depend on how often a client polls.
        self._random = {kind: random.Random(f"{seed} {kind}") for kind in (False, True)}
        self._mutex = threading.Lock()

    def _respond(self, request: Request) -> None:
        path = request.path.partition("?")[0]
        if not path.startswith("/v1/") or path == "/v1/stream":
            request.relay(self.node, headers=NO_REUSE)
            return
        fate, times_out = self._draw(request.command == "POST" and path == "/v1/txs")
        if fate == "delivered":
            request.relay(self.node, headers=NO_REUSE)
            return
        if fate == "response lost":
            with request.forward(self.node) as response:
                response.read()
        if times_out:
            request.reply(504, b"Gateway Timeout", NO_REUSE)

    def _draw(self, is_submission: bool) -> tuple[Fate, bool]:
        with self._mutex:
            source = self._random[is_submission]
            has_own_rate = is_submission and self.submission_rate is not None
            rate = self.submission_rate if has_own_rate else self.rate
            is_lost, times_out = source.random() < rate, source.random() < 0.5
            loss = source.choice(("request lost", "response lost"))
            fate = loss if is_lost else "delivered"
            self.calls[fate] += 1
            if is_submission:
                self.submissions[fate] += 1
            return fate, times_out
