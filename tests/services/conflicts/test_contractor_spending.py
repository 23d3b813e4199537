"""Spending on a whole profession warns its members, the officers and the signatory, and bars no one."""

import pytest

from bot.rules.facts.findings import Result
from bot.rules.facts.record import Channel, Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.alternates.nominations import (
    AnswerNomination,
    NominateAlternate,
    answer_nomination,
    nominate_alternate,
)
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.decisions.spending_flags import SayMoney, say_money
from bot.services.meetings.running import TakeItem, take_item
from bot.services.votes.full_votes import CallVote, call_vote
from bot.text import words
from bot.views.votes.details import render_details
from tests.services.conflicts.sidesteps import (
    MINIBUS,
    OTHER_ITEM,
    REGISTER,
    pick_notes,
    plan,
    read_notes,
    read_request,
    rule_on,
    spend,
    start_with_deputy,
)
from tests.services.duties.helpers.interests import declare
from tests.support.services.deciding import adopt
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, called, put
from tests.support.services.meetings.proxy_world import (
    DENTIST,
    GP,
    OTHERS,
    SPENDING,
    agree,
    ask_to_ratify,
    instruct,
    start,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, PEOPLE, SEATS, SECRETARY, SIGNATORY, terms_data
from tests.support.services.write_up_world import finish_meeting, record_hands
from tests.support.views.meetings.consoles import read_screen
from tests.support.views.reading import read

FLU = {"title": "Weekend flu clinics", "text": "To pay the cluster's GP practices to run weekend flu clinics."}
FREE = {"decision_class": "ordinary", "amount": ""}
PARTNER = {"organisation": "Bryn Surgery", "nature": "Partner"}
CONCERNS = "This spending may concern the contractors"
ROLE = f"Person {GP} took part and declared no interest. {CONCERNS} that they represent."


async def carry(world, decision, seats=SEATS[:9]):
    await world.votes(decision, seats)
    await world.close(decision)
    return decision


async def list_reminded(world):
    return sorted(row["to"] for row in await world.parcels("interest-suggestion"))


async def read_details(world, decision, reader):
    return "\n".join(read(render_details(await world.brief(decision, reader), words())["blocks"]))


async def test_a_gp_who_registered_nothing_is_reminded_shown_and_still_counted(world):
    decision = await world.opened(**FLU)
    assert await list_reminded(world) == [GP]
    (reminder,) = await Inbox(world, "interest-suggestion").texts(GP)
    assert f"{CONCERNS} that you represent." in reminder
    details = await read_details(world, decision, LEAD)
    assert f"{CONCERNS} represented by Person {GP}." in details
    assert "register" not in reminder + details
    assert CONCERNS not in await read_details(world, decision, DENTIST)
    await carry(world, decision)
    assert (await world.brief(decision)).outcome.result is Result.CARRIED
    assert await read_notes(world, decision) == [ROLE]
    (request,) = await Inbox(world, "signature-request").messages(SIGNATORY)
    assert "took part" not in request.text + str([block.get("text") for block in request.blocks])


async def test_the_lead_is_matched_by_her_entries_and_reminded_once(world):
    for organisation in ("Bryn Surgery", "Cwm Medical Centre"):
        await declare(world, LEAD, organisation=organisation, nature="Partner")
    await declare(world, DENTIST, organisation="Smile Dental Practice", nature="Owner")
    decision = await world.opened(**FLU)
    assert await list_reminded(world) == [LEAD, GP]
    assert f"Person {LEAD} (Bryn Surgery)" in await read_details(world, decision, SECRETARY)
    assert await read_notes(world, await carry(world, decision)) == [REGISTER.replace(GP, LEAD), ROLE]


async def test_a_named_practice_brings_one_reminder_and_one_reason(world):
    await declare(world, GP, **PARTNER)
    decision = await world.opened(title="Flu clinics", text="To pay Bryn Surgery and the other GP practices.")
    assert await list_reminded(world) == [GP]
    assert await read_notes(world, await carry(world, decision)) == [REGISTER]


async def test_nothing_is_matched_until_a_member_says_that_it_is_spending(world):
    await declare(world, LEAD, **PARTNER)
    decision = await world.opened(**FLU, **FREE)
    assert await list_reminded(world) == []
    assert "Bryn" not in await read_details(world, decision, SECRETARY)
    accepted(await world.do(say_money, SayMoney, DENTIST, decision=decision, reason="It has a fee.", amount="6000"))
    assert await list_reminded(world) == [LEAD, GP]


async def test_planned_spending_reminds_no_one_until_a_vote_is_called(world):
    decision = await world.opened(**FLU, decision_class="planned", plan_line="IMTP 4.2")
    assert await list_reminded(world) == []
    accepted(await world.do(call_vote, CallVote, DENTIST, decision=decision))
    assert await list_reminded(world) == [GP]


async def test_a_chairs_action_is_not_held_but_its_signatory_is_told(world):
    await declare(world, LEAD, **PARTNER)
    decision = await world.opened(**FLU, channel=Channel.URGENT, reason="The season starts on Monday.")
    assert (await world.brief(decision)).conflicts == ()
    assert await read_notes(world, decision) == [REGISTER.replace(GP, LEAD)]


async def test_a_gp_who_declared_or_did_not_vote_is_not_mentioned(world):
    allowed = await world.opened(**FLU)
    interest = {"kind": "financial", "nature": "My practice"}
    conflict = accepted(await world.do(declare_conflict, DeclareConflict, GP, decision=allowed, **interest)).conflict
    accepted(await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=conflict, ruling=Ruling.TAKE_PART))
    missed = await world.opened(title="Locums", text="To reimburse surgeries for locum cover.")
    await world.votes(missed, ("lead", *SEATS[2:10]))
    assert await read_notes(world, await carry(world, allowed)) == []
    await world.close(missed)
    assert await read_notes(world, missed) == []


