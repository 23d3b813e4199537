"""Pages for meetings: the page from which a meeting is run, the agenda, and the list of meetings."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.record.dispute_stage import END, NOTICE
from bot.text import Words, holder_of, strong
from bot.views.components.blocks import (
    BLOCKS_IN_MODAL,
    Block,
    Message,
    actions,
    asking_first,
    bounded,
    bullets,
    button,
    context,
    header,
    note,
    paragraph,
    plain,
    rich,
    section,
    spaced,
    top_text,
)
from bot.views.components.files import file_button
from bot.views.components.form import modal
from bot.views.decisions.buttons import each_about
from bot.views.meetings.agenda import describe_item, details
from bot.views.meetings.agenda_rows import needs_agreement, render_rows
from bot.views.meetings.apologies import views_on
from bot.views.meetings.attendance import invite, room
from bot.views.meetings.awaited_rulings import render_awaited_rulings
from bot.views.meetings.before_vote import dispute_line, recused_line
from bot.views.meetings.buttons import minutes_button
from bot.views.meetings.confidences import mark
from bot.views.meetings.items import declared_on, describe_chair, item_line, item_title
from bot.views.meetings.meeting import (
    away_button,
    coming,
    heading,
    kind_of,
    nothing_to_declare,
    render_buttons,
    state_of,
    vote_line,
    where,
)
from bot.views.meetings.papers import papers_buttons, papers_lines
from bot.views.meetings.recalled import missing_lines, recalled
from bot.views.meetings.who_is_there import presence, quorum_line

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief

MAX_MEETINGS = 8

MAX_LATE_ITEMS = 5


def run(brief: MeetingBrief, words: Words, said: str = "") -> Block:
    """What whoever runs the meeting needs: how it stands, the item being taken, and what comes next, as buttons."""
    words = words.naming(brief.held)
    blocks = [context(said)] if said else []
    if brief.sitting.state != "sitting":
        blocks += _not_held(brief, words)
        return _page("meeting.run", words.say("title-run"), blocks, brief, words)
    lines = [quorum_line(brief, brief.quorum, words)]
    if brief.now < brief.meeting.held_at:
        lines.insert(0, words.say("run-early", time=words.clock(brief.meeting.held_at, brief.meeting.zone)))
    lines += missing_lines(brief.around.reports, brief.terms, words)
    blocks += [header(heading(brief, words)), rich(*(paragraph(line) for line in spaced(lines)))]
    if not brief.quorum.met:
        blocks += room(brief, words)
    for at, put in enumerate(brief.open_votes):
        label = words.say("title-close-vote")
        close = button(
            "meeting.close-vote", label, put.decision.id, words.say("button-about", label=label, ref=put.decision.ref)
        )
        asked = asking_first(
            close,
            words.say("close-vote-title"),
            words.say("close-vote-sure", voted=put.voted),
            label,
            words.say("close-form"),
        )
        must_hand_over = brief.current is not None and brief.current.needs_hand_over
        closes = (brief.reader is None or brief.reader.presides) and not must_hand_over
        blocks += [rich(paragraph(vote_line(brief, put, words))), *render_awaited_rulings(put, brief, words)]
        blocks.append(actions(f"vote.{at}", asked) if closes else context(words.say("whose-vote-to-close")))
    if brief.current is not None:
        blocks += current_item(brief.current, brief, words)
    blocks += waiting(brief, words)
    blocks += _rest(brief, words)
    if brief.quorum.met:
        blocks += room(brief, words)
    return _page("meeting.run", words.say("title-run"), blocks, brief, words)


def _not_held(brief: MeetingBrief, words: Words) -> list[Block]:
    """Before its day, or after it was closed."""
    blocks = [header(heading(brief, words)), rich(paragraph(state_of(brief, words)))]
    if brief.begins_at is not None:
        said = words.say("meeting-begins", moment=words.deadline(brief.begins_at, brief.meeting.zone))
        agenda = button("agenda.show", words.say("button-agenda"), brief.meeting.id)
        blocks += [rich(paragraph(said)), actions("ahead", agenda)]
    elif brief.sitting.state == "called":
        row = [button("meeting.begin", words.say("button-begin"), brief.meeting.id)]
        if brief.missed and not brief.was_reported:
            blocks.append(rich(paragraph(words.say("meeting-missed-how"))))
            if brief.reader is not None and brief.reader.stands_down:
                row.append(button("meeting.stand-down", words.say("title-stand-down"), brief.meeting.id))
        blocks.append(actions("begin", *row))
    else:
        row = [button("minutes.show", words.say("title-minutes"), brief.meeting.id)]
        unsent = brief.sitting.state == "closed" and brief.sitting.minutes == "none"
        if unsent and brief.reader is not None and brief.reader.may_run:
            row += [minutes_button(name, brief.meeting.id, words) for name in ("notes", "send")]
        blocks.append(actions("minutes", *row))
    return blocks


def _can_run(brief: MeetingBrief) -> bool:
    """Whether it is being held, or can begin."""
    return brief.sitting.state in ("called", "sitting") and brief.begins_at is None


def _rest(brief: MeetingBrief, words: Words) -> list[Block]:
    """The agenda as a whole, another item to be taken, and the close.

    The row bears the item's name, so that a choice made before is not looked for among other choices.
    """
    shown = [item_line(one, brief, words) for one in brief.items if one.item.state != "proposed"]
    blocks: list[Block] = []
    if shown:
        blocks.append(rich(paragraph(words.say("title-agenda"), bold=True), bullets(shown, numbered=True)))
    blocks += recalled(brief, words)
    left = [one for one in brief.items if one.item.state == "accepted" and one.item.id != brief.sitting.item]
    row: list[Block] = []
    if left:
        options = [{"text": plain(item_title(one, words), 75), "value": one.item.id} for one in left[:50]]
        placeholder = plain(words.say("take-item"), 150)
        row.append(
            {"type": "static_select", "action_id": "meeting.take", "placeholder": placeholder, "options": options}
        )
    row.append(button("agenda.add", words.say("submit-item"), brief.meeting.id))
    if brief.current is None:
        row.append(button("meeting.action", words.say("title-action"), brief.meeting.id))
    row += mark(brief, words)
    row.append(button("meeting.close", words.say("title-closing"), brief.meeting.id))
    return [*blocks, actions(f"rest.{brief.sitting.item}", *row)]


def _anything_on(brief: MeetingBrief) -> bool:
    """Whether there is something to agree to besides the declarations, which are on every agenda."""
    return any(
        one.item.kind not in ("declarations", "standing") and one.item.state != "not-taken" for one in brief.items
    )


def _how_far(brief: MeetingBrief, words: Words) -> str:
    """Whether the agenda is set; if not, whose agreement it needs, once there is something to agree to."""
    if brief.agenda_waits and _anything_on(brief):
        waits = [holder_of(brief.terms, seat, words) for seat in brief.agenda_waits]
        return words.say("agenda-waits", seats=words.listing(waits))
    unset = brief.agenda_waits or brief.sitting.agenda_agreed_at is None
    return words.say("agenda-not-set" if unset else "agenda-complete")


def agenda(brief: MeetingBrief, words: Words, said: str = "") -> Block:
    """The agenda of one meeting, with what the reader can do about it; `said`: what was recorded just now."""
    words = words.naming(brief.held)
    rows = render_rows(brief, words, lambda entry: describe_item(entry, brief, words))
    blocks = [context(said)] if said else []
    runs = brief.reader is not None and brief.reader.may_run and brief.sitting.state == "called"
    lines = [kind_of(brief, words), *where(brief, words), _how_far(brief, words), *papers_lines(brief, words)]
    is_held_up = brief.around.papers.due is not None and brief.sitting.agenda_agreed_at is None
    lines += [words.say("papers-wait")] if runs and is_held_up else []
    lines += presence(brief, words, seats=False) if runs else []
    blocks += [header(heading(brief, words)), rich(*(paragraph(line) for line in spaced(lines)))]
    blocks += rows or [rich(paragraph(words.say("agenda-empty")))]
    blocks += recalled(brief, words)
    reader = brief.reader
    adds = reader is None or reader.adds
    row = [button("agenda.add", words.say("submit-item"), brief.meeting.id)] if adds else []
    if reader is not None and reader.edits_agenda:
        row.insert(0, button("agenda.edit", words.say("button-home-edit-agenda"), brief.meeting.id))
    row += [*invite(brief, words), *mark(brief, words)]
    row += papers_buttons(brief, words)
    unset = not brief.agenda_waits and needs_agreement(brief)
    if reader is not None and _anything_on(brief) and (reader.sets_agenda or (unset and reader.may_run)):
        row.insert(0, button("agenda.agree", words.say("button-agree-agenda"), brief.meeting.id))
    if brief.around.mine:
        row.append(nothing_to_declare(brief, words))
    if brief.around.may_move:
        row.append(button("meeting.move", words.say("submit-move-meeting"), brief.meeting.id))
    if reader is not None and reader.seats and brief.sitting.state == "called":
        row.append(away_button(brief, words))
    if reader is not None and reader.stands_down and brief.sitting.state == "called":
        row.append(button("meeting.stand-down", words.say("title-stand-down"), brief.meeting.id))
    if reader is not None and reader.may_run and _can_run(brief):
        row.append(button("meeting.run", words.say("button-run"), brief.meeting.id))
    row.append(file_button("agenda", brief.meeting.id, words))
    blocks.append(actions("agenda", *row))
    blocks += [context(words.finding(brief.notice, brief.terms))] if brief.notice is not None else []
    return _page("page.agenda", words.say("title-agenda"), blocks, brief, words)


def meetings(briefs: tuple[MeetingBrief, ...], words: Words, calls: str = "", *, asks: str = "") -> Message:
    """Render the list of meetings.

    `calls` is the body in which the reader may call a meeting, and `asks` the one in which they may request one.
    """
    text = [] if briefs else [words.say("meetings-none")]
    blocks = [header(words.say("title-page-meetings")), *map(section, text)]
    for index, brief in enumerate(briefs[:MAX_MEETINGS]):
        title = heading(brief, words)
        is_ahead = brief.sitting.state == "called" and not brief.missed
        facts = [kind_of(brief, words), "" if is_ahead else state_of(brief, words)]
        text += [title, *facts]
        buttons = each_about(_list_meeting_buttons(brief, words, is_ahead=is_ahead), title, words)
        blocks += [section(strong(title), *facts), render_buttons(f"meeting.{index}", buttons)]
    if calls:
        blocks.append(actions("call", button("meeting.call", words.say("title-call"), calls)))
    elif asks:
        blocks.append(actions("ask", button("petition.ask", words.say("title-petition-ask"), asks)))
    return Message(top_text(text), blocks)


def _list_meeting_buttons(brief: MeetingBrief, words: Words, *, is_ahead: bool) -> list[Block]:
    meeting = brief.meeting.id
    buttons = [button("agenda.show", words.say("button-agenda"), meeting)]
    if brief.sitting.state == "closed":
        buttons.append(button("minutes.show", words.say("title-minutes"), meeting))
    elif brief.reader is not None and brief.reader.may_run and _can_run(brief):
        buttons.append(button("meeting.run", words.say("button-run"), meeting))
    if brief.around.may_move:
        buttons.append(button("meeting.move", words.say("submit-move-meeting"), meeting))
    return [*buttons, *(coming(brief, words)[1] if is_ahead else [])]


def meant(briefs: tuple[MeetingBrief, ...], action: str, words: Words) -> Message:
    """Ask which meeting a command refers to. Each row's button carries out the command."""
    label, rows = words.say("button-choose-meeting"), []
    for index, brief in enumerate(briefs[:MAX_MEETINGS]):
        title = heading(brief, words)
        choose = button(action, label, brief.meeting.id, words.say("colon", label=label, said=title))
        rows.append({**section(title, accessory=choose), "block_id": f"meant.{index}"})
    return note([words.say("which-meeting")], *rows)


