"""What passes to the deputy of a Chair who is away, what does not, and how the members name one."""

from datetime import timedelta

import pytest

from bot.jobs.periodic import sweep
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Channel, Choice
from bot.services.alternates.chairs_deputy import (
    AnswerProposedDeputy,
    ProposeDeputy,
    answer_proposed_deputy,
    propose_deputy,
)
from bot.services.alternates.mandate_answers import AnswerMandate, EndMandate, answer_mandate, end_mandate
from bot.services.briefs.available_actions import read_routes
from bot.services.checks.permissions import check_role
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.decisions.opening_options import BodiesQuery
from bot.services.decisions.proposals import Propose, propose
from bot.services.duties.home import HomeQuery, home_of
from bot.services.duties.lists import RemindOwners, remind_owners
from bot.services.duties.tasks import to_do
from bot.services.meetings.absences import EndUncoveredAbsence, end_uncovered_absence
from bot.services.meetings.agenda_editing import SendAgenda, send_agenda
from bot.services.meetings.rescheduling import StandDown, stand_down
from bot.services.participants.body_roles import roles_in
from bot.services.participants.confidentiality import can_read_decision
from bot.services.petitions.meeting_requests import list_answerers, list_open_requests, store_request
from bot.services.setup.terms_updates import OfferTerms, offer_terms
from bot.text import words
from bot.views.bodies.draft_summary import terms_offer
from bot.views.decisions.opening import render_chooser
from bot.views.meetings.agenda import agenda_asked, describe_next
from bot.views.meetings.notice import notice
from tests.support.services import reminded
from tests.support.services.alternates.naming import answer, name
from tests.support.services.alternates.naming import meeting as next_meeting
from tests.support.services.bodies.earlier_models import mark_released
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.meeting_world import LEAD, add, agree, call, called, look
from tests.support.services.participation.deputies import (
    keep_powers_with_chair,
    record,
    terms_without_chairs_deputy,
    told,
)
from tests.support.services.past_meeting_world import read_minutes, start
from tests.support.services.planning import CHAIR, PCPG, VICE, call_planning_meeting
from tests.support.services.world import (
    COLLEAGUE,
    DEADLINE,
    MEETING,
    OTHER,
    PEOPLE,
    SEATS,
    SECRETARY,
    Query,
    refused,
    terms_data,
)
from tests.support.services.write_up_world import audit, finish_meeting

MEMBERS = [person for person in PEOPLE.values() if person != LEAD]
DUE = reminded.day(25, 11)


async def fall_ill(world, **facts):
    await answer(world, await name(world, by="lead", scope="named"))
    await record(world, member=LEAD, **facts)


async def come_back(world, member=LEAD):
    absence = await world.look(lambda tx: tx.absences(world.body)[0].id)
    await world.do(end_uncovered_absence, EndUncoveredAbsence, member, body=world.body, report=absence, meetings=())


async def ask(world, person=COLLEAGUE, by=SECRETARY):
    return await world.do(propose_deputy, ProposeDeputy, by, body=world.body, person=person)


async def reply(world, asked, people, *, agrees=True):
    facts = {"body": world.body, "proposal": asked.request, "agrees": agrees}
    return [await world.do(answer_proposed_deputy, AnswerProposedDeputy, person, **facts) for person in people]


async def list_cover(world):
    return await world.look(lambda tx: tx.mandates(world.body))


async def name_by_members(world):
    await record(world, member=LEAD)
    await reply(world, await ask(world), MEMBERS[:7])
    (cover,) = await list_cover(world)
    await world.do(answer_mandate, AnswerMandate, COLLEAGUE, mandate=cover.id, accept=True)
    return cover


async def list_owners(world, name):
    tasks = await world.look(lambda tx: to_do(tx, tx.body(world.body), tx.now(), tx.now() + timedelta(days=30)))
    return {owner for task in tasks if task.name == name for owner in task.owners}


