"""The forms and messages that record an interest in a vote, ask for a ruling, and announce or change it."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.rules.conduct.actors import can_deputies_vote
from bot.rules.facts.findings import Waiting
from bot.rules.facts.record import Channel, Ruling
from bot.rules.terms.interests import KINDS, NOT_DESCRIBED, UNSTATED
from bot.rules.terms.parts import Terms
from bot.services.briefs.decision import ConflictBrief, DecisionBrief
from bot.services.conflicts.declaring_and_ruling import RulingToChange
from bot.text import HOME_ZONE, Words, body_words, holder_of, own, own_lines, person, strong, title_of
from bot.views.components import form, pages
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    asking_first,
    button,
    context,
    discreetly,
    menu,
    paragraph,
    quote,
    rich,
    section,
    select_menu,
)
from bot.views.components.fields import carrier
from bot.views.components.form import Field, question
from bot.views.components.labels import name_directors
from bot.views.components.message_parts import Data, is_asked_elsewhere, renders, text_of
from bot.views.decisions import buttons
from bot.views.decisions.interests import (
    after_close,
    describe_withdrawal,
    many_recused,
    render_answer_buttons,
    render_ask_button,
)
from bot.views.decisions.layout import (
    Heading,
    Part,
    Quote,
    by_names,
    compose,
    compose_about,
    get_first_name,
    get_title,
    presiding,
)
from bot.views.decisions.status import disputed, get_headline
from bot.views.decisions.turnout import if_barred, no_way
from bot.views.decisions.wording import running, seat_title, until, what_follows
from bot.views.votes.receipts import list_vote_effects
from storage.facts import InError

MAX_NATURE_LENGTH = 500

Choices = tuple[tuple[str, str], ...]

REMOTE: Choices = (
    ("conflict.rule.take-part", "button-take-part"),
    ("conflict.rule.speak", "button-speak"),
    ("conflict.rule.withdraw", "button-withdraw-member"),
)
AT_MEETING = REMOTE
SEND_ALTERNATE = "conflict.rule.send-alternate"
AFTER_CLOSE = (("conflict.rule.take-part", "count-in"), ("conflict.rule.speak", "count-out"))

TITLE_LIMIT, TEXT_LIMIT = 150, 500
MAX_ITEMS = 16
_LABELS = {
    Ruling.TAKE_PART: "button-take-part",
    Ruling.SPEAK: "button-speak",
    Ruling.WITHDRAW: "button-withdraw-member",
    Ruling.SEND_ALTERNATE: "ruling-let-alternate",
}

NATURE = 2000
MAX_BUTTONS = 3

REASON, TITLE = 500, 150


def can_record_interest(brief: DecisionBrief) -> bool:
    if brief.reader is None or not brief.reader.is_secretariat or brief.withheld:
        return False
    return brief.decision.channel is not Channel.MEETING and not brief.terms.conflicts.members_decide


def render_recording_form(brief: DecisionBrief, words: Words) -> Block:
    members = {
        who: carrier(brief.names.get(who, ""), seat_title(brief, seat.seat), words)
        for seat in brief.seats
        for who in (seat.person, seat.alternate)
        if who and seat.seat in brief.terms.voters
    }
    kinds = [(kind, words.say(f"conflict-kind-{kind}"), "") for kind in KINDS]
    blocks = [
        section(strong(get_title(brief, words)), words.say("record-interest-intro")),
        form.chosen(question("member", "console-declarer", words), list(members.items())),
        form.picked(Field(name="kind", label=words.say("interest-kind"), optional=True), kinds),
        form.typed(question("nature", "console-nature", words, optional=True), lines=True, most=MAX_NATURE_LENGTH),
        context(brief.decision.ref),
    ]
    return form.sheet("conflict.record", "record-interest", blocks, words, about=brief.decision.id)


def render_receipt(brief: DecisionBrief, conflict: ConflictBrief, words: Words) -> Message:
    """Tell a member what was recorded in their name. The notification does not say what the interest is."""
    lead = words.say("interest-recorded", who=by_names(brief, [conflict.declaration.recorded_by or ""], words))
    parts: list[Part] = []
    if conflict.declaration.nature != NOT_DESCRIBED and not brief.withheld:
        parts.append(Quote(own_lines(conflict.declaration.nature, MAX_NATURE_LENGTH)))
    if conflict.asked and conflict.declaration.in_error is None:
        parts += [
            words.say("interest-done.vote", who=by_names(brief, [conflict.asked], words)),
            words.say("record-interest-wrong"),
            actions("in-error", render_ask_button(conflict.declaration.id, words)),
        ]
    facts = [] if conflict.declaration.kind == UNSTATED else [words.say(f"conflict-kind-{conflict.declaration.kind}")]
    blocks = compose_about(brief, words, lead, *parts, facts=facts).blocks
    return Message(compose_about(brief, words, lead).text, blocks)


def describe_recorder(brief: DecisionBrief, conflict: ConflictBrief, words: Words) -> list[str]:
    if conflict.declaration.recorded_by is None:
        return []
    return [words.say("record-interest-by", who=by_names(brief, [conflict.declaration.recorded_by], words))]


def rulings(channel: Channel, *, instead: bool) -> Choices:
    """List the rulings on an open vote, as (action ID, label key). `instead`: a deputy could vote for the member."""
    choices = AT_MEETING if channel is Channel.MEETING else REMOTE
    return (*choices, (SEND_ALTERNATE, "button-send-alternate")) if instead else choices


def by_name(name: str, seat: str, words: Words) -> str:
    """Return a plain name with its seat, such as "Huw (Dental Lead)", or only the seat if there is no name."""
    return words.say("seat-of", person=own(name, 80), seat=seat) if name else seat


def final_rulings(conflict: str, ref: str, who: str, words: Words) -> list[Block]:
    """Return the buttons that count a member in or out after the close. They are final, so they ask first.

    `who` names the member who declared the interest.
    """
    title, close = words.say("ruling-title"), words.say("close-form")
    controls = []
    for action, name in AFTER_CLOSE:
        label = words.say(f"button-{name}")
        control = button(action, label, conflict, words.say("button-about", label=label, ref=ref))
        controls.append(asking_first(control, title, words.say(f"ruling-sure-{name}", ref=ref, who=who), label, close))
    return controls


@renders("conflict-ruled")
def conflict_ruled(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell the member who declared an interest what the ruling means for their vote, or that it was recorded."""
    conflict_id = text_of(data, "conflict")
    if data.get("is_receipt") and (
        entry := next((row for row in brief.conflicts if row.declaration.id == conflict_id), None)
    ):
        return render_receipt(brief, entry, words)
    if text_of(data, "withdrawal"):
        return _render_withdrawal(brief, data, words)
    in_error = [render_ask_button(conflict_id, words)] if data.get("can_withdraw") else []
    ruling = text_of(data, "ruling") or _find_ruling(brief, conflict_id)
    if not ruling:
        return compose_about(brief, words, words.say("ruled-unknown"))
    facts = {"who": _name_ruler(brief, data, words), **body_words(brief.terms)}
    own_seats = (conflict.declaration.seat for conflict in brief.conflicts if conflict.declaration.id == conflict_id)
    is_directors = any(map(brief.terms.is_left_to_directors, own_seats))
    if ruling == "take-part" and _is_barred_by_another(brief, conflict_id):
        cleared = words.say("directors-ruled.another" if is_directors else "ruled-another", **facts)
        return compose_about(brief, words, words.say("ruled-still-barred"), cleared)
    ruled_by = "directors-ruled" if is_directors else "ruled-by"
    was_asked = any(
        conflict.declaration.id == conflict_id and conflict.declaration.raised_by for conflict in brief.conflicts
    )
    parts: list[Part] = [
        words.say("ruled-abstains-no-more" if was_asked and ruling == "take-part" else ruled_by, **facts)
    ]
    if text_of(data, "ballot"):
        parts.append(words.say("ruled-void"))
    parts += list_vote_effects(data, words)
    if ruling == "send-alternate" and _has_restored_seat(data):
        parts.append(actions("in-error", *in_error) if in_error else "")
    elif ruling == "send-alternate":
        send = buttons.about(brief, "alternate.send", words.say("button-alternate", **body_words(brief.terms)), words)
        parts += [words.say("ruled-no-count-yet"), *([actions("send", send, *in_error)] if running(brief) else [])]
    elif ruling != "take-part":
        parts += [words.say("ruled-no-count"), actions("in-error", *in_error) if in_error else ""]
    elif running(brief) and not brief.is_being_recorded:
        parts += _offer_vote(brief, data, words, in_error)
    return compose_about(brief, words, words.say(f"ruled-{ruling}", **facts), *parts)


