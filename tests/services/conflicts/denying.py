"""Helpers for tests in which a member denies what the secretary alone recorded at a meeting."""

from bot.services.decisions.objections import Deny, deny
from bot.services.meetings.chairing import Preside, preside
from bot.services.meetings.motions import record_show_of_hands
from bot.services.votes.show_of_hands import HandsEntered, HandsQuery, RecordHands, find_show_of_hands
from storage.facts.around_meetings import Denies
from tests.services.meetings.helpers.everybody_heard import sits
from tests.support.services.meeting_world import add, put
from tests.support.services.world import MEETING, PEOPLE, SEATS, SECRETARY

MONEY = {"decision_class": "financial", "amount": "50000", "consensus": "agreed"}


async def by_the_secretary(world):
    """Have the secretary alone record a £50,000 consensus decision, and return its ID.

    The secretary marks every member as present and puts the Lead in the chair.
    """
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    await sits(world, meeting, SECRETARY, SEATS, MEETING)
    await world.do(preside, Preside, SECRETARY, meeting=meeting, seat="lead")
    await add(world, meeting, by=SECRETARY)
    answer = await put(world, meeting, by=SECRETARY, **MONEY)
    assert answer.result == "carried"
    return answer.decision


async def says(world, decision, who, said=Denies.AGREEING, **more):
    """Have a member deny what was recorded about them for a decision."""
    return await world.do(deny, Deny, PEOPLE.get(who, who), decision=decision, said=said, **more)


async def hands(world, decision, by=SECRETARY):
    """Record a hand in favour for everyone who has yet to vote. The vote closes only if the Lead records them."""
    listed = await world.ask(find_show_of_hands, HandsQuery, by, decision=decision)
    proxies = {hand.key: "for" for hand in listed.hands if hand.is_proxy}
    entered = HandsEntered(fingerprint=listed.fingerprint, most="for", proxies=proxies, names_shown=True)
    return await world.do(record_show_of_hands, RecordHands, by, decision=decision, entered=entered)


async def is_stopped(world, decision):
    """Return whether the result, or its ratification, is disputed."""
    dispute = (await world.brief(decision)).dispute
    return dispute is not None and (not dispute.stands or bool(dispute.fallen))
