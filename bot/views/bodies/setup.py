"""The forms that set up a committee step by step: terms, blanks, people, officers, start dates and parent.

A long step is split into pages, each of which is saved in the draft.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from itertools import groupby
from typing import Any

from bot.rules.editing.tidying import correct_head_counts
from bot.rules.facts.findings import Finding
from bot.rules.terms.parts import Blank, Terms
from bot.rules.terms.titles import group_roles, label_seats
from bot.services.bodies.parents import ParentBrief
from bot.services.briefs.setup import DraftBrief
from bot.services.participants.body_roles import as_written
from bot.services.participants.contacts import list_invitees, parse_invitee
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.setup.drafts import (
    ASKED,
    COPY,
    COSTS,
    DOCUMENT,
    INTERVIEW,
    NOTHING,
    OWN,
    VOTES,
    add_title_bands,
    list_defaults,
    list_details,
)
from bot.services.setup.member_lists import list_role_blanks
from bot.services.setup.people import ALL, Post, list_secretaries_by_role, posts
from bot.text import Words, body_words, own, person, strong
from bot.views.components import form
from bot.views.components.blocks import Block, actions, asking_first, button, context, header, paragraph, rich, section
from bot.views.components.form import MAX_FIELDS, Field, question
from bot.views.components.languages import channel_languages
from storage.facts import Body, Draft, DraftState

OUTSIDE = "outside"
MAX_PARENT_NAME, ADDRESS = 100, 200

STEPS = ("terms", "blanks", "people", "officers", "days", "review")
CHANGING = ("terms", "blanks", "review")
"""The steps of a change of rules. Members are appointed separately."""
_STEP_OF = {"own": "blanks", "rules": "blanks", "questions": "blanks", "list": "people"}
"""Forms that replace a step or continue it, and so share its number."""
_HEADINGS = ("", "setup-numbers", "setup-readings")
OWN_PARTS, FIRST_PARTS, PART = 10, 3, 3000
MAX_PLACES = 70
"""The most roles that one form shows. A larger committee is entered as a list."""
NO_ORGANISATION = "none"
NAME, KEY, VALUE, AGREED = 100, 20, 300, 300

MAX_HOLDERS = 90
"""The most appointment dates that one form shows. Others come from the list, or are the date given for everyone."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Page:
    number: int = 1
    count: int = 1
    is_short: bool = True
    """Whether the fields that are rarely needed are hidden."""
    later: bool = False
    """Whether required details may be left blank for now."""

    @property
    def block_id(self) -> str:
        return f"page {self.number} {self.count} {self.is_short:d} {self.later:d}"


FIRST_PAGE = Page()


def read_page(view: Mapping[str, Any]) -> Page:
    """Return the page that an open form shows. A form without the marker is its step's only page."""
    for block in view.get("blocks") or ():
        match str(block.get("block_id")).split():
            case ["page", number, count, is_short, later]:
                return Page(number=int(number), count=int(count), is_short=is_short == "1", later=later == "1")
    return FIRST_PAGE


def paginate[T](*groups: Sequence[T]) -> list[Sequence[T]]:
    """Return one page if everything fits. Otherwise each group starts a new page."""
    if sum(map(len, groups)) <= MAX_FIELDS:
        return [[field for group in groups for field in group]]
    return [group[start : start + MAX_FIELDS] for group in groups for start in range(0, len(group), MAX_FIELDS)]


def naming(brief: ParentBrief, words: Words) -> Block:
    """Render the form that shows the current parent committee and asks for the new one."""
    current, local = brief.now, brief.now.here if brief.now else None
    status = words.say("parent-now", name=own(current.name, MAX_PARENT_NAME)) if current else words.say("parent-none")
    entered = {"parent": local.id if local else OUTSIDE}
    if current is not None and local is None:
        entered |= {"name": current.name, "email": current.email}
    inputs = fields(brief.others, entered, words)
    return form.sheet("parent.name", "parent", [rich(paragraph(status)), *inputs], words, about=brief.body.id)


