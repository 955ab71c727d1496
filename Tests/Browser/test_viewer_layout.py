"""Checks what the viewer shows when it opens, its panes, its links, and its times."""

import gzip
import json
import re
from pathlib import Path

import pytest
from playwright.sync_api import expect

TESTS = Path(__file__).resolve().parents[1]
DUPLICATE_NAME = TESTS / "Fixtures/Output/RunsToDraw/vault-duplicate-name"
PARTITION = sorted((TESTS / "Clusters/Recordings/etcd-105-partition+quota").glob("*.log.gz"))
TWO_LEADERS = sorted((TESTS.parent / "samples/etcd-two-leaders").glob("*.log"))
WHOLE_ROWS = """list => {
  const { top, bottom } = list.getBoundingClientRect();
  return [...list.querySelectorAll('.log-row')].map(row => row.getBoundingClientRect())
    .filter(row => row.top >= top - 0.5 && row.bottom <= Math.min(bottom, innerHeight) + 0.5).length;
}"""


def show(page, url):
    page.goto(url)
    page.wait_for_selector("html[data-loaded]")


def current(page):
    return page.locator(".log-row.current")


def size(page, selector, dimension):
    return page.locator(selector).bounding_box()[dimension]


@pytest.fixture(scope="module")
def five(tmp_path_factory):
    """The logs of five servers, up to a moment at which the killed one has not restarted."""
    folder = tmp_path_factory.mktemp("five")
    for file in (TESTS / "Clusters/Recordings/nomad-1-kill").glob("*.log.gz"):
        lines = gzip.decompress(file.read_bytes()).decode().splitlines(keepends=True)
        (folder / file.stem).write_text("".join(line for line in lines if re.search(r"T13:39:([0-4]\d|5[01])\.", line)))
    return sorted(folder.iterdir())


@pytest.fixture(scope="module")
def days(tmp_path_factory):
    """The logs of three days in which n1 and n2 lead one group each; n2 crashes on the last day."""
    file = tmp_path_factory.mktemp("days") / "days.ndjson"
    events = [{"format": "raft-trace", "version": 1, "kind": "cluster"}]
    for group, leader in [("a", "n1"), ("b", "n2")]:
        for term in range(1, 4 if group == "a" else 2):
            after = {"currentTerm": term}
            time = f"2026-03-02T10:00:0{term}Z"
            events.append({"event": "roleChanged", "group": group, "server": leader, "role": "leader", "after": after, "time": time})
    events.append({"event": "crash", "group": "b", "server": "n2", "time": "2026-03-04T23:30:00Z"})
    file.write_text("".join(json.dumps(event) + "\n" for event in events))
    return file


def test_a_laptop_shows_the_state_the_cause_the_timeline_and_the_deciding_line(page, viewer, raft_trace, five):
    page.set_viewport_size({"width": 1280, "height": 720})
    show(page, viewer(*five))
    assert len(five) == 5
    screen = " ".join(raft_trace("check", *five, statuses=(0, 2)).stdout.split())
    cause = page.locator(".report .item.server").first
    for part in [page.locator("h1"), cause, page.locator("canvas"), page.locator(".strip"), current(page)]:
        expect(part).to_be_in_viewport(ratio=0.99)
    assert page.locator("h1").inner_text() in screen
    expect(page.locator("h1")).to_contain_text("n3.global is down, probably because it crashed or was killed.")
    assert page.locator(".report .item:visible", has_text="Cause:").count() == screen.count("Cause:") == 0
    assert page.locator(".item.advice").first.inner_text().strip() in screen.replace("`", "")
    assert size(page, "header", "height") < 50
    assert page.locator(".log-list").evaluate(WHOLE_ROWS) >= 18
    expect(current(page)).to_have_class(re.compile("cited"))
    assert current(page).locator(".place").inner_text() in screen
    assert page.evaluate("[document.documentElement.scrollWidth, document.documentElement.scrollHeight]") == [1280, 720]


