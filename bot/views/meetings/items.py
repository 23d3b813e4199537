"""Describe agenda items as lines and as numbered rows: title, status, guests, interests and safeguards.

Agendas, minutes and logs all name a meeting's answer on ratification from here.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from zoneinfo import ZoneInfo

from bot.rules.parsing.agendas import SUB_ITEM
from bot.rules.terms.parts import Terms
from bot.services.agenda.order import is_listed
from bot.services.agenda.sub_items import Extent
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.checks.fields import ITEM_TITLE_LIMIT
from bot.services.checks.visibility import WITHHELD, Shown
from bot.services.matters.headings import is_part_of, list_headings
from bot.services.meetings.calling import MissingReport
from bot.services.results.status import FINAL, NO_DECISION, NOT_FINAL, MayAct, State
from bot.text import Words, holder_of, own, person, pieces, stress, strong, title_of
from bot.text.catalogue import choose_variant
from bot.views.components.blocks import (
    BLOCKS_IN_MESSAGE,
    BLOCKS_IN_MODAL,
    LABEL,
    OPTIONS,
    TEXT_IN_MESSAGE,
    Block,
    actions,
    bounded,
    bullets,
    button,
    fitted,
    header,
    in_pieces,
    paragraph,
    rich,
    section,
    spaced,
)
from bot.views.components.labels import marked
from bot.views.decisions.interests import interests
from bot.views.decisions.status import label_status, put_line
from bot.views.decisions.wording import reason_kept
from bot.views.meetings.quorum import who
from storage.facts import AgendaItem, Conflict, ItemConflict, ItemKind, Ratification
from storage.facts.matters import Marked

_IN_DOUBT = {State.CONFIRMATION: "unconfirmed", State.NOT_CONFIRMED: "undecided"}
"""The states that a correction can leave, whichever way the meeting answered."""
_AFTER_RATIFYING: dict[State, str | None] = {
    State.DISPUTED: "disputed",
    State.REPLACED: "replaced",
    State.RESCINDED: "rescinded",
    State.VETOED: "vetoed",
    State.DECLINED: "ratified",
    **dict.fromkeys((*FINAL, *NOT_FINAL, State.UNAUTHORISED, State.OPEN, State.WITHDRAWN), None),
    **dict.fromkeys((State.TIED, State.MEMBER, State.RULING, State.SIGNATURE, *NO_DECISION), None),
    **dict.fromkeys((State.NOT_CARRIED, State.TIE_FALLS, State.NOT_RATIFIED), None),
    **_IN_DOUBT,
}
"""How a decision that the meeting ratified stands now. None means that its outstanding steps decide."""
_NAMES = {
    "ratified": "paper-ratified",
    "unsigned": "minute-log-unsigned",
    "provisional": "minute-log-provisional",
    "disputed": "status-disputed",
    "replaced": "minute-log-reopened",
    "rescinded": "minute-log-rescinded",
    "vetoed": "outcome-is-vetoed",
    "refused": "outcome-is-not-ratified",
    "unconfirmed": "outcome-is-confirmation",
    "undecided": "outcome-is-not-confirmed",
}

TITLE = 150
"""The length to which a title is cut, except as a heading or on paper."""
_NEVER_CUT = 100
"""A heading in Slack has room for this much of a title, with its number and a date."""

MAX_ROWS = BLOCKS_IN_MODAL - 10
"""The rest of a modal's blocks are kept for its heading and buttons."""
ITEMS_ON_PAGE = 40
"""An item with links takes two rows."""

MAX_RECALLED_TITLE, NAME, EACH = 150, 100, 20

_MAX_PARTS = 20
_UNTITLED = {ItemKind.DECLARATIONS: "item-declarations", ItemKind.MINUTES: "agenda-last-minutes"}


def classify_ratification(item: ItemBrief, answer: Ratification) -> str:
    """Return one of the keys of `_NAMES`."""
    status = item.status
    if item.dispute is not None and item.dispute.fallen == answer.meeting:
        return "disputed"
    if status is not None and status.state in _IN_DOUBT:
        return _IN_DOUBT[status.state]
    if not answer.ratified:
        return "refused"
    if status is None:
        return "ratified"
    if key := _AFTER_RATIFYING[status.state]:
        return key
    return "unsigned" if status.needs_signature else "provisional" if status.steps else "ratified"


