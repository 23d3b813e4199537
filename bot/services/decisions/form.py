"""Validate the form for a new decision against the terms, report each problem at its field, and store its files."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from zoneinfo import ZoneInfo

from bot.rules.conduct.actors import named, not_met, unconsulted
from bot.rules.conduct.votes import discussion, may_open, open_for
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.parsing.money import STERLING, replace_own_marks
from bot.rules.parsing.text import PAPERS_LIMIT, links_typed
from bot.rules.terms.bands import at_cost
from bot.rules.terms.parts import DecisionClass, Terms
from bot.rules.terms.titles import Title
from bot.services.agenda.papers import MAX_UPLOADS, CheckedFile, can_read_upload, store_upload
from bot.services.checks.fields import (
    DETAIL_FIELDS,
    REASON_LIMIT,
    TEXT_LIMIT,
    TITLE_LIMIT,
    Deadline,
    FieldErrors,
    check_words,
    clean_text,
    parse_amount,
    parse_deadline,
    pick_details,
    restate_deadline,
)
from bot.services.decisions.budgets import budget_named, sum_written
from bot.services.decisions.costs import (
    MONEY,
    Before,
    CostDoubt,
    at_own_cost,
    choose_class,
    class_and_amount,
    find_cost_doubt,
    find_default_types,
    find_replaced_cost,
    garbled,
    lacks_cost,
    list_types,
    pounds_named,
)
from bot.services.decisions.form_data import Draft, OpenDecision, OpeningBrief
from bot.services.decisions.reopening import find_reopened
from bot.services.decisions.rescinding import ask_whole_cost, check_no_cost, check_spending_kept, with_original_class
from bot.services.participants.contacts import clocks_of
from bot.services.participants.cover import can_vice_chair_act, list_current_cover
from bot.services.participants.kept_out import KEPT_FROM, check_kept_from
from bot.services.participants.meeting_roles import list_covered_offices, list_opening_actors
from bot.services.results.status import not_its_turn
from bot.terms.countries import bank_holidays
from storage.facts import AgendaItem, Body, Decision, MandateKind
from storage.facts.proposals import Proposal
from storage.transaction import Transaction

FARTHEST_DAYS = 366
"""A deadline more than this many days away is treated as a typing mistake."""
LAST_MINUTE = "23:59"
MIDNIGHT = "T00:00"
"""A deadline at 00:00 is rejected, because it leaves no time to vote on the day that was chosen."""
FIELD_OF = {
    "open-too-short": "date",
    "open-too-long": "date",
    "open-few-hours": "date",
    "open-many-hours": "date",
    "closes-in-the-past": "date",
    "closes-in-discussion": "date",
    "reason-needed": "reason",
    "plan-not-alone": "class",
    "class-not-here": "class",
    "cost-not-here": "amount",
}
"""Maps each refusal that editing a field can fix to that field. Other refusals concern the person or channel."""

TOO_SHORT = frozenset({"open-too-short", "open-few-hours", "closes-in-discussion"})
"""The refusals that an earlier deadline on the same day could not fix."""
_NOTE_CHECK = ("note", REASON_LIMIT)
_OWN_CHECKS = {
    "plan_line": ("plan-line", TITLE_LIMIT),
    "reason": ("reason", REASON_LIMIT),
    "project": _NOTE_CHECK,
    "consulted": _NOTE_CHECK,
    "confidential": ("reason", REASON_LIMIT),
    "papers": ("note", PAPERS_LIMIT),
}
BESIDES = {name: _OWN_CHECKS.get(name, _NOTE_CHECK) for name in (*_OWN_CHECKS, *DETAIL_FIELDS)}
"""The optional text fields, each with the prefix of its error codes and its maximum length."""

OFFERED_HOURS = (1, 3)


def read_draft(tx: Transaction, body: Body, form: OpenDecision, now: datetime) -> Draft | FieldErrors:
    """Validate the form for a new decision, and return the draft or all of its field errors. `now` is its date."""
    terms = tx.terms(body.terms)
    errors: dict[str, Finding] = {}
    title, text = clean_text(form.title), clean_text(form.text, lines=True)
    _add_error(errors, "title", check_words(title, name="title", limit=TITLE_LIMIT))
    _add_error(errors, "text", check_words(text, name="text", limit=TEXT_LIMIT))
    title, text = in_both(form, title, text, errors, terms.currency)
    extras = _read_optional_fields(form, errors)
    if form.can_ask or not extras["confidential"]:  # A stored answer stands, although offices may have changed.
        _add_error(errors, KEPT_FROM, check_kept_from(tx, body.id, form.kept_from, extras["confidential"]))
    amount, doubt = _read_amount(tx, body, form, errors)
    form = _apply_cost(tx, terms, form, amount)
    costed = at_cost(terms, amount, lacks_cost=lacks_cost(form))
    _add_error(errors, "consulted", unconsulted(costed, form.decision_class, form.channel, extras["consulted"]))
    under_item = form.channel is Channel.MEETING  # a different text under the same item is a new motion
    after = "" if under_item else form.after
    _add_error(
        errors,
        "class",
        not_its_turn(tx, body, costed, form.decision_class, text, after=after, matter=form.matter, at=now),
    )
    budget = budget_named(tx, body, form, amount, now)
    _add_error(errors, "budget", budget if isinstance(budget, Finding) else None)
    zone = form.zone or zone_of(tx, terms, form.act.person)
    deadline = _read_allowed_deadline(tx, body, replace(form, zone=zone), now, errors)
    if errors or isinstance(budget, Finding):
        return FieldErrors(errors=errors)
    return Draft(
        **pick_details({**extras, "plan_line": ""} if form.rescinds else extras),
        title=title,
        text=text,
        decision_class=form.decision_class,
        channel=form.channel,
        amount_pence=amount,
        closes_at=deadline.instant if deadline else None,
        entered=restate_deadline(deadline, terms.time_zone) if deadline else "",
        zone=terms.time_zone,  # The deadline was typed in `zone`, but every date is shown in the committee's.
        opened_by=form.opened_by,
        reason=extras["reason"],
        budget=budget,
        project=extras["project"],
        confidential=extras["confidential"] or None,
        kept_from=" ".join(sorted(form.kept_from)) or None,
        cost_confirmed_by=form.opened_by if doubt else None,
        named_pence=doubt.pence if doubt else None,
        lacks_cost=lacks_cost(form) or None,
        rescinds=form.rescinds,
    )


def check_type(
    tx: Transaction, body: Body, motion: Draft | Decision, *, matter: str, at: datetime
) -> dict[str, Finding]:
    """Return errors if a motion whose type has changed needed consultation, or its earlier defeats bar it."""
    terms, name = at_own_cost(tx.terms(body.terms), motion), motion.decision_class
    errors: dict[str, Finding] = {}
    _add_error(errors, "consulted", unconsulted(terms, name, motion.channel, motion.consulted or ""))
    own = motion.id if isinstance(motion, Decision) else ""
    _add_error(errors, "class", not_its_turn(tx, body, terms, name, motion.text, matter=matter, at=at, own=own))
    return errors


def _read_allowed_deadline(
    tx: Transaction, body: Body, form: OpenDecision, now: datetime, errors: dict[str, Finding]
) -> Deadline | None:
    """Return the deadline, and add any problem with it or with the voting period to `errors`."""
    deadline = _read_deadline(tx.terms(body.terms), form, form.zone, now, errors)
    if deadline is not None and "date" not in errors:
        _add_error(errors, "date", _check_period(tx, body, form, deadline, now))
    elif "time" in errors and not form.time.strip():
        _add_error(errors, "date", _check_day(tx, body, form, form.zone, now))
    return deadline


def _read_amount(
    tx: Transaction, body: Body, form: OpenDecision, errors: dict[str, Finding]
) -> tuple[int | None, CostDoubt | None]:
    """Return the amount in pence and why it was questioned. Add any problem with it or with the class to `errors`."""
    if form.rescinds:
        _add_error(errors, "amount", check_no_cost(form, tx.terms(body.terms).currency))
        return None, None
    terms, before = tx.terms(body.terms), collect_earlier_text(tx, body, form)
    amount = class_and_amount(terms, form, before, errors)
    doubt = find_cost_doubt(form, before, amount, terms.currency)
    if form.channel is Channel.MEETING:  # What a motion replaces is checked when it is put.
        return amount, doubt
    earlier = find_reopened(tx, body.id, form.after)
    problem = check_spending_kept(tx, at_cost(terms, amount), form.decision_class, form.channel, earlier)
    if problem is not None:
        errors["class"] = problem
        errors.pop(MONEY, None)
    elif not amount and "amount" in errors and replace_own_marks(form.amount, terms.currency, "").strip(" 0.") == "":
        _add_error(errors, "amount", ask_whole_cost(tx, form.channel, earlier))
    return amount, doubt


def _apply_cost(tx: Transaction, terms: Terms, form: OpenDecision, amount: int | None) -> OpenDecision:
    """Return the form with the type that its cost needs. What a motion replaces is only known when it is put."""
    if form.rescinds:
        return with_original_class(tx, terms, form)
    if not terms.bands:
        return form
    earlier = None if form.channel is Channel.MEETING else find_reopened(tx, form.body, form.after)
    replaced = find_replaced_cost(tx, form.channel, earlier, form.withdraws)
    return replace(form, decision_class=choose_class(terms, form.decision_class, amount, replaced))


def _read_optional_fields(form: OpenDecision, errors: dict[str, Finding]) -> dict[str, str]:
    """Return the cleaned optional text fields by name, and add any problems to `errors`."""
    texts = {name: clean_text(getattr(form, name), lines=True) for name in BESIDES}
    texts["plan_line"] = clean_text(form.plan_line)
    texts["papers"] = clean_text(links_typed(form.papers or ""), lines=True)
    for name, (prefix, limit) in BESIDES.items():
        _add_error(errors, name, check_words(texts[name], name=prefix, limit=limit, required=False))
    return texts


def collect_earlier_text(tx: Transaction, body: Body, form: OpenDecision) -> Before:
    """Collect earlier text that may name a sum: the agenda item, and the reopened decision with its amount.

    A member's spending flag counts on any occasion of the matter. If a meeting agrees without a vote, even a retracted
    flag counts, because no one else has the chance to raise it.
    """
    earlier = tx.decision(form.after) if form.after else None
    if earlier is None or earlier.body != body.id:
        earlier = None
    occasions = reversed(tx.matter_decisions(form.matter) if form.matter else ())
    # An open vote is the one being corrected, and its spending flag is carried over without asking.
    finished = (occasion for occasion in occasions if occasion.processed_at or form.channel is Channel.URGENT)
    history = (*([earlier] if earlier else []), *finished)
    ref = next((past.ref for past in history if past.said_money or (form.agreed and past.money_class)), "")
    if earlier is None:
        return Before(words=form.under, said_of=ref)
    earlier_sum = sum_written(earlier.amount_pence, tx.terms(body.terms).currency)
    return Before(words=f"{form.under}\n{earlier_sum}\n{earlier.stored_title}\n{earlier.text}", said_of=ref)


def has_doubtful_cost(tx: Transaction, body: Body, motion: Decision, item: AgendaItem) -> bool:
    """Return whether an open motion may hide spending that its form would have asked about if it were a consensus."""
    terms = tx.terms_on(motion)
    is_settled = motion.rescinds or motion.amount_pence or motion.cost_confirmed_by
    if is_settled or terms.decision_class(motion.judged_as).financial:
        return False
    form = OpenDecision(
        act=tx.act,
        body=motion.body,
        title=motion.stored_title,
        text=motion.text,
        decision_class=motion.judged_as,
        channel=Channel.MEETING,
        can_ask=False,
        under=f"{item.title}\n{item.words}",
        after=motion.again_of or "",
        matter=motion.matter,
        agreed=True,
    )
    return find_cost_doubt(form, collect_earlier_text(tx, body, form), None, tx.terms(body.terms).currency) is not None


def permitted(
    tx: Transaction,
    body: Body,
    draft: OpenDecision | Draft,
    *,
    closes_at: datetime | None = None,
    now: datetime | None = None,
) -> Finding:
    """Check whether the terms let the proposer open this decision in any of their seats, and return the finding.

    If the terms put consensus first between meetings, it is the consensus round that opens, and not yet the vote.
    """
    terms = tx.terms(body.terms)
    if draft.decision_class in terms.special:
        cost = draft.amount_pence if isinstance(draft, Draft) else parse_amount(draft.amount)
        terms = at_cost(terms, cost if isinstance(cost, int) else None)
    findings = [
        may_open(
            terms,
            by=actor,
            decision_class=draft.decision_class,
            channel=draft.channel,
            reason=draft.reason,
            consensus_tried=draft.channel is Channel.REMOTE,
            closes_at=closes_at,
            now=now,
            holidays=() if now is None else bank_holidays(terms.holidays, now.year),
            chair_away=can_vice_chair_act(tx, body.id, terms),
        )
        for actor in list_opening_actors(tx, body.id, terms, draft.opened_by or tx.act.person, draft.channel)
    ]
    finding = next((finding for finding in findings if finding.met), findings[0])
    return explain_to_deputy(tx, body, draft.opened_by or tx.act.person, draft.channel, finding)


def explain_to_deputy(tx: Transaction, body: Body, person: str, way: Channel, finding: Finding) -> Finding:
    """Tell a deputy who may open a decision, instead of that they are not a member. Return any other finding as is."""
    terms = tx.terms(body.terms)
    rule = terms.channels[way]
    is_refused_action = way is Channel.URGENT and finding.code in ("no-seat", "may-not-open")
    if (
        is_refused_action
        and terms.channels[Channel.REMOTE].allowed
        and list_covered_offices(tx, body.id, terms, person)
    ):
        code = "deputy-may-not-act-alone"
        return not_met(code, rule, who=named(rule.opened_by))
    if finding.code != "no-seat":
        return finding
    if all(cover.person != person for cover in list_current_cover(tx, body.id, MandateKind.ALTERNATE)):
        return finding
    code = "deputy-may-not-open"
    return not_met(code, rule, channel=way.value, who=named(rule.opened_by))


def _check_period(tx: Transaction, body: Body, form: OpenDecision, deadline: Deadline, now: datetime) -> Finding | None:
    """Return a finding if the deadline makes the voting period too short or too long. Other problems are ignored."""
    if form.decision_class not in tx.terms(body.terms).classes:
        return None
    finding = permitted(tx, body, form, closes_at=deadline.instant, now=now)
    return finding if FIELD_OF.get(finding.code) == "date" else None


def _check_day(tx: Transaction, body: Body, form: OpenDecision, zone: str, now: datetime) -> Finding | None:
    """Return a finding if even the last minute of the chosen day is too early for the deadline."""
    last = parse_deadline(form.date, LAST_MINUTE, zone)
    if isinstance(last, Finding):
        return None
    if last.instant <= now:
        return _explain_past(zone, now)
    finding = _check_period(tx, body, form, last, now)
    return finding if finding is not None and finding.code in TOO_SHORT else None


def _add_error(errors: dict[str, Finding], field: str, finding: Finding | None) -> None:
    if finding is not None:
        errors[field] = finding


def _read_deadline(
    terms: Terms, form: OpenDecision, zone: str, now: datetime, errors: dict[str, Finding]
) -> Deadline | None:
    """Parse and validate the deadline, adding any problems to `errors`.

    Return None if it is missing or unreadable, or if none is needed: at a meeting, or when one person decides alone.
    """
    rule = terms.channels.get(form.channel)
    if form.channel is Channel.MEETING or (rule is not None and rule.alone):
        return None
    if form.hours > 0:
        closes = now + timedelta(hours=form.hours, minutes=1) - timedelta.resolution
        closes = closes.astimezone(UTC).replace(second=0, microsecond=0)
        return Deadline(instant=closes, entered=f"{closes:%Y-%m-%dT%H:%M}", zone="UTC")
    for field in ("date", "time"):
        if not getattr(form, field).strip():
            errors[field] = Finding(code="deadline-missing", met=False, reading="entry")
            return None
    deadline = parse_deadline(form.date, form.time, zone, form.which)
    if isinstance(deadline, Finding):
        errors["date" if deadline.code == "deadline-unreadable" else "time"] = deadline
        return None
    if deadline.entered.endswith(MIDNIGHT):
        day = date.fromisoformat(form.date.strip())
        facts = {"day": day.isoformat(), "before": (day - timedelta(days=1)).isoformat()}
        errors["time"] = Finding(code="deadline-at-midnight", met=False, facts=facts, reading="entry")
    if deadline.instant <= now:
        errors["date"] = _explain_past(zone, now)
    elif deadline.instant > now + timedelta(days=FARTHEST_DAYS):
        errors["date"] = Finding(code="deadline-too-far", met=False, facts={"days": FARTHEST_DAYS}, reading="entry")
    return deadline


def _explain_past(zone: str, now: datetime) -> Finding:
    return Finding(code="deadline-past", met=False, facts={"now": now.isoformat(), "zone": zone}, reading="entry")


def zone_of(tx: Transaction, terms: Terms, person: str) -> str:
    """Return the name of a person's time zone, which applies if a Python caller gives a deadline without one."""
    return clocks_of(tx.person(person), terms).key


