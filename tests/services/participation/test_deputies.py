"""Naming a deputy and being away are two acts: who votes in each situation, and who is told."""

from datetime import timedelta

import pytest

from bot.jobs.periodic import sweep
from bot.rules.facts.record import Choice, Ruling
from bot.services.alternates.mandate_answers import AnswerStanding, answer_standing
from bot.services.alternates.nominations import AnswerNomination, answer_nomination
from bot.services.briefs.absences import TypedCover, TypedCoverQuery, read_typed_cover
from bot.services.console.starting import list_expected
from bot.services.meetings.absences import ComeBack, come_back
from bot.services.participants.cover import find_away
from bot.services.participants.meeting_roles import load_meeting
from bot.services.results.roll import list_mandates
from bot.text import words
from bot.views.votes.receipts import deputy_voted
from storage.facts import Mandate, MandateKind, OfferState
from tests.services.votes.helpers.proxy_votes import choose
from tests.support.services.alternates.naming import answer, end, lodge, name
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.meeting_world import HELD, LEAD, SEVEN, called, here, put
from tests.support.services.participation.deputies import (
    MEMBER,
    WITH_DEPUTY,
    go_away,
    record,
    register,
    remove,
    start,
    told,
)
from tests.support.services.world import (
    COLLEAGUE,
    DEADLINE,
    OTHER,
    PEOPLE,
    SECRETARY,
    START,
    TEAM,
    Query,
    refused,
    terms_data,
)
from tests.support.upgrades import run_upgrade


async def adopt_with(world, **ballots):
    terms = terms_data()
    terms["ballots"] = {"clause": "3.2.4", **terms.get("ballots", {}), **ballots}
    world.body = (await world.adopt(key="other", channel="C0OTHER", terms=terms)).body


async def test_a_named_deputy_is_not_asked_cannot_vote_and_reads_nothing_confidential(world):
    earlier = await world.opened()
    await register(world)
    later = await world.opened(confidential="Staffing", if_asked="different")
    assert not [message for message in await world.parcels() if message["to"] == COLLEAGUE and message["decision"]]
    refused(await world.vote(earlier, COLLEAGUE), "member-not-away")
    refused(await world.vote(later, COLLEAGUE), "member-not-away")
    assert (await world.brief(later, COLLEAGUE)).withheld
    refused(await name(world, scope="named"), "already-your-deputy")


async def test_a_ruling_is_cover_for_that_matter_until_it_is_changed(world):
    await register(world)
    decision, other = await world.opened(), await world.opened(if_asked="different")
    conflict = await declare(world, decision, "dental")
    await rule(world, conflict, Ruling.SEND_ALTERNATE)
    assert (await world.brief(decision, COLLEAGUE)).reader.owes
    await rule(world, conflict, Ruling.TAKE_PART)
    assert not (await world.brief(decision, COLLEAGUE)).reader.owes
    await rule(world, conflict, Ruling.SEND_ALTERNATE)
    assert (await world.vote(decision, COLLEAGUE)).seat == "dental"
    refused(await world.vote(decision, MEMBER), "recused")
    refused(await world.vote(other, COLLEAGUE), "member-not-away")
    await rule(world, conflict, Ruling.TAKE_PART)
    refused(await world.vote(decision, COLLEAGUE, Choice.AGAINST), "member-not-away")
    assert (await world.close(decision)).votes_for == 1


async def test_a_ruling_is_still_cover_when_the_absence_runs_out(world):
    await register(world)
    decision = await world.opened()
    await go_away(world, last="2026-11-24")
    await rule(world, await declare(world, decision, "dental"), Ruling.SEND_ALTERNATE)
    await world.vote(decision, COLLEAGUE)
    world.now += timedelta(days=1)
    assert (await world.vote(decision, COLLEAGUE, Choice.AGAINST)).stands


async def test_a_ruling_passes_the_vote_to_a_deputy_who_started_after_the_member_had_voted(world):
    decision = await world.opened()
    await world.vote(decision, MEMBER)
    await answer(world, await name(world, scope="open"))
    await rule(world, await declare(world, decision, "dental"), Ruling.SEND_ALTERNATE)
    assert (await world.vote(decision, COLLEAGUE)).seat == "dental"