def fields(bodies: Iterable[Body], entered: dict[str, str], words: Words, *, hint: str = "") -> list[Block]:
    """Render the fields for a parent committee: one in this workspace, or an outside name and email address.

    Their block IDs differ from those of every other set-up step, because Slack keeps the text that was typed in a block
    with the same ID.
    """
    choices = [*((body.id, own(body.name, 70)) for body in bodies), (OUTSIDE, words.say("parent-outside"))]
    return [
        form.chosen(
            Field(name="parent", label=words.say("parent-which"), hint=hint), choices, entered=entered.get("parent", "")
        ),
        form.typed(
            question("above_name", "parent-name", words, optional=True),
            entered=entered.get("name", ""),
            most=MAX_PARENT_NAME,
        ),
        form.typed(
            question("above_email", "parent-email", words, optional=True),
            entered=entered.get("email", ""),
            most=ADDRESS,
        ),
    ]


def beginning(drafts: Sequence[Draft], words: Words) -> Block:
    """List the person's drafts, and offer to start another."""
    blocks = []
    for index, draft in enumerate(drafts[:20]):
        name = own(draft.name, 100) or words.say("setup-unnamed")
        action = "take-back" if draft.state is DraftState.SUBMITTED else "resume"
        label = words.say(f"button-setup-{action}")
        resume = button(f"setup.{action}", label, draft.id, f"{label}: {name}")
        state = "change" if draft.body is not None and action == "resume" else action
        blocks.append(section(strong(name), words.say(f"setup-state-{state}")))
        blocks.append(actions(f"draft.{index}", resume, _render_discard(draft, name, words)))
    blocks.append(actions("new", button("setup.new", words.say("button-setup-new"), "new")))
    return form.modal("page.setup", words.say("title-setup"), blocks, close=words.say("close-page"))


def _render_discard(draft: Draft, name: str, words: Words) -> Block:
    label = words.say("button-setup-drop")
    discard = button("setup.drop", label, draft.id, f"{label}: {name}")
    return asking_first(discard, label, words.say("setup-drop-sure"), label, words.say("close-form"))


def render_discarded(words: Words) -> Block:
    """Replace the form of a discarded draft. Slack does not let a button close a form."""
    blocks = [section(words.say("setup-dropped"))]
    return form.modal("page.setup", words.say("title-setup-dropped"), blocks, close=words.say("close-page"))


def terms(brief: DraftBrief, shipped: Sequence[tuple[str, str]], words: Words) -> Block:
    """Ask where the rules come from, and for a new committee's name and channel or a change's start date."""
    draft = brief.draft
    current = [("kept", words.say("setup-source-kept"))] if draft.body is not None else []
    if current and (draft.source == COSTS or add_title_bands(draft.terms) is not None):
        current.append((COSTS, words.say("setup-source-costs")))
    if current and (draft.source == VOTES or correct_head_counts(draft.terms, draft.fill) is not None):
        current.append((VOTES, words.say("setup-source-votes")))
    sources = [
        *current,
        *((name, words.called(title)) for name, title in shipped),
        *(
            (f"{COPY}{body.id}", words.say("setup-source-copy", name=own(body.name, 55)))
            for body in brief.copyable[:50]
        ),
        *((name, words.say(f"setup-source-{name}")) for name in ((OWN,) if current else (NOTHING, OWN))),
    ]
    source = form.chosen(_make_field("source", words), sources, entered=draft.source)
    if draft.body is not None:
        inputs = [
            source,
            form.day(_make_field("holds_from", words), entered=draft.holds_from),
            form.typed(_make_field("agreed", words), entered=draft.agreed, lines=True, most=AGREED),
        ]
    else:
        inputs = [
            source,
            form.typed(_make_field("name", words), entered=draft.name, most=NAME),
            form.typed(question("key", "setup-key", words, optional=True), entered=draft.key, most=KEY),
            form.conversation(_make_field("channel", words), entered=draft.channel or brief.free_channel),
            form.chosen(
                _make_field("language", words), channel_languages(words), entered=draft.language or words.language
            ),
        ]
    discard = [actions("drop", button("setup.drop", words.say("button-setup-drop"), draft.id))]
    return step(brief, "terms", [*inputs, *(discard if draft.begun else [])], words)


