"""Photograph one message or form of the demo, as a given person sees it."""

from typing import TYPE_CHECKING

from playwright.async_api import expect

from tests.support.stories.window import Window
from tests.support.stories.workspace import CHANNEL

if TYPE_CHECKING:
    from pathlib import Path

    from playwright.async_api import Locator, Page

    from tests.support.stories.workspace import Workspace

PAGE_SETTINGS = {
    "viewport": {"width": 940, "height": 1400},
    "locale": "en-GB",
    "timezone_id": "Europe/London",
    "reduced_motion": "reduce",
    "bypass_csp": True,  # The page's content security policy would block STYLE.
}
# Show a form at its full height, without the guide, the dimmed page or a focus ring. Give messages a margin.
STYLE = """
dialog, .dialog-inner { max-height: none !important; box-shadow: none !important }
dialog::backdrop { background: #fff !important }
.dialog-guide { display: none !important }
* { outline: none !important }
#messages li[data-ts] { padding-block: 14px !important }
"""
# Chromium's date fields ignore the page's locale, and show 2 December as 12/02 unless a language pack is installed.
BRITISH_DATES = """
fields => fields.forEach(field => {
  const date = field.value.split("-").reverse().join("/");
  field.type = "text";
  field.value = date;
})
"""


class Camera:
    def __init__(self, workspace: Workspace, page: Page, folder: Path, *, has_delivery: bool = True) -> None:
        self.workspace, self.window, self.folder = workspace, Window(page), folder
        self.has_delivery = has_delivery

    async def message(self, name: str, user: str, words: str, channel: str | None = None) -> None:
        """Photograph the newest message with these words, in a channel or else in the user's direct messages."""
        await self._visit(user, channel or self.workspace.slack.dm_channel(user))
        await self._save(name, await self.window.sees(words))

    async def form(self, name: str, user: str, /, **entries: str | tuple[str, ...]) -> None:
        """Fill in the form that the user has open, and photograph it. It is not submitted."""
        await self._visit(user, CHANNEL)
        await expect(self.window.dialog).to_be_visible()
        await self.window.fill(**entries)
        await self.window.dialog.locator("input[type=date]").evaluate_all(BRITISH_DATES)
        await self._save(name, self.window.dialog)

    async def _visit(self, user: str, channel: str) -> None:
        await self.workspace.move(seconds=1, settle=self.has_delivery)
        page = self.window.page
        await page.goto("about:blank")  # A change of fragment alone would not load the page again.
        await page.goto(f"{self.workspace.slack.url}/?as={user}#{channel}")
        await expect(page.locator("html[data-ready]")).to_be_attached()

    async def _save(self, name: str, element: Locator) -> None:
        await self.window.page.mouse.move(0, 0)
        await element.screenshot(path=self.folder / name, animations="disabled", style=STYLE)
