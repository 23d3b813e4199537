"""A committee that becomes smaller loses its vacancies first, and no one is shown the number of their role."""

import json
from datetime import timedelta

import pytest

from bot.evidence.verifier.terms import Terms as VerifiersTerms
from bot.rules.facts.findings import Result
from bot.rules.terms.differences import changes
from bot.services.bodies.appointments import Appoint, EndAppointment, appoint, end_appointment
from bot.services.bodies.holders import SettlePlaces, settle_places
from bot.services.bodies.members import MembersQuery, members
from bot.services.bodies.terms import BringIntoForce, bring_into_force
from bot.services.setup.activation import AnswerDraft, SubmitDraft, answer_draft, list_leavers, submit_draft, terms_of
from bot.services.setup.drafts import DraftSaved, StartDraft, start_draft
from bot.services.setup.rule_changes import ChangeRule, DateChange, change_rule, date_change
from bot.text import words
from bot.text.naming import numbered_title_of, title_of
from bot.views.bodies.draft_summary import change_lines
from bot.views.people import members as member_views
from storage.facts import Appointment, Draft
from tests.support.rules.editing.editing import change, load, read
from tests.support.services.running.own_terms import verified
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY, Query, terms_data

CHAIR = "U01"
BOARD = {"chair": CHAIR, "director-1": "U02", "director-2": "U03", "director-3": "U04", "director-4": "U05"}


@pytest.fixture(params=["sqlite"])
async def board(request, tmp_path):
    async for world in verified(request, tmp_path):
        officers = {"secretariat": (SECRETARY,)}
        await world.adopt(terms=terms_data("company"), fill={}, seats=BOARD, attendees={}, officers=officers)
        yield world


def get_day(world, days=0):
    return (world.now + timedelta(days=days)).date().isoformat()


async def resign(world, *seats, days=0):
    for seat in seats:
        facts = {"body": world.body, "place": f"seat:{seat}", "agreed": "Resigned", "since": get_day(world, days)}
        await world.do(end_appointment, EndAppointment, SECRETARY, **facts)


async def resize(world, directors, days=0, **lists):
    """Change the number of directors, and return who the officers were warned would lose their role."""
    draft = (await world.do(start_draft, StartDraft, SECRETARY, body=world.body)).draft
    values = {"voters": f"Chair\n{directors} x Director", **lists}
    saved = await world.do(change_rule, ChangeRule, SECRETARY, draft=draft, topic="members", values=values)
    assert isinstance(saved, DraftSaved), saved
    await world.do(date_change, DateChange, SECRETARY, draft=draft, holds_from=get_day(world, days), agreed="Minute 4")
    leavers = await world.look(lambda tx: list_leavers(tx, tx.get(Draft, draft), terms_of(tx.get(Draft, draft))))
    await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    assert (await world.do(answer_draft, AnswerDraft, CHAIR, draft=draft, activate=True)).activated
    return [person for _, _, person in leavers]


async def get_holders(world):
    return await world.look(lambda tx: tx.holders(world.body))


async def get_terms(world):
    return await world.look(lambda tx: tx.terms(tx.body(world.body).terms))


def without(*seats):
    return {seat: person for seat, person in BOARD.items() if seat not in seats}


async def test_everyone_keeps_their_seat_their_appointment_and_their_vote(board):
    await resign(board, "director-2")
    decision = await board.opened(by=CHAIR)
    await board.votes(decision, ["U05", CHAIR])
    posts = await board.look(lambda tx: tx.appointments(board.body))
    assert await resize(board, 3) == []
    assert await get_holders(board) == without("director-2")
    assert await board.look(lambda tx: tx.appointments(board.body)) == posts
    later = await board.opened(by=CHAIR, title="New roof", text="That we mend the roof.")
    await board.votes(decision, ["U02", "U04"])
    await board.votes(later, [CHAIR, "U02", "U04"])
    for vote, is_carried in ((decision, True), (later, False)):  # A written resolution needs all four.
        await board.close(vote)
        assert ((await board.brief(vote)).outcome.result is Result.CARRIED) is is_carried


async def test_the_verifier_finds_the_same_seats(board):
    await resign(board, "director-1", "director-3")
    await resize(board, 2)
    source = json.loads((await get_terms(board)).source_bytes)
    assert list(VerifiersTerms(source).seats) == ["chair", "director-2", "director-4"]


async def test_with_too_few_vacancies_the_officers_are_told_who_goes(board):
    await resign(board, "director-1")
    assert await resize(board, 2) == ["U05"]
    assert await get_holders(board) == without("director-1", "director-4")


async def test_the_only_director_left_stays(board):
    await resign(board, "director-1", "director-2", "director-4")
    assert await resize(board, 1) == []
    assert await get_holders(board) == {"chair": CHAIR, "director-3": "U04"}
    assert await resize(board, 2) == []
    assert await get_holders(board) == {"chair": CHAIR, "director-3": "U04", "director-3-2": None}


