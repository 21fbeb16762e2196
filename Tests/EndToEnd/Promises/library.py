"""The public declarations of the Swift library products, from the compiler's symbol graphs."""

import json
import re
import subprocess
import tempfile
from pathlib import Path

from interface import DEMAND, Interface

# These do not affect a caller's source.
IGNORED = re.compile(r"@(discardableResult|inlinable|inline\(\w+\)) |\b(final|indirect) ")


def observe(checkout: Path, build: Path) -> str:
    manifest = (checkout / "Package.swift").read_text()
    products = re.findall(r"\.library\(\s*name: \"\w+\",\s*targets: \[(.*?)\]", manifest, re.S)
    modules = re.findall(r'"(\w+)"', " ".join(products))
    target = json.loads(subprocess.check_output(["swiftc", "-print-target-info"]))["target"]
    paths = [build / "Modules", *(f.parent for f in checkout.glob("Sources/**/module.modulemap"))]
    with tempfile.TemporaryDirectory() as output:
        command = ["swift", "symbolgraph-extract", "-target", target["triple"]]
        command += ["-output-dir", output, "-minimum-access-level", "public"]
        command += ["-skip-synthesized-members", "-skip-inherited-docs"]
        command += ["-module-cache-path", checkout / ".build/promises-cache"]
        command += [f"-I{path}" for path in paths]
        command += [f"-experimental-allowed-reexported-modules={','.join(modules)}"]
        for module in modules:
            subprocess.run([*command, "-module-name", module], check=True)
        return "\n".join(file.read_text() for file in sorted(Path(output).iterdir()))


def parse(graphs: str) -> Interface:
    interface, paths, relationships = Interface(satisfies), {}, []
    for graph in map(json.loads, graphs.splitlines()):
        relationships += graph["relationships"]
        for symbol in graph["symbols"]:
            path = [graph["module"]["name"], *symbol["pathComponents"]]
            text = declaration(symbol["declarationFragments"])
            paths[symbol["identifier"]["precise"]] = path, text
            interface.add(".".join(path[:-1]), text)
    defaults = {each["target"] for each in relationships if "efaultImplementation" in each["kind"]}
    for each in relationships:
        if each["source"] not in paths:
            continue
        path, text = paths[each["source"]]
        if each["kind"] == "conformsTo":
            name = paths[each["target"]][0][-1] if each["target"] in paths else None
            name = name or each["targetFallback"].rpartition(".")[2]
            if name not in ("Copyable", "Escapable", "SendableMetatype", "BitwiseCopyable"):
                interface.add(".".join(path), f"conforms to {name}")
        elif each["kind"] == "requirementOf" and each["source"] not in defaults:
            interface.add(".".join(path[:-1]), DEMAND + text)
    return interface


def declaration(fragments: list[dict]) -> str:
    """Without the parameters' internal names."""
    text, previous = "", ""
    for fragment in fragments:
        if fragment["kind"] == "internalParam" and previous == "externalParam":
            text = text.rstrip()
        else:
            text += fragment["spelling"]
        previous = fragment["kind"] if fragment["spelling"].strip() else previous
    text = IGNORED.sub("", " ".join(text.split()))
    text = re.sub(r"\blet (.*)", r"var \1 { get }", text, count=1)
    return text.replace(" { get set }", "")


def satisfies(present: str, promised: str) -> bool:
    """A property may become settable, and a function may gain defaults or stop throwing."""
    if promised == f"{present} {{ get }}":
        return True
    if present.partition("(")[0] != promised.partition("(")[0] or "(" not in promised:
        return False
    (new, new_rest), (old, old_rest) = parameters(present), parameters(promised)
    for parameter in new:
        name, has_default, _ = parameter.partition(" = ")
        if old and old[0].partition(" = ")[0] == name and (has_default or old[0] == name):
            old.pop(0)
        elif not has_default or present.startswith("case "):
            return False
    return not old and new_rest in (old_rest, re.sub(r" throws(\(.*?\))?", "", old_rest, count=1))


def parameters(text: str) -> tuple[list[str], str]:
    """A function's parameters, and the rest of its declaration."""
    found, depth, rest = [""], 0, text.partition("(")[2]
    for token in re.finditer(r'->|<<|"[^"]*"|.', rest):
        depth += (token[0] in ("(", "[", "<", "{")) - (token[0] in (")", "]", ">", "}"))
        if depth < 0:
            return [each.strip() for each in found if each], rest[token.end() :]
        if (token[0], depth) == (",", 0):
            found.append("")
        else:
            found[-1] += token[0]
    return [], text
