"""The "Record outcome" form: who was at a meeting that was not run in Quorate, and what it ratified."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.record import Choice
from bot.rules.forecast.unanimous import UNANIMOUS_BUT_SHORT
from bot.services.meetings.ratification_outcomes import Answer, name_field
from bot.services.record.ratification_casting import RATIFICATION_TIED
from bot.services.record.ratification_votes import list_free_proxies
from bot.text import Words, body_words, own, plainly, title_of
from bot.views.components import form
from bot.views.components.blocks import LABEL, Block, Message, context, note
from bot.views.components.form import Field, question
from bot.views.decisions.layout import MAX_NAME, MAX_TITLE, join_facts

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence

    from bot.rules.facts.findings import Finding
    from bot.services.meetings.ratification_outcomes import OutcomesRecorded, Pending, PendingRatifications

CALLBACK = "ratification.record"
PRESENT = "present"
"""The attendance field. Further groups of checkboxes are numbered: `present.2`."""
DEPUTY = "="
"""A member's option is their seat. A deputy's is the seat, this separator and the deputy's ID."""
GROUP, MAX_GROUPS = 10, 2
"""Slack allows 10 checkboxes in a field. The first field is required, so a larger committee gets a multi-select."""


def render_form(
    pending: PendingRatifications, words: Words, entered: Mapping[str, str] | None = None, extra: Sequence[Block] = ()
) -> Block:
    """Render the form. A decision's answer in `entered` adds its fields for a vote and for free proxies."""
    entered, meeting = entered or {}, pending.meeting
    blocks = [context(join_facts(own(pending.body, MAX_NAME), words.deadline(meeting.held_at, meeting.zone)))]
    if not pending.was_run:
        blocks += _render_attendance(pending, _read_ticked(entered) if entered else _list_recorded(pending), words)
    for item in pending.items:
        answer = entered.get(name_field("outcome", item.decision.id), "")
        was_asked = name_field("against", item.decision.id) in entered
        has_votes = answer == Answer.VOTES or (answer == Answer.REFUSED and was_asked)
        questions = _render_votes(pending, item, entered, words) if has_votes else []
        if has_votes or answer == Answer.CONSENSUS:
            questions += _render_free_proxies(pending, item, entered, words)
        if answer == Answer.REFUSED:
            questions.append(_render_refusal_check(item, entered, words))
        if any(field["block_id"] not in entered for field in questions):
            blocks.append(form.render_error(words.say("outcome-not-saved")))
        blocks += [_render_outcome(pending, item, answer, words), *questions]
    return form.sheet(CALLBACK, "record-outcome", [*blocks, *extra], words, about=meeting.id)


def _read_ticked(entered: Mapping[str, str]) -> list[str]:
    groups = (value for name, value in entered.items() if name.partition(".")[0] == PRESENT)
    return [option for value in groups for option in value.split(",") if option]


def read_present(entered: Mapping[str, str]) -> tuple[str, ...]:
    """Return the seats in which the member or a deputy is ticked."""
    return tuple(dict.fromkeys(option.partition(DEPUTY)[0] for option in _read_ticked(entered)))


def read_deputies(entered: Mapping[str, str]) -> tuple[tuple[str, str], ...]:
    """Return each ticked (seat, deputy), unless the member came too and so kept the seat."""
    ticked = _read_ticked(entered)
    options = (option.partition(DEPUTY) for option in ticked)
    return tuple((seat, person) for seat, _, person in options if person and seat not in ticked)


def read_beside(entered: Mapping[str, str]) -> tuple[tuple[str, str], ...]:
    """Return each ticked (seat, deputy) whose member is ticked too."""
    ticked = _read_ticked(entered)
    options = (option.partition(DEPUTY) for option in ticked)
    return tuple((seat, person) for seat, _, person in options if person and seat in ticked)


def _list_recorded(pending: PendingRatifications) -> list[str]:
    deputies = pending.asked.deputies
    return [f"{seat}{DEPUTY}{deputies[seat]}" if seat in deputies else seat for seat in pending.present]


def _render_attendance(pending: PendingRatifications, present: Sequence[str], words: Words) -> list[Block]:
    members = []
    for seat, name in _list_members(pending, pending.members, words):
        deputies = [person for covered, person in pending.asked.named if covered == seat]
        members.append((seat, name))
        members += [(f"{seat}{DEPUTY}{person}", _name_deputy(pending, person, name, words)) for person in deputies]
    first = question(PRESENT, "outcome-present", words)
    if len(members) > GROUP * MAX_GROUPS:
        return [form.several(first, members, entered=present)]
    blocks = []
    for number, start in enumerate(range(0, len(members), GROUP), 1):
        field = question(f"{PRESENT}.{number}", "outcome-present-more", words, optional=True) if start else first
        block = form.several(field, members[start : start + GROUP], entered=present)
        blocks.append({**block, "element": {**block["element"], "type": "checkboxes"}})
    return blocks


