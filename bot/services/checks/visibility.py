"""Who may see what in a body, and which fields of a confidential matter everyone else can still see.

Check the `VISIBILITY` table before a page, message or file shows anything. The fields are an allow-list.
"""

from collections.abc import Mapping
from dataclasses import MISSING, Field, fields, is_dataclass, replace
from enum import StrEnum
from types import NoneType, UnionType
from typing import Any, cast, get_args, get_origin

from bot.rules.terms.titles import Title
from bot.services.checks.permissions import Role

_PUBLIC_FIELDS = {
    # Stored records.
    "Decision": """
        team id ref body decision_class money_class channel opened_by opened_at terms edition electorate_sha attempt
        again_of corrected_as closes_at closes_as_entered zone state closed_at processed_at outcome card_ts result_ts
        confidential reminded_at extended_at votes_from asked_at veto_until unopposed_at matter casting_until
        correction agreed hold rescinds is_out_of_order
        withdrawn_at withdrawn_by chair_extended_by chair_extended_at stand_in stand_in_seat new_officers
    """,
    "AgendaItem": """
        team id body meeting place kind proposed_by proposed_at late state decision settled_at notified_at left_off_by
        confidential matter standing renamed_at first_settled_at label on_summons inherits_confidentiality heading
        has_current_numbering can_be_unnumbered letter
    """,
    "Conflict": """
        team id decision seat declared_by kind declared_at ruling ruled_by ruled_at bars_seat bars_person asked
        raised_by interest in_error part recorded_by is_later
    """,
    "ItemConflict": """
        team id body meeting item seat declared_by kind declared_at ruling ruled_by ruled_at asked raised_by
        interest in_error recorded_by
    """,
    "Denial": "team id meeting decision seat person said at of_proxy claim",
    "DutyDone": "team id body key name due_on person at needed undone_by undone_at",
    "LodgedProxy": """
        team id decision grantor holder holder_person instruction lodged_by lodged_at state answered_at mandate
        set_aside_by is_binding
    """,
    "Marked": "team id body item calls person marked_by at closed_by closed_at",
    "MeetingEntry": """
        team id meeting kind about recorded_by at vote is_correct answered_by answered_at nominee deputy_seats
    """,
    "Nomination": """
        team id body decision seat person nominated_by nominated_at state answered_at mandate authority standing
    """,
    "Ratification": "team decision meeting ratified recorded_by at vote waits",
    "RecordedVote": """
        team decision ballot seat person recorded_by received at objected_at withdrawn_at proxy overruled_by
    """,
    "Signature": "team decision person signed at",
    "Statement": "team id decision seat person capacity kind at choice organisation ended",
    "RuleAnswer": "team id decision rule verdict person at",
    "Step": "team decision kind seat person at choice",
    "ViewShared": "team id meeting item seat person at",
    # Read models.
    "DecisionBrief": """
        decision casting signing ratifying recording confirming unchecked
        body class_title opened_for terms outlook outcome seats conflicts nominations proxies signature ratification
        next_meeting reader attendees votes_received free_proxies chosen names consenting steps presiding dispute room
        in_place_of approvals check periods dated_at reached withheld outstanding needs_no_vote withdrawal corrects
        referred_to proposed_by comment_count compromise was_urgent stand_in
    """,
    "DecisionLine": """
        decision terms outcome dispute withheld meeting agreed again signature ratification dated_at ratified_at
        conditions reached
    """,
    "ItemBrief": """
        item put about minutes_of minutes_approved open_corrections minutes_sent ratification answered dispute
        disputed_at invited declared recused quorum asks out_of_reach in_dispute unnamed chair possible_chairs
        needs_hand_over minutes_amended is_delegated unconfirmed unconfirmed_entry minutes_outside settlements
        rule_answers terms outcome conditions is_declined awaits_signature lost_quorum referrals returning
        dealt_with_under former_members has_entry undecided recorded_outcome is_approval_void minutes_fixed
        has_minutes_file
    """,
    "PutBrief": """
        decision item agreed voted quorum outcome conflicts nominations dispute disputed_at too_few rescinds terms
        rule_answers later_outcome recorded_outcome conditions reached needs_casting_vote
    """,
    "Answered": "answer meeting vote finding people",
    "CastingBrief": "by until is_on_hold held_by has_passed",
    "Conditions": """
        is_chairs_action is_delegated is_declined needs_approval awaits_chair has_waiting_refusal has_casting_lapsed
        loses_ties is_unannounced is_ratification_unannounced compromise is_rescission
    """,
    "ConfirmingBrief": "entry entered_by has_late_departure confirmers waiting_answer is_unannounced",
    "ConflictBrief": "declaration asked asked_as rulers entered_by",
    "Counted": "meeting seat person by how held_at answer about other_answers is_final",
    "DeputyVote": "id person",
    "Dispute": """
        seats stands refused ratifiable again overtaken rescinded denials fallen is_left_to_new_vote meeting has_leaver
    """,
    "Endings": "upheld overruled corrected_votes is_corrected are_hands_final",
    "HowReached": "is_planned is_uncounted was_agreed",
    "InDispute": "decision noticed ended",
    "Naming": "body people",
    "Periods": """
        discussed_until extended extended_by extended_at veto_until unopposed sent_above is_urgent downtime_minutes
        is_downtime_in_slack
    """,
    "RatifyingBrief": "asked_meeting answered at refusal_count is_unannounced",
    "ReaderBrief": """
        person seats acting_for is_chair is_signatory is_secretariat my_ballot owes recused proxies_held attendee
        counted reminds corrects voted_at voted_for not_yet is_former_opener has_cover_ended has_left_seat deputy_vote
        extends corrects_minutes restored
    """,
    "RecordingBrief": "votes taken_down counted_by meeting_at endings",
    "Replaced": "id ref halted disputed in_force others is_put_again",
    "Room": "meeting there agreed presiding sent vouched objecting had_quorum item has_dispersed lacks_notice",
    "SeatBrief": """
        seat title person alternate answered recused via cast_by since doubled not_counted organisations
        awaits_alternate by_deputy proxied voteless over_limit in_count successor
    """,
    "Settlement": "subject ref is_accepted votes voters",
    "SigningBrief": "signatories asked_at unsigned",
    "StandIn": "is_needed person has_responded candidates",
    "UncheckedBrief": "answers confirmers",
    "Withdrawal": "at by is_unsigned had_effect",
    "TooFew": "decision_class votes needed",
}
PUBLIC_FIELDS: Mapping[str, frozenset[str]] = {name: frozenset(text.split()) for name, text in _PUBLIC_FIELDS.items()}
"""The fields that stay visible, by class name. Names are used because most of the classes are in higher layers."""