def in_both(
    form: OpenDecision, title: str, text: str, errors: dict[str, Finding], currency: str = STERLING
) -> tuple[str, str]:
    """Return the title and text with their optional translations attached, and add any problems to `errors`.

    A translation may not name a sum that the original lacks, or members would be voting on different amounts.
    """
    if not form.elsewhere:
        return title, text
    translations = {"title": clean_text(form.title_there), "text": clean_text(form.text_there, lines=True)}
    sums = set(pounds_named(f"{title}\n{text}", currency).values())
    for name, limit in (("title", TITLE_LIMIT), ("text", TEXT_LIMIT)):
        translation = translations[name]
        extra_sums = [written for written, pence in pounds_named(translation, currency).items() if pence not in sums]
        problem = check_words(translation, name=name, limit=limit, required=False)
        if (unreadable := garbled(translation, currency)) not in f"{title}\n{text}":
            extra_sums.append(unreadable)
        if problem is None and (bad_sum := next(iter(extra_sums), "")):
            problem = Finding(code="sum-not-in-both", met=False, facts={"named": bad_sum}, reading="entry")
        if problem is not None:
            errors[f"{name}_{form.elsewhere}"] = problem
    return _with(title, form.elsewhere, translations["title"]), _with(text, form.elsewhere, translations["text"])


