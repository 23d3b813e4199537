"""The page "Your rules": its topics and questions, the form that changes a rule, and the committee's own clauses."""

import textwrap
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date

from babel import Locale

from bot.rules.conduct.actors import get_deputy_limit
from bot.rules.editing.confirmed import MAX_WORDS
from bot.rules.editing.edit import MAX_CLAUSE, list_questions, list_unset, separate_limits
from bot.rules.editing.majorities import list_business
from bot.rules.editing.procedure import YEAR_START
from bot.rules.editing.questions import (
    BECAME,
    CLAUSE,
    KEEP,
    MORE_THAN,
    NO,
    ORGANISATION,
    OTHER,
    OWN_LIMIT,
    SHARE,
    Question,
)
from bot.rules.editing.roles import ASKED_AGAIN
from bot.rules.facts.record import Channel
from bot.rules.schema.basics import Office
from bot.rules.terms.blanks import filled_with
from bot.rules.terms.parts import Seat, Terms
from bot.rules.terms.titles import group_roles
from bot.services.briefs.setup import DraftBrief
from bot.services.setup.activation import AGREED_LIMIT
from bot.services.setup.drafts import NOTHING, list_details
from bot.services.setup.rule_changes import REGION, RuleUnfit
from bot.terms.countries import COUNTRIES, NONE, find_country_code, list_countries, split_calendar
from bot.terms.interview.documents.search import TOPICS as SEARCHED
from bot.terms.interview.documents.search import find_clauses, list_headings
from bot.terms.interview.state import Document
from bot.terms.interview.terms import list_left_to_people
from bot.text import Words, body_words, own, own_lines, plainly, stress, strong, title_of
from bot.text.naming import count_titles, kind_of_meeting
from bot.views.bodies.rules import Describer, Entry, describe_unchecked, group_rules, open_terms
from bot.views.bodies.setup import FIRST_PARTS, PART, number_step
from bot.views.components import form
from bot.views.components.blocks import LABEL, Block, actions, button, context, divider, menu, quote, rich, section

_MAX_REGION = 60

_MAX_COMPARED = 20
_ANSWERED = ("quorum", "majority", "spending", "remote", "deputies")
"""The topics whose lines don't show every answer: they give only a number, or leave out what is usual."""

PAGE = "setup.rules"
_MAX_LINES, _MAX_LINE, _MAX_TYPE = 9, 300, 900

FORM, REDRAW = "setup.rule", "rules.redraw"
_MAX_RADIO_BUTTONS, _MAX_CHECKBOXES, _MAX_TYPED = 4, 10, 60
_LENGTHS = {CLAUSE: MAX_CLAUSE, "words": MAX_WORDS}

UPLOAD = "setup.rules-document"
PARTS = tuple(f"part.{number}" for number in range(1, FIRST_PARTS + 1))
FILE_TYPES = ("docx", "pdf", "txt", "md", "doc")
"""An old Word file is let through, so that its refusal can say how to convert it."""
MAX_LINE = 2800
_MAX_HEADINGS = 60


def word_question(topic: str, question: Question, terms: Terms, words: Words) -> tuple[str, str]:
    """Return a question's label, and its hint or ""."""
    words = words.in_currency(terms.currency)
    key, is_meeting = _get_key(topic, question), topic == "notice" and question.about
    facts = {
        **body_words(terms),
        "alternate": terms.words.get("alternate", "deputy"),
        "unit": question.unit or "days",
        "period": words.say("rules-period", unit=question.unit or "other"),
        "about": kind_of_meeting(terms, question.about, words) if is_meeting else own(question.about, 1000),
    }
    label = words.say(f"{key}.of" if question.about and words.has(f"{key}.of") else key, **facts)
    return label, words.say(f"{key}.hint", **facts) if words.has(f"{key}.hint") else ""


