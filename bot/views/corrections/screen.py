"""The "Correct minutes" screen, and the form in which a meeting settles a doubt about the last one's record."""

from dataclasses import replace

from bot.rules.parsing.text import repeats_title
from bot.services.briefs.meeting import MeetingBrief
from bot.services.corrections.confirming import get_subject
from bot.services.corrections.doubts import Doubt
from bot.services.corrections.options import Objection
from bot.services.corrections.screen import CorrectionSet, Options, ShownCorrection
from bot.services.minutes.corrections import WORDS_LIMIT
from bot.text import Words
from bot.text.marks import own, own_lines, strong
from bot.views.components import form
from bot.views.components.blocks import (
    Block,
    actions,
    asking_first,
    button,
    context,
    divider,
    primary,
    section,
    select_menu,
)
from bot.views.corrections.forms import list_declarable
from bot.views.corrections.wording import (
    MAX_QUOTED,
    MAX_TITLE,
    describe_awaited,
    describe_change,
    describe_effects,
    describe_objection,
    get_correcting,
    name_item,
)
from bot.views.decisions.funding import describe_balance
from bot.views.decisions.layout import join_facts
from bot.views.meetings.notice import which
from bot.views.meetings.proxy_votes import offer_recording
from storage.facts import Decision

CALLBACK = "correct.save"
MAX_EFFECTS, MAX_OBJECTIONS = 20, 10
"""Further results share blocks, and further objections appear as these are dealt with."""

SETTLE_CALLBACK, ACCEPT, KEEP = "correct.settle", "accept", "keep"


def render_overview(brief: MeetingBrief, words: Words, said: str = "") -> Block:
    """`said` is the outcome of the reader's last step."""
    words = words.in_currency(brief.terms.currency)
    correcting = get_correcting(brief)
    options, drafts = correcting.options, correcting.drafts
    blocks = [which(brief, words), *([section(said)] if said else [])]
    if correcting.waiting.corrections:
        blocks += [section(strong(words.say("correct-waiting"))), *render_waiting(brief, words), divider()]
    if options is not None:
        blocks += _render_objections(brief, options, words)
        blocks += (
            _render_drafts(brief, options, words) if drafts.corrections else _render_choices(brief, options, words)
        )
    can_save = bool(drafts.corrections) and not drafts.preview.unchaired
    return form.modal(
        CALLBACK,
        words.say("title-correct-minutes"),
        blocks,
        close=words.say("close-page"),
        submit=words.say("submit-save") if can_save else "",
        about=f"{brief.meeting.id} {drafts.fingerprint}".strip(),
    )


def _list_kinds(brief: MeetingBrief, options: Options) -> list[str]:
    offered = {
        "attendance": True,
        "chair": True,
        "interest": bool(list_declarable(brief, options)),
        "result": any(business.ways for business in options.business),
        "wording": any(business.takes_numbers for business in options.business),
        "support": any(business.is_motion for business in options.business),
        "recorded": any(business.has_names for business in options.business),
        "item": bool(options.open_items),
        "order": len(options.order) > 1,
        "reopen": options.can_reopen,
    }
    return [kind for kind, is_offered in offered.items() if is_offered]


def _render_choices(brief: MeetingBrief, options: Options, words: Words) -> list[Block]:
    meeting, notes = brief.meeting.id, words.say("correct-what-notes")
    rows = [section(notes, accessory=button("minutes.notes", words.say("button-notes-minutes"), meeting))]
    for kind in _list_kinds(brief, options):
        what, label = (
            words.say(f"correct-what-{kind}"),
            words.say("button-reopen" if kind == "reopen" else "button-correct"),
        )
        control = button("correct.form", label, f"{meeting} {kind}", words.say("colon", label=label, said=what))
        rows.append(section(what, accessory=control))
    proxies = [section(words.say("correct-what-proxy"), accessory=lodge) for lodge in offer_recording(brief, words)]
    label, what = words.say("button-correct"), words.say("correct-what-actions")
    log = section(what, accessory=button("action.log", label, meeting, words.say("colon", label=label, said=what)))
    return [*rows[:2], *proxies, log, *rows[2:]]


