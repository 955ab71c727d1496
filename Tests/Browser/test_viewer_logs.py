"""Reads the viewer's log pane: merging, filters, collapsing, the search, omitted lines and privacy."""

import base64
import gzip
import json
import random
import re
import subprocess
from pathlib import Path
from urllib.request import urlopen

import pytest
from playwright.sync_api import expect

TESTS = Path(__file__).resolve().parents[1]
PARTITION = sorted((TESTS / "Clusters/Recordings/etcd-105-partition+quota").glob("*.log.gz"))
TWO_LEADERS = sorted((TESTS.parent / "samples/etcd-two-leaders").glob("*.log"))
PATTERNS = [
    '"level":"warn"',
    "became (leader|candidate)",
    "term [0-9]+",
    r"127\.0\.0\.1[12]:[[:digit:]]{4}",
    '^\\{"level":"info".*raft',
    'timeout"\\}$',
    "MsgVote(Resp)?",
    "Leader|Vote",
    r"\<peer\>",
    "[a-f0-9]{16} (is|has) ",
]
# Scrolls through the list and returns every row.
ALL_ROWS = """async (list) => {
  const rows = [];
  for (let top = 0; top < list.scrollHeight; top += list.clientHeight) {
    list.scrollTop = top;
    await new Promise(requestAnimationFrame);
    for (const row of list.querySelectorAll('[role=option]')) {
      const part = (name) => row.querySelector(name)?.textContent ?? '';
      rows[row.getAttribute('aria-posinset') - 1] = {
        file: Number(row.dataset.file), line: Number(row.dataset.line), time: part('.time'), server: part('.writer'),
        level: part('.level'), repeats: part('.repeats'), text: part('.text') || row.textContent,
      };
    }
  }
  return rows;
}"""


def lines_of(file):
    return (gzip.decompress(file.read_bytes()) if file.suffix == ".gz" else file.read_bytes()).decode().splitlines()


def show(page, url, fragment="logs=full"):
    page.goto("about:blank")
    page.goto(f"{url}#{fragment}")
    page.wait_for_selector("html[data-loaded]")
    return page.get_by_role("region", name="Logs", exact=True)


def rows(page):
    return page.locator(".log-list").evaluate(ALL_ROWS)


def current(page):
    return page.locator(".log-row.current")


def entry(time, message, level="info", **fields):
    return json.dumps({"level": level, "ts": f"2026-11-23T{time}Z", "caller": "x/y.go:1", "msg": message, **fields}, separators=(",", ":"))


def extended(folder, **more):
    """Copies the logs of a sample, and adds lines to the ends of some."""
    for file in TWO_LEADERS:
        (folder / file.name).write_text("\n".join(lines_of(file) + more.get(file.stem, [])) + "\n")
    return [folder / file.name for file in TWO_LEADERS]


def decompressed(url):
    def unpack(match):
        return gzip.decompress(base64.b64decode(match[1])).decode()

    return re.sub(r'<script id="\w+" type="application/gzip">([^<]*)', unpack, urlopen(url).read().decode())


def test_merges_all_lines_by_time(page, viewer):
    show(page, viewer(*TWO_LEADERS), "logs=full&repeats=all")
    shown = rows(page)
    assert [row["time"] for row in shown] == sorted(row["time"] for row in shown)
    for file in TWO_LEADERS:
        assert [row["line"] for row in shown if row["server"] == file.stem] == list(range(1, len(lines_of(file)) + 1))
    assert page.locator(".log-row").count() < 80


def test_keeps_stack_traces_and_the_order_of_a_file(page, viewer, tmp_path):
    first = [entry("10:00:02.0", "alpha", "error"), "goroutine one", "\tmain.go", entry("10:00:00.0", "the clock stepped back")]
    second = [entry("10:00:01.0", "before"), entry("10:00:02.0", "simultaneous"), entry("10:00:03.0", "after")]
    show(page, viewer(*extended(tmp_path, n1=first, n2=second)))
    shown = [(row["text"].split()[0], row["level"]) for row in rows(page)[-7:] if row["text"].split()[0] != "simultaneous"]
    assert shown == [("before", ""), ("alpha", "error"), ("goroutine", "error"), ("main.go", "error"), ("the", ""), ("after", "")]


