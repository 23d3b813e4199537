from bot.services.corrections.drafts import DraftWording, draft_wording
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY

MINIBUS = {"title": "Lease of the Aberaeron minibus", "text": "That we renew the lease of the Aberaeron minibus."}


async def reword(world, motion, **form):
    return accepted(
        await world.do(draft_wording, DraftWording, SECRETARY, decision=motion, decision_class="ordinary", **form)
    )
