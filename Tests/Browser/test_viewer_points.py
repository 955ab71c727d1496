"""Chooses the turning points in the viewer, and measures the cluster that it draws at each."""

import json
import re

import pytest
from playwright.sync_api import expect

from diagram_inputs import HOSTILE_NAMES, stories, write_two_leaders

STORIES = stories()
# A cluster's incident has phases, and no turning points.
INCIDENTS = ["etcd-certificate-expired", "etcd-leader-killed", "nats-double-vote"]
TOLD = {name: files for name, files in STORIES.items() if name not in INCIDENTS}
MINORITY = STORIES["turns-minority"]
FORGOTTEN = STORIES["vote-forgotten/trace"]

# The texts that overlap another, or that leave the card, the cell or the pane that they belong to.
ILLEGIBLE = """pane => {
  const walker = document.createTreeWalker(pane, NodeFilter.SHOW_TEXT);
  const texts = [];
  while (walker.nextNode()) {
    const range = new Range();
    range.selectNodeContents(walker.currentNode);
    const frame = (walker.currentNode.parentElement.closest('.cells > span, .badge, .card, .says') ?? pane).getBoundingClientRect();
    for (const box of range.getClientRects()) texts.push({node: walker.currentNode, box, frame});
  }
  const overlap = (a, b) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 0.5 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 2;
  const right = pane.getBoundingClientRect().right;
  return [
    ...texts.filter(({box, frame}) => box.left < frame.left - 1 || box.right > Math.min(frame.right, right) + 1).map(t => t.node.data),
    ...texts.flatMap((a, i) => texts.slice(i + 1).filter(b => a.node !== b.node && overlap(a.box, b.box)).map(b => [a.node.data, b.node.data])),
  ];
}"""


def show(page, url):
    page.goto(url)
    page.wait_for_selector("html[data-loaded]")


def rows(page):
    return page.locator(".points button")


def captions(page):
    return page.locator(".points .words").evaluate_all("all => all.map(words => words.firstChild.data)")


def heading(page):
    return page.locator(".cluster h2")


def card(page, name):
    return page.locator(".card", has=page.locator(f".card-head b:text-is('{name}')"))


def terms(cells):
    return " ".join(cells.all_inner_texts())


def assert_chosen(page, place, caption):
    expect(heading(page)).to_have_text(caption)
    assert rows(page).evaluate_all("all => all.flatMap((row, i) => row.ariaCurrent === 'true' ? [i] : [])") == [place]


@pytest.mark.parametrize("story", TOLD)
def test_the_mouse_and_the_keys_choose_each_row(page, viewer, story):
    show(page, viewer(*TOLD[story]))
    expect(page.get_by_role("tab", selected=True)).to_have_text("Cluster")
    texts = list(enumerate(captions(page)))
    assert len(texts) >= 2
    page.keyboard.press("Home")
    for place, caption in texts:
        assert_chosen(page, place, caption)
        page.keyboard.press("ArrowDown")
    for place, caption in texts:
        rows(page).nth(place).click()
        assert_chosen(page, place, caption)
    # Now the list has the focus.
    for place, caption in reversed(texts):
        assert_chosen(page, place, caption)
        expect(rows(page).nth(place)).to_be_focused()
        page.keyboard.press("ArrowUp")


@pytest.mark.parametrize("story", TOLD)
def test_no_text_overlaps_or_is_cut_off(page, viewer, story):
    for width in (1280, 900, 360):
        page.set_viewport_size({"width": width, "height": 800})
        page.goto("about:blank")
        show(page, viewer(*TOLD[story]))
        assert rows(page).count() >= 2
        assert page.locator(".points").evaluate(ILLEGIBLE) == []
        for row in rows(page).all():
            row.evaluate("row => row.click()")
            assert page.locator(".card").count() >= 2
            assert page.locator(".cluster").evaluate(ILLEGIBLE) == [], (width, heading(page).inner_text())
        assert page.evaluate("document.documentElement.scrollWidth") == width


def test_the_measurement_finds_overlapping_and_cut_text(page):
    page.set_content(
        '<div id="pane" style="width:100px"><p style="margin:0 0 -12px">one</p>two'
        '<div class="card" style="width:20px">three</div></div>'
    )
    assert page.locator("#pane").evaluate(ILLEGIBLE) == ["three", ["one", "two"]]


def test_a_violation_opens_on_its_wrong_step(page, viewer):
    url = viewer(*FORGOTTEN)
    show(page, url)
    expect(page.locator(".points [aria-current=true]")).to_contain_text("the wrong step")
    expect(page.locator(".cluster-heading")).to_contain_text("n3 restarted without its vote for n1")
    expect(page.locator(".card.wrong")).to_contain_text(re.compile("n3.*no vote"))
    expect(page.locator(".line.own span")).to_have_text("11")
    assert page.requested == [url]


def test_a_model_opens_on_its_wrong_step(page, viewer):
    show(page, viewer(*STORIES["tlc-stale-log/MC"]))
    number = page.locator(".points [aria-current=true][data-part=cause] .badge").inner_text()
    expect(page.locator(".toolbar .position")).to_contain_text(f"State {number} of")
    expect(page.locator(".line.own")).to_contain_text(f"State {number}:")