def own_terms(brief: DraftBrief, words: Words, *, is_short: bool = True) -> Block:
    """Ask for a file of terms of reference, in parts that fit Slack's fields."""
    parts = [
        form.typed(
            Field(name=f"own.{n}", label=words.say("setup-own", number=n), optional=n > 1), lines=True, most=PART
        )
        for n in range(1, OWN_PARTS + 1)
    ]
    reveal = button("setup.more", words.say("button-setup-parts"), brief.draft.id)
    extra_parts = form.more_options(reveal, parts[FIRST_PARTS:], is_open=not is_short)
    return asking(brief, "own", [*parts[:FIRST_PARTS], *extra_parts], words)


def asking(brief: DraftBrief, name: str, asked: list[Block], words: Words, page: Page = FIRST_PAGE) -> Block:
    """Render a form in which a committee enters its own rules."""
    return step(brief, name, asked, words, page)


def blanks(brief: DraftBrief, words: Words, *, later: bool = False, is_short: bool = False, number: int = 1) -> Block:
    """Ask for the details that the terms of reference leave open, on the page with this `number`.

    `later` makes the required details optional for now. `is_short` leaves out those that have a default.
    """
    if brief.terms is None:
        return step(brief, "blanks", [], words)
    draft, defaults = brief.draft, list_defaults(brief.draft, brief.terms)
    asked = _list_asked(list_details(draft, brief.terms), brief.terms)
    groups = {key: [blank for blank in asked if _get_heading(blank) == key] for key in _HEADINGS}
    pages = paginate(*groups.values())
    unasked = {*defaults, *(blank.name for blank in list_role_blanks(draft, brief.terms))}
    needed = [blank for blank in groups[""] if blank.name not in unasked]
    needed += [blank for blank in groups["setup-readings"] if blank.no_preset]
    if is_short := is_short and 0 < len(needed) < len(asked):
        pages = [required for page in pages if (required := [blank for blank in page if blank in needed])]
    page = Page(number=min(number, len(pages)), count=len(pages), is_short=is_short, later=later)
    shown, draft = pages[page.number - 1], replace(draft, fill={**defaults, **draft.fill})
    inputs = []
    for key, group in groupby(shown, _get_heading):
        inputs += [header(words.say(key))] if key else []
        inputs += [_render_blank(blank, brief.terms, draft, words, later=later) for blank in group]
    buttons = [button("setup.back", words.say("button-setup-back"), brief.draft.id)] if page.number > 1 else []
    if not later and any(not (blank.optional or _get_heading(blank) or draft.fill.get(blank.name)) for blank in shown):
        buttons.append(button("setup.later", words.say("button-setup-later"), draft.id))
    return step(brief, "blanks", [*inputs, *([actions("later", *buttons)] if buttons else [])], words, page)


def _list_asked(details: list[Blank], terms: Terms) -> list[Blank]:
    """Where organisations vote, roles are added under Members, which shows their names. Another name adds a vote."""
    more = as_written(terms)[0].get("more_members") if terms.ballots.unit == "organisation" else None
    asked = [blank for blank in details if not more or blank.name != more["blank"] or not blank.optional]
    return asked or details


def render_named_blanks(brief: DraftBrief, names: Collection[str], words: Words) -> list[Block]:
    """Render the details whose fields have these names, whichever page they belong to."""
    if (terms := brief.terms) is None:
        return []
    named = (blank for blank in terms.blanks if f"fill.{blank.name}" in names)
    return [_render_blank(blank, terms, brief.draft, words, later=False) for blank in named]


def _get_heading(blank: Blank) -> str:
    return "setup-readings" if blank.kind == "choice" else "" if blank.proposed is None else "setup-numbers"


