"""What a person does in a window of the page: become somebody, tap, fill in, read, and keep a picture of it."""

from __future__ import annotations

import asyncio
import re
from pathlib import Path
from typing import TYPE_CHECKING

from playwright.async_api import expect

if TYPE_CHECKING:
    from playwright.async_api import Locator, Page, Request

PICTURES = Path(__file__).parent / "screenshots"


class Window:
    """One window of the page. Every step waits for what a person would wait to see."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.number = 0
        self.asking: set[Request] = set()
        self.idle = asyncio.Event()
        self.idle.set()
        page.on("request", lambda one: self._asks(one, begins=one.method == "POST"))
        page.on("requestfinished", lambda one: self._asks(one, begins=False))
        page.on("requestfailed", lambda one: self._asks(one, begins=False))

    def _asks(self, request: Request, *, begins: bool) -> None:
        (self.asking.add if begins else self.asking.discard)(request)
        (self.idle.clear if self.asking else self.idle.set)()

    async def become(self, name: str) -> None:
        """Take another person's part, with the switch at the top; the list of conversations is then that person's."""
        if name in await self.page.locator("#act-as").inner_text():
            return
        await self.page.locator("#act-as").click()
        await self.page.get_by_role("combobox", name="Search: Act as").fill(name)
        await self.page.get_by_role("option", name=name).filter(visible=True).first.click()
        await expect(self.page.locator("#act-as")).to_contain_text(name)
        await expect(self.page.locator("html[data-ready]")).to_be_attached()

    async def go(self, place: str) -> None:
        """Open a conversation by its name in the list."""
        await self.page.locator("#sidebar a.place", has_text=place).click()
        await expect(self.page.locator("#sidebar a[aria-current]", has_text=place)).to_be_visible()

    def message(self, *words: str) -> Locator:
        """The newest message that holds all these words."""
        found = self.page.locator("#messages li[data-ts]")
        for said in words:
            found = found.filter(has_text=said)
        return found.last

    async def sees(self, *words: str) -> Locator:
        """Wait until there is such a message."""
        message = self.message(*words)
        await expect(message).to_be_visible()
        return message

    def card(self, ref: str) -> Locator:
        """The card of a decision in the channel."""
        return self.page.locator("#messages li[data-ts]").filter(has_text=re.compile(rf"{ref}(?!\d)")).first

    async def tap(self, message: Locator, action: str) -> None:
        """Tap a button, or choose that command from a menu, and wait until the page says that it went through."""
        button = message.locator(f'[data-action-id="{action}"]')
        menu = message.locator(f'[data-options*=" {action}|"]')
        select = message.locator(f'select:has(option[data-value^="{action}|"])')
        await expect(button.or_(menu).or_(select).first).to_be_visible()
        if await button.count():
            await button.click()
        elif await menu.count():
            commands = [value.partition("|")[0] for value in (await menu.get_attribute("data-options")).split()]
            await menu.click()
            await self.page.get_by_role("menuitem").filter(visible=True).nth(commands.index(action)).click()
        else:
            await select.select_option(await select.locator(f'option[data-value^="{action}|"]').get_attribute("value"))
        await self.answered()
        await expect(button.locator("xpath=self::*[@aria-busy]")).to_have_count(0)

    @property
    def dialog(self) -> Locator:
        return self.page.locator("dialog[data-view-id]")

    def field(self, name: str) -> Locator:
        """One question of the open form, with its label and what is said below it."""
        ids = (
            f'="{name}"',
            f'^="{name}~"',
            *(('^="present."',) if name == "present" else ()),
            f'^="hands."][data-input-block$=".{name}"',
        )
        return self.dialog.locator(", ".join(f"[data-input-block{part}]" for part in ids))

    async def fill(self, **entries: str | tuple[str, ...]) -> None:
        """Enter words, dates and times, and choose from the lists (of some several), as the labels stand there."""
        for name, entry in entries.items():
            box = self.field(name).locator("input, textarea, select, button").first
            tag = await box.evaluate("node => node.type")
            if tag == "select-one":
                option = self.field(name).locator("option", has_text=entry).first
                await box.select_option(value=await option.get_attribute("value"))  # a redrawn form says it otherwise
            elif tag == "radio":
                await self.field(name).get_by_text(entry, exact=True).click()
            elif tag == "checkbox" and not isinstance(entry, str):
                for label in entry:
                    await self.field(name).get_by_text(label).first.click()
            elif tag == "button":
                await box.click()
                for name_of_one in (entry,) if isinstance(entry, str) else entry:
                    await self.page.get_by_role("combobox", name=re.compile("^Search")).fill(name_of_one)
                    await self.page.get_by_role("option", name=name_of_one).filter(visible=True).first.click()
                if not isinstance(entry, str):
                    await self.page.keyboard.press("Escape")
            else:
                await box.fill(entry)
                await box.dispatch_event("change")
            await self.answered()

    async def answered(self) -> None:
        """Wait until the app has answered what was chosen: a form that is drawn anew takes one choice at a time."""
        await asyncio.sleep(0.02)
        await self.idle.wait()

    async def send(self) -> None:
        """Send the open form, and wait until it was answered."""
        await self.dialog.locator("[data-role=submit]").click()
        await expect(self.dialog.locator("[data-role=submit][aria-busy]")).to_have_count(0)

    async def close(self) -> None:
        """Put the open page or form away."""
        await self.dialog.locator("[data-role=close]").click()
        await expect(self.dialog).to_have_count(0)

    async def move(self, moment: str) -> None:
        """Move the clock to a moment ahead, by its button or from the menu."""
        found = self.page.locator(f'[data-move$="{moment}"]:visible')  # a menu that was closed is not gone at once
        if not await found.count():
            await self.page.locator('[data-move="later"]').click()
        before = await self.page.locator("#clock-said").inner_text()
        await found.first.click()
        await expect(self.page.locator("#clock-said")).not_to_have_text(before)

    async def type(self, text: str) -> None:
        """Send words or a command, and wait until the page says that they went through."""
        await self.page.locator("#write").fill(text)
        await self.page.keyboard.press("Enter")
        await expect(self.page.locator(".composer [aria-busy]")).to_have_count(0)

    async def picture(self, name: str) -> None:
        """Keep what can be seen now."""
        self.number += 1
        await self.page.screenshot(path=PICTURES / f"{self.number:02}-{name}.png", animations="disabled")
