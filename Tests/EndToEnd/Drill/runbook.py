"""The operators' steps in RecoverAChain.md."""

import time

from harness.expect import equal, wait_for


def halt(nodes, height):
    for node in nodes:
        node.configure({"node.haltHeight": height})
    for node in nodes:
        node.stop()
    for node in nodes:
        node.start(wait=False)


def stop_at_the_same_block(net):
    nodes = net.running()

    def has_settled():
        before = {node.height() for node in nodes}
        time.sleep(5)  # Nodes take a minute to report a stall.
        return len(before | {node.height() for node in nodes}) == 1

    wait_for("the same last block on every node", has_settled)
    for node in nodes:
        node.stop()


def restart(net, nodes, amendments):
    """Continues from last.snapshot, and returns the output of `genesis continue`."""
    made = net.run(f"genesis continue last.snapshot {amendments} --write-to new.json")
    # Another operator reproduces the hash.
    again = net.run(f"genesis continue last.snapshot {amendments} --write-to again.json")
    equal(again["hash"], made["hash"])
    (net.directory / "again.json").unlink()
    (net.directory / "new.json").replace(net.genesis)
    net.output("genesis check")
    for node in nodes:
        node.output("snapshot restore last.snapshot --genesis genesis.json --yes")
    net.hashes.clear()
    net.start(*nodes)
    assert not any("halt_height" in node.problems() for node in nodes)
    return made