def name_held_answer(item: ItemBrief, words: Words) -> str:
    """Name an answer on ratification that is still to be confirmed, or return "" if the item has none."""
    entry = item.unconfirmed_entry
    if entry is None or not entry.is_ratification:
        return ""
    return words.say("minute-log-held" if entry.kind == "ratified" else "minute-log-held.refused")


def name_ratification(item: ItemBrief, answer: Ratification, words: Words) -> str:
    """Name how a ratification stands in a few words, starting with a capital."""
    return words.say(_NAMES[classify_ratification(item, answer)])


def item_title(one: ItemBrief, words: Words, most: int = ITEM_TITLE_LIMIT) -> str:
    """Return an agenda item's title, or what everyone sees of one that the reader may not read."""
    if _says_closed(one):
        return words.say("item-closed", title=own(get_public_title(one), most))
    return own_title(one, words, most)


def own_title(one: ItemBrief, words: Words, most: int = ITEM_TITLE_LIMIT) -> str:
    """Return an item's own title. One that Quorate added has a translated title, unless a line has placed it."""
    kind = one.item.kind.value
    pasted = "" if one.is_withheld else own(one.item.title, most)
    if one.item.standing and not one.item.title:
        return words.say(f"item-standing-{one.item.standing}")
    if kind == "declarations":
        return pasted or words.say("item-declarations")
    if kind == "minutes":
        return _name_minutes(one, pasted, words)
    if kind == "noting" and one.about is not None:
        key = choose_variant("item-noting", is_delegated=one.is_delegated)
        key = key if one.about.withdrawn_at is None else "item-noting-withdrawn"
        return words.say(key, title=own(one.about.title, TITLE), ref=one.about.ref)
    if kind == "standing" and one.about is not None:
        return words.say("item-to-confirm", title=own(one.about.title, TITLE), ref=one.about.ref)
    if kind == "ratification" and one.about is not None:
        return words.say("item-to-ratify", title=own(one.about.title, TITLE), ref=one.about.ref)
    return words.called(own(one.item.title, most))


def get_public_title(entry: ItemBrief) -> str:
    """Return what everyone sees of confidential business, or "". An item about a decision is named by its reference."""
    return (entry.item.confidential or "").removesuffix(".") if entry.item.kind is ItemKind.MATTER else ""


def _says_closed(entry: ItemBrief) -> bool:
    """Return whether `item_title` gives the public title, which needs no other mark or reason."""
    return entry.is_withheld and bool(get_public_title(entry))


def _name_minutes(entry: ItemBrief, pasted: str, words: Words) -> str:
    """Return the title of an approval of minutes, which gives their date whatever wording was pasted for it."""
    held = entry.minutes_of
    day = words.plain_day(held.held_at.astimezone(ZoneInfo(held.zone)).date()) if held else ""
    day = day.replace("\N{NO-BREAK SPACE}", " ")
    if not pasted:
        return marked(words.say("item-minutes", date=day), held and held.earlier, words)
    if f" {day}" in pasted[:_NEVER_CUT]:
        return pasted
    key = "item-minutes-dated" if len(pasted) < _NEVER_CUT else "item-minutes-dated.long"
    return words.say(key, title=pasted, date=day)


def cite_item(item: str, brief: MeetingBrief, words: Words) -> str:
    """Name the listed item with this ID, as in "item 4", "“Minibus bid”" or "confidential item A".

    Every reader gets the same name, because the sentence may be in Part I or on a shared screen.
    """
    label = brief.labels[item]
    if label.is_numbered:
        return words.say("cite-number", count=1, numbers=label.cited)
    if label.letter:
        return words.say("cite-letter", count=1, letters=label.letter)
    entries = {entry.item.id: entry for entry in brief.items}
    if entries[item].confidential is None:
        cited = words.say("cite-title", title=item_title(entries[item], words, TITLE).removesuffix("."))
        return _tell_apart(cited, entries[item], brief, words)
    if label.heading and entries[label.heading].confidential is not None:
        return words.say("cite-part", item=cite_item(label.heading, brief, words))
    return words.say("cite-confidential")


