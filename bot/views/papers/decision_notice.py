"""Build the notice of a decision: what was decided, how, under which clauses, and what it still needs."""

from dataclasses import replace

from bot.documents.model import Bullets, Heading, Paper, Para, Run, Table
from bot.documents.model.paper import Part, Runs
from bot.rules.decision.naming import hide_blockers
from bot.rules.facts.findings import Outcome
from bot.rules.facts.record import Channel
from bot.services.briefs.decision import ConflictBrief, DecisionBrief
from bot.services.briefs.editions import NoticeBrief
from bot.services.checks.visibility import Readers
from bot.services.results.status import SUPERSEDED
from bot.text import Words, body_words, holder_of, own, plainly
from bot.text.catalogue import choose_urgent_key
from bot.views.decisions.card import history
from bot.views.decisions.funding import left_after
from bot.views.decisions.interests import after_close
from bot.views.decisions.result import reasons
from bot.views.decisions.status import describe_successor, in_dispute, name_status, way_out
from bot.views.decisions.tallies import describe_show_of_hands, tally
from bot.views.decisions.turnout import silent
from bot.views.decisions.wording import describe_decision_time, following, when_closed, who_was, withdrawn
from bot.views.papers.layout import NAME, build_lead, labelled, runs, typed
from bot.views.papers.minute_interests import describe_nature
from storage.facts import InError

TITLE, REASON = 150, 500
SAYS_CHOICES = frozenset({"consensus", "position-noted", "lacks-authority"})
"""Findings that reveal how someone voted or answered. Readers outside the body get only the totals."""
SAYS_CONFLICTS = frozenset({"recusals", "many-recused"})
INSTRUCTIONS = ("hold-signature", "hold-veto", "hold-yet", "hold-stop")


def notice(found: NoticeBrief, words: Words) -> Paper:
    """Build a decision's notice: its text, status, next steps, reasons, votes and declared interests."""
    brief = found.decision
    words = words.naming(brief.held)
    body, title = own(brief.body.name, NAME), words.say("document-notice")
    parts: list[Part] = [
        *build_lead(brief.body, words),
        *_build_warning(brief, words),
        *_list_facts(brief, words),
    ]
    if brief.decision.text.strip():
        parts += _build_section("decision", [Para(runs=typed(brief.decision.text, words), look="note")], words)
    if brief.outcome is not None:
        parts += _build_outcome(found, brief.outcome, words)
    at = words.date_and_clock(found.asked.now, brief.decision.zone)
    parts.append(Para(runs=runs(words.say("paper-proof", body=body, moment=at), words), look="quiet"))
    return Paper(
        title=title,
        subtitle=own(words.called(brief.decision.title), TITLE),
        body=body,
        status=name_status(brief.status, words),
        lang=f"{words.language}-GB",
        foot=words.say("decision-notice-foot", body=body, ref=brief.decision.ref),
        page_of=words.say("paper-page", page="{page}", pages="{pages}"),
        at=found.asked.now,
        parts=tuple(parts),
        marking=words.say("stored-minutes-confidential") if found.is_confidential else "",
    )


def _build_warning(brief: DecisionBrief, words: Words) -> list[Part]:
    """Return the warning that opens the notice if the decision was withdrawn or is disputed."""
    if brief.outcome is None:
        return [Para(runs=runs(withdrawn(brief, words), words, bold=True), look="decision")]
    if not in_dispute(brief):
        return []
    warning = f"{words.say('decision-notice-disputed')} {way_out(brief.dispute, words)}"
    if brief.dispute is not None and brief.status.state in SUPERSEDED:
        warning = describe_successor(brief.dispute, words)
    return [Para(runs=runs(warning, words, bold=True), look="decision")]


def _list_facts(brief: DecisionBrief, words: Words) -> list[Part]:
    channel = words.say(choose_urgent_key(f"channel-{brief.decision.channel}", brief.terms), **body_words(brief.terms))
    facts = [
        ("reference", brief.decision.ref),
        ("kind", words.called(own(brief.class_title, NAME))),
        ("taken", f"{channel[:1].upper()}{channel[1:]}. {_describe_closing(brief, words)}".strip()),
    ]
    if brief.decision.channel is Channel.URGENT and brief.decision.reason:
        facts.append(("urgency", own(brief.decision.reason, REASON)))
    if brief.decision.confidential is not None:
        facts.append(("confidential", own(brief.decision.confidential, REASON)))
    if brief.amount_pence:
        facts.append(("amount", f"{words.money(brief.amount_pence)}. {left_after(brief, words)}".strip()))
    return [Para(runs=labelled(words.say(f"decision-notice-{name}"), value, words)) for name, value in facts]


