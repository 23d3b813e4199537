"""A request that is sent before its card is rendered again once the card is posted."""


async def test_posting_a_card_marks_the_requests_that_were_sent_first(either):
    world, store = either, either.store
    await world.opened()
    card, requests = None, set()
    while claimed := await store.claim(100, world.now, 60):
        for message in claimed:
            if message.kind == "card":
                card = message
                continue
            requests |= {message.key} if message.kind == "reminder" else set()
            await store.mark_sent(message, "D1", "1.0")
    assert requests

    await store.mark_sent(card, card.to, "2.0")
    marked = await store.claim(100, world.now, 60)
    assert {message.key for message in marked if message.redraw} == requests
