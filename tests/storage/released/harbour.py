"""The Harbour cluster, which has a rule that Quorate can't check, and whose secretary writes up a meeting afterwards.

It is a body of its own so that the other bodies end in the same state in every kept database.
"""

from bot.services.console.notes import KeepDraft, keep_draft
from bot.services.decisions.confirming import AnswerRules, answer_rules
from bot.services.meetings.absences import ReportAbsence, report_absence
from bot.services.votes.statements import AddComment, add_comment
from storage.facts.record_corrections import HowDecided, ResultChange
from storage.facts.stating import Verdict
from tests.support.services.budget_years import enter_years, move
from tests.support.services.corrections.correcting import correct, get_count
from tests.support.services.cost_world import banded_terms
from tests.support.services.meeting_world import LEAD, called, matters
from tests.support.services.meetings.past_meetings import record_ratification
from tests.support.services.meetings.proxy_world import instruct
from tests.support.services.meetings.unnamed_counts import count, put_motion
from tests.support.services.past_meeting_world import answer, list_entry_ids, start
from tests.support.services.world import PEOPLE, SEATS, SECRETARY
from tests.support.services.write_up_world import finish_meeting, get_result

LANDLORD = {"id": "landlord", "words": "Building work needs the landlord’s consent.", "clause": "9"}


async def adopt(world):
    terms = banded_terms() | {"unchecked": [LANDLORD | {"applies": "spending"}]}
    named = {"key": "harbour", "name": "Harbour Cluster", "channel": "C0HARBOUR"}
    return (await world.adopt(**named, terms=terms, meetings=())).body


async def start_vote(world):
    """Enter two years' budgets and vote to spend from the first. Return the decision and the second budget."""
    this_year, next_year = await enter_years(world, 2026, 2027)
    ramp = {"title": "A ramp at the hub", "text": "That we build a ramp at the hub."}
    decision = await world.opened(**ramp, decision_class="small", amount="700", budget=this_year)
    await world.do(add_comment, AddComment, PEOPLE["gp"], decision=decision, words="Is a handrail included?")
    await world.votes(decision, SEATS[:7])
    return decision, next_year


async def follow_up_vote(world, decision, next_year):
    """After the deadline, the chair confirms that the landlord consents, and the spending moves to next year."""
    await world.do(answer_rules, AnswerRules, LEAD, decisions=(decision,), verdict=Verdict.MET)
    await move(world, decision, next_year)


async def write_up_meeting(world, ratified):
    """Enter yesterday's meeting, with a ratification and a count without names. The count is then corrected."""
    notice = {"notice_date": "2026-11-24", "notice_time": "12:00"}
    meeting = await called(world, by=SECRETARY, date="2026-12-02", time="10:00", matters="Flu clinics", **notice)
    await start(world, meeting)
    await record_ratification(world, ratified, ratified=True)
    motion = await put_motion(world, meeting)
    await count(world, motion, 8, 3, 1)
    await finish_meeting(world, meeting)
    await answer(world, LEAD, motion, *await list_entry_ids(world, meeting))
    assert await get_result(world, ratified) == ("carried",)

    await correct(world, meeting, ResultChange(decision=motion, how=HowDecided.COUNTED, numbers=(9, 2, 1)))
    assert await get_count(world, motion) == ("carried", 9, 2)


async def prepare_meeting(world):
    """Two members will miss the next meeting, one with a proxy vote. The secretary has typed notes for it."""
    meeting = await called(world, kind="ordinary", date="2027-01-21", matters="Signs for the ramp")
    await instruct(world, meeting, {(await matters(world, meeting))[0].id: "against"})
    away = {"target": "period", "first": "2027-01-18", "last": "2027-01-29"}
    await world.do(report_absence, ReportAbsence, PEOPLE["optometry"], body=world.body, **away)
    await world.do(keep_draft, KeepDraft, SECRETARY, meeting=meeting, item="", shown="", typed="Ask about the ramp.")
