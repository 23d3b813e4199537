"""Handlers for declaring an interest from any entry point, for rulings on it and for requests to abstain."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.handlers.core.answers import confirm_about, render_refusal_page, respond_to_form
from bot.handlers.core.context import Answer, HandlerContext, get_meeting_below
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import RUN, refresh_current_modal, respond_to_meeting_form, show_result_page
from bot.rules.facts.findings import Finding, Refusal, Waiting
from bot.rules.facts.record import Ruling
from bot.rules.terms.interests import NOTHING
from bot.services.briefs.meeting import meeting_of_item
from bot.services.briefs.register import BriefQuery, brief
from bot.services.checks.fields import REASON_LIMIT, FieldErrors
from bot.services.conflicts.declaring_and_ruling import (
    AnswerWithdrawal,
    AskedToAbstain,
    AskToAbstain,
    ChangeRuling,
    ConflictDeclared,
    DeclareConflict,
    DeclareOnItem,
    ExtendRuling,
    InterestWithdrawal,
    ItemConflictDeclared,
    RuleOnConflict,
    RuleOnItem,
    RulingQuery,
    WithdrawInterest,
    answer_withdrawal,
    ask_to_abstain,
    change_ruling,
    declare_conflict,
    declare_on_item,
    extend_ruling,
    find_ruling_to_change,
    rule_on_conflict,
    rule_on_item,
    withdraw_interest,
)
from bot.services.conflicts.subjects import (
    DeclarationQuery,
    SubjectQuery,
    check_vote,
    find_name,
    find_title,
    is_confidential,
    read_declaration_options,
)
from bot.services.interests.declarations import (
    ChangeInterest,
    DeclareInterest,
    InterestDeclared,
    OpenVote,
    OpenVotesQuery,
    change_interest,
    declare_interest,
    list_open_votes,
)
from bot.services.interests.form import read_interest
from bot.services.participants.meeting_facts import ItemQuery
from bot.text import Words, own, person, stress
from bot.views.components import fields, pages
from bot.views.components.blocks import Block, note, section, top_text
from bot.views.decisions.interests import AGREE, FIELD, NO_VOTE, DeclaredIn, render_confirmation, render_problems
from bot.views.people import interests
from bot.views.people.interests import MEETING, REGISTER, VOTE, render_form
from bot.views.votes import rulings
from storage.facts import Act, InError

Entry = DeclareInterest | ChangeInterest

_RULINGS = {f"{subject}.rule.{ruling.value}": ruling for subject in ("conflict", "item") for ruling in Ruling}


async def open_form(
    context: HandlerContext, interaction: Interaction, query: DeclarationQuery, entered: Mapping[str, str]
) -> None:
    await context.open_modal(interaction, await render_declaration(context, interaction, query, entered))


async def open_for_vote(
    context: HandlerContext, interaction: Interaction, entered: Mapping[str, str] | None = None
) -> Answer:
    """Open the form for the vote whose ID or reference is `interaction.value`, or say why that is not possible."""
    query = BriefQuery(
        act=interaction.act,
        decision=interaction.value,
        channel=interaction.channel,
        reader=interaction.act.person,
        outlook=False,
    )
    about = await context.read(brief, query)
    if about is None:
        await context.open_modal(interaction, pages.not_found(await context.words(interaction)))
    elif (
        finding := await context.read(check_vote, SubjectQuery(act=interaction.act, id=about.decision.id))
    ) is not None:
        await context.open_modal(interaction, await _render_vote_refusal(context, interaction, finding))
    else:
        values = {**(entered or {}), "about": f"{VOTE}:{about.decision.id}"}
        await open_form(context, interaction, DeclarationQuery(act=interaction.act, vote=about.decision.id), values)
    return None


async def _render_vote_refusal(context: HandlerContext, interaction: Interaction, finding: Finding) -> Block:
    """Someone who is too late for a vote can still declare an interest in its ratification."""
    page = await render_refusal_page(context, interaction, finding)
    vote = await context.read(
        brief, BriefQuery(act=interaction.act, decision=interaction.value, channel=interaction.channel, outlook=False)
    )
    can_declare = finding.code == "decision-closed" and vote is not None and Waiting.RATIFICATION in vote.status.steps
    advice = [section((await context.words(interaction)).say("declare-on-ratification"))] if can_declare else []
    return {**page, "blocks": [*page["blocks"], *advice]}


async def redraw(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.update_modal(interaction, await _render_as_entered(context, interaction))
    return None


async def submit(context: HandlerContext, interaction: Interaction) -> Answer:
    scope, _, subject = interaction.entered("about").partition(":")
    body = interaction.entered("body") or interaction.value
    if body != interaction.value or not scope or (scope == MEETING) != ("item" in interaction.all_entered):
        # The form was submitted before it could be redrawn for the latest choice.
        return {"response_action": "update", "view": await _render_as_entered(context, interaction)}
    entry = DeclareInterest(act=interaction.act, body=body, **read_register_fields(interaction))
    return await record(
        context,
        interaction,
        votes=[subject] if scope == VOTE else [],
        item=interaction.entered("item"),
        entry=entry if scope == REGISTER or interaction.entered(REGISTER) else None,
    )


def read_register_fields(interaction: Interaction) -> dict[str, str]:
    return {
        name: interaction.entered(name)
        for name in ("kind", "nature", "organisation", "starts_on", "ends_on", "changed_on")
    }


def list_chosen_votes(interaction: Interaction) -> list[str]:
    """Return the IDs of the votes chosen in a form that asks which open votes an interest concerns."""
    return [vote for vote in interaction.entered(FIELD).split(",") if vote not in {"", NO_VOTE}]


async def record(
    context: HandlerContext,
    interaction: Interaction,
    *,
    votes: Sequence[str] = (),
    item: str = "",
    entry: Entry | None = None,
) -> Answer:
    """Declare the form's interest on an agenda item and on votes, store `entry` in the register, and say so.

    A new interest in confidential business is kept out of the register, which more people can read.
    """
    words = await context.words(interaction)
    subjects = [*([item] if item else []), *votes]
    if interaction.entered("kind") == NOTHING and subjects:
        return {"response_action": "errors", "errors": {"kind": words.say("open-votes-need-interest")}}
    if entry and isinstance(errors := read_interest(entry, nothing=isinstance(entry, DeclareInterest)), FieldErrors):
        return await respond_to_form(context, interaction, errors, "")
    lines: list[str] = []
    results: list[object] = []
    is_sole = len(subjects) == 1 and entry is None
    for subject in subjects:
        # Each declaration is deduplicated separately.
        act = interaction.act if is_sole else replace(interaction.act, request=f"{interaction.act.request}:{subject}")
        result = await _declare(context, interaction, act, subject, is_item=subject == item)
        if is_sole and isinstance(result, Refusal) and result.finding.code == "decision-closed":
            page = await _render_vote_refusal(context, replace(interaction, value=subject), result.finding)
            return {"response_action": "update", "view": page}
        if isinstance(result, FieldErrors) or (is_sole and isinstance(result, Refusal)):
            return await respond_to_form(
                context, interaction if subject == item else replace(interaction, value=subject), result, ""
            )
        results.append(result)
        lines.append(await _describe_declaration(context, interaction, result, words))
    secrets = [
        subject
        for subject in subjects
        if await context.read(is_confidential, SubjectQuery(act=interaction.act, id=subject))
    ]
    if secrets and isinstance(entry, DeclareInterest):
        lines.append(words.say("open-vote-confidential"))
    elif entry is not None:
        stored = await (
            context.run(declare_interest, entry)
            if isinstance(entry, DeclareInterest)
            else context.run(change_interest, entry)
        )
        if not subjects and not isinstance(stored, InterestDeclared):
            return await respond_to_form(context, interaction, stored, "")
        results.append(stored)
        lines += _describe_entry(stored, entry, words)
    if any(isinstance(result, Refusal) for result in results):
        return {"response_action": "update", "view": render_problems(lines, words)}
    return await confirm(
        context, interaction, lines, offer_votes=interaction.entered("kind") != NOTHING, results=results
    )


async def confirm(
    context: HandlerContext,
    interaction: Interaction,
    lines: list[str],
    *,
    offer_votes: bool = True,
    results: Sequence[object] = (),
) -> Answer:
    """Close the form and show its outcome, with the open votes that still have no declaration from this person."""
    votes = await read_open_votes(context, interaction) if offer_votes else ()
    uncovered, declared = [vote for vote in votes if not vote.declared], []
    quoted = [vote.decision.id for vote in uncovered if vote.decision.confidential is None]
    for result in results:
        if isinstance(result, ConflictDeclared | ItemConflictDeclared):
            is_vote = isinstance(result, ConflictDeclared)
            query = SubjectQuery(
                act=interaction.act, id=result.decision if isinstance(result, ConflictDeclared) else result.item
            )
            title = await context.read(find_title, query)
            declared.append(DeclaredIn(result.conflict, title, is_vote=is_vote))
            quoted.append(query.id)
    lines = list(dict.fromkeys(lines))
    receipt = render_confirmation(lines, uncovered, await context.words(interaction), declared)
    return await confirm_about(context, interaction, receipt, quoted, top_text(lines))


async def read_open_votes(context: HandlerContext, interaction: Interaction) -> tuple[OpenVote, ...]:
    return await context.read(list_open_votes, OpenVotesQuery(act=interaction.act))


async def render_declaration(
    context: HandlerContext, interaction: Interaction, query: DeclarationQuery, entered: Mapping[str, str]
) -> Block:
    options, words = await context.read(read_declaration_options, query), await context.words(interaction)
    return interests.nobody(words) if options is None else render_form(options, words, entered)


async def _render_as_entered(context: HandlerContext, interaction: Interaction) -> Block:
    body, entered = interaction.entered("body") or interaction.value, interaction.all_entered
    if body != interaction.value:
        entered["about"] = ""
    scope, _, subject = entered.get("about", "").partition(":")
    query = DeclarationQuery(act=interaction.act, body=body, vote=subject if scope == VOTE else "")
    return await render_declaration(context, interaction, query, entered)


async def _declare(
    context: HandlerContext, interaction: Interaction, act: Act, subject: str, *, is_item: bool
) -> ConflictDeclared | ItemConflictDeclared | Refusal | FieldErrors:
    kind, votes = interaction.entered("kind"), fields.VOTES.get(interaction.entered("votes"), False)
    nature, organisation = interaction.entered("nature").strip(), interaction.entered("organisation").strip()
    if organisation not in nature and len(with_organisation := f"{nature} ({organisation})") <= REASON_LIMIT:
        nature = with_organisation
    if is_item:
        return await context.run(
            declare_on_item, DeclareOnItem(act=act, item=subject, kind=kind, nature=nature, votes=votes)
        )
    return await context.run(
        declare_conflict, DeclareConflict(act=act, decision=subject, kind=kind, nature=nature, votes=votes)
    )


async def _describe_declaration(
    context: HandlerContext,
    interaction: Interaction,
    result: ConflictDeclared | ItemConflictDeclared | Refusal,
    words: Words,
) -> str:
    if isinstance(result, Refusal):
        return words.say("open-vote-not-declared", reason=words.why(result.finding, None, marked=True))
    if result.ruling is not None:
        outcome = words.say(f"own-ruling-done-{result.ruling.value}")
    elif result.asked is None:
        outcome = words.say("interest-done.no-one")
    else:
        who = own(await context.read(find_name, SubjectQuery(act=interaction.act, id=result.asked))) or person(
            result.asked
        )
        key = "interest-done.vote" if isinstance(result, ConflictDeclared) else "interest-done.item"
        outcome = words.say("directors-will.asked" if result.is_for_directors else key, who=who)
    return f"{stress(words.say('interest-done'))} {outcome}"


def _describe_entry(result: InterestDeclared | Refusal | FieldErrors, entry: Entry, words: Words) -> list[str]:
    if not isinstance(result, InterestDeclared):
        return [
            words.say("interest-not-registered"),
            words.why(result.finding, None) if isinstance(result, Refusal) else "",
        ]
    is_change = isinstance(entry, ChangeInterest)
    done = "changed" if is_change else "nothing" if entry.kind == NOTHING else "declared"
    lines = [stress(words.say(f"interest-{done}-done"))]
    if result.late is not None:
        lines.append(words.say("interest-change-late-done" if is_change else "interest-late-done", days=result.late))
    return lines


async def rule(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record a ruling on an interest. Changing an earlier ruling may need a reason first."""
    ruling = _RULINGS[interaction.name]
    if await _ask_for_reason(context, interaction, ruling):
        return None
    on_run_meeting = interaction.view.get("callback_id") == RUN
    act = interaction.act_on_page if on_run_meeting else interaction.act
    result = await (
        context.run(rule_on_item, RuleOnItem(act=act, conflict=interaction.value, ruling=ruling))
        if interaction.name.startswith("item.")
        else context.run(rule_on_conflict, RuleOnConflict(act=act, conflict=interaction.value, ruling=ruling))
    )
    if on_run_meeting:
        await refresh_current_modal(context, interaction, result, "run-ruling-done")
    return None


