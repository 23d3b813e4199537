"""Handlers for "Correct minutes": draft changes, save them, answer a request, reopen and settle."""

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


def read_change(interaction: Interaction, meeting: str, kind: str, options: Options) -> Call | FieldErrors | None:
    """Return None if the form has no fields yet for whom or what it is about."""
    if kind == "reopen":
        return reopen_meeting, ReopenMeeting(act=interaction.act, meeting=meeting, reason=interaction.entered("reason"))
    if kind == "votes":
        votes = tuple(
            _read_vote(name, side) for name, side in interaction.all_entered.items() if name.startswith("vote.")
        )
        return draft_votes, DraftVotes(act=interaction.act, meeting=meeting, votes=votes)
    if kind == "wording":
        return _read_wording(interaction, options)
    change = _READERS[kind](interaction, options) if kind in _READERS else None
    if change is None or isinstance(change, FieldErrors):
        return change
    return draft_change, DraftChange(act=interaction.act, meeting=meeting, change=change)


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


def _read_list(interaction: Interaction, name: str) -> tuple[str, ...]:
    return tuple(filter(None, interaction.entered(name).split(",")))


def _is_filled_in(interaction: Interaction, name: str) -> bool:
    """Return whether a field was rendered for the chosen subject. The form may be submitted before it is redrawn."""
    return f"{name}.{interaction.entered('subject')}" in interaction.view.get("state", {}).get("values", {}).get(
        name, {}
    )


def _read_attendance(interaction: Interaction, options: Options) -> Change | None:
    if interaction.entered("subject") == NEW_GUEST and _is_filled_in(interaction, "guest"):
        return AttendanceChange(seat="", person=interaction.entered("guest"), state=PresenceState.ATTENDING)
    attender = next((row for row in options.attendance if get_key(row) == interaction.entered("subject")), None)
    if attender is None or not _is_filled_in(interaction, "state"):
        return None
    if (state := PresenceState(interaction.entered("state"))) not in (PresenceState.PRESENT, PresenceState.LEFT):
        return AttendanceChange(seat=attender.seat, person=attender.person, state=state)
    missed = _read_list(interaction, "missed")
    is_open = any(row.has_left is not None for row in options.attendance)
    has_left = state is PresenceState.LEFT if is_open else None
    if (last := interaction.entered("left_after")) in options.order:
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


def _read_interest(interaction: Interaction, _options: Options) -> Change | None:
    ruling = interaction.entered("ruling")
    if not interaction.entered("item"):
        return None
    return InterestChange(
        item=interaction.entered("item"),
        person=interaction.entered("member"),
        ruling=None if ruling in ("", NO_VOTE) else Ruling(ruling),
        interest_kind=interaction.entered("kind"),
        nature=interaction.entered("nature"),
    )


def _read_result(interaction: Interaction, options: Options) -> Change | FieldErrors | None:
    decision, how = interaction.entered("subject"), interaction.entered("how")
    business = next((row for row in options.business if row.decision.id == decision), None)
    actions = interaction.view.get("state", {}).get("values", {}).get("how", {})
    needs = {NUMBERS: Choice.FOR.value, HowDecided.COUNTED.value: NO_VOTE}.get(how)
    if business is None or not any(name.endswith(f"~{decision}") for name in actions):
        return None
    if needs is not None and not _is_filled_in(interaction, needs):
        return None
    if how == NUMBERS:
        votes_for, against, abstained = (read_number(interaction.entered(side)) for side in Choice)
        return ResultChange(decision=decision, how=HowDecided.COUNTED, numbers=(votes_for, against, abstained))
    if needs and not _list_offered(interaction, needs) >= {hand.key for hand in business.hands if hand.organisation}:
        return None  # An older form had one row for an organisation. Its other members must not default to For.
    sides = {
        hand: [side for side in EXCEPTIONS if hand.key in _read_list(interaction, side)] for hand in business.hands
    }
    if twice := next((picked[-1] for picked in sides.values() if len(picked) > 1), None):
        return FieldErrors(errors={twice: Finding(code="hands-twice", met=False, reading="entry")})
    votes = tuple(
        SeatVote(decision=decision, seat=voter.seat, choice=_read_choice(picked[0]) if picked else Choice.FOR)
        for hand, picked in sides.items()
        for voter in hand.voters
    )
    reply = read_casting_reply(interaction.entered(CASTING_FIELD))
    casting = reply if needs and reply is not CastingReply.UNANSWERED else None
    return ResultChange(decision=decision, how=HowDecided(how), votes=votes if needs else (), casting=casting)


def _list_offered(interaction: Interaction, name: str) -> set[str]:
    fields = (block["element"] for block in interaction.view.get("blocks", ()) if block.get("block_id") == name)
    return {option["value"] for field in fields for option in get_options(field)}


def _read_recorded(interaction: Interaction, _options: Options) -> Change | None:
    if not _is_filled_in(interaction, "recorded"):
        return None
    return RecordedChange(decision=interaction.entered("subject"), is_recorded=interaction.entered("recorded") == YES)


