"""The Chromium that browser tests use."""

import os
import shutil

import pytest
from playwright.async_api import async_playwright, expect

NAMES = ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome")
"""The headless shell comes first, because it needs a third of the processor time."""
FLAGS = ["--no-sandbox", "--disable-gpu", "--disable-background-networking", "--disable-sync", "--no-first-run"]
WIDE = {"width": 1400, "height": 900}
NARROW = {"width": 390, "height": 844}
TIMEOUT_SECONDS = 40
"""Long enough for a busy machine."""
expect.set_options(timeout=TIMEOUT_SECONDS * 1000)


def chromium() -> str | None:
    """Return the path of Chromium, if it is installed."""
    named = os.environ.get("QUORATE_CHROMIUM")
    paths = (shutil.which(name) for name in NAMES)
    return named or next(filter(None, paths), None)


@pytest.fixture(scope="session")
async def browser():
    """Start headless Chromium. If there is none, skip the test, or fail it in CI."""
    path = chromium()
    if path is None:
        reason = "No Chromium here: install one, or say where it is in QUORATE_CHROMIUM."
        if os.environ.get("CI"):
            pytest.fail(reason)
        pytest.skip(reason)
    async with async_playwright() as playwright:
        started = await playwright.chromium.launch(executable_path=path, args=FLAGS)
        yield started
        await started.close()
