import json
import unittest

from harness.devnet import Devnet
from harness.proxy import serve
from harness.steps import IS_LONG

net = Devnet("clients")
long = unittest.skipUnless(IS_LONG, "only with --long")


class ProxyTestCase(unittest.TestCase):
    def serve(self, respond, **options):
        return self.enterContext(serve(respond, **options))


def relay(request, **changes):
    request.relay(net.node, **changes)


def run(*words, code=0, **environment):
    result = net.attempt(*words, env=environment)
    assert result.returncode == code, result
    return result


def quiet(*words, **environment):
    return run(*words, "-q", **environment).stdout.strip()


def value(*words):
    return json.loads(run(*words, "-o", "json").stdout)
