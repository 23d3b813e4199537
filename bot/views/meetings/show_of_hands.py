"""The middle of "Run meeting" during a show of hands, and the reading of what was entered there.

Every field sends the action `CHANGED` as soon as it changes. Its handler must redraw the screen with
`render_show_of_hands(listed, read_show_of_hands(view), words)`, because the votes cannot be recorded until the names
on each side have been shown. On submit, pass `read_show_of_hands(view)` to `RecordHands`.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Any

from bot.rules.decision.franchise import combine_votes
from bot.rules.facts.record import Capacity, Choice
from bot.services.votes.show_of_hands import ANSWERS, NO_VOTE, SIDES, HandsEntered, name_field, resolve_answers
from bot.text import Words, body_words, own, strong, title_of
from bot.views.components import form
from bot.views.components.blocks import LABEL, Block, label_and, plain, rich, section
from bot.views.components.form import Field

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from bot.services.votes.show_of_hands import Hand, ShowOfHands, Voter

CHANGED = "hands.changed"
RECORDED = "recorded"
MAX_NAME = 60
NAMES_IN_BLOCK = 15
"""The number of names in a block. It is low enough that a block is never truncated, which would hide a name."""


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
