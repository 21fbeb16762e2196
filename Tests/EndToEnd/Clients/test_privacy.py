"""What a node, and other users of this machine, can learn from a command."""

import os
import subprocess
import unittest
from pathlib import Path

from cli import ProxyTestCase, net, quiet, relay, run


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


class SecretTests(unittest.TestCase):
    def test_no_argument_takes_a_secret(self):
        host = net.node.removeprefix("http://")
        for command in (
            f"account show alice --node http://u:hunter2@{host}",
            f"account show alice --node=u:hunter2@{host}",
            f"account show alice --witness u:hunter2@{host}",
            f"profile set --node http://u:hunter2@{host}",
        ):
            error = run(command, code=64).stderr
            self.assertIn("argument.secret", error)
            self.assertNotIn("hunter2", error)
        run(f"keys import seeded --unencrypted --seed {'1' * 64}", code=64)
        run(f"notify --webhook {net.node}/hook --once", code=64)

    def test_redirected_secrets_are_private(self):
        for index, command in enumerate(("keys new saved --unencrypted", "keys export saved -q")):
            with open(f"secret{index}", "w") as file:
                os.fchmod(file.fileno(), 0o644)
                words = [net.binary, *command.split(), "--home", "secrets"]
                subprocess.run(words, stdout=file, env=net.environment, check=True)
                self.assertEqual(os.stat(file.name).st_mode & 0o777, 0o600)

    def test_a_profile_is_private(self):
        quiet("profile set --prefix alth --home login")
        profile = Path("login/client.toml")
        self.assertEqual(profile.stat().st_mode & 0o777, 0o600)
        url = net.node.replace("//", "//u:hunter2@")
        profile.write_text(f'node = "{url}"\n')
        profile.chmod(0o644)
        self.assertNotIn("hunter2", run("profile show --home login").stdout)
        self.assertEqual(profile.stat().st_mode & 0o777, 0o600)
