"""Someone who rules on an interest is asked by email to lift its bar, and answers on the web page."""

import re
from dataclasses import replace

from bot.rules.facts.record import Ruling
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.corrections.confirming import fingerprint, get_preview
from bot.services.corrections.drafts import DraftChange, SaveCorrections, draft_change, list_drafts, save_corrections
from bot.services.matters.interests import list_ruled_out
from bot.services.meetings.chairing import Begin, begin
from storage.facts import PersonKind
from tests.support.outside.pages import act_of, demo, run, sign_in_as
from tests.support.outside.post_room import open_post_room, text_of
from tests.support.services.conflicts.lifting import INTEREST, defer_and_close, erase, rule_out, sit
from tests.support.services.corrections.correcting import LEAD, correct
from tests.support.services.meetings.proxy_world import GP
from tests.support.services.secrecy.months import accepted
from tests.support.stories.console import Console
from tests.support.stories.forms import read_store
from tests.support.stories.workspace import CHANNEL

__all__ = ["demo"]


async def test_the_email_asks_the_ruler_without_naming_the_member_or_the_interest(tmp_path):
    async with open_post_room(tmp_path) as room:
        world = room.world
        meeting, item, _ = await sit(world)
        await rule_out(world, item, GP)
        await defer_and_close(world, meeting, item)
        await room.move_outside(LEAD)
        await room.deliver(hours=1)
        assert await correct(world, meeting, erase(item, GP))
        (email,) = map(text_of, await room.deliver(hours=1))
    assert "Confirm corrections" in email
    assert "/message/" in email
    assert not any(private in email for private in (GP, INTEREST["nature"]))


async def test_the_ruler_confirms_on_the_page(demo):
    async def do(service, command, person, **form):
        return accepted(await demo.demo.bot.store.run(service, command(act=act_of(demo, person), **form)))

    await demo.slack.command("U0SECRETARY", CHANNEL, "/quorate agenda")
    await demo.until(lambda: demo.slack.view("U0SECRETARY"), "the agenda")
    await Console(demo.slack, "U0SECRETARY", CHANNEL).fill_in("agenda.add", title="Physio")
    meeting = await read_store(demo, lambda tx: tx.meetings_at_hand(tx.body_by_key("cluster").id)[0])
    item = await read_store(demo, lambda tx: next(row for row in tx.items(meeting.id) if row.title == "Physio"))
    await demo.advance(meeting.held_at - demo.demo.clock.now())
    await do(begin, Begin, "U0LEAD", meeting=meeting.id)
    declared = await do(declare_on_item, DeclareOnItem, "U0GP", item=item.id, **INTEREST)
    await do(rule_on_item, RuleOnItem, "U0LEAD", conflict=declared.conflict, ruling=Ruling.WITHDRAW)
    phone = await sign_in_as(demo, "U0LEAD")
    await run(demo, lambda tx: tx.put_person(replace(tx.person("U0LEAD"), kind=PersonKind.OUTSIDE)))
    await do(draft_change, DraftChange, "U0SECRETARY", meeting=meeting.id, change=erase(item.id, "U0GP"))
    drafts = await read_store(demo, lambda tx: list_drafts(tx, meeting.id, "U0SECRETARY"))
    form = {"meeting": meeting.id, "reason": "A slip.", "shown": fingerprint(drafts, get_preview(drafts))}
    assert (await do(save_corrections, SaveCorrections, "U0SECRETARY", **form)).is_waiting
    email = await demo.emailed("u0lead@example.org", "Confirm corrections")
    await phone.open(re.search(r"message/\w+", text_of(email))[0])
    assert "you rule on this interest" in phone.page.text
    await phone.press("Confirm corrections")
    assert not await read_store(demo, lambda tx: list_ruled_out(tx, item.matter))