def _read_wording(interaction: Interaction, options: Options) -> Call | None:
    motion = next((row.decision for row in options.business if row.decision.id == interaction.entered("subject")), None)
    if motion is None or not _is_filled_in(interaction, "text"):
        return None
    typed = {name: interaction.entered(name) for name in ("title", "text", "amount", "budget", "money")}
    kind = interaction.entered("class") or motion.decision_class
    return draft_wording, DraftWording(act=interaction.act, decision=motion.id, decision_class=kind, **typed)


_READERS: dict[str, Callable[[Interaction, Options], Change | FieldErrors | None]] = {
    "attendance": _read_attendance,
    "chair": lambda interaction, _: ChairChange(
        seat=interaction.entered("seat"), items=_read_list(interaction, "items")
    ),
    "interest": _read_interest,
    "result": _read_result,
    "support": lambda interaction, _: SupportChange(
        decision=interaction.entered("subject"),
        people=(interaction.entered("proposer"), *_read_list(interaction, "seconders")),
    ),
    "recorded": _read_recorded,
    "item": lambda interaction, _: ItemChange(
        item=interaction.entered("item"), state=ItemState(interaction.entered("state"))
    ),
    "order": lambda interaction, _: OrderChange(
        item=interaction.entered("item"), after=interaction.entered("after").removeprefix(FIRST)
    ),
}


async def _read(context: HandlerContext, interaction: Interaction, meeting: str) -> MeetingBrief | None:
    query = CorrectingQuery(
        act=interaction.act, meeting=meeting, reader=interaction.act.person, channel=interaction.channel
    )
    return await context.read(read_correcting, query)


async def _render(
    context: HandlerContext,
    interaction: Interaction,
    meeting: str,
    kind: str = "",
    entered: Mapping[str, str] | None = None,
    *,
    said: str = "",
) -> Mapping[str, Any]:
    """Render the form of one kind or, without one, the overview. Missing votes are asked for first."""
    brief, words = await _read(context, interaction, meeting), await context.words(interaction)
    if brief is None or brief.correcting is None:
        return pages.not_found(words)
    correcting = brief.correcting
    if correcting.problem is not None and (kind or not correcting.waiting.corrections):
        return pages.receipt(words.say(said), words) if said else answers.page(correcting.problem, brief, words)
    if kind and correcting.options is not None:
        return ChangeForm(brief, correcting.options, entered or {}, words).render(kind)
    return screen.render_overview(brief, words, words.say(said) if said else "")


async def _render_next(context: HandlerContext, interaction: Interaction, result: Drafted) -> Mapping[str, Any]:
    """After a draft has changed, ask for any votes that it needs, and otherwise show the preview."""
    kind = "votes" if result.needs_votes else ""
    return await _render(
        context, interaction, result.meeting, kind, said="correct-stale" if result.is_stale and not kind else ""
    )


