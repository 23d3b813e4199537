"""What members read about a ratification or a vote, before and after the record is corrected."""

from dataclasses import replace

from bot.services.decisions.signature import Sign, sign
from bot.text import plainly, words
from bot.views.corrections.wording import describe_effects
from bot.views.votes.explanation import render_sections
from storage.facts.record_corrections import HowDecided, ResultChange
from tests.services.corrections.helpers.posted_messages import THREE, hold_ratification
from tests.support.services.corrections.correcting import LEAD, confirm, correct, draft, hold_meeting, never_there
from tests.support.services.corrections.correcting import read as read_correcting
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import look
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import CHANNEL, PEOPLE, SIGNATORY
from tests.support.views.reading import read

GP, DENTAL = PEOPLE["gp"], PEOPLE["dental"]


async def test_the_agenda_and_receipts_follow_a_ratification_that_a_correction_reverses(world):
    meeting, decision = await hold_ratification(world, against=THREE, voted=True)
    inbox = Inbox(world, "agenda", "write-up-receipt")
    assert "– ratified" in (await inbox.texts(CHANNEL))[0]
    assert "voting against. The decision was ratified." in (await inbox.texts(GP))[-1]

    assert await correct(world, meeting, never_there("dental"))
    accepted(await confirm(world, meeting))

    assert "– not ratified" in (await inbox.texts(CHANNEL))[0]
    assert "voting against. The decision was not ratified." in (await inbox.texts(GP))[-1]
    assert "no longer count you in any vote" in (await inbox.texts(DENTAL))[-1]
    brief = await world.brief(decision, LEAD)
    explanation = "\n".join(read(render_sections(brief, brief.outcome, words())))
    assert "11 of 12 members were present. 8 for, 3 against (9 needed)." in explanation


async def test_the_agenda_follows_the_signature_of_what_was_ratified(world):
    _, decision = await hold_ratification(world)
    inbox = Inbox(world, "agenda")
    assert "– ratified, awaiting signature\n" in (await inbox.texts(CHANNEL))[0]
    for signed, status in ((False, "ratified, signature declined"), (True, "ratified")):
        accepted(await world.do(sign, Sign, SIGNATORY, decision=decision, signed=signed, reason="The cost."))
        assert f"– {status}\n" in (await inbox.texts(CHANNEL))[0]


async def test_a_notice_to_stop_gives_the_result_once_the_refusal_is_corrected(world):
    meeting, decision = await hold_ratification(world, ratified=False)
    inbox = Inbox(world, "not-ratified")
    assert "Stop: not ratified" in (await inbox.texts(GP))[0]

    assert await correct(world, meeting, ResultChange(decision=decision, how=HowDecided.AGREED))
    accepted(await confirm(world, meeting))

    for reader in (CHANNEL, GP):
        (text,) = await inbox.texts(reader)
        assert "Ratified on" in text
        assert "not ratified" not in text


async def test_a_preview_counts_other_decisions_apart_from_those_whose_result_changes(world):
    meeting, _ = await hold_meeting(world)
    accepted(await draft(world, meeting, never_there("dental")))
    correcting = await read_correcting(world, meeting)
    brief, drafts = replace(await look(world, meeting), correcting=correcting), correcting.drafts
    (changed,) = drafts.preview.effects
    same = replace(changed, changes_result=False)

    def describe(*effects):
        shown = replace(drafts, preview=replace(drafts.preview, effects=effects))
        return plainly(describe_effects(brief, shown, words())[-1][-1])

    assert describe(changed, same) == "The figures change for 1 other decision, with the same result."
    assert describe(same) == "The figures change for 1 decision, with the same result."
