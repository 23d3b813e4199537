"""The "How it was decided" modal: the tests that a closed decision met or failed, the votes and the timeline.

While the vote is open, the same button opens its details instead.
"""

from collections.abc import Iterable, Iterator, Sequence
from fractions import Fraction
from math import ceil

from bot.rules.facts.conditions import JUST_OVER_HALF
from bot.rules.facts.findings import Finding, Outcome
from bot.rules.terms.differences import is_superseded
from bot.services.briefs.decision import ConflictBrief, DecisionBrief, SeatBrief
from bot.services.results.status import State
from bot.text import Words, body_words, holder_of, own, own_lines, strong, width
from bot.text.language import name_share
from bot.views.components.blocks import (
    PIECE,
    Block,
    actions,
    button,
    context,
    header,
    paragraph,
    quote,
    rich,
    section,
    spaced,
)
from bot.views.components.clauses import GAP, clause_text
from bot.views.components.form import modal
from bot.views.components.labels import add_capacity, name_directors
from bot.views.decisions.buttons import offer_papers
from bot.views.decisions.card import render_comments
from bot.views.decisions.confirming import list_entry_buttons
from bot.views.decisions.consensus import all_said
from bot.views.decisions.funding import left_after, list_answers
from bot.views.decisions.interests import after_close
from bot.views.decisions.layout import MAX_NAME, by_names, get_cost, get_first_name, get_title, join_facts, listed
from bot.views.decisions.next_steps import NextSteps
from bot.views.decisions.result import CHOICES, describe_downtime, describe_reason, list_reasons, readings, uncounted
from bot.views.decisions.same_matter import describe_denied_links
from bot.views.decisions.spending_flags import money_said
from bot.views.decisions.status import get_headline, list_events
from bot.views.decisions.tallies import (
    TIES,
    VOTE_RULES,
    describe_changed_papers,
    describe_figures,
    describe_lodgers,
    describe_recorders,
    describe_show_of_hands,
    ratified_how,
    tally,
)
from bot.views.decisions.turnout import did_not_answer, not_there, on_word
from bot.views.decisions.wording import kind, list_background, render_withheld, running, withdrawn
from bot.views.votes.details import acts_after, render_details
from bot.views.votes.rulings import describe_recorder
from storage.facts import InError

MAX_TEXT, MAX_WORDS, NAMES_PER_LINE = 20_000, 1000, 20
_SHOWN_ELSEWHERE = frozenset(
    {"decided-remotely", "alternates-acting", "inquorate", "ratification", "signature", "signature-declined"}
)
_PLAIN_SHARE_FACTS = frozenset({"for", "against", "abstain", "needed", "base", "share", "exact", "of", "unit"})
_TESTS = ("majority", "consensus", "quorum")
_QUOTE_START = 30
"""The number of leading characters used to find a rule's text among the excerpts from its clause."""


def render_modal(brief: DecisionBrief, words: Words) -> Block:
    words, outcome = words.naming(brief.held), brief.outcome
    title, close = words.say("title-explanation"), words.say("close-page")
    if brief.withheld:
        status = withdrawn(brief, words) if outcome is None else get_headline(brief, outcome, words).text
        return modal(
            "page.explanation", title, render_withheld(brief, status, words), close=close, about=brief.decision.id
        )
    sections = [section(strong(withdrawn(brief, words)))] if outcome is None else render_sections(brief, outcome, words)
    if brief.withdrawal is not None:
        why = words.say("action-withdrawn-why", who=by_names(brief, [brief.withdrawal.by], words))
        sections += [rich(paragraph(why), quote(own_lines(brief.withdrawal.reason, MAX_WORDS)))]
    code = words.say("decided-code", check=brief.check) if brief.check else ""
    blocks = [
        header(get_title(brief, words)),
        *sections,
        *(actions("entry", withdraw) for withdraw in list_entry_buttons(brief, words)),
        *_offer_readings(brief, words),
        *render_proposal(brief, words),
        *offer_papers(brief, words),
        *render_comments(brief, words),
        *acts_after(brief, words),
        context(join_facts(brief.decision.ref, code)),
    ]
    return modal("page.explanation", title, blocks, close=close, about=brief.decision.id, rest=words.say("cut-list"))


