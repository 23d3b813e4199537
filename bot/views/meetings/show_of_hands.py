"""Render and read a show of hands, by name or as three numbers, and the questions if it settles nothing."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from bot.rules.decision.franchise import combine_votes
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Capacity, CastingReply, Choice
from bot.rules.forecast.ratification import UNANIMOUS_BUT_SHORT
from bot.services.results.ties import RATIFICATION_TIED
from bot.services.votes.show_of_hands import (
    ANSWERS,
    COUNT_FIELD,
    MAX_DIGITS,
    MISSING_FIELD,
    NO_VOTE,
    SIDES,
    ConsensusReply,
    CountForm,
    Hand,
    HandsEntered,
    ShowOfHands,
    Voter,
    name_field,
    resolve_answers,
)
from bot.text import Words, body_words, own, plainly, strong, title_of
from bot.views.components import form
from bot.views.components.blocks import LABEL, Block, label_and, plain, rich, section
from bot.views.components.form import Field

CHANGED = "hands.changed"
RECORDED = "recorded"
MAX_NAME = 60
NAMES_IN_BLOCK = 15
"""The number of names in a block. It is low enough that a block is never truncated, which would hide a name."""

_LABELS = {
    CastingReply.FOR.value: "choice-for",
    CastingReply.AGAINST.value: "choice-against",
    CastingReply.NOT_USED.value: "button-casting-decline",
}

_REPLIES = {ConsensusReply.YES.value: "hands-consensus-yes", ConsensusReply.NO.value: "hands-consensus-no"}


# The middle of "Run meeting" during a show of hands, and the reading of what was entered there.
# Every field sends the action `CHANGED` as soon as it changes. Its handler must redraw the screen with
# `render_show_of_hands(listed, read_show_of_hands(view), words)`, because the votes cannot be recorded until the names
# on each side have been shown. On submit, pass `read_show_of_hands(view)` to `RecordHands`.


def render_show_of_hands(listed: ShowOfHands, entered: HandsEntered, words: Words) -> list[Block]:
    """Render the fields and, below them, the names on each side. Pass `HandsEntered()` the first time.

    If the list has changed since `entered` was read, say so and clear "Most voted". The exceptions are kept.
    """
    has_changed = entered.fingerprint not in ("", listed.fingerprint)
    if has_changed:
        entered = replace(entered, most="")
    labels = {hand.key: describe_hand(listed, hand, words) for hand in listed.hands}
    blocks = [section(strong(words.say("hands-heading")), words.say("hands-list-changed") if has_changed else "")]
    if people := [(hand.key, labels[hand.key]) for hand in listed.hands if not hand.is_proxy]:
        blocks += _render_people(listed, people, entered, words)
    choices = [(answer, name_answer(answer, words)) for answer in ANSWERS]
    for hand in listed.hands:
        if hand.is_proxy:
            field = _build_field(listed, f"proxy.{hand.key}", labels[hand.key])
            blocks.append(form.chosen(field, choices, entered=entered.proxies.get(hand.key, ""), at_once=True))
    if listed.can_be_recorded and (entered.most or not people):
        blocks.append(_render_recorded_mark(listed, entered, words))
    return [*blocks, *_render_sides(listed, entered, labels, words)]


def _render_recorded_mark(listed: ShowOfHands, entered: HandsEntered, words: Words) -> Block:
    field = replace(_build_field(listed, RECORDED, words.say("hands-recorded")), optional=True)
    choice = (RECORDED, words.say("hands-recorded.tick"), words.say("hands-recorded.gloss"))
    return {**form.ticked(field, [choice], entered=[RECORDED] if entered.is_recorded else []), "dispatch_action": True}


def render_optional_hands(listed: ShowOfHands, entered: HandsEntered, words: Words) -> list[Block]:
    """Render a show of hands that need not have been taken. Only "Most voted" is shown until it is answered."""
    if entered.most:
        return render_show_of_hands(listed, entered, words)
    most = next(_render_people(listed, [], HandsEntered(), words))
    return [{**most, "optional": True, "hint": plain(words.say("hands-if-taken"), LABEL)}]


def read_show_of_hands(view: Mapping[str, Any]) -> HandsEntered:
    """Read the fields of a submitted or changed view. A view without them reads as an untouched form."""
    block_ids = [str(block.get("block_id", "")) for block in view.get("blocks") or ()]
    parts = [block_id.split(".", 2) for block_id in block_ids if block_id.startswith("hands.")]
    fingerprint = next((part[1] for part in parts if part[2:]), "")
    names = [part[2] for part in parts if part[2:] and part[1] == fingerprint]
    state = (view.get("state") or {}).get("values") or {}
    values = {name: _read_options(state.get(name_field(name, fingerprint), {})) for name in names}
    most = next(iter(values.get("most", ())), "")
    return HandsEntered(
        fingerprint=fingerprint,
        most=most,
        exceptions={answer: values[answer] for answer in ANSWERS if values.get(answer)},
        proxies={
            name.removeprefix("proxy."): chosen[0]
            for name, chosen in values.items()
            if name.startswith("proxy.") and chosen
        },
        names_shown=f"sides.{most}" in values,
        is_recorded=bool(values.get(RECORDED)),
    )


def describe_hand(listed: ShowOfHands, hand: Hand, words: Words) -> str:
    """Name a member, or a deputy or proxy with the member they act for. Any organisation comes first."""
    people = words.listing([_describe_voter(listed, voter, words) for voter in hand.voters])
    if not hand.organisation:
        return people
    organisation = words.called(title_of(listed.terms, hand.organisation))
    return words.say("hands-organisation", organisation=organisation, people=people)


def _describe_voter(listed: ShowOfHands, voter: Voter, words: Words) -> str:
    role = words.called(title_of(listed.terms, voter.seat))
    name = own(listed.names.get(voter.person, ""), MAX_NAME) or role
    member = own(listed.members.get(voter.seat, ""), MAX_NAME) or role
    if voter.proxy:
        return words.say("hands-proxy", who=name, member=member)
    if voter.capacity is Capacity.ALTERNATE:
        return words.say("hands-deputy", who=name, member=member, **body_words(listed.terms))
    is_shared = [*listed.names.values()].count(listed.names.get(voter.person, "")) > 1
    return words.say("seat-of", person=name, seat=role) if is_shared else name


def _render_people(
    listed: ShowOfHands, people: list[tuple[str, str]], entered: HandsEntered, words: Words
) -> Iterator[Block]:
    most = _build_field(listed, "most", words.say("hands-most"))
    sides = [(side, name_answer(side, words), "") for side in SIDES]
    yield {**form.picked(most, sides, entered=entered.most), "dispatch_action": True}
    for answer in ANSWERS:
        picked = entered.exceptions.get(answer, ())
        if answer != entered.most and (entered.most or picked):
            field = replace(_build_field(listed, answer, name_answer(answer, words)), optional=True)
            block = form.several(field, people, entered=picked)
            block["element"]["placeholder"] = plain(words.say("hands-no-one"), LABEL)
            yield {**block, "dispatch_action": True}


def _render_sides(
    listed: ShowOfHands, entered: HandsEntered, labels: Mapping[str, str], words: Words
) -> Iterator[Block]:
    """Render the count of hands and every name under its answer. The count's block ID records that they were shown."""
    answers = resolve_answers(listed.hands, entered)
    groups = {answer: [labels[key] for key, picked in answers.items() if picked == (answer,)] for answer in ANSWERS}
    if entered.most or all(hand.is_proxy for hand in listed.hands):
        others = words.say("hands-votes-in", count=listed.votes_in) if listed.votes_in else ""
        count = section(*_describe_count(listed, answers, words), others)
        yield {**count, "block_id": name_field(f"sides.{entered.most}", listed.fingerprint)}
    lines = {name_answer(answer, words): names for answer, names in groups.items()}
    lines[words.say("hands-twice")] = [labels[key] for key, picked in answers.items() if len(picked) > 1]
    lines[words.say("hands-unanswered")] = [labels[key] for key, picked in answers.items() if not picked]
    for label, names in lines.items():
        for start in range(0, len(names), NAMES_IN_BLOCK):
            yield rich(label_and(f"{label}:", ", ".join(names[start : start + NAMES_IN_BLOCK]), last=True))