async def test_an_absence_needs_no_acceptance_or_last_day_and_ends_when_the_member_is_back(world):
    await register(world)
    voted, waiting = await world.opened(), await world.opened(if_asked="different")
    cover = await go_away(world)
    assert await world.look(lambda tx: find_away(tx, world.body)) == {MEMBER}
    assert not (await world.brief(waiting, MEMBER)).reader.owes
    await world.vote(voted, COLLEAGUE)
    refused(await world.do(come_back, ComeBack, COLLEAGUE, mandate=cover), "no-such-offer")
    await world.do(come_back, ComeBack, MEMBER, mandate=cover)
    refused(await world.vote(voted, COLLEAGUE, Choice.AGAINST), "cover-period-over")
    refused(await world.vote(waiting, COLLEAGUE), "member-not-away")
    assert (await world.brief(waiting, MEMBER)).reader.owes
    assert [(m["to"], m["decision"]) for m in await world.parcels("reminder") if cover in m["key"]] == [
        (MEMBER, waiting)
    ]
    refused(await world.do(come_back, ComeBack, MEMBER, mandate=cover), "cover-over")
    assert (await world.close(voted)).votes_for == 1


async def test_an_absence_with_no_end_starts_on_its_first_day(world):
    await register(world)
    decision = await world.opened()
    await go_away(world, first="2026-11-25")
    world.now += timedelta(hours=15, seconds=-1)
    await sweep(world.store)
    refused(await world.vote(decision, COLLEAGUE), "cover-not-started")
    world.now += timedelta(seconds=1)
    await sweep(world.store)
    assert (await world.vote(decision, COLLEAGUE)).seat == "dental"


async def test_coming_back_early_withdraws_apologies(world):
    await register(world)
    meeting = await called(world)
    await world.do(come_back, ComeBack, MEMBER, mandate=await go_away(world, last="2026-12-05"))
    assert [row.state for row in await world.look(lambda tx: tx.presences(meeting))] == ["expected"]


async def test_a_named_deputy_can_decline_and_anyone_else_must_accept(world):
    named = await register(world)
    decision = await world.opened()
    nomination = await go_away(world, f"vote:{decision}")
    assert (await world.brief(decision, COLLEAGUE)).reader.owes
    await world.do(answer_nomination, AnswerNomination, COLLEAGUE, nomination=nomination, accept=False)
    assert (await told(world, "alternate-answered")).count(MEMBER) == 2
    await answer(world, await name(world, scope="open"), accept=False)
    assert MEMBER in await told(world, "mandate-ended")
    refused(await world.vote(decision, COLLEAGUE), "member-not-away")
    await go_away(world, person=OTHER)
    refused(await world.vote(decision, OTHER), "no-seat")
    await go_away(world)
    await end(world, named)
    refused(await world.vote(decision, COLLEAGUE), "no-seat")


@pytest.mark.parametrize("is_secret", [False, True])
async def test_the_member_sees_a_deputys_vote_unless_it_is_secret_and_replaces_it(world, is_secret):
    if is_secret:
        await adopt_with(world, shown="never")
    await register(world)
    decision = await world.opened()
    await go_away(world)
    await world.vote(decision, COLLEAGUE, Choice.AGAINST)
    (sent,) = await world.parcels("deputy-voted")
    message = deputy_voted(await world.brief(decision, MEMBER), sent["data"], words())
    assert (sent["to"], "Against" in str(message.blocks), "Against" in message.text) == (MEMBER, not is_secret, False)
    assert "Vote myself" in str(message.blocks)
    assert (await world.vote(decision, MEMBER)).replaced is None
    assert await told(world, "ballot-void") == [COLLEAGUE]
    closed = await world.close(decision)
    assert (closed.votes_for, closed.votes_against) == (1, 0)
    assert not any(receipt["data"]["replaced"] for receipt in await world.parcels("receipt"))