@pytest.mark.parametrize(("seat", "member", "line"), [("gp", GP, ROLE), ("dental", DENTIST, REGISTER)])
async def test_a_deputy_is_matched_by_the_role_that_they_cover_or_by_their_own_entry(world, seat, member, line):
    decision = await world.opened(**FLU)
    offer = accepted(await world.do(nominate_alternate, NominateAlternate, member, decision=decision, person=COLLEAGUE))
    accepted(await world.do(answer_nomination, AnswerNomination, COLLEAGUE, nomination=offer.nomination, accept=True))
    if line == REGISTER:
        assert await list_reminded(world) == [GP]
        accepted(await declare(world, COLLEAGUE, **PARTNER))
    assert await list_reminded(world) == sorted([GP, COLLEAGUE])
    await carry(world, decision, (COLLEAGUE, *(other for other in SEATS if other not in (seat, "gp"))))
    assert await read_notes(world, decision) == [line.replace(GP, COLLEAGUE)]


@pytest.mark.parametrize("route", ["hands", "agreed", "deputy"])
async def test_a_motion_is_matched_however_it_is_decided(world, route):
    meeting, _, report = await plan(world, ruling=None)
    await (start_with_deputy(world, meeting) if route == "deputy" else start(world, meeting, 10))
    if route == "agreed":
        motion = accepted(await agree(world, meeting, report.id, **FLU)).decision
    else:
        motion = await spend(world, meeting, report, **FLU)
    assert await read_notes(world, motion) == [ROLE.replace(GP, COLLEAGUE) if route == "deputy" else ROLE]


async def test_a_proxy_vote_names_its_giver_and_not_its_holder(world):
    meeting, _, report = await plan(world, ruling=None)
    accepted(await instruct(world, meeting, {report.id: "for"}))
    await start(world, meeting, 9)
    motion = await spend(world, meeting, report, title="Check-ups", text="To pay dentists for check-ups.")
    assert await read_notes(world, motion) == [ROLE.replace(GP, DENTIST)]
    assert await list_reminded(world) == [], "the dentist is absent"