def render_sections(brief: DecisionBrief, outcome: Outcome, words: Words) -> list[Block]:
    """Render the status, and then everything that led to it."""
    words = words.in_currency(brief.terms.currency)
    is_refused = brief.status.state is State.NOT_RATIFIED
    headline, ratification = get_headline(brief, outcome, words).text, _describe_ratification(brief, words)
    if is_refused and brief.ratification is not None:
        headline = words.say(
            "decided-not-ratified", date=words.past(brief.ratifying.at or brief.ratification.at, brief.decision.zone)
        )
    by_hands = describe_show_of_hands(brief, words)  # It names who recorded them.
    recording = [*([by_hands] if by_hands else describe_recorders(brief, words)), *describe_lodgers(brief, words)]
    recording += describe_changed_papers(brief, words)
    labelled = {
        "result-declared": [_describe_interest(brief, conflict, words) for conflict in brief.conflicts],
        "result-uncounted": uncounted(brief, outcome, words),
        "column-silent": _join_names(did_not_answer(brief, words), words),
        "attendance-absent": _join_names(not_there(brief, words), words),
        "needed-said": all_said(brief, words),
        "rule-spending": [money_said(brief, words), left_after(brief, words), *list_answers(brief.spending, words)],
        "decided-ratification": [] if is_refused else ratification,
        "decided-timeline": [*list_events(brief, words), _describe_declined_signature(brief, words)],
    }
    return [
        section(
            join_facts(strong(headline), get_cost(brief, words)),
            describe_downtime(brief, words),
            *NextSteps(brief, outcome, words).list_lines(),
            *describe_denied_links(brief, words),
        ),
        *(_render_labelled(words.say("decided-ratification"), ratification, words) if is_refused else ()),
        *([context(words.say("decided-before-refusal"))] if is_refused else ()),
        *_render_tests(brief, outcome, words),
        *_render_votes(brief, outcome, words),
        *([section(*recording)] if recording else []),
        *(block for key, lines in labelled.items() for block in _render_labelled(words.say(key), lines, words)),
    ]


def _offer_readings(brief: DecisionBrief, words: Words) -> list[Block]:
    if brief.outcome is None or not readings(brief, brief.outcome, words):
        return []
    return [actions("readings", button("decision.readings", words.say("title-readings"), brief.decision.id))]


def render_readings(brief: DecisionBrief, words: Words) -> Block:
    """Render the "Rules applied" modal: how each ambiguous clause that bears on the result was interpreted."""
    lines = readings(brief, brief.outcome, words) if brief.outcome is not None and not brief.withheld else []
    blocks = _render_labelled(words.say("explained-readings"), lines, words) or [section(words.say("readings-none"))]
    title, close = words.say("title-readings"), words.say("close-page")
    return modal("page.readings", title, [*blocks, context(brief.decision.ref)], close=close, about=brief.decision.id)


def _render_tests(brief: DecisionBrief, outcome: Outcome, words: Words) -> Iterator[Block]:
    """Yield a section for each test. The one that settled the result comes first, and quotes its clause."""
    groups: dict[str, list[Finding]] = {name: [] for name in (*_TESTS, "other")}
    for finding in list_reasons(brief, outcome):
        if finding.code not in _SHOWN_ELSEWHERE:
            groups[_classify_finding(finding)].append(finding)
    tests = [(name, findings, _judge_test(name, findings, outcome)) for name, findings in groups.items() if findings]
    for position, (name, findings, met) in enumerate(sorted(tests, key=lambda test: test[2] != "no")):
        clause = next((finding.clause for finding in findings if finding.met is not None), "")
        if unmet := [finding.clause for finding in findings if finding.met is False]:
            clause = unmet[0]
        quoted = _quote_clause(brief, clause, name) if position == 0 else ""
        lines = _describe_test(brief, outcome, findings, "" if quoted else words.cited(clause), words)
        if name in {"majority", "consensus"}:
            lines.append(on_word(brief, words))
        yield from _render_labelled(words.say(f"decided-{name}", met=met), lines, words)
        if quoted:
            yield rich(quote(own_lines(quoted, MAX_WORDS) + words.cited(clause)))