async def test_if_votes_are_final_a_member_replaces_one_only_if_an_officer_started_the_cover(world):
    await adopt_with(world, may_change=False)
    await register(world)
    own, recorded, late = (
        await world.opened(),
        await world.opened(if_asked="different"),
        await world.opened(if_asked="different"),
    )
    cover = await go_away(world)
    await world.vote(own, COLLEAGUE)
    await world.do(come_back, ComeBack, MEMBER, mandate=cover)
    world.now += timedelta(hours=1)
    await record(world)
    await world.vote(recorded, COLLEAGUE)
    await world.vote(late, COLLEAGUE)
    assert await told(world, "absence-recorded") == [LEAD, MEMBER]
    await world.do(come_back, ComeBack, MEMBER, mandate=(await world.parcels("absence-recorded"))[0]["data"]["mandate"])
    refused(await world.vote(own, MEMBER), "alternate-has-voted")
    world.now = DEADLINE - timedelta(seconds=1)
    assert (await world.vote(recorded, MEMBER, Choice.AGAINST)).stands
    refused(await world.vote(recorded, MEMBER), "ballot-stands")
    world.now = DEADLINE
    refused(await world.vote(late, MEMBER), "decision-closed")


async def test_an_officer_needs_a_reason_and_cannot_give_themselves_the_vote(world):
    assert not (await record(world)).apologies
    assert len((await record(world, last="2026-12-10")).apologies) == 1
    await register(world, SECRETARY)
    refused(await record(world, PEOPLE["gp"]), "not-recording-absence")
    assert (await record(world)).asked == ""
    assert (await record(world, LEAD, reason=" ")).errors.keys() == {"reason"}
    assert (await record(world, LEAD, member=OTHER)).errors["member"].code == "absent-not-a-member"
    assert (await record(world, LEAD)).asked == SECRETARY
    requests = await told(world, "mandate-offer")
    assert (await record(world, LEAD)).asked == SECRETARY
    assert await told(world, "mandate-offer") == requests


async def test_an_officer_with_a_vote_cannot_end_cover_for_it_by_any_route(world):
    named = await register(world)
    decision = await world.opened()
    single = await go_away(world, f"vote:{decision}")
    refused(await remove(world, single, LEAD), "cover-in-own-vote")
    await remove(world, single)
    refused(await world.vote(decision, COLLEAGUE), "member-not-away")
    assert await told(world, "cover-ended-by-officer") == [LEAD, MEMBER]
    assert (await remove(world, await go_away(world, first="2026-12-02"), LEAD)).seat == "dental"
    for cover in (await go_away(world, first="2026-12-01"), await go_away(world, last="2026-11-25"), named.mandate):
        refused(await remove(world, cover, LEAD), "cover-in-own-vote")
    await world.vote(decision, COLLEAGUE)
    assert (await remove(world, named.mandate, reason="")).errors.keys() == {"reason"}
    await remove(world, named.mandate)
    refused(await world.vote(decision, COLLEAGUE, Choice.AGAINST), "cover-period-over")
    assert (await world.close(decision)).votes_for == 1


async def test_removing_a_named_deputy_ends_their_cover_for_one_vote_and_keeps_what_they_cast(world):
    named = await register(world)
    decision = await world.opened()
    await go_away(world, f"vote:{decision}")
    await world.vote(decision, COLLEAGUE)
    refused(await remove(world, named.mandate, LEAD), "cover-in-own-vote")
    await remove(world, named.mandate)
    refused(await world.vote(decision, COLLEAGUE, Choice.AGAINST), "cover-period-over")
    assert (await world.close(decision)).votes_for == 1


async def test_a_deputy_who_was_named_without_authority_gains_none_by_being_ticked(world):
    terms = terms_data()
    terms["alternates"] = {**terms["alternates"], "authority": {"clause": "1.1"}}
    world.body = (await world.adopt(key="other", channel="C0OTHER", terms=terms)).body
    await answer(world, await name(world, scope="named", authority=False))
    meeting = await called(world)
    await start(world, meeting, (*WITH_DEPUTY, "development-manager"))
    refused(await world.vote((await put(world, meeting)).decision, COLLEAGUE), "without-authority")