PUBLIC_CLASSES = frozenset({"Body", "Meeting", "Person", "Terms", "MeetingVote", "Outcome", "Outlook", "Quorum"})
"""Classes that are kept whole. They describe the committee, or come from the rules engine, which only counts."""

_EMPTY_BY_TYPE: Mapping[object, object] = {str: "", int: 0, bool: False, tuple: (), frozenset: frozenset()}


class Shown(StrEnum):
    """The kinds of information. Each value is its description in the generated documentation."""

    DECISION = "A decision's text and result"
    MEETING = "A meeting's time and place"
    AGENDA = "The agenda and who is present"
    ITEM = "One agenda item, with its papers and decisions"
    CONFIDENTIAL = "Confidential titles, text, papers, decisions and minutes"
    PEOPLE = "Members and their deputies"
    MINUTES = "Minutes, corrections and actions"
    INTERESTS = "The wording of declared interests"
    NOTES = "Notes for the minutes, before the draft is sent"
    ADDRESSES = "Email addresses of people outside Slack"
    BUDGETS = "Budgets and balances"
    DUTIES = "Other people's tasks"
    ATTENDANCE = "Other members' attendance records"
    EVIDENCE = "Audit evidence"
    VIEWS = "An absent member's views, until they are minuted"


class Readers(StrEnum):
    """The audience of a document. Anything they may not read is left out when the document is built."""

    MEMBERS = "members"
    OUTSIDE = "outside"
    """Parent bodies, and the people who receive copies under the terms."""
    PUBLIC = "public"


BODY_ROLES = (Role.HOLDER, Role.ALTERNATE, Role.ATTENDEE, Role.SECRETARIAT, Role.SIGNATORY, Role.OFFICER)
_IN_CHARGE = (Role.PRESIDING, Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT)

