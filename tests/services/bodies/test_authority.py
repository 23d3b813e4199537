import ast
from pathlib import Path

import pytest

import bot.services
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice, Ruling
from bot.rules.terms.reading import read_terms
from bot.services.agenda.adding_items import BringToMeeting, bring_to_meeting
from bot.services.alternates.nominations import (
    AnswerNomination,
    NominateAlternate,
    answer_nomination,
    nominate_alternate,
)
from bot.services.alternates.stand_ins import NameVoteStandIn, name_vote_stand_in
from bot.services.checks.permissions import PERMISSIONS, Matter, Phase, Role, check_role
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.decisions.confidentiality import Disclose, MarkDecision, disclose, mark_decision
from bot.services.decisions.editing import ChangeVote, EditTitle, ExtendVote, change_vote, edit_title, extend_vote
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.services.votes.proxies import (
    AnswerProxy,
    CastForProxy,
    GiveProxy,
    RevokeProxy,
    answer_proxy,
    cast_for_proxy,
    give_proxy,
    revoke_proxy,
)
from tests.authority import COMMITTEE, PAGE, written
from tests.services import body_acts, deciding_acts, duty_acts, interest_acts, mandate_acts
from tests.services.bodies.helpers.authority import EVERYBODY, probe
from tests.support.permission_words import ACTS as ACT_WORDS
from tests.support.permission_words import ROLES, STAGES
from tests.support.rules.finding_codes import CODES as RULES_CODES
from tests.support.services.alternates.alternates import nominate
from tests.support.services.conflicts.conflicts import declare
from tests.support.services.refusal_codes import CODES
from tests.support.services.world import (
    ATTENDING,
    COLLEAGUE,
    FILL,
    MEETING,
    OTHER,
    PEOPLE,
    SEATS,
    SECRETARY,
    SIGNATORY,
    refused,
    terms_data,
)

MEMBERS = frozenset(PEOPLE.values())
ALLOWED = {
    "open": {
        "withdrawal": {PEOPLE["lead"]},
        "marking": {PEOPLE["lead"], SECRETARY},
        "disclosure": {PEOPLE["lead"]},
        "title": {PEOPLE["lead"], SECRETARY},
        "vote-stand-in": {PEOPLE["lead"]},
        "extension": {PEOPLE["lead"]},
        "vote-paper": {PEOPLE["lead"], SECRETARY},
        "ballot": MEMBERS,
        "conflict": MEMBERS,
        "ruling": {PEOPLE["lead"]},
        "nomination": MEMBERS,
        "nomination-answer": {COLLEAGUE},
        "proxy": MEMBERS - {PEOPLE["nursing"]},
        "proxy-vote": {PEOPLE["medicines"]},
        "proxy-answer": {PEOPLE["gp"]},
        "proxy-revocation": {PEOPLE["ahp"]},
    },
    "closed": {
        "marking": {PEOPLE["lead"], SECRETARY},
        "disclosure": {PEOPLE["lead"]},
        "title": {PEOPLE["lead"], SECRETARY},
        "signature": {SIGNATORY},
        "ratification": {PEOPLE["lead"], SECRETARY},
        "agenda-after-vote": {*MEMBERS, *ATTENDING.values(), SECRETARY},
    },
    "withdrawn": {"marking": {PEOPLE["lead"], SECRETARY}, "disclosure": {PEOPLE["lead"]}},
}


