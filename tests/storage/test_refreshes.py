"""A card that is to be drawn anew is sent once, however many ask for it, and says what holds then."""

import asyncio

from tests.storage.posting import claim, drain, post, posting
from tests.support.storage.acting import Cast, Do, act, cast

__all__ = ["posting"]


async def test_many_votes_share_one_refresh(posting, url):
    await asyncio.gather(*[posting.run(cast, Cast(act=act(f"U{n}"), seat=f"m{n}")) for n in range(20)])
    messages = await claim(posting)
    cards = [message for message in messages if message.kind == "card"]
    assert len(cards) == 1
    assert cards[0].version <= 19  # acts that share a commit share a request
    assert len([message for message in messages if message.kind == "receipt"]) == 20


async def test_a_refresh_asked_for_while_it_is_sent_is_sent_again(posting):
    await post(posting, "card", share=True)
    (message,) = await claim(posting)
    await post(posting, "card", share=True, data={"now": "newer"})
    assert await posting.mark_sent(message, "C1", "1.5")
    (again,) = await claim(posting)
    assert (again.sent_channel, again.sent_ts, again.version, again.data) == ("C1", "1.5", 1, {"now": "newer"})
    assert await posting.mark_sent(again, "C1", "1.5")
    assert await claim(posting, later=1000) == []


async def test_a_card_that_moves_to_another_channel_while_it_is_sent_is_a_new_message_there(posting):
    await post(posting, "card", to="C1", share=True)
    (message,) = await claim(posting)
    await post(posting, "card", to="C2", share=True)
    assert await posting.mark_sent(message, "C1", "1.5")
    (again,) = await claim(posting)
    assert (again.to, again.sent_channel, again.sent_ts) == ("C2", "", "")


async def test_what_could_not_be_sent_is_owed_still_if_it_was_asked_for_again_meanwhile(posting):
    await post(posting, "card", share=True)
    (message,) = await claim(posting)
    await post(posting, "card", share=True, data={"now": "newer"})
    assert await posting.dead_letter(message, "is_archived")
    (again,) = await claim(posting)
    assert again.data == {"now": "newer"}
    assert await posting.dead_letter(again, "is_archived")
    assert await claim(posting, later=1000) == []


async def test_a_card_refreshed_without_end_does_not_keep_others_waiting(posting):
    await post(posting, "card", share=True)
    await post(posting, "result")
    seen = []
    for _ in range(3):
        (message,) = await claim(posting)
        seen.append(message.key)
        await posting.mark_sent(message, "C1", "1.0")
        await post(posting, "card", share=True)
    assert seen == ["card", "result", "card"]


async def test_the_same_key_again_is_nothing_new(posting):
    await post(posting, "k", data={"say": "first"})
    await post(posting, "k", data={"say": "second"})
    (message,) = await claim(posting)
    assert message.data == {"say": "first"}
    await posting.mark_sent(message, "C1", "1.0")
    await post(posting, "k")
    assert await claim(posting) == []


async def test_an_edit_that_is_already_queued_is_only_written_again_if_it_differs(posting):
    async def refresh(**changes):
        await post(posting, "card", share=True, **changes)
        return await posting.read(lambda tx, _: tx.message("card"), Do(act=act()))

    await refresh()
    await drain(posting)
    assert [(await refresh()).version for _ in range(2)] == [1, 1]
    assert (await refresh(data={"now": "newer"})).data == {"now": "newer"}
    assert (await refresh(data={"now": "newer"}, to="C2")).to == "C2"


async def test_the_same_refresh_during_an_edit_is_sent_again(posting):
    await post(posting, "card", share=True)
    for _ in range(3):
        (message,) = await claim(posting)
        await post(posting, "card", share=True)
        assert await posting.mark_sent(message, "C1", "1.5")
