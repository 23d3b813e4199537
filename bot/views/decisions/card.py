"""The vote card in the channel, the comments on a vote, and the blocks that every screen about one vote shares.

The card is the same for everyone, and shows no vote before the rules allow it.
"""

from collections.abc import Sequence

from bot.rules.decision.quorum_questions import find_votes_needed
from bot.rules.forecast.progress import Outlook
from bot.rules.parsing.text import repeats_title
from bot.services.briefs.decision import CommentBrief, DecisionBrief
from bot.services.participants.confidentiality import AWAY
from bot.services.votes.statements import WORDS_LIMIT
from bot.text import Words, body_words, holder_of, own, own_lines, strong
from bot.text.naming import name_group
from bot.views.components import form
from bot.views.components.blocks import Block, Message, context, header, message, note, paragraph, quote, rich, section
from bot.views.components.form import question
from bot.views.components.labels import add_capacity
from bot.views.components.message_parts import Data, renders, renders_expired, text_of
from bot.views.decisions import buttons
from bot.views.decisions.buttons import offer_papers
from bot.views.decisions.consensus import IN_THE_WAY, can_start_again, knows_block, steps_taken, to_answer
from bot.views.decisions.funding import paid_from
from bot.views.decisions.interests import many_recused
from bot.views.decisions.layout import MAX_NAME, Quote, by_names, compose_about, join_facts, some
from bot.views.decisions.majorities import describe_need, must
from bot.views.decisions.own_vote import by_proxy, warn_of_uncounted
from bot.views.decisions.status import get_headline, is_veto
from bot.views.decisions.tallies import ratified_how
from bot.views.decisions.turnout import (
    PLAIN,
    count_turnout,
    has_everyone_voted,
    list_outstanding,
    needs_in_person,
    so_far,
)
from bot.views.decisions.wording import (
    by_when,
    closing_time,
    describe_last_wait,
    in_place_of,
    kept,
    list_early_close,
    list_extensions,
    list_office_seats,
    running,
    secrecy,
    to_read,
    warn_of_replacing,
    withdrawn,
)
from storage.facts import InError

MAX_TITLE_LENGTH = 150
MAX_PROPOSAL_LENGTH = 600
MAX_NAME_LENGTH = 80

MAX_DOTS = 15
MAX_GROUPS = 3

FIELD, CONFIDENTIAL_FIELD = "words", "confidential-words"
"""The field's name tells the handler which readers the form promised."""
MAX_LISTED = 30
"""Details lists only the latest comments, because a modal has room for 100 blocks."""

CARD_BLOCK = "card"
"""The ID of a card's first block, which tells it from other messages about the same decision."""


def render_vote(brief: DecisionBrief, words: Words, *notes: str, live: bool = False) -> list[Block]:
    """Render an open vote in full: title, deadline, `notes`, proposal and two rows of buttons.

    The brief needs neither its outlook nor names. With `live`, Slack writes a near deadline as "today" or "tomorrow".
    """
    status = join_facts(by_when(brief, words, live=live), *list_status_facts(brief, words))
    return [
        section(
            strong(format_title(brief, words)),
            status,
            kept(brief, words),
            *notes,
            warn_of_replacing(brief, words),
            warn_of_uncounted(brief, words),
        ),
        *render_proposal(brief, words),
        *to_answer(brief, words),
    ]


def render_proposal(brief: DecisionBrief, words: Words, ending: str = "card-cut") -> list[Block]:
    """Quote the start of the proposal, with links to its papers. `ending` is the key that says where the rest is."""
    text = own_lines(words.called(brief.decision.text), MAX_PROPOSAL_LENGTH, words.say(ending))
    text = "" if repeats_title(text, format_title(brief, words)) else text
    papers = to_read(brief, words)
    blocks = [rich(quote(text) if text else None, paragraph(papers) if papers else None)] if text or papers else []
    return [*blocks, *offer_papers(brief, words)]


def render_title(brief: DecisionBrief, words: Words) -> list[Block]:
    """Render the title on its own line. A confidential title is never in the first block, which previews show."""
    warning = [section(kept(brief, words))] if brief.decision.confidential is not None else []
    return [*warning, section(strong(format_title(brief, words)))]


