"""A backup took the place of a newer record: the page says so, and an officer lets the body go on."""

from bot.rules.facts.record import Channel
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import open_decision
from tests.stories.steps import MESSAGES
from tests.support.operating.restoring import act, find_cluster, hold
from tests.support.stories.window import PICTURES


async def test_an_officer_lets_a_body_go_on_that_was_put_back_to_a_backup(demo, visit):
    PICTURES.mkdir(exist_ok=True)
    store, ref = demo.demo.bot.store, demo.demo.opened
    team = (await store.bodies())[0].team
    form = {"title": "Boiler", "text": "That we mend it.", "decision_class": "financial", "amount": "3000"}
    form |= {"body": await find_cluster(store, team), "channel": Channel.URGENT, "reason": "It failed."}
    await store.run(open_decision, OpenDecision(act=act("U0LEAD", team), can_ask=False, **form))
    await hold(store, missing=None)
    window = await visit("U0DENTAL")
    card = window.card(ref)
    await window.tap(card, "vote.for")
    await window.sees("Nothing was recorded.", "restored from a backup")
    await window.picture("restored-refused")
    await window.become("Carys Llewellyn")
    await window.go(MESSAGES)
    held = await window.sees("is paused")
    await window.picture("restored-asked")
    await window.tap(held, "record.accept")
    await window.fill(changed=("Boiler",), checked=("Yes, I have checked",))
    await window.send()
    await window.sees("can continue")
    await window.tap(await window.sees("Start this vote again?"), "restore.restart")
    await window.tap((await window.sees("Check this decision")), "restore.confirm")
    await window.confirm()
    await window.sees("no longer needs checking")
