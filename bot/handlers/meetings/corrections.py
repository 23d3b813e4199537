"""Handlers for "Correct minutes": draft changes, save them, answer a request, reopen and settle."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from bot.handlers.core.answers import render_refusal_page
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import (
    answer_corrections_and_store,
    confirm_meeting_form,
    drop_correction_and_store,
    render_current,
    respond_to_meeting_form,
    save_corrections_and_store,
    settle_and_store,
)
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import CastingReply, Choice, Ruling
from bot.services.briefs.corrections import CorrectingQuery, read_correcting
from bot.services.briefs.meeting import MeetingBrief
from bot.services.checks.fields import FieldErrors
from bot.services.corrections.confirming import AnswerCorrections, CorrectionsAnswered, DropCorrection
from bot.services.corrections.doubts import DoubtSettled, SettleDoubt
from bot.services.corrections.drafts import (
    AcceptObjection,
    CorrectionsSaved,
    DiscardChange,
    DraftChange,
    Drafted,
    DraftVotes,
    DraftWording,
    SaveCorrections,
    accept_objection,
    discard_change,
    draft_change,
    draft_votes,
    draft_wording,
)
from bot.services.corrections.reopening import MeetingReopened, ReopenMeeting, reopen_meeting
from bot.services.corrections.screen import Options
from bot.services.results.ties import CASTING_FIELD
from bot.views.components import pages
from bot.views.components.blocks import get_options
from bot.views.corrections import screen
from bot.views.corrections.forms import EXCEPTIONS, FIRST, NEW_GUEST, NO_VOTE, NUMBERS, YES, ChangeForm, get_key
from bot.views.corrections.screen import ACCEPT, render_doubt
from bot.views.corrections.wording import name_decision
from bot.views.meetings.show_of_hands import read_casting_reply
from bot.views.votes import answers
from storage.facts import Act, ItemState, PresenceState
from storage.facts.record_corrections import (
    AttendanceChange,
    ChairChange,
    Change,
    HowDecided,
    InterestChange,
    ItemChange,
    OrderChange,
    RecordedChange,
    ResultChange,
    SeatVote,
    SupportChange,
)

Call = tuple["Callable[..., object]", Any]


def read_change(tap: Interaction, meeting: str, kind: str, options: Options) -> Call | FieldErrors | None:
    """Return None if the form has no fields yet for whom or what it is about."""
    if kind == "reopen":
        return reopen_meeting, ReopenMeeting(act=tap.act, meeting=meeting, reason=tap.entered("reason"))
    if kind == "votes":
        votes = tuple(_read_vote(name, side) for name, side in tap.all_entered.items() if name.startswith("vote."))
        return draft_votes, DraftVotes(act=tap.act, meeting=meeting, votes=votes)
    if kind == "wording":
        return _read_wording(tap, options)
    change = _READERS[kind](tap, options) if kind in _READERS else None
    if change is None or isinstance(change, FieldErrors):
        return change
    return draft_change, DraftChange(act=tap.act, meeting=meeting, change=change)


def read_number(typed: str) -> int:
    """Return a count of votes, which is 0 if it was left empty and -1 if it is not a whole number."""
    digits = typed.strip() or "0"
    return int(digits) if digits.isascii() and digits.isdigit() else -1


def _read_vote(name: str, side: str) -> SeatVote:
    _, about, seat = name.split(".", 2)
    decision, _, answer = about.partition("/")
    return SeatVote(decision=decision, seat=seat, choice=_read_choice(side), answer=read_number(answer))


def _read_choice(side: str) -> Choice | None:
    return None if side == NO_VOTE else Choice(side)


def _read_list(tap: Interaction, name: str) -> tuple[str, ...]:
    return tuple(filter(None, tap.entered(name).split(",")))


def _is_filled_in(tap: Interaction, name: str) -> bool:
    """Return whether a field was rendered for the chosen subject. The form may be submitted before it is redrawn."""
    return f"{name}.{tap.entered('subject')}" in tap.view.get("state", {}).get("values", {}).get(name, {})


def _read_attendance(tap: Interaction, options: Options) -> Change | None:
    if tap.entered("subject") == NEW_GUEST and _is_filled_in(tap, "guest"):
        return AttendanceChange(seat="", person=tap.entered("guest"), state=PresenceState.ATTENDING)
    attender = next((row for row in options.attendance if get_key(row) == tap.entered("subject")), None)
    if attender is None or not _is_filled_in(tap, "state"):
        return None
    if (state := PresenceState(tap.entered("state"))) not in (PresenceState.PRESENT, PresenceState.LEFT):
        return AttendanceChange(seat=attender.seat, person=attender.person, state=state)
    missed = _read_list(tap, "missed")
    is_open = any(row.has_left is not None for row in options.attendance)
    has_left = state is PresenceState.LEFT if is_open else None
    if (last := tap.entered("left_after")) in options.order:
        missed = _move_departure(options.order, missed, last)
        has_left = True
    return AttendanceChange(
        seat=attender.seat, person=attender.person, state=attender.arrives_as, missed=missed, has_left=has_left
    )


def _move_departure(order: Sequence[str], missed: Sequence[str], last: str) -> tuple[str, ...]:
    """Return the items missed by someone who left after `last`. An absence from which they came back is kept."""
    leaves_at = order.index(last)
    last_attended = max((place for place, item in enumerate(order) if item not in missed), default=0)
    earlier = order[: min(leaves_at, last_attended)]
    return (*(item for item in earlier if item in missed), *order[leaves_at + 1 :])


def _read_interest(tap: Interaction, _options: Options) -> Change | None:
    ruling = tap.entered("ruling")
    if not tap.entered("item"):
        return None
    return InterestChange(
        item=tap.entered("item"),
        person=tap.entered("member"),
        ruling=None if ruling in ("", NO_VOTE) else Ruling(ruling),
        interest_kind=tap.entered("kind"),
        nature=tap.entered("nature"),
    )


def _read_result(tap: Interaction, options: Options) -> Change | FieldErrors | None:
    decision, how = tap.entered("subject"), tap.entered("how")
    business = next((row for row in options.business if row.decision.id == decision), None)
    actions = tap.view.get("state", {}).get("values", {}).get("how", {})
    needs = {NUMBERS: Choice.FOR.value, HowDecided.COUNTED.value: NO_VOTE}.get(how)
    if business is None or not any(name.endswith(f"~{decision}") for name in actions):
        return None
    if needs is not None and not _is_filled_in(tap, needs):
        return None
    if how == NUMBERS:
        votes_for, against, abstained = (read_number(tap.entered(side)) for side in Choice)
        return ResultChange(decision=decision, how=HowDecided.COUNTED, numbers=(votes_for, against, abstained))
    if needs and not _list_offered(tap, needs) >= {hand.key for hand in business.hands if hand.organisation}:
        return None  # An older form had one row for an organisation. Its other members must not default to For.
    sides = {hand: [side for side in EXCEPTIONS if hand.key in _read_list(tap, side)] for hand in business.hands}
    if twice := next((picked[-1] for picked in sides.values() if len(picked) > 1), None):
        return FieldErrors(errors={twice: Finding(code="hands-twice", met=False, reading="entry")})
    votes = tuple(
        SeatVote(decision=decision, seat=voter.seat, choice=_read_choice(picked[0]) if picked else Choice.FOR)
        for hand, picked in sides.items()
        for voter in hand.voters
    )
    reply = read_casting_reply(tap.entered(CASTING_FIELD))
    casting = reply if needs and reply is not CastingReply.UNANSWERED else None
    return ResultChange(decision=decision, how=HowDecided(how), votes=votes if needs else (), casting=casting)


def _list_offered(tap: Interaction, name: str) -> set[str]:
    fields = (block["element"] for block in tap.view.get("blocks", ()) if block.get("block_id") == name)
    return {option["value"] for field in fields for option in get_options(field)}


def _read_recorded(tap: Interaction, _options: Options) -> Change | None:
    if not _is_filled_in(tap, "recorded"):
        return None
    return RecordedChange(decision=tap.entered("subject"), is_recorded=tap.entered("recorded") == YES)


def _read_wording(tap: Interaction, options: Options) -> Call | None:
    motion = next((row.decision for row in options.business if row.decision.id == tap.entered("subject")), None)
    if motion is None or not _is_filled_in(tap, "text"):
        return None
    typed = {name: tap.entered(name) for name in ("title", "text", "amount", "budget", "money")}
    kind = tap.entered("class") or motion.decision_class
    return draft_wording, DraftWording(act=tap.act, decision=motion.id, decision_class=kind, **typed)


_READERS: dict[str, Callable[[Interaction, Options], Change | FieldErrors | None]] = {
    "attendance": _read_attendance,
    "chair": lambda tap, _: ChairChange(seat=tap.entered("seat"), items=_read_list(tap, "items")),
    "interest": _read_interest,
    "result": _read_result,
    "support": lambda tap, _: SupportChange(
        decision=tap.entered("subject"), people=(tap.entered("proposer"), *_read_list(tap, "seconders"))
    ),
    "recorded": _read_recorded,
    "item": lambda tap, _: ItemChange(item=tap.entered("item"), state=ItemState(tap.entered("state"))),
    "order": lambda tap, _: OrderChange(item=tap.entered("item"), after=tap.entered("after").removeprefix(FIRST)),
}


async def _read(desk: HandlerContext, tap: Interaction, meeting: str) -> MeetingBrief | None:
    query = CorrectingQuery(act=tap.act, meeting=meeting, reader=tap.act.person, channel=tap.channel)
    return await desk.read(read_correcting, query)


async def _render(
    desk: HandlerContext,
    tap: Interaction,
    meeting: str,
    kind: str = "",
    entered: Mapping[str, str] | None = None,
    *,
    said: str = "",
) -> Mapping[str, Any]:
    """Render the form of one kind or, without one, the overview. Missing votes are asked for first."""
    brief, words = await _read(desk, tap, meeting), await desk.words(tap)
    if brief is None or brief.correcting is None:
        return pages.not_found(words)
    correcting = brief.correcting
    if correcting.problem is not None and (kind or not correcting.waiting.corrections):
        return pages.receipt(words.say(said), words) if said else answers.page(correcting.problem, brief, words)
    if kind and correcting.options is not None:
        return ChangeForm(brief, correcting.options, entered or {}, words).render(kind)
    return screen.render_overview(brief, words, words.say(said) if said else "")


async def _render_next(desk: HandlerContext, tap: Interaction, result: Drafted) -> Mapping[str, Any]:
    """After a draft has changed, ask for any votes that it needs, and otherwise show the preview."""
    kind = "votes" if result.needs_votes else ""
    return await _render(desk, tap, result.meeting, kind, said="correct-stale" if result.is_stale and not kind else "")


async def open_overview(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.open_modal(tap, await _render(desk, tap, tap.value))
    return None


async def go_back(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.update_modal(tap, await _render(desk, tap, tap.value))
    return None


async def open_form(desk: HandlerContext, tap: Interaction) -> Answer:
    meeting, kind, subject, *_ = (*tap.value.split(" "), "", "")
    await desk.update_modal(tap, await _render(desk, tap, meeting, kind, {"subject": subject}))
    return None


async def open_entry(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open one of the forms on top of "Run meeting"."""
    meeting, kind, subject, *_ = (*tap.value.split(" ", 2), "", "")
    await desk.open_modal(tap, await _render(desk, tap, meeting, kind, {"subject": subject}))
    return None


