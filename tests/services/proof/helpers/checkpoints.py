from bot.services.results.checkpoints import latest_checkpoint


async def latest(world):
    return await world.look(lambda tx: latest_checkpoint(tx, world.body))


async def log(world):
    return await world.look(lambda tx: tuple(tx.audit(world.body)))
