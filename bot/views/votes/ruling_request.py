"""The private request for a ruling on a declared interest, and what replaces it once the ruling is given."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.conduct.acting import can_deputies_vote
from bot.rules.facts.findings import Waiting
from bot.rules.terms.interests import NOT_DESCRIBED
from bot.text import body_words, own_lines
from bot.views.components.blocks import Block, Message, actions, button, menu, select_menu
from bot.views.components.message_data import renders, text_of
from bot.views.components.rulers import name_directors
from bot.views.decisions import buttons
from bot.views.decisions.conflicts import after_close, many_recused
from bot.views.decisions.in_error import render_answer_buttons
from bot.views.decisions.layout import Heading, Part, Quote, compose, get_first_name, get_title
from bot.views.decisions.prospects import if_barred, no_way
from bot.views.decisions.titles import by_names
from bot.views.decisions.wording import running, until
from bot.views.votes.earlier_rulings import change_button
from bot.views.votes.recorded_interests import describe_recorder
from bot.views.votes.rulings import SEND_ALTERNATE, final_rulings, rulings
from storage.facts import InError

if TYPE_CHECKING:
    from bot.services.read_models.decision import ConflictBrief, DecisionBrief
    from bot.text import Words

Data = Mapping[str, object]
NATURE = 2000
MAX_BUTTONS = 3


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