async def pick(desk: HandlerContext, tap: Interaction) -> Answer:
    """Redraw a form for the person or motion that was chosen in it. An answer about another motion is dropped."""
    meeting, _, kind = str(tap.view.get("private_metadata", "")).partition(" ")
    subject, how = tap.entered("subject"), tap.view.get("state", {}).get("values", {}).get("how", {})
    is_current = any(action.endswith(f"~{subject}") for action in how)
    entered = {"subject": subject, "how": tap.entered("how") if is_current else ""}
    await desk.update_modal(tap, await _render(desk, tap, meeting, kind, entered))
    return None


async def submit_change(desk: HandlerContext, tap: Interaction) -> Answer:
    meeting, _, kind = tap.value.partition(" ")
    brief = await _read(desk, tap, meeting)
    options = brief.correcting.options if brief is not None and brief.correcting is not None else None
    call = read_change(tap, meeting, kind, options) if options is not None else None
    if call is None:  # The form has not filled in yet, or the reader may no longer use it.
        return {"response_action": "update", "view": await _render(desk, tap, meeting, kind, tap.all_entered)}
    result = call if isinstance(call, FieldErrors) else await desk.run(*call)
    return await respond_to_draft(desk, tap, result, meeting)


async def respond_to_draft(desk: HandlerContext, tap: Interaction, result: object, meeting: str) -> Answer:
    """Close the form if its change was a slip. Otherwise go on to any missing votes, or the preview."""
    if isinstance(result, Drafted) and result.is_saved:
        done = await _describe_slip(desk, tap, result)
        return await confirm_meeting_form(desk, tap, done, meeting, motion=tap.entered("subject"))
    if isinstance(result, Drafted):
        return {"response_action": "update", "view": await _render_next(desk, tap, result)}
    if isinstance(result, MeetingReopened):
        return {"response_action": "update", "view": await render_current(desk, tap, meeting=meeting)}
    return await respond_to_meeting_form(desk, tap, result, "", meeting)