def _render_objections(brief: MeetingBrief, options: Options, words: Words) -> list[Block]:
    correcting = get_correcting(brief)
    answered = {
        get_subject(row.change)
        for row in (*correcting.drafts.corrections, *correcting.waiting.corrections)
        if row.change
    }
    objections = [row for row in options.objections if row.change is None or get_subject(row.change) not in answered]
    rows = [
        section(*describe_objection(brief, objection, words), accessory=_render_answer(brief, objection, words))
        for objection in objections[:MAX_OBJECTIONS]
    ]
    hint = [context(words.say("correct-objections-left"))] if any(row.is_decisive for row in objections) else []
    return [section(strong(words.say("correct-objections"))), *rows, *hint, divider()] if rows else []


def _render_answer(brief: MeetingBrief, objection: Objection, words: Words) -> Block:
    if objection.change is None:
        return button("correct.form", words.say("button-correct"), f"{brief.meeting.id} result {objection.decision}")
    return button("correct.accept", words.say("button-correct-accept"), f"{brief.meeting.id} {objection.key}")


def _render_drafts(brief: MeetingBrief, options: Options, words: Words) -> list[Block]:
    drafts, meeting = get_correcting(brief).drafts, brief.meeting.id
    label = words.say("button-correct-discard")
    blocks = [section(strong(words.say("correct-drafts")))]
    for draft in drafts.corrections:
        lines = describe_change(brief, draft.change, words)
        blocks.append(section(*lines, accessory=button("correct.discard", label, draft.id)))
    kinds = (kind for kind in _list_kinds(brief, options) if kind != "reopen")
    more = (button("correct.form", words.say(f"correct-what-{kind}"), f"{meeting} {kind}") for kind in kinds)
    blocks += [actions("more", select_menu(words.say("correct-add"), *more)), divider()]
    if unchaired := drafts.preview.unchaired:
        items = [name_item(brief, item, words) for item in unchaired[:MAX_OBJECTIONS]]
        chair = primary(button("correct.form", words.say("button-correct-chair"), f"{meeting} chair"))
        return [*blocks, section(strong(words.say("correct-unchaired")), *items), actions("chair", chair)]
    blocks += render_effects(brief, drafts, words)
    blocks += [section(describe_balance(balance, words)) for balance in get_correcting(brief).overspent]
    awaited = describe_awaited(brief, drafts, words)
    blocks += [section(*awaited)] if awaited else []
    return [*blocks, form.typed(form.question("reason", "correct-reason", words), lines=True, most=WORDS_LIMIT)]


