"""Preview an imported list of members, and ask about its unclear rows, its roles and who has a vote.

Who has a vote is never preset from the list.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from itertools import groupby
from math import ceil
from textwrap import wrap
from typing import Any

from bot.imports.people import DEPUTY, column_kind
from bot.imports.tables import UnreadableError, column_letter
from bot.rules.editing.members import ListedRole
from bot.rules.terms.parts import Terms
from bot.rules.terms.titles import label_seats
from bot.services.imports.rosters import (
    BOTH,
    NAMES_NOBODY,
    NOBODY,
    OUTSIDE,
    PAGE_LENGTH,
    ROLES_UNFIT,
    TITLE,
    Doubt,
    Entry,
    Listed,
    Part,
    Roster,
)
from bot.services.participants.contacts import list_invitees, parse_invitee
from bot.text import Words, body_words, own, stress, strong
from bot.text.naming import count_titles
from bot.views.bodies.setup import Page, describe_invitees, label_invitee, number_step, office_title
from bot.views.components import form
from bot.views.components.blocks import (
    BLOCKS_IN_MODAL,
    LABEL,
    OPTIONS,
    Block,
    actions,
    button,
    context,
    header,
    paragraph,
    plain,
    rich,
    section,
    select_menu,
)
from bot.views.components.form import Field
from storage.facts import PlaceKind

QUESTIONS = (
    *("organisation", "clusters", "lead", "partner-ccg", "partner-council"),
    *("chair", "vice-chair", "first-alternate", "second-alternate"),
)

ROWS_OF_A_SECTION = 5
_NO_ADDRESS = frozenset({"row-person-unknown", "row-email-taken", "row-email-undeliverable"})
_MAX_TITLES = 30
MAX_LEFT_OUT = 10
"""How many rows are quoted for each known reason to skip them. A row that wasn't understood may name a member, so a
whole page of those is quoted. The rest are given by number."""
_MAX_SKIPPED = 200
"""Enough of a skipped sentence to show the names in it."""
_MAX_SMALL_PRINT = 2000

ORGANISATIONS = "organisations"
RETITLE = "setup.retitle"
_MAX_TITLE = 100
_GROUP = 10
"""The most checkboxes that Slack shows in one field."""


def render_question(doubt: Doubt, terms: Terms, words: Words) -> list[Block]:
    """Render a question, below the reason why its last answer can't be used."""
    key, entered = f"list-own-{doubt.about}", doubt.answer or doubt.rejected
    if doubt.about == "organisation" and NOBODY in doubt.choices:  # The member has no vote.
        key = "list-own-employer"
    facts = body_words(terms) | {name: own(str(fact), 1000) for name, fact in doubt.finding.facts.items()}
    field = form.question(doubt.field, key, words, optional=doubt.about == "clusters", own=facts)
    no_one = words.say("rules-members-lead.no" if doubt.about == "lead" else "list-own-no-organisation")
    choices = [(choice, no_one if choice == NOBODY else own(text, 75)) for choice, text in doubt.labels.items()]
    reason = [section(stress(words.finding(doubt.finding, None)))] if doubt.rejected else []
    if doubt.about == "clusters":
        return [*reason, form.several(field, choices, entered=entered.split(","))]
    return [*reason, form.chosen(field, choices, entered=entered)]


def render_votes(roster: Roster, terms: Terms, words: Words) -> list[Block]:
    """List each organisation that has a vote, and who casts it."""
    if any(doubt.about == "organisation" for doubt in roster.doubts):
        return []
    voters: dict[str, list[ListedRole]] = {}
    for role in roster.planned.values():
        if role.votes and role.organisations and terms.ballots.unit == "organisation":
            voters.setdefault(role.organisations[0], []).append(role)
    lines = []
    for organisation, roles in voters.items():
        casting = [role for role in roles if role.leads] or roles
        who = words.listing(count_titles([own(role.title, 100) for role in casting], words))
        key = "rule-vote-cast-by" if len(casting) == 1 else "rule-vote-shared-by"
        lines.append(words.say(key, organisation=own(organisation, 100), who=who))
    heading = section(strong(words.say("list-own-organisations", count=len(lines))))
    return [heading, rich(paragraph("\n".join(lines)))] if lines else []


def describe_role(role: ListedRole, words: Words) -> str:
    """Return a role's title and organisations, and say if it has no vote."""
    title = own(", ".join(dict.fromkeys((role.title, *role.organisations))), 250)
    if not role.is_member:
        return words.say("list-own-attending", role=title)
    return title if role.votes else words.say("review-vote.none", role=title)


