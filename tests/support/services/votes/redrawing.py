from datetime import timedelta

MINUTE = timedelta(minutes=1)


async def delivered(world, kind, but=()):
    """Every message of this kind that is owed has come, except to these people."""
    later = world.now + timedelta(days=30)
    sent = []
    while messages := await world.store.claim(100, later, 60):
        for number, one in enumerate(messages):
            if one.kind != kind or one.to in but:
                await world.store.dead_letter(one, "left out")
            else:
                await world.store.mark_sent(one, f"D{one.to}", f"{len(sent)}.{number}")
                sent.append(one.key)
        later += 2 * MINUTE
    return sent


async def redrawn(world):
    """Who gets anew what they got before."""
    later = world.now + timedelta(days=60)
    again = []
    while messages := await world.store.claim(100, later, 60):
        again += [(one.kind, one.to) for one in messages if one.sent_ts]
        for one in messages:
            await world.store.mark_sent(one, one.sent_channel or "D", one.sent_ts or "9")
        later += 2 * MINUTE
    return sorted(again)
