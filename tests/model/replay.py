"""Print, replay and shrink a failing sequence."""

import json
from dataclasses import dataclass

from tests.model.comparing import DisagreementError, check_money, compare
from tests.model.life import Life


@dataclass
class Failure:
    committee: str
    steps: list[list]
    topic: str
    message: str

    def __str__(self) -> str:
        lines = (json.dumps(step) for step in (["committee", self.committee], *self.steps))
        return "\n".join((*lines, *(f"# {line}" for line in self.message.splitlines())))


def get_topic(error: Exception) -> str:
    return error.topic if isinstance(error, DisagreementError) else repr(error)


def parse(text: str) -> tuple[str, list[list]]:
    """Read the committee and the steps of a printed failure."""
    (_, committee), *steps = (json.loads(line) for line in text.splitlines() if line.lstrip().startswith("["))
    return committee, steps


def replay(committee: str, steps: list[list]) -> Life:
    """Take the steps and compare after each. Raises if a step is not covered, or if Quorate and the model differ."""
    life = Life(committee)
    for name, *arguments in steps:
        assert getattr(life, name)(*arguments), f"This step is not covered: {name} {arguments}"
        compare(life)
    check_money(life)
    return life


def _find_failure(committee: str, steps: list[list]) -> Failure | None:
    life = Life(committee)
    try:
        for name, *arguments in steps:
            getattr(life, name)(*arguments)
        compare(life)
        check_money(life)
    except Exception as error:  # noqa: BLE001  a crash in a service is a failure like any other
        return Failure(committee, life.steps, get_topic(error), str(error))
    return None


def shrink(failure: Failure) -> Failure:
    """Remove ever shorter runs of steps for as long as the sequence still fails in the same way."""
    for size in (16, 8, 4, 2, 1, 1):
        start = len(failure.steps) - size
        while start >= 0:
            smaller = _find_failure(failure.committee, failure.steps[:start] + failure.steps[start + size :])
            if smaller and smaller.topic == failure.topic:
                failure = smaller
            start = min(start, len(failure.steps)) - size
    return failure
