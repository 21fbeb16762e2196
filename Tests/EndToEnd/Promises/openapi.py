"""Routes and schemas from /v1/openapi.json. Generated clients also use the schemas' names."""

import json

from interface import DEMAND, Interface


class Description(Interface):
    def has(self, subject: str, fact: str) -> bool:
        """A fact may have moved into a named schema."""
        if fact in self.facts[subject]:
            return True
        for present in self.facts[subject]:
            path, _, form = present.rpartition(": ")
            rest = fact[len(path) :]
            if f"schema {form}" in self.facts and fact.startswith(path) and rest[:1] in ".[:":
                if self.has(f"schema {form}", rest):
                    return True
        return False


def parse(document: str) -> Interface:
    api, interface = json.loads(document), Description()
    schemas, inputs = api["components"]["schemas"], []
    for route, methods in api["paths"].items():
        for method, operation in methods.items():
            subject = f"{method.upper()} {route}"
            interface.add(subject, f"operation {operation['operationId']}")
            for parameter in operation.get("parameters", []):
                name = f"{parameter['in']} {parameter['name']}"
                interface.add(subject, *facts(parameter["schema"], name))
                if parameter.get("required"):
                    interface.add(subject, DEMAND + name)
            bodies = {"request": operation.get("requestBody", {}), **operation["responses"]}
            for name, body in bodies.items():
                for media, content in body.get("content", {}).items():
                    schema, is_sent = content.get("schema", {}), name == "request"
                    interface.add(subject, *facts(schema, f"{name} {media}", is_sent, not is_sent))
            inputs.append(bodies["request"])
    sent, received = reachable(inputs, schemas), reachable(responses(api), schemas)
    for name, schema in schemas.items():
        interface.add(f"schema {name}", *facts(schema, "", name in sent, name in received))
    return interface


def facts(schema: dict, path: str, is_sent: bool = False, is_received: bool = False) -> list[str]:
    """A required field is a promise in a response, and a demand in a request."""
    values = schema.get("enum", [schema["const"]] if "const" in schema else [])
    forms = [json.dumps(value) for value in values]
    if "$ref" in schema:
        forms.append(schema["$ref"].rpartition("/")[2])
    elif "type" in schema and not values:
        forms.append(schema["type"])
    found = [f"{path}: {form}" for form in forms]
    for key in ("oneOf", "anyOf", "allOf"):
        for variant in schema.get(key, []):
            found += facts(variant, path, is_sent, is_received)
    for key, suffix in (("items", "[]"), ("additionalProperties", ".*")):
        if isinstance(schema.get(key), dict):
            found += facts(schema[key], path + suffix, is_sent, is_received)
    for name, field in schema.get("properties", {}).items():
        inner = facts(field, at := f"{path}.{name}", is_sent, is_received)
        is_required = name in schema.get("required", [])
        found += inner + [DEMAND + at] * (is_sent and is_required)
        found += [f"{at}: always present"] * (is_received and is_required)
        found += [f"{at}: never null"] * (is_received and f"{at}: null" not in inner)
    return found


def responses(api: dict) -> list:
    return [each["responses"] for methods in api["paths"].values() for each in methods.values()]


def reachable(roots: list, schemas: dict) -> set[str]:
    found, pending = set(), [roots]
    while pending:
        value = pending.pop()
        if isinstance(value, list):
            pending += value
        elif isinstance(value, dict):
            pending += value.values()
            if (name := value.get("$ref", "").rpartition("/")[2]) and name not in found:
                found.add(name)
                pending.append(schemas[name])
    return found
