from __future__ import annotations

from tests.services.world import PEOPLE

GP, LEADING = PEOPLE["gp"], PEOPLE["lead"]