def test_a_partition_has_a_wall_two_leaders_and_lost_messages(page, viewer):
    show(page, viewer(*MINORITY) + "#point=4")
    assert page.locator(".cut-off .card-head b").all_inner_texts() == ["s1", "s2"]
    assert page.locator("[data-role=leader] .card-head b").all_inner_texts() == ["s1", "s4"]
    expect(page.locator(".wall")).to_have_count(1)
    assert terms(card(page, "s1").locator(".cell")) == "1 1 1 1 1"
    assert terms(card(page, "s1").locator(".cell.committed")) == "1 1"
    assert terms(card(page, "s4").locator(".cell.committed")) == "1 1 2 2"
    assert terms(card(page, "s3").locator(".cell.changed")) == "2 2"
    expect(card(page, "s4").locator(".tally.quorum")).to_contain_text("3 of 5")
    expect(page.locator(".fan .arrived")).to_have_count(2)
    expect(page.locator(".says .lost")).to_have_count(2)
    rows(page).last.click()
    expect(page.locator(".wall")).to_have_count(0)


def test_a_server_that_is_down_has_a_dashed_card(page, viewer):
    show(page, viewer(*STORIES["partition-and-crash/trace"]))
    rows(page).filter(has_text="elm crashes").click()
    expect(card(page, "elm")).to_contain_text("down")
    expect(card(page, "elm")).to_have_css("outline-style", "dashed")
    expect(card(page, "oak")).to_have_css("outline-style", "solid")


def test_the_steps_between_two_points_show_the_cluster_too(page, viewer):
    show(page, viewer(*MINORITY) + "#point=3")
    page.keyboard.press("ArrowRight")
    expect(page.locator(".points [aria-current=true]")).to_have_count(0)
    expect(heading(page)).to_have_text(page.locator(".source .sentence").inner_text())
    assert page.locator(".cut-off .card-head b").all_inner_texts() == ["s1", "s2"]
    expect(card(page, "s4")).to_contain_text("leader, term 2")
    sentence = heading(page).inner_text()
    page.wait_for_url("**show=cluster*")
    page.reload()
    expect(heading(page)).to_have_text(sentence)
    page.keyboard.press("ArrowDown")
    page.wait_for_url("**#point=4")


def test_a_number_on_the_timeline_and_a_row_lead_from_another_tab_to_the_cluster(page, viewer):
    show(page, viewer(*MINORITY) + "#point=2")
    cursor = page.locator(".cursor").bounding_box()
    page.get_by_role("tab", name="Events").click()
    page.keyboard.press("End")
    page.mouse.click(cursor["x"] + 1, page.locator("canvas").bounding_box()["y"] + 8)
    expect(page.locator(".cluster-heading .badge")).to_have_text("2")
    page.get_by_role("tab", name="Logs").click()
    rows(page).first.click()
    page.wait_for_url("**#point=opening")
    expect(heading(page)).to_be_visible()


def test_a_filter_hides_a_card(page, viewer):
    show(page, viewer(*MINORITY) + "#point=4&hide-server=s3")
    assert page.locator(".card-head b").all_inner_texts() == ["s1", "s2", "s4", "s5"]
    expect(page.locator(".cluster-heading .badge")).to_have_text("4")


def test_a_snapshot_and_a_long_run_are_one_cell_each(page, viewer, tmp_path):
    def entries(first, last, term):
        return [{"index": index, "term": term} for index in range(first, last + 1)]

    events = [{"format": "raft-trace", "version": 1}]
    events.append({"event": "roleChanged", "server": "a", "role": "leader", "after": {"currentTerm": 1}})
    events += [{"event": "entriesAppended", "server": name, "entries": entries(1, 900, 1)} for name in "ab"]
    events += [{"event": "committed", "server": name, "index": 900} for name in "ab"]
    events.append({"event": "snapshotTaken", "server": "b", "index": 500, "term": 1})
    events.append({"event": "roleChanged", "server": "b", "role": "leader", "after": {"currentTerm": 1}})
    trace = tmp_path / "long.ndjson"
    trace.write_text("".join(json.dumps(event) + "\n" for event in events))
    show(page, viewer(trace))
    assert terms(page.locator(".ruler span")) == "1–500 501–900"
    assert terms(card(page, "b").locator(".cell.committed")) == "snapshot 1"


def test_hostile_names_stay_text(page, viewer, tmp_path):
    show(page, viewer(write_two_leaders(tmp_path / "<b>&.ndjson", HOSTILE_NAMES)))
    assert any(name.startswith("</text>") for name in page.locator(".card-head b").all_inner_texts())
    expect(page.locator(".cluster script, .points script, .points b")).to_have_count(0)
    assert page.locator(".cluster").evaluate(ILLEGIBLE) == []


@pytest.mark.parametrize("incident", INCIDENTS)
def test_an_incident_opens_on_its_logs(page, viewer, incident):
    show(page, viewer(*STORIES[incident]))
    expect(page.get_by_role("tab", selected=True)).to_have_text("Logs")
    expect(page.get_by_role("tab", name="Cluster")).to_be_hidden()
    expect(page.locator(".points")).to_be_hidden()


@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_accessibility(page, viewer, accessibility_faults, scheme):
    page.emulate_media(color_scheme=scheme)
    for url in [viewer(*MINORITY) + "#point=4", viewer(*FORGOTTEN)]:
        show(page, url)
        assert accessibility_faults(page) == []