def explain_unreadable(error: UnreadableError, words: Words) -> str:
    """Explain why an import was not read: what to do, any limit that was exceeded, and the sheet if known."""
    reason = words.say(f"list-file-{error.why}", limit=error.limit, row=error.row)
    return f"{reason} {words.say('list-file-sheet', sheet=error.sheet)}" if error.sheet else reason


def listed(draft: str, roster: Roster, terms: Terms, words: Words) -> Block:
    """Render the form that confirms how a list of members was read. Nothing is saved until it is submitted."""
    titles = {(kind, ident): title for kind, ident, title in _list_places(terms, words)}
    titles |= {place: words.called(title) for place, title in (roster.ordinary | roster.new_roles).items()}
    titles |= {added: titles[place] for added, place in roster.shared.items()}
    titles |= {role.place: describe_role(roster.planned[role.at], words) for role in roster.own_roles}
    blocks = [number_step("list", words), section(_introduce(roster, words))]
    if roster.unfit is not None:
        why = words.say(f"rules-unfit.{roster.unfit.why}", **roster.unfit.facts)
        blocks.append(section(stress(words.finding(ROLES_UNFIT, terms)), why, words.bare(ROLES_UNFIT, terms, "next")))
    blocks += render_votes(roster, terms, words)
    for doubt in roster.questions[:BLOCKS_IN_MODAL]:
        if roster.own_roles and doubt.about in QUESTIONS:
            blocks += render_question(doubt, terms, words)
        elif doubt.about == TITLE:
            name = {"name": own(roster.retitlable[doubt.at], 100)}
            field = form.question(doubt.field, "list-title", words, optional=True, own=name)
            blocks.append(form.typed(field, entered=doubt.answer or "", most=_MAX_TITLE))
        else:
            blocks.append(_render_question(doubt, words.finding(doubt.finding, terms), roster, titles, words))
    # These come before the table, because the end of a long form is cut off.
    blocks += [block for text in _describe_left_out(roster, words) for block in _render_in_full(text)]
    if invitees := list_invitees(person for entry in roster.entries for person in entry.people):
        blocks.append(rich(paragraph(describe_invitees(invitees, words))))
    blocks += [block for note in describe_unused(roster, words) for block in _render_note(note)]
    if roster.new_roles.keys() & roster.claims.keys():
        blocks.append(context(words.say("list-new-roles-hint")))
    buttons = [button("setup.to.people", words.say("button-setup-list"), draft)]
    buttons += [button("setup.to.voters", words.say("button-setup-voters"), draft)] if roster.listed else []
    blocks.append(actions("back", *buttons, _offer_retitling(roster, words)))
    if roster.entries and not roster.is_empty:
        blocks.append(header(words.say("setup-list-understood")))
        blocks += _render_table(_list_rows(roster, titles, words))
    return form.modal(
        "setup.list",
        words.say("title-setup-list"),
        blocks,
        submit="" if roster.is_empty and not roster.questions else words.say("submit-setup"),
        close=words.say("close-setup"),
        about=draft,
        rest=words.say("review-cut"),
    )


def _offer_retitling(roster: Roster, words: Words) -> Block | None:
    asked = {doubt.at for doubt in roster.questions if doubt.about == TITLE}
    people = [button(RETITLE, own(name, LABEL), at) for at, name in roster.retitlable.items() if at not in asked]
    return select_menu(words.say("list-retitle"), *people[:OPTIONS]) if people else None


def _introduce(roster: Roster, words: Words) -> str:
    if roster.unreadable is not None:
        return explain_unreadable(roster.unreadable, words)
    if roster.is_empty:
        return describe_no_members(words)
    return words.say("setup-list-intro", doubts=sum(doubt.at != "0" for doubt in roster.doubts))


def describe_no_members(words: Words) -> str:
    """Say that no one was read from a list, and how to set it out."""
    return f"{words.finding(NAMES_NOBODY, None)} {words.bare(NAMES_NOBODY, None, 'next')}"


def _describe_left_out(roster: Roster, words: Words) -> Iterator[str]:
    """Name the people who were not chosen, and quote any cells that may name people who were never offered."""
    if left_out := [_name_left_out(person, words) for person in roster.listed if person.part is Part.LEFT_OUT]:
        yield words.say("list-left-out", who="; ".join(left_out))
    offered = {(person.row, person.name) for person in roster.listed}
    skipped = {row for row, _ in roster.left_out}
    cells: dict[int, list[str]] = {}
    for row, cell in roster.unheaded_cells:
        if row not in skipped and (row, cell.partition(" (")[0]) not in offered and any(map(str.isalpha, cell)):
            cells.setdefault(row, []).append(cell)
    if rows := [(row, " · ".join(texts)) for row, texts in cells.items()]:
        yield words.say("list-unread", rows=_quote_rows(rows, PAGE_LENGTH, words))


