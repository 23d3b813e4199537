"""What people really receive when spending is rescinded or replaced. The cluster's next meeting is on 10 December."""

import pytest

from bot.message_loading import load_message_data
from bot.services.reminders.preferences import ChooseNotices, choose_notices
from bot.text import plainly, words
from bot.views.confidential_messages import render_to_keep
from bot.views.decisions.status import describe_status
from bot.views.messages import render
from bot.views.votes.forms import decline_signature
from bot.views.votes.signature import signature_request
from storage import tables as t
from storage.facts import Notices, OutboxMessage
from storage.message_traits import Kind, Sending, Source, Spending, Told, Trigger, Weight
from tests.services.conflicts.helpers.disputes import closed
from tests.services.decisions.helpers.rescinding import rescind
from tests.support.services.alternates.naming import appoint
from tests.support.services.bodies.budgets import enters
from tests.support.services.bodies.late_departures import appoint_from, resign
from tests.support.services.deciding import adopt
from tests.support.services.decisions.spending import answer, begin_meeting, carry, finish, refuse_ratification, start
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, add, put
from tests.support.services.meetings.following import signs
from tests.support.services.past_meeting_world import read_minutes
from tests.support.services.votes.recording import objects
from tests.support.services.world import CHANNEL, OTHER, PEOPLE, SEATS, SECRETARY, SIGNATORY, TEAM, terms_data
from tests.support.services.write_up_world import finish_meeting
from tests.support.views.reading import buttons, read

EVERYONE = sorted([*PEOPLE.values(), SECRETARY, SIGNATORY])
KINDS = (
    *("result", "result-notice", "signature-given", "signed-disputed"),
    *("spending-starts", "not-ratified", "urgent-decided"),
)
GP, EN = PEOPLE["gp"], words()


async def start_spending(world, amount=6000, **changes):
    """Return signed spending, and an inbox in which everything about it has been read."""
    decision, inbox = await carry(world, amount, **changes), Inbox(world, *KINDS)
    await signs(world, decision)
    await inbox.read_new()
    return decision, inbox


async def list_told(inbox, start):
    return sorted(to for to, _ in await inbox.read_new(start))


async def read_in_slack(world, kind, person):
    """Return what Slack keeps of a person's only message of this kind, outside its confidential window."""
    (row,) = (row for row in await world.parcels(kind) if row["to"] == person)
    message = OutboxMessage(team=TEAM, id="M1", body=world.body, **row)
    about, _ = await load_message_data(world.store, message)
    return str(render_to_keep(message, about, (EN,)))


async def read_decline_form(world, decision):
    return "\n".join(read(decline_signature(await world.brief(decision, reader=SIGNATORY), EN)["blocks"]))


@pytest.mark.parametrize("notices", [None, *Notices])
async def test_everyone_is_told_to_stop_rescinded_spending_whatever_they_have_turned_off(world, notices):
    for person in EVERYONE if notices else ():
        await world.do(choose_notices, ChooseNotices, person, notices=notices)
    original, inbox = await start_spending(world)
    await rescind(world, original)
    assert await list_told(inbox, "Stop: decision rescinded") == EVERYONE
    stop = (await inbox.messages(CHANNEL))[-1].text
    assert stop.startswith("Stop: decision rescinded")
    assert "£6,000" in stop


async def test_a_message_that_a_setting_drops_is_not_stored_as_sent(world):
    await world.do(choose_notices, ChooseNotices, SECRETARY, notices=Notices.OWED)
    await start_spending(world)
    outbox = t.table_of(t.Outbox).c
    query = t.table_of(t.Outbox).select().with_only_columns(outbox.to, outbox.state, outbox.why)
    query = query.where(outbox.team == TEAM, outbox.kind == "result-notice")
    stored = {to: (state, why) for to, state, why in await world.store._read(lambda link: link.rows(query))}
    assert (stored[LEAD], stored[GP], stored[SECRETARY]) == (
        ("sent", ""),
        ("buried", "left to the channel"),
        ("buried", "turned off by its reader"),
    )


