"""Takes a screenshot of an HTML file or a URL in headless Chromium, for the README and the manual.

For whiteboard.png, pass a served whiteboard's URL with `#scenario=figure-8-broken&at=82`.
"""

import argparse
import os
import shutil
import sys
from pathlib import Path

from playwright.sync_api import Error, sync_playwright


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("page", help="an HTML file or a URL")
    parser.add_argument("image", type=Path, help="the PNG file to write")
    parser.add_argument("--dark", action="store_true", help="use the dark colour scheme")
    arguments = parser.parse_args()

    chromium = os.environ.get("CHROMIUM") or shutil.which("chromium-headless-shell")
    if not chromium:
        sys.exit("Chromium is missing. Run `make tools`, or set CHROMIUM to its path.")
    url = arguments.page if "://" in arguments.page else Path(arguments.page).resolve().as_uri()
    errors: list[str] = []
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=chromium)
        page = browser.new_page(viewport={"width": 1280, "height": 800}, color_scheme="dark" if arguments.dark else "light")
        page.on("pageerror", lambda error: errors.append(str(error)))
        try:
            page.goto(url, wait_until="networkidle")
        except Error as error:
            errors.append(error.message.splitlines()[0])
        if not errors:
            page.screenshot(path=arguments.image)
        browser.close()
    if errors:
        sys.exit(f"{arguments.page}: {errors[0]}")


if __name__ == "__main__":
    main()