async def _describe_slip(desk: HandlerContext, tap: Interaction, slip: Drafted) -> str:
    """Confirm the change, and name any result that it altered, apart from the one that the form was about."""
    words = await desk.words(tap)
    others = [decision for decision in slip.changed_results if decision != tap.entered("subject")]
    if others and (brief := await _read(desk, tap, slip.meeting)) is not None:
        return words.say("slip-changed-results", count=len(others), first=name_decision(brief, others[0], words))
    return words.say("slip-changed")


async def _show_draft(desk: HandlerContext, tap: Interaction, result: object) -> Answer:
    if isinstance(result, Drafted):
        await desk.update_modal(tap, await _render_next(desk, tap, result))
    elif isinstance(result, Refusal):
        await desk.update_modal(tap, await render_refusal_page(desk, tap, result.finding))
    return None


async def discard(desk: HandlerContext, tap: Interaction) -> Answer:
    command = DiscardChange(act=tap.act_on_page, correction=tap.value)
    return await _show_draft(desk, tap, await desk.run(discard_change, command))


async def accept(desk: HandlerContext, tap: Interaction) -> Answer:
    meeting, _, key = tap.value.partition(" ")
    command = AcceptObjection(act=tap.act_on_page, meeting=meeting, key=key)
    return await _show_draft(desk, tap, await desk.run(accept_objection, command))


