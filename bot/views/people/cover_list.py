"""The list of a committee's deputies, with the reader's own arrangements."""

from bot.services.alternates.cover_list import ActingBrief, MandateLine, VoteCoverLine
from bot.text import Words, body_words, own, person, strong, title_of
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    button,
    context,
    header,
    message,
    row_button,
    section,
    select_menu,
)
from bot.views.components.cover import (
    back_button,
    describe_planned_absence,
    describe_scope,
    end_button,
    end_label,
    identify_absence,
    remove_button,
    withdraw_button,
)
from bot.views.people.mandates import name_both_ways

BUTTONS = "cover-list."
"""The block ID of the buttons starts with this, and ends with the committee's ID."""
MAX_MANDATES = 12
MAX_OTHERS = 20
MAX_COMMITTEES = 100


def acting(brief: ActingBrief, words: Words) -> Message:
    """List the reader's own deputies and proxies, each with its button, and then the other members' deputies."""
    title = words.say("acting-title", **body_words(brief.terms))
    committee = words.called(own(brief.body.name, 100))
    blocks, lines = [header(title), context(committee)], [title, committee]
    mine = [*(("given", line) for line in brief.given), *(("held", line) for line in brief.held)][:MAX_MANDATES]
    for side, line in mine:
        lead, *details = _describe_own(brief, line, side, words)
        end = _render_end_button(brief, line, side, words)
        blocks.append(section(strong(lead), *details, _describe_instruction(line, words), accessory=end))
        if line.returning:
            rejoin = button("return.ask", words.say("button-return-ask"), line.mandate.id)
            blocks.append(section(words.say("return-asked-between"), accessory=rejoin))
        lines += [lead, *details]
    for absence in brief.planned_absences[:MAX_MANDATES]:
        (lead, *details), cancel = describe_planned_absence(absence, brief.terms.time_zone, words)
        blocks.append(section(strong(lead), *details, accessory=cancel))
    blocks += [_render_vote_cover(brief, cover, words) for cover in brief.for_votes[:MAX_MANDATES]]
    blocks += [_render_held_vote(brief, cover, words) for cover in brief.held_for_votes[:MAX_MANDATES]]
    own_ids = {line.mandate.id for _, line in mine}
    others = [_describe_other(brief, line, words) for line in brief.named if line.mandate.id not in own_ids]
    if not (mine or others or brief.for_votes or brief.held_for_votes):
        others = [words.say("acting-none", **body_words(brief.terms))]
    blocks += [section(*others[start : start + MAX_OTHERS]) for start in range(0, len(others), MAX_OTHERS)]
    blocks += _render_buttons(brief, words)
    return message([*lines, *others], blocks, rest=words.say("cut-list"))


def _render_buttons(brief: ActingBrief, words: Words) -> list[Block]:
    offered = (
        ("away.open", "button-away", brief.seats),
        ("deputy.name", "naming-title", brief.seats and brief.terms.alternates),
        ("absence.record", "button-record-absence", brief.can_record),
        ("deputy.propose", "button-propose-deputy", brief.can_propose_deputy),
        ("cover.end", "button-officer-end", brief.endable),
    )
    own_words = body_words(brief.terms)
    row = [button(action, words.say(key, **own_words), brief.body.id) for action, key, applies in offered if applies]
    absences = [line.mandate.id for line in brief.given if line.own and line.is_away_now]
    absences += [identify_absence(away.body, away.id, away.meetings) for away in brief.absences]
    row = [*(back_button(absence, words) for absence in absences[:1]), *row]
    if others := [button("acting.show", words.called(own(name, 60)), ident) for ident, name in brief.committees]:
        row.append(select_menu(words.say("acting-other-committee"), *others[:MAX_COMMITTEES]))
    return [actions(f"{BUTTONS}{brief.body.id}", *row)] if row else []


def _render_vote_cover(brief: ActingBrief, cover: VoteCoverLine, words: Words) -> Block:
    who = name_both_ways(cover.person, brief.names.get(cover.person, ""))[0]
    lead = words.say(f"acting-given-{cover.kind}", who=who, **body_words(brief.terms))
    key, kind = ("button-proxy-revoke", "proxy") if cover.kind == "proxy" else ("button-mandate-end", "nomination")
    cancel = row_button("away.cancel", key, f"{kind}:{cover.id}", cover.ref, words)
    state = words.say("acting-state-offered") if cover.state == "offered" else ""
    return section(strong(lead), words.say("away-vote", title=cover.ref), state, accessory=cancel)


def _render_held_vote(brief: ActingBrief, cover: VoteCoverLine, words: Words) -> Block:
    who = name_both_ways(cover.member, brief.names.get(cover.member, ""))[0]
    lead = words.say(f"acting-held-{cover.kind}", who=who, **body_words(brief.terms))
    end = row_button("away.cancel", "button-mandate-end", f"nomination:{cover.id}", cover.ref, words)
    can_end = cover.kind == "alternate" and not cover.is_cast
    return section(strong(lead), words.say("away-vote", title=cover.ref), accessory=end if can_end else None)


def _describe_own(brief: ActingBrief, line: MandateLine, side: str, words: Words) -> list[str]:
    mandate = line.mandate
    counterpart = mandate.person if side == "given" else mandate.given_by
    who = name_both_ways(counterpart, brief.names.get(counterpart, ""))[0]
    lines = [words.say(f"acting-{side}-{mandate.kind}", who=who, **body_words(brief.terms))]
    lines.append(_describe_span(brief, line, words, is_own=side == "given"))
    return [*lines, words.say("acting-state-offered")] if mandate.state == "offered" else lines


def _describe_instruction(line: MandateLine, words: Words) -> str:
    """Describe a proxy's instruction, but only to the member who gave it."""
    instruction = line.mandate.instruction
    if not line.own or instruction is None:
        return ""
    return words.say("acting-instructed", choice=words.say(f"choice-{instruction}"))


def _describe_other(brief: ActingBrief, line: MandateLine, words: Words) -> str:
    mandate = line.mandate
    holder = dict(brief.sitting).get(mandate.seat)
    return words.say(
        "acting-line",
        who=person(mandate.person),
        member=person(holder) if holder else title_of(brief.terms, mandate.seat),
        span=_describe_span(brief, line, words),
        **body_words(brief.terms),
    )


def _describe_span(brief: ActingBrief, line: MandateLine, words: Words, *, is_own: bool = False) -> str:
    mandate = line.mandate
    member = dict(brief.sitting).get(mandate.seat) or mandate.given_by
    _, first = name_both_ways(member, brief.names.get(member, ""))
    covers = describe_scope(mandate, line.held_at, brief.terms.time_zone, words, first, is_own=is_own)
    return words.say("acting-no-vote", span=covers) if mandate.authority is False else covers


def _render_end_button(brief: ActingBrief, line: MandateLine, side: str, words: Words) -> Block:
    mandate = line.mandate
    if mandate.only_when_away:
        return remove_button(mandate.id, words)
    name, member = (brief.names.get(who, "") for who in (mandate.person, mandate.given_by))
    if line.own and line.has_votes and mandate.state == "accepted":
        return withdraw_button(mandate.id, words)
    if (mandate.kind, side) == ("proxy", "given"):
        label = words.say("button-proxy-revoke")
        about = words.say("button-about", label=label, ref=own(name, 40))
        return end_button(mandate.id, about, words, label, words.say("button-keep-proxy"))
    return end_button(mandate.id, end_label(mandate.kind, side, name, member, words), words)