@pytest.mark.parametrize(("title", "is_shown"), [("Pay GP practices £6,000", True), ("News from GP practices", False)])
async def test_the_chair_sees_the_match_before_discussing_an_item_that_names_a_sum(world, title, is_shown):
    meeting, item = await plan(world, f"5. {title}", ruling=None)
    await start(world, meeting, 9)
    accepted(await world.do(take_item, TakeItem, LEAD, item=item.id))
    assert (f"{CONCERNS} represented by Person {GP}." in str(await read_screen(world, meeting, LEAD))) is is_shown
    assert CONCERNS not in str(await read_screen(world, meeting, DENTIST))


async def test_one_line_gives_this_matters_reason_and_then_every_other_item(world):
    meeting, _, clinic, report = await plan(world, "5. Minibus\n6. Dermatology\n7. Finance report")
    await rule_on(world, clinic)
    await start(world, meeting, 10)
    request = await read_request(world, await spend(world, meeting, report, **FLU))
    (line,) = (line for line in request.splitlines() if f"Person {GP}" in line)
    assert line.startswith(
        f"{ROLE} They are ruled out of other items, under which nothing was carried: Minibus (item 5"
    )
    assert " and Dermatology (item 6" in line


async def test_a_failed_motion_does_not_hide_a_bar(world):
    meeting, minibus, report = await plan(world)
    await start(world, meeting, 10)
    failed = accepted(await put(world, meeting, SECRETARY, minibus.id, **SPENDING, **MINIBUS)).decision
    await record_hands(world, failed, against=OTHERS[2:6])
    assert (await world.brief(failed)).outcome.result is Result.LOST
    assert await read_notes(world, await spend(world, meeting, report, amount="£900")) == [OTHER_ITEM]


@pytest.mark.parametrize("is_confidential", [False, True])
async def test_a_request_to_sign_says_if_the_business_is_confidential(world, is_confidential):
    meeting, minibus, _ = await plan(world, ruling=None)
    if is_confidential:
        accepted(await world.do(keep_confidential, KeepConfidential, SECRETARY, item=minibus.id, reason="Commercial"))
    await start(world, meeting, 10)
    motion = await spend(world, meeting, minibus)
    await finish_meeting(world, meeting)
    assert ("Confidential: Commercial" in await read_request(world, motion)) is is_confidential


async def test_a_lead_who_also_holds_the_gp_role_is_matched_although_she_votes_as_lead(world):
    await adopt(world, terms_data(), seats=PEOPLE | {"gp": LEAD})
    decision = await world.opened(**FLU)
    assert await list_reminded(world) == [LEAD]
    await carry(world, decision, ("lead", *SEATS[2:]))
    assert await read_notes(world, decision) == [ROLE.replace(GP, LEAD)]


async def test_this_matters_reason_comes_before_a_bar_on_a_different_matter(world):
    meeting, minibus, report = await plan(world)
    await start(world, meeting, 10)
    motion = {"title": "Minibus", "text": "That we buy a minibus for the GP practices."}
    decision = await spend(world, meeting, report, **motion, same_matter={minibus.matter: "different"})
    assert await read_notes(world, decision) == [
        f"{ROLE} They are ruled out of business that was said to be a different matter: Minibus"
    ]


async def test_a_gp_who_ratifies_planned_spending_is_added_to_the_unsigned_request(world):
    meeting = await called(world, kind="ordinary")
    decision = await world.opened(**FLU, decision_class="planned", plan_line="IMTP 4.2")
    await world.close(decision)
    inbox = Inbox(world, "signature-request")
    assert pick_notes(*await inbox.texts(SIGNATORY)) == []
    await start(world, meeting, 10)
    accepted(await ask_to_ratify(world, decision))
    assert pick_notes(*await inbox.texts(SIGNATORY)) == [ROLE]