def _has_votes(brief: DecisionBrief, outcome: Outcome) -> bool:
    is_consensus = brief.room is not None and brief.room.agreed
    return outcome.present is not None and not (is_consensus or brief.reached.was_agreed)


def _describe_closing(brief: DecisionBrief, words: Words) -> str:
    """Say when a decision closed, mentioning voting only if there was a vote."""
    was_voted = brief.outcome is None or _has_votes(brief, brief.outcome)
    if was_voted or brief.decision.closed_at is None:
        return when_closed(brief, words)
    return words.say(
        "decision-notice-decided-at", moment=describe_decision_time(brief, brief.decision.closed_at, words)
    )


def _build_outcome(notice_brief: NoticeBrief, outcome: Outcome, words: Words) -> list[Part]:
    brief, within = notice_brief.decision, notice_brief.asked.within
    since = [*history(brief, words), *(following(brief, outcome, words) if within or not brief.dispute else ())]
    if notice_brief.asked.readers is Readers.PUBLIC:
        since = _drop_instructions(since, words)
    parts = _build_section("next", [_make_bullets(since, brief, words)], words) if any(since) else []
    by_hands = describe_show_of_hands(brief, words, named=within)
    findings = reasons(brief, _redact_outcome(notice_brief, outcome), words.as_released())
    why = [tally(brief, outcome, words), by_hands, *findings]
    why.append(who_was(brief.decision.consulted, words) if within else "")
    parts += _build_section("why", [_make_bullets(why, brief, words)], words)
    if _has_votes(brief, outcome):
        parts += _build_section("votes", [_build_totals(brief, outcome, words), *_build_roll_call(brief, words)], words)
    if brief.conflicts:
        parts += _build_section("interests", [_build_interests(notice_brief, words)], words)
    return parts


def _drop_instructions(sentences: list[str], words: Words) -> list[str]:
    """Leave out sentences such as "Do not spend", which are addressed to the committee's own staff."""
    instructions = {words.say(key, money=money) for key in INSTRUCTIONS for money in ("yes", "no")}
    return [sentence for sentence in sentences if sentence not in instructions]


def _redact_outcome(notice_brief: NoticeBrief, outcome: Outcome) -> Outcome:
    """Return the outcome without the findings that these readers may not see."""
    shows_choices = notice_brief.asked.within and not notice_brief.decision.withheld
    hidden = frozenset() if shows_choices else SAYS_CHOICES
    if not shows_choices and any(finding.code == "proxies-counted" for finding in outcome.findings):
        hidden |= {"unnamed-count"}  # Subtracting it from the totals would give the proxy votes.
    if notice_brief.asked.readers is Readers.PUBLIC:
        hidden |= SAYS_CONFLICTS
    findings = [finding for finding in outcome.findings if finding.code not in hidden]
    return replace(outcome, findings=tuple(findings if shows_choices else map(hide_blockers, findings)))


def _make_bullets(lines: list[str], brief: DecisionBrief, words: Words) -> Bullets:
    return Bullets(items=tuple(_resolve_names(line, brief, words) for line in lines if line))


def _resolve_names(line: str, brief: DecisionBrief, words: Words) -> Runs:
    """Convert a line to runs, replacing each user ID with a name or role so that no ID is disclosed."""
    known = dict(brief.names)
    if brief.signature is not None:
        known.setdefault(brief.signature.person, words.say("decision-notice-signatory"))
    known |= {
        signatory: words.say("decision-notice-signatory")
        for signatory in brief.signing.signatories
        if signatory not in known
    }
    text = plainly(line, words.say("somebody"), known)
    is_role_first = text.startswith((words.say("decision-notice-signatory"), words.say("somebody")))
    return runs(text[:1].upper() + text[1:] if is_role_first else text, words)


