"""Acts on interests, for the permission table test."""

from bot.rules.terms.interests import Confirms
from bot.services.interests.confirmations import ConfirmYearly, confirm_yearly
from bot.services.interests.declarations import ChangeInterest, DeclareInterest, change_interest, declare_interest
from tests.support.services.world import ATTENDING, PEOPLE, SECRETARY, SIGNATORY

INVOLVED = {*PEOPLE.values(), *ATTENDING.values(), SIGNATORY, SECRETARY}
ALLOWED = {
    "interest": INVOLVED,
    "interest-change": {PEOPLE["gp"]},
    "membership-confirmation": set(PEOPLE.values()),
}
"""Who may perform each act. These acts concern the body, so a decision's state makes no difference."""


async def acts(world):
    """Declare an interest for the GP to change, and return each act's service, command and fields."""
    fields = {"kind": "personal", "nature": "Kin"}
    declared = await world.do(declare_interest, DeclareInterest, PEOPLE["gp"], body=world.body, **fields)
    membership = {"body": world.body, "confirms": Confirms.MEMBERSHIP}
    return {
        "interest": (declare_interest, DeclareInterest, {"body": world.body, **fields}),
        "interest-change": (change_interest, ChangeInterest, {"interest": declared.interest, **fields}),
        "membership-confirmation": (confirm_yearly, ConfirmYearly, membership),
    }
