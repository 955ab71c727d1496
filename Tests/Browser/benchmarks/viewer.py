"""Measures how fast the viewer opens and steps with 100,000 events, and how fast its log pane scrolls with 200,000 lines.

The peers in the same run are a page that only parses the same data, and a key press that changes nothing.
"""

import argparse
import base64
import gzip
import os
import random
import re
import shutil
import statistics
import subprocess
import tempfile
import time
from datetime import datetime, timedelta
from itertools import islice
from pathlib import Path

from playwright.sync_api import Browser, Page, sync_playwright

ROOT = Path(__file__).resolve().parents[3]

# Resolves after the next frame has been painted.
PAINTED = "new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))"
PRESS = f"""async (key) => {{
  const start = performance.now();
  dispatchEvent(new KeyboardEvent('keydown', {{ key }}));
  await {PAINTED};
  return performance.now() - start;
}}"""
# Returns the milliseconds between frames while the log pane scrolls by some pixels in each.
SCROLL = """async (distance) => {
  const list = document.querySelector('.log-list');
  const times = [];
  list.scrollTop = 0;
  for (let i = 0; i <= 200; i++) {
    times.push(await new Promise((resolve) => requestAnimationFrame(() => resolve(performance.now()))));
    list.scrollTop += distance;
  }
  return times.slice(1).map((time, i) => time - times[i]);
}"""
RECORDING = ROOT / "Tests/Clusters/Recordings/etcd-7-kill"