def render_notice(
    brief: DecisionBrief, words: Words, lines: Sequence[str], *blocks: Block, summary: Sequence[str] = ()
) -> Message:
    """Render a short message about a decision. The first line is the outcome.

    If the lines are private, give a `summary` for the notification to show instead.
    """
    outcome, *rest = lines
    shown = [*render_title(brief, words), section(strong(outcome), *rest), *blocks]
    return message([summarise(brief, words, *(summary or lines))], shown, footer=brief.decision.ref)


def summarise(brief: DecisionBrief, words: Words, lead: str, *facts: str) -> str:
    """Write a notification: the task or outcome, the title, then the other facts. It omits anything confidential."""
    if brief.decision.confidential is None:
        subject = ", ".join([format_title(brief, words), *list_cost(brief, words)])
    else:
        subject = brief.decision.ref
    sentences = [words.say("colon", label=lead.rstrip("."), said=subject), *facts]
    return " ".join(text if text.endswith((".", "?", "!", "…")) else f"{text}." for text in sentences if text)


def summarise_proposal(brief: DecisionBrief, words: Words) -> list[str]:
    """Return the proposal and its papers for a notification, or only a notice if they are confidential."""
    if brief.decision.confidential is not None:
        return [kept(brief, words)]
    uploaded = words.say("uploads-count", count=brief.upload_count) if brief.upload_count else ""
    text = own(brief.decision.text, MAX_PROPOSAL_LENGTH)
    return ["" if repeats_title(text, format_title(brief, words)) else text, to_read(brief, words), uploaded]


def format_title(brief: DecisionBrief, words: Words) -> str:
    return (
        words.say("card-confidential-title")
        if brief.withheld
        else words.called(own(brief.decision.title, MAX_TITLE_LENGTH))
    )


def list_status_facts(brief: DecisionBrief, words: Words) -> list[str]:
    """List what follows the deadline on the status line."""
    is_at_meeting = (
        brief.decision.closes_at is None and brief.decision.channel == "meeting" and not brief.is_being_recorded
    )
    return [*([words.say("card-members-present")] if is_at_meeting else []), *list_cost(brief, words)]


def list_cost(brief: DecisionBrief, words: Words) -> list[str]:
    words = words.in_currency(brief.terms.currency)
    return [words.money(brief.amount_pence)] if brief.amount_pence else []


def name_proposer(brief: DecisionBrief, words: Words) -> str:
    """Say who made the proposal, and whether they stated that it costs nothing. Empty if their name is not known.

    The person who enters a motion at a meeting has not proposed it.
    """
    is_motion = brief.decision.channel == "meeting"
    name = own(brief.names.get(brief.proposed_by if is_motion else brief.decision.opened_by, ""), MAX_NAME_LENGTH)
    if not name or brief.withheld:
        return ""
    if is_motion:
        return words.say("card-proposed", who=name)
    name = add_capacity(name, brief.opened_for, brief.terms, words)
    is_free = brief.amount_pence == 0 and not brief.terms.classes[brief.decision.judged_as].financial
    key = "card-proposed-free" if is_free else "card-proposed"
    if member := own(brief.names.get(brief.proposed_by, ""), MAX_NAME_LENGTH):
        return words.say(f"{key}.started", who=member, by=name)
    return words.say(key, who=name)


def name_cost_confirmer(brief: DecisionBrief, words: Words) -> str:
    """Say who confirmed a cost that the text puts in doubt. `name_proposer` covers a vote that has no cost."""
    who = own(brief.names.get(brief.decision.cost_confirmed_by or "", ""), MAX_NAME_LENGTH)
    is_reported = brief.decision.judged_as != brief.decision.decision_class
    if not who or brief.withheld or is_reported or (not brief.amount_pence and brief.decision.channel == "remote"):
        return ""
    return words.say("cost-confirmed" if brief.amount_pence else "cost-confirmed.none", who=who)


def render_dots(brief: DecisionBrief) -> str:
    """Return one dot per voter, filled for each who has voted. Large committees get none."""
    voted, total = count_turnout(brief)
    return "●" * voted + "○" * (total - voted) if total <= MAX_DOTS else ""