def name_option(topic: str, option: str, question: Question, terms: Terms, words: Words) -> str:
    if option in question.titles:
        return own(words.called(question.titles[option]), LABEL)
    if question.name == YEAR_START:
        return words.say("rules-year-start", month=words.month(int(option)))
    name = option.lower().replace(" ", "-")
    found = next(
        filter(words.has, (f"{_get_key(topic, question)}.{name}", f"rules-answer.{name}", f"actor-{name}")), None
    )
    label = words.say(found, **body_words(terms)) if found else own(option, LABEL)
    return label[:1].upper() + label[1:]


def word_answer(topic: str, question: Question, terms: Terms, words: Words) -> str:
    chosen = [
        name_option(topic, name, question, terms, words)
        for name in question.options
        if name in question.value.split(",")
    ]
    typed = word_share(question.value, words) if question.unit == SHARE else question.value
    return (words.listing(chosen) if chosen else own(typed, 100)) or words.say("approval-no-rule")


def word_share(typed: str, words: Words) -> str:
    """Return a typed share in the reader's language."""
    share = typed.removeprefix(MORE_THAN)
    return typed if share == typed else plainly(words.say("rules-share.more-than", share=share))


def _get_key(topic: str, question: Question) -> str:
    stem = question.name.partition(".")[0]
    if question.unit == SHARE:
        return "rules-share"
    return "rules-clause" if stem == CLAUSE else f"rules-{topic}-{stem}"


def render_calendar(calendar: str, words: Words) -> list[Block]:
    """Ask for a country and, by typing, a region. There are too many regions for a menu."""
    country, region = split_calendar(calendar) if calendar else ("", "")
    # The United Kingdom is chosen by nation, unless a terms file has named all of it.
    others = [name for name in list_countries() if find_country_code(name) != "GB" or name == country]
    options = [(name, _name_country(name, words)) for name in (NONE, *COUNTRIES)]
    options += sorted(((name, _name_country(name, words)) for name in others), key=lambda option: option[1])
    region_field = form.question(f"place.{REGION}", "rules-place-region", words, optional=True)
    return [
        form.chosen(
            form.question("place.holidays", "rules-place-holidays", words), options, entered=country, most=len(options)
        ),
        form.typed(region_field, entered=region, most=_MAX_REGION),
    ]


def describe_place(terms: Terms, words: Words) -> str:
    if terms.holidays == NONE:
        return words.say("rules-place-line.none", zone=terms.time_zone)
    country, region = split_calendar(terms.holidays)
    place = ", ".join(filter(None, (own(region, _MAX_REGION), _name_country(country, words))))
    return words.say("rules-place-line", zone=terms.time_zone, country=place)


def _name_country(country: str, words: Words) -> str:
    if country == NONE:
        return words.say("rules-place-holidays.none")
    if country in COUNTRIES:
        return words.say(f"rules-answer.{country.lower().replace(' ', '-')}")
    return str(Locale(words.language).territories.get(find_country_code(country) or "", country))


def name_topic(topic: str, terms: Terms, words: Words) -> str:
    return words.say(f"rules-topic.{topic}", **body_words(terms))


