"""The Chair checks a chair's action, and corrects it."""

from tests.stories.acts import OPEN, Step, play

LEAD = "Carys Llewellyn"
LOCUM = {"title": "Locum cover", "text": "That we hire a locum.", "amount": "24000", "reason": "The GP is ill."}


async def test_a_chairs_action_is_checked_and_corrected(demo, visit):
    steps = (
        Step(who=LEAD, types="/quorate urgent", fills=LOCUM, keeps=True, shows=("without a vote?", "£24,000")),
        Step(who=LEAD, at=OPEN, sends=True, sees=("Members have been told",)),
        Step(who=LEAD, on=("Locum cover",), taps="decision.explain", keeps=True),
        Step(who=LEAD, at=OPEN, taps="decision.correct-action", keeps=True, shows=("You decide now",)),
        Step(who=LEAD, at=OPEN, fills={"amount": "2400"}, keeps=True, shows=("What was wrong?",)),
        Step(who=LEAD, at=OPEN, fills={"withdrawal_reason": "An extra 0."}, sees=("Withdrawn unsigned",)),
    )
    await play(await visit(), steps)
