"""Steps through a model checker's behavior in the viewer."""

import gzip
import re
from collections.abc import Callable
from pathlib import Path

from playwright.sync_api import Page, expect

BEHAVIOR = Path(__file__).resolve().parents[1] / "Fixtures/Verdict/SpecBehaviors/stale-log.out.gz"


def test_the_page_opens_at_the_wrong_step(
    page: Page, viewer: Callable[[Path], str], accessibility_faults: Callable[[Page], list[object]]
) -> None:
    page.goto(viewer(BEHAVIOR))
    expect(page.locator(".toolbar .position")).to_have_text("State 49 of 53")
    page.get_by_role("tab", name="States").click()
    expect(page.locator(".row.cause")).to_contain_text(re.compile(r"HandleVoteRequest\(s2\).*wrong step"))
    expect(page.locator("header.banner")).not_to_contain_text("Availability")
    expect(page.locator(".line.own")).to_contain_text("State 49:")
    assert accessibility_faults(page) == []


def test_each_row_shows_the_state_that_tlc_printed(page: Page, viewer: Callable[[Path], str]) -> None:
    page.goto(viewer(BEHAVIOR) + "#step=1&show=all")
    for number, state in enumerate(gzip.decompress(BEHAVIOR.read_bytes()).decode().split("\nState ")[1:], 1):
        expect(page.locator(".toolbar .position")).to_have_text(f"State {number} of 53")
        for variable, column in [("currentTerm", 2), ("commitIndex", 5)]:
            cells = page.locator(f"table.servers td:nth-of-type({column}) > :first-child").all_inner_texts()
            assert f"{variable} = (s1 :> {cells[0]} @@ s2 :> {cells[1]} @@ s3 :> {cells[2]})" in state
        page.keyboard.press("ArrowDown")


def test_another_system_shows_its_variables(
    page: Page, viewer: Callable[[Path], str], accessibility_faults: Callable[[Page], list[object]]
) -> None:
    output = Path(__file__).resolve().parents[2] / "Documentation/Guides/TwoPhase/MC.out"
    page.goto(viewer(output) + "#step=1&show=all")
    expect(page.locator("table.servers")).to_be_hidden()
    for number, state in enumerate(output.read_text().split("\nState ")[1:], 1):
        expect(page.locator(".toolbar .position")).to_contain_text(f"State {number} of")
        for name, value in re.findall(r"(?ms)^/\\ (\w+) = (.*?)(?=^/\\|^$)", state):
            shown = page.locator(f'dl.variables dt:text-is("{name}") + dd > div:not(:has(mark))').all_inner_texts()
            assert sorted(re.findall(r"\w+", " ".join(shown))) == sorted(re.findall(r"\w+", value))
        assert (page.locator("dl.variables mark").count() > 0) == (number > 1)
        page.keyboard.press("ArrowDown")
    assert accessibility_faults(page) == []