def describe_topics(
    terms: Terms, words: Words, *, cites: bool = True, gives_shares: bool = False
) -> dict[str, list[str]]:
    """Return the lines of each topic, in the order of the page. A line is labelled if its topic has several rules."""
    words = words.in_currency(terms.currency)
    topics: dict[str, list[str]] = {}
    unlimited, limits = separate_limits(open_terms(terms))
    for topic, entries in group_rules(unlimited, words, cites=cites, gives_shares=gives_shares).items():
        if topic == "business":  # Each type has one line, beside its own button.
            topics[topic] = [words.say("colon", label=label, said=_join(lines)) for label, lines in entries]
            continue
        plain = {label for label, _ in entries} if len(entries) == 1 else {name_topic(topic, terms, words)}
        topics[topic] = [
            line if label in plain or (at and cites) else words.say("colon", label=label, said=line)
            for label, lines in entries
            for at, line in enumerate(lines)
        ]
    if terms.quorum_to_meet and terms.quorum_to_decide:
        rule = Describer(terms, words, is_quorum=True, gives_shares=gives_shares).describe(
            terms.quorum_to_meet.condition
        )
        topics["quorum"].append(words.say("rules-to-meet", rule=rule))
    for topic, limit in (("urgent", limits.urgent), ("spending", limits.own)):
        topics[topic] += [] if limit is None else [words.say("rules-up-to", amount=words.money(100 * limit))]
    topics["members"][:0] = _describe_members(terms, words)
    topics["majority"] += [words.say(f"rules-has-{key}") for key in ("consensus", "deferral") if getattr(terms, key)]
    if (remote := terms.channels[Channel.REMOTE]).allowed:
        topics["remote"].append(words.say("rules-started-by", who=_list_actors(remote.opened_by, terms, words)))
    topics["notice"] += _describe_callers(terms, words)
    topics["tasks"].append(words.say("rules-task-count", count=len(terms.duties)))
    topics["place"] = [describe_place(terms, words)]
    topics["place"].append(words.say("rules-currency-line"))
    topics["place"].append(words.say("rules-year-start.line", month=words.month(terms.year_start_month)))
    topics["confirmed"] = [describe_unchecked(rule, terms, words) for rule in terms.unchecked]
    topics["left"] = [own(sentence, 300) for sentence in list_left_to_people(terms)]
    return topics


def _join(lines: list[str]) -> str:
    first, *others = (line.removesuffix(".") for line in lines)
    return ". ".join((first, *(line[:1].upper() + line[1:] for line in others)))


def _describe_members(terms: Terms, words: Words) -> Iterator[str]:
    voters = sum(seat.votes for seat in terms.seats)
    yield words.say("rules-member-count", count=voters, others=len(terms.seats) - voters)
    alternates = (("alternate-chair", seat) for seat in terms.offices.get(Office.ALTERNATE_CHAIR, ()))
    for office, seat in (("chair", terms.chair), ("vice-chair", terms.vice_chair), *alternates):
        if seat:
            title = words.called(own(title_of(terms, seat), 100))
            yield words.say(f"review-office-{office}", who=title, **body_words(terms))


def _list_actors(actors: Iterable[str], terms: Terms, words: Words) -> str:
    return words.listing((words.say(f"actor-{actor}", **body_words(terms)) for actor in actors), of_choices=True)


def _describe_callers(terms: Terms, words: Words) -> list[str]:
    callers = {name: _list_actors(sorted(kind.called_by), terms, words) for name, kind in terms.meetings.kinds.items()}
    lines = {name: words.say("rules-called-by", who=who) for name, who in callers.items() if who}
    if len(set(callers.values())) <= 1:
        return list(lines.values())[:1]
    return [words.say("colon", label=kind_of_meeting(terms, name, words), said=line) for name, line in lines.items()]


def compare_topics(before: Terms, after: Terms, words: Words) -> list[Entry]:
    """List the lines that differ under each topic, as they were and as they will be."""
    old, new = (describe_topics(terms, words, cites=False) for terms in (before, after))
    shared = {blank.name for blank in before.blanks} & {blank.name for blank in after.blanks}
    old["details"], new["details"] = (_list_details(terms, shared, words) for terms in (before, after))
    old["members"], new["members"] = (
        [*lines["members"], *_list_roles(terms, words)] for lines, terms in ((old, before), (new, after))
    )
    entries = []
    for topic in new:
        lines = _compare_lines(old[topic], new[topic], words)
        lines += _compare_answers(topic, before, after, words) if topic in _ANSWERED else []
        lines += _list_renamed(before, after, words) if topic == "members" else []
        if not lines and topic in after.varied:  # Only a clause number may have changed.
            cited = (describe_topics(terms, words).get(topic, []) for terms in (before, after))
            lines = _compare_lines(next(cited), next(cited), words)
        entries += [Entry(name_topic(topic, after, words), lines)] if lines else []
    return entries


def _compare_lines(old: list[str], new: list[str], words: Words) -> list[str]:
    return [
        words.say(key, rule=line)
        for key, ours, theirs in (("approval-old-rule", old, new), ("approval-new-rule", new, old))
        for line in [line for line in ours if line not in theirs][:_MAX_COMPARED]
    ]


