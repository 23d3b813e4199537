"""A vote's papers: who may have them, where they follow, and changing an open vote."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Channel, Ruling
from bot.services.agenda.papers import CheckedFile
from bot.services.alternates.nominations import (
    AnswerNomination,
    NominateAlternate,
    answer_nomination,
    nominate_alternate,
)
from bot.services.bodies.erasure import ErasePaper, erase_paper
from bot.services.briefs.documents import Document
from bot.services.conflicts.declaring_and_ruling import RuleOnConflict, rule_on_conflict
from bot.services.decisions.closing import CloseEarly, may_close_now
from bot.services.decisions.editing import (
    ChangeQuery,
    ChangeVote,
    CorrectDecision,
    RemoveVotePaper,
    change_vote,
    correct_decision,
    read_change_options,
    remove_vote_paper,
)
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import TakeAction, WithdrawDecision, check_action, take_action, withdraw_decision
from bot.services.decisions.proposals import Propose, propose
from bot.text import words
from bot.views.decisions.card import card
from tests.services.decisions.helpers.titles import list_problems
from tests.services.running.helpers.missed_quorums import all_of, due, where_missed
from tests.support.services.agenda.uploads import download, list_titles, read_pages
from tests.support.services.decisions.vote_papers import (
    ATTENDEE,
    DENTIST,
    GP,
    LEAD,
    QUOTE,
    declare,
    fill_in,
    list_papers,
    list_readers,
)
from tests.support.services.inbox import Inbox
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import (
    COLLEAGUE,
    DEADLINE,
    GUEST,
    OTHER,
    PEOPLE,
    SEATS,
    SECRETARY,
    SIGNATORY,
    refused,
)
from tests.support.services.write_up_world import audit
from tests.support.views.reading import buttons
from tests.support.writers.uploaded import make_pdf

PLAN = CheckedFile(title="Plan", ending="pdf", data=make_pdf("Floor plan"), pages=1)


async def list_told(world):
    return sorted(message["to"] for message in await world.parcels("vote-changed"))


async def name_deputy(world, decision):
    named = await world.do(nominate_alternate, NominateAlternate, GP, decision=decision, person=COLLEAGUE)
    await world.do(answer_nomination, AnswerNomination, COLLEAGUE, nomination=named.nomination, accept=True)


@pytest.mark.parametrize(("reason", "others"), [("", {ATTENDEE, DENTIST, SIGNATORY}), ("Names staff", set())])
async def test_a_confidential_votes_papers_are_kept_from_attendees_and_an_excluded_member(world, reason, others):
    decision = await world.opened(files=(QUOTE,), confidential=reason)
    await name_deputy(world, decision)
    conflict = (await declare(world, decision, DENTIST)).conflict
    accepted(await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=conflict, ruling=Ruling.WITHDRAW))
    entitled = {PEOPLE["ahp"], COLLEAGUE, SECRETARY}
    everyone = {*entitled, ATTENDEE, DENTIST, SIGNATORY, GUEST, OTHER}
    assert await list_readers(world, decision, everyone) == entitled | others
    assert (await world.brief(decision)).upload_count == (0 if reason else 1)


async def test_a_paper_is_not_served_through_another_vote(world):
    secret = await world.opened(files=(QUOTE,), confidential="Names staff")
    other = await world.opened(title="Parking", text="That we resurface it.", amount="£50")
    assert await download(world, ATTENDEE, f"{other} {(await list_papers(world, secret))['Quote']}") is None


async def test_the_ratifying_meeting_has_the_papers_and_both_verifiers_agree(either, tmp_path):
    await either.meets(DEADLINE + timedelta(days=20))
    decision = await either.opened(files=(QUOTE,))
    accepted(await either.do(change_vote, ChangeVote, SECRETARY, decision=decision, files=(PLAN,), note="See the plan"))
    await either.votes(decision, PEOPLE)
    await either.close(decision)
    (item,) = await either.look(lambda tx: tx.matter_items(tx.decision(decision).matter))
    assert await list_titles(either, GP, item.meeting) == ["Quote", "Plan"]
    assert "Twelve thousand" in str(read_pages(await download(either, GP, item.meeting, Document.PACK)))
    assert (await list_problems(either), await audit(either, tmp_path)) == ((), "")


async def test_papers_follow_a_proposal_into_its_vote_and_take_its_confidentiality(world):
    facts = {"body": world.body, "title": "Clinic", "text": "That we fund it.", "files": (QUOTE, PLAN)}
    assert "date" in (await world.do(propose, Propose, GP, **facts, answers={}, date="2020-01-01", time="17:00")).errors
    assert await world.look(lambda tx: tx.uploads(world.body)) == ()
    proposal = (await world.do(propose, Propose, GP, **facts)).proposal
    assert await list_readers(world, proposal, {GP, LEAD, SECRETARY, DENTIST, ATTENDEE}) == {GP, LEAD, SECRETARY}
    removal = {"subject": proposal, "paper": (await list_papers(world, proposal))["Plan"]}
    refused(await world.do(remove_vote_paper, RemoveVotePaper, DENTIST, **removal), "no-such-paper")
    accepted(await world.do(remove_vote_paper, RemoveVotePaper, GP, **removal))
    decision = await world.opened(proposal=proposal, confidential="Names staff")
    assert list(await list_papers(world, decision, DENTIST)) == ["Quote"]
    accepted(await world.do(change_vote, ChangeVote, GP, decision=decision, files=(PLAN,)))
    conflict = (await declare(world, decision, GP)).conflict
    await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=conflict, ruling=Ruling.WITHDRAW)
    assert await list_readers(world, proposal, {GP, SECRETARY}) == {SECRETARY}
    refused(await world.do(change_vote, ChangeVote, GP, decision=decision, files=(PLAN,)), "papers-with-interest")


async def test_a_chairs_action_keeps_its_papers_through_the_check_and_stores_them_once(world):
    facts = fill_in(world, channel=Channel.URGENT, reason="The boiler failed", files=(QUOTE,))
    checked = await world.do(check_action, OpenDecision, LEAD, **facts)
    action = await world.do(take_action, TakeAction, LEAD, checked=checked.request)
    assert await list_readers(world, action.decision, {SIGNATORY}) == {SIGNATORY}
    assert len(await world.look(lambda tx: tx.uploads(world.body))) == 1


async def test_only_those_who_have_voted_are_told_of_a_later_paper_and_of_its_removal(world):
    decision = await world.opened()
    await world.votes(decision, ("gp", "dental"))
    refused(await world.do(change_vote, ChangeVote, GP, decision=decision, files=(QUOTE,)), "not-adding-papers", "")
    accepted(await world.do(change_vote, ChangeVote, SECRETARY, decision=decision, files=(QUOTE,)))
    assert await list_told(world) == sorted([GP, DENTIST])
    removal = {"subject": decision, "paper": (await list_papers(world, decision))["Quote"]}
    refused(await world.do(remove_vote_paper, RemoveVotePaper, GP, **removal), "not-adding-papers")
    accepted(await world.do(remove_vote_paper, RemoveVotePaper, SECRETARY, **removal))
    assert await list_told(world) == sorted([GP, DENTIST] * 2)
    assert await download(world, GP, " ".join(removal.values())) is None
    assert (await world.brief(decision)).votes_received == 2


async def test_a_vote_takes_ten_papers_until_its_deadline(world):
    assert (await world.open(files=(QUOTE,) * 11)).errors["file"].code == "vote-papers-too-many"
    decision = await world.opened(files=(QUOTE,) * 9)
    later = {"decision": decision, "files": (PLAN,)}
    world.now = DEADLINE - timedelta(seconds=1)
    accepted(await world.do(change_vote, ChangeVote, LEAD, **later))
    assert (await world.do(change_vote, ChangeVote, LEAD, **later)).errors["file"].code == "vote-papers-too-many"
    world.now = DEADLINE
    refused(await world.do(change_vote, ChangeVote, LEAD, **later), "decision-closed")


async def test_one_wrong_field_changes_nothing_and_an_unchanged_deadline_is_no_extension(world):
    decision = await world.opened(title="Wuond clinic")
    change = {"decision": decision, "title": "Wound clinic", "files": (QUOTE,), "note": "The quote has come."}
    before = await world.events()
    for wrong, field in (({"deadline": ("2026-12-08", "17:01")}, "date"), ({"title": "Clinic for £500"}, "title")):
        facts = change | {"deadline": ("2026-12-02", "17:00")} | wrong
        assert list((await world.do(change_vote, ChangeVote, LEAD, **facts)).errors) == [field]
    assert await world.events() == before
    changed = await world.do(change_vote, ChangeVote, LEAD, **change, deadline=("2026-12-01", "17:00"))
    assert (changed.is_retitled, changed.papers_added, changed.closes_at) == (True, 1, "")
    assert await list_told(world) == sorted({*PEOPLE.values(), SECRETARY} - {LEAD})
    assert (await world.brief(decision, LEAD)).reader.extends


async def test_the_secretary_can_change_the_title_but_not_the_wording_and_an_interested_chair_cannot_send_a_note(world):
    decision = await world.opened()
    options = await world.ask(read_change_options, ChangeQuery, SECRETARY, decision=decision)
    assert (options.adds_papers, options.sends_note, options.corrects, options.restarts) == (True, True, False, False)
    refused(await world.do(change_vote, ChangeVote, GP, decision=decision, title="Other"), "not-editing-title")
    await world.do(change_vote, ChangeVote, SECRETARY, decision=decision, title="Other")
    assert (await world.brief(decision)).decision.title == "Other"
    await declare(world, decision, LEAD)
    refused(await world.do(change_vote, ChangeVote, LEAD, decision=decision, note="Vote for"), "note-with-interest")


async def test_a_restart_after_votes_must_be_meant_and_keeps_the_ticked_papers_but_no_votes(world, tmp_path):
    decision = await world.opened(files=(QUOTE, PLAN))
    await world.votes(decision, ("gp",))
    facts = fill_in(world, date="2026-12-01", time="17:00", dropped=((await list_papers(world, decision))["Plan"],))
    facts["amount"] = "£13,000"
    correction = {"decision": decision, "form": OpenDecision(act=world.act(LEAD), can_ask=True, **facts)}
    refused(await world.do(correct_decision, CorrectDecision, LEAD, **correction), "answers-are-in")
    refused(await world.do(correct_decision, CorrectDecision, GP, **correction, restarts=True), "not-the-opener")
    restarted = (await world.do(correct_decision, CorrectDecision, LEAD, **correction, restarts=True)).decision
    assert list(await list_papers(world, restarted)) == ["Quote"]
    assert (await world.brief(restarted)).votes_received == 0
    (notice,) = await Inbox(world, "withdrawn").texts(GP)
    assert "The cost changes from £12,500 to £13,000." in notice
    assert (await list_problems(world), await audit(world, tmp_path)) == ((), "")


async def test_a_vote_that_the_terms_repeat_has_the_same_papers(world):
    await where_missed(world, "again", days=7)
    await due(world, await world.opened(files=(QUOTE,)))
    _, second = await all_of(world)
    assert list(await list_papers(world, second.id, GP)) == ["Quote"]


@pytest.mark.parametrize(
    ("reader", "offered"), [(LEAD, "decision.again"), (GP, "decision.explain"), (None, "decision.explain")]
)
async def test_a_withdrawn_card_offers_a_restart_only_to_someone_who_may(world, reader, offered):
    decision = await world.opened()
    await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=decision, reason="Wrong cost")
    shown = card(await world.brief(decision, reader), words())
    assert [button["action_id"] for button in buttons(shown.blocks)] == [offered]


async def test_erasure_takes_a_paper_off_every_version_of_the_vote(world):
    first = await world.opened(files=(QUOTE,))
    await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=first, reason="Wrong cost")
    assert (await world.brief(first)).can_restart
    second = await world.opened(after=first)
    assert not (await world.brief(first)).can_restart
    paper = (await list_papers(world, second))["Quote"]
    accepted(await world.do(erase_paper, ErasePaper, SECRETARY, body=world.body, paper=paper, reason="Names a patient"))
    assert [(await world.brief(decision)).upload_count for decision in (first, second)] == [0, 0]
    assert await world.look(lambda tx: tx.upload_data(paper)) is None
    assert await list_problems(world) == ()


async def test_a_title_that_was_changed_by_mistake_is_changed_back(world):
    decision = await world.opened(title="Wound clinic")
    for title in ("Parking", "Wound clinic"):
        accepted(await world.do(change_vote, ChangeVote, SECRETARY, decision=decision, title=title))
    brief = await world.brief(decision)
    assert (brief.decision.title, brief.decision.titles[-2]) == ("Wound clinic", "Parking")


@pytest.mark.parametrize("change", ["add", "remove", "erase"])
@pytest.mark.parametrize("voted", [0, 1])
async def test_a_vote_runs_to_its_deadline_if_its_papers_change_after_a_vote(world, change, voted):
    decision = await world.opened(files=(QUOTE,))
    paper = (await list_papers(world, decision))["Quote"]
    await world.votes(decision, SEATS[:voted])
    if change == "add":
        await world.do(change_vote, ChangeVote, SECRETARY, decision=decision, files=(PLAN,))
    elif change == "remove":
        await world.do(remove_vote_paper, RemoveVotePaper, SECRETARY, subject=decision, paper=paper)
    else:
        await world.do(erase_paper, ErasePaper, SECRETARY, body=world.body, paper=paper, reason="Names a patient")
    await world.votes(decision, SEATS[voted:])
    world.now += timedelta(minutes=10)
    assert await world.ask(may_close_now, CloseEarly, LEAD, decision=decision) is (not voted)


async def test_ones_own_vote_does_not_make_a_paper_late(world):
    decision = await world.opened()
    await world.vote(decision, LEAD)
    await world.do(change_vote, ChangeVote, LEAD, decision=decision, files=(PLAN,))
    await world.votes(decision, SEATS[1:])
    world.now += timedelta(minutes=10)
    assert await world.ask(may_close_now, CloseEarly, LEAD, decision=decision)


@pytest.mark.parametrize("reason", ["", "Names staff"])
async def test_the_signatory_reads_who_swapped_the_quote_and_how_many_had_voted(world, reason):
    decision = await world.opened(files=(QUOTE,), confidential=reason)
    paper = (await list_papers(world, decision))["Quote"]
    await world.votes(decision, SEATS[1:])
    await world.do(remove_vote_paper, RemoveVotePaper, LEAD, subject=decision, paper=paper)
    await world.do(change_vote, ChangeVote, LEAD, decision=decision, files=(PLAN,))
    await world.vote(decision, LEAD)
    await world.close(decision)
    (request,) = await Inbox(world, "signature-request").texts(SIGNATORY)
    assert f"Person {LEAD} removed a paper after 11 had voted: Quote" in request
    assert f"Person {LEAD} added a paper after 11 had voted: Plan" in request
    await world.do(erase_paper, ErasePaper, SECRETARY, body=world.body, paper=paper, reason="Names a patient")
    (request,) = await Inbox(world, "signature-request").texts(SIGNATORY)
    assert "removed a paper after 11 had voted." in request
    assert not await list_problems(world)
