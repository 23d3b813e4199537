"""Set the language of a person or a channel, and work out the language and time zones of a message's readers."""

from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass, replace
from enum import StrEnum
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Refusal
from bot.services.checks.permissions import Role, check_role
from bot.services.participants.body_roles import get_officer_roles
from bot.services.shared_writes.messages import list_members
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from bot.terms.countries import split_calendar, why_unknown
from storage.facts import Act, Body, Person, PersonKind
from storage.facts.addresses import Address
from storage.queries.inbox import service_result
from storage.transaction import Transaction

ENGLISH = "en"


class Language(StrEnum):
    """The languages that a person can choose."""

    ENGLISH = "en"
    WELSH = "cy"


class ChannelLanguage(StrEnum):
    """The languages that a body can choose for its channel."""

    ENGLISH = "en"
    WELSH = "cy"
    BOTH = "both"


@dataclass(frozen=True, slots=True, kw_only=True)
class ChooseLanguage:
    """Command to set the acting person's language."""

    act: Act
    language: Language


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class LanguageChosen:
    person: str
    language: str


@dataclass(frozen=True, slots=True, kw_only=True)
class SetChannelLanguage:
    """Command to set the channel language of the body whose ID is `body`."""

    act: Act
    body: str
    language: ChannelLanguage


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ChannelLanguageSet:
    body: str
    language: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ChannelLanguageQuery:
    """A query for the language of a message to `channel`. `body` is the body that it is about, if any."""

    act: Act
    channel: str
    body: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class LanguagesQuery:
    """A query for the language settings that the requester can change from `channel`."""

    act: Act
    channel: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class LanguagesBrief:
    """The body, if any, whose channel language the reader may set from here."""

    body: Body | None


def choose_language(tx: Transaction, command: ChooseLanguage) -> LanguageChosen:
    """Set the language of the acting person's private messages. Repeating a choice does nothing."""
    act = command.act
    profile = tx.person(act.person) or Person(team=tx.team, id=act.person, name=act.person)
    chosen = LanguageChosen(person=act.person, language=command.language.value)
    if (address := tx.address_of(act.person)) is not None and address.both_languages:
        tx.update(Address, address.id, both_languages=False)
    if profile.language != command.language.value or tx.person(act.person) is None:
        tx.put_person(replace(profile, language=command.language.value))
        tx.log("", "slack:language:chosen", {"person": act.person, "language": command.language.value})
    return chosen


def set_channel_language(tx: Transaction, command: SetChannelLanguage) -> ChannelLanguageSet | Refusal:
    """Set the language of a body's channel, and refresh the cards of its open decisions."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    finding = check_role("channel-language", get_officer_roles(tx, body.id, terms, command.act.person), terms)
    if finding is not None:
        return refuse_in(tx, "channel-language", finding, body=body.id)
    if body.language != command.language.value:
        tx.update(Body, body.id, language=command.language.value)
        tx.log(body.id, "slack:channel-language:set", {"before": body.language, "language": command.language.value})
    return ChannelLanguageSet(body=body.id, language=command.language.value)


def languages_of(tx: Transaction, query: LanguagesQuery) -> LanguagesBrief:
    """Return this channel's body if the requester may set its language."""
    body = tx.body_in_channel(query.channel) if query.channel else None
    if body is not None:
        terms = tx.terms(body.terms)
        if check_role("channel-language", get_officer_roles(tx, body.id, terms, query.act.person), terms) is not None:
            body = None
    return LanguagesBrief(body=body)


def channel_language(tx: Transaction, query: ChannelLanguageQuery) -> str:
    """Return the language for a channel message: that of its body, or of the channel's body, or English."""
    body = (tx.body(query.body) if query.body else None) or tx.body_in_channel(query.channel)
    return body.language if body is not None else ENGLISH


def gets_both_languages(tx: Transaction, address: Address, bodies: Iterable[Body]) -> bool:
    """Return whether a reader has chosen no language, and one of these committees is in Wales or uses Welsh."""
    return address.both_languages and any(body.language != ENGLISH or _is_in_wales(tx, body) for body in bodies)


def _is_in_wales(tx: Transaction, body: Body) -> bool:
    calendar = tx.terms(body.terms).holidays
    return not why_unknown(calendar) and split_calendar(calendar)[0] == "Wales"


@dataclass(frozen=True, slots=True, kw_only=True)
class AudienceQuery:
    """A query about the acting person, or about the channel of `body`."""

    act: Act
    body: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Audience:
    language: str = ""
    """Empty for a channel, whose language is read with the message."""
    zones: frozenset[str] = frozenset()
    is_outside: bool = False


def read_private_audience(tx: Transaction, query: AudienceQuery) -> Audience:
    person = tx.person(query.act.person)
    if person is None:
        return Audience(language=ENGLISH)
    return Audience(language=person.language, zones=_list_zones([person]), is_outside=person.kind is PersonKind.OUTSIDE)


def read_channel_audience(tx: Transaction, query: AudienceQuery) -> Audience:
    """Return the time zones of a committee's members, attendees and secretaries who use Slack."""
    body = query.body
    people = tx.people({*list_members(tx, body), *tx.attendees(body).values(), *tx.officers(body, Role.SECRETARIAT)})
    return Audience(zones=_list_zones(person for person in people.values() if person.kind is not PersonKind.OUTSIDE))


def _list_zones(people: Iterable[Person]) -> frozenset[str]:
    """Return people's time zones, leaving out any that is missing or not recognised."""
    zones = set()
    for name in {person.zone for person in people}:
        with suppress(KeyError, ValueError, OSError):
            zones.add(ZoneInfo(name).key)
    return frozenset(zones)
