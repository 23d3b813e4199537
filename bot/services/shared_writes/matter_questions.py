"""Record the links that a form made or denied, and put the open questions to the Chair."""

from collections.abc import Iterable, Mapping

from bot.services.matters.interests import list_interests
from bot.services.participants.acting_chair import list_acting_chairs
from bot.services.participants.confidentiality import is_form_kept_from
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.seats import seated_under
from bot.services.results.earlier_matters import (
    Doubt,
    Links,
    Occasion,
    can_read,
    describe_with_number,
    find_matter,
    find_occasion,
    has_conflict,
)
from bot.services.shared_writes.messages import notify_about_body, retire_closed_request
from storage.facts import Body, Decision
from storage.facts.matter_questions import MatterQuestion
from storage.transaction import Transaction


def record_links(tx: Transaction, body: Body, links: Links, later: Occasion, person: str) -> None:
    """Log what `person` linked a new decision or item to, and tell the Chair of what they did not link it to."""
    for earlier in links.same:
        data = {"earlier": earlier.occasion.id, "later": later.id, "by": person}
        tx.log(body.id, "slack:matter:linked", data, decision=_get_decision_id(later))
    for doubt in links.doubts:
        if not doubt.needs_confirming and doubt.earlier.id != later.matter:
            raise_question(tx, body, doubt, person, later=later)


def raise_question(
    tx: Transaction,
    body: Body,
    doubt: Doubt,
    person: str,
    *,
    later: Occasion | None = None,
    form: Mapping[str, object] | None = None,
) -> MatterQuestion:
    """Store a question about `later`, or about the chair's action in `form`, and send it to the first reviewer."""
    earlier = doubt.earlier.occasion
    reviewers = list_reviewers(tx, body, earlier, later, besides=person if doubt.denied else "")
    reviewers = [reviewer for reviewer in reviewers if not is_form_kept_from(tx, body.id, form, reviewer)]
    question = MatterQuestion(
        team=tx.team,
        id=tx.new_id(),
        body=body.id,
        earlier=earlier.id,
        later=later.id if later else "",
        typed_by=person,
        typed_at=tx.now(),
        denied=doubt.denied,
        conflicted=doubt.conflicted,
        asked=choose_reviewer(tx, body, reviewers),
        form=form,
    )
    tx.add(question)
    data = {"question": question.id, "earlier": earlier.id, "later": question.later, "by": person}
    event = "slack:matter:denied" if doubt.denied else "slack:matter:questioned"
    tx.log(body.id, event, {**data, "asked": question.asked}, decision=_get_decision_id(later))
    send_question(tx, body, question, question.asked)
    for covered in list_covered(tx, question):
        replaced = {"question": covered.id, "is_replaced": True}
        notify_about_body(tx, "matter-question", body, covered.asked, covered.id, data=replaced, anew=True)
    return question


def list_covered(tx: Transaction, question: MatterQuestion) -> list[MatterQuestion]:
    """Return the open questions about a motion's agenda item that the question about the motion asks again.

    One request and one answer serve for both. An answer about the item never covers a motion, whose wording may differ.
    """
    motion, (matter, _) = tx.decision(question.later), find_matter(tx, question.earlier)
    if motion is None or not matter or not question.asked:
        return []
    items = {item.id for item in tx.matter_items(motion.matter)}
    return [
        other
        for other in tx.open_matter_questions(question.body)
        if other.later in items and other.asked == question.asked and other.typed_at <= question.typed_at
        if find_matter(tx, other.earlier)[0] == matter
    ]


def list_possible_matters(tx: Transaction, decision: Decision) -> set[str]:
    """Return the earlier matters that a decision's matter may be part of, because no one has reviewed the question."""
    pairs = (
        (find_occasion(tx, question.earlier), find_occasion(tx, question.later))
        for question in tx.open_matter_questions(decision.body)
    )
    matters = {earlier.matter for earlier, later in pairs if earlier and later and later.matter == decision.matter}
    return matters - {decision.matter}


