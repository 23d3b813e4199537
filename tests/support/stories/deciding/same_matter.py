QUESTION = "Is this the same matter?"


async def answer(room, who, label):
    (field,) = [block["block_id"] for block in room.slack.view(f"U0{who}")["blocks"] if QUESTION in str(block)]
    return await room.sends(who, **{field: room.choice(who, label)})
