"""What an organisation must still agree to is owed by its member, who is reminded, until the approval is there."""

from datetime import timedelta

from bot.services.duties.marking_done import SayDutyDone, TakeBackDuty, say_duty_done, take_back_duty
from bot.services.duties.tasks import to_do
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Begin, begin
from bot.services.votes.statements import LackAuthority, NeedApproval, lack_authority, need_approval
from bot.text import words
from bot.views.decisions import wording
from bot.views.decisions.result import result
from bot.views.votes.details import acts_after
from tests.services.duties.conftest import PMG_FILL, PMG_SEATS
from tests.services.duties.owing import CCG, COUNCIL
from tests.support.services.alternates.naming import appoint
from tests.support.services.meeting_world import HELD, called, close, matters, put
from tests.support.services.participation.routes import end_role
from tests.support.services.planning import CHAIR, PCPG, planning_group
from tests.support.services.world import COLLEAGUE, SECRETARY, refused, terms_data

COUNTY = PCPG["county-director"]
TOGETHER = {"consensus": "agreed", "title": "One team", "text": "That we work as one team."}


async def owed(world):
    body = await world.look(lambda tx: tx.body(world.body))
    ahead = world.now + timedelta(days=30)
    found = await world.look(lambda tx: to_do(tx, body, world.now, ahead))
    return [(one.key, one.owners, one.clause) for one in found if one.name == "approval"]


async def agreed(world):
    """A joint decision to which all agree at once."""
    meeting = await planning_group(world)
    item = (await matters(world, meeting))[0].id
    return meeting, (await put(world, meeting, by=CHAIR, item=item, **TOGETHER)).decision


async def following(world, decision, reader=CHAIR):
    brief = await world.brief(decision, reader)
    return " ".join([result(brief, words()).text, *wording.following(brief, brief.outcome, words())])


async def test_what_all_agreed_to_is_not_carried_out_before_an_organisation_has_agreed(world):
    _, decision = await agreed(world)
    assert "The decision can be carried out." in await following(world, decision)
    before = (await world.brief(decision)).outcome
    await world.do(need_approval, NeedApproval, COUNTY, decision=decision)
    said = await following(world, decision)
    assert "to get their organisation’s approval" in said
    assert "County / Locality Director" in said
    assert "The decision can be carried out." not in said
    assert (await world.brief(decision)).outcome == before
    key = f"approval:{decision}:county-director"
    assert await owed(world) == [(key, (COUNTY,), "4")]
    done = await world.do(say_duty_done, SayDutyDone, COUNTY, body=world.body, duty=key)
    assert await owed(world) == []
    assert "The decision can be carried out." in await following(world, decision)
    await world.do(take_back_duty, TakeBackDuty, COUNTY, done=done.done)
    assert "to get their organisation’s approval" in await following(world, decision)


async def test_somebody_else_does_not_say_that_the_approval_is_there(world):
    _, decision = await agreed(world)
    await world.do(need_approval, NeedApproval, COUNTY, decision=decision)
    key = f"approval:{decision}:county-director"
    answer = await world.do(say_duty_done, SayDutyDone, PCPG["cluster-lead"], body=world.body, duty=key)
    refused(answer, "not-your-duty", "4")


async def test_where_the_terms_know_no_such_approval_nobody_says_that_one_is_missing(world):
    decision = await world.opened()
    refused(await world.do(need_approval, NeedApproval, "U02", decision=decision), "no-approval-wanted", "2.2")


async def test_whoever_lacks_the_authority_seeks_it_until_the_matter_is_taken_again(world):
    """The result is as before: the item is deferred."""
    world.body = ""
    facts = {"terms": terms_data("pmg"), "fill": PMG_FILL, "seats": PMG_SEATS, "meetings": ()}
    await world.adopt(key="pmg", channel="C0PMG", attendees={}, officers={"secretariat": (SECRETARY,)}, **facts)
    meeting = await called(world, by=CCG, kind="extraordinary", matters="One fund")
    world.now = HELD
    await world.do(begin, Begin, COUNCIL, meeting=meeting)
    await world.do(note_others, NoteOthers, COUNCIL, meeting=meeting, seats={"ccg-chief-finance-officer": "present"})
    item = (await matters(world, meeting))[0].id
    fund = {"title": "One fund", "text": "That we have one fund."}
    decision = (await put(world, meeting, by=COUNCIL, item=item, **fund)).decision
    await world.do(lack_authority, LackAuthority, CCG, decision=decision)
    await world.vote(decision, COUNCIL)
    assert (await close(world, decision, by=COUNCIL)).result == "deferred"
    assert [(owners, clause) for _, owners, clause in await owed(world)] == [((CCG,), "5.2")]
    assert "to get authority from their organisation" in await following(world, decision, COUNCIL)


async def test_the_approval_is_owed_by_the_successor_of_the_member_who_said_it_was_needed(world):
    _, decision = await agreed(world)
    await world.do(need_approval, NeedApproval, COUNTY, decision=decision)
    await appoint(world, "county-director", COLLEAGUE)
    assert await owed(world) == [(f"approval:{decision}:county-director", (COLLEAGUE,), "4")]


async def test_a_member_who_has_left_cannot_hold_up_a_decision(world):
    _, decision = await agreed(world)
    assert "approval.need" in str(acts_after(await world.brief(decision, COUNTY), words()))
    await end_role(world, COUNTY)
    assert "approval.need" not in str(acts_after(await world.brief(decision, COUNTY), words()))
    refused(await world.do(need_approval, NeedApproval, COUNTY, decision=decision), "not-with-this-body")