def list_reviewers(
    tx: Transaction, body: Body, earlier: Occasion, later: Occasion | None = None, *, besides: str = ""
) -> list[str]:
    """Return who may say whether two matters are the same, in the order in which they rule on interests.

    They must be free of any conflict in either matter, and able to read both. `besides` is the person whose
    "No" is to be reviewed.
    """
    others = (person for person in list_possible_reviewers(tx, body) if person != besides)
    people = select_reviewers(tx, others, earlier.matter, earlier)
    return select_reviewers(tx, people, later.matter, later) if later else people


def choose_reviewer(tx: Transaction, body: Body, reviewers: list[str]) -> str:
    """Return the one of these who is asked, or "" if there are none."""
    return next(iter(list_acting_chairs(tx, body, may=reviewers.__contains__) or reviewers), "")


def select_reviewers(tx: Transaction, people: Iterable[str], matter: str, occasion: Occasion | None) -> list[str]:
    """Return those of `people` who have no conflict in a matter, and can read `occasion` if one is given."""
    interests = list_interests(tx, matter)
    free = (person for person in people if not has_conflict(interests, person))
    return [person for person in free if occasion is None or can_read(tx, occasion, person)]


def list_possible_reviewers(tx: Transaction, body: Body) -> list[str]:
    """Return the people who may preside, and then the secretariat."""
    terms = tx.terms(body.terms)
    holders = seated_under(tx, body.id, terms)
    people = (*(holders.get(seat) for seat in terms.may_preside), *tx.officers(body.id, SECRETARIAT))
    return [person for person in dict.fromkeys(people) if person]


def send_question(tx: Transaction, body: Body, question: MatterQuestion, person: str, *, outcome: str = "") -> None:
    """Send or refresh a person's message about a question. `outcome` says what became of a chair's action."""
    if person and (data := describe_question(tx, question, person)):
        notify_about_body(tx, "matter-question", body, person, question.id, data=data | {"outcome": outcome}, anew=True)


def withdraw_questions(tx: Transaction, body: Body, motion: Decision) -> None:
    """Clear the unanswered questions about a motion that was removed as a slip. A new entry is asked about afresh."""
    for question in tx.all(MatterQuestion, body=body.id, later=motion.id):
        if question.asked and question.answered_at is None:
            data = {"question": question.id, "is_withdrawn": True}
            notify_about_body(tx, "matter-question", body, question.asked, question.id, data=data, anew=True)
            restore_item_questions(tx, body, question)


def restore_item_questions(tx: Transaction, body: Body, ended: MatterQuestion) -> None:
    """Bring back the requests that a motion's question replaced, if it has ended without answering them."""
    for covered in list_covered(tx, ended):
        if not any(covered in list_covered(tx, other) for other in tx.open_matter_questions(body.id)):
            retire_closed_request(tx, "matter-question", covered.id, covered.asked, flag="is_replaced")
            send_question(tx, body, covered, covered.asked)


def describe_question(tx: Transaction, question: MatterQuestion, person: str) -> dict[str, object]:
    """Return the data for showing a question to a person. It is empty if the earlier matter no longer exists."""
    earlier, later = find_occasion(tx, question.earlier), find_occasion(tx, question.later)
    if earlier is None:
        return {}
    form = question.form or {}
    body = tx.body(question.body) if form else None
    items = filter(None, map(tx.item, dict.fromkeys(other.later for other in list_covered(tx, question))))
    return {
        "question": question.id,
        "earlier": describe_with_number(tx, earlier, person),
        "later": describe_with_number(tx, later, person) if later else {"title": form.get("title", "")},
        "items": [describe_with_number(tx, item, person) for item in items],
        "text": form.get("text", ""),
        "person": question.typed_by,
        "denied": question.denied,
        "held": question.form is not None,
        "delegated": body is not None and tx.terms(body.terms).is_urgent_delegated,
        "has_no_interests": not list_interests(tx, earlier.matter),
        "same": question.same,
        "by": question.answered_by or "",
    }


def _get_decision_id(occasion: Occasion | None) -> str | None:
    return occasion.id if isinstance(occasion, Decision) else None
