"""The register of interests, the forms that declare, change or end an interest, and the yearly confirmation."""

from collections.abc import Collection, Mapping, Sequence
from datetime import date

from bot.rules.parsing.text import get_full_title
from bot.rules.terms.interests import KINDS, NOTHING
from bot.rules.terms.parts import Terms
from bot.services.briefs.decision import DecisionBrief
from bot.services.conflicts.subjects import DeclarationOptions, ItemToDeclareOn
from bot.services.interests.declarations import OpenVote
from bot.services.interests.form import late
from bot.services.interests.register import DeclaredBy, InterestsBrief, Outstanding
from bot.text import HOME_ZONE, Words, body_words, own, own_lines, person, plainly, strong, titles_of
from bot.views.bodies.publishing import describe_declaration, render_review_button
from bot.views.components import fields, form, pages
from bot.views.components.blocks import (
    LABEL,
    Block,
    Message,
    actions,
    bullets,
    button,
    context,
    divider,
    fitted,
    header,
    message,
    note,
    paragraph,
    plain,
    quote,
    rich,
    section,
)
from bot.views.components.documents import as_a_file
from bot.views.components.form import Field, question, render_committee
from bot.views.components.labels import marked
from bot.views.components.message_parts import Data, renders, renders_expired, text_of
from bot.views.decisions.interests import on_matters, render_ask_button, render_own_ruling, render_question
from bot.views.decisions.layout import compose_about
from bot.views.decisions.wording import running, seat_title
from storage.facts import Body, InError, Interest

Values = Mapping[str, str]

CALLBACK = "interest.submit"
VOTE, MEETING, REGISTER = "vote", "meeting", "register"
"""The values of the `about` field are `vote:DECISION_ID`, `meeting:MEETING_ID` and `register`."""
MAX_NATURE_LENGTH, MAX_ORGANISATION_LENGTH = 500, 150
MAX_RADIO_BUTTONS = 10

NATURE, ORGANISATION, NAME = 500, 150, 100
MAX_PEOPLE, ROOM = 80, 60_000
"""The most people that one page shows, and the most characters about them."""


def render_form(options: DeclarationOptions, words: Words, entered: Values | None = None) -> Block:
    """Render the form. Unless `entered` chooses a subject, preset the only open vote, or else the next meeting.

    With several open votes nothing is preset, because an interest is easily declared in the wrong one.
    """
    values = entered or {}
    subjects = _list_subjects(options, words)
    wanted = values.get("about", "")
    about = next((value for value, _, _ in subjects if wanted in {value, value.partition(":")[0]}), subjects[0][0])
    if about.startswith(VOTE) and about != wanted and len(options.votes) > 1:
        about = ""
    scope, _, subject = about.partition(":")
    blocks = [render_committee(options.committees, options.body, "interest.body", words)]
    if wanted.startswith(MEETING) and wanted not in {about, scope}:
        blocks.append(context(words.say("interest-no-items")))
    blocks.append(_render_subjects(subjects, about, words))
    if scope in {VOTE, ""}:
        vote = next((vote for vote in options.votes if vote.decision.id == subject), options.votes[0])
        blocks += _render_interest(
            values,
            "interest-nature.hint",
            words,
            own_ruling=vote.own_ruling,
            confidential=bool(scope) and vote.decision.confidential is not None,
        )
    elif scope == MEETING:
        blocks += _render_item_fields([item for item in options.items if item.meeting == subject], values, words)
    else:
        blocks += render_register_fields(values, words, within_days=options.within_days, allow_nothing=True)
    return form.sheet(CALLBACK, "interest", blocks, words, about=options.body)


def prefill(kind: str, nature: str, organisation: str, words: Words) -> dict[str, str]:
    """Return the form values that declare a registered interest on a vote."""
    if organisation:
        named = words.say("interest-organisation.named", organisation=own(organisation, MAX_ORGANISATION_LENGTH))
        nature = f"{nature}\n{plainly(named)}".strip()
    return {"kind": kind, "nature": nature}


def render_register_fields(
    values: Values, words: Words, *, within_days: int | None = None, allow_nothing: bool = False
) -> list[Block]:
    """Render the fields of an entry in the register. `allow_nothing` offers "Nothing to declare" as a type."""
    hint = words.say("interest-within", days=within_days) if within_days is not None else ""
    starts = Field(name="starts_on", label=words.say("interest-starts_on"), hint=hint, optional=True)
    return [
        _render_kind(values, words, allow_nothing=allow_nothing),
        _render_nature(values, "interest-nature.hint", words, optional=allow_nothing),
        _render_organisation(values, words),
        form.day(starts, entered=values.get("starts_on", "")),
        form.day(question("ends_on", "interest-ends_on", words, optional=True), entered=values.get("ends_on", "")),
    ]