def _name_left_out(person: Listed, words: Words) -> str:
    """Add the title to a name that no one in the workspace has, because the real name may have been read as that."""
    texts = (person.name or words.say("setup-list-vacant"), "" if person.people else person.title)
    return " – ".join(own(text, 60) for text in texts if text)


def _render_note(text: str) -> list[Block]:
    return [context(text)] if len(text) < _MAX_SMALL_PRINT else _render_in_full(text)


def _render_in_full(text: str) -> list[Block]:
    """Render text as several paragraphs if need be, because the end of a long one is cut off."""
    return [rich(paragraph(part)) for part in wrap(text, _MAX_SMALL_PRINT, break_on_hyphens=False)]


def _list_places(terms: Terms, words: Words) -> Iterator[tuple[PlaceKind, str, str]]:
    yield from ((PlaceKind.SEAT, seat, words.called(title)) for seat, title in label_seats(terms).items())
    yield from ((PlaceKind.ATTENDEE, place.id, words.called(place.title)) for place in terms.attendees)


def _get_title(place: tuple[PlaceKind, str], titles: Mapping[tuple[PlaceKind, str], str], words: Words) -> str:
    title = own(titles.get(place) or office_title(place[1], words), 300)
    return title[:1].upper() + title[1:]


def _render_question(
    doubt: Doubt, label: str, roster: Roster, titles: Mapping[tuple[PlaceKind, str], str], words: Words
) -> Block:
    """Render the field that resolves an ambiguity in the list, prefilled with any earlier answer."""
    entered = doubt.answer or ""
    if doubt.about in {"chair", "vacancies", "namesake"}:
        return _render_choice(doubt, label, words)
    if doubt.about == "day":
        hint = words.say("setup-list-no-day")
        return form.day(Field(name=doubt.field, label=label, hint=hint, optional=True), entered=entered)
    if doubt.about == "place":
        kinds = {str(kind): kind for kind in PlaceKind}
        meant = [(choice, choice.partition(":")) for choice in doubt.choices]
        choices = [(choice, _get_title((kinds[kind], ident), titles, words)) for choice, (kind, _, ident) in meant]
        choices = [(NOBODY, words.say("setup-list-skip")), *choices]
        hint = "" if entered else words.say("list-role-hint")
        return form.chosen(Field(name=doubt.field, label=label, hint=hint), choices, entered=entered)
    return _render_people(doubt, label, roster, words)


def _render_people(doubt: Doubt, label: str, roster: Roster, words: Words) -> Block:
    """Render the question of who a row means, or of who has a role that is listed twice."""
    entered = doubt.answer or ""
    needs_address = doubt.finding.code in _NO_ADDRESS and not list_invitees(doubt.choices)
    advice = words.say("list-add-address") if needs_address else ""
    people = [(choice, _name_person(choice, roster, words)) for choice in doubt.choices if choice != OUTSIDE]
    if not people or len({name for _, name in people}) < len(people):
        hint = f"{advice} {words.say('setup-list-empty')}".strip()
        field = Field(name=doubt.field, label=label, hint=hint, optional=True)
        return form.somebody(field, entered="" if entered == NOBODY else entered)
    outside = [(OUTSIDE, words.say("setup-list-outside"))] if OUTSIDE in doubt.choices else []
    choices = [*people, *outside, (NOBODY, words.say("setup-list-nobody"))]
    return form.chosen(Field(name=doubt.field, label=label, hint=advice), choices, entered=entered)


