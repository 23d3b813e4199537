"""Setting a body up in steps that can be left and taken up again; changing its terms; activation by a second person."""

from __future__ import annotations

from dataclasses import replace

from bot.handlers.bodies.founding_people import PEOPLE
from bot.handlers.bodies.founding_steps import (
    after,
    look_ahead,
    look_at,
    put,
    remarks_in_time,
    show,
    under,
    view_of,
)
from bot.handlers.bodies.questions import VIEWS as QUESTIONS
from bot.handlers.bodies.written_terms import read
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.rules.facts.findings import Refusal
from bot.rules.lint.remarks import Grade
from bot.services.common.fields import FieldErrors
from bot.services.read_models.drafts import DraftQuery, DraftsQuery, bodies_in_charge_of, draft_brief, my_drafts
from bot.services.setup.activation import AnswerDraft, SubmitDraft, answer_draft, submit_draft
from bot.services.setup.blanks import FillBlanks, fill_blanks
from bot.services.setup.drafts import (
    ASKED,
    OWN,
    ChooseTerms,
    DraftSaved,
    DropDraft,
    StartDraft,
    as_kept,
    choose_terms,
    drop_draft,
    keep_answers,
    start_draft,
    unreadable_text,
)
from bot.terms.reading import SHIPPED, read_terms_data, terms_of
from bot.terms.strict_yaml import ReadingError, read_yaml
from bot.views.bodies import setup
from bot.views.bodies.review import is_looking, submitted
from bot.views.components import pages
from bot.views.people.members import which_body

SECOND = {OWN: "own", ASKED: "questions"}
"""The step that comes after the first, for a body whose terms do not come with Quorate."""


