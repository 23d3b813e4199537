"""The SQLModel table definitions, with their constraints and indexes.

They describe the schema only: queries use SQLAlchemy Core, not the ORM. A change here needs a new revision in
`storage.migrations`.
"""

from storage.tables.absences import Absences, CoverChoices
from storage.tables.acting import Mandates, ProxyInstructions, ProxyVotes
from storage.tables.addresses import AccountLinks, AddressChanges, Addresses, Browsers, Codes
from storage.tables.announced import AnnouncedStates
from storage.tables.around import (
    Chairings,
    Denials,
    InvitationChanges,
    MinutesCopies,
    Movings,
    NilReturns,
    Passes,
    Sendings,
    ViewsShared,
)
from storage.tables.base import METADATA, table_of
from storage.tables.between import Parents, SentUps
from storage.tables.bodies import Appointments, Contacts, Drafts, Handovers, Interviews, Versions
from storage.tables.decisions import (
    Ballots,
    Conflicts,
    Counters,
    Decisions,
    Electors,
    Nominations,
    Proxies,
    Translations,
)
from storage.tables.digests import Reminders, ToldLines
from storage.tables.disclosures import Disclosures
from storage.tables.duties import DutiesDone
from storage.tables.earlier import EarlierDecisions
from storage.tables.feeds import Feeds
from storage.tables.guidance import Guidances
from storage.tables.installed import Installations, InstallStates
from storage.tables.interests import Asked, Confirmations, Interests, ItemConflicts, MatterRulings, Rounds
from storage.tables.issued import IssuedFiles, Letterheads
from storage.tables.ledger import (
    Checkpoints,
    Erasing,
    Events,
    Fingerprints,
    Heads,
    Inbox,
    Instance,
    Outbox,
    Texts,
    Witnesses,
)
from storage.tables.limits import EditCounts, SendRate
from storage.tables.matter_questions import MatterQuestions
from storage.tables.matters import Marks, SubGroups
from storage.tables.meeting_entries import MeetingEntries
from storage.tables.meetings import (
    ActionPoints,
    AgendaItems,
    Agreements,
    Corrections,
    Invitations,
    Presences,
    Sittings,
    TabledDecisions,
)
from storage.tables.money import BudgetMoves, Budgets, Fundings
from storage.tables.note_drafts import NoteDrafts
from storage.tables.outcomes import Meetings, Ratifications, Signatures
from storage.tables.people import Attendances, Bodies, FormerNames, Offices, People, Seats, Terms
from storage.tables.petitions import Backings, Petitions
from storage.tables.practices import Practices
from storage.tables.proposals import Proposals
from storage.tables.record_corrections import RecordCorrections
from storage.tables.stating import Comments, MoneyWords, RecordedVotes, RuleAnswers, Statements, Steps, UnnamedCounts
from storage.tables.upgrades import PendingUpgrades
from storage.tables.uploads import UploadFiles, Uploads

__all__ = [
    "METADATA",
    "Absences",
    "AccountLinks",
    "ActionPoints",
    "AddressChanges",
    "Addresses",
    "AgendaItems",
    "Agreements",
    "AnnouncedStates",
    "Appointments",
    "Asked",
    "Attendances",
    "Backings",
    "Ballots",
    "Bodies",
    "Browsers",
    "BudgetMoves",
    "Budgets",
    "Chairings",
    "Checkpoints",
    "Codes",
    "Comments",
    "Confirmations",
    "Conflicts",
    "Contacts",
    "Corrections",
    "Counters",
    "CoverChoices",
    "Decisions",
    "Denials",
    "Disclosures",
    "Drafts",
    "DutiesDone",
    "EarlierDecisions",
    "EditCounts",
    "Electors",
    "Erasing",
    "Events",
    "Feeds",
    "Fingerprints",
    "FormerNames",
    "Fundings",
    "Guidances",
    "Handovers",
    "Heads",
    "Inbox",
    "InstallStates",
    "Installations",
    "Instance",
    "Interests",
    "Interviews",
    "InvitationChanges",
    "Invitations",
    "IssuedFiles",
    "ItemConflicts",
    "Letterheads",
    "Mandates",
    "Marks",
    "MatterQuestions",
    "MatterRulings",
    "MeetingEntries",
    "Meetings",
    "MinutesCopies",
    "MoneyWords",
    "Movings",
    "NilReturns",
    "Nominations",
    "NoteDrafts",
    "Offices",
    "Outbox",
    "Parents",
    "Passes",
    "PendingUpgrades",
    "People",
    "Petitions",
    "Practices",
    "Presences",
    "Proposals",
    "Proxies",
    "ProxyInstructions",
    "ProxyVotes",
    "Ratifications",
    "RecordCorrections",
    "RecordedVotes",
    "Reminders",
    "Rounds",
    "RuleAnswers",
    "Seats",
    "SendRate",
    "Sendings",
    "SentUps",
    "Signatures",
    "Sittings",
    "Statements",
    "Steps",
    "SubGroups",
    "TabledDecisions",
    "Terms",
    "Texts",
    "ToldLines",
    "Translations",
    "UnnamedCounts",
    "UploadFiles",
    "Uploads",
    "Versions",
    "ViewsShared",
    "Witnesses",
    "table_of",
]
