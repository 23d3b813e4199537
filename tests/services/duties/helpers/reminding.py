from __future__ import annotations

from tests.support.services.world import PEOPLE

GP, LEADING = PEOPLE["gp"], PEOPLE["lead"]