async def test_the_powers_last_only_for_the_period(world):
    await fall_ill(world, first="2026-11-25", last="2026-11-26")
    refused(await world.open(COLLEAGUE), "deputy-may-not-open")
    world.now = DEADLINE - timedelta(days=6)
    vote = await world.opened(by=COLLEAGUE)
    refused(await world.open(COLLEAGUE, channel=Channel.URGENT, title="Roof", reason="Now"), "deputy-may-not-act-alone")
    await world.opened(channel=Channel.URGENT, title="Boiler", text="That we mend the boiler.", reason="It is broken.")
    world.now += timedelta(days=2)
    refused(await call(world, by=COLLEAGUE, date="2026-12-15"), "may-not-call")
    refused(
        await world.do(withdraw_decision, WithdrawDecision, COLLEAGUE, decision=vote, reason="No"), "not-the-opener"
    )
    assert (await world.brief(vote)).opened_for == f"Person {LEAD}"


@pytest.mark.parametrize("by", [COLLEAGUE, LEAD])
async def test_the_minutes_say_if_her_deputy_started_a_vote(world, by):
    await fall_ill(world)
    vote = await world.opened(by=by)
    await world.votes(vote, SEATS[1:])
    await world.vote(vote, COLLEAGUE)
    await world.close(vote)
    assert (await world.brief(vote)).outcome.result == "carried"
    meeting, world.now = await next_meeting(world), MEETING
    await start(world, meeting)
    await finish_meeting(world, meeting)
    minutes = await read_minutes(world, meeting)
    assert "NO DECISION on ratifying" in minutes
    assert (f"was started by Person {by}, as deputy for Person {LEAD}." in minutes) is (by == COLLEAGUE)


@pytest.mark.parametrize(("by", "scope"), [("lead", "standing"), ("lead", "named"), ("dental", "open")])
async def test_other_deputies_have_no_such_powers(world, by, scope):
    await answer(world, await name(world, by=by, scope=scope))
    refused(await world.open(COLLEAGUE), "deputy-may-not-open")


async def test_terms_without_the_reading_keep_their_meaning(world):
    await keep_powers_with_chair(world)
    await record(world, member=LEAD)
    refused(await ask(world), "no-deputy-needed")
    await answer(world, await name(world, by="lead", scope="named"))
    refused(await world.open(COLLEAGUE), "deputy-may-not-open")


async def test_a_cluster_on_the_earlier_model_is_offered_the_reading(world, monkeypatch):
    earlier = mark_released(monkeypatch, terms_without_chairs_deputy())
    body = (await world.adopt(key="older", channel="C0OLDER", terms=earlier, plans_year=True)).body
    assert await world.do(offer_terms, OfferTerms, "", request="", body=body)
    offer = terms_offer(None, (await world.parcels("terms-offer"))[0]["data"], words()).text
    assert "A deputy who covers the Lead for a period can start votes" in offer


async def test_the_deputy_gains_no_power_over_members_rules_or_erasure(world):
    await fall_ill(world)

    def list_allowed(tx):
        body = tx.body(world.body)
        acts = ("appointment", "terms-change", "erasure", "budget", "absence-recording", "cover-ending")
        return [act for act in acts if not check_role(act, roles_in(tx, body, COLLEAGUE), tx.terms(body.terms))]

    assert await world.look(list_allowed) == []


async def test_the_deputy_calls_a_meeting_agrees_its_agenda_and_cancels_it(world):
    await fall_ill(world)
    meeting = await called(world, by=COLLEAGUE)
    assert f"Person {COLLEAGUE} (deputy for Person {LEAD})" in str(notice(await look(world, meeting), {}, words()))
    assert COLLEAGUE in await list_owners(world, "agenda")
    assert (await agree(world, meeting, "development-manager")).missing == ("lead",)
    assert COLLEAGUE in await told(world, "agenda-asked")
    assert (await agree(world, meeting, COLLEAGUE)).missing == ()
    assert (await world.do(stand_down, StandDown, COLLEAGUE, meeting=meeting)).missing == ()


