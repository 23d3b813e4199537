"""Summarise a set-up draft for its author and its approver: gaps, changed clauses, rules and people."""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date

from bot.rules.schema.basics import Office
from bot.rules.terms.blanks import filled_with
from bot.rules.terms.offices import Holders, map_rival_seats, map_second_seats
from bot.rules.terms.parts import Terms
from bot.services.briefs.decision import DecisionBrief
from bot.services.participants.contacts import list_invitees, parse_invitee
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.seats import signing_office
from bot.services.setup.drafts import COSTS
from bot.text import Words, body_words, own, person, stress, strong, title_of
from bot.text.naming import count_titles
from bot.views.bodies.rule_changes import add_vote, compare_topics
from bot.views.bodies.rules import Entry, list_rules
from bot.views.bodies.setup import describe_invitees, office_title
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, bullets, button, message, paragraph, rich, section
from bot.views.components.message_parts import renders, text_of

MAX_CHANGES, MAX_TEXT_LENGTH = 40, 400

COUNTS = "counts"
"""The prefix of the fields that ask which role counts."""

_MAX_SECTION_LENGTH = 2400
_ISO_DATE = re.compile(r"\d{4}-\d{2}-\d{2}")

_MAX_NAMED = 10


def change_lines(changes: object, words: Words, *, lost: Sequence[str] | None = None) -> list[str]:
    """Return a line for each change to the terms of reference, with its clause, up to `MAX_CHANGES`.

    `lost` has the title of each filled place that the changes remove, if that is known.
    """
    entries = changes if isinstance(changes, Sequence) and not isinstance(changes, str) else ()
    lines = []
    for kind, clause, subject in entries[:MAX_CHANGES]:
        part = (
            words.say(f"terms-part-{subject}", **body_words(None))
            if kind == "part"
            else own(str(subject), MAX_TEXT_LENGTH)
        )
        is_resized = kind in {"seat-more", "seat-fewer"}
        line = _describe_size(kind, str(subject), lost, words) if is_resized else words.say(f"change-{kind}", what=part)
        lines.append(words.say("change-of-clause", clause=str(clause), said=line.removesuffix(".")) if clause else line)
    hidden = len(entries) - MAX_CHANGES
    return [*lines, *([words.say("change-more", count=hidden)] if hidden > 0 else [])]


def _describe_size(kind: str, subject: str, lost: Sequence[str] | None, words: Words) -> str:
    number, _, title = subject.partition(" x ")
    line = words.say(f"change-{kind}", what=own(title, MAX_TEXT_LENGTH), count=int(number))
    vacant = int(number) - lost.count(title) if kind == "seat-fewer" and lost is not None else 0
    if vacant <= 0:
        return line
    return f"{line} {words.say('change-all-vacant' if vacant == int(number) else 'change-some-vacant', count=vacant)}"


@renders("terms-offer")
def terms_offer(_brief: DecisionBrief | None, data: Mapping[str, object], words: Words) -> Message:
    """Tell the Chair and secretariat that the bundled terms they adopted have changed, and how to update."""
    facts = {"body": own(text_of(data, "body_name"), 100), "terms": own(text_of(data, "terms"), 100)}
    lead, explanation = words.say("terms-offer", **facts), words.say("terms-offer-what", **facts)
    lines = change_lines(data.get("changes"), words)
    if isinstance(titles := data.get("titles"), list):
        key = "terms-offer-costs" if data.get("source") == COSTS else "terms-offer-votes"
        lead, lines = words.say(key, **facts), [own(str(title), 100) for title in titles]
    value = f"{text_of(data, 'body_id')}:{text_of(data, 'source')}"
    row = actions("offer", button("terms.change", words.say("button-terms-offer"), value))
    return message(
        [lead, *lines, explanation], [rich(paragraph(lead), bullets(lines)), rich(paragraph(explanation)), row]
    )


def describe_counting_roles(terms: Terms, holders: Holders, name: Callable[[str], str], words: Words) -> list[str]:
    """Give a sentence for each member who has a vote and more than one role."""
    return [
        words.say("two-roles-counts", who=name(holders[seat] or ""), role=title_of(terms, seat))
        for seat in dict.fromkeys(map_second_seats(terms, holders).values())
        if seat in terms.voters
    ]


def describe_settled_roles(terms: Terms, holders: Holders, name: Callable[[str], str], words: Words) -> list[str]:
    """Do the same for a draft, leaving out anyone about whom set-up has yet to ask."""
    rivals = map_rival_seats(terms, holders)
    unasked = {person for person, seats in rivals.items() if seats[0] not in terms.counts_first}
    settled = {seat: person for seat, person in holders.items() if person not in unasked}
    return describe_counting_roles(terms, settled, name, words)


