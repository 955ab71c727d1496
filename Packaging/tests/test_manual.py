"""The links of the manual, which the packages ship without the source code."""

import re
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
PATTERNS = ["*.md", "Documentation/**/*.md", "integrations/*/README.md", "Packaging/README.md", "samples/README.md"]
PAGES = [page for pattern in PATTERNS for page in ROOT.glob(pattern)]


def prose(page):
    return re.sub(r"```.*?```", "", page.read_text(encoding="utf-8"), flags=re.DOTALL)


def anchors(page):
    headings = re.findall(r"^#+ (.*)", prose(page), re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


@pytest.mark.parametrize("page", sorted(PAGES), ids=lambda page: str(page.relative_to(ROOT)))
def test_links_resolve_and_keep_users_out_of_the_code(page):
    is_for_users = page.name != "CONTRIBUTING.md" and "Contributing" not in page.relative_to(ROOT).parts
    for link in re.findall(r"\]\((?!https?:)([^)\s]+)\)", prose(page)):
        path, _, anchor = link.partition("#")
        target = (page.parent / path).resolve() if path else page
        assert target.exists(), link
        if anchor and target.suffix == ".md":
            assert anchor in anchors(target), link
        if is_for_users:
            assert target.relative_to(ROOT).parts[0] not in ("Sources", "Tests"), link