async def test_waiting_requests_pass_to_the_deputy_and_back(world):
    meeting = await called(world)
    await add(world, meeting)
    await agree(world, meeting, "development-manager")
    await world.do(propose, Propose, PEOPLE["gp"], body=world.body, title="Fridge", text="That we buy one.")
    await sweep(world.store)
    await fall_ill(world)
    await sweep(world.store)
    assert await told(world, "proposal-made") == await told(world, "agenda-asked") == sorted([LEAD, COLLEAGUE])
    assert await list_owners(world, "proposal") == {COLLEAGUE}
    await come_back(world)
    await sweep(world.store)
    moved = {message["to"]: bool(message["data"].get("moved")) for message in await world.parcels("proposal-made")}
    assert moved == {LEAD: False, COLLEAGUE: True}


@pytest.mark.parametrize(("part_two", "days", "is_asked"), [("public", 60, True), ("1", 10, True), ("1", 60, False)])
async def test_a_draft_with_a_part_two_goes_only_to_a_deputy_who_covers_that_meeting(world, part_two, days, is_asked):
    await fall_ill(world, last="2026-12-20")
    form = {"kind": "additional", "part_two": part_two, "starts_at": (world.now + timedelta(days=days)).isoformat()}
    await world.do(lambda tx, _: store_request(tx, tx.body(world.body), "Cluster", form), Query, SECRETARY)
    asked = await world.look(lambda tx: list_answerers(tx, tx.body(world.body), list_open_requests(tx, world.body)[0]))
    assert asked == ((LEAD, COLLEAGUE) if is_asked else (LEAD,))


async def test_the_members_are_asked_only_while_she_is_away_without_a_deputy(world):
    refused(await ask(world), "no-deputy-needed")
    await record(world, member=LEAD)
    refused(await ask(world, by=PEOPLE["gp"]), "not-proposing-a-deputy")
    assert (await ask(world, PEOPLE["gp"])).errors["person"].code == "already-a-member"
    asked = await ask(world, OTHER)
    assert await told(world, "deputy-proposed") == sorted(MEMBERS)
    await answer(world, await name(world, by="lead", scope="named"))
    refused((await reply(world, asked, MEMBERS[:1]))[0], "request-closed")
    refused(await ask(world), "no-deputy-needed")


async def test_it_takes_seven_different_members_who_agree_to_the_same_person(world):
    await record(world, member=LEAD)
    earlier = await ask(world, OTHER)
    await reply(world, earlier, MEMBERS[6:])
    asked = await ask(world)
    refused((await reply(world, earlier, MEMBERS[:1]))[0], "request-closed")
    refused((await reply(world, asked, [SECRETARY]))[0], "not-a-member-here")
    await reply(world, asked, [*MEMBERS[:6], MEMBERS[0]])
    await reply(world, asked, MEMBERS[:1], agrees=False)
    await reply(world, asked, MEMBERS[6:7])
    assert await list_cover(world) == ()
    assert await list_owners(world, "agree-deputy") == {MEMBERS[0], *MEMBERS[7:]}
    await reply(world, asked, MEMBERS[:1])
    assert [(cover.person, cover.state) for cover in await list_cover(world)] == [(COLLEAGUE, "offered")]
    assert (await world.open(COLLEAGUE)).finding.code == "no-seat"


@pytest.mark.parametrize("agreed", [3, 7])
async def test_her_return_ends_the_request_and_an_unanswered_offer(world, agreed):
    await record(world, member=LEAD)
    await reply(world, await ask(world), MEMBERS[:agreed])
    await come_back(world)
    assert await list_cover(world) == ()
    assert "open" not in {message["data"]["state"] for message in await world.parcels("deputy-proposed")}


async def test_she_can_end_the_members_choice_and_the_vote_still_verifies(world, tmp_path):
    cover = await name_by_members(world)
    vote = await world.opened(by=COLLEAGUE)
    await world.votes(vote, [COLLEAGUE, *MEMBERS[:8]])
    await world.do(end_mandate, EndMandate, LEAD, mandate=cover.id)
    refused(await call(world, by=COLLEAGUE), "may-not-call")
    await world.close(vote)
    assert (await world.brief(vote)).outcome.result == "carried"
    assert await audit(world, tmp_path) == ""