def add_vote(role: str, seat: Seat, terms: Terms, words: Words) -> str:
    """Say after a role that it has no vote, or which organisation it votes for."""
    if not seat.votes:
        return words.say("review-vote.none", role=role)
    if terms.ballots.unit != "organisation" or seat.organisation is None:
        return role
    key = "review-vote.lead" if seat.leads else "review-vote"
    return words.say(key, role=role, organisation=own(terms.organisations[seat.organisation], 100))


def _list_roles(terms: Terms, words: Words) -> Iterator[str]:
    for group in group_roles(terms):
        seat = terms.seat(group.seats[0])
        (title,) = count_titles([own(group.title, 100)] * len(group.seats), words)
        homes = [own(terms.organisations[name], 100) for name in seat.organisations]
        label = words.say("rules-members-voters" if seat.votes else "rules-members-voteless")
        is_lead = seat.leads and terms.ballots.unit == "organisation"
        role = add_vote(title, seat, terms, words) if is_lead else " / ".join((title, *homes))
        yield words.say("colon", label=label, said=role)


def _list_renamed(before: Terms, after: Terms, words: Words) -> Iterator[str]:
    for seat in (after.seat(group.seats[0]) for group in group_roles(after)):
        if seat.id in before.seat_ids and (old := before.seat(seat.id).shown_title) != seat.shown_title:
            yield words.say("review-renamed", old=own(old, 100), new=own(seat.shown_title, 100))


def _compare_answers(topic: str, before: Terms, after: Terms, words: Words) -> Iterator[str]:
    """Two rules can need the same number when everyone takes part, so their answers are compared as well."""
    old, new = ({row.name: row for row in list_questions(open_terms(terms), topic)} for terms in (before, after))
    for name in (name for name in new if name in old and old[name].value != new[name].value):
        if KEEP not in (old[name].value, new[name].value):
            was, now = word_answer(topic, old[name], before, words), word_answer(topic, new[name], after, words)
            yield words.say(
                "review-answer", question=word_question(topic, new[name], after, words)[0], old=was, new=now
            )


def _list_details(terms: Terms, names: set[str], words: Words) -> list[str]:
    """A number is listed only if it is not the one that its clause works out, which its rule already shows."""
    lines = []
    for blank in (blank for blank in terms.blanks if blank.name in names):
        question, answer = own(blank.question, 300), filled_with(blank, terms.seats, terms.organisations)
        if blank.proposed is None and answer:
            lines.append(words.say("review-blank", question=question, value=words.called(own(answer, 200))))
        elif blank.value not in (None, blank.proposed):
            lines.append(words.say("review-own-number", question=question, value=answer, meant=str(blank.proposed)))
    return lines


def describe_model_gaps(terms: Terms, words: Words) -> str:
    """Return the rules that the terms' model leaves to people, or "" if the terms are not from one of those models."""
    key = f"model-gaps.{terms.id}"
    if not terms.is_from_general_model or not words.has(key):
        return ""
    lacks = {"council": terms.meetings.summons is None, "company": terms.conflicts.directors_decide is None}
    earlier = [words.say(f"model-gaps-earlier.{terms.id}", **body_words(terms))] if lacks.get(terms.id) else []
    keys = [key, *(f"model-gaps-if.{name}" for name in _list_further_gaps(terms))]
    return " ".join([*earlier, *(words.say(key, **body_words(terms)) for key in keys)])


def _list_further_gaps(terms: Terms) -> list[str]:
    """Name the gaps that depend on the committee's answers. Only in a CIC do the directors rule on every interest."""
    ruled_on = terms.conflicts.directors_decide
    applies = {
        "urgent": terms.id == "school" and terms.channels[Channel.URGENT].allowed,
        "stand-in": terms.id == "company" and ruled_on == "chair",
        "casting": terms.id == "company" and ruled_on == "all" and terms.tie.casting_vote,
    }
    return [name for name, is_gap in applies.items() if is_gap]


