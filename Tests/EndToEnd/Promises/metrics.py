"""Metrics with their types and labels, from Prometheus' text format."""

import re

from interface import Interface

# Alerts and dashboards select these labels' values.
ENUMERATIONS = ("cause", "queue", "stage")


def parse(text: str) -> Interface:
    interface, family = Interface(), ""
    for line in text.splitlines():
        if line.startswith("# TYPE "):
            _, _, family, kind = line.split()
            interface.add(family, kind)
        elif not line.startswith("#"):
            for label, value in re.findall(r'(\w+)="((?:[^"\\]|\\.)*)"', line):
                interface.add(family, f"label {label}" + f"={value}" * (label in ENUMERATIONS))
    return interface