async def _ask_for_reason(context: HandlerContext, interaction: Interaction, ruling: Ruling) -> bool:
    """Open the form if this button would change a ruling from an earlier occasion, and return whether it opened."""
    current = await context.read(find_ruling_to_change, RulingQuery(act=interaction.act, conflict=interaction.value))
    if current is None or not current.needs_reason or current.ruling is ruling:
        return False
    await context.open_modal(interaction, rulings.render_change_form(current, await context.words(interaction)))
    return True


async def open_ruling_form(context: HandlerContext, interaction: Interaction) -> Answer:
    current = await context.read(find_ruling_to_change, RulingQuery(act=interaction.act, conflict=interaction.value))
    is_for_part = interaction.name == "ruling.change-part"
    await context.open_modal(
        interaction, rulings.render_change_form(current, await context.words(interaction), is_for_part=is_for_part)
    )
    return None


async def submit_ruling_form(context: HandlerContext, interaction: Interaction) -> Answer:
    ruling = _RULINGS.get(f"conflict.rule.{interaction.entered('ruling')}")
    if ruling is None:
        return {
            "response_action": "errors",
            "errors": {"ruling": (await context.words(interaction)).say("change-ruling-choose")},
        }
    conflict = interaction.entered("part") or interaction.value
    command = ChangeRuling(act=interaction.act, conflict=conflict, ruling=ruling, reason=interaction.entered("reason"))
    result = await context.run(change_ruling, command)
    if meeting := get_meeting_below(interaction):
        return await respond_to_meeting_form(context, interaction, result, "change-ruling-done", meeting)
    return await respond_to_form(context, interaction, result, "change-ruling-done")