def render_page(brief: DraftBrief, terms: Terms, words: Words) -> Block:
    """Render a draft's rules. For a running committee the page also asks when the change applies."""
    draft, is_change = brief.draft, brief.draft.body is not None
    intro = "rules-intro-change" if is_change else "rules-intro-unset" if list_unset(draft.terms) else "rules-intro"
    blocks = [*([] if is_change else [number_step("rules", words)]), section(words.say(intro))]
    if brief.changes_on and not brief.superseded_on:
        blocks.append(section(words.say("rules-intro-coming", day=words.due(date.fromisoformat(brief.changes_on)))))
    blocks += _render_rows(brief, terms, words)
    blocks += _render_openness(terms, words)
    if gaps := describe_model_gaps(terms, words):
        blocks.append(section(strong(words.say("model-gaps")), gaps))
    if is_change:
        blocks += [
            divider(),
            form.day(
                form.question("holds_from", "setup-holds_from", words), entered=draft.holds_from or brief.first_day
            ),
            form.typed(
                form.question("agreed", "setup-agreed", words), entered=draft.agreed, lines=True, most=AGREED_LIMIT
            ),
        ]
    document = words.say("button-rules-replace-document" if brief.documents else "button-rules-document")
    start = button("setup.to.terms", words.say("button-rules-source" if is_change else "button-setup-back"), draft.id)
    discard = button("setup.drop", words.say("button-setup-drop"), draft.id)
    blocks.append(actions("back", start, button("rules.document", document, draft.id), menu(discard)))
    return form.modal(
        PAGE,
        words.say("title-rules"),
        blocks,
        submit=words.say("submit-setup"),
        close=words.say("close-setup"),
        about=draft.id,
    )


def _render_rows(brief: DraftBrief, terms: Terms, words: Words) -> Iterator[Block]:
    draft, topics = brief.draft, describe_topics(terms, words, gives_shares=True)
    changed, unset = _list_changed(brief, terms, words), list_unset(draft.terms)

    def render_row(topic: str, lines: Sequence[str], label: str = "button-setup-change") -> Block:
        name = name_topic(topic, terms, words)
        heading = words.say("rules-changed", topic=strong(name)) if topic in changed else strong(name)
        action, value = ("setup.to.blanks", draft.id) if topic == "details" else ("rules.change", f"{draft.id}:{topic}")
        accessible = words.say("colon", label=words.say(label), said=name)
        limit = len(lines) if topic == "members" else _MAX_LINES  # A mistyped organisation would come last.
        shown = [own(line[:1].upper() + line[1:], _MAX_LINE) for line in lines[:limit]]
        shown += [words.say("change-more", count=len(lines) - limit)] if len(lines) > limit else []
        return section(heading, *shown, accessory=button(action, words.say(label), value, accessible))

    for topic, lines in topics.items():
        if topic in unset:
            yield render_row(topic, [words.say("rules-unset")], "button-rules-set")
        elif topic in ("confirmed", "business"):
            yield render_row(topic, [words.say(f"rules-{topic}-ask", **body_words(terms))], "button-rules-add")
            ids = {
                "confirmed": [row.id for row in terms.unchecked],
                "business": [row.id for row in list_business(terms)],
            }
            for rule, line in zip(ids[topic], lines, strict=True):
                change = button("rules.change", words.say("button-setup-change"), f"{draft.id}:{topic}:{rule}", line)
                yield section(own(line, _MAX_LINE if topic == "confirmed" else _MAX_TYPE), accessory=change)
        elif topic == "left" and lines:
            yield render_row(topic, [words.say("rules-left-count", count=len(lines))], "button-left-sort")
        elif lines:
            yield render_row(topic, lines)
    if list_details(draft, terms):
        yield render_row("details", [words.say("rules-details-line")])
    if draft.body is None and not list_unset(draft.terms):
        yield context(words.say("review-full-strength"))


def _render_openness(terms: Terms, words: Words) -> Iterator[Block]:
    """No form offers a secret ballot, so a committee that needs one must be told that its votes are open."""
    secret = [(kind.shown or terms.ballots.shown) == "never" for kind in terms.classes.values()]
    if not all(secret):
        yield section(words.say("rules-votes-open.some" if any(secret) else "rules-votes-open"))


