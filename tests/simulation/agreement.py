"""Check that every screen and newly made file agrees with a decision's card: is it final, and may money be spent?

`surfaces` renders what people see, and `status_words` reads it. Quorate is never asked for a status.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from email.message import EmailMessage
from typing import Any

from bot.demo.simulator import SlackSimulator
from bot.services.decisions.budgets import BudgetsQuery
from storage import tables
from storage.facts import Act, Body, Decision, DecisionState
from storage.store import Store
from storage.transaction import Transaction
from tests.simulation.status_words import Standing
from tests.simulation.surfaces import Statement, Surfaces, read_correction_email, read_email, read_message, read_summary
from tests.support.faults.slack_requests import rows
from tests.support.stories.workspace import text_of
from tests.support.views.reading import read

_OTHER_WORDS = {
    r"^Replaced": re.compile(r"\b(Reopened|Reconsidered)\b"),
    r"^(Chair’s action|Urgent decision)": re.compile(r"\bCarried\b"),
}
"""By the start of a card's headline, the words that people must not be given instead."""
_AWAITS_ROUTINE_STEP = re.compile(r"(?s)Carried, not yet final.*(until this is signed|ratif)")
RESULT_EMAILS = ("result-notice", "urgent-decided", "result-corrected")
_AWAITS_SIGNATURE = re.compile(r"to sign by|can still sign|can sign or veto")
_DISPUTED_AND_PUT_AGAIN = re.compile(r"(?s)\W*Result disputed.*This decision has been replaced by")
_LACKS_COST = re.compile(r"(?s)\W*Carried, but no spending is authorised.*[Cc]ost (was )?not stated")
_COUNTED = {
    "a signature": (r"to sign by|can still sign", r"(\d+) (?:decisions? unsigned|signatures? (?:overdue|declined))"),
    "ratification": (
        r"subject to ratification|to ratify (on|at)",
        r"(\d+) (?:decisions? to ratify|ratifications? over)",
    ),
    "approval": (r"organisation’s approval", r"(\d+) decisions? awaiting approval"),
    "confirmation": (r"\A\W*(To be confirmed|Result disputed)", r"(\d+) results? (?:to confirm|disputed)"),
}
"""For each step, how a card says that it is awaited, and how the committee's page counts it."""


@dataclass
class AgreementCheck:
    """`letters` is the demo's mailbox. `surfaces` collects the names of those that have said how a decision stands."""

    store: Store
    slack: SlackSimulator
    letters: Sequence[EmailMessage] = ()
    has_part: Callable[[str, str, str], bool] = lambda *_: True
    """Whether a recipient still has a part in a committee or its decision. If not, their messages stay as they were."""
    surfaces: set[str] = field(default_factory=set)
    _cards: dict[str, str] = field(default_factory=dict)

    async def list_problems(self, *, only_changed: bool = False) -> list[str]:
        """Check every decision now, and return a summary of each disagreement, with its details in brackets.

        With `only_changed`, skip the decisions whose card is the same as when it was last checked.
        """

        def find_reader(tx: Transaction, query: BudgetsQuery) -> str:
            people = (*tx.officers(query.body, "secretariat"), *tx.holders(query.body).values())
            return next(filter(None, people), "")

        def check(tx: Transaction, query: BudgetsQuery) -> list[str]:
            return list(self._check_body(tx, bodies[query.body], sent, only_changed=only_changed))

        closed = await rows(self.store, tables.Decisions, "body", state=DecisionState.CLOSED.value)
        bodies = {body.id: body for body in await self.store.bodies() if {"body": body.id} in closed}
        columns = ("number", "id", "kind", "to", "decision", "data", "sent_channel", "sent_ts")
        sent = await rows(self.store, tables.Outbox, *columns, state="sent") if bodies else []
        problems = []
        for body in bodies.values():
            query = BudgetsQuery(act=Act(team=body.team, person="", request="", via="story"), body=body.id)
            act = Act(team=body.team, person=await self.store.read(find_reader, query), request="", via="story")
            problems += await self.store.read(check, BudgetsQuery(act=act, body=body.id))
        return list(dict.fromkeys(problems))

    def _check_body(
        self, tx: Transaction, body: Body, sent: Sequence[Mapping[str, Any]], *, only_changed: bool
    ) -> Iterator[str]:
        surfaces, texts, has_changed = Surfaces(tx, body), [], False
        for decision in tx.decisions(body.id, DecisionState.CLOSED, limit=1000):
            card, text = surfaces.read_card(decision)
            texts.append(text)
            if only_changed and self._cards.get(decision.id) == text:
                continue
            self._cards[decision.id], has_changed = text, True
            if card.reading == (None, None):
                yield f"the card can't be read ({decision.ref}: {card.text})"
            for statement in (*surfaces.list_statements(decision), *self._read_sent(decision, sent, surfaces)):
                if statement.reading != (None, None):
                    self.surfaces.add(statement.surface)
                for topic in _compare(card, text, statement):
                    quoted = f"{decision.ref}: {card.text!r}, {card.reading.may_spend}, but {statement.text!r}"
                    yield f"disagrees with the card: {statement.surface}, {topic} ({quoted})"
        for name, page in surfaces.read_overviews().items() if has_changed else ():
            self.surfaces.add(name)
            yield from (f"disagrees with the card: {name}, {topic} ({page!r})" for topic in _count(texts, page))

    def _read_sent(
        self, decision: Decision, sent: Iterable[Mapping[str, Any]], surfaces: Surfaces
    ) -> Iterator[Statement]:
        """Read the messages that are in Slack now, and the last email about the result that each member was sent."""
        emails = {}
        for row in sorted(sent, key=lambda row: row["number"]):
            channel = self.slack.world.channels.get(row["sent_channel"])
            blocks = channel and (post := channel.messages.get(row["sent_ts"])) and post.blocks
            if blocks and not self.has_part(row["to"], decision.body, decision.id):
                continue
            if blocks and row["decision"] == decision.id:
                yield read_message(f"a sent {row['kind']}", blocks)
            elif blocks and row["kind"] == "meeting-over":
                if (number := surfaces.find_item(decision, row["data"]["meeting"])) is not None:
                    yield from read_summary("a sent summary", read(blocks), decision, number)
            elif row["decision"] == decision.id and row["kind"] in RESULT_EMAILS:
                emails.setdefault(row["to"], []).append(row)
        for messages in emails.values():
            if any(row["kind"] != "result-corrected" for row in messages):
                yield from self._read_last_email(messages)

    def _read_last_email(self, messages: Sequence[Mapping[str, Any]]) -> Iterator[Statement]:
        """A correction's email stands in for the result's, unless it says only that a hold has ended."""
        for letter in reversed(self.letters):
            kind = next((row["kind"] for row in messages if row["id"] in letter["Message-ID"]), None)
            if kind and "has been settled" not in letter["Subject"]:
                reader = read_correction_email if kind == "result-corrected" else read_email
                yield reader("the last email", text_of(letter))
                return


