"""The secretary edits an agenda in the browser."""

from datetime import datetime, timedelta

from tests.stories.acts import AGENDA_CHECK, HOME, OPEN, Step, play
from tests.stories.browser.helpers.acts_meeting import LEAD, SECRETARY

PLOTS = "\n".join(f"Plot {number}" for number in range(50))


def edit(taps, row="", **more):
    return Step(who=SECRETARY, at=OPEN, taps=taps, row=row, keeps=True, **more)


async def test_an_agenda_is_edited_on_the_page(demo, visit):
    now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    day = (now + timedelta(days=10)).date().isoformat()
    call = {"kind": "Additional", "date": day, "time": "14:00", "place": "Town hall", "matters": "Flu clinics"}
    steps = (
        Step(who=LEAD, types="/quorate meeting new", fills=call, sees=("Meeting called.",)),
        Step(who=SECRETARY, at=HOME, taps="agenda.edit", shows=("Flu clinics", "Not sent yet"), keeps=True),
        edit("agenda.add-items", fills={"titles": "Parking\nContract"}, shows=("Added to the agenda",)),
        edit("agenda.move-up", "Declarations of", shows=("1. Declarations",)),
        edit("agenda.move-down", "Declarations of", shows=("2. Declarations",)),
        edit("agenda.edit-item", "Flu clinics", fills={"minutes": "20"}, shows=("20 min",)),
        edit("agenda.part-two", "Contract", fills={"reason": "Commercial"}, shows=("Part II (confidential)",)),
        edit("agenda.part-one", "Contract", sends=True, shows=("is not confidential",)),
        edit("agenda.remove", "Parking", sends=True, shows=("Item removed",)),
        edit("agenda.heading", fills={"name": "Annual meeting"}, shows=("Heading saved",)),
        edit("agenda.send", shows=("Sent for agreement",)),
        edit("agenda.add-items", fills={"titles": PLOTS}, shows=("Later items",)),
        edit("agenda.later-items", shows=("Plot 49",)),
        edit("agenda.earlier-items", shows=("Flu clinics",)),
        edit("agenda.add-items", fills={"titles": PLOTS}, shows=(AGENDA_CHECK, "Page 1 of")),
        edit("agenda.check-later", shows=("Page 2 of",)),
        edit("agenda.check-earlier", shows=("Page 1 of",)),
    )
    await play(await visit(), steps)


async def test_an_agenda_starts_from_the_last_one_on_the_page(demo, visit):
    now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    first, second = ((now + timedelta(days=days)).date().isoformat() for days in (10, 30))
    agenda = "1. Apologies\n2. Hall\n3. Declarations of interest"
    call = {"kind": "Additional", "date": first, "time": "14:00", "matters": agenda}
    page = await visit()
    await play(page, (Step(who=LEAD, types="/quorate meeting new", fills=call, sees=("Meeting called.",)),))
    await demo.move(seconds=11 * 24 * 3600)
    again = {"kind": "Additional", "date": second, "time": "14:00"}
    steps = (
        Step(who=LEAD, types="/quorate meeting new", shows=("Use last agenda",), keeps=True),
        Step(who=LEAD, at=OPEN, taps="call.use-last", fills=again, sees=("2. Hall",)),
        Step(who=SECRETARY, types="/quorate agenda", shows=("Not sent yet",), keeps=True),
        edit("agenda.add-items", shows=("Use last agenda",)),
        edit("agenda.use-last", sends=True, shows=("1. Apologies",)),
    )
    await play(page, steps)


async def test_a_move_to_part_two_shows_where_it_now_stops(demo, visit):
    now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    day = (now + timedelta(days=10)).date().isoformat()
    call = {
        "kind": "Additional",
        "date": day,
        "time": "14:00",
        "matters": "1. Lease\n2. Rent\n3. Hall\n4. Declarations of interest",
    }
    steps = (
        Step(who=LEAD, types="/quorate meeting new", fills=call, sees=("Meeting called.",)),
        Step(who=SECRETARY, at=HOME, taps="agenda.edit", shows=("Lease",), keeps=True),
        edit("agenda.part-two", "Lease", shows=("Stops before: 2. Rent",)),
        edit("agenda.down-to", picks="Rent", shows=("Stops before: 3. Hall",)),
    )
    await play(await visit(), steps)
