"""Regenerate the manual's pictures: `python -m tests.screenshots FOLDER`."""

import asyncio
import shutil
import sys
import tempfile
from pathlib import Path
from unittest.mock import patch

from playwright.async_api import async_playwright

from bot.delivery import outbox
from tests.screenshots.camera import PAGE_SETTINGS, Camera
from tests.screenshots.story import Story, photograph_a_write_up, photograph_the_page
from tests.support.browsers import FLAGS, chromium
from tests.support.databases import sqlite_url
from tests.support.stories.workspace import open_workspace


async def take_pictures(browser_path: str, folder: Path) -> None:
    with patch.object(outbox, "CHANNEL_PACE_SECONDS", 0.0):
        async with open_workspace(sqlite_url(folder)) as workspace, async_playwright() as playwright:
            browser = await playwright.chromium.launch(executable_path=browser_path, args=FLAGS)
            page = await browser.new_page(**PAGE_SETTINGS)
            await Story(workspace, Camera(workspace, page, folder)).run()
            await photograph_the_page(browser, folder)
            await photograph_a_write_up(page, folder)
            await browser.close()


if __name__ == "__main__":
    (target,) = map(Path, sys.argv[1:])
    browser_path = chromium() or sys.exit("Install Chromium, or set QUORATE_CHROMIUM to its path.")
    # Work in a temporary folder, so that a failed run leaves the manual as it was.
    with tempfile.TemporaryDirectory() as folder:
        asyncio.run(take_pictures(browser_path, Path(folder)))
        target.mkdir(parents=True, exist_ok=True)
        pictures = [shutil.copy(picture, target) for picture in Path(folder).glob("*.png")]
    print(f"Wrote {len(pictures)} pictures to {target}")