def cite_items(items: Iterable[str], brief: MeetingBrief, words: Words) -> str:
    """Name several, as in "items 3 and 4" or "item 3 and “Minibus bid”"."""
    idents, by_id = list(items), brief.labels
    labels = [by_id[ident] for ident in idents]
    if all(label.is_numbered for label in labels):
        return words.say("cite-number", count=len(labels), numbers=words.listing(label.cited for label in labels))
    if all(label.letter for label in labels):
        return words.say("cite-letter", count=len(labels), letters=words.listing(label.letter for label in labels))
    return words.listing(dict.fromkeys(cite_item(ident, brief, words) for ident in idents))


def cite_positions(positions: Iterable[int], brief: MeetingBrief, words: Words) -> str:
    """Name the items that have these positions in `brief.agenda`."""
    idents = list(brief.labels)
    return cite_items((idents[position - 1] for position in positions), brief, words)


def numbered_title(entry: ItemBrief, brief: MeetingBrief, words: Words, *, is_alone: bool = False) -> str:
    """Return an item's title after its number, as in "3.1 Payments". One that is not on the agenda has no number."""
    plain = item_title(entry, words)
    title = _name_heading(plain, entry, brief, words)
    if is_alone and title == plain:
        title = _tell_apart(title, entry, brief, words)
    return add_number(add_letter(title, entry, brief, words), entry, brief, is_alone=is_alone)


