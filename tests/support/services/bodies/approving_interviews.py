from bot.services.setup.activation import AnswerDraft, Approval, answer_draft, stamp_of
from bot.terms.interview.terms import build_cases, list_checks
from storage.facts import Draft
from tests.support.interview.secretary import EN
from tests.support.services.bodies.interviewed import hall
from tests.support.services.world import PEOPLE

CHAIR, VICE_CHAIR, TREASURER = PEOPLE["lead"], PEOPLE["gp"], PEOPLE["dental"]
SEATS = {"chair": CHAIR, "vice-chair": VICE_CHAIR, "treasurer": TREASURER}


async def agree(world, draft, interview=None):
    interview = interview or hall()
    answers = {check.key: "yes" if check.outcome else "no" for check in list_checks(interview, EN)}
    stamp = stamp_of(await world.look(lambda tx: tx.get(Draft, draft)))
    return Approval(stamp=stamp, answers=answers, cases=build_cases(interview, EN))


def activate(world, draft, approval, by=CHAIR):
    return world.do(answer_draft, AnswerDraft, by, draft=draft, activate=True, approval=approval)
