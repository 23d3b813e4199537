"""What Slack shows on a locked phone, or over a shared screen, is a message's top-level text: no choice stands there."""

import pytest

from bot.rules.facts.record import Choice
from bot.services.briefs.decision import RecordingBrief
from bot.text import words
from bot.views.messages import RENDER, render
from tests.support.views import briefs as b
from tests.support.views.every import data

OPENLY = {"casting-given"}
"""What everybody in the channel is told."""


def with_choices(choice: str, state: str):
    """A decision of which the reader knows one choice from many places: their vote, proxies given and carried."""
    made = b.opened if state == "open" else b.closed
    given = [
        b.proxy(id=ident, state=b.OfferState.ACCEPTED, instruction=Choice(choice)) for ident in ("P000000001", "P2")
    ]
    return made(
        reader=b.reader(),
        proxies=tuple(given),
        chosen={"P2": (Choice(choice), "7Q3F-2K")},
        recording=RecordingBrief(votes=(b.recorded(evidence=f"She said: {choice}"),)),
    )


@pytest.mark.parametrize("state", ["open", "closed"])
@pytest.mark.parametrize("kind", sorted(RENDER.keys() - OPENLY))
def test_no_notification_tells_a_choice(kind, state):
    told = set()
    for choice in ("for", "against", "abstain"):
        said = data("A matter").get(kind, {})
        said |= {name: choice for name in ("choice", "instruction", "replaced") if name in said}
        message = render(kind, with_choices(choice, state), said, (words(),))
        told.add(message and message.text)
    assert len(told) == 1, told