def _render_withdrawal(brief: DecisionBrief, data: Data, words: Words) -> Message:
    answer = text_of(data, "withdrawal")
    lead, detail = describe_withdrawal(answer, by_names(brief, [text_of(data, "by")], words), words)
    parts: list[Part] = [detail, *list_vote_effects(data, words)]
    if answer == InError.AGREED and _is_barred_by_another(brief, text_of(data, "conflict")):
        parts.append(words.say("ruled-still-barred"))
    elif answer == InError.AGREED and running(brief) and not brief.is_being_recorded:
        parts += _offer_vote(brief, data, words, [])
    return compose_about(brief, words, lead, *parts)


def _has_restored_seat(data: Data) -> bool:
    """Return whether the member's seat has its vote back. A proxy that they hold is another seat's."""
    restored = data.get("restored")
    return isinstance(restored, list | tuple) and any(what != "held" for what in restored)


def _offer_vote(brief: DecisionBrief, data: Data, words: Words, in_error: list[Block]) -> list[Part]:
    """Offer the vote, unless the seat's vote stands or a live request asks for it."""
    others, reader = actions("in-error", buttons.needed(brief, words), menu(*in_error)), brief.reader
    if _has_restored_seat(data) or (reader is not None and reader.my_ballot is not None):
        return [others]
    if reader is not None and reader.deputy_vote is not None and not reader.deputy_vote.can_replace:
        return [words.say("you-voted-by", who=by_names(brief, [reader.deputy_vote.person], words)), others]
    deadline = words.say("ruled-take-part-by", moment=until(brief, words))
    if is_asked_elsewhere(brief):
        return [deadline, words.say("request-elsewhere"), others]
    return [deadline, buttons.voting(brief, words, *filter(None, [menu(*in_error)]))]


