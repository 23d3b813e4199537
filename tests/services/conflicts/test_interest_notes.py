"""A request to sign or confirm names anyone who took part despite a sign of an interest, and no one else."""

from datetime import timedelta

import pytest

from bot.documents.model.kept import said_in
from bot.rules.facts.record import Channel, Choice, Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.briefs.corrections import CorrectingQuery, read_correcting
from bot.services.conflicts.declaring_and_ruling import (
    AnswerWithdrawal,
    WithdrawInterest,
    answer_withdrawal,
    withdraw_interest,
)
from bot.services.conflicts.recording import RecordInterest, record_interest
from bot.services.corrections.drafts import DraftVotes, DraftWording, draft_votes, draft_wording
from bot.services.corrections.reopening import ReopenMeeting, reopen_meeting
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.votes.consensus import AnswerConsensus, answer_consensus
from bot.text import words
from bot.views.corrections.screen import render_overview
from bot.views.decisions.confirming import MET
from bot.views.emails import write_text
from bot.views.papers.minutes import minutes
from storage.facts import Said
from storage.facts.record_corrections import HowDecided, InterestChange, ResultChange
from tests.services.conflicts.sidesteps import (
    BARRED,
    DIFFERENT,
    MINIBUS,
    OTHER_ITEM,
    REGISTER,
    REWORDED,
    WITHDRAWN,
    make_ballots_secret,
    pick_notes,
    plan,
    read_notes,
    read_request,
    register,
    rule_on,
    spend,
    start_with_deputy,
)
from tests.services.matters.questions import confirm_same
from tests.support.services.conflicts.lifting import PHARMACIST, count_in
from tests.support.services.corrections.correcting import correct, draft, never_there, save, voted, was_there
from tests.support.services.cost_world import with_bands
from tests.support.services.deciding import seeking_agreement
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, called, close, look, matters, put
from tests.support.services.meetings.proxy_world import (
    DENTIST,
    GP,
    OTHERS,
    SPENDING,
    agree,
    ask_to_ratify,
    instruct,
    plan_ratification,
    start,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SEATS, SECRETARY, SIGNATORY
from tests.support.services.write_up_world import finish_meeting, start_write_up

RULE = {"id": "landlord", "words": "Decisions need the landlord’s consent.", "clause": "9"}
URGENT = {"channel": Channel.URGENT, "reason": "The offer ends today."}


@pytest.mark.parametrize(("present", "is_decisive"), [(9, True), (10, False)])
async def test_same_matter_updates_the_request_and_warns_if_the_member_was_decisive(either, present, is_decisive):
    meeting, minibus, report = await plan(either)
    await start(either, meeting, present)
    await spend(either, meeting, report, **MINIBUS, same_matter={minibus.matter: "different"})
    await finish_meeting(either, meeting)
    inbox = Inbox(either, "signature-request", "interest-after-decision")
    assert pick_notes(*await inbox.texts(SIGNATORY)) == [DIFFERENT]
    await confirm_same(either)
    request, *warnings = await inbox.texts(SIGNATORY)
    assert pick_notes(request) == [BARRED]
    for told in (warnings, await inbox.texts(LEAD)):
        assert ["is now ruled out of the same matter" in text for text in told] == [True] * is_decisive
    assert "took part, and" not in said_in(minutes(await look(either, meeting, SECRETARY), words()))


async def test_a_request_follows_a_ruling_on_the_other_business_and_its_confidentiality(world):
    await called(world, kind="ordinary", date="2026-12-02", matters="")  # This takes the vote's ratification.
    _, minibus, _ = await plan(world, member=DENTIST, ruling=Ruling.TAKE_PART)
    decision = await world.opened(**MINIBUS, can_ask=True, same_matter={minibus.matter: "different"})
    await world.votes(decision, SEATS)
    await world.close(decision)
    inbox = Inbox(world, "signature-request")
    assert pick_notes(*await inbox.texts(SIGNATORY)) == []
    await rule_on(world, minibus)
    assert pick_notes(*await inbox.texts(SIGNATORY)) == [DIFFERENT]
    accepted(await world.do(keep_confidential, KeepConfidential, SECRETARY, item=minibus.id, reason="Commercial"))
    assert pick_notes(*await inbox.texts(SIGNATORY)) == [DIFFERENT.replace("Minibus", "A confidential matter")]


async def test_a_ruling_after_a_late_declaration_sends_no_second_warning(world):
    meeting, minibus, _ = await plan(world, ruling=None)
    await start(world, meeting, 9)
    motion = await spend(world, meeting, minibus)
    await rule_on(world, minibus)
    assert await read_notes(world, motion) == [BARRED]
    (warning,) = await Inbox(world, "interest-after-decision").texts(SIGNATORY)
    assert "declared an interest after taking part" in warning


@pytest.mark.parametrize("agenda", ["5. Minibus", "5. Minibus\n5.1 Quotes"])
async def test_a_bar_on_an_item_with_its_own_decision_is_not_mentioned(world, agenda):
    meeting, *_, barred, report = await plan(world, f"{agenda}\n6. Finance report")
    await start(world, meeting, 10)
    motion = await spend(world, meeting, report)
    assert await read_notes(world, motion) == [OTHER_ITEM]
    await spend(world, meeting, barred, **MINIBUS, amount="£900")
    assert await read_notes(world, motion) == []


async def test_a_bar_on_a_ratification_that_was_answered_is_not_mentioned(world):
    decision, meeting, item = await plan_ratification(world)
    await rule_on(world, await world.look(lambda tx: tx.item(item)))
    await start(world, meeting, 10)
    motion = await spend(world, meeting, (await matters(world, meeting))[0])
    assert len(await read_notes(world, motion)) == 1
    accepted(await ask_to_ratify(world, decision))
    assert await read_notes(world, motion) == []


async def test_a_withdrawn_declaration_is_mentioned(world):
    await register(world)
    meeting, minibus, _ = await plan(world, ruling=None)
    conflict = await rule_on(world, minibus)
    accepted(await world.do(withdraw_interest, WithdrawInterest, GP, conflict=conflict))
    accepted(await world.do(answer_withdrawal, AnswerWithdrawal, LEAD, conflict=conflict, agree=True))
    await start(world, meeting, 9)
    assert await read_notes(world, await spend(world, meeting, minibus)) == [WITHDRAWN]


async def test_a_recorders_mistake_that_was_corrected_is_not_a_withdrawal(world):
    meeting, minibus, _ = await plan(world, ruling=None)
    await start(world, meeting, 9)
    entry = {"item": minibus.id, "person": GP}
    accepted(
        await world.do(
            record_interest, RecordInterest, SECRETARY, kind="financial", nature="", ruling=Ruling.TAKE_PART, **entry
        )
    )
    motion = await spend(world, meeting, minibus)
    await finish_meeting(world, meeting)
    assert not await correct(world, meeting, InterestChange(ruling=None, **entry))
    assert await read_notes(world, motion) == []


async def test_a_bar_that_a_correction_adds_is_reported_on_a_later_vote(world):
    meeting, minibus, _ = await plan(world, member=DENTIST, ruling=Ruling.TAKE_PART)
    await start(world, meeting, 9)
    await finish_meeting(world, meeting)
    decision = await world.opened(**MINIBUS, date="2026-12-08", can_ask=True, same_matter={minibus.matter: "same"})
    await world.votes(decision, SEATS[:9])
    await world.close(decision, (await world.brief(decision)).decision.closes_at)
    change = InterestChange(item=minibus.id, person=GP, ruling=Ruling.WITHDRAW, nature="Shares")
    assert not await correct(world, meeting, change)
    assert await read_notes(world, decision) == [BARRED]
    (warning,) = await Inbox(world, "interest-after-decision").texts(SIGNATORY)
    assert "is now ruled out of the same matter" in warning


async def test_a_member_who_was_allowed_to_vote_is_mentioned_only_as_that(world):
    await register(world)
    meeting, minibus, _ = await plan(world, ruling=Ruling.TAKE_PART)
    await start(world, meeting, 9)
    request = await read_request(world, await spend(world, meeting, minibus))
    assert "Person U02 declared an interest, and was allowed to vote." in request
    assert pick_notes(request) == []


@pytest.mark.parametrize("choice", [Choice.FOR, Choice.AGAINST, Choice.ABSTAIN, None])
async def test_the_line_is_the_same_for_any_vote_and_after_a_decline(world, choice):
    await register(world)
    decision = await world.opened(**REWORDED, can_ask=True)
    await world.votes(decision, ("lead", *SEATS[2:10]))
    if choice:
        await world.vote(decision, "gp", choice)
    await world.close(decision)
    expected = [REGISTER] if choice else []
    assert await read_notes(world, decision) == expected
    email = write_text("signature-request", await world.brief(decision, SIGNATORY), {}, words())
    assert "took part" not in email, "an email has only the notification’s text"
    assert not (await world.brief(decision, DENTIST)).interest_notes
    accepted(await world.do(sign, Sign, SIGNATORY, decision=decision, signed=False, reason="Who gains?"))
    assert await read_notes(world, decision) == expected


@pytest.mark.parametrize("route", [URGENT, {"decision_class": "planned", "plan_line": "IMTP 4.2"}])
async def test_with_no_vote_only_the_person_who_entered_it_took_part(world, route):
    await register(world)
    decision = await world.opened(**REWORDED, **route, can_ask=True)
    await register(world, LEAD)  # An earlier entry would hold a chair's action for a ruling.
    if route is not URGENT:
        await world.close(decision)
    assert await read_notes(world, decision) == [REGISTER.replace(GP, LEAD)]


async def test_a_consensus_names_those_present_in_one_line(world):
    meeting, minibus, report = await plan(world)
    for member in (PEOPLE["pharmacy"], DENTIST):
        await rule_on(world, minibus, member)
    await start(world, meeting, 10, late=timedelta(days=2))
    motion = accepted(await agree(world, meeting, report.id, **REWORDED, can_ask=True)).decision
    assert await read_notes(world, motion) == [
        "Person U02 and Person U03 took part, and are ruled out of another item, under which nothing was carried: Minibus"
    ]


async def test_a_proxy_vote_is_taking_part(world):
    meeting, _, report = await plan(world, member=DENTIST)
    accepted(await instruct(world, meeting, {report.id: "for"}))
    await start(world, meeting, 9)
    assert await read_notes(world, await spend(world, meeting, report)) == [OTHER_ITEM.replace(GP, DENTIST)]


@pytest.mark.parametrize(("ruling", "count"), [(Ruling.WITHDRAW, 1), (Ruling.SEND_ALTERNATE, 0)])
async def test_a_deputy_is_mentioned_unless_the_ruling_allows_one(world, ruling, count):
    meeting, _, report = await plan(world, ruling=ruling)
    await start_with_deputy(world, meeting)
    notes = await read_notes(world, await spend(world, meeting, report))
    assert notes == [OTHER_ITEM.replace(GP, f"{GP} (through a deputy)")] * count


@pytest.mark.parametrize("has_second_motion", [False, True])
async def test_a_request_to_confirm_has_the_line_and_is_kept_up_to_date(world, has_second_motion):
    meeting = await start_write_up(world)
    first, second = await matters(world, meeting)
    if has_second_motion:
        await spend(world, meeting, first, **MINIBUS, amount="£900")
    await spend(world, meeting, second)
    await finish_meeting(world, meeting)
    inbox = Inbox(world, "confirmation-request")
    assert pick_notes(*await inbox.texts(LEAD)) == []
    await register(world)
    assert pick_notes(*await inbox.texts(LEAD)) == [REGISTER]


@pytest.mark.parametrize(
    ("terms", "button"), [({"chair_confirms": True}, "result.confirm"), ({"unchecked": [RULE]}, MET)]
)
async def test_a_confirmation_that_the_terms_ask_for_has_the_line(world, terms, button):
    meeting = await start_write_up(world, delay=timedelta(), **terms)
    await register(world)
    motion = accepted(await put(world, meeting, text="That we thank Valley Motors.", can_ask=True)).decision
    await world.votes(motion, SEATS)
    await close(world, motion, SECRETARY)
    await finish_meeting(world, meeting)
    inbox = Inbox(world, "confirmation-request")
    assert button in await inbox.actions(LEAD)
    assert pick_notes(*await inbox.texts(LEAD)) == [REGISTER]


async def test_a_request_to_confirm_a_ratification_has_the_line(world):
    decision, meeting, _ = await plan_ratification(world, **REWORDED, **SPENDING)
    await register(world, DENTIST)
    await start(world, meeting, 10)
    await finish_meeting(world, meeting)
    accepted(await world.do(reopen_meeting, ReopenMeeting, SECRETARY, meeting=meeting, reason="Closed too soon."))
    accepted(await ask_to_ratify(world, decision))
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    inbox = Inbox(world, "write-up-request")
    assert pick_notes(*await inbox.texts(LEAD)) == []
    await register(world)
    assert pick_notes(*await inbox.texts(LEAD)) == [REGISTER]


async def test_a_request_to_confirm_a_correction_names_whom_it_adds_and_is_kept_up_to_date(either):
    world = either
    meeting, minibus, _ = await plan(world, ruling=None)
    await start(world, meeting, 8)
    motion = await spend(world, meeting, minibus)
    await finish_meeting(world, meeting)
    accepted(await draft(world, meeting, was_there("dental")))
    accepted(
        await world.do(draft_votes, DraftVotes, SECRETARY, meeting=meeting, votes=voted(motion, dental="for").votes)
    )
    assert (await save(world, meeting)).is_waiting
    inbox = Inbox(world, "correction-request")
    assert pick_notes(*await inbox.texts(LEAD)) == []
    await register(world, DENTIST)
    assert pick_notes(*await inbox.texts(LEAD)) == [REGISTER.replace(GP, DENTIST)]
    assert "register" not in (await inbox.messages(LEAD))[0].text


@pytest.mark.parametrize("is_confidential", [False, True])
async def test_a_correction_names_only_those_still_counted_and_only_to_its_confirmer(world, is_confidential):
    for member in (GP, PHARMACIST):
        await register(world, member)
    meeting, minibus, _ = await plan(world, ruling=None)
    if is_confidential:
        accepted(await world.do(keep_confidential, KeepConfidential, SECRETARY, item=minibus.id, reason="Commercial"))
    await start(world, meeting, 9)
    await spend(world, meeting, minibus)
    await finish_meeting(world, meeting)
    assert await correct(world, meeting, never_there("pharmacy"))
    assert pick_notes(*await Inbox(world, "correction-request").texts(LEAD)) == [REGISTER] * (not is_confidential)
    for reader in (LEAD, SECRETARY):
        brief = await world.ask(read_correcting, CorrectingQuery, reader, meeting=meeting, reader=reader)
        assert (REGISTER in str(render_overview(brief, words()))) is (reader == LEAD)


async def test_a_correction_that_counts_a_barred_member_says_so(world):
    meeting, minibus, _ = await plan(world)
    await start(world, meeting, 9)
    motion = await spend(world, meeting, minibus)
    await finish_meeting(world, meeting)
    assert await count_in(world, meeting, minibus.id, motion, "gp")
    (request,) = await Inbox(world, "correction-request").texts(PHARMACIST)
    assert pick_notes(request) == ["Person U02 took part, although first recorded as unable to vote on this."]


async def test_corrected_wording_is_matched_with_the_register(world):
    await register(world)
    meeting, minibus, _ = await plan(world, ruling=None)
    await start(world, meeting, 9)
    motion = await spend(world, meeting, minibus, **MINIBUS)
    await finish_meeting(world, meeting)
    form = {"decision": motion, **REWORDED, **SPENDING, "amount": "£7,000"}
    accepted(await world.do(draft_wording, DraftWording, SECRETARY, **form))
    assert (await save(world, meeting)).is_waiting
    assert pick_notes(*await Inbox(world, "correction-request").texts(LEAD)) == [REGISTER]


async def test_a_corrected_ratification_names_those_at_the_meeting(world):
    for member in (GP, PHARMACIST):
        await register(world, member)
    decision, meeting, _ = await plan_ratification(world, **REWORDED, **SPENDING)
    await start(world, meeting, 10)
    accepted(await ask_to_ratify(world, decision))
    await finish_meeting(world, meeting)
    against = voted(decision, **dict.fromkeys(("lead", *OTHERS), "against") | {"pharmacy": None})
    assert await correct(world, meeting, against)
    assert pick_notes(*await Inbox(world, "correction-request").texts(LEAD)) == [REGISTER]


async def find_next_item(world, decision):
    await called(world, kind="ordinary", date="2026-12-09")
    return await world.look(lambda tx: tx.matter_items(tx.decision(decision).matter)[-1])


async def test_in_a_secret_ballot_the_line_and_the_warning_are_the_same_for_every_voter(world):
    await make_ballots_secret(world)
    decision = await world.opened(**REWORDED, can_ask=True)
    await world.votes(decision, SEATS[:9])
    await world.vote(decision, SEATS[9], Choice.AGAINST)
    await world.vote(decision, SEATS[10], Choice.ABSTAIN)
    await world.close(decision)
    members = [PEOPLE[seat] for seat in SEATS[8:11]]
    for member in members:
        await register(world, member)
    names = "{}, Person {} and Person {}".format(*members)
    assert await read_notes(world, decision) == [REGISTER.replace(GP, names).replace("entry", "entries")]
    item = await find_next_item(world, decision)
    for member in members:
        await rule_on(world, item, member)
    warnings = await Inbox(world, "interest-after-decision").texts(SIGNATORY)
    assert len({text.replace(member, "") for text, member in zip(warnings, members, strict=True)}) == 1


async def test_a_count_without_names_mentions_only_those_who_could_be_in_it(world):
    for member in (GP, PHARMACIST, DENTIST):
        await register(world, member)
    meeting, minibus, _ = await plan(world, member=PHARMACIST)
    await start(world, meeting, 10)
    motion = await spend(world, meeting, minibus)
    await finish_meeting(world, meeting)
    assert not await correct(world, meeting, ResultChange(decision=motion, how=HowDecided.COUNTED, numbers=(9, 0, 0)))
    assert await read_notes(world, motion) == [REGISTER]


async def test_a_request_to_confirm_the_cost_of_a_chairs_action_has_the_line(world):
    await with_bands(world)
    await register(world)
    text = "That we give £2,000 towards the £30,000 minibus from Valley Motors."
    await world.opened(text=text, amount="2,000", decision_class="small", money="some", **URGENT, can_ask=True)
    inbox = Inbox(world, "confirmation-request")
    assert pick_notes(*await inbox.texts(SECRETARY)) == []
    await register(world, LEAD)
    assert pick_notes(*await inbox.texts(SECRETARY)) == [REGISTER.replace(GP, LEAD)]


@pytest.mark.parametrize(("member", "count"), [(LEAD, 1), (GP, 0)])
async def test_a_late_interest_in_a_chairs_action_is_reported_if_it_is_hers(world, member, count):
    action = await world.opened(**REWORDED, **URGENT, can_ask=True)
    await rule_on(world, await find_next_item(world, action), member)
    assert len(await Inbox(world, "interest-after-decision").texts(SIGNATORY)) == count
    assert await read_notes(world, action) == [BARRED.replace(GP, LEAD)] * count


@pytest.mark.parametrize(("member", "count"), [(LEAD, 1), (GP, 0)])
async def test_a_late_interest_in_a_remote_consensus_is_reported_if_the_quorum_needed_them(world, member, count):
    await seeking_agreement(world)
    decision = await world.opened(decision_class="ordinary", amount="", text="That we meet online.", can_ask=True)
    for seat in SEATS:
        accepted(await world.do(answer_consensus, AnswerConsensus, PEOPLE[seat], decision=decision, answer=Said.AGREE))
    await world.close(decision)
    await rule_on(world, await find_next_item(world, decision), member)
    assert [row["to"] for row in await world.parcels("interest-after-decision")] == [SECRETARY] * count