def render_effects(brief: MeetingBrief, corrections: CorrectionSet, words: Words) -> list[Block]:
    paragraphs = describe_effects(brief, corrections, words)
    size = -(-len(paragraphs) // MAX_EFFECTS)
    groups = (paragraphs[start : start + size] for start in range(0, len(paragraphs), size or 1))
    return [section(*(line for lines in group for line in lines)) for group in groups]


def render_waiting(brief: MeetingBrief, words: Words, *, can_answer: bool = True) -> list[Block]:
    """Render the waiting corrections, what they would do, and the buttons that the reader may use."""
    correcting, reader = get_correcting(brief), brief.reader.person if brief.reader else ""
    waiting = correcting.waiting
    blocks = [
        section(
            *describe_change(brief, row.change, words),
            accessory=_render_drop(brief, row, reader, words) if can_answer else None,
        )
        for row in waiting.corrections
    ]
    reasons = dict.fromkeys(row.reason for row in waiting.corrections if row.reason)
    lines = [words.say("correct-reason-is", reason=own_lines(reason, MAX_QUOTED // len(reasons))) for reason in reasons]
    blocks += [*([section(*lines)] if lines else []), *render_effects(brief, waiting, words)]
    is_asked = reader in (*waiting.confirmers, *waiting.preview.set_aside)
    is_author = any(row.author == reader for row in waiting.corrections)
    if reader in waiting.agreed_by or not (waiting.is_ruler(reader) or (is_asked and not is_author)):
        awaited = describe_awaited(brief, waiting, words)
        return [*blocks, section(*awaited)] if awaited else blocks
    value, is_own_vote = f"{brief.meeting.id} {waiting.fingerprint}", reader in waiting.preview.set_aside
    warning = "correct-your-proxy" if reader in waiting.preview.givers else "correct-your-vote"
    blocks += [section(words.say(warning))] if is_own_vote else []
    blocks += [section(words.say("correct-needs-ruler.you"))] if waiting.is_ruler(reader) else []
    if others := describe_awaited(brief, replace(waiting, agreed_by=(*waiting.agreed_by, reader)), words):
        blocks.append(section(words.say("correct-needs-each.you"), *others))
    agree = primary(
        button("correct.confirm", words.say(f"button-correct-{'agree' if is_own_vote else 'confirm'}"), value)
    )
    oppose = button("correct.oppose", words.say("button-correct-oppose"), value) if is_own_vote else None
    return [*blocks, actions("answer", agree, oppose)] if can_answer else blocks


def _render_drop(brief: MeetingBrief, correction: ShownCorrection, reader: str, words: Words) -> Block | None:
    correcting = get_correcting(brief)
    is_own = correction.author == reader and correcting.problem is None
    if not is_own and reader not in (*correcting.waiting.confirmers, *correcting.waiting.rulers.get(correction.id, ())):
        return None
    label = words.say("button-correct-withdraw" if is_own else "button-entry-refuse")
    control = button("correct.drop", label, correction.id)
    return asking_first(
        control, words.say("correct-drop-title"), words.say("correct-drop-sure"), label, words.say("close-form")
    )


def render_doubt(brief: MeetingBrief, doubt: Doubt, words: Words) -> Block:
    words = words.in_currency(brief.terms.currency)
    prefix, answers = "settle", [ACCEPT, KEEP] if doubt.can_accept else [KEEP]
    if doubt.relied is not None:
        lines = _describe_motion(doubt.relied, "", words)
        about, prefix = [section(*lines, words.say("corrected-relied-why"))], "settle-relied"
    elif (motion := doubt.unconfirmed) is not None:
        about, prefix = [section(*describe_unconfirmed(brief, motion, words))], "settle-relied"
    elif doubt.objection is not None:
        about = [section(*describe_objection(brief, doubt.objection, words), words.say("settle-recounts"))]
    else:
        about = render_waiting(brief, words, can_answer=False)
        about += [section(words.say("settle-partners"))] if doubt.is_partners_own else []
    counts = {"needed": str(doubt.needed), "voters": str(doubt.voters)}
    choices = [(answer, words.say(f"{prefix}-{answer}"), "") for answer in answers]
    fields = [
        form.picked(form.question("answer", "settle-answer", words), choices),
        form.typed(form.question("votes", "settle-votes", words, own=counts), most=4),
        form.typed(form.question("note", "settle-doubt-note", words), lines=True, most=WORDS_LIMIT),
    ]
    blocks = [which(brief, words), *about, *fields]
    return form.sheet(SETTLE_CALLBACK, "settle-doubt", blocks, words, about=f"{brief.meeting.id} {doubt.key}")


def describe_unconfirmed(brief: MeetingBrief, motion: Decision, words: Words) -> list[str]:
    put = next(put for item in brief.items for put in item.put if put.decision.id == motion.id)
    outcome, figures = put.outcome, words.say("correct-how-agreed")
    if outcome is not None and not (put.agreed or put.reached.was_agreed):
        counts = {"for": outcome.votes_for, "against": outcome.votes_against, "abstain": outcome.abstentions}
        figures = words.say("figures-votes", **counts)
    return [*_describe_motion(motion, figures, words), words.say("settle-unconfirmed")]


def _describe_motion(motion: Decision, figures: str, words: Words) -> list[str]:
    cost = words.money(motion.amount_pence) if motion.amount_pence else ""
    title, text = own(motion.title, MAX_TITLE) or motion.ref, own_lines(motion.text, MAX_QUOTED)
    return [strong(title), *([] if repeats_title(text, title) else [text]), join_facts(cost, figures, motion.ref)]
