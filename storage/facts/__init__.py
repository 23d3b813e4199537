"""The dataclasses that queries return and accept. The most used are re-exported here.

They contain no SQL. Their table definitions belong in `storage.tables`.
"""

from __future__ import annotations

from storage.facts.acting import LodgedProxy, Mandate, MandateKind, OfferState, ProxyVote
from storage.facts.acts import Act, AuditEvent, Checkpoint, OutboxMessage
from storage.facts.bodies import Appointment, AppointmentState, Contact, Draft, DraftState, PlaceKind, Version
from storage.facts.decisions import (
    Body,
    CastBallotFact,
    Decision,
    DecisionState,
    Elector,
    Nomination,
    Notices,
    Person,
    PersonKind,
)
from storage.facts.interests import (
    Confirmation,
    Conflict,
    InError,
    Interest,
    InterestEnd,
    ItemConflict,
    MatterRuling,
    Round,
)
from storage.facts.meetings import (
    ActionPoint,
    AgendaItem,
    Agreement,
    Consent,
    Correction,
    Invitation,
    ItemKind,
    ItemState,
    MinutesState,
    Presence,
    PresenceState,
    Sitting,
    SittingState,
    StandingItem,
    Tabled,
)
from storage.facts.money import Budget, Funding
from storage.facts.outcomes import Meeting, Ratification, Signature
from storage.facts.stating import MoneyWord, ReceivedBy, RecordedVote, Said, Statement, Step, StepKind

__all__ = [
    "Act",
    "ActionPoint",
    "AgendaItem",
    "Agreement",
    "Appointment",
    "AppointmentState",
    "AuditEvent",
    "Body",
    "Budget",
    "CastBallotFact",
    "Checkpoint",
    "Confirmation",
    "Conflict",
    "Consent",
    "Contact",
    "Correction",
    "Decision",
    "DecisionState",
    "Draft",
    "DraftState",
    "Elector",
    "Funding",
    "InError",
    "Interest",
    "InterestEnd",
    "Invitation",
    "ItemConflict",
    "ItemKind",
    "ItemState",
    "LodgedProxy",
    "Mandate",
    "MandateKind",
    "MatterRuling",
    "Meeting",
    "MinutesState",
    "MoneyWord",
    "Nomination",
    "Notices",
    "OfferState",
    "OutboxMessage",
    "Person",
    "PersonKind",
    "PlaceKind",
    "Presence",
    "PresenceState",
    "ProxyVote",
    "Ratification",
    "ReceivedBy",
    "RecordedVote",
    "Round",
    "Said",
    "Signature",
    "Sitting",
    "SittingState",
    "StandingItem",
    "Statement",
    "Step",
    "StepKind",
    "Tabled",
    "Version",
]