@pytest.mark.parametrize(
    ("weight", "traits"), [(Weight.NEWS, ()), (Weight.ASKS, ()), (Weight.ALWAYS, (Sending.HELD_WITH_MOTION,))]
)
def test_a_message_that_may_not_arrive_at_once_cannot_replace_a_notice_to_stop(weight, traits):
    kind = Kind("halted", Source.DECISION, Trigger.ACTED, Spending.CHANGES_RESULT, *traits)
    with pytest.raises(ValueError, match="halted can be turned off or held"):
        Told(what="Spending is halted", who="everyone", weight=weight, kinds=(kind,))


async def test_those_who_were_told_to_stop_hear_once_when_the_replacement_is_signed(world):
    original, inbox = await start_spending(world)
    replacement = await carry(world, 7000, after=original)
    assert await list_told(inbox, "Stop: decision replaced") == EVERYONE
    assert await world.parcels("spending-starts") == []
    await signs(world, replacement)
    assert await list_told(inbox, "Spending can start") == EVERYONE
    for reader in (GP, CHANNEL):
        notice = (await inbox.texts(reader))[-1]
        assert all(part in notice for part in ("Spending can start", "£7,000", "This replaces cluster-2026-1"))
    await rescind(world, replacement)
    assert await list_told(inbox, "Stop") == EVERYONE
    assert not any("can start" in text for text in await inbox.texts(GP))


async def test_a_new_vote_after_a_refusal_to_ratify_is_announced_to_those_who_were_told_to_stop(world):
    original, inbox = await carry(world, 6000), Inbox(world, *KINDS)
    await refuse_ratification(world, original)
    renewed = await carry(world, 5000, after=original)
    await inbox.read_new()
    await signs(world, renewed)
    assert await list_told(inbox, "Spending can start") == EVERYONE


async def test_no_one_is_told_of_a_replacement_if_no_one_was_told_to_stop(world):
    await signs(world, await carry(world, 7000, after=await carry(world, 6000)))
    assert await world.parcels("spending-starts") == []


async def test_a_replacement_that_needs_no_signature_is_announced_after_the_notice_to_stop(world):
    terms = terms_data()
    for kind in terms["classes"]:
        kind["needs_signature"] = False
    await adopt(world, terms)
    original, inbox = await carry(world, 6000), Inbox(world, *KINDS)
    await inbox.read_new()
    await carry(world, 7000, after=original)
    stop, start = (message.text for message in await inbox.messages(GP))
    assert stop.startswith("Stop: decision replaced")
    assert start.startswith("Spending can start under the new decision")


async def test_a_replacement_at_a_meeting_waits_for_its_receipts_but_the_notice_to_stop_does_not(world):
    original, inbox = await start_spending(world)
    meeting = await begin_meeting(world)
    await add(world, meeting, "lead", "Wound clinic at the hub", if_asked="same")
    form = {"decision_class": "financial", "amount": "7000", "replaces": original, "if_asked": "replaces"}
    motion = (await put(world, meeting, consensus="agreed", **form)).decision
    await signs(world, motion)
    assert (await world.brief(motion)).status.steps == ("receipts",)
    (stop,) = await inbox.messages(GP)
    assert stop.text.startswith("Stop: decision replaced")
    await finish_meeting(world, meeting)
    assert (await inbox.messages(GP))[-1].text.startswith("Spending can start under the new decision")


async def test_a_confidential_replacement_is_kept_from_the_channel_and_from_a_member_who_has_left(world):
    original, inbox = await start_spending(world)
    await appoint(world, "gp", OTHER)
    replacement = await start(world, amount="7000", after=original, confidential="A tender")
    await world.votes(replacement, SEATS[2:] + SEATS[:1])
    await world.close(replacement, (await world.brief(replacement)).decision.closes_at)
    assert GP in await list_told(inbox, "Stop")
    await signs(world, replacement)
    assert sorted(notice["to"] for notice in await world.parcels("spending-starts")) == [
        person for person in EVERYONE if person != GP
    ]


