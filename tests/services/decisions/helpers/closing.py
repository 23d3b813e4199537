from datetime import timedelta

from tests.support.services.world import DEADLINE

A_DAY_BEFORE = DEADLINE - timedelta(days=1)