VISIBILITY: Mapping[Shown, frozenset[Role]] = {
    Shown.DECISION: frozenset({*BODY_ROLES, Role.INVOLVED, Role.IN_CHANNEL}),
    Shown.MEETING: frozenset({*BODY_ROLES, Role.INVITED, Role.IN_CHANNEL}),
    Shown.AGENDA: frozenset({*BODY_ROLES, Role.IN_CHANNEL}),
    Shown.ITEM: frozenset({*BODY_ROLES, Role.INVITED, Role.IN_CHANNEL}),
    Shown.CONFIDENTIAL: frozenset({Role.HOLDER, Role.ALTERNATE, Role.SECRETARIAT, Role.INVOLVED}),
    Shown.PEOPLE: frozenset({*BODY_ROLES, Role.IN_CHANNEL}),
    Shown.MINUTES: frozenset(BODY_ROLES),
    Shown.INTERESTS: frozenset({Role.HOLDER, Role.ALTERNATE, Role.ATTENDEE, Role.SECRETARIAT, Role.SIGNATORY}),
    Shown.NOTES: frozenset(_IN_CHARGE),
    Shown.ADDRESSES: frozenset(_IN_CHARGE),
    Shown.BUDGETS: frozenset(BODY_ROLES),
    Shown.DUTIES: frozenset(_IN_CHARGE),
    Shown.ATTENDANCE: frozenset({Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT}),
    Shown.EVIDENCE: frozenset({Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT}),
    Shown.VIEWS: frozenset({Role.PRESIDING}),
}
"""The roles that may see each kind of information.

Anyone in the body's channel sees what is posted there. Everything else is limited to people who belong to the body, or
to some of them. An invited guest sees only the item they were invited for.

Two things are decided elsewhere. A person's vote is visible only to them before the close, and as the terms say
afterwards. Confidential material is also hidden from anyone whom a ruling excludes from it, and from a deputy who does
not cover it. A signatory reads what they are asked to sign.
"""

WITHHELD = Title("A confidential matter", {"cy": "Mater cyfrinachol"})
"""The title shown in place of a confidential one."""


def can_see(shown: Shown, roles: frozenset[Role]) -> bool:
    return not roles.isdisjoint(VISIBILITY[shown])


# The allow-list for confidential matters: which fields someone who may not read the matter can still see.
# `redact` empties every field that is not listed here, so a new field is hidden until someone lists it. Who may read a
# confidential matter is decided in `bot.services.participants.confidentiality`.


def redact[T](value: T) -> T:
    """Return a copy of a record or read model with only its public fields, at every depth.

    A hidden title becomes "A confidential matter". A dataclass that is not listed above has no public fields.
    """
    return cast("T", _redact(value))


def reveal[T](redacted: T, whole: T, *names: str) -> T:
    """Return a redacted record with some of its hidden fields put back."""
    return cast("T", replace(cast("Any", redacted), **{name: getattr(whole, name) for name in names}))


def _redact(value: Any) -> Any:
    if is_dataclass(value) and not isinstance(value, type):
        return _redact_dataclass(value)
    if type(value) in (tuple, list, set, frozenset):
        return type(value)(_redact(entry) for entry in value)
    if isinstance(value, tuple | list) and type(value).__name__ not in PUBLIC_CLASSES:
        raise TypeError(f"Cannot hide the fields of {type(value).__name__}: make it a dataclass")
    if isinstance(value, Mapping):
        return {key: _redact(entry) for key, entry in value.items()}
    return value


def _redact_dataclass(record: Any) -> Any:
    class_name = type(record).__name__
    if class_name in PUBLIC_CLASSES:
        return record
    if class_name == "Finding":
        # A finding is made of codes and numbers, except that some quote the title of an agenda item.
        return replace(record, facts={**record.facts, "title": WITHHELD}) if "title" in record.facts else record
    public = PUBLIC_FIELDS.get(class_name, frozenset())
    values = {
        field.name: _redact(getattr(record, field.name)) if field.name in public else empty_value(field)
        for field in fields(record)
        if field.init
    }
    return replace(record, **values)


def empty_value(field: Field[Any]) -> object:
    """Return the value that replaces a hidden field: its default, or else the empty value of its type."""
    if field.name == "title":
        return WITHHELD
    if field.default is not MISSING:
        return field.default
    if field.default_factory is not MISSING:
        return field.default_factory()
    kind = get_origin(field.type) or field.type
    if kind is UnionType and NoneType in get_args(field.type):
        return None
    if kind not in _EMPTY_BY_TYPE:
        raise TypeError(f"Cannot hide the field {field.name!r}: give it a default, or list it in PUBLIC_FIELDS")
    return _EMPTY_BY_TYPE[kind]