async def matter(world, state):
    """A decision in that state, with a conflict to rule on and two offers to answer, made while it was open."""
    decision = await world.opened()
    conflict = await declare(world, decision, "pharmacy")
    nominated = await nominate(world, decision)
    facts = {"decision": decision, "holder_person": PEOPLE["gp"], "instruction": Choice.FOR}
    given = await world.do(give_proxy, GiveProxy, PEOPLE["ahp"], **facts)
    freely = {"decision": decision, "holder_person": PEOPLE["medicines"], "instruction": None}
    free = await world.do(give_proxy, GiveProxy, PEOPLE["optometry"], **freely)
    await world.do(answer_proxy, AnswerProxy, PEOPLE["medicines"], proxy=free.proxy, accept=True)
    if state == "closed":
        await world.votes(decision, SEATS)
        await world.close(decision)
        world.now = MEETING
    if state == "withdrawn":
        await world.do(withdraw_decision, WithdrawDecision, PEOPLE["lead"], decision=decision, reason="Not needed")
    return {
        "withdrawal": (withdraw_decision, WithdrawDecision, {"decision": decision, "reason": "Not needed"}),
        "marking": (mark_decision, MarkDecision, {"decision": decision, "reason": "Staffing"}),
        "disclosure": (disclose, Disclose, {"decision": decision}),
        "title": (edit_title, EditTitle, {"decision": decision, "title": "Wound clinics"}),
        "vote-paper": (change_vote, ChangeVote, {"decision": decision, "note": "See the quote."}),
        "vote-stand-in": (name_vote_stand_in, NameVoteStandIn, {"decision": decision, "person": PEOPLE["gp"]}),
        "extension": (extend_vote, ExtendVote, {"decision": decision, "date": "2026-12-02", "time": "17:00"}),
        "agenda-after-vote": (bring_to_meeting, BringToMeeting, {"decision": decision}),
        "ballot": (cast_ballot, CastBallot, {"decision": decision, "choice": Choice.FOR}),
        "conflict": (declare_conflict, DeclareConflict, {"decision": decision, "kind": "personal", "nature": "Kin"}),
        "ruling": (rule_on_conflict, RuleOnConflict, {"conflict": conflict.conflict, "ruling": Ruling.SPEAK}),
        "nomination": (nominate_alternate, NominateAlternate, {"decision": decision, "person": OTHER}),
        "nomination-answer": (
            answer_nomination,
            AnswerNomination,
            {"nomination": nominated.nomination, "accept": True},
        ),
        "proxy": (give_proxy, GiveProxy, {**facts, "holder_person": PEOPLE["nursing"]}),
        "proxy-answer": (answer_proxy, AnswerProxy, {"proxy": given.proxy, "accept": True}),
        "proxy-revocation": (revoke_proxy, RevokeProxy, {"proxy": given.proxy}),
        "signature": (sign, Sign, {"decision": decision, "signed": True}),
        "ratification": (ratify, Ratify, {"decision": decision, "ratified": True, "present": SEATS}),
        "proxy-vote": (cast_for_proxy, CastForProxy, {"proxy": free.proxy, "choice": Choice.FOR}),
        **await deciding_acts.acts(world, state),
        **await interest_acts.acts(world),
        **await body_acts.acts(world),
        **await mandate_acts.acts(world),
        **await duty_acts.acts(world),
    }


@pytest.mark.e2e
@pytest.mark.parametrize("state", ["open", "closed", "withdrawn"])
async def test_each_act_is_for_those_whom_the_table_names_and_for_nobody_else(world, state):
    acts = await matter(world, state)
    assert acts.keys() == {act for act, row in PERMISSIONS.items() if not isinstance(row.when, Phase)}
    wrong = []
    for act, (service, command, facts) in acts.items():
        for person in EVERYBODY:
            answer = await probe(world, service, command(act=world.act(person), **facts))
            may = person in {
                **ALLOWED[state],
                **deciding_acts.ALLOWED[state],
                **interest_acts.ALLOWED,
                **body_acts.ALLOWED,
                **mandate_acts.ALLOWED,
                **duty_acts.ALLOWED,
            }.get(act, ())
            if isinstance(answer, Refusal) is may:
                wrong.append((act, person, answer))
            if isinstance(answer, Refusal):
                assert answer.finding.code in {*CODES, *RULES_CODES}, answer
                assert answer.finding.clause or answer.finding.reading, answer
    assert wrong == []


@pytest.mark.e2e
@pytest.mark.parametrize("state", ["open", "closed", "withdrawn"])
async def test_the_same_person_of_another_workspace_may_do_nothing_here_in_any_state(world, state):
    acts = await matter(world, state)
    rows, events = await world.rows(), await world.events()
    told = {}
    for act, (service, command, facts) in acts.items():
        for person in EVERYBODY:
            answer = await world.store.run(service, command(act=world.act(person, team="T2"), **facts))
            told.setdefault(act, set()).add(answer.finding.code)
    assert told == {act: {PERMISSIONS[act].matter} for act in acts}
    assert (await world.rows(), await world.events()) == (rows, events)


@pytest.mark.e2e
@pytest.mark.parametrize("state", ["open", "closed", "withdrawn"])
async def test_a_member_of_another_body_may_do_nothing_in_this_one_in_any_state(world, state):
    seats, officers = {"lead": "U81", "gp": "U82"}, {"signatory": ("U83",), "secretariat": ("U84",)}
    await world.adopt(key="north", channel="C0NORTH", seats=seats, attendees={}, officers=officers, meetings=())
    acts = await matter(world, state)
    rows = await world.rows()
    for act, (service, command, facts) in acts.items():
        for person in ("U81", "U82", "U83", "U84"):
            answer = await probe(world, service, command(act=world.act(person), **facts))
            assert isinstance(answer, Refusal), (act, person)
    assert await world.rows() == rows


