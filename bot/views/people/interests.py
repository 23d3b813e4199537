"""The register of interests, and the forms that change or end an entry in it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.interests.form import late
from bot.text import HOME_ZONE, Words, body_words, own, person, titles_of
from bot.views.bodies.publication import describe_declaration, render_review_button
from bot.views.components import form, pages
from bot.views.components.blocks import (
    Block,
    actions,
    bullets,
    button,
    divider,
    fitted,
    header,
    paragraph,
    quote,
    rich,
)
from bot.views.components.earlier import marked
from bot.views.components.files import as_a_file
from bot.views.components.form import Field, question
from bot.views.decisions.conflicts import on_matters
from bot.views.decisions.in_error import render_ask_button
from bot.views.decisions.open_votes import render_own_ruling, render_question
from bot.views.people.declaration_form import render_register_fields

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence

    from bot.rules.terms.parts import Terms
    from bot.services.interests.open_votes import OpenVote
    from bot.services.interests.register import DeclaredBy, InterestsBrief, Outstanding
    from storage.facts import Body, Interest

NATURE, ORGANISATION, NAME = 500, 150, 100
MAX_PEOPLE, ROOM = 80, 60_000
"""The most people that one page shows, and the most characters about them."""


def changing(interest: Interest, words: Words, votes: Sequence[OpenVote] = ()) -> Block:
    """Render the form for changing an interest, filled in with what was declared. It asks about open `votes` too."""
    entered = {
        "kind": interest.kind,
        "nature": interest.nature,
        "organisation": interest.organisation,
        "starts_on": interest.starts_on.isoformat() if interest.starts_on else "",
        "ends_on": interest.ends_on.isoformat() if interest.ends_on else "",
    }
    blocks = [
        rich(paragraph(words.say("interest-change-intro"))),
        *render_question(votes, words),
        *render_register_fields(entered, words),
        form.day(question("changed_on", "interest-changed_on", words, optional=True)),
        *render_own_ruling(votes, words),
    ]
    return form.sheet("interest.change", "interest-change", blocks, words, about=interest.id)


def ending(interest: Interest, today: str, words: Words) -> Block:
    """Render the form that asks for an interest's last day, preset to `today` (an ISO date)."""
    intro = rich(paragraph(words.say("interest-end-intro")), quote(own(interest.nature, NATURE)))
    field = Field(name="ends_on", label=words.say("interest-ends_on"))
    return form.sheet("interest.end", "interest-end", [intro, form.day(field, entered=today)], words, about=interest.id)


def register(brief: InterestsBrief, words: Words, withdrawable: Collection[str] = ()) -> Block:
    """Render the register of interests. The reader's own come first, with buttons to change, end or withdraw them."""
    if brief.barred is not None:
        return pages.refusal(brief.barred, brief.terms, words)
    blocks = [
        header(own(brief.body.name, NAME)),
        rich(paragraph(words.say("interests-published" if brief.body.public else "interests-open"))),
        *_render_own_interests(brief, words, withdrawable),
        *(block for outstanding in brief.outstanding for block in _render_outstanding(outstanding, words)),
        divider(),
        header(words.say("interests-everybody")),
        *fitted(
            [_render_declarer(declarer, brief, words) for declarer in brief.people],
            MAX_PEOPLE,
            ROOM,
            words.say("interests-cut"),
        ),
        as_a_file("interests", brief.body.id, words),
        *(_render_committee_button(index, body, words) for index, body in enumerate(brief.others)),
    ]
    return form.modal(
        "page.interests",
        words.say("title-interests"),
        blocks,
        close=words.say("close-page"),
        about=brief.body.id,
        rest=words.say("interests-cut"),
    )


def nobody(words: Words) -> Block:
    """Render the page shown instead of the register to a reader who is on no committee."""
    return pages.page(words, "interests", [words.say("interests-no-committee")])


def entry(interest: Interest, words: Words, terms: Terms | None = None, zone: str = HOME_ZONE) -> str:
    """Describe a registered interest with its type, nature, organisation and dates.

    If `terms` are given, use their time zone, and also say whether it was declared later than they require.
    """
    sentences = [describe_declaration(interest, words)]
    if interest.starts_on is not None:
        sentences.append(words.say("interest-since", date=words.past(interest.starts_on)))
    if interest.ends_on is not None:
        sentences.append(words.say("interest-until", date=words.past(interest.ends_on)))
    if interest.has_declaration_date:
        sentences.append(_describe_declared_on(interest, words, terms, zone))
    return marked(" ".join(sentences), interest.earlier, words)


def _describe_declared_on(interest: Interest, words: Words, terms: Terms | None, zone: str) -> str:
    declared = words.past(interest.declared_at, terms.time_zone if terms else zone)
    days = None if terms is None else late(interest, terms)
    if days is not None:
        key = "interest-declared-late" if interest.replaces is None or interest.earlier else "interest-changed-late"
        return words.say(key, date=declared, days=days)
    return words.say("interest-declared", date=declared)