async def open_overview(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.open_modal(interaction, await _render(context, interaction, interaction.value))
    return None


async def go_back(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.update_modal(interaction, await _render(context, interaction, interaction.value))
    return None


async def open_form(context: HandlerContext, interaction: Interaction) -> Answer:
    meeting, kind, subject, *_ = (*interaction.value.split(" "), "", "")
    await context.update_modal(interaction, await _render(context, interaction, meeting, kind, {"subject": subject}))
    return None


async def open_entry(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open one of the forms on top of "Run meeting"."""
    meeting, kind, subject, *_ = (*interaction.value.split(" ", 2), "", "")
    await context.open_modal(interaction, await _render(context, interaction, meeting, kind, {"subject": subject}))
    return None


async def pick(context: HandlerContext, interaction: Interaction) -> Answer:
    """Redraw a form for the person or motion that was chosen in it. An answer about another motion is dropped."""
    meeting, _, kind = str(interaction.view.get("private_metadata", "")).partition(" ")
    subject, how = interaction.entered("subject"), interaction.view.get("state", {}).get("values", {}).get("how", {})
    is_current = any(action.endswith(f"~{subject}") for action in how)
    entered = {"subject": subject, "how": interaction.entered("how") if is_current else ""}
    await context.update_modal(interaction, await _render(context, interaction, meeting, kind, entered))
    return None


async def submit_change(context: HandlerContext, interaction: Interaction) -> Answer:
    meeting, _, kind = interaction.value.partition(" ")
    brief = await _read(context, interaction, meeting)
    options = brief.correcting.options if brief is not None and brief.correcting is not None else None
    call = read_change(interaction, meeting, kind, options) if options is not None else None
    if call is None:  # The form has not filled in yet, or the reader may no longer use it.
        return {
            "response_action": "update",
            "view": await _render(context, interaction, meeting, kind, interaction.all_entered),
        }
    result = call if isinstance(call, FieldErrors) else await context.run(*call)
    return await respond_to_draft(context, interaction, result, meeting)


async def respond_to_draft(context: HandlerContext, interaction: Interaction, result: object, meeting: str) -> Answer:
    """Close the form if its change was a slip. Otherwise go on to any missing votes, or the preview."""
    if isinstance(result, Drafted) and result.is_saved:
        done = await _describe_slip(context, interaction, result)
        return await confirm_meeting_form(context, interaction, done, meeting, motion=interaction.entered("subject"))
    if isinstance(result, Drafted):
        return {"response_action": "update", "view": await _render_next(context, interaction, result)}
    if isinstance(result, MeetingReopened):
        return {"response_action": "update", "view": await render_current(context, interaction, meeting=meeting)}
    return await respond_to_meeting_form(context, interaction, result, "", meeting)


async def _describe_slip(context: HandlerContext, interaction: Interaction, slip: Drafted) -> str:
    """Confirm the change, and name any result that it altered, apart from the one that the form was about."""
    words = await context.words(interaction)
    others = [decision for decision in slip.changed_results if decision != interaction.entered("subject")]
    if others and (brief := await _read(context, interaction, slip.meeting)) is not None:
        return words.say("slip-changed-results", count=len(others), first=name_decision(brief, others[0], words))
    return words.say("slip-changed")


async def _show_draft(context: HandlerContext, interaction: Interaction, result: object) -> Answer:
    if isinstance(result, Drafted):
        await context.update_modal(interaction, await _render_next(context, interaction, result))
    elif isinstance(result, Refusal):
        await context.update_modal(interaction, await render_refusal_page(context, interaction, result.finding))
    return None


async def discard(context: HandlerContext, interaction: Interaction) -> Answer:
    command = DiscardChange(act=interaction.act_on_page, correction=interaction.value)
    return await _show_draft(context, interaction, await context.run(discard_change, command))


async def accept(context: HandlerContext, interaction: Interaction) -> Answer:
    meeting, _, key = interaction.value.partition(" ")
    command = AcceptObjection(act=interaction.act_on_page, meeting=meeting, key=key)
    return await _show_draft(context, interaction, await context.run(accept_objection, command))


async def save(context: HandlerContext, interaction: Interaction) -> Answer:
    meeting, _, shown = interaction.value.partition(" ")
    command = SaveCorrections(act=interaction.act, meeting=meeting, reason=interaction.entered("reason"), shown=shown)
    result = await context.run(save_corrections_and_store, command)
    if isinstance(result, Drafted):
        return {"response_action": "update", "view": await _render_next(context, interaction, result)}
    key = "correct-saved-waiting" if isinstance(result, CorrectionsSaved) and result.is_waiting else "correct-saved"
    return await respond_to_meeting_form(context, interaction, result, key, meeting)


async def _show_answer(context: HandlerContext, interaction: Interaction, result: object, key: str) -> Answer:
    """A request is redrawn by the outbox, and a refusal of one arrives as a message."""
    if interaction.view.get("type") == "modal" and isinstance(result, CorrectionsAnswered):
        await context.update_modal(interaction, await _render(context, interaction, result.meeting, said=key))
    elif interaction.view.get("type") == "modal" and isinstance(result, Refusal):
        await context.update_modal(interaction, await render_refusal_page(context, interaction, result.finding))
    return None


def _get_act(interaction: Interaction) -> Act:
    return interaction.act_on_page if interaction.view.get("type") == "modal" else interaction.act


async def confirm(context: HandlerContext, interaction: Interaction, *, agrees: bool = True) -> Answer:
    meeting, _, shown = interaction.value.partition(" ")
    command = AnswerCorrections(act=_get_act(interaction), meeting=meeting, shown=shown, agrees=agrees)
    return await _show_answer(
        context, interaction, await context.run(answer_corrections_and_store, command), "correct-answered"
    )


async def oppose(context: HandlerContext, interaction: Interaction) -> Answer:
    return await confirm(context, interaction, agrees=False)


async def drop(context: HandlerContext, interaction: Interaction) -> Answer:
    result = await context.run(
        drop_correction_and_store, DropCorrection(act=_get_act(interaction), correction=interaction.value)
    )
    return await _show_answer(context, interaction, result, "correct-dropped")


async def open_doubt(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the first doubt that the meeting in progress can settle about the meeting whose ID is the button's value."""
    brief, words = await _read(context, interaction, interaction.value), await context.words(interaction)
    options = brief.correcting.options if brief is not None and brief.correcting is not None else None
    if brief is None or options is None or not options.doubts:
        await context.open_modal(interaction, pages.receipt(words.say("settle-nothing"), words))
    elif options.settling_problem is not None:
        await context.open_modal(interaction, answers.page(options.settling_problem, brief, words))
    else:
        await context.open_modal(interaction, render_doubt(brief, options.doubts[0], words))
    return None


async def settle(context: HandlerContext, interaction: Interaction) -> Answer:
    meeting, _, key = interaction.value.partition(" ")
    command = SettleDoubt(
        act=interaction.act,
        meeting=meeting,
        key=key,
        accepts=interaction.entered("answer") == ACCEPT,
        votes=read_number(interaction.entered("votes")),
        note=interaction.entered("note"),
    )
    result = await context.run(settle_and_store, command)
    shown = result.by_meeting if isinstance(result, DoubtSettled) else meeting
    return await respond_to_meeting_form(context, interaction, result, "settle-doubt-done", shown)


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