def _list_changed(brief: DraftBrief, terms: Terms, words: Words) -> set[str]:
    """A new committee's rules are compared with their model, and a running one's with those that they replace."""
    if brief.replaced is None:
        limited = ["spending" for rule in terms.unchecked if rule.id == OWN_LIMIT]
        return set() if brief.draft.source == NOTHING else {*terms.varied, *limited}
    old, new = (describe_topics(version, words, gives_shares=True) for version in (brief.replaced, terms))
    has_new_roles = (brief.replaced.seats, brief.replaced.attendees) != (terms.seats, terms.attendees)
    return {topic for topic in new if old[topic] != new[topic] or (topic == "members" and has_new_roles)}


def identify(topic: str, name: str) -> str:
    """Return a field's block ID. Slack would carry an answer over to the next form's field with the same ID."""
    return f"{topic.partition(':')[0]}.{name}"


def render_form(
    draft: str,
    topic: str,
    questions: Sequence[Question],
    terms: Terms,
    words: Words,
    *,
    entered: Mapping[str, str] | None = None,
) -> Block:
    """Render a topic's form. A rule that it can't express is shown in words, and can be kept or replaced.

    `entered` holds the answers so far, if the form is open. An entry for MORE shows the rarely used questions.
    """
    name, facts = topic.partition(":")[0], body_words(terms)
    blocks = [section(words.say(key, **facts))] if words.has(key := f"rules-{name}-intro") else []
    if any(question.name in ASKED_AGAIN for question in questions):
        blocks.append(section(stress(words.say("rules-members-choose-officers", **facts))))
    elif any(question.name.startswith((BECAME, ORGANISATION)) for question in questions):
        blocks.append(section(stress(words.say("rules-members-check-names"))))
    has_limit = name == "deputies" and get_deputy_limit(terms) is not None  # No question asks about it.
    if has_limit or any(question.value == KEEP for question in questions):
        current = "\n".join(describe_topics(terms, words)[name])
        blocks.append(context(own(words.say("rules-current", rule=current), 1500)))
    find = button("rules.find", words.say("button-rules-find"), f"{draft}:{name}") if name in SEARCHED else None
    blocks.append(actions("find", button("setup.to.rules", words.say("button-setup-back"), draft), find))
    blocks += _render_questions(name, questions, entered or {}, terms, words)
    return form.modal(
        FORM,
        words.say(f"title-rules.{name}", **facts),
        blocks,
        submit=words.say("submit-save"),
        close=words.say("close-setup"),
        about=f"{draft}:{topic}",
    )


def describe_unfit(unfit: RuleUnfit, words: Words) -> str:
    return plainly(words.say(f"rules-unfit.{unfit.why}", **unfit.facts))


def _render_questions(
    topic: str, questions: Sequence[Question], entered: Mapping[str, str], terms: Terms, words: Words
) -> list[Block]:
    """A field for typing an answer appears when it is asked for, and rare questions wait under More options."""
    answers = {question.name: entered.get(question.name, question.value) for question in questions}
    shown = [replace(row, value=answers[row.name]) for row in questions if answers.get(row.follows, OTHER) == OTHER]
    usual: list[Block] = []
    for row in (row for row in shown if not row.is_rare):
        is_calendar = (topic, row.name) == ("place", "holidays")
        usual += render_calendar(row.value, words) if is_calendar else [_render_question(topic, row, terms, words)]
    rare = [row for row in shown if row.is_rare]
    if not rare:
        return usual
    is_open = form.MORE in entered or any(row.name in entered or row.value not in ("", NO) for row in rare)
    reveal = button(REDRAW, words.say("open-more"), form.MORE, words.say("rules-more"))
    fields = [_render_question(topic, row, terms, words) for row in rare]
    return [*usual, *form.more_options(reveal, fields, is_open=is_open)]