def _with(words: str, language: str, translation: str) -> str:
    return Title(words, {language: translation}) if translation else words


def check_room(count: int) -> FieldErrors | None:
    """Return an error if a vote would have too many papers."""
    if count <= MAX_UPLOADS:
        return None
    finding = Finding(code="vote-papers-too-many", met=False, facts={"most": MAX_UPLOADS}, reading="entry")
    return FieldErrors(errors={"file": finding})


def store_files(tx: Transaction, body: str, files: Sequence[CheckedFile]) -> tuple[str, ...]:
    """Store the files of a valid form, and return their IDs."""
    return tuple(store_upload(tx, body, file).id for file in files)


def with_files_stored(tx: Transaction, form: OpenDecision) -> OpenDecision:
    """Store a valid form's files, so that the form can wait for a check or a seconder without their bytes."""
    return replace(form, files=(), uploads=(*form.uploads, *store_files(tx, form.body, form.files)))


def list_papers(tx: Transaction, form: OpenDecision) -> list[str]:
    """Return the IDs of a form's stored papers: those that it keeps from an earlier vote or proposal, then its own."""
    earlier = form.papers_from or form.proposal or ("" if form.rescinds else form.after)
    source = (tx.decision(earlier) or tx.get(Proposal, earlier)) if earlier else None
    kept = (source.uploads or "").split() if source is not None and source.body == form.body else []
    return [
        upload.id
        for upload in filter(None, map(tx.upload, (*kept, *form.uploads)))
        if upload.id not in form.dropped and (upload.decision is None or can_read_upload(tx, upload, form.opened_by))
    ]