@pytest.mark.parametrize("files", [PARTITION, TWO_LEADERS, [TESTS / "Fixtures/Verdict/SpecBehaviors/stale-log.out.gz"]])
def test_a_phone_has_the_whole_headline_and_does_not_scroll_sideways(page, viewer, files):
    page.set_viewport_size({"width": 360, "height": 740})
    show(page, viewer(*files))
    expect(page.locator(".report .headline")).to_have_text(page.locator("h1").get_attribute("title"))
    expect(page.locator(".report .headline")).to_be_in_viewport(ratio=1)
    if page.locator(".points").is_visible():
        page.locator(".points button").first.click()
        expect(page.locator(".cluster h2")).to_be_in_viewport()
        page.locator(".report summary", has_text="in full").click()
    page.locator(".report a[href*='line='], .report a[href*='step=']").first.click()
    expect(page.locator(".log-row.current:visible, .row[aria-selected=true]:visible")).to_be_in_viewport()
    for tab in page.get_by_role("tab").all():
        tab.click()
        assert page.evaluate("document.documentElement.scrollWidth") == 360


def test_panes_resize_and_collapse(page, viewer):
    show(page, viewer(*PARTITION))
    for name, pane, dimension, key in [("report", ".report", "width", "ArrowLeft"), ("timeline", ".timeline", "height", "ArrowUp")]:
        before, border = size(page, pane, dimension), page.get_by_role("separator", name=name)
        box = border.bounding_box()
        page.mouse.move(box["x"] + 4, box["y"] + 4)
        page.mouse.down()
        page.mouse.move(box["x"] + 104, box["y"] + 104, steps=2)
        page.mouse.up()
        assert size(page, pane, dimension) == pytest.approx(before + 100, abs=1)
        border.press(key)
        assert size(page, pane, dimension) == pytest.approx(before + 76, abs=1)
        page.get_by_role("button", name=f"Hide the {name}").click()
        expect(page.locator(pane)).to_be_hidden()
        border.press("Enter")
        assert size(page, pane, dimension) == pytest.approx(before + 76, abs=1)


def test_a_finger_resizes_a_pane(page, viewer):
    show(page, viewer(*PARTITION))
    before, session = size(page, ".report", "width"), page.context.new_cdp_session(page)
    for kind, xs in [("touchStart", [before]), ("touchMove", [before + 40]), ("touchMove", [before + 80]), ("touchEnd", [])]:
        session.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": [{"x": x, "y": 150} for x in xs]})
    expect(page.locator(".report")).to_have_css("width", f"{round(before) + 80}px")


def test_opens_on_the_group_and_the_period_of_the_incident(page, viewer, days):
    show(page, viewer(days))
    expect(page.get_by_label("Group", exact=True)).to_have_value("Group b")
    assert int(re.search(r"zoom (\d+)", page.locator("canvas").get_attribute("aria-label"))[1]) > 100
    expect(page.locator(".cursor")).to_be_visible()
    track = page.locator(".strip > div").bounding_box()
    assert size(page, ".strip-window", "x") > track["x"] + 0.9 * track["width"]
    page.mouse.click(track["x"] + track["width"] / 2, track["y"] + 5)
    assert size(page, ".strip-window", "x") == pytest.approx(track["x"] + track["width"] / 2, abs=8)
    page.keyboard.press("0")
    page.wait_for_url("**zoom=all*")
    page.reload()
    expect(page.locator("canvas")).to_have_attribute("aria-label", re.compile("zoom 1×"))


def test_the_final_state_is_that_of_the_selected_test(page, viewer):
    show(page, viewer(TESTS / "Fixtures/Verdict/ImplementationTraces/three-tests.log"))
    expect(page.get_by_label("Group", exact=True)).to_have_value("Group TestB")
    for name in ["TestA", "TestB", "TestC"]:
        page.get_by_label("Group", exact=True).select_option(f"Group {name}")
        assert set(re.findall(r"Test\w", " ".join(page.locator(".final-state").all_text_contents()))) <= {name}


def test_the_output_of_several_tests_keeps_its_order(page, viewer):
    show(page, viewer(TESTS / "Fixtures/Verdict/ImplementationTraces/three-tests.log") + "#repeats=all")
    expect(current(page)).to_contain_text("failed to reach agreement")
    lines = page.locator(".log-row").evaluate_all("all => all.map(row => Number(row.dataset.line))")
    assert lines == sorted(lines)