def list_quorum_risks(
    brief: DecisionBrief, words: Words, *, offices_only: bool = False, in_full: bool = False
) -> list[str]:
    """Say what the quorum lacks, but only if enough votes in favour would not supply it anyway.

    With `offices_only`, list every officer whom it lacks, and nothing else. With `in_full`, leave nothing out.
    """
    outlook = brief.outlook
    if outlook is None:
        return []
    votes = [] if offices_only else list_votes_needed(brief, words)
    if outlook.quorate is not False:
        return votes
    needed = None if in_full or brief.room is not None else outlook.needed
    in_person = 0 if needed is None else needed - len(by_proxy(brief))
    needs_everyone = in_person > 0 and in_person == outlook.base
    stage = "meeting" if brief.room is not None else "consensus" if brief.consenting else "vote"
    offices = [(office, _find_office_state(brief, office)) for office in outlook.missing_offices]
    risks = [
        _describe_missing_office(brief, office, state, stage, words)
        for office, state in offices
        if offices_only or state != "office" or not needs_everyone
    ]
    if offices_only:
        return risks
    if outlook.missing_heads > len(offices) and in_person < (outlook.quorum or 0):
        risks.append(words.say("card-quorum-count", count=outlook.missing_heads, stage=stage))
    if not risks and not needs_everyone and _lacks_a_group(outlook):
        risks.append(_describe_missing_groups(outlook, brief, words))
    return [*risks, *votes]


def list_votes_needed(brief: DecisionBrief, words: Words) -> list[str]:
    """Say how many must vote for or against, if the quorum counts only them and they are not known to be enough."""
    outlook = brief.outlook
    finding = None if outlook is None or brief.needs_no_vote else find_votes_needed(outlook.findings)
    if outlook is None or finding is None or (outlook.quorate and brief.room is None):
        return []
    needed, present = (int(str(finding.facts[name])) for name in ("needed", "present"))
    if finding.facts["counted"] != "cast":
        return [words.say("card-quorum-votes", count=needed)]
    return [words.say("card-quorum-votes-short", count=needed - present)] if present < needed else []


def _describe_missing_office(brief: DecisionBrief, office: str, state: str, stage: str, words: Words) -> str:
    who = name_office(brief, office, words, as_deputy=state == "office")
    if state == "stand-in" and brief.stand_in is not None:
        who = by_names(brief, [brief.stand_in.person], words)
    return words.say(f"card-quorum-{state}", who=who, stage=stage, **body_words(brief.terms))


def _describe_missing_groups(outlook: Outlook, brief: DecisionBrief, words: Words) -> str:
    """Name the groups that the quorum lacks. Details has them if they are many, or are alternatives."""
    gaps = [gap for gap in outlook.missing if gap.what not in PLAIN]
    names = dict.fromkeys(name for gap in gaps for name in gap.names)
    if len(names) > MAX_GROUPS or any(gap.instead or not gap.names for gap in gaps):
        return words.say("card-quorum-other")
    groups = (
        name_group(
            {"group": (), "group_classes": gap.names} if gap.what == "class" else {"group": gap.names},
            brief.terms,
            words,
        )
        for gap in gaps
    )
    return words.say("card-quorum-groups", groups="; ".join(dict.fromkeys(groups)))


def _lacks_a_group(outlook: Outlook) -> bool:
    return any(missing.what not in PLAIN for missing in outlook.missing)


def _find_office_state(brief: DecisionBrief, office: str) -> str:
    """Return "office" or "in-person" if the officer can take part, "deputy" if only a deputy can, or else why not."""
    seats = [seat for seat in brief.seats if seat.seat in list_office_seats(brief, office)]
    in_person = needs_in_person(brief, list_office_seats(brief, office))
    stand_in = brief.stand_in if office == "chair" else None
    if stand_in is not None and stand_in.person:
        return "stand-in"
    if not seats or not all(seat.recused for seat in seats):
        return "in-person" if in_person else "office"
    if not in_person and any(seat.awaits_alternate for seat in seats):
        return "deputy"
    return "barred" if stand_in is None else "no-stand-in"