def _describe_count(listed: ShowOfHands, answers: Mapping[str, tuple[str, ...]], words: Words) -> list[str]:
    """Total the hands or, where organisations vote, the organisations."""
    votes = {seat: Choice(picked[0]) for seat, picked in answers.items() if len(picked) == 1 and NO_VOTE not in picked}
    key, notes = "hands-count", []
    if listed.terms.ballots.unit == "organisation":
        key = "hands-count.organisations"
        notes = list(_explain_differences(listed, votes, words))
        votes, _ = combine_votes(listed.terms, votes)
    choices = list(votes.values())
    return [strong(words.say(key, ayes=choices.count(Choice.FOR), noes=choices.count(Choice.AGAINST))), *notes]


def _explain_differences(listed: ShowOfHands, votes: Mapping[str, Choice], words: Words) -> Iterator[str]:
    """Say what becomes of the vote of each organisation whose members differ."""
    terms, voters = listed.terms, {hand.key: hand.voters[0] for hand in listed.hands}
    for organisation in terms.units:
        if len({choice for seat, choice in votes.items() if terms.seat(seat).organisation == organisation}) <= 1:
            continue
        title, lead = words.called(title_of(terms, organisation)), terms.leads.get(organisation, "")
        if lead in votes:
            yield words.say("hands-lead-cast", organisation=title, who=_describe_voter(listed, voters[lead], words))
        else:
            yield words.say("hands-divided", organisation=title)


