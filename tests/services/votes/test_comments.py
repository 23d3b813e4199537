"""Who may comment on a vote, and who may read the comment. In the cluster, clause 3.2.7 governs interests."""

from bot.rules.facts.record import Ruling
from bot.services.decisions.confidentiality import Disclose, disclose
from bot.services.votes.statements import AddComment, Commented, add_comment
from bot.text import words
from bot.views.decisions.card import offer_comment, render_form
from bot.views.emails import write_text
from tests.services.proof.helpers.erasing import erased, everything
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.inbox import Inbox
from tests.support.services.world import ATTENDING, PEOPLE, SECRETARY, refused

WORDS = "Mrs Probert can’t get there by bus."
GP, DENTAL, LEAD = PEOPLE["gp"], PEOPLE["dental"], PEOPLE["lead"]


async def comment(world, decision, by=DENTAL, text=WORDS, **more):
    return await world.do(add_comment, AddComment, by, decision=decision, words=text, **more)


async def read_comments(world, decision, reader=None):
    return [entry.words for entry in (await world.brief(decision, reader)).comments]


async def list_recipients(world):
    return {message["to"] for message in await world.parcels("comment")}


async def test_a_comment_goes_to_the_channel_and_the_proposer_and_is_neither_vote_nor_presence(either):
    world = either
    decision = await world.opened()
    assert isinstance(await comment(world, decision), Commented)
    brief = await world.brief(decision)
    assert await list_recipients(world) == {brief.body.channel, LEAD}
    assert (brief.votes_received, brief.outlook.present, brief.statements) == (0, 0, ())
    assert await read_comments(world, decision) == [WORDS]


async def test_a_comment_has_between_1_and_1000_characters(world):
    decision = await world.opened()
    for text in ("a", "a" * 999, "a" * 1000):
        assert isinstance(await comment(world, decision, text=text), Commented)
    for text in (" ", "a" * 1001):
        assert "words" in (await comment(world, decision, text=text)).errors


async def test_only_members_comment_and_only_until_the_close(world):
    decision = await world.opened()
    refused(await comment(world, decision, by=ATTENDING["finance"]), "not-entitled")
    await world.close(decision)
    refused(await comment(world, decision), "decision-closed")


async def test_a_member_who_must_withdraw_may_not_comment(world):
    decision = await world.opened()
    await rule(world, await declare(world, decision, "dental"), Ruling.WITHDRAW)
    refused(await comment(world, decision), "ruled-to-leave", "3.2.7")
    assert offer_comment(await world.brief(decision, DENTAL), words()) == []


async def test_a_member_who_may_only_speak_comments_with_their_interest_shown(world):
    decision = await world.opened()
    await rule(world, await declare(world, decision, "dental"), Ruling.SPEAK)
    assert offer_comment(await world.brief(decision, DENTAL), words())
    await comment(world, decision)
    (text,) = await Inbox(world, "comment").texts((await world.brief(decision)).body.channel)
    assert "(conflict of interest)" in text


async def test_a_confidential_comment_reaches_only_those_entitled(world):
    decision, inbox = await world.opened(confidential="Staffing"), Inbox(world, "comment")
    await rule(world, await declare(world, decision, "gp"), Ruling.WITHDRAW)
    assert "Only those who may read" in str(render_form(await world.brief(decision, DENTAL), words()))
    await comment(world, decision)

    assert await list_recipients(world) == set(PEOPLE.values()) - {GP, DENTAL}
    (message,) = await inbox.messages(LEAD)
    assert WORDS in str(message.blocks)
    assert WORDS not in message.text
    data = (await world.parcels("comment"))[0]["data"]
    assert WORDS not in write_text("comment", await world.brief(decision, LEAD), data, words())
    assert await read_comments(world, decision, SECRETARY) == [WORDS]
    for reader in (None, GP, ATTENDING["finance"]):
        assert await read_comments(world, decision, reader) == []


async def test_a_confidential_comment_stays_so_when_the_vote_is_made_public(world):
    decision = await world.opened(confidential="Staffing")
    await comment(world, decision)
    await world.do(disclose, Disclose, LEAD, decision=decision)
    await comment(world, decision, text="From a form that was already open.", is_confidential=True)

    assert await list_recipients(world) <= set(PEOPLE.values())
    assert len(await read_comments(world, decision, GP)) == 2
    for reader in (None, ATTENDING["finance"]):
        assert await read_comments(world, decision, reader) == []


async def test_erased_words_leave_the_record_and_the_thread(world):
    decision, inbox = await world.opened(), Inbox(world, "comment")
    await comment(world, decision)
    channel = (await world.brief(decision)).body.channel
    assert "Probert" in (await inbox.texts(channel))[0]
    await erased(world, words="Mrs Probert")
    assert "Probert" not in (await inbox.texts(channel))[0]
    assert "Probert" not in str(await everything(world))
