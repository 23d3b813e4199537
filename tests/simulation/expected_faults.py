"""Known faults that the explorer reports without failing. Remove each entry when its fault is fixed."""

import re

from tests.simulation.checked_steps import Fault

EXPECTED: dict[str, str] = {}
"""A pattern for the start of each fault's summary and detail, by the finding that describes it."""


def find_expected(fault: Fault) -> str | None:
    text = f"{fault.summary} {fault.detail}"
    return next((finding for finding, pattern in EXPECTED.items() if re.match(pattern, text)), None)
