"""The messages about a ratification, and the "Record outcome" form for a meeting that was not run in Quorate."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel, Choice
from bot.rules.forecast.ratification import UNANIMOUS_BUT_SHORT
from bot.services.briefs.decision import DecisionBrief
from bot.services.meetings.ratification_outcomes import (
    Answer,
    OutcomesRecorded,
    Pending,
    PendingRatifications,
    name_field,
)
from bot.services.results.ratification_votes import list_free_proxies
from bot.services.results.ties import RATIFICATION_TIED
from bot.text import Words, body_words, own, plainly, strong, title_of
from bot.text.catalogue import choose_urgent_key
from bot.views.components import form
from bot.views.components.blocks import (
    LABEL,
    Block,
    Message,
    actions,
    bullets,
    button,
    context,
    header,
    message,
    note,
    primary,
    rich,
    section,
    top_text,
)
from bot.views.components.form import Field, question
from bot.views.components.message_parts import Data, renders, renders_expired, text_of
from bot.views.decisions import buttons
from bot.views.decisions.layout import (
    MAX_NAME,
    MAX_TITLE,
    Heading,
    by_names,
    compose_about,
    get_committee_word,
    get_cost,
    get_title,
    in_short,
    join_facts,
)
from bot.views.decisions.next_steps import on_whom
from bot.views.decisions.result import result
from bot.views.decisions.status import has_waiting_refusal, objections
from bot.views.decisions.wording import kept, read_in
from storage.facts.record_corrections import Hold

CALLBACK = "ratification.record"
PRESENT = "present"
"""The attendance field. Further groups of checkboxes are numbered: `present.2`."""
DEPUTY = "="
"""A member's option is their seat. A deputy's is the seat, this separator and the deputy's ID."""
GROUP, MAX_GROUPS = 10, 2
"""Slack allows 10 checkboxes in a field. The first field is required, so a larger committee gets a multi-select."""