def _tell_apart(text: str, entry: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    """Name the heading of a part with no number, if another item has the same title, as "To note" often does."""
    label = brief.labels.get(entry.item.id) if entry.item.heading and Shown.AGENDA in brief.shown else None
    if label is None or label.heading is None or label.is_numbered:
        return text
    beside = brief.part_one if entry.confidential is None else brief.part_two
    if sum(other.item.title == entry.item.title for _, other in beside) <= 1:
        return text
    return words.say("sub-item-under", title=text, heading=cite_item(label.heading, brief, words))


def _name_heading(title: str, entry: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    """Say which item a sub-item is part of, if its number no longer shows that."""
    labels = brief.labels if entry.item.heading and Shown.AGENDA in brief.shown else {}
    label = labels.get(entry.item.id)
    if label is None or label.heading is None:
        return title
    heading = labels[label.heading]
    if label.is_numbered:
        is_clear = heading.is_numbered and is_part_of(label.cited, heading.cited)
    else:
        is_clear = bool(entry.item.label) and _is_under_heading(entry, brief)
    if is_clear:
        return title
    return words.say("sub-item-under", title=title, heading=cite_item(label.heading, brief, words))


def _is_under_heading(entry: ItemBrief, brief: MeetingBrief) -> bool:
    """Return whether nothing but other parts of an item's heading comes between the two, in one part of the agenda."""
    headings = {ident: label.heading for ident, label in brief.labels.items()}
    heading = headings.get(entry.item.id)
    beside = [other.item.id for _, other in (brief.part_one if entry.confidential is None else brief.part_two)]
    if heading is None or heading not in beside:
        return False
    between = beside[beside.index(heading) + 1 : beside.index(entry.item.id) + 1]
    return bool(between) and all(heading in list_headings(ident, headings) for ident in between)


def is_named_by_heading(entry: ItemBrief, brief: MeetingBrief) -> bool:
    """Return whether a confidential part has neither a number nor a letter, so that Part I does not mention it."""
    label = brief.labels[entry.item.id]
    return bool(label.heading) and entry.item.confidential is not None and not (label.is_numbered or label.letter)


def listed_title(entry: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    """Return a short title for a menu or a sentence. It has its number if the agenda's numbers were typed."""
    title = menu_title(entry, brief.menu_numbers if Shown.AGENDA in brief.shown else {}, words)
    return add_letter(_tell_apart(title, entry, brief, words), entry, brief, words)


def menu_title(entry: ItemBrief, numbers: Mapping[str, str], words: Words) -> str:
    """Like `listed_title`, from a meeting's `menu_numbers`."""
    return f"{numbers.get(entry.item.id, '')} {item_title(entry, words, TITLE)}".lstrip()


def add_number(text: str, entry: ItemBrief, brief: MeetingBrief, *, is_alone: bool = False) -> str:
    """Put an item's number before text about it. `is_alone` means that the item above it is not shown."""
    if Shown.AGENDA not in brief.shown:  # A guest sees only their own items, from which no number can be worked out.
        return f"{entry.item.label} {text}" if entry.item.label not in (None, "", SUB_ITEM) else text
    label = brief.labels.get(entry.item.id)
    if label is None or not label.shown:
        return text
    return f"{label.alone if is_alone else label.shown} {text}"


def add_letter(text: str, entry: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    """Put "Confidential item A" before text about an item that is cited in that way."""
    label = brief.labels.get(entry.item.id) if entry.confidential is not None and Shown.AGENDA in brief.shown else None
    if label is None or not label.letter:
        return text
    key = "item-lettered.alone" if text == words.called(WITHHELD) else "item-lettered"
    return words.say(key, letter=label.letter, text=text)


def find_proposer(entry: ItemBrief) -> str:
    """Return who suggested an item. For a sub-committee's report it is the sender, even if someone else added it."""
    return entry.item.proposed_by if entry.report is None else entry.report.sent_by


def list_summary(entry: ItemBrief, words: Words) -> list[tuple[str, str]]:
    """Return an item's summary as labels and texts. Only the answers in a sub-committee's report have labels."""
    text, report = entry.item.words, entry.report
    if report is None or report.own is None or text != report.words:
        return [("", text)] if text else []
    answers = [("", report.own)]
    answers += [(words.say("agenda-report-attention"), report.attention or "")]
    answers += [(words.say("agenda-report-concern"), report.concern or "")]
    typed = "\n\n".join(answer for _, answer in answers if answer)
    answers.append(("", text.removeprefix(typed).strip() if text.startswith(typed) else ""))
    return [(label, answer) for label, answer in answers if answer]


def item_line(one: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    """Describe an item with its status, guests, recusals and decided motions. Open votes are left out."""
    line = item_stands(one, brief, words)
    line = with_guests(line, one, brief, words)
    if one.recused and not one.is_withheld:
        seats = words.listing([holder_of(brief.terms, seat, words) for seat in one.recused])
        line = words.say("item-and", first=line, second=words.say("item-recused", seats=seats))
    if not one.is_withheld and (chair := describe_chair(one, brief, words)):
        line = words.say("item-and", first=line, second=chair)
    if ended := [put_line(put, words) for put in one.put if not put.is_open]:
        line = words.say("item-and", first=line, second=" ".join(ended))
    return line


def describe_chair(item: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    """Say who took the chair for this item only. Empty if the chair was not handed over."""
    person = next((presence.person for presence in brief.presences if item.chair and presence.seat == item.chair), None)
    if person is None or item.chair == brief.sitting.presiding:
        return ""
    return words.say("item-chaired-by", who=who(brief, person))


def with_guests(said: str, one: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    """Append the names of an item's invited guests, if it has any, to the line `said`."""
    if not one.invited or one.is_withheld:
        return said
    names = words.listing([who(brief, guest) for guest in one.invited])
    return words.say("item-and", first=said, second=words.say("item-invited", names=names))


def item_stands(
    one: ItemBrief, brief: MeetingBrief, words: Words, most: int = TITLE, *, with_progress: bool = True
) -> str:
    """Return an item's title with its amount, any reason for confidentiality, its request and its status."""
    words = words.in_currency(brief.terms.currency)
    title = item_title(one, words, most)
    if one.about is not None and one.about.amount_pence:
        title = words.say("item-sum", title=title, amount=words.money(one.about.amount_pence))
    if one.item.confidential is not None and not _says_closed(one):
        title = words.say("item-confidential", title=title, reason=reason_kept(one.item.confidential))
    if one.asks:
        title = words.say("item-asks", title=title, asks=words.say(f"item-asks-{one.asks}"))
    now = brief.sitting.item == one.item.id and brief.sitting.state == "sitting"
    if not with_progress or (not now and (one.item.state == "accepted" or brief.follows_heading(one))):
        stop = describe_stop(one, words)
        return words.say("item-line", title=title, state=stop[:1].lower() + stop[1:]) if stop else title
    status = describe_current(brief, words) if now else describe_outcome(one, brief, words)
    return words.say("item-line", title=stress(title) if now else title, state=status)


def describe_current(brief: MeetingBrief, words: Words) -> str:
    """Give the status of the item that a meeting has reached. In a write-up, it is not being discussed now."""
    return words.say("item-state-recording" if brief.is_recorded_afterwards else "item-state-now")


def describe_stop(item: ItemBrief, words: Words) -> str:
    """Give the status of the decision to ratify or note, if it has been stopped. Its title would suggest otherwise."""
    status = item.status
    return label_status(status, words) if status is not None and status.may_act is MayAct.STOP else ""


def describe_outcome(one: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    """Describe an item's outcome in a few words. For a ratification, say how it stands now."""
    if held := name_held_answer(one, words):
        return held[:1].lower() + held[1:]
    was_refused = one.has_entry and one.answer is None and one.item.state == "done"
    if (was_refused or one.undecided is not None) and brief.sitting.state == "closed":
        return words.say("item-state-undecided")
    if one.answer is None or one.item.state != "done":
        return state_of_item(one.item, brief, words)
    status = name_ratification(one, one.answer, words)
    status = words.say("paper-short-declined", title=status) if one.is_declined else status
    return status[:1].lower() + status[1:]


def state_of_item(item: AgendaItem, brief: MeetingBrief, words: Words) -> str:
    """Describe an item's state in a few words, or say who left it off the agenda."""
    if item.left_off_by:
        return words.say("item-left-off-by", who=who(brief, item.left_off_by))
    return words.say(f"item-state-{item.state.value}")


def item_now(item: AgendaItem, brief: MeetingBrief, words: Words) -> str:
    """Return a sentence that says an item is on the agenda, or else what happened to it."""
    if item.state == "accepted":
        return words.say("item-on-agenda")
    return words.say("item-was", state=state_of_item(item, brief, words))


def name_non_members(conflicts: Iterable[Conflict | ItemConflict], brief: MeetingBrief) -> dict[str, str]:
    """Return names, by user ID, for the people who declared an interest in a seat that they do not hold.

    This stops a deputy's interest from being shown as the member's.
    """
    people = (
        conflict.declared_by for conflict in conflicts if brief.holders.get(conflict.seat) != conflict.declared_by
    )
    return {person: who(brief, person) for person in people}


def declared_on(one: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    """Say who declared an interest in an item, with each ruling, or return "" if no one did."""
    shown = [
        conflict
        for conflict in one.declared
        if conflict.declared_by not in one.former_members or conflict.ruling is None or conflict.seat in one.recused
    ]
    declared = interests(shown, (), brief.terms, words, brief.sitting.closed_at, others=name_non_members(shown, brief))
    return f"{words.say('declared-label')} {words.listing(declared)}." if declared else ""


def number_items(brief: MeetingBrief) -> dict[str, int]:
    """Return the position of each item that is on the agenda, by ID."""
    return {entry.item.id: number for number, entry in brief.agenda}


def list_shown(brief: MeetingBrief) -> list[ItemBrief]:
    """Return the items on the agenda, except withheld parts that nothing would tell from their heading."""
    return [entry for _, entry in brief.agenda if not (entry.is_withheld and is_named_by_heading(entry, brief))]


def render_numbered(lines: Sequence[tuple[ItemBrief, str]], brief: MeetingBrief, lead: str = "") -> list[Block]:
    """Render a line about each item after its number, in blocks that can be dropped from the end if they don't fit."""
    heading = paragraph(f"{lead}\n" if brief.has_typed_numbers else lead, bold=True) if lead else None
    if brief.has_typed_numbers:  # Slack's own lists can only count from 1.
        parts = list(map(paragraph, spaced([add_number(line, entry, brief) for entry, line in lines])))
        return in_pieces(rich(heading, *parts))
    return in_pieces(rich(heading, bullets((line for _, line in lines), numbered=True))) if lines else []


def render_outline(brief: MeetingBrief, words: Words) -> tuple[list[str], list[Block]]:
    """Return a message's lines and blocks for every item's number and title, and then the items awaiting agreement.

    It shows no progress, so a meeting doesn't cause edits. It leaves half of the message for whatever is being asked.
    """
    listed = [(entry, add_letter(item_title(entry, words, TITLE), entry, brief, words)) for entry in list_shown(brief)]
    lines = [add_number(title, entry, brief) for entry, title in listed]
    blocks = render_numbered(listed, brief, words.say("tomorrow-agenda"))
    if waiting := [item_title(entry, words, TITLE) for entry in brief.items if entry.item.state == "proposed"]:
        lines += [words.say("agenda-awaiting"), *waiting]
        blocks += in_pieces(rich(paragraph(words.say("agenda-awaiting"), bold=True), bullets(waiting)))
    return lines, fitted(blocks, BLOCKS_IN_MESSAGE // 2, TEXT_IN_MESSAGE // 2, words.say("cut-agenda"))


def render_rows(
    brief: MeetingBrief,
    words: Words,
    describe: Callable[[ItemBrief], list[str]],
    menu: Callable[[ItemBrief], Block | None] = lambda _: None,
    *,
    showing: str = "",
) -> list[Block]:
    """Render a row for each item. `describe` gives the lines below its title, and `menu` the control beside it.

    A long agenda has pages. This is the one with the item whose ID is `showing`, or else the first.
    """
    entries = [entry for entry in brief.items if entry.item.state != "not-taken"]
    index = next((index for index, entry in enumerate(entries) if entry.item.id == showing), 0)
    start = index - index % ITEMS_ON_PAGE
    groups: dict[str, list[Block]] = {"listed": [], "awaiting": []}
    for entry in entries[start : start + ITEMS_ON_PAGE]:
        title = numbered_title(entry, brief, words)
        lines = [
            strong(title),
            words.say("agenda-part-two") if entry.item.confidential is not None and not _says_closed(entry) else "",
            _describe_removed_heading(entry, brief, words),
            *describe(entry),
            describe_new_title(entry, words),
        ]
        # A section shows a web address as plain text, so lines with links go in a block of their own.
        links = [line for line in lines if any(kind == "link" for kind, _ in pieces(line))]
        rows = groups["listed" if is_listed(entry.item) else "awaiting"]
        rows.append(section(*(line for line in lines if line not in links), accessory=menu(entry)))
        rows += [rich(*map(paragraph, spaced(links)))] if links else []
    blocks = groups["listed"]
    blocks += [header(words.say("agenda-awaiting")), *groups["awaiting"]] if groups["awaiting"] else []
    turns = [
        button(action, words.say(f"button-{action.removeprefix('agenda.')}"), entries[first].item.id)
        for action, first in (
            ("agenda.earlier-items", start - ITEMS_ON_PAGE),
            ("agenda.later-items", start + ITEMS_ON_PAGE),
        )
        if 0 <= first < len(entries)
    ]
    return [*bounded(blocks, MAX_ROWS, words.say("agenda-rows-cut")), *([actions("pages", *turns)] if turns else [])]


def _describe_removed_heading(entry: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    heading = next((other for other in brief.left_off if other.item.id == entry.item.heading), None)
    return words.say("sub-item-of-removed", title=item_title(heading, words)) if heading else ""


def list_arrangements(entry: ItemBrief, brief: MeetingBrief, words: Words) -> list[str]:
    """Return an item's presenter and time, as far as they are set."""
    item = entry.item
    facts = [who(brief, item.presenter)] if item.presenter else []
    return [*facts, words.say("agenda-minutes", count=item.minutes_allowed)] if item.minutes_allowed else facts


def list_reason(entry: ItemBrief) -> list[str]:
    """Return a list with the reason why an item is confidential, unless it is not or its title has that."""
    return [] if entry.item.confidential is None or _says_closed(entry) else [reason_kept(entry.item.confidential)]


def describe_new_title(entry: ItemBrief, words: Words) -> str:
    title = entry.item.proposed_title
    return words.say("agenda-new-title", title=own(title, ITEM_TITLE_LIMIT)) if title else ""


def needs_agreement(brief: MeetingBrief) -> bool:
    """Return whether the agenda, or a change to it, has still to be agreed."""
    items = (entry.item for entry in brief.items if entry.item.state != "not-taken")
    is_changed = any(item.state == "proposed" or item.proposed_title for item in items)
    return is_changed or bool(brief.agenda_waits) or brief.sitting.agenda_agreed_at is None


def recalled(brief: MeetingBrief, words: Words) -> list[Block]:
    """Render the open risks and flagged matters that appear below an agenda, if there are any."""
    marks = brief.around.marks
    if not marks:
        return []
    lines = [mark_line(mark, brief.meeting.zone, words, whom=who(brief, mark.person)) for mark in marks[:EACH]]
    return [
        rich(paragraph(words.say("recalled-label"), bold=True), bullets(lines)),
        actions("recalled", button("matters.show", words.say("title-matters"), brief.body.id)),
    ]


def mark_line(one: Marked, zone: str, words: Words, *, whom: str = "") -> str:
    """Describe a risk or flagged matter: its title, whose attention it needs and when it was raised."""
    line = words.say(f"matter-{one.calls.value}", title=own(one.title, MAX_RECALLED_TITLE))
    whom = (whom or person(one.person)) if one.person else own(one.whom, NAME)
    if whom:
        line = words.say("matter-for", matter=line, whom=whom)
    return words.say("matter-since", matter=line, date=words.past(one.at, zone))


def missing_lines(reports: Iterable[MissingReport], terms: Terms, words: Words) -> list[str]:
    """Return a line for each missing report, such as "No monthly report on funds since 30 Nov (clause 4.1)"."""
    return [_describe_missing(report, terms, words) for report in reports]


def _describe_missing(missing: MissingReport, terms: Terms, words: Words) -> str:
    title = own(title_of(terms, missing.duty.title), 150)
    report = words.say(f"duty-{missing.duty.called}", title=title)
    cited = words.cited(missing.clause)
    if missing.since is None:
        return words.say("report-never", report=report, cited=cited)
    return words.say("report-missing", report=report, day=words.past(missing.since), cited=cited)


def render_extent(extent: Extent, words: Words) -> list[Block]:
    """List the covered parts, and name the next line. A long list loses its middle, because its end matters most."""
    names = [_name_line(part, extent, words) for part in extent.parts]
    if len(names) > _MAX_PARTS:
        names[_MAX_PARTS - 2 : -1] = [words.say("shared-ruling-items.more", count=len(names) - _MAX_PARTS + 1)]
    blocks = [rich(bullets(names))] if names else []
    if extent.stops_before is not None:
        blocks.append(section(words.say("extent-stops", line=_name_line(extent.stops_before, extent, words))))
    return blocks


def list_further_lines(extent: Extent, words: Words) -> list[tuple[str, str]]:
    """Return the ID and name of each line that "Also cover down to" offers."""
    return [(line.id, _name_line(line, extent, words)) for line in extent.further[:OPTIONS]]


def _name_line(item: AgendaItem, extent: Extent, words: Words) -> str:
    if item.title or item.kind is ItemKind.MATTER:
        title = words.called(own(item.title, LABEL))
    elif item.decision:  # Its reader may not be allowed to read that decision's title.
        title = words.say("extent-earlier-decision")
    else:
        title = words.say(_UNTITLED.get(item.kind, f"item-standing-{item.standing}"))
    return f"{extent.numbers.get(item.id, '')} {title}".strip()
