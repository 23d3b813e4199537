"""Answer whether a rule that Quorate can't check is met."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.handlers.core.answers import respond_to_form
from bot.services.common.refusals import refuse_unknown
from bot.services.decisions.rule_answers import AnswerRules, answer_rules
from bot.services.read_models.register import BriefQuery, brief
from bot.services.record.unchecked_rules import select_part
from bot.views.components import pages
from bot.views.decisions import unchecked_rules as views
from storage.facts.stating import Verdict

if TYPE_CHECKING:
    from bot.handlers.core.context import Answer, HandlerContext
    from bot.handlers.core.interactions import Interaction


async def confirm(desk: HandlerContext, tap: Interaction) -> Answer:
    verdict = Verdict.MET if tap.name == views.MET else Verdict.NOT_APPLICABLE
    about, part = views.read_part(tap.value)
    await desk.run(answer_rules, AnswerRules(act=tap.act, decisions=tuple(about.split()), verdict=verdict, part=part))
    return None


async def ask_reason(desk: HandlerContext, tap: Interaction) -> Answer:
    about, part = views.read_part(tap.value)
    query = BriefQuery(act=tap.act, decision=about, reader=tap.act.person, outlook=False)
    vote, words = await desk.read(brief, query), await desk.words(tap)
    held = [row for row in vote.unchecked.to_confirm if row.decision.id == vote.decision.id] if vote else []
    if vote is not None and held and select_part(held[0].rules, part):
        await desk.open_modal(tap, views.render_reason_form(vote, held[0].rules, words, part))
    else:
        await desk.open_modal(tap, pages.refusal(refuse_unknown("nothing-to-confirm").finding, None, words))
    return None


async def refuse(desk: HandlerContext, tap: Interaction) -> Answer:
    about, part = views.read_part(tap.value)
    answer = {"part": part, "rule": tap.entered("rule"), "reason": tap.entered("reason")}
    command = AnswerRules(act=tap.act, decisions=(about,), verdict=Verdict.NOT_MET, **answer)
    return await respond_to_form(desk, tap, await desk.run(answer_rules, command), "rule-not-met-done")


ACTIONS = {"rule.met": confirm, "rule.not-applicable": confirm, "rule.not-met": ask_reason}
VIEWS = {"rule.not-met": refuse}
