"""Deputies and proxies for a meeting or period: what they cover, and the buttons that end or cast them."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime, timedelta

from bot.rules.terms.parts import Terms
from bot.services.briefs.absences import VoteCover
from bot.services.meetings.apologies import Absent
from bot.services.participants.proxy_instructions import Lodging
from bot.services.results.voters import Voter
from bot.text import Words, body_words, own, person
from bot.views.components.blocks import Block, asking_first, button, row_button, section
from storage.facts import Mandate, OfferState
from storage.facts.absences import Absence

CHOICES = ("for", "against", "abstain")
MAX_ROWS = 3
MAX_NAME_LENGTH = 40


def span(words: Words, zone: str, held: datetime | None, begins: datetime | None, ends: datetime | None) -> str:
    """Describe what a mandate covers: one meeting, a period including its last day, or everything until it is ended."""
    if held is not None:
        return words.say("span-meeting", moment=words.deadline(held, zone))
    if ends is None:
        return words.say("span-open", first=words.past(begins, zone)) if begins else words.say("span-standing")
    last = words.past(ends - timedelta(microseconds=1), zone)
    if begins is None:
        return words.say("span-until", last=last)
    return words.say("span-period", first=words.past(begins, zone), last=last)


def describe_scope(
    mandate: Mandate, held: datetime | None, zone: str, words: Words, member: str = "", *, is_own: bool = False
) -> str:
    if mandate.only_when_away:
        return describe_when_away(member, words, is_own=is_own)
    period = span(words, zone, held, mandate.begins_at, mandate.ends_at)
    return words.say("span-item", meeting=period) if mandate.item else period


def describe_when_away(member: str, words: Words, *, is_own: bool) -> str:
    """Say when a named deputy acts. `member` is the member's name, and `is_own` means that they are the reader."""
    if is_own:
        return words.say("span-named-own")
    return words.say("span-named-member", member=member) if member else words.say("span-named")


def describe_left_out(meetings: Iterable[datetime], zone: str, words: Words) -> list[str]:
    """Say which meetings, by their times, a deputy's period leaves out."""
    days = [words.due(held_at, zone) for held_at in meetings]
    return [words.say("cover-leaves-out", count=len(days), days=words.listing(days))] if days else []


def back_button(mandate: str, words: Words) -> Block:
    return button("away.back", words.say("button-back-again"), mandate)


def identify_absence(body: str, absence: str, meetings: str) -> str:
    """Return the value of I'm back for an absence that has no cover."""
    return ",".join(filter(None, (body, absence, meetings)))


def describe_planned_absence(absence: Absence, zone: str, words: Words) -> tuple[list[str], Block]:
    """Return the lines for an absence that has no cover and has not begun, and the button that cancels it."""
    period = span(words, zone, None, absence.begins_at, absence.ends_at)
    value = identify_absence(absence.body, absence.id, absence.meetings)
    cancel = row_button("away.back", "button-cancel-absence", value, period, words)
    return [words.say("absence-planned"), period], cancel


def remove_button(mandate: str, words: Words) -> Block:
    """Return the button that takes a named deputy off the register, after asking."""
    label, title, warning = map(words.say, ("button-named-end", "named-end-sure", "named-end-sure.text"))
    return asking_first(button("mandate.end", label, mandate), title, warning, label, words.say("close-form"))


def end_label(kind: str, side: str, name: str, member: str, words: Words) -> str:
    """Return what a screen reader says for the End button. `side` is "given" for the member, or else "held"."""
    counterpart = member if side == "held" else name
    return (
        words.say(f"end-{kind}-{side}", who=own(counterpart, MAX_NAME_LENGTH))
        if counterpart
        else words.say("button-mandate-end")
    )


def end_button(mandate: str, label: str, words: Words, text: str = "", keep: str = "") -> Block:
    """Return the button that ends a mandate after asking. `label` is its accessibility label, and `keep` says no."""
    text = text or words.say("button-mandate-end")
    end = button("mandate.end", text, mandate, label)
    title, warning = words.say("mandate-end-sure"), words.say("mandate-end-sure.text")
    return asking_first(end, title, warning, text, keep or words.say("close-form"))


def withdraw_button(mandate: str, words: Words, action: str = "mandate.end") -> Block:
    """Return the button with which a member ends their proxy for a meeting, and their lodged votes with it."""
    label, title, warning = map(words.say, ("button-proxy-withdraw", "proxy-withdraw-sure", "proxy-withdraw-sure.text"))
    return asking_first(button(action, label, mandate), title, warning, label, words.say("button-keep-proxy"))


