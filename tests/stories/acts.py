"""Write a story as a table of steps, each performed by a user in a window."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from tests.support.stories.text_window import TextWindow, expect
from tests.support.stories.window import HOME, MESSAGES, Window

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


async def play(window: Window | TextWindow, steps: Iterable[Step]) -> None:
    """Perform the steps in order. If one fails, add a note that names it to the exception."""
    for step in steps:
        try:
            await _perform_step(window, step)
        except Exception as error:
            error.add_note(f"in the step: {step}")
            raise


async def _perform_step(window: Window | TextWindow, step: Step) -> None:
    if step.at != OPEN:
        await window.become(step.who)
        await window.go(step.at)
    if step.types:
        await window.type(step.types)
    if step.taps or step.picks:
        await _tap(window, step)
    if step.sure:
        await window.confirm()
    if step.fills or step.sends:
        await window.fill(**step.fills)
        await window.send()
        await _accept_agenda_check(window, step)
    if step.sees:
        await window.sees(*step.sees)
    await _check_shown(window, step)
    if not (step.keeps or step.wrong):
        await window.close_all()
    if step.told:
        await window.go(MESSAGES)
        await window.sees(*step.told)


async def _accept_agenda_check(window: Window | TextWindow, step: Step) -> None:
    """Accept a pasted agenda's presets, with nothing confidential, unless the step expects to see them."""
    if AGENDA_CHECK not in step.shows:
        await window.answered()
        if await window.is_showing(AGENDA_CHECK):
            await window.fill(part_two=("None",))
            await window.send()


async def _tap(window: Window | TextWindow, step: Step) -> None:
    if step.on:
        place = await window.sees(*step.on)
    else:
        place = window.home if step.at == HOME else window.dialog
    if step.row:
        place = window.row(place, step.row)
    if step.picks:
        await window.pick(place, step.picks, step.taps)
    else:
        await window.tap_first(place, step.taps)


async def _check_shown(window: Window | TextWindow, step: Step) -> None:
    is_on_home = step.at == HOME and not (step.taps and step.shows and await window.has_dialog())
    for words in step.shows:
        await expect(window.home if is_on_home else window.dialog).to_contain_text(words, ignore_case=True)
