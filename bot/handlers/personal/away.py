"""Handlers for being away: absences, deputies and proxies, whether the member, an officer or the members act."""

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
from bot.handlers.votes.voting import refresh_details, show_outcome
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


async def show(context: HandlerContext, interaction: Interaction) -> Answer:
    """List the deputies and proxies in this channel's committee, or in the user's own (`/quorate acting [key]`)."""
    words = await context.words(interaction)
    query = ActingQuery(act=interaction.act, channel=interaction.channel, key=body_typed(interaction.text))
    brief = await context.read(read_cover_list, query)
    if brief is None:
        return words.say("acting-nobody")
    message = cover_list.acting(brief, words)
    return build_ephemeral(message.text, message.blocks)


async def show_committee(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show the list for the committee in `interaction.value`, in place of any that is open."""
    brief, words = (
        await context.read(read_cover_list, ActingQuery(act=interaction.act, body=interaction.value)),
        await context.words(interaction),
    )
    blocks = cover_list.acting(brief, words).blocks if brief else pages.sentence(words.say("acting-nobody"))
    show_page = context.update_modal if interaction.view.get("type") == "modal" else context.open_modal
    await show_page(interaction, pages.render_reply_page("acting", blocks, words))
    return None


async def refresh_list(context: HandlerContext, interaction: Interaction) -> None:
    """If a button was pressed in the list's modal, show what it has changed."""
    for block in interaction.view.get("blocks", ()):
        if (block_id := block.get("block_id", "")).startswith(cover_list.BUTTONS):
            await show_committee(context, replace(interaction, value=block_id.removeprefix(cover_list.BUTTONS)))


async def on_standing_answer(context: HandlerContext, interaction: Interaction) -> Answer:
    command = AnswerStanding(
        act=interaction.act, mandate=interaction.value, only_when_away=interaction.name == "standing.change"
    )
    await context.run(answer_standing, command)
    return None


async def answer_cover_request(context: HandlerContext, interaction: Interaction) -> Answer:
    """Accept or decline a request to be a deputy or hold a proxy."""
    command = AnswerMandate(act=interaction.act, mandate=interaction.value, accept=interaction.name == "mandate.accept")
    await context.run(answer_mandate, command)
    return None


async def end(context: HandlerContext, interaction: Interaction) -> Answer:
    """End a deputy's or proxy holder's mandate."""
    await context.run(end_mandate, EndMandate(act=interaction.act, mandate=interaction.value))
    await refresh_list(context, interaction)
    return None


async def choose(context: HandlerContext, interaction: Interaction) -> Answer:
    """Cast a vote as the holder of a proxy with no instruction. The outbox confirms it."""
    result = await context.run(
        cast_for_proxy, CastForProxy(act=interaction.act, proxy=interaction.value, choice=_CHOICES[interaction.name])
    )
    if interaction.is_ephemeral:  # The outbox cannot update a temporary receipt, which once had these buttons.
        about = replace(interaction, value=result.decision) if isinstance(result, ProxyVoteCast) else interaction
        show_outcome(context, about, result)
    else:
        refresh_details(context, interaction, result)
    return None


async def ask_return(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record a member's request to return to a meeting in place of their deputy."""
    await context.run(ask_to_return, AskToReturn(act=interaction.act, mandate=interaction.value))
    return None


async def answer_leave(context: HandlerContext, interaction: Interaction) -> Answer:
    """Allow or refuse a member's return to a meeting in place of their deputy."""
    command = AnswerReturn(act=interaction.act, mandate=interaction.value, agree=interaction.name == "return.agree")
    await context.run(answer_return, command)
    return None


async def answer_sent(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record whether a member really sent the person noted as their deputy, and whether that person may vote."""
    sent, attends = interaction.name != "alternate.not-sent", interaction.name == "alternate.attends"
    await context.run(
        answer_sending_and_store,
        AnswerSending(act=interaction.act, sending=interaction.value, sent=sent, attends=attends),
    )
    return None


async def open_officer_form(context: HandlerContext, interaction: Interaction) -> Answer:
    brief, words = (
        await context.read(read_cover_list, ActingQuery(act=interaction.act, body=interaction.value)),
        await context.words(interaction),
    )
    if brief is not None and interaction.name == RECORD and brief.can_record:
        view = render_absence_form(brief, words)
    elif brief is not None and interaction.name == END_COVER and brief.endable:
        view = render_ending_form(brief, words)
    else:
        view = pages.page(
            words, "refusal", [words.say("ending-nothing" if interaction.name == END_COVER else "absence-not-yours")]
        )
    await context.open_modal(interaction, view)
    return None


async def open_for_typed_member(context: HandlerContext, interaction: Interaction, typed: TypedCover) -> bool:
    """Open Record absence if an officer with no vote to give away has named a member. Return whether it opened."""
    brief = await context.read(
        read_cover_list, ActingQuery(act=interaction.act, channel=interaction.channel, key=typed.key)
    )
    if brief is None or brief.seats or not brief.can_record:
        return False
    await context.open_modal(interaction, render_absence_form(brief, await context.words(interaction), typed))
    return True


async def explain_adding_deputy(context: HandlerContext, interaction: Interaction, typed: TypedCover) -> bool:
    """Tell an officer who is not a member how to record a member's deputy. Return whether they were told."""
    query = ActingQuery(act=interaction.act, body=interaction.value, channel=interaction.channel, key=typed.key)
    brief = await context.read(read_cover_list, query)
    if brief is None or brief.seats or not brief.can_record or brief.terms.alternates is None:
        return False
    words = await context.words(interaction)
    advice = pages.sentence(words.say("naming-by-officer", **body_words(brief.terms)))
    await context.open_modal(interaction, pages.render_reply_page("acting", advice, words))
    return True


async def submit_absence(context: HandlerContext, interaction: Interaction) -> Answer:
    fields = {name: interaction.entered(name) for name in ("member", "reason", "first", "last")}
    result = await context.run(record_absence, RecordAbsence(act=interaction.act, body=interaction.value, **fields))
    if isinstance(result, AbsenceRecorded):
        return await context.confirm(interaction, render_absence_confirmation(result, await context.words(interaction)))
    return await respond_to_form(context, interaction, result, "")


async def submit_ending(context: HandlerContext, interaction: Interaction) -> Answer:
    command = EndCoverAsOfficer(
        act=interaction.act, cover=interaction.entered("cover"), reason=interaction.entered("reason")
    )
    return await respond_to_form(context, interaction, await context.run(end_cover_as_officer, command), "ending-done")


async def _render_proxy_votes(
    context: HandlerContext, interaction: Interaction, meeting: str, member: str = ""
) -> Block:
    options = await context.read(
        read_proxy_votes_form, ProxyVotesQuery(act=interaction.act, meeting=meeting, member=member)
    )
    words = await context.words(interaction)
    return pages.not_found(words) if options is None else render_recording_form(options, words)


async def open_proxy_votes(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.open_modal(interaction, await _render_proxy_votes(context, interaction, interaction.value))
    return None


async def open_for_officer(context: HandlerContext, interaction: Interaction, typed: TypedCover) -> bool:
    """Open the form for an officer who has no vote to give away. Return whether it opened."""
    meeting = await context.read(
        find_meeting_to_lodge_for, CommitteeQuery(act=interaction.act, channel=interaction.channel, key=typed.key)
    )
    if meeting:
        await context.open_modal(interaction, await _render_proxy_votes(context, interaction, meeting, typed.person))
    return bool(meeting)


async def change_member(context: HandlerContext, interaction: Interaction) -> Answer:
    meeting = interaction.view["private_metadata"].partition(" ")[0]
    await context.update_modal(
        interaction, await _render_proxy_votes(context, interaction, meeting, interaction.entered("member"))
    )
    return None


async def submit_proxy_votes(context: HandlerContext, interaction: Interaction) -> Answer:
    """Lodge the votes. If the form was not showing what that member has already, show it instead."""
    (meeting, _, shown), member = interaction.value.partition(" "), interaction.entered("member")
    if errors := check_later_votes(interaction.all_entered, await context.words(interaction)):
        return {"response_action": "errors", "errors": errors}
    command = RecordProxyVotes(
        act=interaction.act,
        meeting=meeting,
        member=member,
        holder=interaction.entered("holder"),
        received=ReceivedBy(interaction.entered("received")),
        received_on=interaction.entered("received_on"),
        answers=read_votes(interaction.all_entered, interaction.view.get("blocks", ())),
        shown=shown,
        is_rest_free=bool(interaction.entered("rest")),
        reason=(await context.words(interaction)).say("proxy-votes-reason"),
    )
    result = await context.run(lodge_and_store, command)
    if isinstance(result, Refusal) and result.finding.code == "step-changed":
        return {"response_action": "update", "view": await _render_proxy_votes(context, interaction, meeting, member)}
    done = _name_outcome(result) if isinstance(result, ProxyVotesLodged) else ""
    return await respond_to_meeting_form(context, interaction, result, done, meeting)


def _name_outcome(lodged: ProxyVotesLodged) -> str:
    if lodged.is_recounted:
        return "proxy-votes-waiting-done" if lodged.is_waiting else "proxy-votes-recounted-done"
    return "proxy-votes-removed-done" if lodged.is_removed else "proxy-votes-recorded-done"


async def disown(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.run(disown_and_store, DisownProxyVotes(act=interaction.act, meeting=interaction.value))
    return None


async def withdraw(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.run(withdraw_proxy_votes, WithdrawProxyVotes(act=interaction.act, meeting=interaction.value))
    return None


_FIELD_BY_REFUSAL |= dict.fromkeys(("already-named", "already-your-deputy", "rules-on-the-seat"), "person")
_FIELD_BY_REFUSAL |= dict.fromkeys(("alternate-too-late", "alternate-too-often"), "cover")
_FIELD_BY_REFUSAL |= {"holder-has-no-seat": "holder"}


def _make_opener(kind: str = "", cover: str = "", *, names_target: bool = False) -> Handler:
    """Return a handler that opens the form with this kind of absence and this cover preset.

    A button's value is `vote:ID`, `meeting:ID`, `any` or a committee's ID. With `names_target`, it is the bare ID of a
    vote or meeting.
    """

    async def open_form(context: HandlerContext, interaction: Interaction) -> Answer:
        value = (
            f"{kind}:{interaction.value}" if names_target else "" if interaction.value == "any" else interaction.value
        )
        target, body = (value, "") if ":" in value else (kind, value)
        typed = await read_typed(context, interaction, cover)
        if typed.is_member and cover in ("", NO_ONE) and await open_for_typed_member(context, interaction, typed):
            return None
        if cover == PROXY and not typed.vote and await open_for_officer(context, interaction, typed):
            return None
        target = f"{VOTE}:{typed.vote}" if typed.vote else PERIOD if typed.is_period else target
        wanted = cover or (PROXY if typed.is_member or typed.instruction else "")
        query = AwayQuery(act=interaction.act, channel=interaction.channel, body=body, key=typed.key, target=target)
        presets = {"holder" if wanted == PROXY else "person": typed.person, "instruction": typed.instruction}
        presets |= {"first": typed.first, "last": typed.last}
        entered = {name: preset for name, preset in presets.items() if preset}
        apologies = await _render_others_apologies(context, interaction, query) if wanted in ("", NO_ONE) else None
        await context.open_modal(interaction, apologies or await _render(context, interaction, query, wanted, entered))
        return None

    return open_form


async def _render_others_apologies(context: HandlerContext, interaction: Interaction, query: AwayQuery) -> Block | None:
    """Ask a secretary who is not a member whose apologies she is sending. Return None for anyone else."""
    away = await context.read(read_away_options, query) if query.target.startswith(MEETING) else None
    if away is None or away.seats or away.chosen.kind != MEETING:
        return None
    meeting = MeetingQuery(act=interaction.act, meeting=away.chosen.id)
    if not (members := await context.read(list_possible_absentees, meeting)):
        return None
    recorded = await context.read(list_removable_apologies, meeting)
    return render_apologies_form(
        away.chosen.id, interaction.act.person, members, await context.words(interaction), recorded
    )


async def read_typed(context: HandlerContext, interaction: Interaction, cover: str) -> TypedCover:
    if not interaction.text or cover == VIEWS_ONLY:
        return TypedCover(key=body_typed(interaction.text))
    wants_member = {PROXY: True, DEPUTY: False}.get(cover)
    query = TypedCoverQuery(
        act=interaction.act, text=interaction.text, channel=interaction.channel, wants_member=wants_member
    )
    return await context.read(read_typed_cover, query)


async def _render(
    context: HandlerContext,
    interaction: Interaction,
    query: AwayQuery,
    cover: str,
    entered: dict[str, str] | None = None,
) -> Block:
    away, words = await context.read(read_away_options, query), await context.words(interaction)
    if away is not None:
        is_new_apology = cover == NO_ONE and "cover" not in (entered or {}) and DEPUTY not in away.obstacles
        if is_new_apology and away.named_deputy:
            cover = PROXY if away.has_holder else DEPUTY
        return render_form(away, words, cover, entered)
    return pages.page(words, "refusal", [words.say("away-not-found" if ":" in query.target else "acting-nobody")])


async def _render_again(context: HandlerContext, interaction: Interaction) -> Block:
    """Render the form for what is now chosen in it. Another committee keeps only the kind of absence."""
    shown_body, shown_target, _ = interaction.value.split()
    body, target = interaction.entered("committee") or shown_body, interaction.entered("miss") or shown_target
    query = AwayQuery(act=interaction.act, body=body, target=target if body == shown_body else target.partition(":")[0])
    entered = dict(interaction.all_entered)
    if body != shown_body and f"person{EMAIL}" not in entered:
        entered |= {"person": "", "holder": ""}
    return await _render(context, interaction, query, interaction.entered("cover"), entered)


async def redraw_form(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.update_modal(interaction, await _render_again(context, interaction))
    return None


async def end_cover(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.run(end_mandate, EndMandate(act=interaction.act, mandate=interaction.value))
    return await redraw_form(context, replace(interaction, value=interaction.view["private_metadata"]))


async def submit_form(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record the form. If it was submitted before a changed choice had redrawn it, redraw it instead."""
    body, target, cover = drawn = interaction.value.split()
    choices = (interaction.entered(name) for name in ("committee", "miss", "cover"))
    if any(choice not in ("", shown) for choice, shown in zip(choices, drawn, strict=True)):
        return {"response_action": "update", "view": await _render_again(context, interaction)}
    instruction = interaction.entered("instruction")
    if errors := check_later_votes(interaction.all_entered, await context.words(interaction)):
        return {"response_action": "errors", "errors": errors}
    command = ReportAbsence(
        act=interaction.act,
        body=body,
        target=target,
        cover=cover,
        person=interaction.entered("person") or interaction.entered("holder") or interaction.entered("member"),
        instruction=None if instruction in ("", FREE) else Choice(instruction),
        authority=AUTHORITY.get(interaction.entered("authority")),
        place=int(interaction.entered("place") or 0),
        views=interaction.entered("words"),
        answers=read_votes(interaction.all_entered, interaction.view.get("blocks", ())),
        until_back=any(
            block.get("element", {}).get("action_id") == UNTIL_BACK for block in interaction.view.get("blocks", ())
        ),
        **{name: interaction.entered(name) for name in ("seat", "first", "last", "chair", "item")},
    )
    try:
        result = await run_for_person(context, interaction, report_absence, command)
    except LaterStepRefusedError as error:
        result = error.result
    if isinstance(result, AbsenceRecorded):
        return await _confirm(context, interaction, result)
    about = target.removeprefix(f"{VOTE}:") if target.startswith(VOTE) else body
    return await respond_to_form(context, replace(interaction, value=about), _place_on_fields(result, interaction), "")


async def _confirm(context: HandlerContext, interaction: Interaction, result: AbsenceRecorded) -> Answer:
    """Close the form, and show the outcome with any address that was typed for the deputy."""
    words = await context.words(interaction)
    address = describe_typed_address(interaction, words) if result.asked else ""
    if result.has_message:
        # The outcome would repeat that message, and go out of date.
        return await context.confirm(interaction, note([address])) if address else {"response_action": "clear"}
    outcome = render_confirmation(result, words)
    if address:
        line = note([address])
        outcome = Message(f"{outcome.text}\n{line.text}", [*outcome.blocks, *line.blocks])
    return await context.confirm(interaction, outcome)


def _place_on_fields(result: Refusal | FieldErrors, interaction: Interaction) -> Refusal | FieldErrors:
    """Show a refusal on the field that can correct it, so that the rest of the form is not lost."""
    if isinstance(result, FieldErrors):
        moved = {"scope": "person", "meeting": "miss"}
        return FieldErrors(errors={moved.get(name, name): finding for name, finding in result.errors.items()})
    field = _FIELD_BY_REFUSAL.get(result.finding.code, "")
    return FieldErrors(errors={field: result.finding}) if field in interaction.all_entered else result


async def cancel_request(context: HandlerContext, interaction: Interaction) -> Answer:
    kind, _, request_id = interaction.value.partition(":")
    result: object
    if kind == "nomination":
        result = await context.run(cancel_nomination, CancelNomination(act=interaction.act, nomination=request_id))
    elif kind == PROXY:
        result = await context.run(revoke_proxy, RevokeProxy(act=interaction.act, proxy=request_id))
    else:
        result = await context.run(end_mandate, EndMandate(act=interaction.act, mandate=request_id))
    if not (isinstance(result, Refusal) or interaction.is_on_direct_message):  # That message is updated to say so.
        await context.send_ephemeral(interaction, (await context.words(interaction)).say("away-cancelled"))
    await refresh_list(context, interaction)
    return None


async def on_back(context: HandlerContext, interaction: Interaction) -> Answer:
    """End an absence. The value is its cover's ID or, if it has none, the IDs of its committee, report and meetings."""
    if "," in interaction.value:
        body, report, *meetings = interaction.value.split(",")
        command = EndUncoveredAbsence(act=interaction.act, body=body, report=report, meetings=tuple(meetings))
        result: object = await context.run(end_uncovered_absence, command)
    else:
        result = await context.run(come_back, ComeBack(act=interaction.act, mandate=interaction.value))
    if not isinstance(result, Refusal | ReturnAsked):  # Both of these are answered in a direct message.
        was_ahead = isinstance(result, AbsenceCancelled) or (isinstance(result, MandateEnded) and result.was_ahead)
        key = "absence-cancelled" if was_ahead else "away-back-done"
        await context.send_ephemeral(interaction, (await context.words(interaction)).say(key))
    await refresh_list(context, interaction)
    return None


async def on_start_cover(context: HandlerContext, interaction: Interaction) -> Answer:
    body, subject, deputy = interaction.value.split()
    await context.run(start_held_cover, StartHeldCover(act=interaction.act, body=body, subject=subject, person=deputy))
    return None


async def open_naming(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open "Name your deputy". A typed vote or period is an absence, so that opens "I'm away" instead."""
    typed = await read_typed(context, interaction, DEPUTY)
    query = AwayQuery(
        act=interaction.act, channel=interaction.channel, body=interaction.value, key=typed.key, target=PERIOD
    )
    away = await context.read(read_away_options, query)
    if not (typed.vote or (away and away.seats)) and await explain_adding_deputy(context, interaction, typed):
        return None
    if typed.vote or typed.is_period:
        return await open_for_deputy(context, interaction)
    await context.open_modal(interaction, await _render_naming(context, interaction, query, {"person": typed.person}))
    return None


async def _render_naming(
    context: HandlerContext, interaction: Interaction, query: AwayQuery, entered: dict[str, str]
) -> Block:
    away, words = await context.read(read_away_options, query), await context.words(interaction)
    if away is None:
        return pages.page(words, "refusal", [words.say("acting-nobody")])
    if interaction.text and entered.get("person"):
        entered = {**entered, "votes": next((vote.id for vote in away.absences if vote.kind == VOTE), "")}
    return render_naming_form(away, words, entered)


async def _render_naming_again(context: HandlerContext, interaction: Interaction) -> Block:
    query = AwayQuery(act=interaction.act, body=interaction.entered("committee"), target=PERIOD)
    return await _render_naming(context, interaction, query, interaction.all_entered)


async def redraw_naming(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.update_modal(interaction, await _render_naming_again(context, interaction))
    return None


async def submit_naming(context: HandlerContext, interaction: Interaction) -> Answer:
    if interaction.entered("committee") not in ("", interaction.value):
        return {"response_action": "update", "view": await _render_naming_again(context, interaction)}
    command = NameDeputy(
        act=interaction.act,
        body=interaction.value,
        person=interaction.entered("person"),
        seat=interaction.entered("seat"),
        authority=AUTHORITY.get(interaction.entered("authority")),
        votes=tuple(filter(None, interaction.entered("votes").split(","))),
        takes_over=TAKES_OVER.get(interaction.entered("takes_over")),
    )
    try:
        result = await run_for_person(context, interaction, name_deputy, command)
    except LaterStepRefusedError as error:
        result = error.result
    if not isinstance(result, AbsenceRecorded):
        return await respond_to_form(context, interaction, _place_on_fields(result, interaction), "")
    return await _confirm(context, interaction, result)


open_for_deputy = _make_opener(PERIOD, DEPUTY)
open_for_proxy = _make_opener(PERIOD, PROXY)
open_for_vote_deputy = _make_opener(VOTE, DEPUTY, names_target=True)
open_for_vote_views = _make_opener(VOTE, VIEWS_ONLY, names_target=True)


async def open_deputy_proposal(context: HandlerContext, interaction: Interaction) -> Answer:
    brief = await context.read(read_proposing_form, ProposeDeputy(act=interaction.act, body=interaction.value))
    words = await context.words(interaction)
    if isinstance(brief, Finding):
        await context.open_modal(interaction, pages.page(words, "refusal", [words.reason(brief, None)]))
    else:
        await context.open_modal(interaction, render_deputy_proposal(brief, words))
    return None


async def submit_deputy_proposal(context: HandlerContext, interaction: Interaction) -> Answer:
    result = await context.run(
        propose_deputy, ProposeDeputy(act=interaction.act, body=interaction.value, person=interaction.entered("person"))
    )
    return await respond_to_form(context, interaction, result, "deputy-proposal-sent")


async def answer_deputy_proposal(context: HandlerContext, interaction: Interaction) -> Answer:
    body, _, request = interaction.value.partition(" ")
    command = AnswerProposedDeputy(
        act=interaction.act, body=body, proposal=request, agrees=interaction.name == "deputy.agree"
    )
    await context.run(answer_proposed_deputy, command)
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
