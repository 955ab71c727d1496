"""What the reader of the advice has in mind while following it, and how a printed command is run."""

import re
from dataclasses import dataclass, field

from failure import Failure
from repairing.site import Site

# Nomad appends the region to a name.
SERVER = r"\bn\d+(?:\.global)?\b"
EVERY = r"all members|all hosts|each (?:control plane )?host"
PLACEHOLDER = re.compile(r"(?P<prefix>(?P<option>(?<!\S)--?[\w-]+)[= ])?\b(?P<word>[A-Z][A-Z_]+)\b")
USAGE_ERROR = re.compile(r"(?im)unknown (flag|shorthand|command)|not defined|(invalid|unrecognized) option|^usage:")
# The rig's servers have no kernel and no supervisor of their own, so these commands would reach the machine's own.
LEFT_OUT = ("dmesg ", "journalctl ", "kubectl describe ", "systemctl ", "crictl ")


@dataclass
class Session:
    site: Site
    subjects: list[str]  # the servers that were named last; "it" refers to them
    values: dict[str, str] = field(default_factory=dict)  # of placeholders, where a step said how to find them
    output: str = ""  # of the last command
    edits: list[tuple[str, str]] = field(default_factory=list)  # patterns in the next command, and their replacements

    def name(self, text: str) -> list[str]:
        """Makes the servers that a text names the subjects, if it names any, and returns the subjects."""
        if re.search(EVERY, text):
            self.subjects = list(self.site.servers)
        self.subjects = [name.removesuffix(".global") for name in re.findall(SERVER, text) or self.subjects]
        if not self.subjects or not set(self.subjects) <= set(self.site.servers):
            raise Failure(f'"{text}" is about no server of the cluster')
        return self.subjects

    def run(self, command: str, *, on_subjects: bool = False, may_fail: bool = False) -> None:
        """Runs the command on each subject, or else once for each way in which the subjects fill it in."""
        if command.startswith(LEFT_OUT):
            return
        while self.edits:
            command = re.sub(*self.edits.pop(), command)
        if on_subjects:
            calls: list[tuple[str, str | None]] = [(self.filled(command, server), server) for server in self.name("")]
        elif PLACEHOLDER.search(command):
            calls = list(dict.fromkeys((self.filled(command, server), None) for server in self.name("")))
        else:
            calls = [(command, None)]
        for line, server in calls:
            status, self.output = self.site.run(line, server)
            if status != 0 and (not may_fail or USAGE_ERROR.search(self.output)):
                raise Failure(f"`{command}` ended with status {status}: {' '.join(self.output.split())[-200:]}")

    def filled(self, command: str, server: str) -> str:
        def fill(match: re.Match[str]) -> str:
            word, option = match["word"], match["option"] or ""
            value = self.values.get(word) or self.site.value(word, option, server)
            if value is None:
                raise Failure(f"cannot fill in {word} for {server} in `{command}`")
            return (match["prefix"] or "") + value

        return PLACEHOLDER.sub(fill, command)