def describe_cover(mandate: Mandate | VoteCover, terms: Terms, names: Mapping[str, str], words: Words) -> str:
    """Name a deputy or proxy, and say so if they have not yet accepted."""
    name = own(names.get(mandate.person, ""), MAX_NAME_LENGTH) or person(mandate.person)
    kind = "named" if isinstance(mandate, Mandate) and mandate.only_when_away else mandate.kind.value
    line = words.say(f"acting-given-{kind}", who=name, **body_words(terms))
    return line if mandate.state is OfferState.ACCEPTED else words.say("acting-not-accepted", line=line)


def describe_reserve(key: str, voter: Voter, names: Mapping[str, str], words: Words) -> str:
    """Say that a member's deputy votes for them, and who holds their proxy in reserve."""
    people = {"member": voter.member, "deputy": voter.deputy, "holder": voter.reserve}
    named = {role: own(names.get(ident, ""), MAX_NAME_LENGTH) or person(ident) for role, ident in people.items()}
    return words.say(key, **named)


def describe_meeting_reserve(absent: Absent | None, names: Mapping[str, str], words: Words) -> str:
    """Tell an absent member who votes for them at a meeting. It is empty unless they have a proxy in reserve."""
    if absent is None or absent.voter is None:
        return ""
    return describe_reserve(
        "reserve-meeting.rest" if absent.has_votes else "reserve-meeting", absent.voter, names, words
    )


def drop_renewals(mandates: Sequence[Mandate]) -> list[Mandate]:
    """Return a meeting's cover, without any request to someone who already covers it in the same way."""
    accepted = {(mandate.kind, mandate.person) for mandate in mandates if mandate.state is OfferState.ACCEPTED}
    return [m for m in mandates if m.state is OfferState.ACCEPTED or (m.kind, m.person) not in accepted]


def describe_not_covered(asked: str, names: Mapping[str, str], words: Words) -> str:
    """Warn a member that the person whom they asked for cover has not answered."""
    return words.say("away-not-covered", first=own(names.get(asked, ""), MAX_NAME_LENGTH) or person(asked))


def list_proxy_warnings(absent: Absent, names: Mapping[str, str], words: Words) -> list[str]:
    """Warn a member of an absent deputy, and of each free proxy, given or held, that an absence leaves uncast."""
    return [
        words.say(key, who=own(names.get(other, ""), MAX_NAME_LENGTH) or person(other))
        for key, people in (
            ("deputy-away", absent.absent_deputies),
            ("absent-proxy-given", absent.absent_holders),
            ("absent-proxy-held", absent.proxy_givers),
        )
        for other in people[:MAX_ROWS]
    ]


def render_cover_rows(
    mandates: Sequence[Mandate],
    terms: Terms,
    names: Mapping[str, str],
    words: Words,
    action: str = "mandate.end",
    *,
    has_votes: bool = False,
) -> list[Block]:
    """Render each deputy or proxy with End cover. One who covers more than a single meeting has their dates.

    `has_votes` means that the member has lodged votes for the meeting, which go with a proxy for it.
    """
    rows = []
    for mandate in mandates[:MAX_ROWS]:
        dates = "" if mandate.meeting else span(words, terms.time_zone, None, mandate.begins_at, mandate.ends_at)
        label = end_label(mandate.kind.value, "given", names.get(mandate.person, ""), "", words)
        end = {**end_button(mandate.id, label, words), "action_id": action}
        if mandate.state is OfferState.OFFERED:
            end = button(action, words.say("button-cancel-request"), mandate.id)
        elif has_votes and mandate.meeting and mandate.holder:
            end = withdraw_button(mandate.id, words, action)
        rows.append(section(describe_cover(mandate, terms, names, words), dates, accessory=end))
    return rows


def proxy_choices(proxy: str, ref: str, words: Words, seat: str = "") -> list[Block]:
    """Return the three buttons for casting a free proxy. A screen reader also hears `seat`, which says whose it is."""
    about = ", ".join(filter(None, (words.called(own(seat, MAX_NAME_LENGTH)), ref)))
    labels = {choice: words.say(f"button-by-proxy-{choice}") for choice in CHOICES}
    return [
        button(f"proxyvote.{choice}", label, proxy, words.say("button-about", label=label, ref=about))
        for choice, label in labels.items()
    ]


def describe_lodging(lodging: Lodging, member: str, officer: str, words: Words) -> str:
    how, day = words.say(f"received-{lodging.received}"), words.plain_day(lodging.day)
    return words.say("minute-proxy-lodged", member=member, how=how, day=day, who=officer)