def _page(name: str, title: str, blocks: list[Block], brief: MeetingBrief, words: Words) -> Block:
    shown = bounded(blocks, BLOCKS_IN_MODAL, words.say("cut-agenda"))
    return modal(name, title, shown, close=words.say("close-page"), about=brief.meeting.id)


def current_item(one: ItemBrief, brief: MeetingBrief, words: Words) -> list[Block]:
    """The item being taken, with what can be done under it."""
    label = words.say("item-current", item=item_title(one, words))
    row: list[Block] = []
    kind, has_handed_over = one.item.kind.value, _has_handed_over(one, brief)
    if one.in_dispute is not None and one.in_dispute.ended is None:
        due = END if one.in_dispute.noticed else NOTICE
        value = f"{brief.body.id}:{due}:{one.in_dispute.decision.id}"
        row.append(button("duty.done", words.say(f"button-{due}"), value))
    elif one.needs_hand_over:
        row.append(button("meeting.preside", words.say("title-preside"), brief.meeting.id))
    elif kind == "matter" and one.item.state == "accepted" and one.unnamed is None and not has_handed_over:
        row.append(button("meeting.put", words.say("button-put"), one.item.id))
    if kind == "noting" and one.about is not None:
        row.append(button("decision.explain", words.say("button-how-decided"), one.about.id))
    may_record = not one.needs_hand_over and not has_handed_over
    if kind == "ratification" and one.about is not None and one.ratification is None and may_record:
        if one.dispute is None or one.dispute.stands:
            row.append(button("ratification.ratified", words.say("button-ratified"), one.about.id))
        row.append(button("ratification.refused", words.say("button-not-ratified"), one.about.id))
    if kind == "minutes" and one.minutes_of is not None and one.item.state == "accepted":
        row += _minutes(one, one.minutes_of.id, words)
    there = {presence.seat for presence in brief.presences if presence.state in ("present", "acting")}
    if kind == "declarations" and not there.isdisjoint(brief.around.silent):
        nobody = "nobody-else-declares" if any(other.declared for other in brief.items) else "nobody-declares"
        row.append(button("meeting.nobody-declares", words.say(f"button-{nobody}"), brief.meeting.id))
    rules = brief.reader is not None and brief.reader.presides and not brief.terms.conflicts.members_decide
    if kind in ("matter", "ratification") and one.item.state == "accepted" and rules:
        row.append(button("abstain.ask", words.say("title-abstain"), one.item.id))
    row.append(button("meeting.settle", words.say("button-settle"), one.item.id))
    row.append(button("meeting.action", words.say("title-action"), brief.meeting.id))
    about = bullets(details(one, brief, words))
    said = (
        _unnamed(one, brief.terms, words),
        dispute_line(one, brief.terms, words),
        declared_on(one, brief, words),
        recused_line(one, brief, words),
        words.say("hand-over-needed") if one.needs_hand_over else describe_chair(one, brief, words),
    )
    before = [line for line in said if line]
    blocks = [rich(paragraph(label, bold=True), about), *(rich(paragraph(line)) for line in before)]
    blocks += views_on(one, brief, words)
    return [*blocks, actions("item", *row)]


