"""Follows printed steps in their order. Every word of a backup or a repair must belong to a known phrase."""

import re

from failure import Failure
from repairing.phrases import ACTIONS, COMMAND, CONDITIONS, REMARKS, Match
from repairing.report import Advice
from repairing.session import LEFT_OUT, SERVER, Session
from repairing.site import Fact, Site

SENTENCE = re.compile(r"(?:`[^`]*`|\.(?=\S)|[^.])+")
CONNECTIVE = r"(?:,? and then |,? and |,? then |, |$)"


def follow(advice: Advice, site: Site) -> list[str]:
    """Returns the sentences of the destructive steps that it followed, with `{subject}` for the name of a server."""
    session = Session(site, advice.servers)
    followed: list[str] = []
    for step in advice.steps:
        if step.kind == "confirm":
            confirm(session, step.text, is_repaired=False)
            continue
        applies, text = opening_condition(session, step.text, ": ")
        if not applies:
            break  # the later steps rely on this one
        for sentence in map(str.strip, SENTENCE.findall(text)):
            if carry_out(session, sentence) and step.is_destructive:
                followed.append(re.sub(SERVER, "{subject}", sentence) + ".")
    return followed


def confirm_again(advice: Advice, site: Site) -> None:
    """A command that confirms a cause may fail because of it. So only the repaired cluster shows that the command works."""
    for step in advice.steps:
        if step.kind == "confirm":
            confirm(Session(site, advice.servers), step.text, is_repaired=True)


def left_out(advice: Advice) -> list[str]:
    """The programs of the printed commands that the rig does not run."""
    return [command.strip() for command in LEFT_OUT if any(f"`{command}" in step.text for step in advice.steps)]


def confirm(session: Session, text: str, *, is_repaired: bool) -> None:
    """Runs the step's commands. Its prose only says what to look for."""
    commands = [quoted for quoted in text.split("`")[1::2] if re.fullmatch(COMMAND, f"`{quoted}`")]
    if not commands:
        raise Failure(f'"{text}" has no command')
    if re.search(SERVER, text):
        session.name(text)
    for command in commands:
        session.run(command, may_fail=not is_repaired)


def carry_out(session: Session, sentence: str) -> bool:
    """Returns whether the sentence applied."""
    is_due, rest = opening_condition(session, sentence, ", ")
    if is_due and not any(re.fullmatch(remark, rest, re.IGNORECASE) for remark in REMARKS):
        while rest:
            rest = act(session, rest)
    return is_due


def opening_condition(session: Session, text: str, separator: str) -> tuple[bool, str]:
    """Whether the text applies, and the text without its condition."""
    for pattern, (fact, value) in CONDITIONS.items():
        if match := begins(f"(?:{pattern}){separator}", text):
            return holds(session, fact, value), text[match.end() :]
    return True, text


def act(session: Session, text: str) -> str:
    """Carries out the first action of the text, and returns the rest."""
    for pattern, action in ACTIONS.items():
        if match := begins(f"(?:{pattern})(?: (?P<condition>{'|'.join(CONDITIONS)}))?{CONNECTIVE}", text):
            asked = [fact for condition, fact in CONDITIONS.items() if re.fullmatch(condition, match["condition"] or "")]
            if all(holds(session, fact, value) for fact, value in asked):
                action(session, match)
            return text[match.end() :]
    raise Failure(f'cannot follow "{text}"')


def holds(session: Session, fact: Fact, value: bool) -> bool:
    return any(session.site.holds(fact, server) == value for server in session.name(""))


def begins(pattern: str, text: str) -> Match | None:
    return re.match(pattern, text, re.IGNORECASE)
