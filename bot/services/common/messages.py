"""Which messages an act owes: to the channel, to a person, to those in charge; and cards that many votes share."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.services.common.roles import Role

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping

    from bot.rules.terms.parts import Terms
    from storage.facts import Body, CastBallotFact, Decision
    from storage.transaction import Transaction


def get_body(tx: Transaction, decision: Decision) -> Body:
    """The body that a decision is of. LookupError never happens: the database holds them together."""
    body = tx.body(decision.body)
    if body is None:
        raise LookupError(decision.body)
    return body


def list_members(tx: Transaction, body: str) -> tuple[str, ...]:
    """Everybody who holds a seat now, each once."""
    return tuple(dict.fromkeys(person for person in tx.holders(body).values() if person is not None))


def refresh_card(tx: Transaction, decision: Decision) -> None:
    """The card in the channel is to be drawn anew; however many acts ask for it, one message answers them.

    For a decision at a meeting, so is the meeting's panel: quorum and votes changed. Where the meeting agreed without a
    vote, the result says it all, and there is no card besides.
    """
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    if tabled is not None and tabled.agreed:
        for kind in ("card", "result"):  # earlier versions posted both
            tx.redraw(key=f"{kind}:{decision.id}")
    else:
        _to_channel(tx, "card", decision, decision.id, share=True)
    if tabled is not None:
        tx.post(
            "meeting-panel",
            body=decision.body,
            to=get_body(tx, decision).channel,
            key=f"meeting-panel:{tabled.meeting}",
            data={"meeting": tabled.meeting},
            share=True,
        )


def announce(
    tx: Transaction, kind: str, decision: Decision, data: Mapping[str, object] | None = None, *, about: str = ""
) -> None:
    """One message in the body's channel: once for this decision, or once for what it is `about`.

    What is said of a confidential one besides how it ended goes to each member instead.
    """
    if decision.confidential is not None and kind != "result":
        for person in list_members(tx, decision.body):
            notify(tx, kind, decision, person, about or decision.id, data=data)
        return
    _to_channel(tx, kind, decision, about or decision.id, data=data)


def notify(
    tx: Transaction,
    kind: str,
    decision: Decision,
    person: str,
    about: str,
    *,
    data: Mapping[str, object] | None = None,
    anew: bool = False,
) -> None:
    """One message to one person; `about` (an id) makes it one of its kind, so that a repeat adds nothing.

    `anew`: the message that was owed is to be drawn again; what it asked has been answered, or is asked no more.
    """
    tx.post(
        kind,
        body=decision.body,
        to=person,
        key=f"{kind}:{about}:{person}",
        decision=decision.id,
        data=dict(data or {}),
        share=anew,
    )


def refresh_notification(
    tx: Transaction,
    kind: str,
    decision: Decision,
    person: str,
    about: str,
    *,
    data: Mapping[str, object] | None = None,
) -> None:
    """A message that `tell` owed is to be drawn anew."""
    notify(tx, kind, decision, person, about, data=data, anew=True)


def send_confidential_copies(tx: Transaction, decision: Decision, *, but: Collection[str] = ()) -> None:
    """Owe each member a confidential decision whole, or have it drawn anew: the channel has it without its words.

    `but`: who has something else in its place.
    """
    if decision.confidential is not None:
        for person in (one for one in list_members(tx, decision.body) if one not in but):
            notify(tx, "matter-told", decision, person, decision.id, anew=True)


def refresh_receipt(tx: Transaction, ballot: CastBallotFact) -> None:
    """What became of a vote since stands in its receipt."""
    tx.redraw(key=f"receipt:{ballot.decision}:{ballot.id}:{ballot.cast_by}")


def notify_about_body(
    tx: Transaction, kind: str, body: Body, person: str, about: str, *, data: Mapping[str, object], anew: bool = False
) -> None:
    """Owe one person a message about a body, and not about one of its decisions."""
    tx.post(kind, body=body.id, to=person, key=f"{kind}:{about}:{person}", data=dict(data), share=anew)


def is_decided_alone(tx: Transaction, decision: Decision) -> bool:
    """Whether one person takes it alone: the channel then has one message of it, its card, and no result besides."""
    return tx.terms_on(decision).channels[decision.channel].alone


def refresh_result(tx: Transaction, decision: Decision) -> None:
    """The result is to be drawn anew, in the channel and where members were told alone: something followed since."""
    secretariat = tx.officers(decision.body, Role.SECRETARIAT)
    for person in {decision.opened_by, *list_members(tx, decision.body), *secretariat}:
        tx.redraw(key=f"result-notice:{decision.id}:{person}")
    if is_decided_alone(tx, decision):
        tx.redraw(key=f"result:{decision.id}")  # earlier versions posted one
        return
    _to_channel(tx, "result", decision, decision.id, share=True)


def _to_channel(
    tx: Transaction,
    kind: str,
    decision: Decision,
    about: str,
    *,
    data: Mapping[str, object] | None = None,
    share: bool = False,
) -> None:
    body = get_body(tx, decision)
    tx.post(
        kind,
        body=body.id,
        to=body.channel,
        key=f"{kind}:{about}",
        decision=decision.id,
        data=dict(data or {}),
        share=share,
    )


def describe_body(body: Body, terms: Terms) -> dict[str, object]:
    """What every such message says of the body: its name, its channel, its own words for chair and alternate."""
    return {"body_name": body.name, "channel": body.channel, "words": dict(terms.words), "zone": terms.time_zone}


def notify_channel(tx: Transaction, kind: str, body: Body, about: str, data: Mapping[str, object]) -> None:
    """One message in the body's channel, once for what it is `about`."""
    tx.post(kind, body=body.id, to=body.channel, key=f"{kind}:{about}", data=dict(data))
