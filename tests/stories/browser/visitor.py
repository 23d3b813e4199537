"""A visitor to the demo, who knows nothing but what the guide says on the screen."""

import re

from playwright.async_api import Locator, expect

from tests.support.stories.window import Window
from tests.support.waiting import LoopLimit

COST = "1,800"
SUBJECTS = (
    "Replace the vaccine fridge",
    "Adopt the report",
    "Hire a locum",
    "Thank our volunteers",
    "Repair the roof",
    "Publish a newsletter",
    "Review the car park",
    "Extend the lease",
)
"""What the visitor types in each form's required fields. They differ, or Quorate would ask if it is the same matter."""
_INSTRUCTION = re.compile(r"\b(on|under|tap|choose|type|enter|describe|confirm)\b|“([^”]+)”", re.IGNORECASE)


class Visitor(Window):
    """Reads each instruction, such as `On “Title”, tap “For”`, and does that to the control with exactly that label."""

    typed: tuple[str, ...] = ()

    @property
    def guide(self) -> Locator:
        return self.page.locator("#guide")

    async def take_tour(self, title: str) -> str:
        """Follow a tour to its end, and return the guide's last words."""
        await self.start_tour(title)
        await self.follow_steps()
        return await self.read_words()

    async def start_tour(self, title: str) -> None:
        if await self.page.locator("#guide-leave").is_visible():
            await self.page.locator("#guide-leave").click()
        await self.guide.get_by_role("button", name=title).click()
        await expect(self.page.locator("#guide-step")).to_contain_text(f"{title} · Step")
        await expect(self.page.locator("#guide-next")).not_to_contain_text(re.compile("Act as|Go there"))

    async def follow_steps(self) -> None:
        limit = LoopLimit()
        while not await self.page.locator("#guide-tours").is_visible():
            limit.count_turn()
            await self.follow_step()
        await self._close_window_if_told()

    async def read_words(self) -> str:
        """Return the instruction, which must be in the top window if one covers the guide."""
        words = await self.page.locator("#guide-words").inner_text()
        if await self.dialog.count():
            await expect(self.dialog.locator(".dialog-guide")).to_contain_text(words)
            await expect(self.dialog.locator(".dialog-guide")).to_be_in_viewport(ratio=1)
        return words

    async def follow_step(self) -> None:
        words, button = await self.read_words(), self.page.locator("#guide-next button")
        await self._close_window_if_told()
        await self.see_step()
        if await button.filter(has_text=re.compile("^(Act as|Go there)")).count():
            await button.click()
            await expect(self.page.locator("#guide-next")).not_to_contain_text(re.compile("Act as|Go there"))
        await expect(self.page.locator("html[data-ready]")).to_be_attached()
        if await button.count():
            await button.click()
        else:
            await self._obey(words)
        await expect(self.page.locator("#guide-words")).not_to_have_text(words)

    async def see_step(self) -> None:
        """Called before each step and each tap, for a subclass that takes pictures."""

    async def _close_window_if_told(self) -> None:
        if await self.page.locator(".dialog-guide", has_text="Close this window").count():
            await self.see_step()
            await self.page.keyboard.press("Escape")
            await expect(self.dialog).to_have_count(0)

    async def _obey(self, words: str) -> None:
        verb, title, row = "", "", ""
        for word, label in _INSTRUCTION.findall(words):
            verb = word.lower() or verb
            if word and verb in {"enter", "describe"}:
                await self._fill_in(words)
            elif label and verb == "on":
                title = label
            elif label and verb == "under":
                row = label
            elif label and verb == "type":
                await self.type(label)
                await expect(self.dialog).to_be_visible()
            elif label and verb == "choose":
                await self._choose(label, row)
                row = ""
            elif label and verb:
                await self._tap(label, title, row)
                row = ""

    async def _tap(self, label: str, title: str, row: str) -> None:
        await self.read_words()
        await self.see_step()
        windows = self.page.locator("dialog[open]")
        if row:
            place = self.dialog.locator(".blocks > *", has_text=row)
        elif await windows.count():
            place = windows.last
        else:
            # Without a title, an older message could be tapped before the right one has arrived.
            assert title, f"The guide does not say which message has “{label}”."
            place = self.page.locator("#messages li[data-ts]", has_text=title)
        await place.locator("button").filter(has_text=re.compile(f"^{label}$")).last.click()
        await self.answered()
        await expect(self.page.locator(".blocks [aria-busy], dialog [aria-busy]")).to_have_count(0)

    async def _choose(self, label: str, row: str) -> None:
        """Choose an option that is on the form, or else a person from its list."""
        place = self.dialog.locator("[data-input-block]", has_text=row).first if row else self.dialog
        await expect(place).to_be_visible()
        option = place.locator("label").get_by_text(label, exact=True)
        menu = place.locator("select", has=self.page.locator("option", has_text=label))
        if await option.count():
            await option.click()
        elif await menu.count():
            await menu.select_option(await menu.locator("option", has_text=label).get_attribute("value"))
        else:
            await self.dialog.locator(".input-block button[aria-haspopup]").first.click()
            await self.page.get_by_role("combobox", name=re.compile("^Search")).fill(label)
            await self.page.get_by_role("option", name=label).filter(visible=True).first.click()
        await self.answered()

    async def _fill_in(self, words: str) -> None:
        await expect(self.dialog.locator("textarea, input[type=text]").first).to_be_visible()
        if "a time" in words:
            await self.fill(time="09:30")
        self.typed += (SUBJECTS[len(self.typed)],)
        for block in await self.dialog.locator("[data-input-block]:has(textarea, input[type=text])").all():
            name = await block.get_attribute("data-input-block")
            is_wanted = "a cost" in words if name == "amount" else "(optional)" not in await block.inner_text()
            if is_wanted:
                await block.locator("textarea, input").fill(COST if name == "amount" else self.typed[-1])