async def test_a_planning_group_agrees_its_agenda_without_its_vice_chair(world):
    meeting = await call_planning_meeting(world)
    await answer(world, await name(world, by=VICE, scope="named"))
    await record(world, member=VICE)
    assert (await agree(world, meeting, CHAIR)).missing == ("county-director",)
    assert (await agree(world, meeting, COLLEAGUE)).missing == ()
    await record(world, member=CHAIR)
    refused(await ask(world, OTHER), "no-deputy-needed")


async def test_a_vice_chair_agrees_the_agenda_alone_while_the_chair_is_away_with_no_alternate(world):
    meeting = await call_planning_meeting(world)
    await add(world, meeting, by=SECRETARY)
    await record(world, member=CHAIR)
    assert await list_owners(world, "agenda") == {VICE}
    assert (await agree(world, meeting, VICE)).missing == ()
    await come_back(world, CHAIR)
    assert (await look(world, meeting)).agenda_waits == ()


@pytest.mark.parametrize(("away", "facts"), [([CHAIR], {"last": "2026-11-25"}), ([CHAIR, VICE], {})])
async def test_the_chair_is_awaited_if_she_will_be_back_or_both_are_away(world, away, facts):
    meeting = await call_planning_meeting(world)
    for member in away:
        await record(world, member=member, **facts)
    assert (await agree(world, meeting, VICE)).missing == ("director-of-public-health",)


async def test_an_absent_chair_is_awaited_until_the_group_adopts_the_reading(world):
    terms = terms_data("pcpg")
    del terms["chairs_deputy"]
    terms["readings"] = [reading for reading in terms["readings"] if reading["name"] != "alternate-carries-on"]
    meeting = await call_planning_meeting(world, terms)
    await record(world, member=CHAIR)
    assert (await agree(world, meeting, VICE)).missing == ("director-of-public-health",)


async def test_a_vice_chair_who_has_agreed_is_asked_to_finish_when_the_chair_falls_ill(world):
    meeting = await call_planning_meeting(world)
    await add(world, meeting, by=SECRETARY)
    await world.do(send_agenda, SendAgenda, SECRETARY, meeting=meeting)
    world.now += timedelta(hours=1)
    await agree(world, meeting, VICE)
    await record(world, member=CHAIR)
    await sweep(world.store)
    assert await told(world, "agenda-asked") == sorted([CHAIR, VICE, VICE])
    await agree(world, meeting, VICE)
    assert (await look(world, meeting)).sitting.agenda_agreed_at


async def test_the_lead_is_not_told_that_she_agreed_what_her_deputy_did(world):
    await fall_ill(world)
    meeting = await called(world, by=COLLEAGUE)
    await agree(world, meeting, COLLEAGUE)
    assert "needs nothing more from you" in str(agenda_asked(await look(world, meeting, LEAD), {}, words()))


@pytest.mark.parametrize("model", ["pcpg", "pmg", "charity", "company", "council", "school"])
def test_every_other_model_lets_the_secretary_call_a_meeting(model):
    assert "secretariat" in terms_data(model)["meetings"]["kinds"]["ordinary"]["called_by"]


async def list_chased(world):
    """Return who hears in the next week of an action that is overdue from 26 November, and the action's key."""
    key = await reminded.give(world, MEMBERS[0], due=DUE)
    await reminded.goes_to(world, reminded.london(12, 1))
    return {person for person, kind, _ in await reminded.entered(world, key) if kind == "chair"}, key


async def test_the_deputy_has_the_overdue_lists_until_the_lead_is_back(world):
    await fall_ill(world)
    own = await reminded.give(world, LEAD, due=DUE - timedelta(days=2), ident="A2")
    chased, key = await list_chased(world)
    assert chased == {COLLEAGUE}
    assert LEAD not in {person for person, _, _ in await reminded.entered(world, own)}
    assert await reminded.told(world, COLLEAGUE, reminded.day(30, 11), key)
    assert key in [line.owed.key for line in (await world.ask(home_of, HomeQuery, COLLEAGUE)).overdue]
    assert (await world.do(remind_owners, RemindOwners, COLLEAGUE, body=world.body, key=key)).people == (MEMBERS[0],)
    await come_back(world)
    assert (await world.do(remind_owners, RemindOwners, COLLEAGUE, body=world.body, key=key)).people == ()
    await reminded.goes_to(world, reminded.london(12, 8))
    assert await reminded.told(world, LEAD, reminded.day(7), own)