def _render_blank(
    blank: Blank, terms: Terms, draft: Draft, words: Words, *, later: bool, may_have_list: bool = True
) -> Block:
    numbered = any(letter.isdigit() for letter in blank.clause)
    hint = words.say("setup-blank-clause", clause=blank.clause) if numbered else ""
    entered = str(draft.fill.get(blank.name, "" if blank.proposed is None else blank.proposed))
    if blank.proposed is not None and entered != str(blank.proposed):
        hint = f"{hint} {words.say('setup-blank-proposed', number=blank.proposed)}".strip()
    may_wait = blank.kind != "choice" and (blank.optional or (later and blank.proposed is None))
    if may_have_list and blank in list_role_blanks(draft, terms):
        may_wait, hint = True, f"{hint} {words.say('setup-blank-listed')}".strip()
    field = Field(name=f"fill.{blank.name}", label=own(blank.question, 500), hint=hint, optional=may_wait)
    match blank.kind:
        case "date":
            return form.day(field, entered=entered)
        case "seat":
            seats = [(group.seats[0], words.called(own(group.title, 75))) for group in group_roles(terms)]
            return form.chosen(field, seats, entered=entered)
        case "organisation":
            named = [(name, words.called(own(title, 75))) for name, title in terms.organisations.items()]
            choices = [*named, (NO_ORGANISATION, words.say("setup-no-organisation"))]
            return form.chosen(field, choices, entered=entered)
        case "choice":
            choices = [(name, words.called(title)) for name, title in blank.answers.items()]
            preset = "" if blank.no_preset and draft.body is None else choices[0][0]
            return form.chosen(field, choices, entered=entered or str(blank.value or preset))
        case "names":
            return form.typed(field, entered=entered, lines=True, most=PART)
        case _:
            return form.typed(field, entered=entered, most=VALUE)


def people(brief: DraftBrief, words: Words, *, reads_files: bool = True) -> Block:
    """Ask for the membership: as a pasted list, as a file, or one role at a time."""
    draft, rules = brief.draft, brief.terms
    roster = question("roster", "setup-roster", words, optional=True)
    pasted = draft.listed or ""
    inputs = [form.typed(roster, entered=pasted if len(pasted) <= PART else "", lines=True, most=PART)]
    if reads_files:
        inputs.append(form.file(question("file", "setup-file", words, optional=True), "xlsx", "csv"))
    if rules is None:
        return step(brief, "people", inputs, words)
    seats = [(f"seats.{seat}", title, draft.seats.get(seat)) for seat, title in label_seats(rules).items()]
    places = [
        (f"attendees.{place.id}", words.called(place.title), draft.attendees.get(place.id)) for place in rules.attendees
    ]
    # Slack calls the field optional, and it must be, because the list can name the person instead.
    hints = {f"seats.{rules.chair}": words.say("setup-chair-needed")} if len(rules.may_preside) == 1 else {}
    for key, group in (("setup-seats", seats), ("setup-attendees", places)):
        room = MAX_PLACES - len(inputs)
        if group and room > 0:
            inputs.append(header(words.say(key)))
            inputs += [
                _ask_holder(name, title, str(person or ""), words, hints.get(name, ""))
                for name, title, person in group[:room]
            ]
    return step(brief, "people", inputs, words)


def render_role_details(brief: DraftBrief, words: Words) -> Block | None:
    """Ask for the details that a list of members would have given. Return None if no required one is missing.

    They can wait until the review, as other details can.
    """
    if (terms := brief.terms) is None:
        return None
    asked = _list_asked(list_role_blanks(brief.draft, terms), terms)
    if all(blank.optional or brief.draft.fill.get(blank.name) for blank in asked):
        return None
    fields = [_render_blank(blank, terms, brief.draft, words, later=True, may_have_list=False) for blank in asked]
    back = actions("back", button("setup.to.people", words.say("button-setup-back"), brief.draft.id))
    return _render_modal(brief, "people", [number_step("people", words), *fields, back], words)


def _ask_holder(name: str, title: str, holder: str, words: Words, hint: str = "") -> Block:
    """Render a role's picker. Slack's own can't show someone who takes part by email."""
    field = Field(name=name, label=words.called(own(title, 200)), hint=hint, optional=True)
    if parse_invitee(holder) is None:
        return form.somebody(field, entered=holder)
    return form.chosen(field, [(holder, label_invitee(holder, words))], entered=holder)


def label_invitee(invitee: str, words: Words) -> str:
    name, _ = parse_invitee(invitee) or (invitee, "")
    return words.say("invitee-option", name=own(name, 50))


def describe_invitees(invitees: Iterable[str], words: Words) -> str:
    """Say who will take part by email, with each address, because whoever reads it can vote."""
    people = (own(f"{name} ({email})", 160) for name, email in filter(None, map(parse_invitee, invitees)))
    return words.say("invitee-list", who=words.listing(people))