def name_office(brief: DecisionBrief, office: str, words: Words, *, as_deputy: bool = True) -> str:
    """Name the chair by the committee's word for it, and any other officer by name. A deputy is named as one."""
    seats, own_words = list_office_seats(brief, office), body_words(brief.terms)
    deputised = {seat.seat for seat in brief.seats if as_deputy and seat.by_deputy}
    if office == "chair":
        is_deputy = bool(seats) and deputised.issuperset(seats)
        return words.say("actor-chairs-deputy" if is_deputy else "actor-chair", **own_words)
    names = {seat: holder_of(brief.terms, seat, words) for seat in seats}
    for seat in deputised.intersection(seats):
        names[seat] = words.say("quorum-short-office-sent", offices=names[seat], **own_words)
    return words.listing(names.values(), of_choices=True)


def offer_comment(brief: DecisionBrief, words: Words) -> list[Block]:
    """Return the Comment button, if the reader may speak on the vote."""
    reader = brief.reader
    if reader is None or brief.withheld or not running(brief) or not (reader.seats or reader.acting_for):
        return []
    is_excluded = reader.recused and any(
        (conflict.declaration.declared_by == reader.person.id and conflict.declaration.ruling in AWAY)
        or (
            conflict.declaration.seat in reader.acting_for
            and conflict.declaration.bars_seat
            and conflict.declaration.ruling == "withdraw"
        )
        for conflict in brief.conflicts
    )
    return [] if is_excluded else [buttons.about(brief, "comment.add", words.say("title-comment"), words)]


def render_form(brief: DecisionBrief, words: Words) -> Block:
    is_public = brief.decision.confidential is None
    field = question(FIELD if is_public else CONFIDENTIAL_FIELD, "comment-words", words)
    readers = words.say("comment-readers" if is_public else "comment-readers-confidential")
    blocks = [
        section(strong(format_title(brief, words)), readers),
        form.typed(field, lines=True, most=WORDS_LIMIT),
        context(brief.decision.ref),
    ]
    return form.sheet("comment.add", "comment", blocks, words, about=brief.decision.id)