@pytest.mark.parametrize("form", ["cat", "compose", "newest first", "document"])
def test_finds_the_servers_in_other_forms_of_the_same_logs(page, viewer, tmp_path, form):
    lines = [(file.stem, line) for file in TWO_LEADERS for line in lines_of(file)]
    by_time = sorted(lines, key=lambda one: json.loads(one[1])["ts"])
    records = [{"kubernetes": {"pod_name": name}, "log": line} for name, line in by_time]
    texts = {
        "cat": {"all.log": "\n".join(line for _, line in lines)},
        "compose": {"all.log": "\n".join(f"{name}  | {line}" for name, line in by_time)},
        "newest first": {file.name: "\n".join(reversed(lines_of(file))) for file in TWO_LEADERS},
        "document": {"all.json": json.dumps(records)},
    }[form]
    for name, text in texts.items():
        (tmp_path / name).write_text(text + "\n")
    show(page, viewer(tmp_path), "logs=full&repeats=all")
    shown = [(row["time"], row["server"]) for row in rows(page)]
    assert [time for time, _ in shown] == sorted(time for time, _ in shown)
    assert sorted(shown) == sorted((json.loads(line)["ts"][11:23], name) for name, line in lines)


def test_shows_the_message_first_and_the_original_below(page, viewer, tmp_path):
    line = entry("10:00:00.0", 'a "quoted" <b>word</b>', "warn", id=2**63 + 1, error="no route")
    pane = show(page, viewer(*extended(tmp_path, n1=[line])))
    pane.get_by_role("listbox").press("End")
    expect(current(page).locator(".text")).to_have_text('a "quoted" <b>word</b> error="no route" id=9223372036854775809')
    assert pane.locator(".log-detail code").text_content() == line
    page.get_by_role("button", name="Original").click()
    expect(current(page).locator(".text")).to_have_text(line)


def test_shows_and_finds_names_in_place_of_ids(page, viewer):
    pane = show(page, viewer(*TWO_LEADERS))
    page.get_by_role("searchbox").fill("n2 became leader")
    expect(pane.locator(".text")).to_have_text(["n2 became leader at term 2"])
    assert "".join(pane.locator("mark").all_text_contents()) == "n2 became leader"
    expect(pane.locator(".text b")).to_have_attribute("title", "f3d00e7a27031cbc")


@pytest.mark.parametrize("recording", ["nats-3-kill", "ovn-5442-kill", "rabbitmq-132-healthy", "consul-5304-healthy", "incus-5433-kill"])
def test_a_row_does_not_repeat_the_loggers_header(page, viewer, recording):
    show(page, viewer(*sorted((TESTS / "Clusters/Recordings" / recording).glob("*.log.gz"))))
    # For a line without a message, `text` is the whole row.
    texts = [row["text"] for row in rows(page) if not row["text"].startswith(row["time"] + row["server"])]
    assert len(texts) > 10
    assert [text for text in texts if re.match(r".{0,24}\d\d:\d\d:\d\d|\[(INF|DBG|WRN|ERR|info)\]|\|?\d+\|", text)] == []


def test_a_json_lines_message_is_whole_after_its_caller(page, viewer, tmp_path):
    line = '{"level":"warn","ts":"2026-11-23T10:00:00.1Z","caller":"rafthttp/stream.go:421","msg":"lost a stream"}'
    show(page, viewer(*extended(tmp_path, n1=[line])))
    assert rows(page)[-1]["text"] == "lost a stream"


def test_a_row_keeps_what_no_column_says(page, viewer, tmp_path):
    shown = {
        "[7] 2026/11/23 10:00:00.000001 [FTL] no space": "[FTL] no space",
        "2026-11-23T10:00:01Z stderr F [7] 2026/11/23 10:00:01.000001 [DBG] wrapped": "wrapped",
        "2026-11-23T10:00:02Z INFO 2026-11-22 09:00:00 was yesterday": "2026-11-22 09:00:00 was yesterday",
        "2026-11-23T10:00:03Z [5] is a server": "[5] is a server",
    }
    show(page, viewer(*extended(tmp_path, n1=list(shown))))
    assert [row["text"] for row in rows(page)[-4:]] == list(shown.values())