def test_why_opens_one_level_at_a_time(page, viewer, five):
    show(page, viewer(*five))
    cause = page.locator(".report .item.server").first
    for depth in (1, 2):
        cause.locator(".why[aria-expanded=false]").first.click()
        expect(cause.locator(".derivation:visible")).to_have_count(depth)
    expect(cause.locator(".derivation").first.locator("li").first).to_contain_text("n3")


def test_back_returns_from_a_link_and_from_a_tab(page, viewer):
    show(page, viewer(*PARTITION))
    opening = current(page).locator(".place").inner_text()
    link = page.locator(".item.past a").first
    link.click()
    expect(current(page).locator(".place")).to_have_text(link.get_attribute("title"))
    page.get_by_role("tab", name="Events").click()
    expect(current(page)).to_be_hidden()
    page.go_back()
    expect(current(page)).to_be_in_viewport()
    expect(current(page).locator(".place")).to_have_text(link.get_attribute("title"))
    page.go_back()
    expect(current(page).locator(".place")).to_have_text(opening)
    assert opening != link.get_attribute("title")


def test_advice_has_links_and_code_and_no_hint_about_flags(page, viewer):
    show(page, viewer(*PARTITION))
    expect(page.locator(".item.advice a").first).to_have_attribute("href", re.compile(r"^https://etcd\.io/\S+[^.]$"))
    expect(page.locator(".item.advice code").first).to_contain_text("etcdctl")
    assert not re.search("`|--details", page.locator(".report").text_content())


def test_page_down_scrolls_the_pane_that_has_the_focus(page, viewer):
    page.set_viewport_size({"width": 1280, "height": 500})
    show(page, viewer(*PARTITION) + "#repeats=all&line=n1.log.gz:1")
    before = page.locator(".log-list").evaluate("list => list.scrollTop")
    page.keyboard.press("PageDown")
    top = page.locator(".log-list").evaluate("list => list.scrollTop")
    assert 0.7 < (top - before) / size(page, ".log-list", "height") <= 1
    page.locator(".report a").first.press("PageDown")
    page.wait_for_function("() => document.querySelector('.report').scrollTop > 0")
    assert page.locator(".log-list").evaluate("list => list.scrollTop") == top


@pytest.mark.parametrize(
    ("fragment", "tab", "selected"),
    [
        ("show=overview", "Logs", ".log-row.current.cited"),
        ("step=20&show=all", "Events", ".row[aria-selected=true][data-step='20']"),
        ("step=20&show=all&logs=open&line=n2.log.gz%3A93", "Logs", ".log-row.current[data-line='93']"),
        ("show=overview&logs=full&repeats=all&line=n2.log.gz%3A7", "Logs", ".log-row.current[data-line='7']"),
    ],
)
def test_links_of_earlier_releases_open(page, viewer, fragment, tab, selected):
    show(page, f"{viewer(*PARTITION)}#{fragment}")
    expect(page.get_by_role("tab", selected=True)).to_have_text(tab)
    expect(page.locator(selected)).to_be_in_viewport()


def test_the_messages_tab_has_only_the_ends_of_messages(page, viewer):
    show(page, viewer("samples/vote-forgotten/trace.ndjson"))
    page.get_by_role("tab", name="Messages").click()
    texts = page.locator(".row .sentence").all_inner_texts()
    assert texts
    assert not any("restarts" in text or "becomes leader" in text for text in texts)


@pytest.fixture
def page_in_india(page):
    page.context.new_cdp_session(page).send("Emulation.setTimezoneOverride", {"timezoneId": "Asia/Kolkata"})
    return page