async def test_a_proxy_that_was_cast_still_counts_after_an_officer_ends_it(world):
    given = await lodge(world)
    await answer(world, given, "gp")
    decision = await world.opened()
    (proxy,) = await world.look(lambda tx: tx.proxies(decision))
    await choose(world, proxy.id, Choice.FOR)
    await remove(world, given.mandate)
    refused(await choose(world, proxy.id, Choice.AGAINST), "cover-period-over")
    assert (await world.close(decision)).votes_for == 1


async def test_ticking_a_named_deputy_is_enough_and_their_vote_stands(world):
    named = await register(world)
    meeting = await called(world)
    expected = await world.look(lambda tx: list_expected(tx, load_meeting(tx, meeting, lock=False), LEAD))
    assert [(row.is_away, row.is_only_named) for row in expected if row.seat == "dental"] == [
        (False, False),
        (False, True),
    ]
    await start(world, meeting, WITH_DEPUTY)
    motion = (await put(world, meeting)).decision
    assert (await world.vote(motion, COLLEAGUE)).seat == "dental"
    assert (await told(world, "alternate-noted"), await told(world, "deputy-voted")) == ([], [MEMBER])
    assert not (await world.brief(motion, MEMBER)).reader.deputy_vote.can_replace
    refused(await remove(world, named.mandate, LEAD), "cover-in-own-meeting")
    await remove(world, named.mandate)
    assert "dental" not in await world.look(lambda tx: tx.present_seats(meeting))
    assert len(await world.look(lambda tx: tx.ballots(motion))) == 1


async def test_a_named_deputy_cannot_take_the_place_of_a_member_who_is_merely_late(world):
    await register(world)
    meeting = await called(world)
    await start(world, meeting, ["gp"])
    await here(world, meeting, COLLEAGUE)
    assert "dental" not in await world.look(lambda tx: tx.present_seats(meeting))


async def test_a_member_who_is_present_at_the_start_acts_in_person(world):
    await register(world)
    meeting = await called(world)
    await go_away(world)
    await start(world, meeting, SEVEN)
    motion = (await put(world, meeting)).decision
    assert COLLEAGUE not in [message["to"] for message in await world.parcels() if message["decision"] == motion]
    assert (await world.vote(motion, MEMBER)).capacity == "self"


async def test_coming_back_during_a_meeting_needs_the_chairs_agreement(world):
    await register(world)
    meeting = await called(world)
    cover = await go_away(world)
    await start(world, meeting, WITH_DEPUTY)
    motion = (await put(world, meeting)).decision
    assert (await world.do(come_back, ComeBack, MEMBER, mandate=cover)).asked == LEAD
    assert (await world.vote(motion, COLLEAGUE)).seat == "dental"


@pytest.mark.parametrize(("minutes", "counts"), [(-1, False), (1, True), (2000, True)])
async def test_a_late_write_up_has_the_cover_that_stood_when_the_meeting_began(world, minutes, counts):
    meeting = await called(world)
    deputy = await name(world, scope="open")
    proxy = await lodge(world, by="development-manager", scope="meeting", meeting=meeting, instruction=Choice.AGAINST)
    await answer(world, deputy)
    await answer(world, proxy, "gp")
    world.now = HELD + timedelta(minutes=minutes)
    await end(world, deputy)
    await end(world, proxy, "development-manager")
    await start(world, meeting, WITH_DEPUTY, HELD + timedelta(days=3))
    roll = await world.look(lambda tx: list_mandates(tx, load_meeting(tx, meeting, lock=False)))
    assert {mandate.id for mandate in roll} == ({deputy.mandate, proxy.mandate} if counts else set())
    assert ("dental" in await world.look(lambda tx: tx.present_seats(meeting))) is counts
    if counts:
        motion = (await put(world, meeting)).decision
        assert [lodged.instruction for lodged in await world.look(lambda tx: tx.proxies(motion))] == [Choice.AGAINST]
        assert await told(world, "alternate-noted") == []


