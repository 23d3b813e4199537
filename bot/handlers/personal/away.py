"""Handlers for being away: absences, deputies and proxies, whether the member, an officer or the members act."""

from __future__ import annotations

from dataclasses import replace

from bot.handlers.core.answers import FIELD_BY_REFUSAL, respond_to_form
from bot.handlers.core.commands import build_ephemeral, make_decision_command
from bot.handlers.core.context import Answer, Handler, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import (
    answer_sending_and_store,
    disown_and_store,
    lodge_and_store,
    respond_to_meeting_form,
)
from bot.handlers.core.people import describe_typed_address, run_for_person
from bot.handlers.votes.voting import show_outcome
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Choice
from bot.rules.parsing.commands import body_typed
from bot.services.alternates.at_meetings import AnswerReturn, AskToReturn, ReturnAsked, answer_return, ask_to_return
from bot.services.alternates.chairs_deputy import (
    AnswerProposedDeputy,
    ProposeDeputy,
    answer_proposed_deputy,
    propose_deputy,
    read_proposing_form,
)
from bot.services.alternates.cover import StartHeldCover, start_held_cover
from bot.services.alternates.cover_list import ActingQuery, read_cover_list
from bot.services.alternates.lodged_votes import WithdrawProxyVotes, withdraw_proxy_votes
from bot.services.alternates.mandate_answers import (
    AnswerMandate,
    AnswerStanding,
    EndMandate,
    MandateEnded,
    answer_mandate,
    answer_standing,
    end_mandate,
)
from bot.services.alternates.mandate_periods import MEETING, PERIOD
from bot.services.alternates.nominations import CancelNomination, cancel_nomination
from bot.services.briefs.absences import (
    AwayQuery,
    CommitteeQuery,
    ProxyVotesQuery,
    TypedCover,
    TypedCoverQuery,
    find_meeting_to_lodge_for,
    read_away_options,
    read_proxy_votes_form,
    read_typed_cover,
)
from bot.services.checks.fields import FieldErrors
from bot.services.meetings.absences import (
    DEPUTY,
    NO_ONE,
    PROXY,
    VIEWS_ONLY,
    VOTE,
    AbsenceCancelled,
    AbsenceRecorded,
    ComeBack,
    EndUncoveredAbsence,
    LaterStepRefusedError,
    NameDeputy,
    ReportAbsence,
    come_back,
    end_uncovered_absence,
    name_deputy,
    report_absence,
)
from bot.services.meetings.alternate_confirmations import AnswerSending
from bot.services.meetings.officer_cover import (
    EndCoverAsOfficer,
    RecordAbsence,
    end_cover_as_officer,
    list_possible_absentees,
    list_removable_apologies,
    record_absence,
)
from bot.services.meetings.proxy_votes import DisownProxyVotes, ProxyVotesLodged, RecordProxyVotes
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.votes.proxies import CastForProxy, ProxyVoteCast, RevokeProxy, cast_for_proxy, revoke_proxy
from bot.text import body_words
from bot.views.components import pages
from bot.views.components.blocks import Block, Message, note
from bot.views.components.fields import AUTHORITY, EMAIL, FREE
from bot.views.meetings.apologies import render_apologies_form
from bot.views.meetings.proxy_votes import check_later_votes, read_votes, render_recording_form
from bot.views.people import cover_list
from bot.views.people.absences import (
    END_COVER,
    RECORD,
    TAKES_OVER,
    UNTIL_BACK,
    render_absence_confirmation,
    render_absence_form,
    render_confirmation,
    render_ending_form,
    render_form,
    render_naming_form,
)
from bot.views.people.chairs_deputy import render_form as render_deputy_proposal
from storage.facts import ReceivedBy

_CHOICES = {f"proxyvote.{choice.value}": choice for choice in Choice}

_FIELD_BY_REFUSAL = FIELD_BY_REFUSAL | dict.fromkeys(("stand-in-is-a-member", "stand-in-is-away"), "chair")