def officers(brief: DraftBrief, words: Words, *, is_short: bool = True) -> Block:
    """Ask for the officers and the parent committee. An author who has no role is preset as the secretary.

    A secretary who was already chosen for a role of that name is only shown, with a button to change them.
    """
    inputs, outside = [], []
    seated = brief.reader in {*brief.draft.seats.values(), *brief.draft.attendees.values()}
    by_role = list(list_secretaries_by_role(brief.draft, brief.terms))
    preset = by_role if seated else [brief.reader]
    needed_offices = (SECRETARIAT,) if brief.draft.source in {ASKED, DOCUMENT, INTERVIEW} else brief.offices
    # Saving replaces every office's holders, so the form shows each office that has any.
    for office in dict.fromkeys((*needed_offices, *brief.draft.officers, *brief.draft.outside)):
        title, needed = office_title(office, words), office == SECRETARIAT
        holders = _list_holders(brief.draft.officers, office) or (preset if needed else [])
        lines = "\n".join(f"{name} <{email}>" for name, email in _list_holders(brief.draft.outside, office))
        label = words.say("setup-officers", office=title)
        invitees = list_invitees(holders)
        people = Field(name=f"officers.{office}", label=label, optional=not needed)
        if needed and is_short and holders and holders == by_role:
            inputs.append(_render_secretary(brief.draft, holders, words))
        else:
            inputs.append(form.somebodies(people, entered=[holder for holder in holders if holder not in invitees]))
        if invitees:
            by_email = Field(name=f"by-email.{office}", label=words.say("invitee-office", office=title), optional=True)
            inputs.append(form.several(by_email, [(who, label_invitee(who, words)) for who in invitees], all_=True))
        field = Field(
            name=f"outside.{office}",
            label=words.say("setup-outside", office=title),
            hint=words.say("setup-outside.hint"),
            optional=True,
        )
        outside.append(form.typed(field, entered=lines, lines=True, most=PART))
    above = {name: str(value) for name, value in brief.draft.above.items()}
    entered = {**above, "parent": above.get("parent") or (OUTSIDE if above.get("name") else "")}
    default = brief.default_parent
    hint = words.say("setup-parent-default", name=own(default.name, 100)) if default else ""
    inputs += [{**block, "optional": True} for block in fields(brief.parents, entered, words, hint=hint)]
    reveal = button("setup.more", words.say("button-setup-outside"), brief.draft.id)
    inputs += form.more_options(reveal, outside, is_open=bool(brief.draft.outside) or not is_short)
    return step(brief, "officers", inputs, words)


def _render_secretary(draft: Draft, people: Iterable[str], words: Words) -> Block:
    title, label = office_title(SECRETARIAT, words), words.say("button-setup-change")
    change = button("setup.more", label, draft.id, words.say("colon", label=label, said=title))
    line = words.say("officer-line", office=title, who=words.listing(map(person, people)))
    return {**section(line, accessory=change), "block_id": "secretary"}


def _list_holders(by_office: Mapping[str, object], office: str) -> list:  # type: ignore[type-arg]  # of names, or of pairs
    holders = by_office.get(office)
    return list(holders) if isinstance(holders, list | tuple) else []


def office_title(office: str, words: Words) -> str:
    """Return an office's translated title, or else its name from the terms of reference."""
    key = f"office-{office}"
    return words.say(key) if words.has(key) else own(office.replace("-", " "), 60)


def waiting(act: str, draft: str, words: Words) -> list[Block]:
    """Return the buttons for a draft that awaits the reader: approve and return it, or else continue it."""
    names: tuple[tuple[str, str], ...] = (("setup.resume", "button-setup-resume"),)
    if act == "activate":
        names = (("setup.activate", "button-activate"), ("setup.return", "button-return"))
    return [button(action, words.say(key), draft) for action, key in names]


