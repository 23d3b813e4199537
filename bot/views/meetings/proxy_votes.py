"""Proxy votes on a meeting's agenda items: the fields that ask for them, the officer's form and the receipt."""

from collections.abc import Collection, Mapping, Sequence
from datetime import date

from bot.rules.facts.record import Choice
from bot.services.briefs.absences import ProxyVotesForm
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief, OwnProxyCover, OwnProxyVote
from bot.services.briefs.messages import LodgedVotes
from bot.services.checks.fields import ITEM_TITLE_LIMIT
from bot.services.meetings.proxy_votes import ITEM_FIELD
from bot.services.participants.proxy_instructions import REST
from bot.text import Words, cut, holder_of, own, person, plainly
from bot.views.components import form, pages
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    asking_first,
    bullets,
    button,
    context,
    get_options,
    paragraph,
    rich,
    section,
)
from bot.views.components.cover import MAX_NAME_LENGTH, describe_meeting_reserve
from bot.views.components.form import Field, question
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.meetings.apologies import render_about_meeting, render_apologies
from bot.views.meetings.items import item_title, listed_title, menu_title
from bot.views.meetings.notice import heading
from bot.views.votes.forms import ask_how_received
from storage.facts.acting import FREE, NO_VOTE

RECORD, MEMBER, DISOWN = "proxyvotes.record", "proxyvotes.member", "proxyvotes.disown"
WITHDRAW = "proxyvotes.withdraw"
BLANK = "blank"
"""The option that gives no vote on an item. Slack has no way to clear every kind of choice."""
LATER_ITEMS = "later-items"
MAX_ITEMS, MAX_TITLE = 80, 120
"""A modal holds 100 blocks."""
MAX_MEETINGS = 3
MAX_UNUSED = 15
"""A receipt must keep room for the votes that its reader can object to."""


