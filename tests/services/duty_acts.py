"""Acts on duties, for the permission table test."""

from bot.services.duties.marking_done import SayDutyDone, TakeBackDuty, say_duty_done, take_back_duty
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY

PLAN, REVIEW = "spending-plan:2027-03-31", "terms-review:2027-02-10"
ALLOWED = {
    "duty-done": {PEOPLE["lead"], SECRETARY, COLLEAGUE},
    "duty-undone": {PEOPLE["lead"], SECRETARY},
}
"""Who may perform each act, whatever a decision's state. The colleague is the parent committee's secretary."""


async def acts(world):
    """Mark a duty as done so that it can be undone, and return each act's service, command and fields."""
    await above(world)
    response = await world.do(say_duty_done, SayDutyDone, SECRETARY, body=world.body, duty=PLAN)
    return {
        "duty-done": (say_duty_done, SayDutyDone, {"body": world.body, "duty": REVIEW}),
        "duty-undone": (take_back_duty, TakeBackDuty, {"done": response.done}),
    }


async def above(world):
    """Adopt the cluster's parent committee, which reviews the cluster's terms."""
    people = {"seats": {}, "attendees": {}, "officers": {"secretariat": (COLLEAGUE,)}, "meetings": ()}
    return await world.adopt(key="pcpg", name="Planning Group", channel="C0PCPG", **people)