async def test_a_signatory_is_told_first_that_declining_brings_back_the_earlier_sum(world):
    original, inbox = await start_spending(world)
    replacement = await carry(world, 7000, after=original)
    assert "brings back what was decided before: cluster-2026-1, for £6,000." in await read_decline_form(
        world, replacement
    )
    await inbox.read_new()
    await signs(world, replacement, signed=False, reason="No quotes")
    assert await list_told(inbox, "Spending can resume") == EVERYONE
    earlier, latest = await inbox.texts(GP)
    assert ("This notice is out of date" in earlier, "resume" in earlier, "resume" in latest) == (True, False, True)
    request = signature_request(await world.brief(replacement, reader=SIGNATORY), {}, EN)
    assert "The earlier decision applies instead: cluster-2026-1, for £6,000." in "\n".join(read(request.blocks))
    refusal = next(text for text in await inbox.texts(CHANNEL) if "No quotes" in text)
    assert "Do not spend the £7,000." in refusal
    assert "The earlier decision applies instead: cluster-2026-1, for £6,000." in refusal


async def _refused(world):
    original, _ = await start_spending(world)
    await refuse_ratification(world, original)
    return original


async def _rescinded(world):
    original, _ = await start_spending(world)
    await rescind(world, original)
    return original


async def _disputed(world):
    original = await closed(world, SEATS[:9])
    await signs(world, original)
    await objects(world, original, SEATS[1])
    return original


async def _rests_on_leaver(world):
    original = await closed(world, SEATS[:9])
    await signs(world, original)
    await resign(world)
    await appoint_from(world, OTHER)
    return original


@pytest.mark.parametrize("stop", [_refused, _rescinded, _disputed, _rests_on_leaver])
async def test_a_signatory_is_not_told_that_a_sum_comes_back_if_it_would_not(world, stop):
    original = await stop(world)
    replacement = await finish(world, await start(world, amount="7000", after=original), seats=SEATS[:3] + SEATS[4:])
    assert "brings back" not in await read_decline_form(world, replacement)
    await signs(world, replacement, signed=False, reason="No quotes")
    assert not (await world.brief(original)).status.allows_action


async def test_the_cost_of_a_confidential_decision_is_not_given_with_its_replacement(world):
    original, _ = await start_spending(world, confidential="A tender")
    form = await read_decline_form(world, await carry(world, 7000, after=original))
    assert "brings back what was decided before: cluster-2026-1." in form


async def test_a_rescission_is_true_before_and_after_a_meeting_refuses_to_ratify_it(world):
    original, inbox = await start_spending(world)
    motion = await rescind(world, original)
    meanwhile = "Do not spend the £6,000. The meeting on Thu 10 Dec is asked to ratify this. If it does not, spending needs a new vote."
    assert any(meanwhile in text for text in await inbox.texts(CHANNEL))
    await inbox.read_new()
    meeting = await refuse_ratification(world, motion)
    new = await inbox.read_new()
    assert sorted(to for to, _ in new) == EVERYONE
    assert all(text.startswith("Rescission not ratified") for _, text in new)
    assert "“Wound clinic at the hub” stays stopped." in (await inbox.texts(GP))[-1]
    assert plainly(describe_status((await world.brief(motion)).status, EN)) == "Not ratified."

    refusal = (await inbox.messages(LEAD))[-1]
    await finish_meeting(world, meeting)
    assert "This does not restore the decision that was rescinded." in await read_minutes(world, meeting)

    offered = {button["action_id"]: button["value"] for button in buttons(refusal.blocks)}
    assert offered["decision.again"] == original
    await start(world, amount="6000", after=original)
    assert not any("stays stopped" in text for text in await inbox.texts(GP))
    assert "decision.again" not in await inbox.actions(LEAD)


async def test_a_confidential_rescission_gives_no_sum_or_title_in_its_instruction(world):
    original, _ = await start_spending(world)
    motion = await rescind(world, original, confidential="A dispute with the supplier")
    assert "Do not act or spend on cluster-2026-1." in await read_in_slack(world, "matter-told", GP)
    await refuse_ratification(world, motion)
    assert "cluster-2026-1 stays stopped." in await read_in_slack(world, "not-ratified", GP)


async def test_what_was_already_committed_under_a_confidential_decision_stays_out_of_slack(world):
    await enters(world)
    original, _ = await start_spending(world, confidential="A tender")
    await rescind(world, original, confidential="A tender")
    await answer(world, original, "333")
    (row,) = await world.parcels("committed-request")
    message = OutboxMessage(team=TEAM, id="M1", body=world.body, **row)
    about, _ = await load_message_data(world.store, message)
    assert "£333" in render(message.kind, about, message.data, (EN,)).text
    assert "333" not in str(render_to_keep(message, about, (EN,)))
