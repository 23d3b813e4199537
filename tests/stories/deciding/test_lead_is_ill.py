"""The cluster decides urgent spending while its Lead is in hospital: with her own deputy, or one that the members name."""

from datetime import timedelta

from bot.services.briefs.explanation import VerifyQuery, verify
from tests.stories.helpers.new_decision import find_decision, follow
from tests.support.outside.phone import Phone
from tests.support.simulated import list_dms
from tests.support.stories.console import Console
from tests.support.stories.forms import read_page, read_store, submit
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace, shown

LEAD, SECRETARY, SIGNATORY, DEPUTY, SECOND = "U0LEAD", "U0SECRETARY", "U0SIGNATORY", "U0ALTERNATE1", "U0ALTERNATE2"
MEMBERS = ["U0GP", "U0PHARMACY", "U0OPTOMETRY", "U0NURSING", "U0AHP", "U0THIRDSECTOR", "U0MENTALHEALTH", "U0MEDICINES"]
"""With the Lead's place, these eight are the nine of twelve that spending needs (3.2.4)."""
TITLE, REQUEST = "Replacement vaccine fridge", "Do you agree to this deputy?"
FRIDGE = {"title": TITLE, "text": "That we replace the fridge today.", "amount": "900"}


async def record_illness(demo):
    await demo.slack.command(SECRETARY, CHANNEL, f"/quorate away <@{LEAD}>")
    await submit(demo, SECRETARY, reason="In hospital")


async def fall_ill_with_a_deputy(demo):
    await demo.slack.command(LEAD, CHANNEL, "/quorate deputy")
    await submit(demo, LEAD, person=DEPUTY)
    await demo.answer(DEPUTY, "Will you be", "mandate.accept")
    await record_illness(demo)
    await demo.told(DEPUTY, "powers to start votes")


async def ask_members(demo, person):
    await demo.slack.command(SECRETARY, CHANNEL, "/quorate acting")
    listed = await demo.shown_privately(SECRETARY, "Cover for members")
    await demo.slack.press(SECRETARY, CHANNEL, listed["ts"], "deputy.propose")
    assert "once 7 members agree" in read_page(demo, SECRETARY)
    assert not (await submit(demo, SECRETARY, person=person)).errors


async def start_urgent_vote(demo, **more):
    await follow(demo, "home > decision.new > decision.urgent-vote" + (" > open.more" if more else ""), DEPUTY)
    assert not (await submit(demo, DEPUTY, **FRIDGE, hours="3", **more)).errors
    return await find_decision(demo, TITLE)


async def find_card(demo, vote, words=""):
    def find():
        return next(
            (card for card in demo.slack.messages(CHANNEL, LEAD) if vote.ref in shown(card) and words in shown(card)),
            None,
        )

    return await demo.until(find, f"a card that says {words!r}")


async def tap(demo, vote, action, *people):
    card = await find_card(demo, vote)
    for person in people:
        await demo.slack.press(person, CHANNEL, card["ts"], action)


async def close_and_sign(demo, vote):
    await demo.move(to=(vote.closes_at + timedelta(minutes=1)).isoformat())
    await demo.answer(SIGNATORY, TITLE, "signature.sign")
    await find_card(demo, vote, "Signed by")
    assert (await read_store(demo, lambda tx: verify(tx, VerifyQuery(act=tx.act)))).problems == ()


async def test_her_named_deputy_starts_the_vote_and_chairs_its_ratification(demo):
    await fall_ill_with_a_deputy(demo)
    await demo.slack.command(DEPUTY, CHANNEL, "/quorate urgent")
    assert "Start an urgent vote instead" in read_page(demo, DEPUTY)
    await demo.slack.close(DEPUTY)
    vote = await start_urgent_vote(demo)
    await find_card(demo, vote, "Proposed by Dr Ffion Morris (deputy for Carys Llewellyn)")
    await tap(demo, vote, "vote.for", DEPUTY, *MEMBERS)
    await close_and_sign(demo, vote)

    meeting = await read_store(demo, lambda tx: tx.meetings(vote.body, after=tx.now())[0])
    await demo.move(to=meeting.held_at.isoformat())
    chair = Console(demo.slack, DEPUTY, CHANNEL)
    await chair.start("Ffion", "gp", "pharmacy", "optometry", "nursing", "ahp", "medicines")
    await chair.open_business()
    await chair.go_to(TITLE)
    await chair.submit(ratification="Ratified without a count")
    await chair.close_meeting(confirmed="yes")
    await find_card(demo, vote, "Carried and final")


async def test_the_members_name_a_deputy_and_one_of_them_answers_on_the_web(tmp_path):
    async with open_prepared_workspace(tmp_path, with_email=True) as demo:
        await record_illness(demo)
        await demo.shown_privately(SECRETARY, "you can ask the members to name a deputy")
        await ask_members(demo, DEPUTY)
        for member in MEMBERS[:6]:
            await demo.answer(member, REQUEST, "deputy.agree")
        await demo.told(SECRETARY, "6 of the 7 needed")
        assert not list_dms(demo.slack, DEPUTY)
        phone = Phone(demo)
        await phone.sign_in()
        await phone.press("Respond")
        assert "The members have agreed" in (await phone.press("Agree")).text

        await demo.answer(DEPUTY, "More than half of the members agreed", "mandate.accept")
        told = await demo.told(LEAD, "More than half of the members agreed")
        assert {"away.back", "mandate.end"} <= set(demo.slack.actions(told))
        await demo.told(SECRETARY, "Dr Ffion Morris will deputise.")
        vote = await start_urgent_vote(demo)
        await tap(demo, vote, "vote.for", DEPUTY, *MEMBERS)
        await close_and_sign(demo, vote)