def ask_votes(
    items: Sequence[ItemBrief],
    answers: Mapping[str, str],
    others: Mapping[str, str],
    scope: str,
    words: Words,
    *,
    numbers: Mapping[str, str] | None = None,
    inherited: Collection[str] = (),
) -> list[Block]:
    """Render a field for each item, with `others` after the votes. One that `answers` lacks has no preset.

    Slack keeps a choice within one `scope`. The items for which a modal has no room share one field. `inherited` has
    the headings whose vote a blank sub-item is said to take.
    """
    choices = [*((choice.value, words.say(f"choice-{choice}")) for choice in Choice), *others.items()]
    headings = {entry.item.heading for entry in items}
    blocks = []
    for entry in items[:MAX_ITEMS]:
        ident = entry.item.id
        label = cut(plainly(menu_title(entry, numbers or {}, words)), MAX_TITLE)
        hint = _build_hint(entry, words, is_heading=ident in headings)
        field = Field(name=f"{ITEM_FIELD}{ident}", label=label, hint=hint, action=f"vote~{scope}")
        labels = dict(choices)
        if entry.item.heading in inherited:
            labels[BLANK] = words.say("proxy-votes-as-heading")
        entered = (answers[ident] or BLANK) if ident in answers else ""
        blocks.append(form.chosen(field, list(labels.items()), entered=entered))
    votes = [(value, label) for value, label in choices if value != BLANK]
    if later := items[MAX_ITEMS : MAX_ITEMS + form.MAX_CHOICES // len(votes)]:
        options = [
            (f"{entry.item.id} {value}", words.say("colon", label=label, said=menu_title(entry, numbers or {}, words)))
            for entry in later
            for value, label in votes
        ]
        field = question(LATER_ITEMS, "proxy-votes-later", words, optional=True, action=f"votes~{scope}")
        blocks.append(form.several(field, options, entered={f"{item} {answer}" for item, answer in answers.items()}))
    if len(items) > MAX_ITEMS + len(later):
        blocks.append(context(words.say("proxy-votes-too-many", count=MAX_ITEMS + len(later))))
    return blocks


def _build_hint(entry: ItemBrief, words: Words, *, is_heading: bool) -> str:
    hints = [words.say("proxy-votes-heading")] if is_heading else []
    if entry.item.state == "done" or any(not put.is_open for put in entry.put):
        hints.append(words.say("proxy-votes-decided"))
    elif entry.about and entry.about.amount_pence:
        hints.append(words.money(entry.about.amount_pence))
    return " ".join(hints)


def read_votes(entered: Mapping[str, str], blocks: Sequence[Block] = ()) -> dict[str, str]:
    """Return the answer for each item on a form: a `Choice`, `NO_VOTE`, or "" if it is left blank."""
    fields = ((name, value) for name, value in entered.items() if name.startswith(ITEM_FIELD))
    shared = (block["element"] for block in blocks if block.get("block_id") == LATER_ITEMS)
    blank = {option["value"].partition(" ")[0]: "" for element in shared for option in get_options(element)}
    answers = {name.removeprefix(ITEM_FIELD): "" if value == BLANK else value for name, value in fields}
    return answers | blank | dict(_list_later_votes(entered))


def check_later_votes(entered: Mapping[str, str], words: Words) -> dict[str, str]:
    """Return the form's error if an item has been given two votes."""
    votes = _list_later_votes(entered)
    return {LATER_ITEMS: words.say("proxy-votes-later.twice")} if len(dict(votes)) < len(votes) else {}


def _list_later_votes(entered: Mapping[str, str]) -> list[tuple[str, str]]:
    chosen = (value.partition(" ") for value in entered.get(LATER_ITEMS, "").split(",") if value)
    return [(item, vote) for item, _, vote in chosen]


def render_recording_form(options: ProxyVotesForm, words: Words) -> Block:
    """Render the form with which an officer lodges the proxy votes that a member sent to them."""
    words = words.in_currency(options.meeting.terms.currency)
    brief, proxy = options.meeting, options.proxy
    if options.barred is not None:
        return pages.refusal(options.barred, brief.terms, words)
    if not options.absent or not (options.items or options.member):
        return pages.page(
            words, "proxy-votes", [words.say("proxy-votes-no-items" if options.absent else "proxy-votes-no-one")]
        )
    absent = [(member, _name(brief, member)) for member in options.absent]
    member = form.one_of(
        Field(name="member", label=words.say("column-member"), action=MEMBER), absent, entered=options.member
    )
    blocks = [context(heading(brief, words)), {**member, "dispatch_action": True}]
    if proxy is not None and proxy.recorded_by:
        blocks.append(context(words.say("proxy-votes-removing")))
    if proxy is not None and proxy.holder and proxy.recorded_by is None:
        blocks.append(context(words.say("proxy-votes-held-by", who=_name(brief, proxy.person))))
    else:
        holders = [(voter, _name(brief, voter)) for voter in options.voters if voter != options.member]
        action, is_unheld = f"holder~{proxy.id if proxy else ''}", proxy is not None and proxy.holder is None
        field = question("holder", "proxy-votes-holder", words, action=action, optional=is_unheld)
        blocks.append(form.one_of(field, holders, entered=proxy.person if proxy else ""))
    blocks += [
        ask_how_received(words),
        form.day(question("received_on", "proxy-votes-day", words), entered=options.last_day.isoformat()),
        *_ask_recorded_votes(options, words),
    ]
    return form.sheet(
        RECORD, "proxy-votes", blocks, words, about=f"{brief.meeting.id} {proxy.id if proxy else ''}".strip()
    )


def _ask_recorded_votes(options: ProxyVotesForm, words: Words) -> list[Block]:
    proxy, rule = options.proxy, options.meeting.terms.proxies
    answers = {entry.item.id: options.recorded.get(entry.item.id, "") for entry in options.items}
    is_own = proxy is not None and proxy.recorded_by is None
    blank = words.say("proxy-votes-unchanged" if is_own or options.answered else "proxy-votes-blank")
    scope = proxy.id if proxy else ""
    others = {NO_VOTE: words.say("proxy-votes-taken-back")} if options.has_own_votes else {}
    blocks = ask_votes(
        options.items, answers, {**others, BLANK: blank}, scope, words, numbers=options.meeting.menu_numbers
    )
    if rule is not None and not rule.must_be_instructed and not is_own:
        field = Field(name="rest", label=words.say("proxy-votes-rest"), optional=True, action=f"rest~{scope}")
        ticked = [FREE] if options.recorded.get(REST) else []
        blocks.append(form.ticked(field, [(FREE, words.say("proxy-votes-rest.free"), "")], entered=ticked))
    return blocks


def offer_recording(brief: MeetingBrief, words: Words) -> list[Block]:
    """Return Lodge proxy vote, for those who can use it."""
    is_officer = brief.reader is not None and brief.reader.is_officer
    is_open = brief.terms.proxies is not None and brief.sitting.state != "stood-down"
    is_open = is_open and not brief.sitting.has_approved_minutes
    return [button(RECORD, words.say("title-proxy-votes"), brief.meeting.id)] if is_officer and is_open else []


def ask_different_question(item: ItemBrief, brief: MeetingBrief, words: Words) -> list[Block]:
    """Say who has a proxy vote on an item, but never which way, and ask whether it applies to this motion."""
    if not item.instructed:
        return []
    names = words.listing(holder_of(brief.terms, seat, words.naming(brief.held)) for seat in item.instructed)
    hint = plainly(words.say("proxy-votes-apply", who=names, count=len(item.instructed)))
    field = Field(name="different", label=words.say("proxy-votes-label"), hint=hint, optional=True)
    return [form.ticked(field, [("yes", words.say("proxy-votes-different"), words.say("proxy-votes-different.gloss"))])]


@renders("proxy-votes")
def render_receipt(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Show a member their proxy votes. The notification has no item and no choice."""
    apologies, apology_rows = _render_own_apologies(brief, data, words)
    proxy, recorder = brief.own_proxy, text_of(data, "by")
    if (state := text_of(data, "state")) or proxy is None:
        lead = words.say(f"proxy-votes-{state or 'ended'}")
        return render_about_meeting(brief, words, lead, apologies, *apology_rows)
    changed_first = sorted(brief.own_proxy_votes, key=lambda vote: not vote.is_changed)
    votes = [_describe_lodged(vote, brief, words) for vote in changed_first]
    notes = [_describe_rest(proxy, brief, words)]
    if brief.sitting.state == "closed":
        notes = [words.say("proxy-votes-over")]
    lead = words.say("proxy-votes-lodged" if votes or proxy.has_votes else "proxy-votes-all-free")
    if recorder and (received_on := text_of(data, "received_on")):
        day = words.plain_day(date.fromisoformat(received_on))
        lead = words.say("proxy-votes-recorded", who=_name(brief, recorder))
        notes.insert(
            0, words.say("proxy-votes-received", how=words.say(f"received-{text_of(data, 'received')}"), day=day)
        )
    if data.get("is_agenda_changed") and any(vote.is_changed for vote in brief.own_proxy_votes):
        lead = words.say("proxy-votes-agenda-changed")
    row = _list_receipt_buttons(brief, is_recorded=bool(recorder), words=words)
    blocks = [*([rich(bullets(votes))] if votes else []), *([actions("proxyvotes", *row)] if row else [])]
    if separated := next((entry for entry in brief.items if entry.item.id == data.get("separated")), None):
        lead = words.say("sub-item-separated")
        blocks.insert(0, section(words.say("sub-item-separated.vote", title=listed_title(separated, brief, words))))
    return render_about_meeting(brief, words, lead, list(dict.fromkeys([*apologies, *notes])), *blocks, *apology_rows)


def _describe_rest(proxy: OwnProxyCover, brief: MeetingBrief, words: Words) -> str:
    key = f"proxy-votes-rest-{proxy.rest if proxy.rest in (FREE, NO_VOTE) else 'set'}"
    if proxy.mandate.holder is None:
        return words.say(f"{key}.unheld")
    reserve = describe_meeting_reserve(brief.around.absent.get(proxy.mandate.seat), brief.names, words)
    return reserve or words.say(key, who=_name(brief, proxy.mandate.person))


def render_lodged(lodged: Sequence[LodgedVotes], words: Words) -> list[Block]:
    """List a member's lodged votes, which count whichever cover they now choose."""
    blocks = []
    for entry in lodged[:MAX_MEETINGS]:
        brief = entry.meeting
        votes = [_name_vote(vote, brief, words) for vote in entry.votes[:MAX_UNUSED]]
        if len(entry.votes) > MAX_UNUSED:
            votes.append(words.say("proxy-votes-more", count=len(entry.votes) - MAX_UNUSED))
        if entry.general:
            votes.append(
                words.say("colon", label=words.say("proxy-votes-rest"), said=_name_answer(entry.general, words))
            )
        lead = words.say("proxy-votes-listed", day=words.due(brief.meeting.held_at, brief.meeting.zone))
        blocks += [rich(paragraph(lead), bullets(votes))] if votes else []
    return blocks


def _render_own_apologies(brief: MeetingBrief, data: Data, words: Words) -> tuple[list[str], list[Block]]:
    seat = brief.apologies_seat
    if not seat or brief.sitting.state != "called" or data.get("state") == "replaced":
        return [], []
    lines, row = render_apologies(brief, seat, words)
    return lines, [row]


def _describe_lodged(vote: OwnProxyVote, brief: MeetingBrief, words: Words) -> str:
    lines = [_name_vote(vote, brief, words)]
    if vote.is_removed:
        lines.append(words.say("proxy-votes-item-removed"))
    elif vote.former_title:
        lines.append(words.say("proxy-votes-item-renamed", title=item_title(vote.entry, words)))
        if brief.sitting.state != "closed" and vote.answer != NO_VOTE:
            lines.append(words.say("proxy-votes-still-counts", choice=vote.answer))
    if vote.covers_parts:
        lines.append(words.say("proxy-votes-heading"))
    return "\n".join(lines)


def _name_vote(vote: OwnProxyVote, brief: MeetingBrief, words: Words) -> str:
    """Give a vote with the title that its item had when it was lodged."""
    title = own(vote.former_title, ITEM_TITLE_LIMIT) or own(listed_title(vote.entry, brief, words), MAX_TITLE)
    return words.say("colon", label=title, said=_name_answer(vote.answer, words))


def render_unused(brief: MeetingBrief, words: Words) -> list[Block]:
    """List, for the meeting's receipt, the reader's proxy votes that were unused when it closed."""
    blocks = []
    for key, is_unused in (("proxy-votes-unused", True), ("proxy-votes-used-since", False)):
        votes = [_name_vote(vote, brief, words) for vote in brief.own_proxy_votes if vote.is_unused is is_unused]
        if votes:
            more = [words.say("proxy-votes-more", count=len(votes) - MAX_UNUSED)] if len(votes) > MAX_UNUSED else []
            blocks.append(rich(paragraph(words.say(key, count=len(votes))), bullets([*votes[:MAX_UNUSED], *more])))
    return blocks


def warn_of_votes(leave_out: Block, entry: ItemBrief, brief: MeetingBrief, words: Words) -> Block:
    """Make a Leave out button ask first if its item has a proxy vote."""
    if entry.item.id not in brief.proxy_voted:
        return leave_out
    label = words.say("button-leave-out")
    return asking_first(leave_out, label, words.say("proxy-votes-remove-warning"), label, words.say("close-form"))


def _name_answer(answer: str, words: Words) -> str:
    return words.say("proxy-votes-none" if answer == NO_VOTE else f"choice-{answer}")


def _list_receipt_buttons(brief: MeetingBrief, *, is_recorded: bool, words: Words) -> list[Block]:
    row = []
    if brief.sitting.state in ("called", "sitting") and not brief.has_dispersed:
        row.append(button("proxyvotes.change", words.say("button-proxy-votes-change"), brief.meeting.id))
        if brief.own_proxy is not None and brief.own_proxy.has_votes and not is_recorded:
            label, title, warning = map(
                words.say, ("button-votes-withdraw", "votes-withdraw-sure", "votes-withdraw-sure.text")
            )
            row.append(
                asking_first(button(WITHDRAW, label, brief.meeting.id), title, warning, label, words.say("close-form"))
            )
    if is_recorded and not brief.sitting.has_approved_minutes and brief.sitting.state != "stood-down":
        label, title, warning = map(words.say, ("title-object", "entry-refuse-title", "proxy-votes-disown-sure"))
        row.append(
            asking_first(button(DISOWN, label, brief.meeting.id), title, warning, label, words.say("close-form"))
        )
    return row


@renders("proxy-votes-disowned")
def render_disowned(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Tell an officer that a member says the proxy votes that they lodged are wrong."""
    lead = words.say("proxy-votes-objected", who=_name(brief, text_of(data, "member")))
    row = [actions("proxyvotes", *offered)] if (offered := offer_recording(brief, words)) else []
    return render_about_meeting(brief, words, lead, [words.say("proxy-votes-objected.effect")], *row)


def _name(brief: MeetingBrief, ident: str) -> str:
    return own(brief.names.get(ident, ""), MAX_NAME_LENGTH) or person(ident)
