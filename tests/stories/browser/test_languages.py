"""Welsh on the page: a card in both languages, a form, a receipt, one's own page and a result, as members see them."""

from datetime import datetime, timedelta

from tests.stories.steps import MESSAGES
from tests.support.stories.text_window import expect
from tests.support.stories.window import PICTURES


async def test_a_member_reads_and_votes_in_welsh_in_a_channel_that_reads_both(demo, visit):
    PICTURES.mkdir(exist_ok=True)
    window = await visit("U0LEAD")
    await window.type("/quorate language")
    await expect(window.dialog).to_contain_text("channel is in English")
    await window.picture("languages-choice")
    await window.tap(window.dialog, "channel.language.both")
    await expect(window.dialog).to_contain_text("Welsh and English")
    await window.close()
    card = await window.sees("Pleidleisiwch erbyn", "Vote by")
    await window.picture("languages-card", card)
    await window.become("Siân Maddocks")
    await window.type("/quorate language cymraeg")
    await window.tap(card, "vote.for")
    await window.go(MESSAGES)
    await window.sees("Rydych wedi pleidleisio O blaid.")
    await window.picture("languages-receipt")
    await window.go("Home")
    await expect(window.home).to_contain_text("I’w wneud")
    await window.picture("languages-home")
    await window.go("cluster")
    await window.tap(card, "conflict.declare")
    await expect(window.dialog).to_contain_text("Math o fuddiant")
    await window.picture("languages-form")
    await expect(window.dialog).to_contain_text("Canslo")
    await window.close()
    moments = await demo.moments()
    await demo.move(moment=next(one for one in moments if one.endswith(":close")))
    result = await window.sees("5 o blaid, 1 yn erbyn", "5 for, 1 against")
    await window.picture("languages-result", result)


async def test_a_proposal_in_both_languages_is_read_by_each_member_in_their_own(demo, visit):
    window = await visit("U0LEAD")
    await window.type("/quorate language")
    await window.tap(window.dialog, "channel.language.both")
    await expect(window.dialog).to_contain_text("Welsh and English")
    await window.close()
    day = (datetime.fromisoformat((await demo.move(seconds=1))["now"]) + timedelta(days=3)).date().isoformat()
    await window.type("/quorate open")
    await window.fill(title="A second clinic", text="That we open a second clinic.")
    await window.tap(window.dialog, "open.more")
    await window.fill(title_cy="Ail glinig", text_cy="Ein bod yn agor ail glinig.")
    await window.fill(date=day, time="17:00")
    await window.picture("languages-open-form")
    await window.send()
    await window.sees("Vote started.")
    card = await window.sees("Ail glinig", "Ein bod yn agor ail glinig.", "A second clinic", "That we open a second")
    await window.picture("languages-both-card", card)
    await window.become("Siân Maddocks")
    await window.type("/quorate language cymraeg")
    await window.tap(card, "decision.needed")
    await expect(window.dialog).to_contain_text("Ein bod yn agor ail glinig.")
    await expect(window.dialog).not_to_contain_text("second clinic")
    await window.close()
    await window.tap(card, "vote.for")
    await window.go(MESSAGES)
    await window.sees("Ail glinig")
    await window.type("/quorate decisions")
    await window.sees("Ail glinig")