def _build_totals(brief: DecisionBrief, outcome: Outcome, words: Words) -> Table:
    heads = ("for", "against", "abstained", "silent", "recused")
    counts = (
        outcome.votes_for,
        outcome.votes_against,
        outcome.abstentions,
        len(silent(brief)) + _count_unraised_hands(brief, outcome),
        sum(seat.recused for seat in brief.seats),
    )
    return Table(
        about=words.say("decision-notice-votes.about"),
        columns=tuple(words.say(f"column-{head}") for head in heads),
        widths=(20, 20, 20, 20, 20),
        rows=(tuple((Run(words=str(count)),) for count in counts),),
    )


def _count_unraised_hands(brief: DecisionBrief, outcome: Outcome) -> int:
    """Return how many of those whom a count without names covers are missing from its figures."""
    figures = next((finding.facts.values() for finding in outcome.findings if finding.code == "unnamed-count"), ())
    return max(sum(seat.in_count for seat in brief.seats) - sum(int(str(figure)) for figure in figures), 0)


def _build_roll_call(brief: DecisionBrief, words: Words) -> list[Part]:
    """Return the table of how each member voted, if the terms of reference make that visible."""
    voted = [seat for choice in ("for", "against", "abstain") for seat in brief.seats if seat.voted == choice]
    if not voted:
        return []
    rows = []
    for seat in voted:
        choice = words.say(f"choice-{seat.voted}")
        via = seat.via if seat.via in ("alternate", "proxy") else ""
        vote = words.say(f"decision-notice-by-{via}", choice=choice, **body_words(brief.terms)) if via else choice
        vote = words.say("vote-on-web", said=vote) if seat.on_web else vote
        name = own(brief.names.get(seat.cast_by, ""), NAME) or words.say("somebody")
        rows.append((runs(name, words), runs(words.called(seat.title), words), runs(vote, words)))
    heads = tuple(words.say(f"column-{head}") for head in ("who", "seat", "vote"))
    about = words.say("decision-notice-votes.names")
    return [Table(about=about, columns=heads, widths=(30, 45, 25), rows=tuple(rows))]


def _build_interests(notice_brief: NoticeBrief, words: Words) -> Table:
    """Return each interest with its type and ruling, and with its nature if these readers may see that."""
    brief, shows_natures = notice_brief.decision, notice_brief.interests or not notice_brief.asked.within
    rows = []
    for conflict in brief.conflicts:
        kind = words.say(
            "conflict-asked-to-abstain"
            if conflict.declaration.raised_by
            else f"conflict-kind-{conflict.declaration.kind}"
        )
        nature = describe_nature(conflict.declaration.nature if shows_natures else "", words)
        interest = (*runs(words.say("colon", label=kind, said=""), words), *typed(nature, words))
        name = _name_declarer(conflict, brief, words)
        rows.append((runs(name, words), interest, runs(_describe_ruling(conflict, brief, words), words)))
    return Table(
        about=words.say("decision-notice-interests.about"),
        columns=tuple(words.say(f"column-{head}") for head in ("who", "interest", "ruling")),
        widths=(25, 45, 30),
        rows=tuple(rows),
    )


def _name_declarer(conflict: ConflictBrief, brief: DecisionBrief, words: Words) -> str:
    """Name the person who declared an interest. An unnamed deputy must not be shown as the member."""
    if name := own(brief.names.get(conflict.declaration.declared_by, ""), NAME):
        return name
    member = words.called(holder_of(brief.terms, conflict.declaration.seat, words))
    deputy = words.say("minute-as-deputy", member=member, **body_words(brief.terms))
    return member if conflict.declaration.bars_seat else deputy[:1].upper() + deputy[1:]


def _describe_ruling(conflict: ConflictBrief, brief: DecisionBrief, words: Words) -> str:
    key = (
        after_close(conflict.declaration, brief.decision.closed_at)
        or f"declared-{conflict.declaration.ruling or 'unruled'}"
    )
    ruling = words.say(
        "declared-in-error" if conflict.declaration.in_error is InError.AGREED else key, **body_words(brief.terms)
    )
    return f"{ruling[:1].upper()}{ruling[1:]}"


def _build_section(name: str, parts: list[Part], words: Words) -> list[Part]:
    return [Heading(level=1, runs=runs(words.say(f"decision-notice-{name}"), words), section=name), *parts]
