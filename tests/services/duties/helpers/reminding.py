from tests.support.services.world import PEOPLE

GP, LEADING = PEOPLE["gp"], PEOPLE["lead"]