def test_times_can_be_shown_in_the_readers_zone(page_in_india, viewer, days):
    page = page_in_india
    show(page, viewer(days) + "#line=days.ndjson:6")
    expect(current(page).locator(".time")).to_have_text("23:30:00.000")
    expect(page.locator(".report")).to_contain_text("2026-03-04 23:30:00 UTC")
    page.get_by_label("Time zone").select_option(index=1)
    expect(current(page).locator(".time")).to_have_text("05:00:00.000")
    expect(page.locator(".log-detail")).to_contain_text("2026-03-05")
    expect(page.locator(".report")).to_contain_text("2026-03-05 05:00:00 UTC+05:30")
    expect(page.locator(".strip")).to_contain_text("03-05 05:00")
    page.get_by_role("searchbox").fill("05:00:00")
    expect(page.locator(".matches")).to_have_text("1 of 1")


def test_no_time_of_the_report_stays_in_utc(page_in_india, viewer):
    page = page_in_india
    show(page, viewer(DUPLICATE_NAME))
    page.get_by_label("Time zone").select_option(index=1)
    expect(page.locator(".item.change").first).to_contain_text(re.compile(r"14:1\d:\d\d\S*: "))
    sentences = [re.sub("“[^”]*”", "", text) for text in page.locator(".report .item > p:not(.quotation)").all_text_contents()]
    assert [text for text in sentences if re.search(r"08:4\d:\d\d", text)] == []


def test_the_title_of_the_tab_follows_the_zone(page_in_india, viewer):
    page = page_in_india
    show(page, viewer("--since", "2026-12-27T08:46:10Z", "--until", "2026-12-27T08:46:15Z", DUPLICATE_NAME))
    expect(page).to_have_title(re.compile("08:46:1"))
    page.get_by_label("Time zone").select_option(index=1)
    expect(page).to_have_title(re.compile("^(?!.*08:46).*14:16:1"))
    page.get_by_label("Time zone").select_option(index=0)
    expect(page).to_have_title(re.compile("08:46:1"))


def test_the_keys_move_in_the_logs_after_a_link_of_the_report(page, viewer):
    show(page, viewer(*PARTITION))
    lines = page.locator(".log-list")
    # The second click leads to the address that the page already has.
    for _ in range(2):
        page.locator(".report a[href*='line=']:visible").first.click()
        expect(lines).to_be_focused()
    row = int(current(page).get_attribute("aria-posinset"))
    page.keyboard.press("ArrowUp")
    expect(current(page)).to_have_attribute("aria-posinset", str(row - 1))
    top = lines.evaluate("list => list.scrollTop")
    page.keyboard.press("PageUp")
    assert lines.evaluate("list => list.scrollTop") < top


def test_times_without_a_zone_are_never_converted(page_in_india, viewer, tmp_path):
    for file in TWO_LEADERS:
        (tmp_path / file.name).write_text(re.sub(r'("ts":"[^"Z]*)Z', r"\1", file.read_text()))
    show(page_in_india, viewer(*TWO_LEADERS))
    page_in_india.get_by_label("Time zone").select_option(index=1)
    show(page_in_india, viewer(tmp_path) + "#line=n2.log:93")
    expect(page_in_india.get_by_label("Time zone")).to_be_hidden()
    expect(current(page_in_india).locator(".time")).to_have_text("07:00:44.228")


def test_the_title_and_the_marks_of_the_user(page, viewer, days, tmp_path):
    marks = tmp_path / "marks.txt"
    marks.write_text("2026-03-03 12:00 deploy <b>v2</b>\n")
    show(page, viewer("--title", "INC-42 <i>", "--marks", marks, days))
    expect(page.locator("h1")).to_contain_text("INC-42 <i>")
    expect(page.locator(".report .headline")).to_contain_text("n2")
    assert page.title() == "INC-42 <i> – raft-trace"
    expect(page.locator(".strip-mark")).to_have_attribute("title", "deploy <b>v2</b>")
    page.get_by_role("link", name="deploy <b>v2</b>").click()
    expect(page.locator(".cursor")).to_be_hidden()
    box = page.locator("canvas").bounding_box()
    texts = set()
    for offset in range(0, 60, 6):
        page.mouse.move(box["x"] + box["width"] / 2 + offset, box["y"] + 8)
        texts.add(page.get_by_role("tooltip").inner_text())
    assert any("deploy <b>v2</b>" in text for text in texts)