def errors_at(
    errors: Mapping[str, Finding], view: Mapping[str, object], words: Words, terms: Terms | None = None
) -> dict[str, str]:
    """Return error messages by the ID of the form field that should show them.

    An error in a row goes to the list's field, and an error without a field goes to the first field.
    """
    blocks = view.get("blocks")
    block_ids = [b["block_id"] for b in (blocks if isinstance(blocks, list) else []) if b.get("type") == "input"]
    messages: dict[str, list[str]] = {}
    for name, finding in errors.items():
        short = name.partition(".")[0]
        part = name.rpartition(".")[0]
        place = next(
            (candidate for candidate in (name, part, short) if candidate in block_ids),
            block_ids[0] if block_ids else name,
        )
        messages.setdefault(place, []).append(words.field_error(finding, terms))
    return {place: " ".join(sentences)[:2900] for place, sentences in messages.items()}


def step(brief: DraftBrief, name: str, asked: list[Block], words: Words, page: Page = FIRST_PAGE) -> Block:
    """Render a step: its number, an introduction if it has one, and its fields."""
    key = "setup-later-note" if page.later and name == "blanks" else f"setup-{name}-intro"
    intro = [section(words.say(key, **body_words(brief.terms)))] if words.has(key) else []
    counter = number_step(name, words, is_change=brief.draft.body is not None, page=page)
    return _render_modal(brief, name, [counter, *intro, *asked], words)


def number_step(name: str, words: Words, *, is_change: bool = False, page: Page = FIRST_PAGE) -> Block:
    """Return the small print that says which step a form belongs to, and which page of it."""
    steps = CHANGING if is_change else STEPS
    number = steps.index(_STEP_OF.get(name, name)) + 1
    text = words.say("setup-step", number=number, of=len(steps), page=page.number, pages=page.count)
    return {**context(text), "block_id": page.block_id}


def _render_modal(brief: DraftBrief, name: str, blocks: list[Block], words: Words) -> Block:
    return form.modal(
        f"setup.{name}",
        words.say(f"title-setup-{name}"),
        blocks,
        submit=words.say("submit-setup"),
        close=words.say("close-setup"),
        about=brief.draft.id,
    )


def _make_field(name: str, words: Words) -> Field:
    return question(name, f"setup-{name}", words)


def first_days(brief: DraftBrief, words: Words, *, is_short: bool = False) -> Block:
    """Ask when people were appointed. `is_short` hides the individual dates that are empty behind a button."""
    since = brief.draft.since
    everyone = question(f"since.{ALL}", "setup-since-all", words, optional=True)
    inputs = [form.day(everyone, entered=str(since.get(ALL, "")))]
    all_posts = list(posts(brief.draft, brief.terms))[:MAX_HOLDERS] if brief.terms else []
    shown = [post for post in all_posts if since.get(post.name) or not is_short]
    for post in shown:
        name, _ = parse_invitee(post.person) or (brief.names.get(post.person, ""), "")
        label = words.called(place_of(post, words))
        label = words.say("colon", label=label, said=own(name, 60)) if name else label
        field = Field(name=f"since.{post.name}", label=label[:1].upper() + label[1:], optional=True)
        inputs.append(form.day(field, entered=str(since.get(post.name, ""))))
    if len(shown) < len(all_posts):
        inputs.append(actions("each", button("setup.each-date", words.say("button-setup-each-date"), brief.draft.id)))
    return step(brief, "days", inputs, words)


def told_days(given: Iterable[Sequence[object]], usual: object, words: Words) -> list[str]:
    """Return a line for each person's appointment date, and a line for everyone else's.

    Each row of `given` is (role, person, whether it is an office, ISO date). `usual` is the ISO date for the others, if
    any.
    """
    lines = []
    for place, who, office, day in given:
        title = office_title(str(place), words) if office else own(str(place), 100)
        facts = {"place": title, "person": person(str(who)), "day": words.past(date.fromisoformat(str(day)))}
        lines.append(words.say("first-day-line", **facts))
    others = words.past(date.fromisoformat(str(usual))) if usual else ""
    if others:
        return [*lines, words.say("first-day-all", day=others, own=len(lines))]
    return [*lines, words.say("first-day-live", own=len(lines))]


def place_of(post: Post, words: Words) -> str:
    """Return the title of the role or office that a post refers to."""
    return office_title(post.place, words) if post.office else own(post.place, 120)
