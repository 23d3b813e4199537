from bot.services.briefs.register import BriefQuery, brief


async def read(world, decision, reader):
    query = BriefQuery(act=world.act(reader, ""), decision=decision, reader=reader, names=True)
    return await world.store.run(brief, query)
