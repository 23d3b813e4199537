"""A ruling bars the person as well as the seat; whoever has a conflict neither picks the judge nor blocks the body."""

import pytest

from bot.rules.facts.findings import Result
from bot.rules.facts.record import Choice, Ruling
from bot.services.alternates.nominations import NominateAlternate, nominate_alternate
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.decisions.reminders import Remind, remind
from bot.services.meetings.attendance import NoteActing, note_acting
from bot.services.votes.proxies import GiveProxy, give_proxy
from storage.facts import Nomination, OfferState
from tests.services.votes.helpers.one_vote import acts, moves, seated, unseated
from tests.services.votes.helpers.proxy_votes import choose, give
from tests.support.services import meeting_world as meetings
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.votes.recording import takes_down
from tests.support.services.world import COLLEAGUE, DEADLINE, OTHER, PEOPLE, SEATS, SECRETARY, refused

INSTEAD = Ruling.SEND_ALTERNATE


async def sound(world):
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


async def test_an_alternate_who_has_taken_the_seat_over_is_barred_with_it(either):
    decision = await either.opened()
    await acts(either, decision, "gp")
    await seated(either, "gp", COLLEAGUE)
    await rule(either, await declare(either, decision, COLLEAGUE))
    refused(await either.vote(decision, COLLEAGUE), "recused", "3.2.7")
    await either.votes(decision, ["lead", *SEATS[2:10]])
    await either.close(decision)
    outcome = (await either.brief(decision)).outcome
    assert (outcome.base, outcome.votes_for, outcome.result) == (11, 9, Result.CARRIED)
    await sound(either)


async def test_a_member_who_is_ruled_out_has_no_vote_in_any_seat_nor_through_anybody(world):
    decision = await world.opened()
    await rule(world, await declare(world, decision, "gp"))
    await moves(world, "gp", "pharmacy")
    refused(await world.vote(decision, "gp"), "recused", "3.2.7")
    refused(await takes_down(world, decision, "pharmacy"), "recused", "3.2.7")
    facts = {"decision": decision, "person": COLLEAGUE}
    refused(await world.do(nominate_alternate, NominateAlternate, PEOPLE["gp"], **facts), "recused", "3.2.7")
    facts = {"decision": decision, "holder_person": PEOPLE["dental"], "instruction": Choice.FOR}
    refused(await world.do(give_proxy, GiveProxy, PEOPLE["gp"], **facts), "recused", "3.2.7")


async def test_a_vote_cast_in_an_earlier_seat_falls_with_the_ruling_on_the_person(world):
    decision = await world.opened()
    cast = await world.vote(decision, "gp")
    await moves(world, "gp", "pharmacy")
    assert (await rule(world, await declare(world, decision, "gp"))).voided == 1
    (told,) = await world.parcels("conflict-ruled")
    assert (told["to"], told["data"]["ballot"]) == (PEOPLE["gp"], cast.ballot)


@pytest.mark.parametrize("chosen", [True, False])
async def test_nobody_who_is_ruled_out_chooses_how_a_proxy_votes_and_its_giver_hears_of_it(world, chosen):
    decision = await world.opened()
    proxy = await give(world, decision, "dental", "gp")
    if chosen:
        await choose(world, proxy)
    await rule(world, await declare(world, decision, "gp"))
    refused(await choose(world, proxy), "offer-ended")
    void = [p for p in await world.parcels("proxy-void") if p["to"] == PEOPLE["dental"]]
    assert [p["data"]["why"] for p in void] == ["holder-recused"]
    assert (await world.brief(decision, PEOPLE["dental"])).reader.owes
    assert (await world.close(decision)).votes_for == 0


async def test_an_instructed_proxy_stands_though_its_carrier_is_ruled_out(world):
    decision = await world.opened()
    await give(world, decision, "dental", "gp", Choice.FOR)
    await rule(world, await declare(world, decision, "gp"))
    assert (await world.close(decision)).votes_for == 1


async def test_whoever_has_left_the_seat_votes_by_no_free_proxy_and_its_giver_is_reminded(world):
    decision = await world.opened()
    proxy = await give(world, decision, "dental", "gp")
    assert not (await world.brief(decision, PEOPLE["dental"])).reader.owes
    await unseated(world, "gp")
    refused(await choose(world, proxy), "offer-ended", "3.2.2")
    world.now = DEADLINE.replace(day=30, month=11)
    await world.do(remind, Remind, "", decision=decision)
    assert PEOPLE["dental"] in {p["to"] for p in await world.reminders()}
    assert await world.parcels("proxy-reminder") == []


async def test_whoever_was_asked_to_rule_keeps_the_right_to_whomever_the_chair_sends(world):
    decision = await world.opened()
    conflict = await declare(world, decision, "lead")
    await acts(world, decision, "lead")
    refused(await rule(world, conflict, Ruling.TAKE_PART, COLLEAGUE), "not-presiding", "3.2.7")
    assert (await rule(world, conflict, who=SECRETARY)).ruling is Ruling.WITHDRAW
    refused(await rule(world, conflict, Ruling.TAKE_PART, COLLEAGUE), "not-presiding", "3.2.7")


async def test_nobody_is_appointed_past_whoever_was_asked_to_rule(world):
    decision = await world.opened()
    conflict = await declare(world, decision, "lead")
    facts = {"body": world.body, "place": "office:secretariat", "person": OTHER, "agreed": "the Lead"}
    await world.do(appoint, Appoint, PEOPLE["lead"], **facts)
    assert conflict.asked == SECRETARY
    refused(await rule(world, conflict, Ruling.TAKE_PART, OTHER), "not-presiding", "3.2.7")
    assert (await rule(world, conflict, who=SECRETARY)).conflict == conflict.conflict


