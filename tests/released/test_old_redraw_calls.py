"""Calls from when each service chose which messages to redraw."""

import pytest

from bot.services.people.at_meeting import load_meeting
from bot.services.record.rules_input import load_facts
from tests.released.old import old
from tests.support.services.meeting_world import called
from tests.support.services.settled import settled
from tests.support.services.world import PEOPLE, Query

GP = PEOPLE["gp"]
CALLS = {
    "decisions.ratification:redraw_requests": ("receipt", lambda tx, decision, _: (decision,)),
    "decisions.retired_messages:retire": ("receipt", lambda tx, decision, _: (load_facts(tx, decision),)),
    "acts.messages:redraw_receipt": ("receipt", lambda tx, decision, _: tx.ballots(decision.id)),
    "bodies.messages_of_office:redraw_for": ("receipt", lambda tx, decision, _: (decision.body, GP)),
    "people.at_meeting:refresh_notice": ("meeting-notice", lambda tx, _, meeting: (meeting,)),
    "people.meeting_notices:redraw_invited": ("meeting-notice", lambda tx, _, meeting: (meeting, GP)),
    "agenda.invitations:retell_invited": ("meeting-notice", lambda tx, _, meeting: (meeting, "an item")),
}


@pytest.mark.parametrize("name", CALLS)
async def test_an_old_call_redraws_the_messages_about_its_subject(tmp_path, name):
    kind, list_arguments = CALLS[name]

    def call(tx, _):
        old(f"services.{name}")(tx, *list_arguments(tx, tx.decision(decision), load_meeting(tx, meeting)))

    async def read_version():
        return next(message["version"] for message in await world.parcels(kind) if message["to"] == GP)

    async with settled("sqlite", tmp_path) as world:
        meeting, decision = await called(world), await world.opened()
        await world.vote(decision, "gp")
        before = await read_version()
        await world.do(call, Query, "")
        assert await read_version() == before + 1
