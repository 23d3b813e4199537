"""A member who holds two seats has one vote, even with a deputy for the second, and keeps its office."""

from copy import deepcopy

import pytest

from bot.rules.facts.record import EDITION, FOURTH_EDITION, Choice, Ruling
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.ratification import Ratify, ratify
from tests.services.conflicts.helpers.heading_interests import declare
from tests.services.corrections.helpers.waiting_ties import cast as give_casting
from tests.services.running.helpers.going_on import THREE, leave
from tests.support.services.alternates.acting_here import acts
from tests.support.services.alternates.alternate_confirmations import answers
from tests.support.services.alternates.naming import answer, lodge, name
from tests.support.services.deciding import adopt, casting_terms
from tests.support.services.meeting_world import (
    LEAD,
    SEVEN,
    attended,
    called,
    close,
    gathered,
    here,
    look,
    matters,
    put,
)
from tests.support.services.meetings.proxy_world import start
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, FILL, OTHER, PEOPLE, SECRETARY, Query, refused, terms_data
from tests.support.services.write_up_world import audit, enter_motion, get_result

BOTH, OTHERS = SEVEN[0], SEVEN[1:6]
MEMBER = PEOPLE[BOTH]


async def meet_with_deputy(world, *, has_proxy=False):
    """Six members are present. So is a deputy for the second role of a member who is not."""
    await adopt(world, terms_data(), fill=FILL, seats={**PEOPLE, "medicines": MEMBER})
    if has_proxy:
        await answer(world, await lodge(world, to="lead", by=BOTH, instruction=Choice.FOR), "lead")
    meeting = await gathered(world, OTHERS)
    accepted(await acts(world, meeting, "medicines", by=SECRETARY))
    return meeting


async def meet_with_bare_quorum(world, **conflicts):
    terms, fill = casting_terms()
    terms["conflicts"] |= conflicts
    await adopt(world, terms, fill=fill, seats={**PEOPLE, "medicines": MEMBER})
    meeting = await gathered(world, OTHERS[:4])
    accepted(await acts(world, meeting, "medicines", by=SECRETARY))
    await answers(world, BOTH, sent=True)
    return meeting


async def adopt_voteless_chair(world, **more):
    terms = deepcopy(terms_data())
    next(seat for seat in terms["seats"] if seat["id"] == "lead")["votes"] = False
    await adopt(world, terms, fill=FILL, seats=PEOPLE | {"medicines": LEAD}, **more)


@pytest.mark.parametrize(("sent", "result", "base"), [(True, "lost", 12), (False, "carried", 11)])
async def test_whoever_was_not_sent_to_a_second_seat_does_not_enlarge_the_base(world, sent, result, base):
    decision = (await put(world, await meet_with_deputy(world))).decision
    await world.votes(decision, ("lead", *OTHERS))
    assert (await close(world, decision)).result == "undetermined"
    await answers(world, BOTH, sent=sent)
    outcome = (await world.brief(decision)).outcome
    assert (outcome.result, outcome.base) == (result, base)
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


async def test_no_one_deputises_for_a_member_who_is_present_in_another_role(world):
    await adopt(world, terms_data(), fill=FILL, seats={**PEOPLE, "medicines": LEAD})
    meeting = await gathered(world, OTHERS)
    assert (await acts(world, meeting, "medicines", by=SECRETARY)).finding.code == "member-is-there"


@pytest.mark.parametrize(("edition", "count"), [(EDITION, 7), (FOURTH_EDITION, 8)])
async def test_a_member_who_joins_their_deputy_has_one_vote_in_new_motions(world, tmp_path, edition, count):
    meeting = await meet_with_deputy(world)
    await answers(world, BOTH, sent=True)
    accepted(await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={BOTH: "present"}))
    decision = (await put(world, meeting)).decision
    await world.do(lambda tx, _: tx.update_decision(decision, edition=edition), Query, "U00")
    await world.votes(decision, ("lead", BOTH, *OTHERS))
    cast = await world.vote(decision, COLLEAGUE)
    assert hasattr(cast, "finding") is (edition == EDITION)
    await close(world, decision)
    outcome = (await world.brief(decision)).outcome
    assert (outcome.present, outcome.votes_for) == (count, count)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("has_proxy", [False, True])