@pytest.mark.parametrize(("recording", "identity", "name"), [("nats-3-kill", "44jzkV9D", "n2"), ("ovn-5442-kill", "13ad", "n2")])
def test_shows_names_in_place_of_short_ids(page, viewer, recording, identity, name):
    pane = show(page, viewer(*sorted((TESTS / "Clusters/Recordings" / recording).glob("*.log.gz"))), f"logs=full&search={identity}")
    expect(pane.locator(f".text b[title='{identity}']").first).to_have_text(name)


def test_a_short_id_stays_if_it_may_be_something_else(page, viewer, tmp_path):
    for file in (TESTS / "Clusters/Recordings/ovn-5442-kill").glob("*.log.gz"):
        text = "\n".join(lines_of(file)).replace("a340", "face").replace("bd3d", "365d")
        (tmp_path / file.stem).write_text(text + "\n2026-12-28T05:08:00.000Z|00099|main|INFO|needle face 365d 13ad [fe80::13ad]\n")
    pane = show(page, viewer(tmp_path), "logs=full&search=needle")
    expect(pane.locator(".text").first).to_have_text("needle face 365d n2 [fe80::13ad]")


def test_shows_the_lines_around_a_match(page, viewer):
    show(page, viewer(*TWO_LEADERS), "logs=full&repeats=all")
    every = [(row["server"], row["line"]) for row in rows(page)]
    page.get_by_role("searchbox").fill("n2 became leader")
    page.get_by_role("button", name="Lines around").click()
    match = every.index(("n2", 148))
    assert [(row["server"], row["line"]) for row in rows(page)] == every[match - 3 : match + 4]


def test_filters_by_server_and_level_and_a_link_keeps_them(page, viewer):
    show(page, viewer(*PARTITION), "logs=full&repeats=all")
    for menu, name in [("Servers", "n1"), ("Levels", "info")]:
        page.locator("summary:visible", has_text=menu).click()
        page.get_by_role("checkbox", name=name).uncheck()
    page.wait_for_url("**hide-server=n1*hide-level=info*")
    page.reload()
    shown = rows(page)
    assert {row["server"] for row in shown} == {"n2", "n3"}
    assert len(shown) == sum(bool(re.search('"level":"(warn|error)"', line)) for file in PARTITION[1:] for line in lines_of(file))


def test_collapses_repetitions_and_expands_them(page, viewer, tmp_path):
    flood = [entry(f"10:00:{i:02}.0", "probe failed", "warn", peer=f"10.0.0.{i % 2}", took=f"{i}ms") for i in range(40)]
    pane = show(page, viewer(*extended(tmp_path, n1=flood)), "logs=full&search=probe+failed")
    expect(page.locator(".matches")).to_have_text("40 found")
    expect(pane.locator(".repeats")).to_have_text(["▸ 20× until 10:00:38", "▸ 20× until 10:00:39"])
    pane.locator(".repeats").first.click()
    assert len(rows(page)) == 21
    for key, count in [("ArrowDown", 21), ("ArrowRight", 40), ("End", 40), ("ArrowLeft", 21)]:
        pane.get_by_role("listbox").press(key)
        assert len(rows(page)) == count


def test_follows_the_step_and_leads_back_to_events(page, viewer):
    pane = show(page, viewer(*TWO_LEADERS), "show=all")
    page.get_by_role("button", name="n2.log:148", exact=True).click()
    expect(current(page)).to_have_attribute("data-line", "148")
    page.keyboard.press("e")
    expect(current(page)).to_be_in_viewport()
    expect(current(page).locator(".place")).not_to_contain_text(":148")
    expect(current(page)).to_contain_text("became leader")
    page.get_by_role("searchbox").fill("n3.log:73")
    page.get_by_role("searchbox").press("Enter")
    page.keyboard.press("Escape")
    page.keyboard.press("ArrowUp")
    pane.locator("[data-line='73']", has_text="became leader").click()
    pane.get_by_role("listbox").press("Enter")
    expect(page.locator(".row[aria-selected=true]")).to_contain_text("n3 becomes leader")


