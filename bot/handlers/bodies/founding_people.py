"""The steps in which the people of a new body are named: from a list, in the form, and since when."""

from __future__ import annotations

import asyncio

from bot.handlers.bodies.founding_steps import after, list_view, under
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.uploaded_files import NotHandedOverError, file_in, read_file
from bot.imports.files import LARGEST, UnreadableError, text_of
from bot.services.common.fields import FieldErrors
from bot.services.imports.rosters import NOBODY
from bot.services.setup.listed import TakeList, take_list
from bot.services.setup.people import NameOfficers, SeatPeople, SetFirstDays, name_officers, seat_people, set_first_days
from bot.text import plainly

EMPTY = {"person": NOBODY, "place": NOBODY, "day": ""}
"""What a doubt is answered with whose field was left empty."""


async def seat(desk: HandlerContext, tap: Interaction) -> Answer:
    """Who was chosen for each place, and a list of people: pasted, or in a file, which goes before it."""
    listed = tap.entered("roster")
    if (file := file_in(tap)) is not None:
        try:
            listed = await asyncio.to_thread(text_of, await read_file(desk, file, LARGEST))
        except (UnreadableError, NotHandedOverError) as error:
            key = f"list-file-{error.why}" if isinstance(error, UnreadableError) else "file-not-read"
            return {"response_action": "errors", "errors": {"file": plainly((await desk.words(tap)).say(key))}}
    command = SeatPeople(
        act=tap.act,
        draft=tap.value,
        seats=under(tap, "seats"),
        attendees=under(tap, "attendees"),
        roster=listed,
    )
    return await after(
        desk, tap, await desk.run(seat_people, command), "list" if command.roster.strip() else "officers"
    )


async def take(desk: HandlerContext, tap: Interaction) -> Answer:
    """The list as it was understood, with what was answered to each doubt; new ones are asked in the same form."""
    said = {name: value or EMPTY[name.partition(".")[0]] for name, value in tap.all_entered.items()}
    result = await desk.run(take_list, TakeList(act=tap.act, draft=tap.value, said=said))
    if isinstance(result, FieldErrors) and (view := await list_view(desk, tap, tap.value, said)) is not None:
        return {"response_action": "update", "view": view}
    return await after(desk, tap, result, "officers")


async def name(desk: HandlerContext, tap: Interaction) -> Answer:
    here = {office: tuple(filter(None, people.split(","))) for office, people in under(tap, "officers").items()}
    above = {"parent": tap.entered("parent"), "name": tap.entered("above_name"), "email": tap.entered("above_email")}
    command = NameOfficers(act=tap.act, draft=tap.value, officers=here, outside=under(tap, "outside"), above=above)
    return await after(desk, tap, await desk.run(name_officers, command), "days")


async def since(desk: HandlerContext, tap: Interaction) -> Answer:
    """From which day on each of them has been in post."""
    command = SetFirstDays(act=tap.act, draft=tap.value, days=under(tap, "since"))
    return await after(desk, tap, await desk.run(set_first_days, command), "review")


PEOPLE = {"setup.people": seat, "setup.list": take, "setup.officers": name, "setup.days": since}
"""The forms of these steps."""