def _is_barred_by_another(brief: DecisionBrief, conflict_id: str) -> bool:
    """Return whether the person with this interest has been recused because of another interest."""
    people = {
        conflict.declaration.declared_by for conflict in brief.conflicts if conflict.declaration.id == conflict_id
    }
    others = (
        conflict
        for conflict in brief.conflicts
        if conflict.declaration.id != conflict_id and conflict.declaration.declared_by in people
    )
    return any(conflict.declaration.ruling is not None and conflict.declaration.ruling.recuses for conflict in others)


@renders("ruling-given")
def ruling_given(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell the channel about a ruling after the close, and the result that it leads to."""
    facts = {
        "who": by_names(brief, [text_of(data, "by")], words),
        "seat": holder_of(brief.terms, text_of(data, "of_seat"), words),
    }
    key = "directors-ruled." if brief.terms.is_left_to_directors(text_of(data, "of_seat")) else "ruling-given-"
    lead = words.say(f"{key}{_get_direction(data)}", **facts)
    return compose_about(brief, words, lead, _describe_result(brief, words), what_follows(brief, words))


@renders("ruled-after-close")
def ruled_after_close(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell the member who declared an interest whether they count, and the result."""
    key = "directors-ruled" if brief.terms.is_left_to_directors(text_of(data, "of_seat")) else "ruled-by"
    ruled_by = words.say(key, who=by_names(brief, [text_of(data, "by")], words))
    parts = (ruled_by, _describe_result(brief, words), disputed(brief, words), buttons.explain(brief, words))
    return compose_about(brief, words, words.say(f"ruled-after-close-{_get_direction(data)}"), *parts)


def _get_direction(data: Data) -> str:
    return "in" if text_of(data, "ruling") == "take-part" else "out"


def _describe_result(brief: DecisionBrief, words: Words) -> str:
    if brief.outcome is None:
        return ""
    return words.say("ruling-given-result", result=get_headline(brief, brief.outcome, words).text)


def _name_ruler(brief: DecisionBrief, data: Data, words: Words) -> str:
    conflict = next((c for c in brief.conflicts if c.declaration.id == text_of(data, "conflict")), None)
    return (
        by_names(brief, [conflict.declaration.ruled_by], words)
        if conflict and conflict.declaration.ruled_by
        else presiding(brief, words)
    )


def _find_ruling(brief: DecisionBrief, conflict: str) -> str:
    declared = next((c for c in brief.conflicts if c.declaration.id == conflict), None)
    return declared.declaration.ruling.value if declared and declared.declaration.ruling else ""


@renders("earlier-ruling")
def render_notice(_brief: object, data: Data, words: Words) -> Message | None:
    """Render the notice for the member, or for the person who can change the ruling."""
    ruled_at, successor, committee_words = text_of(data, "ruled_at"), text_of(data, "successor"), data.get("words")
    if not ruled_at:
        return None
    facts = {
        **body_words(None),
        **(committee_words if isinstance(committee_words, dict) else {}),
        "member": person(text_of(data, "person"), words.say("somebody")),
        "who": person(text_of(data, "by"), words.say("somebody")),
        "successor": person(successor, words.say("somebody")),
        "date": words.past(datetime.fromisoformat(ruled_at), text_of(data, "zone") or HOME_ZONE),
    }
    if data.get("directors") is True and data.get("by") != data.get("person"):
        facts["who"] = name_directors(str(facts["who"]), words)
    reader = "own" if data.get("own") is True else "successor" if successor else "member"
    heading, title = words.say(f"earlier-ruling-{reader}.heading", **facts), own(text_of(data, "title"), TITLE_LIMIT)
    lines = [words.say(f"earlier-ruling-{reader}", **facts)]
    if reader != "successor" and (recorder := text_of(data, "entered_by")):
        lines = [words.say(f"interest-account.earlier-{reader}", **{**facts, "who": person(recorder)})]
    if text_of(data, "ruling") == Ruling.SEND_ALTERNATE and not successor:
        lines.append(words.say("earlier-ruling-alternate", **facts))
    items = data.get("items")
    if isinstance(items, list) and len(items) > 1:
        notice = _compose_list(Heading(heading), lines, items, words, can_change=reader == "member")
    else:
        row = [change_button(text_of(data, "conflict") or "-", words)] if reader == "member" else []
        notice = compose(Heading(heading), title, *lines, *row)
    return discreetly(notice, heading) if data.get("confidential") else notice


def _compose_list(heading: Heading, lines: list[str], items: list[Data], words: Words, *, can_change: bool) -> Message:
    """Each item has its own button, because changing the ruling on one part leaves the others as they are."""
    subject = words.say("shared-ruling-items", count=len(items))
    titles = {
        text_of(item, "conflict"): words.called(own(text_of(item, "title"), TITLE_LIMIT)) for item in items[:MAX_ITEMS]
    }
    more = words.say("shared-ruling-items.more", count=len(items) - MAX_ITEMS) if len(items) > MAX_ITEMS else ""
    notice = compose(heading, subject, *lines, *titles.values(), more)
    if not can_change:
        return notice
    label = words.say("title-change-ruling")
    rows = [section(title, accessory=button("ruling.change", label, entry)) for entry, title in titles.items()]
    return Message(notice.text, compose(heading, subject, *lines, *rows, more).blocks)


def change_button(conflict: str, words: Words) -> Block:
    return actions("change-ruling", button("ruling.change", words.say("title-change-ruling"), conflict))


def list_change_buttons(names: Mapping[str, str], words: Words) -> list[Block]:
    """Return a button for each ruling, given the member's name by its ID. If there are several, each says whose."""
    label = words.say("title-change-ruling")
    return [
        button("ruling.change", words.say("colon", label=label, said=name) if len(names) > 1 else label, conflict)
        for conflict, name in names.items()
    ]


def render_change_form(current: RulingToChange | None, words: Words, *, is_for_part: bool = False) -> Block:
    """Render the form for changing the ruling on a member's interest, or say that there is none to change."""
    if current is None or (is_for_part and not current.parts):
        return pages.page(words, "change-ruling", [words.say("change-ruling-none")])
    own_words = body_words(current.terms)
    may_send = current.is_member and can_deputies_vote(current.terms)
    choices = [
        (ruling.value, words.say(key, **own_words), "")
        for ruling, key in _LABELS.items()
        if (is_for_part or ruling is not current.ruling) and (may_send or ruling is not Ruling.SEND_ALTERNATE)
    ]
    ruling = words.say(f"declared-{current.ruling}", **own_words)
    intro = words.say("change-ruling-intro", member=person(current.person), ruling=ruling)
    nature = [quote(own_lines(current.nature, TEXT_LIMIT))] if current.nature else []
    blocks = [
        rich(paragraph(own(current.title, TITLE_LIMIT), bold=True), paragraph(intro), *nature),
        form.picked(Field(name="ruling", label=words.say("change-ruling-which")), choices),
        form.typed(question("reason", "change-ruling-reason", words), lines=True, most=TEXT_LIMIT),
    ]
    if is_for_part:
        field = Field(name="part", label=words.say("ruling-for-part.which"), hint=words.say("ruling-for-part.hint"))
        blocks.insert(1, form.chosen(field, ((entry, own(name, TITLE_LIMIT)) for entry, name in current.parts)))
    return form.sheet("ruling.change", "change-ruling", blocks, words, about=current.conflict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Request:
    """What a request shows, whether its interest is in a vote or an agenda item. People are given by name."""

    conflict: str
    title: str
    public_title: str
    """What the notification may call the business."""
    summary: Sequence[str]
    """What the notification says in place of the interest."""
    is_confidential: bool
    footer: Sequence[str]
    member: str
    short_name: str
    kind: str
    nature: str
    vocabulary: Mapping[str, object]
    in_error: str
    ruling: str
    ruled_by: str
    """Empty if it was the reader."""
    is_open: bool
    can_rule: bool
    rulers: str
    choices: Sequence[Block]
    """A button for each ruling that can be given. Any after the third go in the menu."""
    notes: Sequence[str]
    """What depends on the ruling or, once it is given, any warnings."""
    deadline: str = ""
    details: Block | None = None
    change_later: Block | None = None
    change_for_part: Block | None = None
    extent: Sequence[Block] = ()
    """The lines of the agenda that the ruling would cover, and the menu that covers more."""
    is_recorded: bool = False
    """Someone entered what happened in the room, which has the effect of the ruling."""
    is_for_directors: bool = False
    """The other directors decide, and the reader only records that."""
    has_vote: bool = True
    entered_by: str = ""
    """Who entered the ruling as what happened or as a correction, if it was not given in Quorate."""


def render_request(request: Request, words: Words) -> Message:
    """Ask for a ruling, or show how the request ended. Only someone who can rule now gets buttons."""
    is_in_error = request.is_open and request.in_error == InError.ASKED
    is_waiting = is_in_error or (request.is_open and not request.ruling)
    ask = "directors-ask" if request.is_for_directors else "ruling-needed"
    lead: str | Heading
    parts: list[Part] = []
    if not is_waiting:
        lead, parts = _describe_answer(request, words), _render_follow_up(request, words)
    elif request.can_rule:
        lead = Heading(words.say("in-error-title" if is_in_error else ask))
        parts = _ask_to_withdraw(request, words) if is_in_error else _ask_for_ruling(request)
    else:
        lead = words.say("ruling-passed-on", who=request.rulers) if request.rulers else words.say("ruling-by-no-one")
    declared = words.say("item-ruling-asked", who=request.member, kind=request.kind)
    if request.nature == NOT_DESCRIBED:
        declared = declared.removesuffix(":")
    else:
        parts.insert(0, Quote(own_lines(request.nature, NATURE)))
    blocks = compose(lead, request.title, *parts, facts=[declared], footer=request.footer).blocks
    if request.is_confidential:
        return Message(compose(lead, request.public_title).text, blocks)
    if isinstance(lead, Heading) and request.deadline:
        lead = Heading(words.say("ruling-needed-by", moment=request.deadline))
    lines = (part for part in parts if isinstance(part, str))
    # The notification does not say what the interest is.
    return Message(compose(lead, request.title, *request.summary, *lines).text, blocks)


def _ask_for_ruling(request: Request) -> list[Part]:
    controls = [*request.choices, *filter(None, [request.details])]
    return [*request.notes, *request.extent, actions("ruling", *controls[:MAX_BUTTONS], menu(*controls[MAX_BUTTONS:]))]


def _ask_to_withdraw(request: Request, words: Words) -> list[Part]:
    answers = actions("ruling", *render_answer_buttons(request.conflict, words))
    standing = [_describe_answer(request, words)] if request.ruling else request.notes
    return [words.say("in-error-asked", name=request.short_name), *standing, answers]


def _describe_answer(request: Request, words: Words) -> str:
    if not request.ruling:
        return words.say("ruling-too-late")
    ruling = "in-error" if request.in_error == InError.AGREED else request.ruling
    if request.is_recorded and request.in_error != InError.AGREED:
        return words.say("minute-happened", who=request.short_name, ruling=ruling)
    if request.entered_by:
        return words.say("interest-account", who=request.entered_by, name=request.short_name, ruling=ruling)
    ruling = "no-vote" if ruling == "take-part" and not request.has_vote else ruling
    if request.is_for_directors and request.in_error != InError.AGREED:
        who = name_directors(request.ruled_by, words)
        return words.say("ruling-given-by", ruling=ruling, who=who, name=request.short_name, **request.vocabulary)
    key = "ruling-given-by" if request.ruled_by else "ruling-given-by-you"
    return words.say(key, ruling=ruling, who=request.ruled_by, name=request.short_name, **request.vocabulary)


def _render_follow_up(request: Request, words: Words) -> list[Part]:
    """Return any warning about a ruling's effect, and the way to change the ruling while that is possible."""
    if not request.ruling or not request.can_rule or request.in_error == InError.AGREED:
        return []
    if not request.is_open:
        return [request.change_later or ""]
    others = (choice for choice in request.choices if not choice["action_id"].endswith(f".{request.ruling}"))
    return [
        *request.notes,
        actions("ruling", select_menu(words.say("title-change-ruling"), *others), request.change_for_part),
    ]


@renders("conflict-ruling")
def conflict_ruling(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Render the request about an interest in a vote."""
    conflict = next(
        (conflict for conflict in brief.conflicts if conflict.declaration.id == text_of(data, "conflict")), None
    )
    if conflict is None:
        return None
    reader, ruling = brief.reader.person.id if brief.reader else None, conflict.declaration.ruling
    deadline = until(brief, words) if running(brief) and brief.decision.closes_at else ""
    waiting_for = brief.outcome.waiting_for if brief.outcome else frozenset()
    can_change = ruling is not None and ruling.recuses and Waiting.RATIFICATION in waiting_for
    has_no_ruler = (
        ruling is None and conflict.rulers == () and (Waiting.RULING in waiting_for or brief.casting.is_on_hold)
    )
    request = Request(
        conflict=conflict.declaration.id,
        title=get_title(brief, words),
        public_title=brief.decision.ref,
        summary=[words.say("ruling-was-asked", who=by_names(brief, [conflict.declaration.declared_by], words))],
        is_confidential=brief.decision.confidential is not None,
        footer=[words.say("cover-closes", moment=deadline) if deadline else "", brief.decision.ref],
        member=by_names(brief, [conflict.declaration.declared_by], words),
        short_name=get_first_name(brief, conflict.declaration.declared_by),
        kind=conflict.declaration.kind,
        nature=conflict.declaration.nature,
        vocabulary=body_words(brief.terms),
        in_error=conflict.declaration.in_error or "",
        ruling=after_close(conflict.declaration, brief.decision.closed_at).removeprefix("ruled-") or str(ruling or ""),
        ruled_by=by_names(brief, [conflict.declaration.ruled_by], words)
        if conflict.declaration.ruled_by and reader not in (None, conflict.declaration.ruled_by)
        else "",
        is_open=running(brief) or has_no_ruler or (ruling is None and conflict.asked is not None),
        can_rule=conflict.rulers is None or reader in conflict.rulers,
        rulers=by_names(brief, conflict.rulers, words, of_choices=True) if conflict.rulers else "",
        choices=_list_rulings(brief, conflict, words),
        notes=[*describe_recorder(brief, conflict, words), *_list_notes(brief, conflict, words)],
        deadline=deadline,
        details=_render_details_button(brief, words),
        change_later=change_button(conflict.declaration.id, words) if can_change else None,
        is_for_directors=brief.terms.is_left_to_directors(conflict.declaration.seat),
        entered_by=by_names(brief, [conflict.entered_by], words) if conflict.entered_by else "",
    )
    return render_request(request, words)


def _list_notes(brief: DecisionBrief, conflict: ConflictBrief, words: Words) -> list[str]:
    if conflict.declaration.ruling is not None:
        warning = many_recused(brief, words)
        stuck = no_way(brief, words) if conflict.declaration.ruling.recuses and running(brief) else ""
        return [warning, words.say("ruling-few-left") if warning else "", stuck]
    own_words, role = body_words(brief.terms), ""
    is_second = brief.reader is not None and brief.reader.person.id in (conflict.rulers or ())[1:]
    if brief.terms.is_left_to_directors(conflict.declaration.seat):
        role = words.say("directors-ask.note")
    elif is_second:
        role = words.say("ruling-asked-too", who=by_names(brief, [conflict.asked or ""], words))
    elif conflict.asked_as not in ("", "chair", "alternate-chair"):
        role = words.say("ruling-asked-as", role=words.say(f"role-{conflict.asked_as}", **own_words), **own_words)
    if not running(brief):
        return [_describe_stakes(brief, words), role]
    name = get_first_name(brief, conflict.declaration.declared_by)
    return [
        *(if_barred(brief, conflict.declaration.seat, words, name=name) if conflict.declaration.bars_seat else ()),
        role,
    ]


def _list_rulings(brief: DecisionBrief, conflict: ConflictBrief, words: Words) -> list[Block]:
    if not running(brief):
        return final_rulings(
            conflict.declaration.id,
            brief.decision.ref,
            by_names(brief, [conflict.declaration.declared_by], words),
            words,
        )
    labels = dict(
        rulings(brief.decision.channel, instead=conflict.declaration.bars_seat and can_deputies_vote(brief.terms))
    )
    if SEND_ALTERNATE in labels:
        labels[SEND_ALTERNATE] = "ruling-let-alternate"
    return [
        button(action, words.say(key, **body_words(brief.terms)), conflict.declaration.id)
        for action, key in labels.items()
    ]


def _render_details_button(brief: DecisionBrief, words: Words) -> Block:
    if running(brief):
        return buttons.about(brief, "decision.needed", words.say("button-details"), words)
    return buttons.how_decided(brief, words)


def _describe_stakes(brief: DecisionBrief, words: Words) -> str:
    if brief.ratifying.answered is None:
        return words.say("ruling-after-close")
    meeting = brief.ratifying.answered.meeting
    return words.say("ruling-for-ratification", date=words.past(meeting.held_at, meeting.zone))


def asking(about: str, title: str, seats: Iterable[str], terms: Terms, words: Words) -> Block:
    """Render the form that asks which member should abstain and why.

    `about` is the ID of a decision or agenda item, `title` is its title and `seats` are its voters.
    """
    choices = [(seat, carrier(words.held.get(seat, ""), title_of(terms, seat), words)) for seat in seats]
    intro = section(strong(own(title, TITLE)), words.say("abstain-intro"))
    fields = [
        form.chosen(Field(name="seat", label=words.say("abstain-seat")), choices),
        form.typed(question("reason", "abstain-reason", words), lines=True, most=REASON),
    ]
    return form.sheet("abstain.ask", "abstain", [intro, *fields], words, about=about)


@renders("abstention-asked")
def asked(_brief: object, data: Data, words: Words) -> Message | None:
    """Tell a member that the Chair asks them to abstain. The Chair's copy has a button to withdraw the request."""
    conflict, is_chair = text_of(data, "conflict"), data.get("mine") is True
    if not conflict:
        return None
    title, reason = own(text_of(data, "title"), TITLE), Quote(own_lines(text_of(data, "reason"), REASON))
    facts = {
        "who": person(text_of(data, "by"), words.say("somebody")),
        "member": person(text_of(data, "person"), words.say("somebody")),
    }
    if data.get("over") is True:
        return compose(words.say("abstain-over-noted" if is_chair else "abstain-over", **facts), title)
    if not is_chair:
        return compose(
            words.say("abstain-asked", **facts),
            title,
            reason,
            words.say("ruled-speak"),
            *list_vote_effects(data, words),
        )
    action = "item.rule.take-part" if data.get("on_item") is True else "conflict.rule.take-part"
    withdraw = button(action, words.say("button-abstain-no-more"), conflict)
    return compose(words.say("abstain-noted", **facts), title, reason, actions("abstain", withdraw))
