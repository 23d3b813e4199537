"""What one member looks up stands before nobody else: the channel is looked at as others after each answer."""

import pytest

from bot.handlers import VERBS
from bot.views.components.help import IN_WELSH
from tests.support.databases import sqlite_url
from tests.support.handlers.look_ups import LOOKS, find_look_ups, press_in_message, press_in_modal, press_on_home
from tests.support.handlers.private_answers import RECORDS
from tests.support.stories.acting import card_of, opens_another
from tests.support.stories.console import Console
from tests.support.stories.old_home import OLD_MENU
from tests.support.stories.workspace import CHANNEL, open_workspace

DENTAL, GP, LEAD = "U0DENTAL", "U0GP", "U0LEAD"
BESIDES = ("help all", "meeting new", "declare item", "vote for", "agree with it", "nonsense", *IN_WELSH)
LATER = frozenset(
    {
        *("decision.explain", "decision.readings", "minutes.show", "dates.show", "interests.show", "budgets.show"),
        *("attendance.show", "matters.show", "home.admin", "home.duties", "decision.new", "papers.show"),
    }
)
"""They stand there once something has ended or was entered, or before those who run a body."""


@pytest.fixture
async def workspace(tmp_path):
    async with open_workspace(sqlite_url(tmp_path)) as made:
        moments = await made.moments()
        made.day = next(at for one, at in moments.items() if one.endswith(":close"))[:10]
        yield made


class Asking:
    """Somebody who types and taps; `others` look at the channel, and at their own messages, each time."""

    def __init__(self, slack, person, *others):
        self.slack, self.person, self.others = slack, person, others
        self.wrong, self.pressed = [], set()

    def _seen(self):
        """What others read that is no message from the outbox: only an act sends those, whenever their turn comes."""
        places = [(CHANNEL, one) for one in self.others] + [(self.slack.dm_channel(one), one) for one in self.others]
        said = [(place, message["ts"]) for place, one in places for message in self.slack.messages(place, one)]
        found = [(place, ts, self.slack.world.channels[place].messages.get(ts)) for place, ts in said]
        return [(place, ts) for place, ts, message in found if message is None or not message.metadata]

    async def _privately(self, what, doing):
        before = self._seen()
        answer = await doing
        await self.slack.settled()
        if "in_channel" in answer.body or self._seen() != before:
            self.wrong.append(what)

    async def types(self, typed):
        """A command, and every button in its answer that looks something up."""
        before = {message["ts"] for message in self.slack.messages(CHANNEL, self.person)}
        await self._privately(typed, self.slack.command(self.person, CHANNEL, f"/quorate {typed}"))
        await self._looks_on(typed, self.slack.view(self.person))
        for message in self.slack.messages(CHANNEL, self.person):
            if message["ts"] not in before:
                await self.looks_at_message(typed, message)

    async def looks_at_message(self, typed, message):
        for look_up in find_look_ups(message):
            self.pressed.add(look_up[0])
            await self._privately(
                (typed, look_up), press_in_message(self.slack, self.person, CHANNEL, message, look_up)
            )
            await self._looks_on(typed, self.slack.view(self.person))

    async def _looks_on(self, typed, page):
        """Every such button on the page that was opened; then all is closed."""
        for look_up in find_look_ups(page):
            if look_up in find_look_ups(self.slack.view(self.person)):  # An earlier one may have redrawn the page.
                self.pressed.add(look_up[0])
                await self._privately((typed, look_up), press_in_modal(self.slack, self.person, look_up))
                if self.slack.view(self.person)["id"] != page["id"]:
                    await self.slack.close(self.person)
        while self.slack.view(self.person):
            await self.slack.close(self.person)

    async def looks_at_home(self):
        for look_up in find_look_ups(await self.slack.home(self.person)):
            self.pressed.add(look_up[0])
            await self._privately(("home", look_up), press_on_home(self.slack, self.person, look_up))
            await self._looks_on("home", self.slack.view(self.person))
        for option in OLD_MENU["elements"][0]["options"]:
            await self.slack.home(self.person)
            self.slack.stage.modals.homes[self.person].blocks.append(OLD_MENU)
            self.pressed.add(option["value"].partition("|")[0])
            press = self.slack.press_view(
                self.person, "menu", option["value"], block_id=OLD_MENU["block_id"], home=True
            )
            await self._privately(("old home", option["value"]), press)
            await self._looks_on("old home", self.slack.view(self.person))


async def test_no_answer_to_one_member_is_read_by_another(workspace):
    """While two decisions are open, on one of which the member has voted."""
    await workspace.tap(DENTAL, "vote.against")
    await workspace.told(DENTAL, "Vote recorded")
    await opens_another(workspace)
    await card_of(workspace, "A second clinic")
    await workspace.slack.settled()
    asking = Asking(workspace.slack, DENTAL, GP, LEAD)
    for typed in (*(verb for verb in VERBS if verb not in RECORDS), *BESIDES):
        await asking.types(typed)
    await workspace.check_vote(DENTAL, CHANNEL, workspace.card(DENTAL)["ts"])  # This leaves the old button on the card.
    await asking.looks_at_message("card", workspace.card(DENTAL))
    await asking.looks_at_home()
    secretary = Asking(workspace.slack, "U0SECRETARY", GP, LEAD)  # She has a choice of committees.
    await secretary.types("acting")
    assert asking.wrong == secretary.wrong == []
    # Only a welcome message has the first, and only a confidential message the second.
    assert asking.pressed | secretary.pressed >= LOOKS - LATER - {"home.members", "message.open"}


async def test_nor_is_what_is_asked_of_a_meeting_and_a_decision_that_are_over(workspace):
    await workspace.move(to=(await workspace.moments("label"))["To the next meeting (cluster)"])
    await Console(workspace.slack, LEAD, CHANNEL).start("lead")
    await workspace.slack.press_view(LEAD, "meeting.close")
    assert (await workspace.slack.submit(LEAD, {"confirmed": "yes"})).errors == {}
    await workspace.slack.settled()
    await workspace.slack.command(LEAD, CHANNEL, "/quorate budgets")
    last = workspace.slack.messages(CHANNEL, LEAD)[-1]
    await workspace.slack.press(LEAD, CHANNEL, last["ts"], "budget.enter")
    year = {"begins": "2026-04-01", "ends": "2027-03-31"}
    assert (
        await workspace.slack.submit(LEAD, {"name": "Money", "source": "The PCPG", "amount": "9", **year})
    ).errors == {}
    assert (await workspace.slack.submit(LEAD, {})).result == "clear"
    await workspace.slack.command(LEAD, CHANNEL, "/quorate risks")
    await workspace.slack.press_view(LEAD, "matter.mark")
    assert (await workspace.slack.submit(LEAD, {"title": "Flood", "calls": "risk"})).errors == {}
    asking = Asking(workspace.slack, LEAD, GP, DENTAL)
    while workspace.slack.view(LEAD):
        await workspace.slack.close(LEAD)
    for typed in ("decisions", "explain", "meeting", "minutes", "calendar", "interests", "duties", "agenda", "members"):
        await asking.types(typed)
    await asking.looks_at_home()
    assert asking.wrong == []
    assert asking.pressed >= LATER