def _compare(card: Statement, card_text: str, other: Statement) -> Iterator[str]:
    """Yield each topic on which a statement contradicts the card."""
    standing, may_spend = card.reading
    is_in_force = standing is Standing.FINAL or (standing is Standing.WAITING and may_spend)
    if is_in_force and other.surface == "the last email" and _AWAITS_ROUTINE_STEP.search(other.text):
        return  # A result is not emailed again when it is signed or ratified.
    is_put_again = (standing, other.reading.standing) == (Standing.ENDED, Standing.REPLACED)
    is_put_again |= other.reading.standing is Standing.REPLACED and bool(_DISPUTED_AND_PUT_AGAIN.match(card_text))
    if standing is not None and other.reading.standing not in (None, standing) and not is_put_again:
        yield f"{other.reading.standing} instead of {standing}"
    if "£" in card_text and may_spend is not None and other.reading.may_spend is (not may_spend):
        yield "forbids spending" if may_spend else "allows spending"
    if other.is_minute and _LACKS_COST.match(card_text) and other.reading.standing is not Standing.FINAL:
        yield "does not say that it was carried"
    if other.asks_to_sign and not _AWAITS_SIGNATURE.search(card_text):
        yield "asks for a signature"
    if other.row is not None and other.row["status_code"] == "awaiting" and not other.row["waiting_for"]:
        yield "does not say what it waits for"
    for headline, other_words in _OTHER_WORDS.items():
        is_that_state = re.search(headline, re.sub(r"^\W+", "", card.text))
        if is_that_state and not other.is_export and (word := other_words.search(other.text)):
            yield f"says {word[0]}"


def _count(cards: Sequence[str], page: str) -> Iterator[str]:
    """Yield each step that more cards wait for than the page counts, or that it counts although no card waits."""
    is_settled = not any(re.match(r"\W*[⏳⚠🛑]", card) for card in cards)
    for step, (on_card, on_page) in _COUNTED.items():
        awaited = sum(bool(re.search(on_card, card)) for card in cards if not _DISPUTED_AND_PUT_AGAIN.match(card))
        counted = sum(map(int, re.findall(on_page, page)))
        if counted < awaited:
            yield f"leaves out {step}"
        elif counted and is_settled and step != "confirmation":  # Minutes and appointments are confirmed too.
            yield f"waits for {step}"
