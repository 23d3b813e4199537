"""Every control on a write-up's agenda, on the page."""

from datetime import datetime, timedelta
from unittest.mock import patch

from bot.services.bodies.terms import NewVersion, add_version
from bot.terms.reading import read_terms_data
from tests.stories.acts import OPEN, Step, play
from tests.support.services.world import FILL, Query
from tests.support.stories.hall import make_runner
from tests.support.stories.meetings import running
from tests.support.stories.workspace import CHANNEL


def step(*shows: str, **action) -> Step:
    return Step(who="Mair Hopkin", at=OPEN, shows=shows, keeps=True, **action)


async def test_the_secretary_writes_up_from_the_agenda(demo, visit):
    demo.now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    await running.called(demo)
    held = datetime.fromisoformat(f"{running.day(demo, 10)}T14:00:00+00:00")
    await demo.move(to=(held + timedelta(days=2)).isoformat())
    secretary = running.console(demo, running.SECRETARY)
    await secretary.start()
    await demo.slack.close(secretary.user)
    window = await visit()
    with patch("bot.views.console.write_up.PAGE_SIZE", 2):
        turning = (
            Step(who="Mair Hopkin", types="/quorate run", shows=("Declarations of interest",), keeps=True),
            step("Earlier items", taps="console.later"),
            step("Declarations of interest", taps="console.earlier"),
        )
        await play(window, turning)
    steps = (
        step("Flu clinics", taps="console.no-interests"),
        step("Next step", row="Winter pressures", taps="console.decide"),
        step("Flu clinics", taps="console.rows"),
        step("Bring back from", row="Flu clinics", taps="console.put-off"),
        step("Deferred to the next meeting", sends=True),
        step("Flu clinics", row="Flu clinics", taps="console.undefer"),
        step("What is the interest?", row="Declarations of interest", taps="console.interest"),
    )
    await play(window, steps)
    await window.back()
    await play(window, [step("Due", row="Winter pressures", taps="console.action")])
    await window.back()
    steps = (
        step(row="Winter pressures", taps="console.sub-item"),
        step(".1 Extra beds", fills={"title": "Extra beds"}),
        step("After which item?", taps="console.add-item"),
        step("Car parking", fills={"title": "Car parking"}),
        step("After which item?", taps="console.add-item"),
        step("Record approval", fills={"title": "Previous minutes"}),
        step("Date of the meeting", row="Previous minutes", taps="console.minutes"),
        step("Approved as an accurate record", fills={"day": "2020-01-06"}),
        step("Car parking", taps="console.rows"),
        step("Started", taps="console.notes"),
        step("Car parking", sends=True),
        step("Back to agenda", row="Any other business", taps="console.open"),
        step("Car parking", taps="console.rows"),
        step("Notes for the minutes", taps="console.steps"),
        step("Car parking", taps="console.rows"),
        step("with nothing entered?", sends=True),
        step("Meeting closed.", fills={"untouched": "Dealt with", "confirmed": "Yes, it’s complete"}),
    )
    await play(window, steps)


async def test_the_secretary_says_what_was_on_the_summons(demo, visit):
    terms = read_terms_data("cluster")
    terms = {**terms, "meetings": {**terms["meetings"], "summons": {"clause": "9"}}}
    version = NewVersion(terms=terms, fill=FILL, holds_from="2026-01-01", agreed="Minute 4", entered_by=running.LEAD)
    await make_runner(demo)(
        lambda tx, _: add_version(tx, tx.body_in_channel(CHANNEL), version) and None, Query, running.LEAD
    )
    demo.now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    await running.called(demo)
    await demo.move(to=f"{running.day(demo, 12)}T14:00:00+00:00")
    secretary = running.console(demo, running.SECRETARY)
    await secretary.start()
    await demo.slack.close(secretary.user)
    steps = (
        Step(who="Mair Hopkin", types="/quorate run", shows=("Declarations of interest",), keeps=True),
        step("After which item?", taps="console.add-item"),
        step("Car parking", fills={"title": "Car parking"}),
        step("After which item?", taps="console.add-item"),
        step("Signage", fills={"title": "Signage"}),
        step("Was this item on the summons?", row="Signage", taps="console.decide"),
        step("Next step", taps="summons.all"),
        step("can be discussed but not decided", taps="summons.no"),
        step("Next step", taps="summons.yes"),
    )
    await play(await visit(), steps)
