import pytest

from tests.support.services.world import (
    ATTENDING,
    COLLEAGUE,
    GUEST,
    PEOPLE,
    SECRETARY,
    SIGNATORY,
    STRANGER,
)

EVERYBODY = (*PEOPLE.values(), *ATTENDING.values(), SIGNATORY, SECRETARY, COLLEAGUE, GUEST, STRANGER, "U123")


class Probed(Exception):  # noqa: N818  it carries an answer out of an act that is then undone
    def __init__(self, answer):
        self.answer = answer


async def probe(world, service, command):
    """What the act would answer, undone at once."""
    answers = []

    def undone(tx, asked):
        if not answers:  # The store runs work a second time if it raises.
            answers.append(service(tx, asked))
        raise Probed(answers[0])

    with pytest.raises(Probed) as probed:
        await world.store.run(undone, command)
    return probed.value.answer
