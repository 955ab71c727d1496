"""Finds the servers in a report that the cluster never had."""

from collections.abc import Callable

from scoring.report import JSON
from truth import Truth


def invented_servers(report: JSON, truth: Truth, names: Callable[[str], str]) -> list[str]:
    """A server is invented if its name fits none, or if a log is divided among more servers than wrote it."""
    found = []
    for group in report.get("history", []):
        servers = group.get("servers", [])
        found += [f"{each['name']} is no server" for each in servers if names(each["name"]) not in truth["servers"]]
        for name in truth["servers"]:
            writers = [each["name"] for each in servers if f"{name}.log" in each.get("files", [])]
            if len(writers) > 1 + wipes(name, truth):
                found.append(f"{name} is divided into {', '.join(writers)}")
    named = {name for incident in report.get("incidents", []) for name in incident["servers"]}
    return found + [f"{name} has an incident, but is no server" for name in sorted(named) if names(name) not in truth["servers"]]


def wipes(name: str, truth: Truth) -> int:
    """A server that loses its data may return with another ID."""
    return sum(fault["fault"] == "empty-data-directory" and name in fault["servers"] for fault in truth["faults"])
