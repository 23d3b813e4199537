"""The properties that a kind of outbox message can have. `message_kinds` declares each kind with them.

Each trait is opt-in. A kind without any follows its subject, is treated as private, waits while a restore holds its
committee, and is emailed only as a note that something waits.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from enum import Enum, StrEnum, auto


class Source(Enum):
    """What a message is rendered from. It is loaded just before the message is sent."""

    DECISION = auto()
    """Nothing is sent if the decision is missing."""
    OPTIONAL_DECISION = auto()
    MEETING = auto()
    """Nothing is sent if the meeting is missing."""
    TASKS = auto()
    """The reader's tasks for a day."""
    DATA = auto()
    """The view works from the data that was queued with the message."""
    NO_VIEW = auto()
    """Delivery acts on the row, and renders no Slack message."""


class Trigger(StrEnum):
    """Why a message is sent. The demo shows this."""

    OWED = "somebody-owes-it"
    ACTED = "somebody-acted"
    TIME = "its-time-came"
    TROUBLE = "something-went-wrong"


class Weight(StrEnum):
    """Whether a setting can delay or suppress a message. The values are the headings used in the documentation."""

    ALWAYS = "Always sent"
    ASKS = "Requests that can wait for the morning digest"
    NEWS = "Results and news"


class Trait(Enum):
    """Something that is true of some kinds of message. Each subclass has the traits for one concern."""


class Privacy(Trait):
    PUBLIC = auto()
    """It has no private words, so it keeps its headers, which a desktop notification shows."""
    SAFE_IN_CHANNEL = auto()
    """It says nothing of a confidential decision's subject, so it can stay in a channel."""
    POSTED_IN_CHANNEL = auto()
    """It is announced in the channel even for a confidential decision, instead of to each member."""
    STORES_WORDS = auto()
    """It quotes business from its own data, and is redrawn only when what is confidential changes."""
    SHOWS_SPENDING = auto()
    """It says whether money may be spent. That is fixed wording, so it is shown outside the confidential window."""


class Mail(Trait):
    """What people who take part by email get. A kind has at most one of the first four."""

    IN_FULL = auto()
    """Its notification text is emailed."""
    DESCRIBED = auto()
    """Its text may be private, so the fixed phrase `email-about-KIND` says what waits."""
    TO_PROPOSER = auto()
    """It gives the outcome of the reader's own proposal."""
    NEVER = auto()
    """The web page has shown it, or it repeats another email."""
    COPIED = auto()
    """It is posted in the channel, and each of them gets a copy."""
    SHORT_SUBJECT = auto()
    """Its headline is too long for a subject in two languages, which is `email-subject-KIND` instead."""
    ASKS = auto()
    """Its email says that the reader is needed, although its weight is not `ASKS`."""
    ASKS_FOR_VOTE = auto()
    """For a confidential decision, its email gives the reference and the deadline to vote."""
    RECEIPT = auto()
    """It confirms a vote, and is not emailed if that vote has been replaced."""
    ASKED_AGAIN = auto()
    """Slack repeats this request by updating the earlier message, so that update is emailed."""
    TOLD_AGAIN = auto()
    """Its updates are news, and are emailed."""
    BEFORE_MEETING = auto()
    """It is no use once its meeting has started."""
    INVITES = auto()
    """It brings a calendar invitation to its meeting, or cancels it."""
    INVITES_ONCE = auto()
    """It brings no invitation if its reader has it already. Exchange would delete the earlier email."""
    REPORTED_IF_UNSENT = auto()
    """If there is no mail server, the officers hear of each one, and not only once for its vote or meeting."""


class Sending(Trait):
    ANSWER = auto()
    """It answers one press. It names a confidential decision only by reference, so it needs no window."""
    ALERT = auto()
    """It alerts officers. If it cannot be delivered, no further alert is raised."""
    DIRECT_IF_NO_CHANNEL = auto()
    """If the channel cannot be reached, members are told directly."""
    HELD_WITH_MOTION = auto()
    """It waits with the batch of its motion's meeting."""
    HELD_WITHOUT_CARD = auto()
    """It gives a motion's wording as soon as it is put, so it waits unless the vote is in Slack."""
    LINKS_TO_CARD = auto()
    """It links to its decision's card, and so follows the card to wherever it is posted."""


class Edits(Trait):
    """Exceptions to the rule that a sent message is edited whenever its subject changes."""

    HISTORY = auto()
    """It does not follow its subject, because later facts would make it false."""
    IMPOSSIBLE = auto()
    """There is no Slack message to edit."""
    WOULD_RESEND = auto()
    """It is a file or an email, so queuing it again would send it again."""
    OUTLIVES_WITHDRAWAL = auto()
    """Its own view is used even after its chair's action is withdrawn, and it is given its data unchanged."""
    REPLACED_BY_PANEL = auto()
    """On the web page, the meeting's panel replaces it once the meeting has started."""


