"""Drive the simulator's page in a browser: switch user, click, fill in forms, read and take screenshots."""

import asyncio
import os
import re
from pathlib import Path
from typing import TYPE_CHECKING

from playwright.async_api import expect

if TYPE_CHECKING:
    from playwright.async_api import Locator, Page, Request

PICTURES = Path(__file__).parents[2] / "stories/screenshots"
MESSAGES, HOME = "Quorate – Messages", "Quorate – Home"


class Window:
    """A browser window on the simulator's page. Each action waits for its visible result."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.number = 0
        self.asking: set[Request] = set()
        self.idle = asyncio.Event()
        self.idle.set()
        page.on("request", lambda request: self._track_request(request, begins=request.method == "POST"))
        page.on("requestfinished", lambda request: self._track_request(request, begins=False))
        page.on("requestfailed", lambda request: self._track_request(request, begins=False))

    def _track_request(self, request: Request, *, begins: bool) -> None:
        (self.asking.add if begins else self.asking.discard)(request)
        (self.idle.clear if self.asking else self.idle.set)()

    async def become(self, name: str) -> None:
        """Switch to another user with the "Act as" control, and wait for the page to be ready."""
        if name in await self.page.locator("#act-as").inner_text():
            return
        await self.page.locator("#act-as").click()
        await self.page.get_by_role("combobox", name="Search: Act as").fill(name)
        await self.page.get_by_role("option", name=name).filter(visible=True).first.click()
        await expect(self.page.locator("#act-as")).to_contain_text(name)
        await expect(self.page.locator("html[data-ready]")).to_be_attached()

    async def go(self, place: str) -> None:
        """Open a conversation by its name in the list, unless it is open."""
        if place in await self.page.locator("#sidebar a[aria-current]").inner_text():
            return
        await self.page.locator("#sidebar a.place", has_text=place).click()
        await expect(self.page.locator("#sidebar a[aria-current]", has_text=place)).to_be_visible()

    def message(self, *words: str) -> Locator:
        """Return a locator for the newest message that contains all these words."""
        messages = self.page.locator("#messages li[data-ts]")
        for text in words:
            messages = messages.filter(has_text=text)
        return messages.last

    async def sees(self, *words: str) -> Locator:
        """Wait until a message with all these words is visible, and return its locator."""
        message = self.message(*words)
        await expect(message).to_be_visible()
        return message

    def card(self, ref: str) -> Locator:
        """Return a locator for the card of the decision with this reference."""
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
            commands = re.findall(r" ([^ |]+)\|", await menu.get_attribute("data-options"))  # A value can have spaces.
            await menu.click()
            await self.page.get_by_role("menuitem").filter(visible=True).nth(commands.index(action)).click()
        else:
            await select.select_option(await select.locator(f'option[data-value^="{action}|"]').get_attribute("value"))
        await self.answered()
        await expect(button.locator("xpath=self::*[@aria-busy]")).to_have_count(0)

    async def tap_first(self, place: Locator, action: str) -> None:
        """Like `tap`, in a place that may have several such buttons."""
        button = place.locator(f'[data-action-id="{action}"]')
        menu = place.locator(f'[data-options*=" {action}|"], select:has(option[data-value^="{action}|"])')
        await expect(button.or_(menu).first).to_be_visible()
        if await button.count():
            await button.first.click()
            await self.answered()
        else:
            await self.tap(place, action)

    async def pick(self, place: Locator, label: str, action: str = "") -> None:
        """Choose the radio button with this label, or else that option of a menu, which `action` may name."""
        radio = place.get_by_role("radio", name=label, exact=True)
        if await radio.count():
            await radio.check()
        else:
            select = place.locator(f'select[data-action-id="{action}"]' if action else "select").first
            await select.select_option(label=await select.locator("option", has_text=label).first.inner_text())
        await self.answered()

    async def confirm(self, label: str = "") -> None:
        """Say yes to the question that a button asks before it acts."""
        await self.page.locator("[data-role=confirm]", has_text=label).click()

    def row(self, place: Locator, words: str) -> Locator:
        """Return a locator for the blocks that contain these words, and any buttons just below them."""
        row = place.locator("[data-block]").filter(has_text=words)
        return row.or_(row.locator("xpath=following-sibling::*[1][contains(@class, 'block-actions')]"))

    @property
    def home(self) -> Locator:
        return self.page.locator("#home-blocks")

    @property
    def dialog(self) -> Locator:
        return self.page.locator("dialog[data-view-id]")

    async def has_dialog(self) -> bool:
        """Wait for pending requests, then return whether a modal is open."""
        await expect(self.page.locator('[aria-busy="true"]')).to_have_count(0)
        return await self.dialog.count() > 0

    async def is_showing(self, words: str) -> bool:
        """Whether a modal with these words is open now."""
        return await self.dialog.get_by_text(words).count() > 0

    def field(self, name: str) -> Locator:
        """Return a locator for a field of the open form, including its label, hint and error."""
        ids = (
            f'="{name}"',
            f'^="{name}~"',
            f'^="{name}@"',
            *(('^="present."',) if name == "present" else ()),
            f'^="hands."][data-input-block$=".{name}"',
        )
        return self.dialog.locator(", ".join(f"[data-input-block{part}]" for part in ids))

    async def fill(self, **entries: str | tuple[str, ...]) -> None:
        """Fill in the open form's fields by name. Options are given by label, and as a tuple to choose several."""
        for name, entry in entries.items():
            box = self.field(name).locator("input, textarea, select, button").first
            tag = await box.evaluate("node => node.type")
            if tag == "select-one":
                option = self.field(name).locator("option", has_text=entry).first
                await box.select_option(
                    value=await option.get_attribute("value")
                )  # the label can change when the form is re-rendered
            elif tag == "radio":
                await self.field(name).get_by_text(entry, exact=True).click()
            elif tag == "checkbox" and not isinstance(entry, str):
                for label in entry:
                    await self.field(name).get_by_text(label).first.click()
            elif tag == "button":
                await box.click()
                for option_name in (entry,) if isinstance(entry, str) else entry:
                    await self.page.get_by_role("combobox", name=re.compile("^Search")).fill(option_name)
                    await self.page.get_by_role("option", name=option_name).filter(visible=True).first.click()
                if not isinstance(entry, str):
                    await self.page.keyboard.press("Escape")
            else:
                await box.fill(entry)
                await box.dispatch_event("change")
            await self.answered()

    async def fill_labelled(self, label: str, entry: str) -> None:
        """Fill in the text box or menu that has this label."""
        box = self.dialog.get_by_label(label)
        await (
            box.select_option(label=entry) if await box.evaluate("node => Boolean(node.options)") else box.fill(entry)
        )

    async def tick(self, name: str) -> None:
        """Tick a field's only checkbox."""
        await self.field(name).locator("input").check()

    async def upload(self, name: str, files: list[dict]) -> None:
        await self.field(name).locator("input").set_input_files(files)

    async def answered(self) -> None:
        """Wait until the page has drawn the answer to each request, because a form takes one change at a time."""
        await asyncio.sleep(0.02)
        await self.idle.wait()
        await expect(self.page.locator(".blocks [aria-busy]")).to_have_count(0)

    async def send(self) -> None:
        """Submit the open form and wait for the response."""
        await self.dialog.locator("[data-role=submit]").click()
        await expect(self.dialog.locator("[data-role=submit][aria-busy]")).to_have_count(0)

    async def close(self) -> None:
        """Close the open modal."""
        await self.dialog.locator("[data-role=close]").click()
        await expect(self.dialog).to_have_count(0)

    async def back(self) -> None:
        """Close the top modal, and wait until it has gone."""
        view_id = await self.dialog.get_attribute("data-view-id")
        await self.dialog.locator("[data-role=close]").click()
        await expect(self.page.locator(f'dialog[data-view-id="{view_id}"]')).to_have_count(0)

    async def close_all(self) -> None:
        """Close every open modal, from the top down."""
        await expect(self.page.locator('[aria-busy="true"]')).to_have_count(0)
        while await self.dialog.count():
            await self.back()

    async def move(self, moment: str) -> None:
        """Move the clock to a moment ahead, by its button or from the menu."""
        button = self.page.locator(f'[data-move$="{moment}"]:visible')  # a closed menu lingers briefly
        if not await button.count():
            await self.page.locator('[data-move="later"]').click()
        before = await self.page.locator("#clock-said").inner_text()
        await button.first.click()
        await expect(self.page.locator("#clock-said")).not_to_have_text(before)

    async def type(self, text: str) -> None:
        """Send a message or command, and wait until the page has finished sending it."""
        await self.page.locator("#write").fill(text)
        await self.page.keyboard.press("Enter")
        await expect(self.page.locator(".composer [aria-busy]")).to_have_count(0)

    async def picture(self, name: str, subject: Locator | None = None) -> None:
        """Save a numbered screenshot of the page, with any `subject` scrolled into view. CI keeps none."""
        if subject is not None:
            await subject.scroll_into_view_if_needed()
        self.number += 1
        if not os.environ.get("CI"):
            await self.page.screenshot(path=PICTURES / f"{self.number:02}-{name}.png", animations="disabled")