def write_logs(folder: Path, count: int) -> list[Path]:
    """Pads the logs of a recorded run with requests whose keys and durations are random."""
    generator, files = random.Random(1), []
    sources = sorted(RECORDING.glob("*.log.gz"))
    for source in sources:
        lines = gzip.decompress(source.read_bytes()).decode().splitlines()
        moment = datetime.fromisoformat(re.findall(r'"ts":"([^"]+)Z"', "".join(lines))[-1])
        while len(lines) < -(-count // len(sources)):
            moment += timedelta(microseconds=generator.randrange(20_000))
            key = f"/registry/{generator.choice(['pods', 'leases', 'events'])}/web-{generator.getrandbits(32):08x}"
            lines.append(
                f'{{"level":"info","ts":"{moment.isoformat(timespec="microseconds")}Z","caller":"v3rpc/interceptor.go:197",'
                f'"msg":"request stats","time spent":"{generator.random() * 9:.6f}ms","remote":"10.0.0.7:{generator.randrange(32768, 60000)}",'
                f'"response type":"/etcdserverpb.KV/Range","response size":{generator.randrange(9000)},"request content":"{key}"}}'
            )
        files.append(folder / source.stem)
        files[-1].write_text("\n".join(lines) + "\n")
    return files


def write_trace(binary: Path, folder: Path, events: int) -> Path:
    """Simulates five servers with faults, and keeps the first events."""
    whole, trace = folder / "whole.ndjson", folder / "trace.ndjson"
    options = ["--seed", "1", "--servers", "5", "--features", "snapshots", "--max-steps", str(events * 3 // 4 + 100)]
    subprocess.run([binary, "simulate", *options, "-o", whole], check=True, capture_output=True)
    with whole.open() as lines:
        trace.write_text("".join(islice(lines, events + 1)))
    return trace


def write_peer(viewer: Path) -> Path:
    """Writes a page that parses the viewer's data and draws nothing."""
    data = re.findall(r'<script id="(?:data|lines)".*?</script>', viewer.read_text(), re.DOTALL)
    assert len(data) == 2, f"{viewer} has no data"
    peer = viewer.with_name("peer.html")
    # The peer gets plain JSON, so the viewer's time to decompress it counts against the viewer.
    for i, element in enumerate(data):
        if packed := re.fullmatch(r'(<script id="\w+") type="application/gzip">(.*)</script>', element):
            data[i] = f'{packed[1]} type="application/json">{gzip.decompress(base64.b64decode(packed[2])).decode()}</script>'
    script = "for (const id of ['data', 'lines']) document.body.append(JSON.parse(window[id].textContent).traces.length)"
    peer.write_text(f'<!DOCTYPE html><meta charset="utf-8"><body>{"".join(data)}<script type="module">{script}</script>')
    return peer


def open_page(browser: Browser, file: Path) -> Page:
    page = browser.new_page(viewport={"width": 1280, "height": 800})
    page.goto(file.as_uri(), timeout=120_000)
    return page


def opening_times(browser: Browser, file: Path) -> tuple[float, float]:
    """Returns the milliseconds from the start of navigation to the first frame, and to a frame after everything has loaded."""
    page = open_page(browser, file)
    page.wait_for_function("document.documentElement.dataset.loaded ?? !document.querySelector('[type$=gzip]')", timeout=120_000)
    loaded = page.evaluate(f"async () => {{ await {PAINTED}; return performance.now(); }}")
    first = page.wait_for_function("performance.getEntriesByName('first-contentful-paint')[0]?.startTime").json_value()
    page.close()
    return first, loaded


def measure(browser: Browser, viewer: Path, rounds: int) -> None:
    peer = write_peer(viewer)
    rows = [(*opening_times(browser, viewer), opening_times(browser, peer)[1]) for _ in range(rounds)]
    first, loaded, other = (statistics.median(times) for times in zip(*rows, strict=True))
    print(f"only parsing the data: {other:.0f} ms")
    print(f"first frame: {first:.0f} ms (target 2,000); ratio {first / other:.2f}")
    print(f"with all original lines: {loaded:.0f} ms; ratio {loaded / other:.2f}")

    page = open_page(browser, viewer)
    page.wait_for_selector("html[data-loaded]", timeout=120_000)
    page.get_by_role("tab", name="Events").click()
    page.get_by_role("button", name="All events").click()
    page.evaluate(PRESS, "End")
    idle = statistics.median(page.evaluate(PRESS, "x") for _ in range(40))
    for name, key in [("step", "ArrowUp"), ("jump to an election", "E")]:
        before = page.locator(".position").inner_text()
        times = sorted(page.evaluate(PRESS, key) for _ in range(100))
        assert page.locator(".position").inner_text() != before, f"{key} did not move"
        median = statistics.median(times)
        print(f"{name}: {median:.1f} ms (target 50), 95th percentile {times[94]:.1f} ms; ", end="")
        print(f"idle frame: {idle:.1f} ms; ratio {median / idle:.2f}")


def measure_logs(browser: Browser, viewer: Path) -> None:
    page = open_page(browser, viewer)
    page.wait_for_selector("html[data-loaded]", timeout=120_000)
    page.get_by_role("tab", name="Events").click()
    print(f"lines loaded: {page.evaluate('performance.now()'):.0f} ms; opening the pane: {page.evaluate(PRESS, 'l'):.0f} ms")
    page.get_by_role("button", name="Collapse repeats").click()
    page.get_by_role("button", name="Hide the timeline").click()
    page.evaluate(PRESS, "Home")
    idle = statistics.median(page.evaluate(SCROLL, 0))
    for name, distance in [("wheel", 100), ("scroll bar", 15_000)]:
        times = sorted(page.evaluate(SCROLL, distance))
        assert page.locator(".log-row").first.get_attribute("aria-posinset") != "1", "the pane did not scroll"
        median = statistics.median(times)
        print(f"frame with the {name}: {median:.1f} ms, 95th percentile {times[189]:.1f} ms; ratio to an idle frame {median / idle:.2f}")
    start = time.perf_counter()
    page.get_by_role("searchbox").fill("leases/web-[0-9]+a")
    page.evaluate(PAINTED)
    print(f"search: {page.locator('.matches').inner_text()}, {(time.perf_counter() - start) * 1000:.0f} ms")


def write_viewer(binary: Path, viewer: Path, inputs: list[Path]) -> Path:
    start = time.perf_counter()
    command: list[Path | str] = [binary, "view", "--no-open", "--max-lines", "400000", "-o", viewer, *inputs]
    extent = subprocess.run(command, check=True, capture_output=True, text=True).stderr.split(": ")[-1].strip()
    sizes = f"{sum(file.stat().st_size for file in inputs) / 1e6:.1f} MB to {viewer.stat().st_size / 1e6:.1f} MB"
    print(f"write: {extent}, {sizes}, {time.perf_counter() - start:.1f} s")
    return viewer


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--binary", type=Path, default=os.environ.get("RAFT_TRACE", ROOT / ".build/release/raft-trace"))
    parser.add_argument("--events", type=int, default=100_000, help="the length of the simulated trace; 0 skips it")
    parser.add_argument("--lines", type=int, default=200_000, help="the length of the logs; 0 skips them")
    parser.add_argument("--trace", type=Path, help="use this trace instead of a simulated one")
    parser.add_argument("--rounds", type=int, default=5, help="how often each page is opened")
    arguments = parser.parse_args()

    with tempfile.TemporaryDirectory() as folder, sync_playwright() as playwright:
        binary, viewer = arguments.binary, Path(folder) / "viewer.html"
        chromium = os.environ.get("CHROMIUM") or shutil.which("chromium-headless-shell")
        browser = playwright.chromium.launch(executable_path=chromium)
        if arguments.events > 0:
            trace = arguments.trace or write_trace(binary, Path(folder), arguments.events)
            measure(browser, write_viewer(binary, viewer, [trace]), arguments.rounds)
        if arguments.lines > 0:
            measure_logs(browser, write_viewer(binary, viewer, write_logs(Path(folder), arguments.lines)))
        browser.close()


if __name__ == "__main__":
    main()