def test_follows_the_selection_of_the_timeline(page, viewer):
    pane = show(page, viewer(*PARTITION), "logs=open&repeats=all&zoom=all")
    times = [row["time"] for row in rows(page)]
    box = page.locator("canvas").bounding_box()
    page.mouse.move(box["x"] + 0.3 * box["width"], box["y"] + 30)
    page.mouse.down()
    page.mouse.move(box["x"] + 0.6 * box["width"], box["y"] + 30, steps=3)
    page.mouse.up()
    first, last = re.findall(r"\d\d:\d\d:\d\d\.\d+", page.locator("button.range").inner_text())
    expect(pane).to_contain_text("in the selected period")
    selected = [row["time"] for row in rows(page)]
    assert 0 < len(selected) < len(times)
    assert all(first <= time <= last for time in selected)
    assert [time for time in selected if first < time < last] == [time for time in times if first < time < last]


def test_showing_a_line_lifts_what_hides_it(page, viewer):
    show(page, viewer(*TWO_LEADERS), "logs=open&hide-level=info&search=warn")
    expect(current(page)).to_have_count(0)
    page.get_by_role("tab", name="Events").click()
    page.keyboard.press("f")
    page.keyboard.press("F")
    page.get_by_role("button", name="n2.log:148", exact=True).click()
    expect(current(page)).to_have_attribute("data-line", "148")
    expect(current(page)).to_be_in_viewport()
    expect(page.get_by_role("button", name="Only matches")).to_have_attribute("aria-pressed", "false")
    page.wait_for_url("**line=n2.log%3A148")
    assert "hide-level" not in page.url


def test_the_search_counts_as_grep_does(page, viewer):
    show(page, viewer(*PARTITION), "show=overview")
    text = "\n".join(line for file in PARTITION for line in lines_of(file))
    for options in ["-ciE", "-cE"]:
        for pattern in PATTERNS:
            count = int(subprocess.run(["grep", options, pattern], input=text, text=True, capture_output=True, check=True).stdout)
            page.get_by_role("searchbox").fill(pattern)
            expect(page.locator(".matches"), pattern).to_have_text(re.compile(f"^{count:,} found| of {count:,}$"))
            expect(page.locator(".log-extent")).to_contain_text(f"{count:,} of ")
        page.locator(".search-result p button").click()


def test_an_invalid_pattern_gets_a_message(page, viewer):
    show(page, viewer(*TWO_LEADERS))
    page.get_by_role("searchbox").fill("voters=(")
    count = sum("voters=(" in line for file in TWO_LEADERS for line in lines_of(file))
    expect(page.get_by_role("status")).to_contain_text(re.compile(f"not a regular expression .* plain text. {count} lines match"))


def test_a_search_leads_to_a_line_that_is_no_event(page, viewer, tmp_path):
    pane = show(page, viewer(*extended(tmp_path, n3=[entry("10:00:00.0", "a needle")])), "")
    expect(pane).to_be_hidden()
    page.keyboard.type("/needle\n")
    expect(current(page)).to_contain_text("a needle")
    expect(page.locator(".matches")).to_have_text("1 of 1")


def test_says_what_the_filters_of_the_command_left_out(page, viewer, tmp_path):
    # The final state cites the last line of each log, so the page keeps it.
    more = [entry("10:00:00.0", "a needle")] * 3 + [entry("10:00:01.0", "the end")]
    url = viewer("--until", "2026-11-23T09:00:00Z", *extended(tmp_path, n3=more))
    assert "needle" not in decompressed(url)
    show(page, url)
    assert f"3 lines left out before n3.log:{len(lines_of(TWO_LEADERS[2])) + 4}" in [row["text"] for row in rows(page)]
    page.get_by_role("searchbox").fill("needle")
    expect(page.get_by_role("status")).to_contain_text("leaves out 3 lines by the filters on the command line. That text was not searched.")


def test_keeps_errors_and_cited_lines_if_not_all_fit(page, viewer, tmp_path):
    generator = random.Random(1)
    noise = [entry(f"10:{i // 60 % 60:02}:{i % 60:02}.0", "noise", blob=generator.randbytes(4500).hex()) for i in range(1800)]
    noise[1700] = entry("10:28:20.0", "the disk is on fire", "error")
    url = viewer(*extended(tmp_path, n1=noise))
    assert 8_000_000 < len(urlopen(url).read()) <= 10_000_000
    show(page, url, "logs=full&search=noise")
    missing = 1799 - int(page.locator(".matches").inner_text().split()[0].replace(",", ""))
    expect(page.get_by_role("status")).to_contain_text(f"The page leaves out {missing} lines to limit its size.")
    page.get_by_role("searchbox").fill("on fire")
    page.get_by_role("searchbox").press("Enter")
    page.get_by_role("button", name="All lines").click()
    gaps = [row["text"] for row in rows(page) if "left out" in row["text"]]
    assert missing > 0
    assert sum(int(gap.split()[0]) for gap in gaps) == missing
    page.get_by_role("searchbox").fill("became leader")
    expect(page.locator(".matches")).to_contain_text(str(sum("became leader" in line for file in TWO_LEADERS for line in lines_of(file))))