async def test_the_secretary_has_the_lists_of_a_lead_with_no_deputy(world):
    await record(world, member=LEAD)
    assert (await list_chased(world))[0] == {SECRETARY}


async def test_a_vice_chair_has_the_lists_before_the_chairs_alternate(world):
    await call_planning_meeting(world)
    await answer(world, await name(world, by=CHAIR, scope="named"))
    await record(world, member=CHAIR)
    key = await reminded.give(world, PCPG["senior-nurse"], due=DUE)
    await reminded.goes_to(world, reminded.london(12, 1))
    assert {person for person, kind, _ in await reminded.entered(world, key) if kind == "chair"} == {VICE}


async def test_a_list_that_the_lead_already_has_keeps_its_rows_when_she_falls_ill(world):
    _, key = await list_chased(world)
    await fall_ill(world)
    assert await reminded.told(world, LEAD, reminded.day(30, 11), key)


async def test_only_her_alternate_can_cancel_a_planning_meeting_for_an_absent_chair(world):
    """Clause 5 has the Chair and Vice-Chair decide jointly, and gives neither the power alone."""
    meeting = await call_planning_meeting(world)
    await record(world, member=CHAIR)
    assert (await world.do(stand_down, StandDown, VICE, meeting=meeting)).missing == ("director-of-public-health",)
    await answer(world, await name(world, by=CHAIR, scope="open"))
    await sweep(world.store)
    assert COLLEAGUE in await told(world, "stand-down-asked")
    assert (await world.do(stand_down, StandDown, COLLEAGUE, meeting=meeting)).missing == ()


async def test_an_agenda_does_not_wait_for_an_absent_development_manager(world):
    meeting = await called(world)
    await world.do(send_agenda, SendAgenda, SECRETARY, meeting=meeting)
    world.now += timedelta(hours=1)
    assert (await agree(world, meeting, LEAD)).missing == ("development-manager",)
    await record(world, member=PEOPLE["development-manager"])
    await sweep(world.store)
    assert (await told(world, "agenda-asked")).count(LEAD) == 2
    assert (await agree(world, meeting, LEAD)).missing == ()


async def test_the_development_manager_never_agrees_an_agenda_alone(world):
    meeting = await called(world)
    await record(world, member=LEAD)
    assert (await agree(world, meeting, "development-manager")).missing == ("lead",)


async def test_new_decision_offers_the_secretary_to_ask_the_members(world):
    async def is_offered(person):
        routes = await world.ask(read_routes, BodiesQuery, person, body=world.body)
        return "Ask the members" in str(render_chooser(routes, words()))

    assert not await is_offered(SECRETARY)
    await record(world, member=LEAD)
    assert (await is_offered(SECRETARY), await is_offered(MEMBERS[0])) == (True, False)


async def test_the_agenda_says_that_it_waits_for_the_deputy(world):
    meeting = await called(world)
    await fall_ill(world)
    await agree(world, meeting, "development-manager")
    waiting = f"Waiting for Person {COLLEAGUE} (deputy for Person {LEAD})."
    for reader, is_said in ((SECRETARY, True), (COLLEAGUE, False)):
        assert (waiting in describe_next(await look(world, meeting, reader), words(), is_waiting=True)) is is_said


async def test_the_members_choice_neither_reads_nor_votes_where_the_lead_must_withdraw(world):
    vote = await world.opened(confidential="Tender")
    await rule(world, await declare(world, vote, "lead"), who=SECRETARY)
    await name_by_members(world)
    assert not await world.look(lambda tx: can_read_decision(tx, tx.decision(vote), COLLEAGUE))
    assert isinstance(await world.vote(vote, COLLEAGUE, Choice.FOR), Refusal)
