"""The "Edit proposal" form and its messages, and the presets that reopen or correct an earlier decision."""

from dataclasses import replace
from datetime import datetime
from zoneinfo import ZoneInfo

from bot.rules.days.dates import DAY, is_working
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.parsing.text import get_stored_title
from bot.services.briefs.decision import DecisionBrief
from bot.services.checks.fields import REASON_LIMIT, TITLE_LIMIT, copy_details, pick_details
from bot.services.decisions.costs import find_listed_type, is_type_settled
from bot.services.decisions.editing import ChangeOptions, VoteChanged
from bot.services.decisions.form_data import OpeningBrief
from bot.text import Words, own_lines, strong
from bot.views.components import form, pages
from bot.views.components.blocks import Block, Message, actions, button, context, note, quote, rich, section
from bot.views.components.form import question
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.decisions import buttons, wording
from bot.views.decisions.card import render_notice
from bot.views.decisions.funding import NO_BUDGET
from bot.views.decisions.layout import by_names, get_title
from bot.views.decisions.opening import NO_PAPERS, PaperOptions, ask_files, preset_urgent_close
from bot.views.decisions.own_vote import can_change_vote
from bot.views.decisions.same_matter import preset_reason
from bot.views.decisions.wording import running


def render_change_form(
    brief: DecisionBrief,
    options: ChangeOptions,
    words: Words,
    papers: PaperOptions = NO_PAPERS,
    *,
    is_extending: bool = False,
) -> Block:
    """Render only what the reader may change. With `is_extending`, the deadline is preset to a later one.

    Once voting has ended, the title is all that is left.
    """
    field = question("title", "open-title" if running(brief) else "edit-title", words)
    title = form.typed(field, entered=brief.decision.title, most=TITLE_LIMIT)
    if not running(brief):
        return form.sheet(
            "decision.title", "edit-title", [title, context(brief.decision.ref)], words, about=brief.decision.id
        )
    blocks = [title if options.title_bar is None else section(strong(get_title(brief, words)))]
    if isinstance(options.latest, datetime):
        blocks += _ask_deadline(brief, options.latest, words, is_extending=is_extending)
    if options.adds_papers:
        blocks += ask_files(papers, words) or [context(words.say("change-no-files"))]
        blocks += buttons.offer_papers(brief, words)
    if options.sends_note:
        blocks.append(form.typed(question("note", "change-note", words, optional=True), lines=True, most=REASON_LIMIT))
    blocks += [
        section(words.say("change-votes-kept")),
        *_offer_correction(brief, options, words),
        context(brief.decision.ref),
    ]
    return form.sheet("decision.change", "change", blocks, words, about=brief.decision.id)


def _ask_deadline(brief: DecisionBrief, latest: datetime, words: Words, *, is_extending: bool) -> list[Block]:
    """The later preset is the same time on the next weekday, or the latest time allowed."""
    zone = ZoneInfo(brief.decision.zone)
    preset = current = (brief.decision.closes_at or latest).astimezone(zone)
    if is_extending:
        preset += DAY
        while not is_working(preset.date(), ()):
            preset += DAY
        preset = min(preset, latest.astimezone(zone))
    limits = {
        "moment": words.deadline(current, brief.decision.zone),
        "latest": words.deadline(latest, brief.decision.zone),
    }
    return [
        form.day(question("date", "change-date", words, own=limits), entered=f"{preset:%Y-%m-%d}"),
        form.clock_time(question("time", "open-time", words), entered=f"{preset:%H:%M}", at_once=False),
    ]


def _offer_correction(brief: DecisionBrief, options: ChangeOptions, words: Words) -> list[Block]:
    if options.corrects or options.restarts:
        correct = buttons.about(brief, "decision.correct", words.say("button-restart"), words)
        return [section(words.say("change-wording"), accessory=correct)]
    withdraw = buttons.about(brief, "decision.withdraw", words.say("title-withdraw"), words)
    return [section(words.say("change-by-withdrawing"), accessory=withdraw)] if options.withdraws else []