@renders("comment")
def render_comment(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Render one comment for the card's thread, or for one reader. Return None if they may not read it."""
    comment = next((comment for comment in brief.comments if comment.id == text_of(data, "comment")), None)
    if comment is None:
        return None
    lead = words.say("comment-made", who=_name_author(comment, words))
    if comment.is_confidential:
        shown = compose_about(brief, words, lead, Quote(comment.words), words.say("comment-confidential"))
        return Message(words.say("colon", label=words.say("comment-new"), said=brief.decision.ref), shown.blocks)
    blocks = [section(strong(lead)), rich(quote(own_lines(comment.words, WORDS_LIMIT)))]
    preview = own(comment.words, WORDS_LIMIT) if brief.decision.confidential is None else ""
    return message([summarise(brief, words, lead, preview)], blocks, footer=brief.decision.ref)


@renders_expired("comment")
def render_hidden(brief: DecisionBrief, _data: Data, words: Words) -> Message:
    """Replace a comment that its reader may no longer read."""
    return note([words.say("comment-hidden")], context(brief.decision.ref))


def render_comments(brief: DecisionBrief, words: Words) -> list[Block]:
    """List the comments for Details and "How this was decided", oldest first."""
    if not brief.comments:
        return []
    latest = brief.comments[-MAX_LISTED:]
    shortened = words.say("comments-latest", count=len(latest)) if len(brief.comments) > len(latest) else ""
    blocks = [section(strong(words.say("comments-label")), shortened)]
    for comment in latest:
        mark = words.say("comment-confidential").rstrip(".") if comment.is_confidential else ""
        byline = join_facts(_name_author(comment, words), words.past(comment.at, brief.decision.zone), mark)
        blocks.append(rich(paragraph(byline), quote(own_lines(comment.words, WORDS_LIMIT))))
    return blocks


def count_comments(brief: DecisionBrief, words: Words) -> str:
    return words.say("comments-count", count=brief.comment_count) if brief.comment_count else ""


def _name_author(comment: CommentBrief, words: Words) -> str:
    name = own(comment.name, MAX_NAME) or words.say("somebody-new")
    return words.say("seat-recused", seat=name) if comment.is_recused else name


def card(brief: DecisionBrief, words: Words) -> Message:
    """Render the card as it stands now: open, closed or withdrawn."""
    if brief.decision.current_state == "withdrawn":
        return _render_ended(brief, words, withdrawn(brief, words), "")
    if brief.outcome is None:
        return _render_open(brief, words)
    closed = words.say(
        "event-closed",
        date=words.past(brief.dated_at or brief.decision.closed_at or brief.decision.opened_at, brief.decision.zone),
    )
    return _render_ended(brief, words, closed, get_headline(brief, brief.outcome, words).text)


def _render_open(brief: DecisionBrief, words: Words) -> Message:
    status = words.say("closing-soon") if brief.periods.is_closing else by_when(brief, words)
    is_complete = brief.periods.is_closing or (has_everyone_voted(brief) and not brief.consenting)
    early = [] if is_complete else list_early_close(brief, words)
    lines = [line for line in (*standing(brief, words), *_list_warnings(brief, words)) if line]
    shown = list(lines)
    if not brief.needs_no_vote and not brief.periods.discussed_until:
        shown[0] = f"{strong(lines[0])}  {render_dots(brief)}".rstrip()
    blocks = [
        *_render_heading(brief, words, join_facts(strong(status), *list_status_facts(brief, words)), *early),
        *render_proposal(brief, words),
        section(*shown),
        *to_answer(brief, words),
    ]
    facts = lines if brief.decision.confidential is None else lines[:1]
    text = summarise(brief, words, status, *summarise_proposal(brief, words), *facts)
    footer = join_facts(*_list_small_print(brief, words), *list_voting_rules(brief, words), brief.decision.ref)
    return message([text], blocks, footer=footer)


def _render_ended(brief: DecisionBrief, words: Words, status: str, result: str) -> Message:
    blocks = [
        *_render_heading(brief, words, join_facts(strong(status), result)),
        *render_proposal(brief, words, "cut-here-closed"),
        *(
            [buttons.explain(brief, words)]
            if result
            else buttons.offer_restart(brief, words, is_allowed=can_start_again(brief))
        ),
    ]
    text = summarise(brief, words, result or status, status if result else "", kept(brief, words))
    return message([text], blocks, footer=join_facts(*_list_small_print(brief, words), brief.decision.ref))


def _list_small_print(brief: DecisionBrief, words: Words) -> list[str]:
    return [count_comments(brief, words), name_proposer(brief, words), name_cost_confirmer(brief, words)]


def _render_heading(brief: DecisionBrief, words: Words, *status: str) -> list[Block]:
    """Render the card's header and status. A confidential title stays out of the header, which previews show."""
    title, is_open_to_all = format_title(brief, words), brief.decision.confidential is None
    heading = header(title if is_open_to_all else words.say("card-confidential-title"))
    below = "" if is_open_to_all or brief.withheld else strong(title)
    return [{**heading, "block_id": CARD_BLOCK}, section(below, *status, kept(brief, words))]


def standing(brief: DecisionBrief, words: Words) -> list[str]:
    """List the turnout, then what the proposal needs to carry and what its quorum lacks."""
    if brief.needs_no_vote:
        return [must(brief, words)]
    if brief.periods.discussed_until:
        return [words.say("details-closes", moment=closing_time(brief, words))]
    if brief.withheld:
        return [so_far(brief, words)]
    if brief.consenting:
        needs = _describe_consensus(brief, words)
    elif brief.periods.is_closing:
        needs = [describe_last_wait(brief, words)]
    elif has_everyone_voted(brief) and brief.decision.closes_at is not None:
        needs = [words.say("card-can-change" if brief.terms.ballots.may_change else "card-result-at-close")]
    else:
        needs = [describe_need(brief, words)]
    return [so_far(brief, words), *needs, *list_outstanding(brief, words), *list_quorum_risks(brief, words)]


def _describe_consensus(brief: DecisionBrief, words: Words) -> list[str]:
    kinds = [statement.kind for statement in brief.statements]
    counts = {kind: sum(raised == kind for raised in kinds) for kind in IN_THE_WAY}
    rule = words.say("card-unless-blocked" if knows_block(brief) else "card-unless-agreed")
    return [rule, *(words.say(f"card-raised-{kind}", count=count) for kind, count in counts.items() if count)]


def _list_warnings(brief: DecisionBrief, words: Words) -> list[str]:
    """List what else members must know before they vote."""
    if brief.withheld:
        return []
    lines = [*_list_interests(brief, words), many_recused(brief, words), in_place_of(brief, words)]
    lines += list_extensions(brief, words)
    left = brief.funding.left if brief.funding is not None else None
    if left is not None and (brief.amount_pence or 0) > left:
        lines += paid_from(brief.funding, brief.amount_pence, words)[:1]
    return [*lines, *list_public_votes(brief, words)]


def _list_interests(brief: DecisionBrief, words: Words) -> list[str]:
    """Say who has declared an interest, but never what it is."""
    barred = [seat for seat in brief.seats if seat.recused]
    asked_to_abstain = {conflict.declaration.seat for conflict in brief.conflicts if conflict.declaration.raised_by}
    declared = {
        conflict.declaration.seat
        for conflict in brief.conflicts
        if not conflict.declaration.raised_by and conflict.declaration.in_error is not InError.AGREED
    }
    waiting = {
        conflict.declaration.declared_by
        for conflict in brief.conflicts
        if conflict.declaration.ruling is None and all(seat.seat != conflict.declaration.seat for seat in barred)
    }
    groups = {
        "card-conflict": [by_names(brief, [person], words) for person in waiting],
        "card-recused": [
            holder_of(brief.terms, s.seat, words) for s in barred if s.seat not in asked_to_abstain - declared
        ],
        "card-asked-to-abstain": [
            holder_of(brief.terms, s.seat, words) for s in barred if s.seat in asked_to_abstain - declared
        ],
        "card-recused-sent": [holder_of(brief.terms, seat.seat, words) for seat in barred if seat.awaits_alternate],
    }
    return [
        words.say(key, who=names[0], count=len(names), **body_words(brief.terms))
        for key, names in groups.items()
        if names
    ]


def list_public_votes(brief: DecisionBrief, words: Words) -> list[str]:
    """List who has voted which way, if the rules make votes public as they are cast."""
    if brief.terms.ballots.shown != "as-cast":
        return []
    lines = []
    for choice in buttons.CHOICES:
        names = [
            by_names(brief, [seat.cast_by], words) if seat.cast_by else holder_of(brief.terms, seat.seat, words)
            for seat in brief.seats
            if seat.voted == choice
        ]
        if names:
            lines.append(words.say("colon", label=words.say(f"choice-{choice}"), said=some(names, words)))
    return lines


def list_voting_rules(brief: DecisionBrief, words: Words) -> list[str]:
    """Say who sees the votes, and warn if a vote cannot be changed."""
    if brief.needs_no_vote:
        return []
    if brief.consenting:
        return [words.say("card-consensus-open")]
    visibility = words.say(secrecy(brief))
    return [visibility] if brief.terms.ballots.may_change else [visibility, words.say("card-no-changes")]


def history(brief: DecisionBrief, words: Words) -> list[str]:
    """List the steps since the close, with dates written in full for documents."""
    lines: list[str] = steps_taken(brief, words)
    if brief.signature is not None:
        key = "card-signed" if brief.signature.signed else "card-vetoed" if is_veto(brief) else "card-not-signed"
        when = words.date(brief.signature.at, brief.decision.zone)
        lines.append(words.say(key, who=by_names(brief, [brief.signature.person], words), date=when))
    if brief.periods.unopposed:
        lines.append(words.say("card-unopposed"))
    if brief.ratification is not None and not brief.ratifying.is_unannounced:
        key = "card-ratified" if brief.ratification.ratified else "card-not-ratified"
        when = words.say(key, date=words.date(brief.ratifying.at or brief.ratification.at, brief.decision.zone))
        lines.append(f"{when} {ratified_how(brief.ratification, brief.terms, words)}".strip())
    return lines
