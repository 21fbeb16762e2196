"""Commands, with their options and arguments, from the argument parser's own description."""

import json
import subprocess

from harness.binary import ALTHING
from interface import DEMAND, Interface

DASHES = {"long": "--", "short": "-", "longWithSingleDash": "-"}


def observe() -> str:
    return subprocess.check_output([ALTHING, "--experimental-dump-help"], text=True)


def parse(dump: str) -> Interface:
    # An option or argument may become repeatable.
    interface = Interface(lambda present, promised: present == f"{promised}...")
    add_command(interface, json.loads(dump)["command"], "")
    return interface


def add_command(interface: Interface, command: dict, parent: str) -> None:
    for name in (command["commandName"], *command.get("aliases", [])):
        add_path(interface, command, f"{parent} {name}".strip())


def add_path(interface: Interface, command: dict, path: str) -> None:
    interface.add(path)
    if default := command.get("defaultSubcommand"):
        interface.add(path, f"default {default}")
    position = 0
    for argument in command.get("arguments", []):
        if argument["kind"] == "positional":
            position += 1
            names = [f"argument {position}"]
        else:
            names = [DASHES[name["kind"]] + name["name"] for name in argument["names"]]
            names.sort(key=lambda name: not name.startswith("--"))
        suffix = " VALUE" * (argument["kind"] == "option") + "..." * argument["isRepeating"]
        interface.add(path, *(name + suffix for name in names))
        interface.add(path, *(f"{names[0]} {value}" for value in argument.get("allValues", [])))
        if not argument["isOptional"]:
            interface.add(path, DEMAND + names[0])
    for subcommand in command.get("subcommands", []):
        add_command(interface, subcommand, path)