def confirm_change(changed: VoteChanged, words: Words) -> Message:
    lines = [words.say("edit-title-done")] if changed.is_retitled else []
    if changed.closes_at:
        moment = words.deadline(datetime.fromisoformat(changed.closes_at), changed.zone)
        lines.append(words.say("extend-done", moment=moment))
    if changed.passed_meeting:
        day = words.due(datetime.fromisoformat(changed.passed_meeting), changed.zone)
        lines.append(words.say("extend-passes-meeting", date=day))
    lines += [words.say("change-papers-done", count=changed.papers_added)] if changed.papers_added else []
    lines += [words.say("change-note-done")] if changed.has_note else []
    return note(lines or [words.say("change-nothing-done")])


def confirm_withdrawal(decision: str, words: Words) -> Message:
    restart = button("decision.again", words.say("button-restart"), decision)
    return note([words.say("decision-withdrawn-done")], actions("restart", restart))


@renders("vote-changed")
def render_vote_changed(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Tell a member of a later paper, a removed one or a note. The note is not in a confidential notification."""
    if brief.withheld:
        return None
    who, text = by_names(brief, [text_of(data, "by")], words), own_lines(text_of(data, "note"), REASON_LIMIT)
    lines = [words.say("changed-papers-added", who=who, count=data["added"])] if data.get("added") else []
    lines += [words.say("changed-paper-removed", who=who)] if data.get("removed") else []
    lines += [words.say("changed-note", who=who)] if text else []
    blocks = [*([rich(quote(text))] if text else []), *buttons.offer_papers(brief, words)]
    if running(brief):
        change = buttons.change(brief, words) if can_change_vote(brief) else None
        blocks.append(actions("needed", change, buttons.needed(brief, words)))
    return render_notice(
        brief, words, lines, *blocks, summary=[*lines, text if brief.decision.confidential is None else ""]
    )


def to_open_again(about: DecisionBrief) -> dict[str, str]:
    """Return the form values for reopening a decision. A confidential one stays so unless the field is cleared."""
    decision = about.decision
    kind = "" if is_type_settled(about.terms, Channel.REMOTE) else find_listed_type(about.terms, decision.judged_as)
    entered = {"title": get_stored_title(decision.title), "text": decision.text, "class": kind}
    entered |= pick_details(copy_details(decision)) | preset_reason(about) | wording.entered(about)
    del entered["consulted"]  # That was about the earlier attempt.
    if about.amount_pence:
        entered["amount"] = f"{about.amount_pence // 100}.{about.amount_pence % 100:02}"
    if about.funding is not None and about.funding.budget:
        entered["budget"] = about.funding.budget
    return entered


def to_correct(about: DecisionBrief, opening: OpeningBrief) -> dict[str, str]:
    """Return the form values as they were submitted. The deadline is kept only if the terms still allow it."""
    funding = about.funding
    entered = to_open_again(about) | {
        "reason": about.decision.reason,
        "consulted": about.decision.consulted or "",
        "budget": (funding.budget if funding else "") or (NO_BUDGET if about.amount_pence else ""),
        "project": funding.project if funding else "",
    }
    return entered | keep_deadline(about, opening)


def keep_deadline(about: DecisionBrief, opening: OpeningBrief) -> dict[str, str]:
    """Return the deadline if the terms still allow it. If not, an urgent vote asks again when it closes."""
    closes, earliest = about.decision.closes_at, opening.earliest_of.get(about.decision.judged_as, opening.earliest)
    if closes is not None and closes >= earliest:
        local = closes.astimezone(ZoneInfo(opening.zone))
        return {"date": local.date().isoformat(), "time": f"{local:%H:%M}"}
    is_urgent = about.periods.is_urgent or about.was_urgent
    return preset_urgent_close(replace(opening, earliest=earliest, earliest_of={})) if is_urgent else {}


def too_late(finding: Finding, about: DecisionBrief | None, words: Words) -> Block:
    """Explain why a decision cannot be corrected, and offer to withdraw it if votes are the only obstacle."""
    page = pages.refusal(finding, about.terms if about else None, words)
    if about is not None and finding.code == "answers-are-in":
        row = buttons.about(about, "decision.withdraw", words.say("title-withdraw"), words)
        page["blocks"].append(actions("acts", row))
    return page