async def test_an_absent_member_has_one_vote_in_a_show_of_hands(world, tmp_path, has_proxy):
    meeting = await meet_with_deputy(world, has_proxy=has_proxy)
    await answers(world, BOTH, sent=True)
    motion = await enter_motion(world, meeting, against=OTHERS[:1])
    assert (await world.brief(motion, SECRETARY)).outcome.votes_for == 6
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("member_votes", "count"), [(False, (7, 0)), (True, (6, 1))])
async def test_a_deputy_for_either_role_casts_the_one_vote_between_meetings(world, tmp_path, member_votes, count):
    await answer(world, await name(world, by="medicines", scope="period", last="2026-12-31"))
    role = {"place": f"seat:{BOTH}", "person": PEOPLE["medicines"], "agreed": "At the last meeting"}
    assert (await world.do(appoint, Appoint, SECRETARY, body=world.body, **role)).now
    decision = await world.opened(decision_class="ordinary", amount="")
    await world.votes(decision, ("lead", *OTHERS, COLLEAGUE))
    if member_votes:
        await world.votes(decision, ["medicines"], Choice.AGAINST)
    closed = await world.close(decision)
    assert (closed.votes_for, closed.votes_against) == count
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(
    ("edition", "chair", "result"),
    [(EDITION, ["lead"], "carried"), (EDITION, [], "inquorate"), (FOURTH_EDITION, ["lead"], "inquorate")],
)
async def test_a_chair_whose_vote_is_in_another_role_makes_the_quorum(world, tmp_path, edition, chair, result):
    await adopt_voteless_chair(world)
    decision = await world.opened(decision_class="ordinary", amount="")
    await world.do(lambda tx, _: tx.update_decision(decision, edition=edition), Query, "U00")
    await world.votes(decision, (*SEVEN, *chair))
    awaited = [shortfall.whose for shortfall in (await world.brief(decision)).outlook.missing]
    assert (awaited == [("medicines",)]) is (not chair)
    assert (await world.close(decision)).result == result
    assert await audit(world, tmp_path) == ""


async def test_that_chairs_meeting_can_ratify(world, tmp_path):
    await adopt_voteless_chair(world, meetings=())
    meeting = await called(world, kind="ordinary")
    decision = await world.opened(decision_class="ordinary", amount="")
    await world.votes(decision, (*SEVEN, "lead"))
    await world.close(decision)
    await start(world, meeting, 9)
    assert (await look(world, meeting)).quorum.met
    accepted(await world.do(ratify, Ratify, LEAD, decision=decision, ratified=True, declared="Asked at the start"))
    assert (await world.brief(decision)).ratification.ratified
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("ruling", "result"), [(Ruling.TAKE_PART, "carried"), (Ruling.WITHDRAW, "inquorate")])
@pytest.mark.parametrize("is_present", [False, True])
async def test_a_members_unruled_interest_puts_their_deputy_in_doubt(world, tmp_path, ruling, result, is_present):
    meeting = await meet_with_bare_quorum(world, counts_as_present=is_present)
    decision = accepted(await put(world, meeting)).decision
    await world.votes(decision, ("lead", *OTHERS[:4], COLLEAGUE))
    await declare(world, (await matters(world, meeting))[0].id, MEMBER)
    accepted(await close(world, decision))
    assert await get_result(world, decision) == ("undetermined", "ruling")
    (conflict,) = await world.look(lambda tx: tx.conflicts(decision))
    accepted(await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=conflict.id, ruling=ruling))
    assert (await get_result(world, decision))[0] == result
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("how", ["in person", "ticked", "another deputy"])
async def test_a_deputys_vote_stands_if_someone_arrives_in_the_members_other_role(world, tmp_path, how):
    meeting = await meet_with_deputy(world)
    await answers(world, BOTH, sent=True)
    decision = (await put(world, meeting)).decision
    await world.votes(decision, ("lead", *OTHERS, COLLEAGUE))
    arrive = {
        "in person": lambda: here(world, meeting, BOTH),
        "ticked": lambda: world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={BOTH: "present"}),
        "another deputy": lambda: acts(world, meeting, BOTH, OTHER),
    }[how]
    response = await arrive()
    await world.vote(decision, BOTH, Choice.AGAINST)
    assert (await close(world, decision)).votes_for == 7
    refused(response, "vote-still-open")
    accepted(await arrive())
    assert await audit(world, tmp_path) == ""


