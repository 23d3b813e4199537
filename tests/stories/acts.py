"""Write a browser story as a table of steps, each performed by a user in the simulator's page."""

import re
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from playwright.async_api import expect

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from playwright.async_api import Locator

    from tests.support.stories.window import Window

MESSAGES, HOME = "Quorate – Messages", "Quorate – Home"
AGENDA_CHECK = "Which lines are confidential?"
OPEN = "the open window"


@dataclass(frozen=True, slots=True, kw_only=True)
class Step:
    """One user action and its expected result. A modal that a step leaves open is used by the next step.

    `at` is the conversation, Home or the OPEN modal, and `types` is a message or command to send there. `taps` is an
    action ID, in the message that contains the words `on`, or otherwise in the modal or on Home. `picks` is an option
    of that menu. `fills` holds values for the form, which is then submitted (`wrong` if it should stay open with
    errors). `sees`, `shows` and `told` are text expected in a message, in the modal or on Home, and in a direct
    message. `keeps` leaves the modal open.
    """

    who: str
    at: str = "cluster"
    types: str = ""
    on: tuple[str, ...] = ()
    row: str = ""
    """Text that identifies the row whose button, beside or below it, is tapped if several rows have the same one."""
    taps: str = ""
    picks: str = ""
    sure: bool = False
    fills: Mapping[str, str] = field(default_factory=dict)
    sends: bool = False
    wrong: bool = False
    sees: tuple[str, ...] = ()
    shows: tuple[str, ...] = ()
    told: tuple[str, ...] = ()
    keeps: bool = False

    def __str__(self) -> str:
        return f"{self.who} in {self.at}: {self.types or self.taps or self.picks or 'looks'}"


async def play(window: Window, steps: Iterable[Step]) -> None:
    """Perform the steps in order. If one fails, add a note that names it to the exception."""
    for step in steps:
        try:
            await _perform_step(window, step)
        except Exception as error:
            error.add_note(f"in the step: {step}")
            raise


async def _perform_step(window: Window, step: Step) -> None:
    if step.at != OPEN:
        await window.become(step.who)
        await _go(window, step.at)
    if step.types:
        await window.type(step.types)
    if step.taps or step.picks:
        await _tap(window, step)
        await window.answered()
    if step.sure:
        await window.page.locator("[data-role=confirm]").click()
    if step.fills or step.sends:
        await expect(window.dialog.locator("[data-role=submit]")).to_be_visible()
        await window.fill(**step.fills)
        await window.send()
        await _accept_agenda_check(window, step)
    if step.sees:
        await window.sees(*step.sees)
    await _check_shown(window, step)
    if not (step.keeps or step.wrong):
        await close_all(window)
    if step.told:
        await _go(window, MESSAGES)
        await window.sees(*step.told)


async def _accept_agenda_check(window: Window, step: Step) -> None:
    """Accept a pasted agenda's presets, with nothing confidential, unless the step expects to see them."""
    if AGENDA_CHECK not in step.shows:
        await window.answered()
        if await window.dialog.get_by_text(AGENDA_CHECK).count():
            await window.fill(part_two=("None",))
            await window.send()


async def _go(window: Window, place: str) -> None:
    current = window.page.locator("#sidebar a[aria-current]")
    if place not in await current.inner_text():
        await window.go(place)


async def _tap(window: Window, step: Step) -> None:
    if step.on:
        place = await window.sees(*step.on)
    else:
        place = window.page.locator("#home-blocks") if step.at == HOME else window.dialog
    if step.row:
        row = place.locator("[data-block]").filter(has_text=step.row)
        place = row.or_(row.locator("xpath=following-sibling::*[1][contains(@class, 'block-actions')]"))
    radio = place.get_by_role("radio", name=step.picks, exact=True)
    if step.picks and await radio.count():
        await radio.check()
    elif step.picks:
        select = place.locator(f'select[data-action-id="{step.taps}"]').first
        label = await select.locator("option", has_text=step.picks).first.inner_text()
        await select.select_option(label=label)
    elif await _is_in_a_menu(place, step.taps):
        await window.tap(place, step.taps)
    else:
        await place.locator(f'[data-action-id="{step.taps}"]').first.click()


async def _is_in_a_menu(place: Locator, action: str) -> bool:
    button = place.locator(f'[data-action-id="{action}"]')
    menu = place.locator(f'[data-options*=" {action}|"], select:has(option[data-value^="{action}|"])')
    await expect(button.or_(menu).first).to_be_visible()
    return not await button.count()


async def _check_shown(window: Window, step: Step) -> None:
    surface = window.page.locator("#home-blocks") if step.at == HOME and not step.taps else window.dialog
    if step.at == HOME and step.taps and step.shows and not await _is_modal_open(window):
        surface = window.page.locator("#home-blocks")
    for words in step.shows:
        await expect(surface).to_contain_text(re.compile(re.escape(words), re.IGNORECASE))


async def _is_modal_open(window: Window) -> bool:
    """Wait for pending requests, then return whether a modal is open."""
    busy = window.page.locator('[aria-busy="true"]')
    await expect(busy).to_have_count(0)
    return await window.dialog.count() > 0


async def close_all(window: Window) -> None:
    """Close every open modal, from the top down."""
    await expect(window.page.locator('[aria-busy="true"]')).to_have_count(0)
    for _ in range(4):
        if not await window.dialog.count():
            return
        view_id = await window.dialog.get_attribute("data-view-id")
        await window.dialog.locator("[data-role=close]").click()
        await expect(window.page.locator(f'dialog[data-view-id="{view_id}"]')).to_have_count(0)