@renders("ratification-notice")
def render_current_notice(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Render the notice of a ratification, or None if the meeting has changed or has nothing left to answer."""
    waiting = [decision for decision in _list_decisions(brief, words) if not _describe_answer(decision, "", words)]
    if data.get("change") or not waiting:
        return None
    if data.get("starting"):
        return ratification_prompt(brief, data, words)
    if not brief.also_to_ratify:
        return render_notice(brief, data, words)
    lead = words.say("ratification-ahead", date=words.due(_read_meeting_time(brief, data), brief.decision.zone))
    agenda = button("agenda.show", words.say("button-view-agenda"), text_of(data, "meeting"))
    return _render_list(Heading(lead), waiting, "", words, agenda)


@renders_expired("ratification-notice")
def render_expired_notice(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Replace a notice that no longer applies. It gives no date for the meeting, which may move again."""
    change = words.say("ratification-changed", change=text_of(data, "change"))
    if brief.also_to_ratify:
        lead = change if data.get("change") else words.say("outcome-nothing")
        return _render_list(lead, _list_decisions(brief, words), "", words)
    lead = _describe_answer(brief, "", words) or change
    return compose_about(brief, words, lead, buttons.explain(brief, words), facts=[get_cost(brief, words)])


def render_notice(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell the Chair, a few days ahead, that a decision is on the agenda for ratification."""
    held_at, meeting = _read_meeting_time(brief, data), text_of(data, "meeting")
    is_alone = brief.decision.channel == Channel.URGENT
    history = words.say(
        choose_urgent_key("ratification-chairs-action", brief.terms) if is_alone else "ratification-carried",
        date=words.past(brief.dated_at or brief.decision.closed_at or brief.decision.opened_at, brief.decision.zone),
    )
    if brief.signature is not None and brief.signature.signed:
        history = words.say(
            "ratification-signed", carried=history, date=words.past(brief.signature.at, brief.decision.zone)
        )
    agenda = button("agenda.show", words.say("button-view-agenda"), meeting or "-")
    return compose_about(
        brief,
        words,
        Heading(words.say("ratification-ahead", date=words.due(held_at, brief.decision.zone))),
        words.say("ratification-item", number=data["item"]) if data.get("item") else "",
        objections(brief, words),
        *buttons.offer_papers(brief, words),
        actions("ratification", agenda, buttons.how_decided(brief, words)),
        facts=[get_cost(brief, words), history],
    )


@renders("ratification-prompt")
def ratification_prompt(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Offer to run the meeting at its start time. If that leaves decisions unratified, ask what happened."""
    meeting = text_of(data, "meeting")
    decisions = _list_decisions(brief, words)
    waiting = [decision for decision in decisions if not _describe_answer(decision, meeting, words)]
    if not waiting and brief.also_to_ratify:
        return _render_list(words.say("outcome-nothing"), decisions, meeting, words)
    if not waiting:
        answer = _describe_answer(brief, meeting, words)
        return compose_about(brief, words, answer, objections(brief, words), facts=[get_cost(brief, words)])
    lead, row = _choose_request(decisions, waiting, data, words)
    if brief.also_to_ratify:
        return _render_list(Heading(lead), waiting, meeting, words, *row)
    if data.get("starting"):
        return _render_prompt(brief, words, lead, words.say("ratification-due"), *row)
    intro = _describe_shortfall(brief, meeting, words) or words.say("ratification-waiting")
    return _render_prompt(brief, words, lead, intro, *row)


def _choose_request(
    decisions: Sequence[DecisionBrief], waiting: Sequence[DecisionBrief], data: Data, words: Words
) -> tuple[str, list[Block]]:
    """Return a prompt's heading and buttons."""
    first = waiting[0]
    meeting = text_of(data, "meeting")
    if data.get("starting"):
        run = primary(button("meeting.run", words.say("button-run"), meeting))
        return words.say("ratification-starting", body=own(first.body.name, MAX_NAME)), [run]
    label = words.say("title-record-outcome")
    if len(waiting) > 1:
        record = primary(button("ratification.record", label, meeting))
    else:
        record = primary(buttons.about(first, "ratification.record", label, words))
    day = words.past(_read_meeting_time(first, data), first.decision.zone)
    if data.get("held") or not meeting or any(_was_answered(decision, meeting) for decision in decisions):
        return words.say("ratification-asked-outcome", date=day), [record]
    cancel = button("meeting.stand-down", words.say("button-not-go-ahead"), meeting)
    return words.say("duty-held", date=day), [record, cancel]


def _was_answered(brief: DecisionBrief, meeting: str) -> bool:
    answers = (brief.ratification, brief.confirming.waiting_answer)
    is_provisional = brief.ratifying.answered is not None and brief.ratifying.answered.meeting.id == meeting
    return is_provisional or any(answer is not None and answer.meeting == meeting for answer in answers)


def _list_decisions(brief: DecisionBrief, words: Words) -> list[DecisionBrief]:
    decisions = [brief, *(read_in(other, words) for other in brief.also_to_ratify)]
    current = (decision for decision in decisions if decision.withdrawal is None)
    return sorted(current, key=lambda listed: (listed.decision.opened_at, listed.decision.ref))


def _render_list(
    lead: str | Heading, decisions: Sequence[DecisionBrief], meeting: str, words: Words, *row: Block
) -> Message:
    """List a meeting's decisions. The notification has only the reference of a confidential one."""
    text = [lead.text if isinstance(lead, Heading) else lead]
    blocks = [header(lead.text) if isinstance(lead, Heading) else section(strong(lead))]
    lines = []
    for brief in decisions:
        named = words.naming(brief.held)
        facts = (strong(get_title(brief, words)), get_cost(brief, words))
        answer = _describe_answer(brief, meeting, named) or _describe_shortfall(brief, meeting, named)
        lines.append("\n".join(filter(None, (join_facts(*facts), answer, objections(brief, named)))))
        text.append(
            ", ".join(filter(None, (*facts, answer))) if brief.decision.confidential is None else brief.decision.ref
        )
    blocks += [rich(bullets(lines))] if lines else []
    blocks += [actions("ratification", *row)] if row else []
    return message(text, blocks, rest=words.say("cut-agenda"))


def _describe_shortfall(brief: DecisionBrief, meeting: str, words: Words) -> str:
    """Say why the answer that this meeting gave does not count, or return "" if it gave none."""
    if brief.ratifying.answered is None or brief.ratifying.answered.meeting.id != meeting:
        return ""
    return words.say(
        "ratification-short", why=words.finding(brief.ratifying.answered.finding, brief.terms, marked=True)
    )


def _render_prompt(brief: DecisionBrief, words: Words, lead: str, intro: str, *row: Block) -> Message:
    """Render a prompt, in which `intro` comes above the title."""
    doubts = objections(brief, words)
    shown = compose_about(brief, words, Heading(lead), doubts, actions("ratification", *row))
    heading, _, *rest = shown.blocks
    text = f"{shown.text}\n{top_text([intro])}" if brief.ratifying.answered else shown.text
    return Message(text, [heading, section(intro, strong(get_title(brief, words))), *rest])


def _describe_answer(brief: DecisionBrief, meeting: str, words: Words) -> str:
    """Say why this meeting is no longer asked, or return "" if it still is."""
    if brief.ratifying.is_unannounced:
        return words.say("full-stop", sentence=words.say("step-announce-ratification"))
    if (answer := brief.ratification) is not None:
        day = words.past(brief.ratifying.at or answer.at, brief.decision.zone)
        event = words.say("event-ratified" if answer.ratified else "event-not-ratified", date=day)
        return words.say("full-stop", sentence=event)
    if brief.confirming.waiting_answer is not None and brief.confirming.waiting_answer.meeting == meeting:
        return words.say("write-up-unconfirmed-done")
    if (answered := brief.ratifying.answered) is not None and answered.waits and answered.meeting.id == meeting:
        return words.say("ratification-waits", seats=on_whom(brief, answered, words))
    if brief.dispute is not None and brief.dispute.overtaken:
        return words.say("ratification-not-needed")
    if brief.decision.hold is Hold.CORRECTION:
        return words.say("corrected-held-why")
    has_fallen = brief.dispute is not None and brief.dispute.fallen == meeting
    is_asked = brief.ratifying.asked_meeting is not None and brief.ratifying.asked_meeting.id == meeting
    return words.say("ratification-moved") if meeting and (has_fallen or not is_asked) else ""


@renders("not-ratified")
def render_stop_notice(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell the channel or one person that a decision was not ratified. If that is no longer so, give the result."""
    is_refused = brief.ratification is not None and not brief.ratification.ratified
    if brief.decision.rescinds or not (
        is_refused or has_waiting_refusal(brief)
    ):  # Refusing a rescission stops nothing.
        return result(brief, words)
    lead, row = Heading(words.say("not-ratified-stop"), "🛑"), actions("explain", buttons.how_decided(brief, words))
    if not is_refused:
        lead = Heading(words.say("not-ratified-unconfirmed"), "🛑")
        return compose_about(brief, words, lead, words.say("not-ratified-unconfirmed-what"), row)
    if brief.withheld:
        return compose_about(brief, words, lead, kept(brief, words), row)
    day, chair = words.past(_read_meeting_time(brief, data), brief.decision.zone), text_of(data, "chair")
    is_chair = brief.reader is not None and brief.reader.person.id == chair
    tell = words.say("not-ratified-tell", who=by_names(brief, [chair], words)) if chair and not is_chair else ""
    facts = [get_cost(brief, words), words.say("not-ratified-by", body=get_committee_word(brief, words), date=day)]
    what = words.say("not-ratified-what")
    shown = compose_about(brief, words, lead, strong(what), tell, row, facts=facts)
    subject = in_short(brief, words) if brief.decision.confidential is None else brief.decision.ref
    summary = words.say("not-ratified-summary", decision=subject, date=day)
    return Message(top_text([summary, what, tell]), shown.blocks)


def _read_meeting_time(brief: DecisionBrief, data: Data) -> datetime:
    """Return when the meeting is held. Messages from earlier releases call it `meeting_at`, or lack it."""
    if written := text_of(data, "held_at") or text_of(data, "meeting_at"):
        return datetime.fromisoformat(written)
    meeting = brief.ratifying.asked_meeting or brief.next_meeting
    return meeting.held_at if meeting else brief.decision.closed_at or brief.decision.opened_at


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
    refusal = words.say("rescission-refusal" if item.decision.rescinds else "outcome-stops")
    gloss = {Answer.NOT_REACHED: words.say("outcome-moves-on"), Answer.REFUSED: refusal}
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
