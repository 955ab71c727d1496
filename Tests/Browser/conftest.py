"""Fixtures for the tests that drive raft-trace's pages and diagrams in headless Chromium."""

import os
import shutil
import subprocess
from pathlib import Path

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import sync_playwright

ROOT = Path(__file__).resolve().parents[2]

# A text's box includes the font's leading, so boxes of adjacent lines may share up to two pixels.
MEASURE = """([source, font]) => {
  const parsed = new DOMParser().parseFromString(source, 'image/svg+xml');
  if (parsed.querySelector('parsererror')) return {error: parsed.querySelector('parsererror').textContent};
  const svg = document.importNode(parsed.documentElement, true);
  document.body.replaceChildren(svg);
  const frame = svg.getBoundingClientRect();
  const elements = [...svg.querySelectorAll('text')].filter(text => text.textContent.trim());
  if (font) for (const text of elements) text.style.fontFamily = font;
  const texts = elements.map(text => ({
    text: text.textContent,
    box: text.getBoundingClientRect(),
    size: parseFloat(getComputedStyle(text).fontSize) * Math.hypot(text.getScreenCTM().c, text.getScreenCTM().d),
  }));
  const overlap = (a, b) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 0.5 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 2;
  const inside = box =>
    box.left >= frame.left - 1 && box.right <= frame.right + 1 && box.top >= frame.top - 1 && box.bottom <= frame.bottom + 1;
  return {
    width: frame.width,
    height: frame.height,
    texts: texts.map(t => t.text),
    smallest: Math.min(...texts.map(t => t.size)),
    small: texts.filter(t => t.size < 10.99).map(t => t.text),
    outside: texts.filter(t => !inside(t.box)).map(t => t.text),
    overlaps: texts.flatMap((a, i) => texts.slice(i + 1).filter(b => overlap(a.box, b.box)).map(b => [a.text, b.text])),
    scripts: svg.querySelectorAll('script').length,
  };
}"""


@pytest.fixture(scope="session")
def root():
    """The package's folder."""
    return ROOT


@pytest.fixture(scope="session")
def binary():
    """The executable under test: $RAFT_TRACE, or else the debug build."""
    return Path(os.environ.get("RAFT_TRACE", ROOT / ".build/release/raft-trace")).resolve()


@pytest.fixture(scope="session")
def raft_trace(binary):
    """Runs the executable in the package's folder and requires one of the given exit statuses."""

    def run(*arguments, statuses=(0,)):
        command = [binary, *map(str, arguments)]
        result = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=300, check=False)
        assert result.returncode in statuses, result.stdout + result.stderr
        return result

    return run


@pytest.fixture(scope="session")
def viewer(raft_trace, tmp_path_factory):
    """Writes the page for some arguments of `view` once, and returns its URL."""
    folder, urls = tmp_path_factory.mktemp("viewer"), {}

    def write(*arguments):
        if arguments not in urls:
            file = folder / f"{len(urls)}.html"
            raft_trace("view", "--no-open", "-o", file, *arguments)
            urls[arguments] = file.as_uri()
        return urls[arguments]

    return write


@pytest.fixture(scope="session")
def browser():
    chromium = os.environ.get("CHROMIUM") or shutil.which("chromium-headless-shell")
    assert chromium, "Chromium is missing. Run `make tools`, or set CHROMIUM to its path."
    with sync_playwright() as playwright:
        instance = playwright.chromium.launch(executable_path=chromium)
        yield instance
        instance.close()


@pytest.fixture
def page(browser):
    """A page of 1,280 x 800 pixels. An exception or console error fails the test, unless the test removes it from `page.errors`.

    `page.requested` lists the URL of every request.
    """
    context = browser.new_context(viewport={"width": 1280, "height": 800})
    page = context.new_page()
    page.errors, page.requested = [], []
    page.on("pageerror", lambda error: page.errors.append(str(error)))
    page.on("console", lambda message: message.type == "error" and page.errors.append(message.text))
    page.on("request", lambda request: page.requested.append(request.url))
    yield page
    context.close()
    assert page.errors == []


@pytest.fixture(scope="session")
def accessibility_faults():
    """Scans a page with axe-core and returns each violated rule with the first elements that violate it."""

    def scan(page):
        violations = Axe().run(page).response["violations"]
        return [(rule["id"], [node["html"][:120] for node in rule["nodes"][:3]]) for rule in violations]

    return scan


@pytest.fixture(scope="session")
def mermaid_script():
    """The real Mermaid, which Tests/Browser/install downloads."""
    return Path(os.environ.get("BROWSER_TOOLS", ROOT / ".build-browser")) / "mermaid.js"


@pytest.fixture(scope="module")
def measure(browser):
    """Measures an SVG document, optionally in another font; all tests share one page."""
    page = browser.new_page()
    yield lambda svg, font=None: page.evaluate(MEASURE, [svg, font])
    page.close()