def ask_which_counts(
    terms: Terms, rivals: Mapping[str, tuple[str, ...]], name: Callable[[str], str], words: Words
) -> list[Block]:
    """Ask about each person. Only an earlier answer is preset."""
    fields = []
    for holder, seats in rivals.items():
        label = words.say("two-roles-ask", who=name(holder))
        field = form.Field(name=f"{COUNTS}.{min(seats)}", label=label, hint=words.say("two-roles-ask.hint"))
        choices = [
            (seat, title_of(terms, terms.seat(seat).organisation or ""), title_of(terms, seat)) for seat in seats
        ]
        fields.append(form.picked(field, choices, entered=seats[0] if seats[0] in terms.counts_first else ""))
    return fields


@dataclass(frozen=True, slots=True, kw_only=True)
class Summary:
    """The facts of a draft. A change of rules has no `roles` or `officers`, because the people stay as they are."""

    terms: Terms | None
    is_from_questions: bool = False
    roles: Sequence[tuple[str, str]] = ()
    """Each role's title, and the person in it or "", in the order of the terms of reference."""
    attendees: Sequence[tuple[str, str]] = ()
    """The title of each attendee's role that is filled, and the person in it."""
    officers: Mapping[str, Sequence[str]] = field(default_factory=dict)
    outside: Mapping[str, Sequence[Sequence[str]]] = field(default_factory=dict)
    """The name and email address of each officer who is not in the workspace, by office."""
    names: Mapping[str, str] = field(default_factory=dict)
    changes: object = ()
    broken_cases: Sequence[Sequence[str]] = ()
    """The names of the kept cases that the new rules answer differently, then of those that no longer apply."""
    leavers: Sequence[Sequence[str]] = ()
    """The ID and title of each filled role that the change removes, and the person in it."""
    hides_rules: bool = False
    """Whether the reader has yet to answer the examples, which the rules would give away."""
    about: Sequence[str] = ()
    """Lines about the channel, the parent committee and the start date."""
    dates: Sequence[str] = ()
    by_email: Sequence[str] = ()
    """The name and address of everyone who will take part by email."""
    replaced: Terms | None = None
    """The terms that a change replaces. With them, only the rules that differ are listed."""
    superseded_on: str = ""

    def name(self, person_id: str) -> str:
        """Return a person's name, or a mention if it is not known."""
        name, _ = parse_invitee(person_id) or (self.names.get(person_id, ""), "")
        return own(name, 100) or person(person_id)


def list_gaps(summary: Summary, words: Words) -> list[str]:
    """List what is missing but does not prevent approval."""
    if summary.superseded_on:
        return [stress(words.say("review-superseded", day=words.due(date.fromisoformat(summary.superseded_on))))]
    terms = summary.terms
    signed = [kind for kind in terms.classes.values() if kind.needs_signature] if terms else []
    if terms is None or not signed or not summary.roles:
        return []
    if names := _name_officers(summary, signing_office(terms)):
        voters = {
            summary.name(who) for seat, (_, who) in zip(terms.seats, summary.roles, strict=False) if who and seat.votes
        }
        return [words.say("review-signatories-vote")] if voters.issuperset(names) else []
    scope = "spending" if all(kind.financial for kind in signed) else "decisions"
    return [words.say("review-no-signatory", gap=stress(words.say("review-no-signatory.gap")), what=scope)]


def list_main_entries(summary: Summary, words: Words) -> list[Entry]:
    """List the changes, the rules and the officers."""
    entries = [describe_leavers(summary.leavers, words)]
    lost = [title for _, title, _ in summary.leavers]
    lines, is_compared = change_lines(summary.changes, words, lost=lost), False
    if summary.terms is not None and summary.replaced is not None and not summary.hides_rules:
        compared, is_compared = compare_topics(summary.replaced, summary.terms, words), True
        entries += compared
        lines.append(words.say("review-nothing-else" if lines or compared else "review-no-change"))
    entries.append(Entry(words.say("review-changes"), lines))
    for kind, names in zip(("broken", "gone"), summary.broken_cases, strict=False):
        entries.append(Entry(words.say(f"review-cases-{kind}"), [own(name, 600) for name in names]))
    if summary.terms is not None and not (summary.hides_rules or is_compared):
        entries += list_rules(summary.terms, words, is_from_questions=summary.is_from_questions)
    return [*entries, Entry(words.say("review-people"), list(_list_people(summary, words)))]


def describe_leavers(leavers: Iterable[Sequence[str]], words: Words) -> Entry:
    """Name everyone whose role a change removes."""
    lines = [
        words.say("officer-line", office=own(title, 100) or office_title(place, words), who=person(who))
        for place, title, who in leavers
    ]
    return Entry(words.say("review-leavers"), lines)


def list_other_entries(summary: Summary, words: Words) -> list[Entry]:
    """List the channel, the membership, the appointment dates and the answers that complete the terms of reference."""
    filled = list(_list_members(summary, words))
    vacant = [own(title, 100) for title, who in summary.roles if not who]
    terms = summary.terms if summary.replaced is None else None
    filled += [words.say("review-vacant", seats=words.listing(count_titles(vacant, words)))] if vacant else []
    attending = [words.say("colon", label=own(title, 100), said=summary.name(who)) for title, who in summary.attendees]
    return [
        Entry(words.say("review-body"), list(summary.about)),
        Entry(words.say("review-seats"), filled),
        Entry(words.say("review-attendees"), attending),
        Entry(words.say("review-days"), list(summary.dates)),
        Entry(words.say("review-blanks"), list(_list_answers(terms, words)) if terms else []),
    ]