def _classify_finding(finding: Finding) -> str:
    if finding.code.startswith("quorum-"):
        return "quorum"
    if finding.code in {*VOTE_RULES, *TIES, "no-vote-for"} or finding.code.startswith("casting-"):
        return "majority"
    return "consensus" if finding.code == "consensus" else "other"


def _judge_test(name: str, findings: Sequence[Finding], outcome: Outcome) -> str:
    """Return "yes" or "no" for whether a test was met, or "tied"."""
    if name == "quorum":
        return "yes" if outcome.quorate else "no"
    if any(finding.code in TIES for finding in findings):
        return "tied"
    return "no" if any(finding.met is False for finding in findings) else "yes"


def _describe_test(
    brief: DecisionBrief, outcome: Outcome, findings: Sequence[Finding], cited: str, words: Words
) -> list[str]:
    """Word the usual majority and quorum briefly, and any other rule in full."""
    first, codes = findings[0], sorted(finding.code for finding in findings)
    if codes == ["share"] and _is_plain_share(first) and not brief.reached.was_agreed:
        share = str(first.facts["share"])
        percent = Fraction(share) * 100
        written = f"{percent}%" if percent.denominator == 1 else name_share(share, words)
        return [words.say("decided-share", **{**first.facts, "share": written}, cited=cited)]
    has_chair = codes == ["quorum-heads", "quorum-office"] and _chair_took_part(brief, findings)
    heads = next((finding for finding in findings if finding.code == "quorum-heads"), None)
    if heads is not None and (has_chair or len(codes) == 1):
        key = "decided-heads-chair" if has_chair else "decided-heads"
        facts = {"present": heads.facts["present"], "needed": heads.facts["needed"], **body_words(brief.terms)}
        return [words.say(key, cited=cited, **facts)]
    lines = [describe_reason(finding, brief, words) for finding in findings]
    return [tally(brief, outcome, words), *lines] if "consensus" in codes else lines


def _is_plain_share(finding: Finding) -> bool:
    facts = finding.facts
    if facts.keys() != _PLAIN_SHARE_FACTS or facts["unit"] != "seat" or facts["of"] == "against" or not facts["base"]:
        return False
    share, base = Fraction(str(facts["share"])), int(str(facts["base"]))
    if share == JUST_OVER_HALF:
        return False
    exact = share * base
    return "/" not in str(facts["exact"]) and Fraction(str(facts["exact"])) == exact and facts["needed"] == ceil(exact)


def _chair_took_part(brief: DecisionBrief, findings: Iterable[Finding]) -> bool:
    """Return whether the quorum's one required office is the Chair's, and the Chair took part in person."""
    office = next(finding for finding in findings if finding.code == "quorum-office")
    chair = next((seat for seat in brief.seats if seat.seat == brief.terms.chair), None)
    in_person = chair is not None and chair.alternate is None and chair.via != "alternate"
    return office.met is True and office.facts.get("seats") == (brief.terms.chair,) and in_person


def _quote_clause(brief: DecisionBrief, clause: str, test: str) -> str:
    """Return the clause's text. For the majority test, return only the excerpt on this type of decision."""
    kind = brief.terms.classes[brief.decision.judged_as]
    text, rule = clause_text(brief.terms, clause), kind.vote
    if test == "majority" and kind.financial and is_superseded(brief.terms, "spending", rule):
        return ""
    start = rule.words[:_QUOTE_START] if test == "majority" and rule is not None and rule.clause == clause else ""
    return next((part for part in text.split(GAP) if start and start in part), text)