async def test_a_deputys_vote_stands_if_a_non_voting_member_arrives_to_cover_the_other_role(world):
    terms = deepcopy(terms_data()) | {"organisations": [{"id": "practice", "title": "Practice"}]}
    seats = {seat["id"]: seat for seat in terms["seats"]}
    seats[BOTH]["organisations"] = ["practice"]
    seats["senior-manager"] |= {"organisations": ["practice"], "votes": False}
    await adopt(world, terms, fill=FILL, seats={**PEOPLE, "medicines": MEMBER})
    cover = await name(world, PEOPLE["senior-manager"], by=BOTH, scope="period", last="2026-12-31")
    accepted(await answer(world, cover, "senior-manager"))
    meeting = await gathered(world, OTHERS)
    accepted(await acts(world, meeting, "medicines", by=SECRETARY))
    await answers(world, BOTH, sent=True)
    decision = (await put(world, meeting)).decision
    await world.votes(decision, ("lead", *OTHERS, COLLEAGUE))
    response = await here(world, meeting, "senior-manager")
    assert (await close(world, decision)).votes_for == 7
    refused(response, "vote-still-open")
    accepted(await here(world, meeting, "senior-manager"))


async def test_a_member_takes_over_an_open_vote_that_their_deputy_has_not_used(world):
    meeting = await meet_with_deputy(world)
    decision = (await put(world, meeting)).decision
    accepted(await here(world, meeting, BOTH))
    accepted(await world.vote(decision, BOTH))


async def test_a_members_later_interest_puts_a_tie_with_their_deputys_vote_in_doubt(world):
    meeting = await meet_with_bare_quorum(world)
    motion = await enter_motion(world, meeting, against=OTHERS[:3])
    await declare(world, (await matters(world, meeting))[0].id, MEMBER)
    refused(await give_casting(world, motion), "tie-in-doubt")


@pytest.mark.parametrize(("others", "is_met"), [(3, False), (4, True)])
async def test_a_member_and_their_deputy_count_once_towards_the_first_quorum(world, others, is_met):
    terms = deepcopy(terms_data())
    terms["quorum"]["to_go_on"] = THREE
    await adopt(world, terms, fill=FILL, seats={**PEOPLE, "medicines": MEMBER})
    meeting = await gathered(world, OTHERS[:others])
    accepted(await acts(world, meeting, "medicines", by=SECRETARY))
    await answers(world, BOTH, sent=True)
    accepted(await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={BOTH: "present"}))
    await leave(world, meeting, OTHERS[:1])
    assert (await look(world, meeting)).quorum.met is is_met


async def test_a_chair_whose_vote_is_in_another_role_makes_the_first_quorum(world):
    terms = deepcopy(terms_data())
    terms["quorum"]["to_go_on"] = THREE
    next(seat for seat in terms["seats"] if seat["id"] == "lead")["votes"] = False
    await adopt(world, terms, fill=FILL, seats=PEOPLE | {"medicines": LEAD})
    meeting = await gathered(world)
    await leave(world, meeting, SEVEN[2:])
    assert (await look(world, meeting)).quorum.met


@pytest.mark.parametrize("ruling", [Ruling.TAKE_PART, Ruling.WITHDRAW])
@pytest.mark.parametrize("is_present", [False, True])
async def test_a_ratification_that_needs_that_deputy_follows_the_ruling_on_their_member(
    world, tmp_path, ruling, is_present
):
    terms, fill = casting_terms()
    terms["conflicts"]["counts_as_present"] = is_present
    await adopt(world, terms, fill=fill, seats={**PEOPLE, "medicines": MEMBER}, meetings=())
    meeting = await called(world, kind="ordinary")
    decision = await world.opened(decision_class="ordinary", amount="")
    await world.votes(decision, (*SEVEN, "lead"))
    await world.do(declare_conflict, DeclareConflict, MEMBER, decision=decision, kind="personal", nature="Kin")
    await world.close(decision)
    await start(world, meeting, 1)
    await attended(world, meeting, OTHERS[:4])
    accepted(await acts(world, meeting, "medicines", by=SECRETARY))
    await answers(world, BOTH, sent=True)
    accepted(await world.do(ratify, Ratify, LEAD, decision=decision, ratified=True, declared="Asked at the start"))
    assert (await world.brief(decision)).ratification is None
    (conflict,) = await world.look(lambda tx: tx.conflicts(decision))
    accepted(await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=conflict.id, ruling=ruling))
    assert ((await world.brief(decision)).ratification is None) is (ruling is Ruling.WITHDRAW)
    assert await audit(world, tmp_path) == ""
