"""Changing and removing a decision in a write-up, on the page."""

from datetime import datetime, timedelta

from tests.stories.acts import OPEN, Step, play
from tests.support.stories.meetings import running


def step(*shows: str, **action) -> Step:
    return Step(who="Mair Hopkin", at=OPEN, shows=shows, keeps=True, **action)


async def test_the_secretary_changes_and_removes_a_decision(demo, visit):
    demo.now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    await running.called(demo)
    held = datetime.fromisoformat(f"{running.day(demo, 10)}T14:00:00+00:00")
    await demo.move(to=(held + timedelta(days=2)).isoformat())
    secretary = running.console(demo, running.SECRETARY)
    await secretary.start()
    await secretary.submit(interests="none")
    await secretary.fill_in("console.agenda", go_to="Flu clinics")
    await secretary.submit(next="put", text="That jabs be offered.")
    await secretary.submit(how="agreed")
    await secretary.fill_in("console.agenda", go_to="Winter pressures")
    await secretary.submit(next="hands", text="That beds be opened.")
    await demo.slack.close(secretary.user)
    window = await visit()
    steps = (
        Step(who="Mair Hopkin", types="/quorate run", shows=("That beds be opened.",), keeps=True),
        step("Next step", taps="console.leave-hands"),
        step("How is it being decided?", sends=True),
        step("Flu clinics", fills={"how": "Agreed by consensus"}),
        step("Remove decision", row="Winter pressures", taps="console.change"),
        step("Entry changed.", fills={"text": "That wards be opened."}),
        step("Remove decision", taps="console.change"),
        step("Decision removed.", taps="console.remove-decision"),
    )
    await play(window, steps)
    await window.back()
    await play(window, [step("Flu clinics", taps="console.rows")])
    await demo.move(seconds=3 * 3600)
    steps = (
        step("is a correction", row="Flu clinics", taps="console.change"),
        step("The motion was never put", row="How something was decided", taps="correct.entry"),
    )
    await play(window, steps)