async def test_the_holder_of_a_role_that_becomes_two_keeps_their_seat_and_their_vote(board):
    await resign(board, "director-1", "director-2", "director-4")
    draft = (await board.do(start_draft, StartDraft, SECRETARY, body=board.body)).draft
    await board.do(change_rule, ChangeRule, SECRETARY, draft=draft, topic="quorum", values={"needs": "role:director"})
    await resize(board, 1)
    decision = await board.opened(by=CHAIR)
    posts = await board.look(lambda tx: tx.appointments(board.body))
    assert await resize(board, 2) == []
    assert await board.look(lambda tx: tx.appointments(board.body)) == posts
    later = await board.opened(by=CHAIR, title="New roof", text="That we mend the roof.")
    for vote in (decision, later):
        await board.votes(vote, [CHAIR, "U04"])
    for vote in (decision, later):
        await board.close(vote)
        assert (await board.brief(vote)).outcome.result is Result.CARRIED
    terms, copies = await get_terms(board), ["director-3", "director-3-2"]
    assert terms.quorums.rules[0].condition.parts[-1].among == set(copies)
    assert list(VerifiersTerms(json.loads(terms.source_bytes)).seats) == ["chair", *copies]
    assert [numbered_title_of(terms, seat) for seat in copies] == ["Director 1", "Director 2"]
    assert await resize(board, 3) == []
    assert await resize(board, 1) == []
    assert await get_holders(board) == {"chair": CHAIR, "director-3": "U04"}


async def test_a_member_whose_role_now_only_attends_keeps_their_first_day_and_their_resignation(board):
    def find_post(tx):
        return next(post for post in tx.appointments(board.body) if post.person == "U06" and not post.ended_at)

    await resize(board, 4, voteless="Adviser")
    accepted(await board.do(appoint, Appoint, CHAIR, body=board.body, place="seat:adviser", person="U06", agreed="AGM"))
    await board.do(lambda tx, _: tx.update(Appointment, find_post(tx).id, member_since="2020-05-01"), Query, SECRETARY)
    await resign(board, "adviser", days=30)
    assert await resize(board, 4, voteless="", attendees="Company Secretary\nAdviser") == []
    post = await board.look(find_post)
    assert (post.kind, post.member_since) == ("attendee", "2020-05-01")
    assert (post.until, post.ended_why) == (get_day(board, 29), "Resigned")


async def test_a_board_that_grows_again_gains_a_vacancy(board):
    await resign(board, "director-2")
    await resize(board, 3)
    assert await resize(board, 4) == []
    assert await get_holders(board) == BOARD | {"director-2": None}


@pytest.mark.parametrize("resigns_first", [True, False])
async def test_a_resignation_and_a_later_change_can_be_entered_in_either_order(board, resigns_first):
    if resigns_first:
        await resign(board, "director-2", days=3)
    assert await resize(board, 3, days=3) == ([] if resigns_first else ["U05"])
    if not resigns_first:
        await resign(board, "director-2", days=3)
    board.now += timedelta(days=3)
    assert await board.do(bring_into_force, BringIntoForce, "", request="", body=board.body)
    await board.do(settle_places, SettlePlaces, "", request="", body=board.body)
    assert await get_holders(board) == without("director-2")
    assert not await board.do(bring_into_force, BringIntoForce, "", request="", body=board.body)


async def test_the_list_of_members_counts_vacancies_and_shows_no_numbers(board):
    await resign(board, "director-1", "director-3")
    briefs = await board.ask(members, MembersQuery, SECRETARY, body=board.body)
    english, welsh = (member_views.members(briefs, words(language)).text for language in ("en", "cy"))
    assert "2 x Director: vacant" in english
    assert "2 x Cyfarwyddwr" in welsh
    assert "Director 2" not in english


async def test_exports_still_tell_the_roles_apart(board):
    terms = await get_terms(board)
    assert (title_of(terms, "director-4"), numbered_title_of(terms, "director-4")) == ("Director", "Director 4")
    assert words("cy").called(numbered_title_of(terms, "director-4")) == "Cyfarwyddwr 4"


@pytest.mark.parametrize("left", [2, 1])
async def test_a_quorum_that_names_the_role_counts_whoever_is_left_in_it(board, left):
    draft = (await board.do(start_draft, StartDraft, SECRETARY, body=board.body)).draft
    values = {"needs": "role:director"}
    await board.do(change_rule, ChangeRule, SECRETARY, draft=draft, topic="quorum", values=values)
    await resign(board, *("director-1", "director-2", "director-3")[: 4 - left])
    assert await resize(board, left) == []
    decision = await board.opened(by=CHAIR)
    await board.votes(decision, (await get_holders(board)).values())
    await board.close(decision)
    assert (await board.brief(decision)).outcome.result is Result.CARRIED
    (rule,) = (await get_terms(board)).quorums.rules
    assert "director-4" in rule.condition.parts[-1].among


@pytest.mark.parametrize(
    ("directors", "lost", "line"),
    [
        (3, [], "Director: one place fewer. It is a vacancy."),
        (3, ["Director"], "Director: one place fewer."),
        (1, ["Director", "Clerk"], "Director: 3 places fewer. 2 are vacancies."),
        (5, [], "Director: one more place."),
    ],
)
def test_a_change_of_size_is_one_line(directors, lost, line):
    resized = change(load("company"), "members", voters=f"Chair\n{directors} x Director")
    found = [entry for entry in changes(read(load("company")), read(resized)) if entry.kind.startswith("seat")]
    assert change_lines(found, words("en"), lost=lost) == [line]
