"""Before a meeting, officers hear of a vacancy that ends its quorum, and members of spending on their profession."""

from datetime import timedelta

import pytest

from bot.message_loading import load_message_data
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.bodies.appointments import EndAppointment, end_appointment
from bot.text import words
from bot.views.confidential_messages import render_to_keep
from bot.views.emails import write_text
from tests.services.meetings.helpers.meeting_others import CHIEF, partners
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import HELD, add, called
from tests.support.services.meetings.roll import name_deputy
from tests.support.services.reminded import goes_to
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY
from tests.support.views.reading import read

INHALERS = "Inhaler technique service in community pharmacies (£9,600)"
CONCERNS = "This spending may concern the contractors that you represent."


async def end(world, place, **facts):
    facts |= {"body": world.body, "place": f"seat:{place}", "agreed": "New job"}
    answer = await world.do(end_appointment, EndAppointment, SECRETARY, **facts)
    assert hasattr(answer, "appointment"), answer


@pytest.mark.parametrize(("last_day", "is_lost"), [("2026-12-02", True), ("2026-12-10", False)])
async def test_officers_are_warned_once_as_soon_as_a_departure_ends_the_quorum(world, last_day, is_lost):
    """Clause 4.2 needs each partner's voter. The meetings are on 3 and 10 December."""
    await partners(world)
    inbox = Inbox(world, "meeting-tomorrow")
    facts = {"place": "ccg-chief-finance-officer", "until": last_day}
    await end(world, **facts)
    await goes_to(world, world.now + timedelta(days=2))
    for officer in (CHIEF, SECRETARY):
        assert ["will not be quorate" in text for text in await inbox.texts(officer)] == [True] * is_lost
    await goes_to(world, HELD - timedelta(days=1))
    assert ("not met for Clinical Commissioning Group" in (await inbox.texts(SECRETARY))[-1]) is is_lost


async def test_a_vacancy_that_leaves_a_quorum_is_not_mentioned(world):
    await called(world)
    inbox = Inbox(world, "meeting-tomorrow")
    await end(world, place="dental")
    await goes_to(world, HELD - timedelta(days=1))
    (reminder,) = await inbox.texts(SECRETARY)
    assert "quor" not in reminder


async def remind(world):
    inbox = Inbox(world, "meeting-tomorrow")
    await goes_to(world, HELD - timedelta(days=1))
    await inbox.deliver()
    return inbox


async def test_the_professions_member_and_deputy_are_told_inside_their_one_reminder(world):
    meeting = await called(world)
    await add(world, meeting, title=INHALERS)
    await add(world, meeting, title="Waiting times in dental practices")
    await name_deputy(world, meeting, "pharmacy")
    inbox = await remind(world)
    for person in (PEOPLE["pharmacy"], COLLEAGUE):
        (reminder,) = await inbox.texts(person)
        assert f"{INHALERS}: {CONCERNS}" in reminder
    for person in (PEOPLE["dental"], PEOPLE["gp"], SECRETARY):
        (reminder,) = await inbox.texts(person)
        assert "may concern" not in reminder


async def test_confidential_spending_is_mentioned_only_in_confidence(world):
    added = await add(world, await called(world), title=INHALERS)
    await world.do(keep_confidential, KeepConfidential, SECRETARY, item=added.item, reason="Contract")
    inbox, member = await remind(world), PEOPLE["pharmacy"]
    (message,) = await inbox.messages(member)
    assert CONCERNS in "\n".join(read(message.blocks))
    (queued,) = (queued for queued in inbox.parcels.values() if queued.to == member)
    about, _ = await load_message_data(world.store, queued)
    kept = render_to_keep(queued, about, (words(),))
    email = write_text(queued.kind, about, queued.data, words())
    assert "may concern" not in " ".join((message.text, kept.text, *read(kept.blocks), email))