async def test_whoever_is_asked_to_rule_is_not_sent_to_act_in_the_seat(world):
    decision = await world.opened()
    conflict = await declare(world, decision, "lead")
    facts = {"decision": decision, "person": SECRETARY}
    answer = await world.do(nominate_alternate, NominateAlternate, PEOPLE["lead"], **facts)
    refused(answer, "rules-on-the-seat", "3.2.7")
    await rule(world, conflict, INSTEAD, SECRETARY)
    answer = await world.do(nominate_alternate, NominateAlternate, PEOPLE["lead"], **facts)
    refused(answer, "rules-on-the-seat", "3.2.7")


async def test_the_chairs_conflict_blocks_nothing_once_an_alternate_is_let_in(either):
    decision = await either.opened()
    await rule(either, await declare(either, decision, "lead"), INSTEAD, SECRETARY)
    await either.votes(decision, SEATS[1:])
    before = await either.brief(decision)
    assert (before.outlook.quorate, before.outlook.base) == (False, 11)
    assert [seat.seat for seat in before.seats if seat.recused and seat.awaits_alternate] == ["lead"]
    refused(await either.vote(decision, "lead"), "recused", "3.2.7")
    await acts(either, decision, "lead")
    refused(await either.vote(decision, "lead"), "recused", "3.2.7")
    await either.vote(decision, COLLEAGUE, Choice.AGAINST)
    closed = await either.close(decision)
    assert (closed.result, closed.quorate, closed.votes_for, closed.votes_against) == (Result.CARRIED, True, 11, 1)
    assert (await either.brief(decision)).outcome.base == 12
    await sound(either)


async def test_no_proxy_lifts_a_conflict_and_no_alternate_who_has_one(world):
    decision = await world.opened()
    await acts(world, decision, "dental")
    await rule(world, await declare(world, decision, COLLEAGUE))
    await rule(world, await declare(world, decision, "gp"), INSTEAD)
    facts = {"decision": decision, "holder_person": PEOPLE["dental"], "instruction": Choice.FOR}
    refused(await world.do(give_proxy, GiveProxy, PEOPLE["gp"], **facts), "recused", "3.2.7")
    facts = {"decision": decision, "person": COLLEAGUE}
    refused(await world.do(nominate_alternate, NominateAlternate, PEOPLE["gp"], **facts), "recused", "3.2.7")


async def test_an_alternate_who_was_let_in_loses_the_vote_when_it_is_ruled_anew(world):
    decision = await world.opened()
    conflict = await declare(world, decision, "gp")
    await rule(world, conflict, INSTEAD)
    await acts(world, decision, "gp")
    await world.vote(decision, COLLEAGUE)
    assert (await rule(world, conflict, INSTEAD)).voided == 0
    assert (await rule(world, conflict, Ruling.WITHDRAW)).voided == 1
    refused(await world.vote(decision, COLLEAGUE), "no-seat")


async def test_the_member_hears_at_once_that_nobody_votes_for_the_seat(world):
    decision = await world.opened()
    nominated = await acts(world, decision, "gp")
    await world.vote(decision, COLLEAGUE)
    await rule(world, await declare(world, decision, COLLEAGUE))
    told = {p["to"]: p["data"] for p in await world.parcels("alternate-ended")}
    assert told[PEOPLE["gp"]]["nomination"] == nominated.nomination
    assert (await world.look(lambda tx: tx.get(Nomination, nominated.nomination))).state is OfferState.ENDED
    assert (await world.vote(decision, "gp")).seat == "gp"


async def test_an_alternate_who_is_ruled_out_is_no_presence_at_the_meeting(world):
    meeting = await meetings.gathered(world, meetings.SEVEN[:4])
    await world.do(note_acting, NoteActing, PEOPLE["lead"], meeting=meeting, seat="nursing", person=COLLEAGUE)
    decision = (await meetings.put(world, meeting)).decision
    assert (await world.brief(decision)).outlook.present == 6
    await rule(world, await declare(world, decision, COLLEAGUE))
    assert (await world.brief(decision)).outlook.present == 5


async def test_whoever_sends_an_alternate_hears_whether_they_may_vote_meanwhile(world):
    decision = await world.opened()
    facts = {"decision": decision, "person": COLLEAGUE}
    assert (await world.do(nominate_alternate, NominateAlternate, PEOPLE["gp"], **facts)).barred is False
    await rule(world, await declare(world, decision, "gp"), INSTEAD)
    assert (await world.do(nominate_alternate, NominateAlternate, PEOPLE["gp"], **facts)).barred is True


async def test_the_ruling_on_an_agenda_item_lets_an_alternate_in_on_its_decisions(world):
    meeting = await meetings.gathered(world)
    (item, *_) = await meetings.matters(world, meeting)
    facts = {"item": item.id, "kind": "financial", "nature": "My practice gets the money"}
    declared = await world.do(declare_on_item, DeclareOnItem, PEOPLE["gp"], **facts)
    await world.do(rule_on_item, RuleOnItem, PEOPLE["lead"], conflict=declared.conflict, ruling=INSTEAD)
    decision = (await meetings.put(world, meeting)).decision
    refused(await world.vote(decision, "gp"), "recused", "3.2.7")
    await world.do(note_acting, NoteActing, PEOPLE["lead"], meeting=meeting, seat="gp", person=COLLEAGUE)
    assert (await world.vote(decision, COLLEAGUE)).seat == "gp"