async def extend(context: HandlerContext, interaction: Interaction) -> Answer:
    """Make the lines down to the chosen one parts of the item whose ruling is requested."""
    conflict, _, last = interaction.value.partition(" ")
    await context.run(extend_ruling, ExtendRuling(act=interaction.act, conflict=conflict, last=last))
    return None


async def ask_for_item(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open "Declare an interest" for an agenda item of the button's meeting, or of the next one."""
    query = DeclarationQuery(act=interaction.act, meeting=interaction.value, channel=interaction.channel)
    await open_form(
        context, interaction, query, {"about": f"{MEETING}:{interaction.value}" if interaction.value else MEETING}
    )
    return None


async def ask_to_withdraw(context: HandlerContext, interaction: Interaction) -> Answer:
    """Ask to withdraw an interest that was declared in error, and say who must agree."""
    is_on_page = interaction.view.get("type") == "modal"
    act = interaction.act_on_page if is_on_page else interaction.act
    result = await context.run(withdraw_interest, WithdrawInterest(act=act, conflict=interaction.value))
    if isinstance(result, InterestWithdrawal):
        words = await context.words(interaction)
        if result.asked is not None:
            who = own(await context.read(find_name, SubjectQuery(act=interaction.act, id=result.asked))) or person(
                result.asked
            )
            outcome = words.say("in-error-sent", who=who)
        else:
            outcome = words.say("in-error-agreed" if result.state is InError.AGREED else "interest-done.no-one")
        reply = note([outcome])
        if not (is_on_page and await context.update_modal(interaction, pages.receipt(outcome, words))):
            await context.send_ephemeral(interaction, reply.text, reply.blocks)
    else:
        await show_result_page(context, interaction, result, "")
    return None


async def answer_request_to_withdraw(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.run(
        answer_withdrawal,
        AnswerWithdrawal(act=interaction.act, conflict=interaction.value, agree=interaction.name == AGREE),
    )
    return None


async def ask_abstain(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form in which the Chair asks a member to abstain on a decision or on the current agenda item."""
    words = await context.words(interaction)
    located = await context.read(meeting_of_item, ItemQuery(act=interaction.act, about=interaction.value))
    if located is not None:
        seats = (seat.id for seat in located[0].terms.seats if seat.votes and seat.id not in located[1].recused)
        title = located[1].about.title if located[1].about else located[1].item.title
        await context.open_modal(
            interaction,
            rulings.asking(interaction.value, title, seats, located[0].terms, words.naming(located[0].held)),
        )
        return None
    query = BriefQuery(
        act=interaction.act, decision=interaction.value, reader=interaction.act.person, outlook=False, names=True
    )
    about = await context.read(brief, query)
    if about is None:
        await context.open_modal(interaction, pages.not_found(words))
        return None
    voting = (member.seat for member in about.seats if not member.recused and member.seat in about.terms.voters)
    await context.open_modal(
        interaction,
        rulings.asking(interaction.value, about.decision.title, voting, about.terms, words.naming(about.held)),
    )
    return None


async def abstain(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record the Chair's request that a member abstains."""
    command = AskToAbstain(
        act=interaction.act,
        about=interaction.value,
        seat=interaction.entered("seat"),
        reason=interaction.entered("reason"),
    )
    result = await context.run(ask_to_abstain, command)
    located = await context.read(meeting_of_item, ItemQuery(act=interaction.act, about=interaction.value))
    who = person(result.person) if isinstance(result, AskedToAbstain) else ""
    if located is not None:
        return await respond_to_meeting_form(
            context, interaction, result, "abstain-done", located[0].meeting.id, who=who
        )
    return await respond_to_form(context, interaction, result, "abstain-done", who=who)


ACTIONS = {
    "conflict.declare": open_for_vote,
    "interest.body": redraw,
    "interest.about": redraw,
    "interest.register": redraw,
    "abstain.ask": ask_abstain,
    "conflict.rule.take-part": rule,
    "conflict.rule.speak": rule,
    "conflict.rule.withdraw": rule,
    "conflict.rule.send-alternate": rule,
    "item.rule.take-part": rule,
    "item.rule.speak": rule,
    "item.rule.withdraw": rule,
    "item.rule.send-alternate": rule,
    "item.conflict": ask_for_item,
    "conflict.in-error": ask_to_withdraw,
    "conflict.in-error.agree": answer_request_to_withdraw,
    "conflict.in-error.refuse": answer_request_to_withdraw,
    "ruling.change": open_ruling_form,
    "ruling.change-part": open_ruling_form,
    "ruling.extend": extend,
}
VIEWS = {"interest.submit": submit, "abstain.ask": abstain, "ruling.change": submit_ruling_form}
