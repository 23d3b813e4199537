"""Tell a member and the officers that marking an open vote confidential has shut out the member's deputy."""

from bot.services.participants.body_roles import in_charge
from bot.services.participants.confidentiality import can_read_decision
from bot.services.results.rules_input import load_facts
from bot.services.shared_writes.messages import notify_each_time
from storage.facts import Decision, OfferState
from storage.transaction import Transaction

SHUT_OUT = "deputy-shut-out"


def report_unconfirmed_deputies(tx: Transaction, decision: Decision) -> None:
    """A deputy by email reads confidential business only once an officer has confirmed their address."""
    facts = load_facts(tx, decision)
    for cover in facts.nominations:
        if cover.state is not OfferState.ACCEPTED or cover.person not in facts.unconfirmed:
            continue
        member = facts.holders.get(cover.seat) or cover.nominated_by
        chairs, secretaries = in_charge(tx, decision.body, tx.terms_on(decision))
        data = {"deputy": cover.person, "member": member}
        for person in sorted({member, *chairs, *secretaries}):
            if can_read_decision(tx, decision, person):
                notify_each_time(tx, SHUT_OUT, decision, person, cover.id, data=data)
