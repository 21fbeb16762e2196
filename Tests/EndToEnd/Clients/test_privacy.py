"""What a node, and other users of this machine, can learn from a command."""

from cli import ProxyTestCase, quiet, relay, run


class KeystoreTests(ProxyTestCase):
    def test_a_command_names_only_the_selected_account(self):
        home, paths = ("--home", "private"), []
        first, second = (quiet(f"keys new {name} --unencrypted", *home) for name in ("one", "two"))
        quiet(f"send {first} 200alt --from alice")
        proposal = quiet("gov propose text Privacy --from alice")

        def record(request):
            paths.append(request.path)
            relay(request)

        def named(command, code=0):
            paths.clear()
            run(command, *home, "--node", node, "-o", "table", code=code)
            return [each for each in (first, second) if each in " ".join(paths)]

        node = self.serve(record)
        self.assertEqual(named(f"gov show {proposal}"), [])
        self.assertEqual(named("gov list --verbose"), [])
        self.assertEqual(named("committee show nobody", code=3), [])
        self.assertEqual(named("stake list", code=64), [])
        self.assertEqual(named("account show one"), [first])
        self.assertEqual(named(f"gov show {proposal} --account two"), [second])
        self.assertEqual(named("stake list one,two"), [first, second])
        quiet("profile set --from one", *home)
        self.assertEqual(named(f"gov show {proposal}"), [first])
        self.assertEqual(named("stake list"), [first])