def _list_members(summary: Summary, words: Words) -> Iterator[str]:
    terms = summary.terms
    seats = terms.seats if terms else ()
    holders = {seat.id: who for seat, (_, who) in zip(seats, summary.roles, strict=False)}
    seconds = map_second_seats(terms, holders) if terms else {}
    for at, (title, who) in enumerate(summary.roles):
        if who:
            line = words.say("colon", label=own(title, 100), said=summary.name(who))
            counts = at < len(seats) and seats[at].id not in seconds
            yield add_vote(line, seats[at], terms, words) if terms and counts else line
    if terms is not None:
        yield from describe_settled_roles(terms, holders, summary.name, words)


def render_entries(entries: Iterable[Entry]) -> list[Block]:
    """Render each entry that has lines as a section, or as several if it is too long for one."""
    blocks = []
    for label, lines in (entry for entry in entries if entry.lines):
        chunk = [strong(label)]
        for line in lines:
            if sum(map(len, chunk)) + len(line) > _MAX_SECTION_LENGTH:
                blocks.append(section(*chunk))
                chunk = []
            chunk.append(line)
        blocks.append(section(*chunk))
    return blocks


def blank_line(question: str, value: str, words: Words, *, meant: object = None) -> str:
    """Return a question with its answer. `meant` is the number that the clause gives, if the answer differs."""
    if meant is not None:
        return words.say("review-own-number", question=own(question, 300), value=stress(value), meant=str(meant))
    value = "; ".join(value.split("\n"))
    answer = words.past(date.fromisoformat(value)) if _ISO_DATE.fullmatch(value) else own(value, 200)
    return words.say("review-blank", question=own(question, 300), value=stress(answer))


def channel_lines(name: str, words: Words, *, shared: bool, language: str = "") -> list[str]:
    """Return the channel, its language, and a warning if it is shared with another workspace."""
    lines = [words.say("review-channel", name=own(name, 80))] if name else []
    lines += [words.say("review-language", languages=words.say(f"channel-language-{language}"))] if language else []
    return [*lines, words.say("review-shared")] if shared else lines


def _list_people(summary: Summary, words: Words) -> Iterator[str]:
    if not summary.roles:
        return
    vacancies = sum(not who for _, who in summary.roles)
    yield words.say("review-members", count=len({who for _, who in summary.roles if who}), vacancies=vacancies)
    terms = summary.terms
    if terms is not None:
        people = {seat.id: who for seat, (_, who) in zip(terms.seats, summary.roles, strict=False)}
        for office in Office:
            if names := [summary.name(people[seat]) for seat in terms.offices.get(office, ()) if people.get(seat)]:
                yield words.say(f"review-office-{office.value}", who=words.listing(names), **body_words(terms))
    for name in dict.fromkeys((*summary.officers, *summary.outside)):
        if names := _name_officers(summary, name):
            title = words.say("review-signatory") if name == "signatory" else office_title(name, words)
            yield words.say("officer-line", office=title, who=words.listing(names))
    if summary.by_email:
        yield describe_invitees(summary.by_email, words)
    if vacancies and terms is not None:
        yield words.say("review-full-strength")


def _name_officers(summary: Summary, office: str) -> list[str]:
    names = [summary.name(str(who)) for who in summary.officers.get(office, ())]
    return names + [own(f"{name} ({email})", 150) for name, email in summary.outside.get(office, ())]


def _list_answers(terms: Terms, words: Words) -> Iterator[str]:
    for blank in terms.blanks:
        is_preset = blank.value is None if blank.kind == "choice" else blank.proposed == blank.value
        answer = filled_with(blank, terms.seats, terms.organisations)
        if answer:
            meant = None if is_preset else blank.proposed
            line = blank_line(blank.question, words.called(answer), words, meant=meant)
            yield words.say("rule-default", rule=line) if is_preset else line


def list_unable(summary: Summary, words: Words, *, can_email: bool) -> Iterator[str]:
    """Name those who can't be emailed, and contacts whose office has tasks."""
    terms = summary.terms
    if terms is None:
        return
    if not can_email:
        if signatories := list_invitees(summary.officers.get(signing_office(terms), ())):
            yield words.say("email-off.sign", who=_join([*map(summary.name, signatories)], words))
        if others := [summary.name(who) for who in summary.by_email if who not in signatories]:
            yield words.say("email-off", who=_join(others, words))
    with_tasks = {SECRETARIAT, *(duty.owner for duty in terms.duties)}
    contacts = [
        own(name, 100) for office, people in summary.outside.items() if office in with_tasks for name, _ in people
    ]
    if contacts:
        yield words.say("contact-cannot-act", who=_join(contacts, words))


def _join(names: Sequence[str], words: Words) -> str:
    rest = [words.say("email-off.more", count=len(names) - _MAX_NAMED)] if len(names) > _MAX_NAMED else []
    return words.listing([*names[:_MAX_NAMED], *rest])