def _render_votes(brief: DecisionBrief, outcome: Outcome, words: Words) -> Iterator[Block]:
    """Yield the names on each side. Without names, as in a secret ballot, yield the figures."""
    if brief.recording.counted_by or brief.reached.was_agreed or not any(seat.voted for seat in brief.seats):
        was_ballot = not (brief.recording.counted_by or brief.reached.was_agreed)
        secret = words.say("decided-secret") if was_ballot and brief.terms.ballots.shown == "never" else ""
        if outcome.present is not None and not brief.consenting and not (brief.room and brief.room.agreed):
            yield from _render_labelled(
                words.say("decided-votes"), [describe_figures(brief, outcome, words), secret], words
            )
    key = "decided-side.members" if brief.terms.ballots.unit == "organisation" else "decided-side"
    for choice in CHOICES:
        seats = [seat for seat in brief.seats if seat.voted == choice]
        names = _join_names([_name_voter(brief, seat, words) for seat in seats], words)
        label = words.say(key, choice=words.say(f"choice-{choice}"), count=len(seats))
        yield from _render_labelled(label, names, words)


def _name_voter(brief: DecisionBrief, seat: SeatBrief, words: Words) -> str:
    member = words.called(holder_of(brief.terms, seat.seat, words))
    caster = own(brief.names.get(seat.cast_by, ""), MAX_NAME)
    if seat.via == "alternate":
        key = "voter-deputy" if caster else "voter-unnamed-deputy"
    elif seat.via == "proxy":
        key = "voter-free-proxy" if caster and caster != member else "voter-proxy"
    else:
        key = "voter-joined-late" if seat.since else ""
    name = words.say(key, who=caster or member, seat=member, **body_words(brief.terms)) if key else caster or member
    name = words.say("vote-on-web", said=name) if seat.on_web else name
    return words.say("result-line-reason", said=name, reason=own(seat.reason, MAX_WORDS // 2)) if seat.reason else name


def _describe_interest(brief: DecisionBrief, conflict: ConflictBrief, words: Words) -> str:
    member = by_names(brief, [conflict.declaration.declared_by], words)
    who = by_names(brief, [conflict.declaration.ruled_by or conflict.declaration.raised_by or ""], words)
    if conflict.declaration.raised_by and conflict.declaration.ruling is not None:
        key = "decided-abstain" if conflict.declaration.ruling.recuses else "decided-abstain-lifted"
        return words.say(key, member=member, who=by_names(brief, [conflict.declaration.raised_by], words))
    late = after_close(conflict.declaration, brief.decision.closed_at).removeprefix("ruled-")
    ruling = (
        "in-error"
        if conflict.declaration.in_error is InError.AGREED
        else late or str(conflict.declaration.ruling or "none")
    )
    is_directors = brief.terms.is_left_to_directors(conflict.declaration.seat) and ruling != "in-error"
    if is_directors and conflict.declaration.ruled_by != conflict.declaration.declared_by:
        who = name_directors(who, words)
    elif is_directors and conflict.declaration.ruling is not None and not conflict.declaration.ruling.recuses:
        who = name_directors("", words)
    facts = {
        "member": member,
        "name": get_first_name(brief, conflict.declaration.declared_by),
        **body_words(brief.terms),
    }
    kind = words.say(f"kind-{conflict.declaration.kind}")
    declared = words.say("decided-interest", kind=kind, who=who, ruling=ruling, **facts)
    if conflict.entered_by:
        recorder = by_names(brief, [conflict.entered_by], words)
        account = words.say("interest-account", who=recorder, ruling=ruling, **facts)
        declared = words.say("interest-account.on-decision", kind=kind, account=account, **facts)
    elif (
        conflict.declaration.ruled_by == conflict.declaration.declared_by
        and not late
        and not (is_directors and ruling == "take-part")
    ):
        key = "minute-in-error.own" if ruling == "in-error" else "minute-own-ruling"
        account = words.say(key, who=facts["name"], ruling=ruling)
        declared = words.say("interest-account.on-decision", kind=kind, account=account, **facts)
    return " ".join([declared, *describe_recorder(brief, conflict, words)])


def _describe_ratification(brief: DecisionBrief, words: Words) -> list[str]:
    answer = brief.ratification
    if answer is None:
        return []
    vote = answer.vote
    present = (
        [_name_ratifier(brief, seat, words, is_deputy=seat in vote.acting) for seat in vote.counted] if vote else []
    )
    recorded = words.say("recorded-by", who=by_names(brief, [answer.recorded_by], words))
    note = words.say("quoted", text=own(answer.note, MAX_WORDS))
    return [
        ratified_how(answer, brief.terms, words, brief.ratifying.refusal_count),
        words.say("case-present", seats=words.listing(present)) if present else "",
        words.say("colon", label=recorded, said=note) if answer.note else recorded,
    ]


def _name_ratifier(brief: DecisionBrief, seat: str, words: Words, *, is_deputy: bool) -> str:
    member, name = holder_of(brief.terms, seat, words), own(brief.ratifying.names.get(seat, ""), MAX_NAME)
    if name and is_deputy:
        return words.say("voter-deputy", who=name, seat=member, **body_words(brief.terms))
    return name or member


def _describe_declined_signature(brief: DecisionBrief, words: Words) -> str:
    signature = brief.signature
    if signature is None or signature.signed or not signature.reason:
        return ""
    return words.say("decided-signatory-reason", reason=own(signature.reason, MAX_WORDS))


def render_proposal(brief: DecisionBrief, words: Words) -> list[Block]:
    text = own_lines(brief.decision.text, MAX_TEXT)
    proposer = _describe_proposer(brief, words)
    return [
        section(strong(words.say("details-proposal"))),
        *(rich(quote(text[start : start + PIECE])) for start in range(0, len(text), PIECE)),
        rich(*map(paragraph, spaced([kind(brief, words), proposer, *list_background(brief, words)]))),
    ]


def _describe_proposer(brief: DecisionBrief, words: Words) -> str:
    starter, is_motion = by_names(brief, [brief.decision.opened_by], words), brief.decision.channel == "meeting"
    starter = add_capacity(starter, brief.opened_for, brief.terms, words)
    if not brief.proposed_by:
        return words.say("card-entered" if is_motion else "card-proposed", who=starter)
    key = "card-entered.proposed" if is_motion else "card-proposed.started"
    return words.say(key, who=by_names(brief, [brief.proposed_by], words), by=starter)


def _join_names(names: Sequence[str], words: Words) -> list[str]:
    """Join names with commas, in lines that are short enough for a section."""
    lines: list[list[str]] = []
    for name in map(words.called, names):
        if not lines or len(lines[-1]) == NAMES_PER_LINE or width("".join((*lines[-1], name))) > PIECE // 2:
            lines.append([])
        lines[-1].append(name)
    return [", ".join(line) for line in lines]


def _render_labelled(label: str, lines: Iterable[str], words: Words) -> list[Block]:
    """Render lines under a bold label, in as many sections as they need. Render nothing if there are none."""
    unique = listed(list(dict.fromkeys(filter(None, lines))), words)
    sections = [[strong(label)]]
    for line in unique:
        if len(sections[-1]) > 1 and width("\n".join((*sections[-1], line))) > PIECE * 2 // 3:
            sections.append([])
        sections[-1].append(line)
    return [section(*lines) for lines in sections] if unique else []


def explanation(brief: DecisionBrief, words: Words) -> Block:
    """Render the Details modal for an open vote, or "How it was decided" for any other."""
    words = words.in_currency(brief.terms.currency)
    return render_details(brief, words) if running(brief) else render_modal(brief, words)


needed = explanation