def _render_choice(doubt: Doubt, label: str, words: Words) -> Block:
    """Render a question about the list as a whole, or about two rows with one name."""
    asked = words.say(f"list-ask-{doubt.about}")
    field = Field(name=doubt.field, label=f"{label} {asked}" if doubt.about == "namesake" else asked)
    entered = doubt.answer or ""
    choices = [(choice, own(text, 75)) for choice, text in doubt.labels.items()]
    if doubt.about == "chair":
        choices.append((NOBODY, words.say("list-not-listed")))
    elif doubt.about == "vacancies":
        facts = doubt.finding.facts
        hints = [words.say("list-vacancies-hint", count=facts["count"], places=facts["places"])]
        hints += [words.say("list-vacancies-hint.spare", role=own(str(facts["spare"]), 60))] if facts["spare"] else []
        field = replace(field, hint=" ".join(hints))
        choices = [(choice, words.say("list-vacancies", count=int(choice))) for choice in doubt.choices]
    else:
        invitees = ((choice, parse_invitee(choice)) for choice in doubt.choices)
        choices = [(choice, own(who[1], 75) if who else words.say("list-same-person")) for choice, who in invitees]
    return form.chosen(field, choices, entered=entered)


def _list_rows(roster: Roster, titles: Mapping[tuple[PlaceKind, str], str], words: Words) -> list[tuple[str, str]]:
    """Return each role with its holder. Vacancies among the ordinary members come last, as a count."""
    vacant = {entry.place: entry for entry in roster.entries if entry.place in roster.ordinary and not entry.people}
    rows = [_make_row(entry, roster, titles, words) for entry in roster.entries if entry.place not in vacant]
    counted = count_titles((_get_title(place, titles, words) for place in vacant), words)
    return [*rows, *((title, words.say("setup-list-vacant")) for title in counted)]


def _name_person(person: str, roster: Roster, words: Words) -> str:
    if person == BOTH:
        return words.say("list-both")
    return label_invitee(person, words) if parse_invitee(person) else own(roster.names.get(person, person), 100)


def _make_row(
    entry: Entry, roster: Roster, titles: Mapping[tuple[PlaceKind, str], str], words: Words
) -> tuple[str, str]:
    names = [_name_person(person_id, roster, words) for person_id in entry.people]
    names += [own(f"{name} ({email})", 150) for name, email in entry.outside]
    who = words.listing(names) if names else words.say("setup-list-vacant")
    if names and entry.since:
        who = words.say("setup-list-since", who=who, day=words.past(date.fromisoformat(entry.since)))
    return _get_title(entry.place, titles, words), who


def _render_table(rows: list[tuple[str, str]]) -> list[Block]:
    """Render rows of a role and its holder as two-column sections."""
    parts = [rows[at : at + ROWS_OF_A_SECTION] for at in range(0, len(rows), ROWS_OF_A_SECTION)]
    return [{"type": "section", "fields": [plain(cell, 2000) for row in part for cell in row]} for part in parts]


def _describe_roles(roster: Roster, words: Words) -> Iterator[str]:
    for role, written in roster.read_as.items():
        yield words.say("list-read-as", role=own(role, 60), titles=_quote_some(list(written), words))
    for votes, key in ((True, "list-new-voting"), (False, "list-new-attending")):
        if added := [title for place, title in roster.new_roles.items() if (place in roster.claims) is votes]:
            yield words.say(key, titles=_quote_some(added, words))
    if roster.unlisted:
        yield words.say(
            "list-own-unlisted", who=words.listing(_name_person(who, roster, words) for who in roster.unlisted)
        )


def describe_unused(roster: Roster, words: Words) -> Iterator[str]:
    """Yield sentences that say how titles were read, and name every row, column and sheet that was not used."""
    yield from _describe_roles(roster, words)
    skipped = {"list-former": roster.former, "list-deputies": roster.deputies, "setup-list-left-out": roster.left_out}
    skipped |= {"list-repeated": roster.repeated, "list-undated": roster.undated}
    for key, rows in skipped.items():
        if rows:
            most = PAGE_LENGTH if rows is roster.left_out else MAX_LEFT_OUT
            yield words.say(key, rows=_quote_rows(rows, most, words))
    if roster.hidden_rows:
        yield words.say("list-hidden-rows", rows=_format_ranges(roster.hidden_rows, words))
    letters = [words.say("list-column", letter=column_letter(at)) for at in roster.unheaded]
    if columns := [*(own(name, 40) for name in roster.unused), *letters]:
        yield words.say("setup-list-unused", names=words.listing(columns))
    if roster.end_columns:
        yield words.say("list-end-columns", names=words.listing(own(name, 40) for name in roster.end_columns))
    if roster.comments:
        yield words.say("list-comments", places="; ".join(_locate_comments(*each, words) for each in roster.comments))
    if roster.other_sheets:
        yield words.say("list-other-sheets", names=words.listing(own(name, 40) for name in roster.other_sheets))
    if roster.deputies or DEPUTY in map(column_kind, roster.unused):
        yield words.say("setup-list-deputies")


