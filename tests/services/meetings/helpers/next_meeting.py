async def drawn(world, decision):
    """How often the result was asked for."""
    (result,) = [one for one in await world.parcels("result") if one["decision"] == decision]
    return result["version"]