async def test_a_standing_deputy_votes_as_before_until_the_member_who_is_asked_once_changes_it(world):
    def store_as_released(tx, _):
        facts = {"seat": "dental", "person": COLLEAGUE, "given_by": MEMBER, "given_at": START, "answered_at": START}
        tx.add_mandate(
            Mandate(
                team=TEAM, id="OLD", body=world.body, kind=MandateKind.ALTERNATE, state=OfferState.ACCEPTED, **facts
            )
        )

    await world.store.run(store_as_released, Query(act=world.act("U00", "")))
    for _ in range(2):
        await run_upgrade(world.store, "standing-deputies")
    assert await told(world, "standing-question") == [MEMBER]
    assert (await world.events()).count("slack:alternate:change-offered") == 1
    voted, waiting = await world.opened(), await world.opened(if_asked="different")
    await world.do(answer_standing, AnswerStanding, MEMBER, mandate="OLD", only_when_away=False)
    assert (await world.vote(voted, COLLEAGUE)).seat == "dental"
    refused(await world.do(answer_standing, AnswerStanding, LEAD, mandate="OLD", only_when_away=True), "no-such-offer")
    await world.do(answer_standing, AnswerStanding, MEMBER, mandate="OLD", only_when_away=True)
    refused(await world.vote(waiting, COLLEAGUE), "member-not-away")
    refused(await world.vote(voted, COLLEAGUE), "cover-period-over")
    await go_away(world)
    assert (await world.vote(waiting, COLLEAGUE)).seat == "dental"


async def test_typed_words_preset_only_what_they_clearly_say(world):
    lead = {"person": LEAD, "is_member": True}
    for text, presets in {
        f"<@{LEAD}|carys> Against": {**lead, "instruction": "against"},
        f"<@{LEAD}> for": {**lead, "instruction": "for"},
        f"<@{LEAD}> yn erbyn": {**lead, "instruction": "against"},
        f"for <@{LEAD}>": lead,
        f"<@{LEAD}> for the meeting": lead,
        f"<@{LEAD}> not in favour": lead,
        f"<@{LEAD}> against or abstain": lead,
        "until 8 Jan": {"is_period": True, "last": "2027-01-08"},
        "from 1/12": {"is_period": True, "first": "2026-12-01"},
        "28 Dec to 8 Jan": {"is_period": True, "first": "2026-12-28", "last": "2027-01-08"},
        "until 31 Feb": {"is_period": True},
        "cluster": {"key": "cluster"},
    }.items():
        assert await world.ask(read_typed_cover, TypedCoverQuery, MEMBER, text=text) == TypedCover(**presets), text


async def test_typed_dates_preset_the_whole_period_or_nothing(world):
    async def read(text):
        cover = await world.ask(read_typed_cover, TypedCoverQuery, MEMBER, text=text)
        assert cover.is_period, text
        return cover.first, cover.last

    for text in (
        *("14-18 Dec", "14 \N{EN DASH} 18 December", "from 14th to 18th Dec 2026", "14 until 18 Dec", "14/12-18/12"),
        *("Mon 14 Dec to Fri 18 Dec", "o 14 i 18 Rhagfyr", "cluster 14 Dec - 18 Dec", "I’m on leave 14-18 Dec."),
        "2026-12-14 to 2026-12-18",
    ):
        assert await read(text) == ("2026-12-14", "2026-12-18"), text
    assert await read("on 18 Dec") == ("2026-12-18", "2026-12-18")
    for text in (
        *("28-3 Jan", "14 and 18 Dec", "14 Dec and 18 Dec", "Monday to 18 Dec", "14 Dec to Friday", "after 14 Dec"),
        *("14 Dec for two weeks", "31 Nov to 18 Dec", "18 Dec to 14 Dec", "Tue 14 Dec", "14-18 Dec, 4-8 Jan"),
    ):
        assert await read(text) == ("", ""), text