def _list_subjects(options: DeclarationOptions, words: Words) -> list[tuple[str, str, str]]:
    """List the (value, label, description) of each answer to "What is it about?"."""

    def describe(scope: str, *, own_ruling: bool) -> str:
        whose = options.terms.conflicts.directors_decide if options.terms else None
        if not own_ruling and (whose == "all" or (whose and options.is_chair)):
            return words.say("directors-will")
        who = "own" if own_ruling else "other" if options.is_chair else "chair"
        return words.say(f"interest-about-{scope}.{who}", **body_words(options.terms))

    subjects = [
        (
            f"{VOTE}:{vote.decision.id}",
            words.say("interest-about-vote", title=own(words.called(get_full_title(vote.decision.title)), LABEL)),
            describe(VOTE, own_ruling=vote.own_ruling),
        )
        for vote in options.votes
    ]
    subjects += [
        (
            f"{MEETING}:{meeting}",
            words.say("interest-about-meeting", day=words.due(item.held_at, item.zone)),
            describe(MEETING, own_ruling=item.own_ruling),
        )
        for meeting, item in {item.meeting: item for item in options.items}.items()
    ]
    return [*subjects, (REGISTER, words.say("interest-about-register"), words.say("interest-about-register.gloss"))]


def _render_subjects(subjects: list[tuple[str, str, str]], about: str, words: Words) -> Block:
    field = Field(name="about", label=words.say("interest-about"), action="interest.about")
    if len(subjects) > MAX_RADIO_BUTTONS:
        return form.chosen(field, [(value, label) for value, label, _ in subjects], entered=about, at_once=True)
    return {**form.picked(field, subjects, entered=about), "dispatch_action": True}


def _render_item_fields(items: list[ItemToDeclareOn], values: Values, words: Words) -> list[Block]:
    """Render the fields for an agenda item, preselecting the item under discussion or the only one."""
    chosen = next((item for item in items if item.item == values.get("item")), None)
    chosen = chosen or next((item for item in items if item.now or len(items) == 1), None)
    choices = [
        (item.item, words.say("item-ratification", decision=title) if item.ratifies else title)
        for item in items
        for title in [own(item.title, LABEL)]
    ]
    field = Field(name="item", label=words.say("item-which"))
    confidential = all(item.confidential for item in items)
    return [
        form.chosen(field, choices, entered=chosen.item if chosen else ""),
        *_render_interest(
            values, "interest-nature.minutes", words, own_ruling=items[0].own_ruling, confidential=confidential
        ),
    ]


def _render_interest(values: Values, hint: str, words: Words, *, own_ruling: bool, confidential: bool) -> list[Block]:
    """Render the fields for a vote or an item. More people read the register, so confidential business stays out."""
    blocks = [
        _render_kind(values, words, allow_nothing=False),
        _render_nature(values, "interest-nature.confidential" if confidential else hint, words, optional=False),
        *([fields.own_ruling(words)] if own_ruling else []),
    ]
    if confidential:
        return blocks
    option = {"text": plain(words.say("interest-register-too"), LABEL), "value": "yes"}
    checkbox: Block = {"type": "checkboxes", "action_id": "interest.register", "options": [option]}
    if values.get(REGISTER):
        checkbox["initial_options"] = [option]
    label = plain(words.say("button-interests"), LABEL)
    blocks.append(
        {
            "type": "input",
            "block_id": REGISTER,
            "label": label,
            "element": checkbox,
            "optional": True,
            "dispatch_action": True,
        }
    )
    return [*blocks, _render_organisation(values, words)] if values.get(REGISTER) else blocks


def _render_kind(values: Values, words: Words, *, allow_nothing: bool) -> Block:
    kinds = [(kind, words.say(f"conflict-kind-{kind}")) for kind in KINDS]
    kinds += [(NOTHING, words.say("button-nothing"))] if allow_nothing else []
    return form.chosen(Field(name="kind", label=words.say("interest-kind")), kinds, entered=values.get("kind", ""))


def _render_nature(values: Values, hint: str, words: Words, *, optional: bool) -> Block:
    field = Field(name="nature", label=words.say("interest-nature"), hint=words.say(hint), optional=optional)
    entered = own_lines(values.get("nature", ""), MAX_NATURE_LENGTH)
    return form.typed(field, entered=entered, lines=True, most=MAX_NATURE_LENGTH)


def _render_organisation(values: Values, words: Words) -> Block:
    field = question("organisation", "interest-organisation", words, optional=True)
    entered = own(values.get("organisation", ""), MAX_ORGANISATION_LENGTH)
    return form.typed(field, entered=entered, most=MAX_ORGANISATION_LENGTH)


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