def _quote_rows(rows: Sequence[tuple[int, str]], most: int, words: Words) -> str:
    quoted = [words.say("list-row", text=own(text, _MAX_SKIPPED), row=str(row)) for row, text in rows[:most]]
    if rest := [row for row, _ in rows[most:]]:
        quoted.append(words.say("list-more-rows", rows=_format_ranges(rest, words)))
    return "; ".join(quoted)


def _quote_some(titles: Sequence[str], words: Words) -> str:
    quoted = [own(title, 60) for title in titles[:_MAX_TITLES]]
    return "; ".join(
        [*quoted, *([words.say("change-more", count=len(titles) - len(quoted))] if titles[_MAX_TITLES:] else [])]
    )


def _locate_comments(column: int, heading: str, rows: Sequence[int], words: Words) -> str:
    name = f"{column_letter(column)} (“{own(heading, 40)}”)" if heading else column_letter(column)
    return words.say("list-comment-cells", column=name, rows=_format_ranges(rows, words), count=len(rows))


def _format_ranges(numbers: Sequence[int], words: Words) -> str:
    """Write row numbers as "4, 7 to 9"."""
    runs = [[number for _, number in run] for _, run in groupby(enumerate(numbers), lambda pair: pair[1] - pair[0])]
    return ", ".join(
        words.say("list-row-range", first=str(run[0]), last=str(run[-1])) if len(run) > 1 else str(run[0])
        for run in runs
    )


def render_voters(draft: str, roster: Roster, words: Words, number: int = 0) -> Block:
    """Ask about the next people who have no answer or, given a page `number`, about everyone on that page."""
    count = ceil(len(roster.listed) / PAGE_LENGTH)
    if number:
        page = Page(number=min(number, count), count=count, is_short=False)
        people = roster.listed[(page.number - 1) * PAGE_LENGTH :][:PAGE_LENGTH]
    else:
        page = Page(number=count + 1 - ceil(len(roster.unanswered) / PAGE_LENGTH), count=count)
        people = roster.unanswered[:PAGE_LENGTH]
    blocks = [number_step("list", words, page=page)]
    if roster.organisations is not None:
        field = form.question(ORGANISATIONS, "list-organisations", words)
        blocks.append(form.typed(field, entered="\n".join(roster.organisations), lines=True))
    choices = [(person.key, _name(person, roster, words), _quote(person, words)) for person in people]
    chosen = {part: [person.key for person in people if person.part is part] for part in Part}
    # Each page has its own field names, because Slack keeps what was entered in a field of the same name.
    for start in range(0, len(choices), _GROUP):
        label = words.say("list-tick-voters.more" if start else "list-tick-voters")
        field = form.Field(name=f"{Part.VOTES}.{page.number}.{start}", label=label, optional=True)
        blocks.append(form.ticked(field, choices[start : start + _GROUP], entered=chosen[Part.VOTES]))
    for part, key in ((Part.MEMBER, "list-choose-members"), (Part.ATTENDS, "list-choose-attendees")):
        field = form.question(f"{part}.{page.number}", key, words, optional=True)
        blocks.append(form.several(field, [choice[:2] for choice in choices], entered=chosen[part]))
    blocks.append(actions("back", button("setup.to.people", words.say("button-setup-list"), draft)))
    title, submit, close = words.say("title-setup-list"), words.say("submit-setup"), words.say("close-setup")
    return form.modal("setup.list", title, blocks, submit=submit, close=close, about=draft)


def list_shown(view: Mapping[str, Any]) -> list[str]:
    """Return the keys of the people whom a submitted form asked about. There are none if it is another form."""
    fields = (block for block in view.get("blocks", ()) if block.get("block_id", "").startswith(f"{Part.VOTES}."))
    return [option["value"] for field in fields for option in field["element"]["options"]]


def _name(person: Listed, roster: Roster, words: Words) -> str:
    name = roster.names[person.people[0]] if len(person.people) == 1 else person.name
    return own(" – ".join(filter(None, (name or words.say("setup-list-vacant"), words.called(person.title)))), LABEL)


def _quote(person: Listed, words: Words) -> str:
    struck = words.say("list-struck-out") if person.is_struck else ""
    # The label has the name from Slack, which lacks any remark that the list put beside it.
    remark = person.name.partition("(")[2].removesuffix(")") if len(person.people) == 1 else ""
    text = " · ".join(filter(None, (struck, own(remark, LABEL), own(person.words, LABEL))))
    return text or words.say("list-row-number", row=str(person.row))