async def test_a_deputy_who_is_ruled_out_is_replaced_in_the_same_vote(demo):
    await fall_ill_with_a_deputy(demo)
    vote = await start_urgent_vote(demo)
    await tap(demo, vote, "conflict.declare", DEPUTY)
    await submit(demo, DEPUTY, kind="financial", nature="My brother sells fridges.")
    await demo.answer(SECRETARY, "My brother sells fridges.", "conflict.rule.withdraw")
    await tap(demo, vote, "vote.for", DEPUTY, *MEMBERS)
    await find_card(demo, vote, "8 of 12 have voted")

    await demo.slack.command(SECRETARY, CHANNEL, "/quorate acting")
    listed = await demo.shown_privately(SECRETARY, "Cover for members")
    await demo.slack.press(SECRETARY, CHANNEL, listed["ts"], "cover.end")
    cover = await read_store(demo, lambda tx: next(m.id for m in tx.mandates(vote.body) if m.begins_at))
    await submit(demo, SECRETARY, cover=cover, reason="Has an interest")
    await ask_members(demo, SECOND)
    for member in MEMBERS[:7]:
        await demo.answer(member, REQUEST, "deputy.agree")
    await demo.answer(SECOND, "Can you deputise", "mandate.accept")
    await tap(demo, vote, "vote.for", SECOND)
    await close_and_sign(demo, vote)


async def test_a_confidential_vote_outlasts_her_return(demo):
    await fall_ill_with_a_deputy(demo)
    vote = await start_urgent_vote(demo, confidential="Commercial")
    assert vote.confidential == "Commercial"
    await demo.answer_in_confidence(DEPUTY, TITLE, "vote.for")
    await demo.slack.close(DEPUTY)
    await demo.answer(LEAD, "recorded that you’re away", "away.back")
    await demo.told(DEPUTY, "You’re no longer deputising")
    assert TITLE not in str(list_dms(demo.slack, DEPUTY)) + str(demo.slack.messages(CHANNEL, DEPUTY))
    await demo.slack.command(DEPUTY, CHANNEL, "/quorate open")
    assert "Deputising doesn’t include this" in read_page(demo, DEPUTY)
    for member in MEMBERS:
        await demo.answer_in_confidence(member, TITLE, "vote.for")
    await demo.move(to=(vote.closes_at + timedelta(minutes=1)).isoformat())
    await demo.answer_in_confidence(SIGNATORY, TITLE, "signature.sign")
    assert (await read_store(demo, lambda tx: tx.signature(vote.id))).signed


async def test_her_deputy_hears_that_spending_is_signed_and_everyone_is_told_when_it_is_rescinded(demo):
    await fall_ill_with_a_deputy(demo)
    absent, holder = MEMBERS[-1], MEMBERS[0]
    await follow(demo, "home > decision.new > decision.urgent-vote", DEPUTY)
    assert not (await submit(demo, DEPUTY, **{**FRIDGE, "amount": "6000"}, hours="3")).errors
    vote = await find_decision(demo, TITLE)
    name = await read_store(demo, lambda tx: tx.person(absent).name)
    await demo.answer(absent, TITLE, "away.open")
    await demo.ask_proxy(absent, holder, "free")
    await demo.answer(holder, "proxy", "proxy.accept")
    await demo.answer(holder, f"Proxy vote for {name}", "proxyvote.for")
    await tap(demo, vote, "vote.for", DEPUTY, *MEMBERS[:-1])
    await close_and_sign(demo, vote)
    assert "Spending can start" in shown(await demo.told(DEPUTY, "signed"))

    await demo.slack.command(DEPUTY, CHANNEL, f"/quorate explain {vote.ref}")
    await demo.slack.press_view(DEPUTY, "decision.rescind")
    assert not (await submit(demo, DEPUTY)).errors
    rescission = await find_decision(demo, f"Rescind: {TITLE}")
    await tap(demo, rescission, "vote.for", DEPUTY, *MEMBERS)
    members = await read_store(demo, lambda tx: list(tx.holders(vote.body).values()))
    readers = (*members, DEPUTY, SECRETARY, SIGNATORY)
    earlier = {reader: {message["ts"] for message in list_dms(demo.slack, reader)} for reader in readers}
    await demo.move(to=(rescission.closes_at + timedelta(minutes=1)).isoformat())
    assert len(set(readers)) == 15
    for reader in readers:
        stop = await demo.told(reader, "Stop: decision rescinded: Replacement vaccine fridge, £6,000")
        assert stop["ts"] not in earlier[reader]
    assert "Do not spend." in shown(await demo.said("Stop: decision rescinded: Replacement vaccine fridge, £6,000"))

    meeting = await read_store(demo, lambda tx: tx.meetings(vote.body, after=tx.now())[0])
    await demo.move(to=meeting.held_at.isoformat())
    chair = Console(demo.slack, DEPUTY, CHANNEL)
    await chair.start("Ffion", "gp", "pharmacy", "optometry", "nursing", "ahp", "medicines")
    await chair.open_business()
    await chair.go_to("Rescind")
    assert "The rescinded decision stays stopped" in str(chair.field("ratification"))