def name_answer(answer: str, words: Words) -> str:
    return words.say(
        f"choice-{answer}" if answer in SIDES else "hands-no-vote" if answer == NO_VOTE else "hands-abstained"
    )


def _build_field(listed: ShowOfHands, name: str, label: str) -> Field:
    return Field(name=name_field(name, listed.fingerprint), label=label, action=CHANGED)


def _read_options(fields: Mapping[str, Any]) -> tuple[str, ...]:
    element: Mapping[str, Any] = next(iter(fields.values()), {})
    options = element.get("selected_options") or [element.get("selected_option")]
    return tuple(str(option["value"]) for option in options if option)


def has_count_fields(values: Mapping[str, str]) -> bool:
    return any(name.startswith(COUNT_FIELD) for name in values)


def render_count_form(listed: CountForm, values: Mapping[str, str], words: Words) -> list[Block]:
    """Render the three fields. Their IDs change with the voters, which clears what was typed for other voters."""
    proxies = sum(bool(voter.proxy) for voter in listed.voters)
    lines = [
        words.say("count-shared", people=len(listed.voters), votes=listed.votes)
        if listed.has_shared_votes
        else words.say("count-voters", people=len(listed.voters) - proxies, proxies=proxies),
        words.say("count-instructed", count=listed.votes_in) if listed.votes_in else "",
    ]
    fields = (
        Field(name=listed.name_field(choice), label=name_answer(choice, words), optional=choice is not Choice.FOR)
        for choice in Choice
    )
    return [
        section(strong(words.say("hands-heading")), *lines),
        *(form.typed(field, entered=values.get(field.name, ""), most=MAX_DIGITS) for field in fields),
    ]


def ask_about_missing(errors: Mapping[str, Finding], words: Words) -> list[Block]:
    """Render the box that confirms a count that leaves people out. It is optional, as the numbers can be corrected."""
    hint, choices = words.say("count-missing.hint"), [("yes", words.say("count-missing-confirmed"), "")]
    labels = {
        name: words.say("count-missing", missing=finding.facts["missing"])
        for name, finding in errors.items()
        if name.startswith(MISSING_FIELD)
    }
    return [
        form.ticked(Field(name=name, label=label, hint=hint, optional=True), choices) for name, label in labels.items()
    ]


def read_casting_reply(value: str) -> CastingReply:
    return CastingReply(value) if value in _LABELS else CastingReply.UNANSWERED


def render_casting_question(name: str, tie: Finding, words: Words) -> Block:
    """Ask how the casting vote was used. No answer is preselected."""
    if tie.facts["own"] == "yes":
        return render_casting_field(Field(name=name, label=words.say("ratify-casting-own")), words)
    who = own(str(tie.facts["name"]), LABEL) or words.say("somebody")
    label = plainly(words.say("ratify-casting-of", who=who))
    return render_casting_field(Field(name=name, label=label, hint=words.say("console-casting-confirmed")), words)


def render_casting_field(field: Field, words: Words, entered: str = "") -> Block:
    choices = [
        (value, words.say(key), "" if value == CastingReply.FOR else words.say("outcome-stops"))
        for value, key in _LABELS.items()
    ]
    return form.picked(field, choices, entered=entered)


def read_reply(value: str) -> ConsensusReply:
    return ConsensusReply(value) if value in _REPLIES else ConsensusReply.UNANSWERED


def render_questions(errors: Mapping[str, Finding], words: Words, *, is_ratification: bool) -> list[Block]:
    """Render the question for each of a service's errors that asks it. Neither answer is preselected."""
    kind, blocks = "ratification" if is_ratification else "motion", []
    for name, finding in errors.items():
        if finding.code == UNANIMOUS_BUT_SHORT:
            label = words.say("hands-consensus", needed=finding.facts["needed"])
            choices = [(value, words.say(key), words.say(f"{key}.gloss", kind=kind)) for value, key in _REPLIES.items()]
            blocks.append(form.picked(Field(name=name, label=label, hint=words.say("hands-consensus.hint")), choices))
        elif finding.code == RATIFICATION_TIED:
            blocks.append(render_casting_question(name, finding, words))
    return blocks


def add_to_ratification_form(view: Mapping[str, Any], errors: Mapping[str, Finding], words: Words) -> Block | None:
    """Return the form with each question below its decision's votes, or None if the errors hold anything else."""
    questions = render_questions(errors, words, is_ratification=True)
    if len(questions) < len(errors):
        return None
    blocks = form.list_filled_blocks(view)
    for question in questions:
        _, separator, decision = question["block_id"].partition(".")
        abstained = f"abstained{separator}{decision}"
        names = [block.get("block_id") for block in blocks]
        blocks.insert(names.index(abstained) + 1 if abstained in names else len(blocks), question)
    return form.replace_blocks(view, blocks)