class Request(Trait):
    VOTE = auto()
    """It asks for the reader's own vote. A later request, or the receipt, replaces it."""
    PROXY_VOTE = auto()
    """It asks for a vote as someone's proxy."""
    IN_DETAILS = auto()
    """It is only about its reader's vote or proxy. If the vote is confidential, its button opens Details."""
    STANDING = auto()
    """On a confidential vote it says where its reader stands, from the request to the result, so one is enough."""
    PUTS_PROPOSAL = auto()
    """It puts a proposal before members, so their silence counts from its delivery."""
    REPEATED_IN_FULL = auto()
    """A reminder repeats all of it, so a reader needs only the newest."""
    ALSO_INFORMS = auto()
    """Once it has been repeated, its view leaves out only what the later message asks."""


class Spending(Trait):
    GIVES_RESULT = auto()
    """It shows how a closed decision stands, and so says when spending can start."""
    ANNOUNCES_CHANGE = auto()
    """It says whether spending must stop and can't be turned off, so its reader needs no other notice."""
    CHANGES_RESULT = auto()
    """It announces a change to a result. Its email can be urgent, and the result itself is not emailed again."""


class Restore(Trait):
    """How a restore from a backup treats it. The last four choose the note that replaces a lost message."""

    NEVER_PAUSED = auto()
    """It is sent while its committee is on hold, because it protects someone or is about the restore."""
    NOTICE = auto()
    """It says what a restore lost, so a later restore can make it out of date."""
    STILL_TRUE = auto()
    """It claims nothing about the record, and is left as it is."""
    RESULT = auto()
    VOTE = auto()
    RULING = auto()
    """It may report a ruling that the restore keeps in force, so it is not called lost."""
    STOP = auto()
    """It may report a stop to spending that the restore keeps in force, so it is not called lost."""


class Load(Trait):
    """How `bot/message_loading.py` reads its subject."""

    NO_FORECAST = auto()
    """It does not show how its decision stands. It is sent in bursts, so the forecast is skipped."""
    NAMES = auto()
    """It has no forecast, but still refers to people by name."""
    NO_HANDS = auto()
    """Every member gets it, and it does not show how anyone voted at its meeting."""
    OWN_READER = auto()
    """It needs more than the brief of its decision or meeting."""
    RULING_REQUEST = auto()
    RATIFICATIONS = auto()
    CORRECTIONS = auto()


IMPLIED: Mapping[Trait, tuple[Trait, ...]] = {
    Mail.INVITES: (Mail.BEFORE_MEETING,),
    Mail.INVITES_ONCE: (Mail.INVITES,),
    Request.VOTE: (Request.IN_DETAILS,),
    Request.PROXY_VOTE: (Request.IN_DETAILS,),
    Request.STANDING: (Request.IN_DETAILS,),
    Sending.ANSWER: (Edits.HISTORY, Restore.NEVER_PAUSED, Mail.NEVER),
    Sending.ALERT: (Restore.STILL_TRUE,),
    Edits.IMPOSSIBLE: (Edits.HISTORY,),
    Edits.WOULD_RESEND: (Edits.IMPOSSIBLE,),
    Spending.ANNOUNCES_CHANGE: (Spending.GIVES_RESULT,),
    Spending.CHANGES_RESULT: (Spending.ANNOUNCES_CHANGE,),
    Restore.NOTICE: (Restore.NEVER_PAUSED,),
    Load.RULING_REQUEST: (Load.OWN_READER,),
    Load.RATIFICATIONS: (Load.OWN_READER,),
    Load.CORRECTIONS: (Load.OWN_READER,),
}
"""The traits that come with another, and need not be declared. None of them reveals anything."""


class Kind:
    """One kind of outbox message. Its name is stored in the outbox and in keys, so it never changes.

    `section` is the part of the terms that the message rests on. `topic` names the phrase `email-topic-TOPIC`, which
    replaces a long subject in two languages, and must be true of every state of the message. `tasks` are the keys of
    the tasks that it asks for, if it can follow a digest that lists them. `quotes` are the tables whose text it shows
    although it is not about their decision or meeting, so that erasure redraws it.
    """

    def __init__(
        self,
        name: str,
        source: Source,
        trigger: Trigger,
        *traits: Trait,
        section: str = "",
        topic: str = "",
        tasks: tuple[str, ...] = (),
        quotes: tuple[str, ...] = (),
    ) -> None:
        self.name = name
        self.source = source
        self.trigger = trigger
        self.traits = _add_implied(traits)
        self.section = section
        self.topic = topic
        self.tasks = tasks
        self.quotes = quotes


def _add_implied(traits: tuple[Trait, ...]) -> frozenset[Trait]:
    return frozenset(traits).union(*(_add_implied(IMPLIED.get(trait, ())) for trait in traits))


@dataclass(frozen=True, slots=True, kw_only=True)
class Told:
    """One line of "Who is told what" in the manual, with the kinds of message that it covers."""

    what: str
    who: str
    when: str = ""
    """Empty if it is sent at once."""
    weight: Weight = Weight.ALWAYS
    kinds: tuple[Kind, ...]

    def __post_init__(self) -> None:
        for kind in self.kinds:
            is_held = not kind.traits.isdisjoint({Sending.HELD_WITH_MOTION, Sending.HELD_WITHOUT_CARD})
            if Spending.ANNOUNCES_CHANGE in kind.traits and (self.weight is not Weight.ALWAYS or is_held):
                raise ValueError(f"{kind.name} can be turned off or held, so it can't replace a notice to stop")