async def start(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate setup`: go on with a draft of one's own, or begin."""
    drafts = await desk.read(my_drafts, DraftsQuery(act=tap.act))
    if drafts:
        await desk.open_modal(tap, setup.beginning(drafts, await desk.words(tap)))
        return None
    return await begin(desk, tap)


async def begin(desk: HandlerContext, tap: Interaction) -> Answer:
    await _show_first(desk, tap, await desk.run(start_draft, StartDraft(act=tap.act)))
    return None


async def resume(desk: HandlerContext, tap: Interaction) -> Answer:
    await show(desk, tap, tap.value, "terms")
    return None


async def change(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate terms`, or the button below the members: a new version of a body's terms.

    The button of an offer names the shipped terms besides, after a colon.
    """
    meant, _, source = tap.value.partition(":")
    bodies = [meant] if tap.name == "terms.change" else []
    if not bodies:
        found = await desk.read(bodies_in_charge_of, DraftsQuery(act=tap.act, channel=tap.channel))
        bodies = [body.id for body in found]
        if not found:
            return await read(desk, tap)
        said = await desk.words(tap)
        if len(found) > 1:
            await desk.open_modal(tap, which_body([(b.id, b.name) for b in found], "terms.change", said))
            return None
    await _show_first(desk, tap, await desk.run(start_draft, StartDraft(act=tap.act, body=bodies[0], source=source)))
    return None


async def _show_first(desk: HandlerContext, tap: Interaction, answer: DraftSaved | Refusal) -> None:
    if isinstance(answer, Refusal):
        await put(desk, tap, pages.refusal(answer.finding, None, await desk.words(tap)))
        return
    await show(desk, tap, answer.draft, "terms")


async def choose(desk: HandlerContext, tap: Interaction) -> Answer:
    """The first step: which terms, name, key and channel; or from which day a change holds."""
    source = tap.entered("source")
    seen = await look_at(desk, tap.entered("channel"))
    command = ChooseTerms(
        act=tap.act,
        draft=tap.value,
        source=source,
        terms=read_terms_data(source) if source in SHIPPED else {},
        key=tap.entered("key"),
        name=tap.entered("name"),
        channel=tap.entered("channel"),
        channel_name=seen.name,
        shared=seen.shared,
        holds_from=tap.entered("holds_from"),
        agreed=tap.entered("agreed"),
        language=tap.entered("language"),
    )
    if seen.trouble is not None:
        await desk.run(keep_answers, command)
        return await after(desk, tap, FieldErrors(errors={"channel": seen.trouble}), "")
    return await after(desk, tap, await desk.run(choose_terms, command), SECOND.get(source, "blanks"))


async def paste(desk: HandlerContext, tap: Interaction) -> Answer:
    """Terms of one's own, in the parts in which they were pasted."""
    text = "\n".join(tap.entered(f"own.{n}").rstrip("\n") for n in range(1, setup.OWN_PARTS + 1)).rstrip()
    try:
        document = read_yaml(text, "terms")
        terms_of(document)
    except ReadingError as error:
        return await after(desk, tap, FieldErrors(errors=unreadable_text(error.problems)), "")
    brief = await desk.read(draft_brief, DraftQuery(act=tap.act, draft=tap.value))
    command = as_kept(brief.draft if brief else None, tap.act, tap.value, source=OWN, terms=document.data)
    return await after(desk, tap, await desk.run(choose_terms, command), "blanks")


async def fill(desk: HandlerContext, tap: Interaction) -> Answer:
    command = FillBlanks(act=tap.act, draft=tap.value, values=under(tap, "fill"))
    brief = await desk.read(draft_brief, DraftQuery(act=tap.act, draft=tap.value))
    step = "review" if brief is not None and brief.draft.body is not None else "people"
    answer = await after(desk, tap, await desk.run(fill_blanks, command), step)
    look_ahead(desk, await desk.read(draft_brief, DraftQuery(act=tap.act, draft=tap.value)))
    return answer


async def later(desk: HandlerContext, tap: Interaction) -> Answer:
    """Not everything is known yet: the same questions, with what was entered, and each may be left out for now."""
    brief = await desk.read(draft_brief, DraftQuery(act=tap.act, draft=tap.value))
    if brief is not None:
        entered = replace(brief.draft, fill={**brief.draft.fill, **under(tap, "fill")})
        await put(desk, tap, setup.blanks(replace(brief, draft=entered), await desk.words(tap), later=True))
    return None


async def send(desk: HandlerContext, tap: Interaction) -> Answer:
    """The last step: to the second person, once whoever sends it has read what a look through the terms found."""
    if is_looking(tap.view):
        return {"response_action": "update", "view": await view_of(desk, tap, tap.value, "review")}
    brief = await desk.read(draft_brief, DraftQuery(act=tap.act, draft=tap.value))
    remarks = await remarks_in_time(desk, brief.draft) if brief else ()
    if remarks is None:
        return {"response_action": "update", "view": await view_of(desk, tap, tap.value, "review")}
    errors = sum(one.grade is Grade.ERROR for one in remarks)
    answer = await desk.run(submit_draft, SubmitDraft(act=tap.act, draft=tap.value, lint_errors=errors))
    if isinstance(answer, FieldErrors):
        return {"response_action": "update", "view": await view_of(desk, tap, tap.value, "review")}
    if isinstance(answer, Refusal):
        return await after(desk, tap, answer, "")
    return {"response_action": "update", "view": submitted(answer.asked, await desk.words(tap))}


async def back(desk: HandlerContext, tap: Interaction) -> Answer:
    await show(desk, tap, tap.value, tap.name.removeprefix("setup.to."))
    return None


async def drop(desk: HandlerContext, tap: Interaction) -> Answer:
    answer = await desk.run(drop_draft, DropDraft(act=tap.act, draft=tap.value))
    said = await desk.words(tap)
    if isinstance(answer, Refusal):
        await put(desk, tap, pages.refusal(answer.finding, None, said))
    else:
        await put(desk, tap, pages.receipt(said.say("setup-dropped"), said))
    return None


async def take_back(desk: HandlerContext, tap: Interaction) -> Answer:
    """Whoever submitted a draft goes on with it."""
    result = await desk.run(answer_draft, AnswerDraft(act=tap.act, draft=tap.value, activate=False))
    if isinstance(result, Refusal):
        await put(desk, tap, pages.refusal(result.finding, None, await desk.words(tap)))
        return None
    await show(desk, tap, tap.value, "terms")
    return None


async def answer(desk: HandlerContext, tap: Interaction) -> Answer:
    command = AnswerDraft(act=tap.act, draft=tap.value, activate=tap.name == "setup.activate")
    await desk.run(answer_draft, command)
    return None


ACTIONS = {
    "setup.new": begin,
    "setup.resume": resume,
    "terms.change": change,
    **{f"setup.to.{step}": back for step in setup.STEPS},
    "setup.later": later,
    "setup.drop": drop,
    "setup.take-back": take_back,
    "setup.activate": answer,
    "setup.return": answer,
}
VIEWS = {
    "setup.terms": choose,
    "setup.own": paste,
    **QUESTIONS,
    "setup.blanks": fill,
    **PEOPLE,
    "setup.review": send,
}
VERBS = {"setup": start, "terms": change}
