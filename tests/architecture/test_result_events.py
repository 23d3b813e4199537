"""Results follow a list of events, so each type of event is either on that list or left off it on purpose."""

from bot.services import consequences
from tests.support.event_types import list_event_types

ADVICE = "if this event changes a closed result, list it in bot/services/consequences.py, and otherwise in this file"
FOLLOWED = consequences._CHANGES_RESULT | consequences._CHANGES_VERSIONS

OTHER_SUBJECTS = """
    absence account action address agenda attaching attendee body browser calendar-address channel channel-language
    checkpoint comment confirmation contact cover discussion draft duty earlier guest guidance handover language letterhead
    members message officer paper parent person petition proposal publishing records report return review rows seat sub-group
    terms
"""
"""Subjects that are not about how a decision was taken."""

NOT_FOLLOWED = {
    "alternate": "agreed answered change-offered changed confirmation displaced ended named nominated proposal-answered"
    " proposal-closed proposed restored vouched-for",
    "appointment": "* begun ended limited made questioned renewed",
    "authority": "given",
    "ballot": "cast copied recorded",
    "budget": "changed entered",
    "conflict": "* brought declared reseated ruled ruling-changed",
    "consensus": "answered",
    "correction": "* applied entered",
    "count": "recorded",
    "decision": "departures extended funded held kept-from made-confidential note-sent paper-removed paper-uploaded"
    " papers-attached papers-changed proposed put-to-the-meeting recounted released reminded retitled struck-out",
    "disclosure": "*",
    "entry": "hold-lifted to-confirm",
    "hands": "agreed recorded set-aside",
    "interest": "changed declared ended",
    "item-conflict": "* brought corrected declared declared-openly ruled",
    "mandates": "carried",
    "matter": "answered closed confirmed denied joined linked marked questioned separated",
    "meeting": "begun called came-late chair-absent closed consent-answered consent-reported entered invitation-recorded"
    " invitation-taken-back invited list-chosen moved nobody-declares nomination-withdrawn nothing-declared order-recorded"
    " presence presence-corrected presiding presiding-corrected reopened requested stand-down-agreed stand-in-named"
    " stood-down times-recorded venue-changed view-shared",
    "minutes": "approval-voided approved approved-outside copied copy-refused correction correction-answered draft-erased"
    " file-kept file-uploaded listed note-amended public-copy-added public-copy-removed released sent stored unlisted",
    "money": "asked committed moved said taken-back",
    "nomination": "at-the-meeting",
    "objection": "overruled",
    "proxy": "answered confirmed ended given instructed presumed restored set-aside voted",
    "ratification": "* voided",
    "record": "erased name-erased restored settled",
    "restore": "deadline-moved decision-confirmed decision-doubted done protection-kept workspace",
    "signature": "*",
    "stand-in": "changed",
    "vote": "asked closed opened restored",
    "write-up": "*",
}
"""By subject, the events that change no closed result, or whose own act announces the change.

A `*` is the literal that stands for an action which the source works out. It matches no other action.
"""


def list_names(types):
    return {tuple(event_type.split(":")[1:]) for event_type in types}


def test_every_type_of_event_is_followed_or_left_out_on_purpose():
    left_out = {(subject, action) for subject, actions in NOT_FOLLOWED.items() for action in actions.split()}
    unfollowed = list_names(list_event_types() - FOLLOWED)
    assert {name for name in unfollowed if name[0] not in OTHER_SUBJECTS.split()} == left_out, ADVICE
