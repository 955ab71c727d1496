"""Reads the viewer's page of an incident: the report, the timeline, long names and clients."""

import re
from pathlib import Path

import pytest
from playwright.sync_api import expect

TESTS = Path(__file__).resolve().parents[1]
PARTITION = sorted((TESTS / "Clusters/Recordings/etcd-105-partition+quota").glob("*.log.gz"))
LONG_NAMES = TESTS / "Fixtures/Output/RunsToDraw/long-names"
DUPLICATE_NAME = TESTS / "Fixtures/Output/RunsToDraw/vault-duplicate-name"
FORCED = TESTS / "Fixtures/Output/RunsToDraw/etcd-forced-new-cluster"
RECOVERED = TESTS / "Fixtures/Diagnosis/DisasterRecoveries/etcd-force-then-old-members-return"


def drag(page, first, last):
    """Drags across the timeline, between two shares of its width."""
    box = page.locator("canvas").bounding_box()
    page.mouse.move(box["x"] + first * box["width"], box["y"] + 30)
    page.mouse.down()
    page.mouse.move(box["x"] + last * box["width"], box["y"] + 30, steps=3)
    page.mouse.up()


def overlapping(locator):
    """The texts of the pairs of elements that cover each other."""
    return locator.evaluate_all(
        """all => all.flatMap((a, i) => all.slice(i + 1).filter(b => {
          const [p, q] = [a, b].map(one => one.getBoundingClientRect());
          return Math.min(p.right, q.right) - Math.max(p.left, q.left) > 1 && Math.min(p.bottom, q.bottom) - Math.max(p.top, q.top) > 2;
        }).map(b => [a.textContent, b.textContent]))"""
    )


def test_lists_the_final_state_the_incidents_and_the_leaders(page, viewer):
    page.goto(viewer(*PARTITION))
    expect(page.locator(".final-state").last).to_contain_text("The cluster refuses writes")
    quota = page.locator(".incident").first
    for words in ["ongoing", "the database has reached its size quota", "Cause:", "To fix it:"]:
        expect(quota).to_contain_text(words)
    expect(page.locator(".incident.ended")).to_contain_text("cut off from the other servers")
    expect(page.locator(".item.leader").last).to_contain_text("n1")
    expect(page.locator(".diagram")).to_be_hidden()


def test_a_leader_leads_to_its_line_and_its_event(page, viewer):
    page.goto(viewer(*PARTITION))
    page.locator("summary", has_text="Leaders").click()
    page.locator(".item.leader a").last.click()
    expect(page.locator(".log-row.current")).to_contain_text("became leader at term 3")
    page.get_by_role("tab", name="Events").click()
    expect(page.locator(".row[aria-selected=true]")).to_contain_text("becomes leader in term 3")
    expect(page.locator(".line.own")).to_contain_text("became leader at term 3")


def test_pointing_at_the_timeline_explains_each_row(page, viewer):
    page.goto(viewer(*PARTITION) + "#zoom=all")
    box = page.locator("canvas").bounding_box()
    texts = set()
    for y in range(2, int(box["height"]), 5):
        page.mouse.move(box["x"] + box["width"] / 2, box["y"] + y)
        texts.add(page.get_by_role("tooltip").inner_text())
    for words in ["leader, term 3", "n3: follower", "cut off from the other servers"]:
        assert any(words in text for text in texts), texts


def test_a_range_chooses_the_events_and_a_link_keeps_it(page, viewer):
    page.goto(viewer(*PARTITION) + "#show=all&zoom=all")
    drag(page, 0.3, 0.6)
    page.wait_for_url("**range=*")
    period = page.locator("button.range").inner_text()
    zoom = page.locator("canvas").get_attribute("aria-label")
    assert "zoom 1×" not in zoom
    page.keyboard.press("Home")
    first = page.locator(".row").first.get_attribute("data-step")
    assert int(first) > 1
    page.wait_for_url(f"**step={first}&*")
    page.reload()
    expect(page.locator("button.range")).to_have_text(period)
    expect(page.locator("canvas")).to_have_attribute("aria-label", zoom)
    expect(page.locator(".row").first).to_have_attribute("data-step", first)
    page.locator("button.range").click()
    page.keyboard.press("Home")
    expect(page.locator(".row").first).to_have_attribute("data-step", "1")


def test_a_link_keeps_the_zoom(page, viewer):
    url = viewer(*PARTITION)
    page.goto(url)
    opening = page.locator("canvas").get_attribute("aria-label")
    page.keyboard.type("0++")
    page.wait_for_url(re.compile(r"zoom=\d"))
    page.reload()
    expect(page.locator("canvas")).to_have_attribute("aria-label", re.compile("zoom 4×"))
    page.goto(url + "#zoom=9..1&range=x")
    expect(page.locator("canvas")).to_have_attribute("aria-label", opening)


@pytest.mark.parametrize("width", [700, 1280])
def test_long_names_fit(page, viewer, width):
    page.set_viewport_size({"width": width, "height": 800})
    page.goto(viewer(LONG_NAMES))
    assert page.evaluate("document.documentElement.scrollWidth") == width
    page.get_by_role("tab", name="Events").click()
    page.get_by_role("button", name="All events").click()
    names = page.locator(".lane-name")
    assert names.all_inner_texts() == [f"ip-10-0-{number}-17" for number in (1, 2, 3)]
    assert overlapping(names) == []
    header = page.locator(".diagram-header").bounding_box()
    for box in [name.bounding_box() for name in names.all()]:
        assert header["y"] <= box["y"] <= header["y"] + header["height"] - box["height"] + 1
    assert page.evaluate("document.documentElement.scrollWidth") == width


