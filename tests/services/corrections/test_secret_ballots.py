"""A correction that removes one vote from a secret ballot reveals it, so the member is warned before agreeing."""

from bot.rules.facts.record import Choice, Ruling
from storage.facts.record_corrections import InterestChange
from tests.support.services.corrections.correcting import confirm, correct, get_count
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import close, gathered, matters, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SEATS, terms_data
from tests.support.services.write_up_world import finish_meeting


async def test_a_member_is_told_that_the_new_totals_will_show_her_vote(world):
    terms, nia = terms_data(), PEOPLE[SEATS[-1]]
    terms["ballots"] |= {"shown": "never"}
    world.body = (await world.adopt(key="secret", channel="C0SECRET", terms=terms, meetings=())).body
    meeting = await gathered(world, SEATS[1:])
    item = (await matters(world, meeting))[0].id
    motion = accepted(await put(world, meeting)).decision
    await world.votes(motion, SEATS[:9])
    await world.votes(motion, SEATS[9:], Choice.AGAINST)
    if (await world.brief(motion)).decision.current_state == "open":
        accepted(await close(world, motion))
    await finish_meeting(world, meeting)

    interest = {"ruling": Ruling.SPEAK, "interest_kind": "financial", "nature": "Owns the clinic"}
    assert await correct(world, meeting, InterestChange(item=item, person=nia, **interest))

    (request,) = await Inbox(world, "correction-request").texts(nia)
    assert "They will show how anyone whose vote is removed voted." in request
    assert "2 against" not in request
    accepted(await confirm(world, meeting, nia))
    accepted(await confirm(world, meeting))
    assert await get_count(world, motion) == ("carried", 9, 2)
