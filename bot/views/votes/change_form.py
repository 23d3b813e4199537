"""The form Edit proposal, its confirmation, and the message that tells members of a change."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.dates import DAY, is_working
from bot.services.common.fields import REASON_LIMIT, TITLE_LIMIT
from bot.text import own_lines, strong
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, button, context, note, quote, rich, section
from bot.views.components.form import question
from bot.views.components.message_data import Data, renders, text_of
from bot.views.decisions import buttons
from bot.views.decisions.layout import get_title
from bot.views.decisions.paper_fields import NO_PAPERS, PaperOptions, ask_files
from bot.views.decisions.readers import can_change_vote
from bot.views.decisions.titles import by_names
from bot.views.decisions.vote_blocks import render_notice
from bot.views.decisions.wording import running

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief
    from bot.services.vote_changes import ChangeOptions, VoteChanged
    from bot.text import Words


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