def test_a_flood_of_one_message_gives_way_to_rare_lines(viewer, tmp_path):
    flood = [entry(f"10:{i // 60 % 60:02}:{i % 60:02}.0", "served a request", number=f"{i}") for i in range(3600)]
    flood[1800] = entry("10:30:00.0", "reloaded the certificates")
    files = extended(tmp_path, n1=flood)
    assert decompressed(viewer(*files)).count("served a request") == 3599
    text = decompressed(viewer("--max-lines", "2000", *files))
    assert "reloaded the certificates" in text
    assert "became leader" in text
    assert 1000 <= text.count("served a request") < 2000


def test_a_key_is_masked_if_its_first_line_is_left_out(viewer, tmp_path):
    early = [entry("10:00:00.0", "padding")] * 2500 + ["2026-11-23T10:00:00Z INFO -----BEGIN RSA PRIVATE KEY-----"]
    late = ["2026-11-23T10:00:05Z ERROR kept SEKRET5abcdefgh", "2026-11-23T10:00:05Z ERROR -----END RSA PRIVATE KEY-----"]
    files = extended(tmp_path, n1=early + late)
    # The first server's events are before the period, so another log has one within it.
    files[1].write_text(files[1].read_text() + entry("10:00:06.0", "raft.node: 1 lost leader 2 at term 9") + "\n")
    text = decompressed(viewer("--since", "2026-11-23T10:00:03Z", *files))
    assert "ERROR kept [masked]" in text
    assert "BEGIN RSA" not in text


def test_secrets_and_names_are_absent_from_the_decompressed_page(viewer, tmp_path):
    planted = [
        entry("10:00:00.0", "early mention of ledgerdb"),
        entry("10:00:01.0", "login", password="SEKRET1", url="postgres://app:SEKRET2@db.acme.com/app", peer="10.77.88.99:2380"),
        "Authorization: Bearer SEKRET3abcdef",
        "-----BEGIN RSA PRIVATE KEY-----",
        "SEKRET4abcdefgh",
        "-----END RSA PRIVATE KEY-----",
        entry("10:00:02.0", "dial tcp: lookup ledgerdb: no such host"),
    ]
    # Each ampersand takes six bytes in the page, which makes it large enough to be compressed.
    padding = [entry("09:00:00.0", "&" * 1000)] * 100
    files = extended(tmp_path, n1=padding + planted + padding)
    plain, redacted = viewer(*files), viewer("--redact", *files)
    assert b'<script id="lines" type="application/gzip">' in urlopen(plain).read()
    for text, is_redacted in [(decompressed(plain), False), (decompressed(redacted), True)]:
        assert "early mention" in text
        assert "SEKRET" not in text
        assert [name in text for name in ["ledgerdb", "acme.com", "10.77.88.99"]] == [not is_redacted] * 3


def test_a_comparison_holds_only_the_lines_around_events(raft_trace, tmp_path):
    padding = [entry("10:00:00.0", "padding")] * 5
    extended(tmp_path, n1=[*padding, entry("10:00:00.0", "a needle"), *padding])
    raft_trace("diff", tmp_path, "samples/etcd-leader-killed", "-o", tmp_path / "diff.html", statuses=(0, 1))
    text = decompressed((tmp_path / "diff.html").as_uri())
    assert "became leader" in text
    assert "needle" not in text


@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_the_pane_is_accessible(page, viewer, accessibility_faults, scheme):
    page.emulate_media(color_scheme=scheme)
    pane = show(page, viewer(*PARTITION), "show=overview")
    for key in ["Home", "j"]:
        page.keyboard.press(key)
    expect(current(page)).to_have_attribute("aria-posinset", "2")
    for query in ["", "warn|leader", "no such text"]:
        page.get_by_role("searchbox").fill(query)
        assert accessibility_faults(page) == []
    page.get_by_role("tab", name="Events").click()
    expect(pane).to_be_hidden()
