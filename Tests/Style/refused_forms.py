"""Refuses two forms of Swift that swift-format accepts but that are hard to read: refused_forms.py FOLDER..."""

import re
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class Form:
    """A pattern of code, and what to write instead."""

    pattern: re.Pattern[str]
    advice: str


# The text between two parentheses, with up to three further levels of them.
INSIDE = r"(?:[^()]|\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\))*"
STATEMENT_START = r"(?:^ *|[{;] *| in |^ *(?:case [^\n]*|default): |\b(?:let|var) )"
STATEMENT_END = r"(?= *(?:$|[};]))"

TUPLE_ASSIGNMENT = Form(
    re.compile(
        rf"{STATEMENT_START}(?P<found>\((?=[^\n]*,){INSIDE}\))(?:: \({INSIDE}\))?\s*=\s*\((?={INSIDE},){INSIDE}\){STATEMENT_END}",
        re.MULTILINE,
    ),
    "assign one value per line",
)
SELF_COMPARISON = Form(
    re.compile(r"(?P<found>\?\?) ([\w.$]+) (?:==|!=|<=|>=|<|>) \2(?![\w.(\[])"),
    "say whether an unknown value passes, with mayEqual, isKnownAbove or another method of Optional+Unknown.swift",
)

COMMENT_OR_STRING = re.compile(r'//[^\n]*|(#*)""".*?"""\1|(#+)"[^\n]*?"\2|"(?:\\.|[^"\\\n])*"', re.DOTALL)


def without_text(source: str) -> str:
    """The code without its comments and strings, on the same lines."""
    return COMMENT_OR_STRING.sub(lambda text: "\n" * text[0].count("\n"), source)


def findings(source: str) -> Iterator[tuple[int, str]]:
    """The line of each refused form, with the advice."""
    code = without_text(source)
    for form in (TUPLE_ASSIGNMENT, SELF_COMPARISON):
        for match in form.pattern.finditer(code):
            yield code.count("\n", 0, match.start("found")) + 1, form.advice


def main(folders: list[str]) -> int:
    paths = sorted(path for folder in folders for path in Path(folder).rglob("*.swift"))
    if not paths:
        print(f"refused_forms.py: no Swift file in {folders}", file=sys.stderr)
        return 2
    written = [path for path in paths if not path.name.endswith(".pb.swift")]
    errors = [f"{path}:{line}: error: {advice}" for path in written for line, advice in findings(path.read_text())]
    for error in errors:
        print(error, file=sys.stderr)
    return 1 if errors else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