def confirming(brief: InterestsBrief, words: Words) -> Block:
    """Render the form that asks if the reader's interests are correct and, if required, if they will stay on."""
    if brief.barred is not None:
        return pages.refusal(brief.barred, brief.terms, words)
    owed = {request.confirms: request for request in brief.owed}
    blocks = [context(own(brief.body.name, NAME))]
    if brief.owed:
        blocks.append(section(words.say("confirm-due", date=words.due(min(asked.due_on for asked in brief.owed)))))
    if brief.asks_membership:
        choices = [
            ("yes", words.say("confirm-yes"), ""),
            ("no", words.say("confirm-no"), words.say("confirm-no.gloss")),
        ]
        membership = Field(
            name="membership", label=words.say("confirm-asked-membership"), optional="membership" not in owed
        )
        blocks.append(form.picked(membership, choices))
    entries = [words.say("button-nothing")]
    if brief.mine and brief.mine.interests:
        entries = own_entries(brief.mine, words, zone=brief.terms.time_zone)
    blocks.append(rich(paragraph(words.say("interests-yours"), bold=True), *map(quote, entries)))
    right = [
        ("right", words.say("confirm-right"), ""),
        ("changed", words.say("confirm-changed"), words.say("confirm-changed.gloss")),
    ]
    declared = Field(
        name="declarations", label=words.say("confirm-asked-declarations"), optional="declarations" not in owed
    )
    blocks.append(form.picked(declared, right))
    return form.sheet("confirm.yearly", "confirm", blocks, words, about=brief.body.id)


@renders("confirmation-prompt")
def prompt(_brief: DecisionBrief | None, data: Data, words: Words) -> Message | None:
    """Ask a member for a yearly confirmation or, once they have answered, say what was recorded."""
    about, body = text_of(data, "confirms"), text_of(data, "body_id")
    if not about:
        return None
    committee, answer = own(text_of(data, "body"), NAME), data.get("confirmed")
    if isinstance(answer, bool):
        done = words.say(f"confirm-done-{about}" if answer else "confirm-done-stops")
        row = actions("confirm", button("confirm.open", words.say("button-confirm-again"), body))
        return message([done, committee], [section(strong(done)), row], footer=committee)
    question, due = words.say(f"confirm-asked-{about}"), words.say("confirm-due", date=_format_due(data, words))
    how = words.say(f"confirm-how-{about}")
    row = actions(
        "confirm",
        button("confirm.member", words.say("button-go-on"), body) if about == "membership" else None,
        button("confirm.open", words.say("button-confirm"), body),
    )
    return message([question, due, committee, how], [section(strong(question), f"{due} {how}"), row], footer=committee)


@renders("confirmations-missing")
def missing(_brief: DecisionBrief | None, data: Data, words: Words) -> Message | None:
    """Tell the chair who missed the confirmation deadline, and that no one is removed for it."""
    silent = data.get("people")
    if not isinstance(silent, list | tuple) or not silent:
        return None
    people = words.listing(person(str(who), words.say("somebody")) for who in silent)
    lead = words.say(f"confirm-silent-{text_of(data, 'confirms')}", people=people, date=_format_due(data, words))
    lines, committee = [lead, words.say("confirm-missing-next")], own(text_of(data, "body"), NAME)
    show = button("interests.show", words.say("button-interests"), text_of(data, "body_id"))
    return message([*lines, committee], [section(*lines), actions("interests", show)], footer=committee)


@renders("member-stops")
def stops(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell the chair that a member will not continue on the committee."""
    who = person(text_of(data, "person"), words.say("somebody"))
    return note([words.say("confirm-stops", who=who, body=own(text_of(data, "body"), NAME))])


@renders("interest-suggestion")
def render_timely_suggestion(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Return None once voting has ended, so that a reminder which is too late is not sent."""
    return suggestion(brief, data, words) if running(brief) else None


@renders_expired("interest-suggestion")
def suggestion(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Tell a voter why they may have an interest in a proposal, with a button that fills in the form."""
    key = "suggested-own" if data.get("own") is not False else "suggested-with-the-seat"
    if contractor := text_of(data, "contractor"):
        key = f"suggested-contractor-{contractor}"
    reason = words.say(
        key,
        organisation=own(text_of(data, "organisation"), ORGANISATION),
        seat=seat_title(brief, text_of(data, "seat")),
    )
    declared = brief.reader is not None and any(
        c.declaration.declared_by == brief.reader.person.id and c.declaration.in_error is not InError.AGREED
        for c in brief.conflicts
    )
    if declared or not running(brief):
        outcome = words.say("suggested-declared" if declared else "suggested-closed")
        return compose_about(brief, words, outcome)
    question, label = words.say("suggested-question"), words.say("button-declare-interest")
    value = f"{brief.decision.id}:{text_of(data, 'interest')}"
    row = actions(
        "suggested", button("interest.use", label, value, words.say("colon", label=label, said=brief.decision.ref))
    )
    return compose_about(brief, words, question, section(reason), words.say("suggested-yours"), row)


def _format_due(data: Data, words: Words) -> str:
    due = text_of(data, "due_on")
    return words.due(date.fromisoformat(due)) if due else words.say("no-deadline")