def test_the_sentences_of_a_proof_are_whole_on_a_narrow_page(page, viewer):
    page.set_viewport_size({"width": 700, "height": 900})
    page.goto(viewer(*sorted((TESTS.parent / "samples/etcd-two-leaders").glob("*.log"))) + "#finding=1")
    cited = page.locator(".row:has(.tag) .sentence")
    assert cited.count() == 4
    assert cited.evaluate_all(
        "all => all.every(one => one.scrollWidth <= one.clientWidth && one.scrollHeight <= one.clientHeight + 1)"
    )


def test_each_client_has_a_lane_and_a_key_chooses_operations(page, viewer, tmp_path):
    steps = [(0, "write", "a", 1), (0, "write", "a", 2), (1, "write", "b", 7), (2, "read", "a", 1)]
    history = tmp_path / "history.edn"
    history.write_text(
        "".join(
            f'{{:process {client}, :type :{phase}, :f :{action}, :key "{key}", :value {value}}}\n'
            for client, action, key, value in steps
            for phase in ("invoke", "ok")
        )
    )
    page.goto(viewer(history) + "#show=all")
    expect(page.locator(".report")).to_contain_text("returned 1. It could have returned only 2.")
    names = page.locator(".lane-name")
    assert names.all_inner_texts() == ["client 0", "client 1", "client 2"]
    assert overlapping(names) == []
    assert len({bar.bounding_box()["x"] for bar in page.locator(".diagram .operation rect").all()}) == 3
    page.get_by_label("Key", exact=True).select_option("Key b")
    expect(page.locator(".row")).to_have_count(2)
    page.wait_for_url("**key=b*")
    page.reload()
    expect(page.locator(".row")).to_have_count(2)


@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_the_report_is_accessible(page, viewer, accessibility_faults, scheme):
    page.emulate_media(color_scheme=scheme)
    page.goto(viewer(*PARTITION))
    page.get_by_role("button", name="Why?").first.click()
    page.locator("summary", has_text="Incidents").click()
    assert accessibility_faults(page) == []


def test_the_lane_and_the_table_show_a_server_as_down_when_the_timeline_does(page, viewer):
    page.goto(viewer(*sorted((TESTS.parent / "samples/etcd-two-leaders").glob("*.log"))) + "#finding=1")
    lanes = page.locator(".diagram-sheet")
    expect(lanes.locator("g:has(> .band.down.is-fact) > title")).to_have_text("n1: down")
    expect(page.locator(".legend")).to_contain_text("possibly down")
    expect(page.locator(".legend")).not_to_contain_text("probably")
    # The peers first miss n1 just after the second election, on which the page opens.
    role = page.locator("table.servers tbody tr").first.locator("td").first
    expect(role).to_have_text("possibly down")
    page.get_by_role("button", name="All events").click()
    roles = []
    for _ in range(15):
        page.keyboard.press("ArrowDown")
        page.evaluate("() => new Promise(requestAnimationFrame)")
        roles.append(role.inner_text())
    assert "down" in roles, roles


def test_a_guess_is_labelled_dashed_and_explained(page, viewer):
    page.goto(viewer(*sorted((TESTS / "Fixtures/Diagnosis/ProcessLives/collector-error-after-stop").glob("*.log.gz"))))
    expect(page.locator(".timeline-legend")).to_contain_text("probably down")
    page.get_by_role("tab", name="Events").click()
    page.get_by_role("button", name="All events").click()
    page.keyboard.press("End")
    expect(page.locator("table.servers")).to_contain_text("probably down")
    expect(page.locator(".legend")).to_contain_text("probably down")
    expect(page.locator(".diagram-sheet rect.band.down.is-guess")).to_have_css("stroke-dasharray", "4px, 3px")


def test_an_incident_has_the_status_that_the_header_gives_it(page, viewer):
    page.goto(viewer(DUPLICATE_NAME))
    expect(page.locator("h1")).to_contain_text("DEGRADED Probably two servers used the same name")
    expect(page.locator(".incident", has_text="the same name").locator(".status")).to_have_text("current")
    page.goto(viewer(FORCED))
    expect(page.locator("h1")).to_have_text("FAULT Writes may have been lost.")
    expect(page.locator(".incident.ongoing, .incident.current").first).to_be_attached()
    page.goto(viewer(RECOVERED))
    expect(page.locator("h1")).to_contain_text("NO FAULT")
    expect(page.locator(".incident").first).to_be_attached()
    expect(page.locator(".incident.ongoing, .incident.current")).to_have_count(0)


def test_the_diagnosis_has_the_evidence_of_check_and_does_not_repeat_the_header(page, viewer, raft_trace):
    assert "n4.log.gz:41  n2 started in a second log" in raft_trace("check", DUPLICATE_NAME).stdout
    page.goto(viewer(DUPLICATE_NAME))
    diagnosis = page.locator(".report section", has=page.get_by_role("heading", name="Diagnosis"))
    expect(diagnosis.locator(".evidence").first).to_contain_text(re.compile(r"n4\S*:41 n2 started in a second log"))
    expect(diagnosis.locator(".item.text", has_text="the same name")).to_have_count(0)
    expect(diagnosis.get_by_role("button", name="Why?")).to_be_visible()


def test_the_link_to_warnings_stays_in_the_chosen_group(page, viewer):
    page.goto(viewer(FORCED))
    groups = page.get_by_label("Group", exact=True)
    other = next(value for value in groups.locator("option").evaluate_all("all => all.map(one => one.value)") if value != groups.input_value())
    groups.select_option(other)
    page.get_by_role("link", name="Warnings and errors in the logs").click()
    expect(page.locator(".log-row.level-info")).to_have_count(0)
    expect(groups).to_have_value(other)