def _list_members(pending: PendingRatifications, seats: Iterable[str], words: Words) -> list[tuple[str, str]]:
    """Return (seat, name) for each seat. Members who share a name are told apart by their roles."""
    names, members = list(pending.members.values()), []
    for seat in seats:
        name, role = own(pending.members.get(seat, ""), LABEL), words.called(title_of(pending.terms, seat))
        is_shared = names.count(pending.members.get(seat, "")) > 1
        members.append((seat, words.say("seat-of", person=name, seat=role) if name and is_shared else name or role))
    return members


def _name_deputy(pending: PendingRatifications, deputy: str, member: str, words: Words) -> str:
    name = own(pending.asked.names.get(deputy, ""), LABEL)
    return words.say("voter-deputy", who=name, seat=member, **body_words(pending.terms))


def _render_outcome(pending: PendingRatifications, item: Pending, entered: str, words: Words) -> Block:
    answers = [Answer.CONSENSUS, Answer.VOTES] if item.can_ratify else []
    answers += [Answer.REFUSED] if pending.was_run else [Answer.REFUSED, Answer.NOT_REACHED]
    gloss = {Answer.NOT_REACHED: words.say("outcome-moves-on"), Answer.REFUSED: words.say("outcome-stops")}
    gloss[Answer.CONSENSUS] = words.say("console-ratify-consensus.gloss")
    gloss[Answer.VOTES] = words.say("outcome-either-way")
    choices = [(answer.value, words.say(f"outcome-answer-{answer}"), gloss.get(answer, "")) for answer in answers]
    hint = "" if item.can_ratify else words.say("outcome-disputed")
    hint = hint or (words.say("ratification-declined") if item.is_declined else "")
    field = Field(name=name_field("outcome", item.decision.id), label=_get_title(item.decision.title, words), hint=hint)
    return form.picked(field, choices, entered=entered)


def _render_refusal_check(item: Pending, entered: Mapping[str, str], words: Words) -> Block:
    """Ask before recording a refusal, which tells everyone to stop and can't be undone."""
    field = Field(name=name_field("sure", item.decision.id), label=words.say("outcome-sure"))
    choice = ("yes", words.say("outcome-sure.yes"), words.say("outcome-sure.gloss"))
    return form.ticked(field, [choice], entered=[entered.get(field.name, "")])


def _render_votes(
    pending: PendingRatifications, item: Pending, entered: Mapping[str, str], words: Words
) -> list[Block]:
    asked, decision = item.asked, item.decision.id
    voters = [
        (seat, _name_deputy(pending, asked.deputies[seat], name, words) if seat in asked.deputies else name)
        for seat, name in _list_members(pending, asked.vote.counted if asked.noted else asked.people, words)
    ]
    blocks = []
    for side in ("against", "abstained") if voters else ():
        field = question(name_field(side, decision), f"outcome-{side}", words, optional=True)
        blocks.append(form.several(field, voters, entered=entered.get(field.name, "").split(",")))
    return blocks


def _render_free_proxies(
    pending: PendingRatifications, item: Pending, entered: Mapping[str, str], words: Words
) -> list[Block]:
    """Ask how each free proxy was cast. A holder who agrees can still vote against for the absent member."""
    asked, decision, blocks = item.asked, item.decision.id, []
    choices = [(choice.value, words.say(f"choice-{choice}")) for choice in Choice]
    for proxy in list_free_proxies(asked, asked.vote.present if asked.noted else read_present(entered)):
        (_, member), (_, holder) = _list_members(pending, (proxy.grantor, proxy.holder), words)
        label = plainly(words.say("ratify-free-proxy", member=member, holder=holder))
        field = Field(name=name_field(f"proxy.{proxy.grantor}", decision), label=label)
        blocks.append(form.chosen(field, choices, entered=entered.get(field.name, "")))
    return blocks


def describe_errors(
    errors: Mapping[str, Finding], pending: PendingRatifications, fields: Sequence[str], words: Words
) -> dict[str, str]:
    """Word each error, at its own field or else at the first."""
    words, described = words.naming(pending.members), {}
    for name, finding in errors.items():
        if finding.code in (UNANIMOUS_BUT_SHORT, RATIFICATION_TIED):  # It is asked once the errors are corrected.
            continue
        text = words.why(finding, pending.terms)
        if name == PRESENT:
            text = words.say("outcome-inquorate-run" if pending.was_run else "outcome-inquorate", why=text)
        elif name.startswith("against.") and finding.code not in {"vote-unclear", "denied-before"}:
            text = words.say("outcome-too-few", why=text)
        outcome_field = name_field("outcome", name.rpartition(".")[2])
        described[next((field for field in (name, outcome_field) if field in fields), fields[0])] = text
    return described


def render_confirmation(recorded: OutcomesRecorded, words: Words) -> Message:
    lines = [words.say("outcome-recorded", ref=ref, outcome=outcome) for ref, outcome in recorded.outcomes]
    return note([words.say("outcome-saved"), *lines])


def _get_title(title: str, words: Words) -> str:
    return words.called(own(title, MAX_TITLE))
