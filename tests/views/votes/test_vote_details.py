"""Vote details: the proposal first, then the reader's own vote and tools, then each fact under its label."""

from dataclasses import replace

import pytest

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Choice, Ruling
from bot.text import words
from bot.views.votes.details import render_details
from tests.support.views import briefs as b
from tests.support.views.reading import buttons, controls, read
from tests.support.views.vote_briefs import NAMES, VOTER, in_state

SAY = words().at(b.OPENED)
VOTING = ["vote.for", "vote.against", "vote.abstain"]


def list_lines(brief):
    return read(render_details(brief, SAY)["blocks"])


def list_actions(brief, **options):
    return [button["action_id"] for button in buttons(render_details(brief, SAY, **options)["blocks"])]


def with_deputy(seats, seat):
    return tuple(replace(brief, alternate="U0ALTERNATE1") if brief.seat == seat else brief for brief in seats)


def test_the_chairs_details():
    voted = (*b.ANSWERED, "lead", "optometry")
    findings = (
        Finding(code="quorum-heads", clause="3.1.1", met=True, facts={"present": 7, "needed": 6}),
        Finding(code="quorum-office", clause="3.1.1", met=True, facts={"office": "chair"}),
    )
    brief = b.opened(
        reader=VOTER,
        names={**NAMES, "U0ALTERNATE1": "Dr Ffion Morris", "U0OPTOMETRY": "Siân Maddocks"},
        seats=with_deputy(b.seats(answered=voted, recused=("dental",)), "optometry"),
        conflicts=(b.conflict(ruling=Ruling.SPEAK, asked=None),),
        outlook=b.outlook(present=7, quorate=True, missing_heads=0, missing_offices=(), base=11, findings=findings),
    )
    assert list_lines(brief) == [
        *("Wound-care clinic", "£12,500 · Closes Tue 1 Dec, 5pm", f"> {b.TEXT}", "You voted For."),
        *("Majority", "Needs 9 of 11 in favour: 75% for spending (clause 3.2.4)"),
        *("Quorum", "Met: 7 have voted, including the Lead. 6 needed (clause 3.1.1)"),
        *("Yet to vote", "@U0AHP, @U0THIRDSECTOR, @U0MENTALHEALTH, @U0DEVELOPMENTMANAGER"),
        *("Interests", "Huw Bevan: financial, can speak only"),
        *("Deputies and proxies", "Dr Ffion Morris, deputy for Siân Maddocks"),
        *("If carried", "Needs a signature, then ratification (clauses 3.2.4, 3.2.6)"),
        "Proposed by Carys Llewellyn · cluster-2026-3",
    ]
    assert list_actions(brief)[:3] == ["vote.change", "vote.remind", "decision.withdraw"]


def test_the_vote_buttons_are_there_until_you_vote_and_when_you_change_it():
    assert list_actions(b.opened(reader=b.reader()))[:3] == VOTING
    assert list_actions(b.opened(reader=VOTER), changing=True)[:3] == VOTING
    for reader in (VOTER, b.reader(recused=True, owes=False), b.reader("nobody", owes=False)):
        assert "vote.for" not in list_actions(b.opened(reader=reader))


def test_only_the_chair_and_the_proposer_can_withdraw_it():
    assert "decision.withdraw" in list_actions(b.opened(reader=b.reader("lead")))
    assert "decision.withdraw" in list_actions(b.opened(reader=b.reader("gp"), opened_by="U0GP"))
    assert "decision.withdraw" not in list_actions(b.opened(reader=b.reader("gp")))


def test_moving_to_a_vote_keeps_its_confirmation_and_further_tools_go_in_the_menu():
    brief = in_state("consensus", reader=b.reader("lead", reminds=True, corrects=True), presiding="U0LEAD")
    *_, remind, move_on, more = controls(render_details(brief, SAY)["blocks"])
    assert (remind["action_id"], move_on["action_id"], "confirm" in move_on) == ("vote.remind", "consensus.vote", True)
    labels = [option["text"]["text"] for option in more["options"]]
    assert labels[:3] == ["Withdraw proposal", "Comment", "Edit proposal"]


@pytest.mark.parametrize(("state", "is_covered"), [(b.OfferState.ACCEPTED, True), (b.OfferState.OFFERED, False)])
def test_a_member_with_an_accepted_proxy_is_not_yet_to_vote(state, is_covered):
    lines = list_lines(b.opened(proxies=(b.proxy(grantor="ahp", lodged_by="U0AHP", state=state),)))
    assert ("@U0AHP" not in lines[lines.index("Yet to vote") + 1]) is is_covered
    assert any(", proxy for Allied Health" in line for line in lines) is is_covered


@pytest.mark.parametrize(("answered", "line"), [(("dental",), "has voted"), ((), "will vote")])
def test_a_member_reads_that_their_deputy_votes(answered, line):
    brief = b.opened(reader=b.reader(owes=False), seats=with_deputy(b.seats(answered=answered), "dental"))
    assert list_lines(brief)[3] == f"@U0ALTERNATE1 {line} on your behalf."
    assert ("vote.for" in list_actions(brief)) is not bool(answered)


@pytest.mark.parametrize(
    ("reader", "line"),
    [
        (b.reader(), "You haven’t voted."),
        (b.reader(owes=False, recused=True), "You can’t vote, because of an interest (clause 3.2.7)."),
        (
            b.reader("finance", attendee="finance", owes=False),
            "You can speak but not vote (Quorate’s reading of clause 2.2).",
        ),
        (b.reader("nobody", owes=False), "Only members can vote (Quorate’s reading of clause 2.2)."),
        (
            b.reader("nobody", owes=False, is_signatory=True),
            "If this is carried, you’ll be asked to sign (clause 3.2.4). You can’t both vote and sign.",
        ),
        (
            b.reader(proxies_held=("ahp",)),
            "You hold a proxy for Allied Health Professional Collaborative Lead, with a voting instruction.",
        ),
    ],
)
def test_each_reader_is_told_where_they_stand(reader, line):
    assert line in list_lines(b.opened(reader=reader))[3:5]


def test_details_never_show_how_anyone_else_voted():
    shown = [list_lines(b.opened(reader=b.reader(), seats=b.seats(voted={"gp": choice}))) for choice in Choice]
    assert shown[0] == shown[1] == shown[2]


def test_empty_sections_are_left_out():
    assert not {"Yet to vote", "Interests", "Deputies and proxies"} & set(list_lines(in_state("everyone has voted")))