def _has_handed_over(item: ItemBrief, brief: MeetingBrief) -> bool:
    """Return whether the reader is ruled out of an item that someone else now chairs."""
    reader = brief.reader
    if reader is None or reader.presides or not item.chair:
        return False
    return not set(reader.seats).isdisjoint(item.recused)


def _minutes(one: ItemBrief, meeting: str, words: Words) -> list[Block]:
    """To read the last minutes, and to approve them once the members have them."""
    read = button("minutes.show", words.say("title-minutes"), meeting)
    then = "approve" if one.minutes_sent else "send"
    return [read, minutes_button(then, meeting, words, open_ones=one.open_corrections)]


def waiting(brief: MeetingBrief, words: Words) -> list[Block]:
    """Items that came late: whose agreement they wait for, with the buttons of a reader who can give it."""
    late = [one for one in brief.items if one.item.state == "proposed"]
    if not late:
        return []
    seats = [holder_of(brief.terms, seat, words) for seat in brief.agenda_waits]
    facts = {"items": words.listing([item_title(one, words) for one in late[:MAX_LATE_ITEMS]])}
    said = words.say("late-waiting", people=words.listing(seats), **facts) if seats else words.say("late-now", **facts)
    blocks = [rich(paragraph(said))]
    reader = brief.reader
    if reader is None or not (reader.sets_agenda or (not seats and reader.may_run)):
        return blocks
    agree = button("agenda.agree", words.say("button-next-agenda"), brief.meeting.id)
    leave_out = [button("agenda.leave-out", words.say("button-leave-out"), one.item.id) for one in late[:1]]
    return [*blocks, actions("late", agree, *(leave_out if len(late) == 1 else []))]


def _unnamed(one: ItemBrief, terms: Terms, words: Words) -> str:
    """That the notice did not name the item, so that it is only discussed; empty where it did, or needed not."""
    if one.unnamed is None:
        return ""
    why = words.finding(one.unnamed, terms, marked=True)
    return words.say("pair", first=why, second=words.bare(one.unnamed, terms, "next"))