async def show(desk: HandlerContext, tap: Interaction) -> Answer:
    """List the deputies and proxies in this channel's committee, or in the user's own (`/quorate acting [key]`)."""
    words = await desk.words(tap)
    query = ActingQuery(act=tap.act, channel=tap.channel, key=body_typed(tap.text))
    brief = await desk.read(read_cover_list, query)
    if brief is None:
        return words.say("acting-nobody")
    message = cover_list.acting(brief, words)
    return build_ephemeral(message.text, message.blocks)


async def show_committee(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show the list for the committee in `tap.value`, in place of any that is open."""
    brief, words = await desk.read(read_cover_list, ActingQuery(act=tap.act, body=tap.value)), await desk.words(tap)
    blocks = cover_list.acting(brief, words).blocks if brief else pages.sentence(words.say("acting-nobody"))
    show_page = desk.update_modal if tap.view.get("type") == "modal" else desk.open_modal
    await show_page(tap, pages.render_reply_page("acting", blocks, words))
    return None


async def refresh_list(desk: HandlerContext, tap: Interaction) -> None:
    """If a button was pressed in the list's modal, show what it has changed."""
    for block in tap.view.get("blocks", ()):
        if (block_id := block.get("block_id", "")).startswith(cover_list.BUTTONS):
            await show_committee(desk, replace(tap, value=block_id.removeprefix(cover_list.BUTTONS)))


async def on_standing_answer(desk: HandlerContext, tap: Interaction) -> Answer:
    command = AnswerStanding(act=tap.act, mandate=tap.value, only_when_away=tap.name == "standing.change")
    await desk.run(answer_standing, command)
    return None


async def answer_cover_request(desk: HandlerContext, tap: Interaction) -> Answer:
    """Accept or decline a request to be a deputy or hold a proxy."""
    command = AnswerMandate(act=tap.act, mandate=tap.value, accept=tap.name == "mandate.accept")
    await desk.run(answer_mandate, command)
    return None


async def end(desk: HandlerContext, tap: Interaction) -> Answer:
    """End a deputy's or proxy holder's mandate."""
    await desk.run(end_mandate, EndMandate(act=tap.act, mandate=tap.value))
    await refresh_list(desk, tap)
    return None


async def choose(desk: HandlerContext, tap: Interaction) -> Answer:
    """Cast a vote as the holder of a proxy with no instruction. The outbox confirms it."""
    result = await desk.run(cast_for_proxy, CastForProxy(act=tap.act, proxy=tap.value, choice=_CHOICES[tap.name]))
    if tap.is_ephemeral:  # The outbox cannot update a temporary receipt, on which earlier versions put these buttons.
        show_outcome(desk, replace(tap, value=result.decision) if isinstance(result, ProxyVoteCast) else tap, result)
    return None


async def ask_return(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record a member's request to return to a meeting in place of their deputy."""
    await desk.run(ask_to_return, AskToReturn(act=tap.act, mandate=tap.value))
    return None


async def answer_leave(desk: HandlerContext, tap: Interaction) -> Answer:
    """Allow or refuse a member's return to a meeting in place of their deputy."""
    command = AnswerReturn(act=tap.act, mandate=tap.value, agree=tap.name == "return.agree")
    await desk.run(answer_return, command)
    return None


async def answer_sent(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record whether a member really sent the person noted as their deputy, and whether that person may vote."""
    sent, attends = tap.name != "alternate.not-sent", tap.name == "alternate.attends"
    await desk.run(answer_sending_and_store, AnswerSending(act=tap.act, sending=tap.value, sent=sent, attends=attends))
    return None


async def open_officer_form(desk: HandlerContext, tap: Interaction) -> Answer:
    brief, words = await desk.read(read_cover_list, ActingQuery(act=tap.act, body=tap.value)), await desk.words(tap)
    if brief is not None and tap.name == RECORD and brief.can_record:
        view = render_absence_form(brief, words)
    elif brief is not None and tap.name == END_COVER and brief.endable:
        view = render_ending_form(brief, words)
    else:
        view = pages.page(
            words, "refusal", [words.say("ending-nothing" if tap.name == END_COVER else "absence-not-yours")]
        )
    await desk.open_modal(tap, view)
    return None


async def open_for_typed_member(desk: HandlerContext, tap: Interaction, typed: TypedCover) -> bool:
    """Open Record absence if an officer with no vote to give away has named a member. Return whether it opened."""
    brief = await desk.read(read_cover_list, ActingQuery(act=tap.act, channel=tap.channel, key=typed.key))
    if brief is None or brief.seats or not brief.can_record:
        return False
    await desk.open_modal(tap, render_absence_form(brief, await desk.words(tap), typed))
    return True


async def explain_adding_deputy(desk: HandlerContext, tap: Interaction, typed: TypedCover) -> bool:
    """Tell an officer who is not a member how to record a member's deputy. Return whether they were told."""
    query = ActingQuery(act=tap.act, body=tap.value, channel=tap.channel, key=typed.key)
    brief = await desk.read(read_cover_list, query)
    if brief is None or brief.seats or not brief.can_record or brief.terms.alternates is None:
        return False
    words = await desk.words(tap)
    advice = pages.sentence(words.say("naming-by-officer", **body_words(brief.terms)))
    await desk.open_modal(tap, pages.render_reply_page("acting", advice, words))
    return True


async def submit_absence(desk: HandlerContext, tap: Interaction) -> Answer:
    fields = {name: tap.entered(name) for name in ("member", "reason", "first", "last")}
    result = await desk.run(record_absence, RecordAbsence(act=tap.act, body=tap.value, **fields))
    if isinstance(result, AbsenceRecorded):
        return await desk.confirm(tap, render_absence_confirmation(result, await desk.words(tap)))
    return await respond_to_form(desk, tap, result, "")


async def submit_ending(desk: HandlerContext, tap: Interaction) -> Answer:
    command = EndCoverAsOfficer(act=tap.act, cover=tap.entered("cover"), reason=tap.entered("reason"))
    return await respond_to_form(desk, tap, await desk.run(end_cover_as_officer, command), "ending-done")


async def _render_proxy_votes(desk: HandlerContext, tap: Interaction, meeting: str, member: str = "") -> Block:
    options = await desk.read(read_proxy_votes_form, ProxyVotesQuery(act=tap.act, meeting=meeting, member=member))
    words = await desk.words(tap)
    return pages.not_found(words) if options is None else render_recording_form(options, words)


async def open_proxy_votes(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.open_modal(tap, await _render_proxy_votes(desk, tap, tap.value))
    return None


async def open_for_officer(desk: HandlerContext, tap: Interaction, typed: TypedCover) -> bool:
    """Open the form for an officer who has no vote to give away. Return whether it opened."""
    meeting = await desk.read(
        find_meeting_to_lodge_for, CommitteeQuery(act=tap.act, channel=tap.channel, key=typed.key)
    )
    if meeting:
        await desk.open_modal(tap, await _render_proxy_votes(desk, tap, meeting, typed.person))
    return bool(meeting)


async def change_member(desk: HandlerContext, tap: Interaction) -> Answer:
    meeting = tap.view["private_metadata"].partition(" ")[0]
    await desk.update_modal(tap, await _render_proxy_votes(desk, tap, meeting, tap.entered("member")))
    return None


async def submit_proxy_votes(desk: HandlerContext, tap: Interaction) -> Answer:
    """Lodge the votes. If the form was not showing what that member has already, show it instead."""
    (meeting, _, shown), member = tap.value.partition(" "), tap.entered("member")
    if errors := check_later_votes(tap.all_entered, await desk.words(tap)):
        return {"response_action": "errors", "errors": errors}
    command = RecordProxyVotes(
        act=tap.act,
        meeting=meeting,
        member=member,
        holder=tap.entered("holder"),
        received=ReceivedBy(tap.entered("received")),
        received_on=tap.entered("received_on"),
        answers=read_votes(tap.all_entered, tap.view.get("blocks", ())),
        shown=shown,
        is_rest_free=bool(tap.entered("rest")),
        reason=(await desk.words(tap)).say("proxy-votes-reason"),
    )
    result = await desk.run(lodge_and_store, command)
    if isinstance(result, Refusal) and result.finding.code == "step-changed":
        return {"response_action": "update", "view": await _render_proxy_votes(desk, tap, meeting, member)}
    done = _name_outcome(result) if isinstance(result, ProxyVotesLodged) else ""
    return await respond_to_meeting_form(desk, tap, result, done, meeting)


def _name_outcome(lodged: ProxyVotesLodged) -> str:
    if lodged.is_recounted:
        return "proxy-votes-waiting-done" if lodged.is_waiting else "proxy-votes-recounted-done"
    return "proxy-votes-removed-done" if lodged.is_removed else "proxy-votes-recorded-done"


async def disown(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.run(disown_and_store, DisownProxyVotes(act=tap.act, meeting=tap.value))
    return None


async def withdraw(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.run(withdraw_proxy_votes, WithdrawProxyVotes(act=tap.act, meeting=tap.value))
    return None


_FIELD_BY_REFUSAL |= dict.fromkeys(("already-named", "already-your-deputy", "rules-on-the-seat"), "person")
_FIELD_BY_REFUSAL |= dict.fromkeys(("alternate-too-late", "alternate-too-often"), "cover")
_FIELD_BY_REFUSAL |= {"holder-has-no-seat": "holder"}


def _make_opener(kind: str = "", cover: str = "", *, names_target: bool = False) -> Handler:
    """Return a handler that opens the form with this kind of absence and this cover preset.

    A button's value is `vote:ID`, `meeting:ID`, `any` or a committee's ID. With `names_target`, it is the bare ID of a
    vote or meeting.
    """

    async def open_form(desk: HandlerContext, tap: Interaction) -> Answer:
        value = f"{kind}:{tap.value}" if names_target else "" if tap.value == "any" else tap.value
        target, body = (value, "") if ":" in value else (kind, value)
        typed = await read_typed(desk, tap, cover)
        if typed.is_member and cover in ("", NO_ONE) and await open_for_typed_member(desk, tap, typed):
            return None
        if cover == PROXY and not typed.vote and await open_for_officer(desk, tap, typed):
            return None
        target = f"{VOTE}:{typed.vote}" if typed.vote else PERIOD if typed.is_period else target
        wanted = cover or (PROXY if typed.is_member or typed.instruction else "")
        query = AwayQuery(act=tap.act, channel=tap.channel, body=body, key=typed.key, target=target)
        presets = {"holder" if wanted == PROXY else "person": typed.person, "instruction": typed.instruction}
        presets |= {"first": typed.first, "last": typed.last}
        entered = {name: preset for name, preset in presets.items() if preset}
        apologies = await _render_others_apologies(desk, tap, query) if wanted in ("", NO_ONE) else None
        await desk.open_modal(tap, apologies or await _render(desk, tap, query, wanted, entered))
        return None

    return open_form


async def _render_others_apologies(desk: HandlerContext, tap: Interaction, query: AwayQuery) -> Block | None:
    """Ask a secretary who is not a member whose apologies she is sending. Return None for anyone else."""
    away = await desk.read(read_away_options, query) if query.target.startswith(MEETING) else None
    if away is None or away.seats or away.chosen.kind != MEETING:
        return None
    meeting = MeetingQuery(act=tap.act, meeting=away.chosen.id)
    if not (members := await desk.read(list_possible_absentees, meeting)):
        return None
    recorded = await desk.read(list_removable_apologies, meeting)
    return render_apologies_form(away.chosen.id, tap.act.person, members, await desk.words(tap), recorded)


async def read_typed(desk: HandlerContext, tap: Interaction, cover: str) -> TypedCover:
    if not tap.text or cover == VIEWS_ONLY:
        return TypedCover(key=body_typed(tap.text))
    wants_member = {PROXY: True, DEPUTY: False}.get(cover)
    query = TypedCoverQuery(act=tap.act, text=tap.text, channel=tap.channel, wants_member=wants_member)
    return await desk.read(read_typed_cover, query)


async def _render(
    desk: HandlerContext, tap: Interaction, query: AwayQuery, cover: str, entered: dict[str, str] | None = None
) -> Block:
    away, words = await desk.read(read_away_options, query), await desk.words(tap)
    if away is not None:
        is_new_apology = cover == NO_ONE and "cover" not in (entered or {}) and DEPUTY not in away.obstacles
        if is_new_apology and away.named_deputy:
            cover = PROXY if away.has_holder else DEPUTY
        return render_form(away, words, cover, entered)
    return pages.page(words, "refusal", [words.say("away-not-found" if ":" in query.target else "acting-nobody")])


async def _render_again(desk: HandlerContext, tap: Interaction) -> Block:
    """Render the form for what is now chosen in it. Another committee keeps only the kind of absence."""
    shown_body, shown_target, _ = tap.value.split()
    body, target = tap.entered("committee") or shown_body, tap.entered("miss") or shown_target
    query = AwayQuery(act=tap.act, body=body, target=target if body == shown_body else target.partition(":")[0])
    entered = dict(tap.all_entered)
    if body != shown_body and f"person{EMAIL}" not in entered:
        entered |= {"person": "", "holder": ""}
    return await _render(desk, tap, query, tap.entered("cover"), entered)


async def redraw_form(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.update_modal(tap, await _render_again(desk, tap))
    return None


async def end_cover(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.run(end_mandate, EndMandate(act=tap.act, mandate=tap.value))
    return await redraw_form(desk, replace(tap, value=tap.view["private_metadata"]))


async def submit_form(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record the form. If it was submitted before a changed choice had redrawn it, redraw it instead."""
    body, target, cover = drawn = tap.value.split()
    choices = (tap.entered(name) for name in ("committee", "miss", "cover"))
    if any(choice not in ("", shown) for choice, shown in zip(choices, drawn, strict=True)):
        return {"response_action": "update", "view": await _render_again(desk, tap)}
    instruction = tap.entered("instruction")
    if errors := check_later_votes(tap.all_entered, await desk.words(tap)):
        return {"response_action": "errors", "errors": errors}
    command = ReportAbsence(
        act=tap.act,
        body=body,
        target=target,
        cover=cover,
        person=tap.entered("person") or tap.entered("holder") or tap.entered("member"),
        instruction=None if instruction in ("", FREE) else Choice(instruction),
        authority=AUTHORITY.get(tap.entered("authority")),
        place=int(tap.entered("place") or 0),
        views=tap.entered("words"),
        answers=read_votes(tap.all_entered, tap.view.get("blocks", ())),
        until_back=any(block.get("element", {}).get("action_id") == UNTIL_BACK for block in tap.view.get("blocks", ())),
        **{name: tap.entered(name) for name in ("seat", "first", "last", "chair", "item")},
    )
    try:
        result = await run_for_person(desk, tap, report_absence, command)
    except LaterStepRefusedError as error:
        result = error.result
    if isinstance(result, AbsenceRecorded):
        return await _confirm(desk, tap, result)
    about = target.removeprefix(f"{VOTE}:") if target.startswith(VOTE) else body
    return await respond_to_form(desk, replace(tap, value=about), _place_on_fields(result, tap), "")


async def _confirm(desk: HandlerContext, tap: Interaction, result: AbsenceRecorded) -> Answer:
    """Close the form, and show the outcome with any address that was typed for the deputy."""
    words = await desk.words(tap)
    address = describe_typed_address(tap, words) if result.asked else ""
    if result.has_message:
        # The outcome would repeat that message, and go out of date.
        return await desk.confirm(tap, note([address])) if address else {"response_action": "clear"}
    outcome = render_confirmation(result, words)
    if address:
        line = note([address])
        outcome = Message(f"{outcome.text}\n{line.text}", [*outcome.blocks, *line.blocks])
    return await desk.confirm(tap, outcome)


def _place_on_fields(result: Refusal | FieldErrors, tap: Interaction) -> Refusal | FieldErrors:
    """Show a refusal on the field that can correct it, so that the rest of the form is not lost."""
    if isinstance(result, FieldErrors):
        moved = {"scope": "person", "meeting": "miss"}
        return FieldErrors(errors={moved.get(name, name): finding for name, finding in result.errors.items()})
    field = _FIELD_BY_REFUSAL.get(result.finding.code, "")
    return FieldErrors(errors={field: result.finding}) if field in tap.all_entered else result


async def cancel_request(desk: HandlerContext, tap: Interaction) -> Answer:
    kind, _, request_id = tap.value.partition(":")
    result: object
    if kind == "nomination":
        result = await desk.run(cancel_nomination, CancelNomination(act=tap.act, nomination=request_id))
    elif kind == PROXY:
        result = await desk.run(revoke_proxy, RevokeProxy(act=tap.act, proxy=request_id))
    else:
        result = await desk.run(end_mandate, EndMandate(act=tap.act, mandate=request_id))
    if not (isinstance(result, Refusal) or tap.is_on_direct_message):  # That message is updated to say so.
        await desk.send_ephemeral(tap, (await desk.words(tap)).say("away-cancelled"))
    await refresh_list(desk, tap)
    return None


async def on_back(desk: HandlerContext, tap: Interaction) -> Answer:
    """End an absence. The value is its cover's ID or, if it has none, the IDs of its committee, report and meetings."""
    if "," in tap.value:
        body, report, *meetings = tap.value.split(",")
        command = EndUncoveredAbsence(act=tap.act, body=body, report=report, meetings=tuple(meetings))
        result: object = await desk.run(end_uncovered_absence, command)
    else:
        result = await desk.run(come_back, ComeBack(act=tap.act, mandate=tap.value))
    if not isinstance(result, Refusal | ReturnAsked):  # Both of these are answered in a direct message.
        was_ahead = isinstance(result, AbsenceCancelled) or (isinstance(result, MandateEnded) and result.was_ahead)
        key = "absence-cancelled" if was_ahead else "away-back-done"
        await desk.send_ephemeral(tap, (await desk.words(tap)).say(key))
    await refresh_list(desk, tap)
    return None


async def on_start_cover(desk: HandlerContext, tap: Interaction) -> Answer:
    body, subject, deputy = tap.value.split()
    await desk.run(start_held_cover, StartHeldCover(act=tap.act, body=body, subject=subject, person=deputy))
    return None


async def open_naming(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open "Name your deputy". A typed vote or period is an absence, so that opens "I'm away" instead."""
    typed = await read_typed(desk, tap, DEPUTY)
    query = AwayQuery(act=tap.act, channel=tap.channel, body=tap.value, key=typed.key, target=PERIOD)
    away = await desk.read(read_away_options, query)
    if not (typed.vote or (away and away.seats)) and await explain_adding_deputy(desk, tap, typed):
        return None
    if typed.vote or typed.is_period:
        return await open_for_deputy(desk, tap)
    await desk.open_modal(tap, await _render_naming(desk, tap, query, {"person": typed.person}))
    return None


async def _render_naming(desk: HandlerContext, tap: Interaction, query: AwayQuery, entered: dict[str, str]) -> Block:
    away, words = await desk.read(read_away_options, query), await desk.words(tap)
    if away is None:
        return pages.page(words, "refusal", [words.say("acting-nobody")])
    if tap.text and entered.get("person"):
        entered = {**entered, "votes": next((vote.id for vote in away.absences if vote.kind == VOTE), "")}
    return render_naming_form(away, words, entered)


async def _render_naming_again(desk: HandlerContext, tap: Interaction) -> Block:
    query = AwayQuery(act=tap.act, body=tap.entered("committee"), target=PERIOD)
    return await _render_naming(desk, tap, query, tap.all_entered)


async def redraw_naming(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.update_modal(tap, await _render_naming_again(desk, tap))
    return None


async def submit_naming(desk: HandlerContext, tap: Interaction) -> Answer:
    if tap.entered("committee") not in ("", tap.value):
        return {"response_action": "update", "view": await _render_naming_again(desk, tap)}
    command = NameDeputy(
        act=tap.act,
        body=tap.value,
        person=tap.entered("person"),
        seat=tap.entered("seat"),
        authority=AUTHORITY.get(tap.entered("authority")),
        votes=tuple(filter(None, tap.entered("votes").split(","))),
        takes_over=TAKES_OVER.get(tap.entered("takes_over")),
    )
    try:
        result = await run_for_person(desk, tap, name_deputy, command)
    except LaterStepRefusedError as error:
        result = error.result
    if not isinstance(result, AbsenceRecorded):
        return await respond_to_form(desk, tap, _place_on_fields(result, tap), "")
    return await _confirm(desk, tap, result)


open_for_deputy = _make_opener(PERIOD, DEPUTY)
open_for_proxy = _make_opener(PERIOD, PROXY)
open_for_vote_deputy = _make_opener(VOTE, DEPUTY, names_target=True)
open_for_vote_views = _make_opener(VOTE, VIEWS_ONLY, names_target=True)


async def open_deputy_proposal(desk: HandlerContext, tap: Interaction) -> Answer:
    brief = await desk.read(read_proposing_form, ProposeDeputy(act=tap.act, body=tap.value))
    words = await desk.words(tap)
    if isinstance(brief, Finding):
        await desk.open_modal(tap, pages.page(words, "refusal", [words.reason(brief, None)]))
    else:
        await desk.open_modal(tap, render_deputy_proposal(brief, words))
    return None


async def submit_deputy_proposal(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(propose_deputy, ProposeDeputy(act=tap.act, body=tap.value, person=tap.entered("person")))
    return await respond_to_form(desk, tap, result, "deputy-proposal-sent")


async def answer_deputy_proposal(desk: HandlerContext, tap: Interaction) -> Answer:
    body, _, request = tap.value.partition(" ")
    command = AnswerProposedDeputy(act=tap.act, body=body, proposal=request, agrees=tap.name == "deputy.agree")
    await desk.run(answer_proposed_deputy, command)
    return None


ACTIONS = {
    "mandate.accept": answer_cover_request,
    "mandate.decline": answer_cover_request,
    "mandate.end": end,
    "acting.show": show_committee,
    "standing.change": on_standing_answer,
    "standing.keep": on_standing_answer,
    "alternate.sent": answer_sent,
    "alternate.attends": answer_sent,
    "alternate.not-sent": answer_sent,
    "return.ask": ask_return,
    "return.agree": answer_leave,
    "return.refuse": answer_leave,
    "proxyvote.for": choose,
    "proxyvote.against": choose,
    "proxyvote.abstain": choose,
    "absence.record": open_officer_form,
    "cover.end": open_officer_form,
    "proxyvotes.record": open_proxy_votes,
    "proxyvotes.member": change_member,
    "proxyvotes.disown": disown,
    "proxyvotes.withdraw": withdraw,
    "away.open": _make_opener(),
    "away.change": redraw_form,
    "away.end": end_cover,
    "away.back": on_back,
    "cover.start": on_start_cover,
    "deputy.name": open_naming,
    "deputy.committee": redraw_naming,
    "away.cancel": cancel_request,
    "acting.name": open_for_deputy,
    "acting.proxy": open_for_proxy,
    "alternate.send": open_for_vote_deputy,
    "proxyvotes.change": _make_opener(MEETING, PROXY, names_target=True),
    "view.share": open_for_vote_views,
    "meeting.share-view": _make_opener(MEETING, VIEWS_ONLY, names_target=True),
    "deputy.propose": open_deputy_proposal,
    "deputy.agree": answer_deputy_proposal,
    "deputy.disagree": answer_deputy_proposal,
}
VERBS = {
    "acting": show,
    "alternate": open_naming,
    "proxy": _make_opener(VOTE, PROXY),
    "apologies": _make_opener(MEETING, NO_ONE),
    "share": _make_opener(MEETING, VIEWS_ONLY),
    "views": make_decision_command(open_for_vote_views, offered_for="view"),
}
VIEWS = {
    "absence.record": submit_absence,
    "cover.end": submit_ending,
    "proxyvotes.record": submit_proxy_votes,
    "away.send": submit_form,
    "deputy.name": submit_naming,
    "deputy.propose": submit_deputy_proposal,
}