def _render_question(topic: str, question: Question, terms: Terms, words: Words) -> Block:
    stem, (label, hint) = question.name.partition(".")[0], word_question(topic, question, terms, words)
    is_optional = question.optional or question.name == "time_zone"  # The country may settle it.
    field = form.Field(name=identify(topic, question.name), label=label, hint=hint, optional=is_optional)
    if question.follows:
        return form.typed(replace(field, optional=False), entered=word_share(question.value, words), most=_MAX_TYPED)
    options = [(option, name_option(topic, option, question, terms, words)) for option in question.options]
    described = [(option, label, "") for option, label in options]
    match question.kind:
        case "choice" if question.name.endswith(SHARE):
            return form.chosen(replace(field, action=REDRAW), options, entered=question.value, at_once=True)
        case "choice" if len(options) <= _MAX_RADIO_BUTTONS and not question.titles:
            return form.picked(field, described, entered=question.value)
        case "choice":
            return form.chosen(field, options, entered=question.value)
        case "several" if len(options) <= _MAX_CHECKBOXES and not question.titles:
            return form.ticked(field, described, entered=question.value.split(","))
        case "several":
            return form.several(field, options, entered=question.value.split(","))
        case _:
            is_long = question.kind == "lines"
            most = max(len(question.value), _LENGTHS.get(stem, form.MAX_TYPED if is_long else _MAX_TYPED))
            return form.typed(field, entered=question.value, lines=is_long, most=min(most, form.MAX_TYPED))


def render_upload(about: str, words: Words, *, reads_files: bool, notice: str = "") -> Block:
    """Ask for a file, or else for pasted text. `about` is the draft's ID, with any topic after a colon."""
    blocks = [form.render_error(notice, "notice")] if notice else []
    blocks.append(section(words.say("rules-document-intro")))
    if reads_files:
        blocks.append(form.file(form.question("file", "setup-document-file", words, optional=True), *FILE_TYPES))
    for number, name in enumerate(PARTS[:1] if reads_files else PARTS, 1):
        first = "setup-document-or-text" if reads_files else "setup-document-text"
        label = words.say(first) if number == 1 else words.say("setup-own", number=number)
        blocks.append(form.typed(form.Field(name=name, label=label, optional=True), lines=True, most=PART))
    title, submit = words.say("title-setup-document"), words.say("submit-save")
    return form.modal(UPLOAD, title, blocks, submit=submit, close=words.say("close-form"), about=about)


def render_reading(words: Words) -> Block:
    return _render_page([section(words.say("setup-reading"))], words)


def render_kept(document: Document, words: Words) -> Block:
    return _render_page(
        [section(words.say("rules-document-kept", name=own(document.name, 100))), *_warn(document, words)], words
    )


def render_clauses(documents: Sequence[Document], topic: str, words: Words) -> Block:
    """Quote whole clauses under their headings. The search can miss a rule, so it never says that there is none."""
    blocks = [section(words.say("rules-found-intro"))]
    for document in documents:
        blocks += [context(own(document.name, 100)), *_warn(document, words)]
        for clause in (clauses := find_clauses(document, topic)):
            blocks += [section(strong(own(" › ".join(clause.headings), 300)))] if clause.headings else []
            text = own_lines(f"{clause.number} {clause.text}".strip(), len(clause.text) + 100)
            pieces = textwrap.wrap(text, MAX_LINE, replace_whitespace=False)
            blocks += [rich(quote(piece)) for piece in pieces]
        if not clauses:
            headings = "; ".join(list_headings(document)[:_MAX_HEADINGS])
            blocks.append(section(own(words.say("rules-found-headings", headings=headings or "none"), MAX_LINE)))
    return _render_page(blocks, words)


def _warn(document: Document, words: Words) -> Iterator[Block]:
    return (context(words.say(f"document-caveat-{caveat.code}", **caveat.facts)) for caveat in document.caveats)


def _render_page(blocks: Sequence[Block], words: Words) -> Block:
    title, close = words.say("title-setup-document"), words.say("close-page")
    return form.modal("page.rules-document", title, blocks, close=close, rest=words.say("review-cut"))