async def test_a_member_of_another_body_is_told_on_which_clause_they_have_no_vote(world):
    seats = {"lead": "U81", "gp": "U82"}
    await world.adopt(key="north", channel="C0NORTH", seats=seats, attendees={}, officers={}, meetings=())
    decision = await world.opened()
    for person in seats.values():
        refused(await world.vote(decision, person), "no-seat", "2.2")


@pytest.mark.parametrize("act", PERMISSIONS)
def test_each_role_has_each_act_that_the_page_gives_it_and_no_other(act):
    """The page is read back: what it prints is what holds, for every act, every role and every state."""
    ((heading, names),) = find_on_page(ACT_WORDS[act])
    roles = {role for role, name in ROLES.items() if name.lower() in names}
    roles |= COMMITTEE if "the committee" in names else set()
    terms = read_terms(terms_data(), FILL)
    for role in Role:
        finding = check_role(act, frozenset({role}), terms)
        assert (finding is None) is (role in roles), role
        assert finding is None or finding.code == PERMISSIONS[act].otherwise
    assert (PERMISSIONS[act].when, heading) in STAGES


def find_on_page(wording):
    """Yield the heading and the roles of each entry on the permissions page that lists this act."""
    for section in PAGE.read_text().partition("<!-- authority")[2].partition("<!-- /")[0].split("\n### ")[1:]:
        heading, *entries = section.split("\n- **")
        for entry in entries:
            names, _, acts = " ".join(entry.split()).partition(":** ")
            if wording in acts.removesuffix(".").split("; "):
                yield heading.strip(), names.lower().split(", ")


def test_the_page_prints_the_table_as_it_is():
    assert PAGE.read_text() == written(PAGE.read_text(), "authority", "sight")


def test_every_code_that_a_service_gives_is_listed_with_its_meaning_and_no_other():
    services = Path(bot.services.__file__).parent
    files = (*services.rglob("*.py"), services.parent / "imports/earlier.py")
    sources = [path.read_text() for path in files if path.stem != "codes"]
    trees = [ast.parse(source) for source in sources]
    given = {code for tree in trees for code in _list_codes(tree)}
    measured = {f"{name}-{end}" for name in ("title", "text", "reason", "name") for end in ("empty", "too-long")}
    measured |= {"seat-unknown", "attendee-unknown", "office-unknown"}
    measured |= {
        "organisation-too-long",
        "nature-empty",
        "nature-too-long",
        "note-too-long",
        "plan-line-too-long",
        "matter-too-long",
    }
    measured |= {"words-empty", "words-too-long", "agreed-empty", "agreed-too-long", "note-empty", "matter-empty"}
    measured |= {"hands-most", "hands-proxy", "hands-twice", "hands-unseen"}  # These are kept in variables.
    measured |= {"amount-missing", "amount-or-not-stated", "agenda-unchecked", "heading-confidential"}
    measured |= {"correction-unchanged", "move-same-budget", "move-too-far", "ratification-tied"}
    measured |= {"minutes-altered", "minutes-now-confidential", "earlier-second-table"}
    given |= {row.otherwise for row in PERMISSIONS.values()} | {matter.value for matter in Matter} | measured
    assert sorted((given ^ CODES.keys()) - RULES_CODES.keys()) == []


def _list_codes(tree):
    places = {"not_met": 1, "found": 1, "refuse_unknown": 0, "entry_error": 0, "reject_field": 1}
    for node in ast.walk(tree):
        if isinstance(node, ast.FunctionDef) and "code" in (names := [arg.arg for arg in node.args.args]):
            places[node.name] = names.index("code")
    return {code for node in ast.walk(tree) for code in _codes(node, places)}


def _codes(node, places):
    """Return the literal codes in `code=...`, in a variable called `code`, or at a function's place in `places`."""
    written = []
    if isinstance(node, ast.Call):
        place = places.get(node.func.id) if isinstance(node.func, ast.Name) else None
        written += node.args[place : place + 1] if place is not None else []
        written += [keyword.value for keyword in node.keywords if keyword.arg == "code"]
    elif isinstance(node, ast.Assign) and isinstance(node.targets[0], ast.Name) and node.targets[0].id == "code":
        written.append(node.value)
    both = [part for one in written for part in ((one.body, one.orelse) if isinstance(one, ast.IfExp) else (one,))]
    return {one.value for one in both if isinstance(one, ast.Constant) and isinstance(one.value, str)}
