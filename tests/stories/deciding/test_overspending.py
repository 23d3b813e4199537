"""The person who enters spending between meetings is told if it overspends."""

from tests.clauses.room import Room
from tests.support.stories.meetings.running import workspace
from tests.support.stories.workspace import CHANNEL

__all__ = ["workspace"]


async def add_budget(room, name, amount):
    await room.types("SECRETARY", "/quorate budgets")
    await room.taps("SECRETARY", "budget.enter", on="udgets")
    days = {"begins": room.day(-10).isoformat(), "ends": room.day(100).isoformat()}
    await room.sends("SECRETARY", name=name, source="Health board", amount=amount, **days)
    await room.sends("SECRETARY")


async def expect_warning(room, who, warning):
    def find():
        sent = (message for place in room.places(who) for message in room.slack.messages(place, f"U0{who}"))
        return next(
            (
                message
                for message in sent
                if f"{warning} over budget after this and all other spending so far." in str(message["blocks"])
            ),
            None,
        )

    assert warning not in (await room.workspace.until(find, warning))["text"]


async def test_each_way_of_entering_a_cost_warns(workspace):
    room = Room(workspace, CHANNEL, workspace.now)
    deadline = {"date": room.day(5).isoformat(), "time": "12:00"}
    await add_budget(room, "Clinics", "1000")

    await room.types("LEAD", "/quorate open")
    await room.sends("LEAD", title="Van", text="That we hire a van.", amount="1100", **deadline)
    await expect_warning(room, "LEAD", "Clinics: £100")
    await room.taps("LEAD", "decision.needed", on="hire a van")
    await room.taps("LEAD", "decision.change")
    await room.taps("LEAD", "decision.correct")
    await room.sends("LEAD", amount="1200")
    await expect_warning(room, "LEAD", "Clinics: £200")

    await room.types("GP", "/quorate open")
    await room.sends("GP", title="Posters", text="That we print posters.", amount="1300")
    assert "Clinics: £300 over budget" in await room.taps("LEAD", "proposal.take", on="Will you start this vote?")
    await room.leaves("LEAD")

    await room.types("LEAD", "/quorate open")
    await room.sends("LEAD", title="Late opening", text="That we open late.", **deadline)
    await room.taps("GP", "decision.needed", on="open late")
    await room.taps("GP", "money.say")
    await room.sends("GP", reason="It needs a nurse.", amount="1400")
    await expect_warning(room, "GP", "Clinics: £400")

    await room.types("LEAD", "/quorate urgent")
    check = await room.sends("LEAD", title="Fridge", text="Replace the fridge.", amount="1500", reason="It broke.")
    assert "Clinics: £500 over budget" in check
    await room.sends("LEAD")
    assert "Clinics: £500 over budget" in await room.told("SIGNATORY", "Clinics")

    await add_budget(room, "Equipment", "900")
    await room.types("SECRETARY", "/quorate budgets")
    await room.taps("SECRETARY", "budget.move", on="Equipment")
    await room.sends("SECRETARY", budget=room.choice("SECRETARY", "Equipment"), reason="It is equipment.")
    await expect_warning(room, "SECRETARY", "Equipment: £600")


async def test_a_warning_that_lasts_does_not_give_away_a_confidential_cost(workspace):
    room = Room(workspace, CHANNEL, workspace.now)
    await add_budget(room, "Clinics", "1000")
    await room.slack.command("U0LEAD", "C0GENERAL", "/quorate open")  # Quorate can't reply there.
    await room.taps("LEAD", "open.more")
    await room.console("LEAD").submit(title="Van", text="That we hire a van.", amount="1100", confidential="A tender")
    confirmation = await workspace.told("U0LEAD", "Vote started")
    assert "£100" not in str(confirmation)
    assert "Clinics: £100 over budget" in await workspace.open_message("U0LEAD", confirmation)