def own_entries(mine: DeclaredBy | None, words: Words, terms: Terms | None = None, zone: str = HOME_ZONE) -> list[str]:
    """List a person's interests, or say that they have nothing to declare or have not declared yet."""
    if mine is not None and mine.interests:
        return [entry(interest, words, terms, zone) for interest in mine.interests]
    if mine is not None and mine.nothing is not None:
        line = words.say("interests-nothing", date=words.past(mine.nothing, terms.time_zone if terms else zone))
        line = words.say("interest-none-declared") if mine.is_nothing_undated else line
        return [marked(line, mine.nothing_before, words)]
    return [words.say("interests-none-standing" if mine is not None and mine.on_matters else "interests-none-yet")]


def declare_buttons(body: str, words: Words, *, nothing: bool) -> Block:
    """Render the "Declare an interest" button and, if `nothing` is true, "Nothing to declare"."""
    return actions(
        "interest",
        button("interest.declare", words.say("button-declare-interest"), body),
        button("interest.nothing", words.say("button-nothing"), body) if nothing else None,
    )


def _render_own_interests(brief: InterestsBrief, words: Words, withdrawable: Collection[str]) -> list[Block]:
    mine = brief.mine
    blocks = [rich(paragraph(words.say("interests-yours"), bold=True))]
    declared = mine.on_matters if mine else ()
    matters = on_matters(tuple(on for on in declared if on.made.id not in withdrawable), brief.terms, words)
    if mine is None or not mine.interests:
        matters = [*own_entries(mine, words, brief.terms), *matters]
    else:
        for index, interest in enumerate(mine.interests):
            blocks += [
                rich(bullets([entry(interest, words, brief.terms)])),
                _render_entry_buttons(index, interest, words),
            ]
    blocks += [rich(bullets(matters))] if matters else []
    for on in declared:
        if on.made.id in withdrawable:
            row = actions(f"in-error.{on.made.id}", render_ask_button(on.made.id, words))
            blocks += [rich(bullets(on_matters((on,), brief.terms, words))), row]
    is_undeclared = mine is None or not (mine.interests or mine.nothing)
    blocks.append(declare_buttons(brief.body.id, words, nothing=is_undeclared))
    if brief.body.public and mine is not None and (mine.interests or mine.on_matters):
        blocks.append(actions("publication", render_review_button(brief.body.id, words)))
    if brief.owed:
        blocks.append(actions("confirm", button("confirm.open", words.say("button-confirm"), brief.body.id)))
    return blocks


def _render_entry_buttons(index: int, interest: Interest, words: Words) -> Block:
    """Render the buttons that change or end an interest, with accessibility labels that name it."""
    which = own(interest.organisation or interest.nature, 40)
    return actions(
        f"interest.{index}",
        button(
            "interest.change",
            words.say("button-interest-change"),
            interest.id,
            words.say("interest-change-which", which=which),
        ),
        button(
            "interest.end", words.say("button-interest-end"), interest.id, words.say("interest-end-which", which=which)
        ),
    )


def _render_outstanding(outstanding: Outstanding, words: Words) -> list[Block]:
    """Tell the chair who has not answered a yearly confirmation, and when it was due."""
    text = words.say(
        f"confirm-silent-{outstanding.asked.confirms}",
        people=words.listing(person(who, words.say("somebody")) for who in outstanding.people),
        date=words.due(outstanding.asked.due_on),
    )
    return [rich(paragraph(text))]


def _render_declarer(declarer: DeclaredBy, brief: InterestsBrief, words: Words) -> Block:
    lines = own_entries(declarer, words, brief.terms) + on_matters(declarer.on_matters, brief.terms, words)
    inherited = (entry(interest, words, zone=brief.terms.time_zone) for interest in declarer.inherited)
    lines += [words.say("interests-inherited", entry=text) for text in inherited]
    if declarer.confirmed_at is not None:
        lines.append(words.say("interests-confirmed", date=words.past(declarer.confirmed_at, brief.terms.time_zone)))
    if declarer.goes_on is False:
        lines.append(words.say("interests-stops"))
    return rich(paragraph(_name_declarer(declarer, brief, words), bold=True), bullets(lines))


def _name_declarer(declarer: DeclaredBy, brief: InterestsBrief, words: Words) -> str:
    mention = person(declarer.person, words.say("somebody"))
    if declarer.seats:
        return words.say("seat-of", person=mention, seat=words.listing(titles_of(brief.terms, declarer.seats)))
    if declarer.acting_for:
        seats = words.listing(titles_of(brief.terms, declarer.acting_for))
        return words.say("interests-alternate", person=mention, seats=seats, **body_words(brief.terms))
    return mention


def _render_committee_button(index: int, body: Body, words: Words) -> Block:
    name = own(body.name, 50)
    return actions(f"body.{index}", button("interests.show", words.say("button-interests-of", body=name), body.id))
