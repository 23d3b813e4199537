"""Where organisations vote, numbers count people, and the record gives only figures for organisations."""

import pytest

from bot.rules.engine.decide import has_head_count, judge_count
from bot.rules.facts.record import UnnamedCount
from bot.services.corrections.drafts import DraftChange, draft_change
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.views.meetings.show_of_hands import render_count_form
from storage.facts.record_corrections import HowDecided, ResultChange
from tests.services.meetings.helpers.everybody_heard import CHAIR, GROUP, sits
from tests.support.rules.bodies import pmg, record
from tests.support.services.deciding import adopt
from tests.support.services.duties.confirming import FILL as GROUP_FILL
from tests.support.services.meeting_world import called, put
from tests.support.services.meetings.to_be_confirmed import ENGLISH
from tests.support.services.meetings.unnamed_counts import count, find_form, get_errors
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import terms_data


async def test_a_count_of_people_is_accepted_only_if_it_gives_the_organisations_figures(world):
    await adopt(world, terms_data("pcpg"), key="pcpg", fill=GROUP_FILL, seats=GROUP, attendees={}, meetings=())
    meeting = await sits(world, await called(world, by=CHAIR, kind="ordinary"), CHAIR, GROUP)
    motion = accepted(await put(world, meeting, CHAIR)).decision
    form = await find_form(world, motion, CHAIR)
    assert "5 people vote for 4 organisations. Count people here." in str(render_count_form(form, {}, ENGLISH))
    for figures in ((4, 1), (4, 0)):
        assert get_errors(await count(world, motion, *figures, form=form, by=CHAIR)) == {"for": "count-of-people"}
    accepted(await count(world, motion, 5, 0, form=form, by=CHAIR))
    assert (await world.look(lambda tx: tx.decision(motion))).outcome.votes_for == 4

    accepted(await world.do(close_meeting, CloseMeeting, CHAIR, meeting=meeting, confirmed=True))
    change = ResultChange(decision=motion, how=HowDecided.COUNTED, numbers=(4, 1, 0))
    answer = await world.do(draft_change, DraftChange, CHAIR, meeting=meeting, change=change)
    assert [finding.code for finding in answer.errors.values()] == ["count-of-people"]


@pytest.mark.parametrize("figures", [(2, 0, 0), (1, 1, 0), (1, 0, 1), (0, 2, 0), (1, 0, 0)])
def test_partners_with_one_voter_each_need_no_names(figures):
    terms = pmg()
    hands = UnnamedCount(votes_for=figures[0], votes_against=figures[1], abstentions=figures[2])
    present = frozenset({"chief-operating-officer", "council-chief-executive", "ccg-chief-finance-officer"})
    outcome = judge_count(terms, record("ordinary", present=present), hands)
    assert (outcome.votes_for, has_head_count(terms, outcome)) == (figures[0], False)
