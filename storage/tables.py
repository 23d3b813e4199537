"""Every table class. Importing this module completes `METADATA`. A change to a table needs a new migration."""

from storage.facts.absences import Absences, CoverChoices
from storage.facts.acting import Mandates, Proxies, ProxyInstructions, ProxyVotes
from storage.facts.acts import (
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
from storage.facts.addresses import AccountLinks, AddressChanges, Addresses, Browsers, Codes
from storage.facts.announced import AnnouncedStates
from storage.facts.around_meetings import (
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
from storage.facts.base import METADATA, table_of
from storage.facts.between import Parents, SentUps
from storage.facts.bodies import (
    Appointments,
    Attendances,
    Contacts,
    Drafts,
    Handovers,
    Interviews,
    Offices,
    Seats,
    Terms,
    Versions,
)
from storage.facts.decisions import (
    Ballots,
    Bodies,
    Counters,
    Decisions,
    Electors,
    FormerNames,
    Nominations,
    People,
    Translations,
)
from storage.facts.digests import Reminders, ToldLines
from storage.facts.disclosures import Disclosures
from storage.facts.duties import DutiesDone
from storage.facts.earlier import EarlierDecisions
from storage.facts.feeds import Feeds
from storage.facts.guidance import Guidances
from storage.facts.installed import Installations, InstallStates, PendingUpgrades
from storage.facts.interests import Asked, Confirmations, Conflicts, Interests, ItemConflicts, MatterRulings, Rounds
from storage.facts.issued import IssuedFiles, Letterheads
from storage.facts.limits import EditCounts, SendRate
from storage.facts.matter_questions import MatterQuestions
from storage.facts.matters import Marks, SubGroups
from storage.facts.meeting_entries import MeetingEntries
from storage.facts.meetings import (
    ActionPoints,
    AgendaItems,
    Agreements,
    Corrections,
    Invitations,
    Presences,
    Sittings,
    TabledDecisions,
)
from storage.facts.money import BudgetMoves, Budgets, Fundings
from storage.facts.note_drafts import NoteDrafts
from storage.facts.outcomes import Meetings, Ratifications, Signatures
from storage.facts.petitions import Backings, Petitions
from storage.facts.practices import Practices
from storage.facts.proposals import Proposals
from storage.facts.record_corrections import RecordCorrections
from storage.facts.stating import Comments, MoneyWords, RecordedVotes, RuleAnswers, Statements, Steps, UnnamedCounts
from storage.facts.uploads import UploadFiles, Uploads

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
