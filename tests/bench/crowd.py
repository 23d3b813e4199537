"""Five hundred members of one body vote on one decision within ten seconds."""

import copy
import json
from datetime import timedelta
from itertools import pairwise
from pathlib import Path
from typing import Any
from urllib.request import urlopen

import bot.terms
from bot.rules.facts.record import Channel
from bot.services.bodies.adoption import AdoptBody, Adopted, adopt_body
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import Opened, open_decision
from bot.terms.strict_yaml import read_yaml
from storage.facts import Act
from storage.store import Store
from tests.bench import TEAM
from tests.support.clock import read_now
from tests.support.databases import postgres_url

MEMBERS, SECONDS = 500, 10
CHANNEL = "C0CLUSTER"


def crowd(members: int) -> list[str]:
    """Return the user IDs of this many seat holders."""
    return [f"U0CROWD{number}" for number in range(members)]


async def seat(store: Store, members: int) -> str:
    """Create a cluster with this many members, open a vote in it and return the decision's ID.

    The cluster has the shipped terms with extra seats.
    """
    terms: Any = copy.deepcopy(
        read_yaml((Path(bot.terms.__file__).parent / "cluster.yaml").read_text(), "cluster").data
    )
    terms["seats"] += [{"id": f"m{n}", "title": f"Member {n}"} for n in range(len(terms["seats"]), members)]
    people = crowd(members)
    third, half, three_quarters = -(-members // 3), members // 2 + 1, -(-3 * members // 4)
    fill = {
        "cluster_name": "Crowd", "members": members, "quorum": third, "majority": half, "three_quarters": three_quarters,
        "agreed_on": "2026-02-10", "review_on": "2027-02-10",
    }  # fmt: skip
    adopted = await store.run(
        adopt_body,
        AdoptBody(
            act=Act(team=TEAM, person="U00", request=""), key="crowd", name="Crowd", channel=CHANNEL, terms=terms, fill=fill,
            seats={entry["id"]: person for entry, person in zip(terms["seats"], people, strict=True)}, attendees={},
            officers={"signatory": ("U0SIGN",), "secretariat": ("U0SECRETARY",)}, meetings=(),
        ),
    )  # fmt: skip
    assert isinstance(adopted, Adopted), adopted
    opened = await store.run(
        open_decision,
        OpenDecision(
            act=Act(team=TEAM, person=people[0], request="", via="bench"), body=adopted.body, title="A clinic", text="Why",
            decision_class="financial", channel=Channel.REMOTE, amount="12500", time="17:00",
            date=(read_now().date() + timedelta(days=60)).isoformat(), can_ask=True,
        ),
    )  # fmt: skip
    assert isinstance(opened, Opened), opened
    return opened.decision


def gaps(calls: list[dict[str, Any]]) -> list[float]:
    """Return the seconds between consecutive updates of the card, as the mock Slack server timed them."""
    times = sorted(call["at"] for call in calls if call["channel"] == CHANNEL)
    return [later - earlier for earlier, later in pairwise(times)]


def show() -> None:
    """Print, for each database, how long acknowledgements took and how often the card was rendered."""
    from tests.bench.votes import load, server  # avoids a circular import

    for name, database in (("SQLite", ""), ("PostgreSQL", postgres_url())):
        with server("slack", "0") as slack:
            with server("crowd", "0", slack["url"], database) as target:
                order = {"kind": "open", "a_second": MEMBERS // SECONDS, "count": MEMBERS, "people": crowd(MEMBERS)}
                figures = load(target, warm_up=0, **order)
            with urlopen(slack["url"].replace("/api/", "/calls")) as response:  # noqa: S310  # the local mock Slack server
                intervals = gaps(json.load(response))
        print(
            f"  {name:<12}{MEMBERS} members in {SECONDS} s: median {figures['median_ms']:.1f} ms, p99 {figures['p99_ms']:.1f} ms "
            f"(goal 1000), last {figures['last_ms']:.0f} ms, refused or failed {figures['wrong']:.0f}; the card was drawn "
            f"{len(intervals) + 1} times, {min(intervals, default=0):.2f} s apart at the least",
            flush=True,
        )