async def save(desk: HandlerContext, tap: Interaction) -> Answer:
    meeting, _, shown = tap.value.partition(" ")
    command = SaveCorrections(act=tap.act, meeting=meeting, reason=tap.entered("reason"), shown=shown)
    result = await desk.run(save_corrections_and_store, command)
    if isinstance(result, Drafted):
        return {"response_action": "update", "view": await _render_next(desk, tap, result)}
    key = "correct-saved-waiting" if isinstance(result, CorrectionsSaved) and result.is_waiting else "correct-saved"
    return await respond_to_meeting_form(desk, tap, result, key, meeting)


async def _show_answer(desk: HandlerContext, tap: Interaction, result: object, key: str) -> Answer:
    """A request is redrawn by the outbox, and a refusal of one arrives as a message."""
    if tap.view.get("type") == "modal" and isinstance(result, CorrectionsAnswered):
        await desk.update_modal(tap, await _render(desk, tap, result.meeting, said=key))
    elif tap.view.get("type") == "modal" and isinstance(result, Refusal):
        await desk.update_modal(tap, await render_refusal_page(desk, tap, result.finding))
    return None


def _get_act(tap: Interaction) -> Act:
    return tap.act_on_page if tap.view.get("type") == "modal" else tap.act


async def confirm(desk: HandlerContext, tap: Interaction, *, agrees: bool = True) -> Answer:
    meeting, _, shown = tap.value.partition(" ")
    command = AnswerCorrections(act=_get_act(tap), meeting=meeting, shown=shown, agrees=agrees)
    return await _show_answer(desk, tap, await desk.run(answer_corrections_and_store, command), "correct-answered")


async def oppose(desk: HandlerContext, tap: Interaction) -> Answer:
    return await confirm(desk, tap, agrees=False)


async def drop(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(drop_correction_and_store, DropCorrection(act=_get_act(tap), correction=tap.value))
    return await _show_answer(desk, tap, result, "correct-dropped")


async def open_doubt(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the first doubt that the meeting in progress can settle about the meeting whose ID is the button's value."""
    brief, words = await _read(desk, tap, tap.value), await desk.words(tap)
    options = brief.correcting.options if brief is not None and brief.correcting is not None else None
    if brief is None or options is None or not options.doubts:
        await desk.open_modal(tap, pages.receipt(words.say("settle-nothing"), words))
    elif options.settling_problem is not None:
        await desk.open_modal(tap, answers.page(options.settling_problem, brief, words))
    else:
        await desk.open_modal(tap, render_doubt(brief, options.doubts[0], words))
    return None


async def settle(desk: HandlerContext, tap: Interaction) -> Answer:
    meeting, _, key = tap.value.partition(" ")
    command = SettleDoubt(
        act=tap.act,
        meeting=meeting,
        key=key,
        accepts=tap.entered("answer") == ACCEPT,
        votes=read_number(tap.entered("votes")),
        note=tap.entered("note"),
    )
    result = await desk.run(settle_and_store, command)
    shown = result.by_meeting if isinstance(result, DoubtSettled) else meeting
    return await respond_to_meeting_form(desk, tap, result, "settle-doubt-done", shown)


ACTIONS = {
    "correct.open": open_overview,
    "correct.back": go_back,
    "correct.form": open_form,
    "correct.entry": open_entry,
    "correct.pick": pick,
    "correct.discard": discard,
    "correct.accept": accept,
    "correct.confirm": confirm,
    "correct.oppose": oppose,
    "correct.drop": drop,
    "correct.settle": open_doubt,
}
VIEWS = {"correct.save": save, "correct.change": submit_change, "correct.settle": settle}