def attach_papers(tx: Transaction, decision: Decision, uploads: Sequence[str]) -> None:
    """Add stored papers to a decision, which from now on decides who may read them."""
    if not uploads:
        return
    tx.update_decision(decision.id, uploads=" ".join((*(decision.uploads or "").split(), *uploads)))
    for upload in uploads:
        tx.move_upload(upload, decision.id)
    data = {"ref": decision.ref, "uploads": list(uploads)}
    tx.log(decision.body, "slack:decision:papers-attached", data, decision=decision.id)


def list_allowed_hours(brief: OpeningBrief, decision_class: str = "") -> list[int]:
    """Return the offered lengths, in hours, for which the terms let this vote stay open."""
    kinds = _list_possible_types(brief.terms, decision_class) or tuple(list_types(brief.terms, Channel.REMOTE))
    return [hours for hours in OFFERED_HOURS if any(_can_last(brief, kind, timedelta(hours=hours)) for kind in kinds)]


def _can_last(brief: OpeningBrief, kind: DecisionClass, length: timedelta) -> bool:
    period = open_for(brief.terms, kind, Channel.REMOTE)
    if discussion(brief.terms, kind, Channel.REMOTE) is not None or length < period.least:
        return False
    # The deadline is rounded up to the minute, which would take it past a maximum of the same length.
    return period.at_most_hours is None or length < timedelta(hours=period.at_most_hours)


def _list_possible_types(terms: Terms, decision_class: str) -> tuple[DecisionClass, ...]:
    if decision_class in terms.classes:
        return (terms.classes[decision_class],)
    return find_default_types(terms, Channel.REMOTE) or ()


def choose_urgent_deadline(
    brief: OpeningBrief, decision_class: str = "", delay: timedelta = timedelta(minutes=1)
) -> dict[str, str]:
    """Return the local date and time: the first full hour that will still be allowed after `delay`."""
    kinds = _list_possible_types(brief.terms, decision_class)
    earliest = max((brief.earliest_of.get(kind.id, brief.earliest) for kind in kinds), default=brief.earliest)
    close = (earliest + delay + timedelta(minutes=59)).replace(minute=0).astimezone(ZoneInfo(brief.zone))
    time = f"{close:%H:%M}"
    return {"date": close.date().isoformat(), "time": "00:30" if time == "00:00" else time}  # Midnight is refused.
