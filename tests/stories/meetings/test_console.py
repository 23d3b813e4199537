"""A meeting is run from one screen, whose submit button is always the next step."""

from unittest.mock import patch

import pytest

from bot import adoption
from bot.services.agenda.notes import merge_notes
from bot.services.meetings import closing_votes
from bot.services.participants.attendance import load_attendance
from bot.terms.reading import read_terms_data
from bot.views.components.blocks import button
from tests.support.databases import sqlite_url
from tests.support.stories.forms import read_store, wait_for_confirmation
from tests.support.stories.meetings.console import MOTION, at_start, chair, list_motions, read_item, secretary
from tests.support.stories.meetings.running import GP, LEAD, SECRETARY, console, day, workspace
from tests.support.stories.workspace import CHANNEL, open_workspace
from tests.support.waiting import LoopLimit

__all__ = ["chair", "secretary", "workspace"]

CHAIR, VICE, PCPG = "U0DIRECTOROFPUBLICHEALTH", "U0COUNTYDIRECTOR", "C0PCPG"


@pytest.mark.parametrize(("has_names", "taps"), [(False, 7), (True, 9)], ids=["numbers", "names"])
async def test_a_motion_with_one_against_takes_few_taps_from_putting_it_to_moving_on(workspace, chair, has_names, taps):
    await chair.choose("text", MOTION)
    chair.taps, labels = 0, [chair.submit_label]
    await chair.submit()
    labels.append(chair.submit_label)
    await chair.submit(how="Show of hands")
    labels.append(chair.submit_label)
    if has_names:
        await chair.choose("most", "For")
        assert "9 for, 1 against" in await chair.choose("against", ["Huw Bevan"])
    else:
        await chair.choose("count.for", "9")
        await chair.choose("count.against", "1")
        chair.taps += 2  # One to put the cursor in each field.
    assert "Carried and final\n9 for, 1 against" in (await chair.submit()).replace("*", "")
    labels.append(chair.submit_label)
    await chair.submit()
    assert labels == ["Put motion", "Continue", "Record votes", "Next item"]
    assert chair.title.endswith("Flu clinics")
    assert chair.taps == taps
    (motion,) = await list_motions(workspace)
    assert (motion.text, motion.outcome.votes_for, motion.outcome.votes_against) == (MOTION, 9, 1)


async def test_a_three_all_tie_with_a_casting_vote_takes_fourteen_taps(workspace):
    await workspace.slack.command(CHAIR, PCPG, "/quorate agenda")
    chair = console(workspace, CHAIR, PCPG)
    await chair.fill_in("agenda.add", title="Falls service")
    await workspace.move(to=(await workspace.moments("label"))["To the next meeting (pcpg)"])
    await chair.open()
    names = [*chair.options("present.0"), *chair.options("present.1")]
    await chair.start(*(name for name in names if name not in ("Ieuan Mostyn", "Joan Pritchard", "Rachel Thorne")))
    await chair.open_business()
    await chair.go_to("Falls service")
    await chair.choose("text", "To commission the falls service for one year.")
    chair.taps = 0
    await chair.submit()
    await chair.submit(how="Show of hands")
    await chair.choose("most", "For")
    assert "3 for, 3 against" in await chair.tie_organisations()
    assert "You have the casting vote." in await chair.submit()
    assert "casting vote" in await chair.submit(casting="For")
    await chair.submit()
    assert not chair.title.endswith("Falls service")
    assert chair.taps == 14  # One for each person against, of whom the Health Board has three.


async def test_starting_records_only_those_who_were_ticked(workspace):
    await at_start(workspace)
    screen = console(workspace)
    await screen.open()
    meeting = screen.view["private_metadata"]
    assert not any("initial_options" in block.get("element", ()) for block in screen.view["blocks"])
    assert "Tick everyone who is present" in await screen.try_submit()
    assert "Not quorate: 2 present, 6 needed" in await screen.start("gp", "dental")
    presences = await read_store(workspace, lambda tx: tx.presences(meeting))
    assert {(entry.person, entry.state) for entry in presences} == {(GP, "present"), ("U0DENTAL", "present")}


async def test_everyone_is_here_leaves_out_apologies_and_a_deputy_can_be_added(workspace):
    await at_start(workspace)
    await workspace.slack.command("U0DENTAL", CHANNEL, "/quorate apologies")
    assert not (await workspace.slack.submit("U0DENTAL", {})).errors
    screen = console(workspace, SECRETARY)
    await screen.open()
    meeting = screen.view["private_metadata"]
    await screen.press("console.everyone")
    await screen.press("console.others")
    assert "Choose either Dr Rhodri Pugh or their" in await screen.try_submit(deputy="U0ALTERNATE1", absent="gp")
    assert "Quorate, 12 present" in await screen.submit(absent="dental")
    there = await read_store(workspace, lambda tx: tx.present_seats(meeting))
    assert there["dental"] == "U0ALTERNATE1"
    assert (await read_store(workspace, lambda tx: tx.sitting(meeting))).presiding == "lead"


async def test_the_secretary_lists_guests_and_the_public_at_the_start(workspace):
    await at_start(workspace)
    screen = console(workspace, SECRETARY)
    await screen.open()
    await screen.press("console.everyone")
    assert "Keep each line to 90" in await screen.try_submit(guest="x" * 91)
    await screen.submit(guest=f"Cllr Ann Rees, County Council\n\n11 residents\n{'x' * 90}")
    meeting = screen.view["private_metadata"]
    guests = await read_store(workspace, lambda tx: tx.guests(meeting))
    assert {"Cllr Ann Rees, County Council", "11 residents", "x" * 90} <= set(guests)


async def test_the_proposer_is_the_member_who_was_named_and_never_the_secretary(workspace, secretary):
    await secretary.submit(text=MOTION)
    await secretary.choose("how", "hands")
    await secretary.press("console.supporters")
    await secretary.submit(proposed_by="Huw Bevan", seconded_by=["Anita Desai"])
    await secretary.press("console.slack")  # Only a vote in Slack has a card.
    await workspace.until(lambda: "Proposed by Huw Bevan" in str(workspace.cards()), "the motion's card")
    await secretary.press("console.hands")
    await secretary.choose("most", "For")
    await secretary.submit()
    await secretary.put("That the clinics open on Saturdays.", "hands")
    await secretary.press("console.slack")
    await workspace.until(lambda: "open on Saturdays" in str(workspace.cards()), "the second card")
    assert "Proposed by" not in str(workspace.cards()[-1])


async def test_the_secretarys_record_closes_the_vote(workspace, secretary):
    await secretary.put(MOTION, "hands")
    await secretary.choose("most", "Against")
    assert "Not carried" in await secretary.submit()
    assert secretary.submit_label == "Next item"


async def test_two_people_see_the_same_step_and_the_chair_closes_what_the_secretary_may_not(
    workspace, chair, secretary, monkeypatch
):
    monkeypatch.setattr(closing_votes, "has_interest", lambda _tx, _matter, person: person == SECRETARY)
    await secretary.submit(text=MOTION)
    assert MOTION in await chair.open()
    await chair.submit(how="hands")
    await chair.press("console.slack")
    # A member's own vote can't wait on an entry that might be refused.
    await workspace.slack.press(GP, CHANNEL, (await workspace.said(MOTION))["ts"], "vote.against")
    await secretary.open()
    await secretary.press("console.hands")
    await secretary.choose("most", "Against")
    assert "Carys Llewellyn closes the vote" in await secretary.submit()
    assert secretary.submit_label == "Save notes"
    assert "10 of 10 have voted" in await secretary.submit()
    await workspace.slack.close(LEAD)
    await workspace.answer(LEAD, "has recorded the show of hands", "meeting.run")
    assert chair.submit_label == "Close vote"
    assert "Not carried" in await chair.submit()
    await workspace.told(LEAD, "The vote is closed")


async def test_a_screen_that_is_out_of_date_records_nothing(workspace, chair, secretary):
    await chair.next_item()
    assert "The meeting moved on" in await secretary.submit(text=MOTION)
    assert secretary.title.endswith("Flu clinics")
    assert not secretary.field("text")["element"].get("initial_value")
    assert (await read_item(workspace, "Flu clinics")).motion_text is None

    await chair.submit(text="That it is £1 cheaper.")
    await secretary.open()
    await chair.press("console.discuss")
    await chair.submit(text=MOTION)
    assert "The meeting moved on" in await secretary.submit(how="agreed")
    assert await list_motions(workspace) == []


async def test_consensus_is_not_recorded_for_people_who_were_not_counted_on_the_screen(workspace, chair):
    await chair.submit(text=MOTION)
    await workspace.slack.command("U0SENIORMANAGER", CHANNEL, "/quorate here")
    assert "Quorate, 11 present" in await chair.submit(how="agreed")
    assert await list_motions(workspace) == []


async def test_a_submission_that_slack_delivers_twice_takes_one_step(workspace, chair):
    await chair.choose("next", "note")
    workspace.slack.weather.add(on="form", kind="sent_again", count=1)
    assert "moved on" not in await chair.submit()
    assert chair.title.endswith("Flu clinics")
    assert (await read_item(workspace, "Flu clinics")).state == "accepted"


async def test_an_answer_is_never_carried_over_to_the_next_item(chair):
    await chair.choose("text", MOTION)
    await chair.go_to("Flu clinics")
    assert await chair.try_submit()
    assert chair.submit_label == "Put motion"


async def test_notes_are_saved_on_a_press_and_on_close_and_two_people_keep_theirs(workspace, chair, secretary):
    await secretary.choose("notes", "Beds are short.")
    await secretary.press("meeting.action")
    assert (await read_item(workspace, "Winter pressures")).note == "Beds are short."
    await chair.submit(text=MOTION)
    assert chair.field("notes")["element"]["initial_value"] == "Beds are short."
    await secretary.submit(words="Count the beds", owner=GP)
    await secretary.choose("notes", "Beds are very short.")
    await chair.choose("notes", "Beds are short.\nStaff are tired.")
    await workspace.slack.close(LEAD)
    await workspace.slack.close(SECRETARY)
    assert (await read_item(workspace, "Winter pressures")).note == "Staff are tired.\nBeds are very short."


async def test_an_action_belongs_to_the_item_for_which_its_form_was_opened(workspace, chair, secretary):
    await secretary.press("meeting.action")
    await chair.next_item()
    await secretary.submit(words="Count the beds", owner=GP)
    item = await read_item(workspace, "Winter pressures")
    assert [action.item for action in await read_store(workspace, lambda tx: tx.actions(item.body))] == [item.id]


async def test_an_interest_is_declared_and_ruled_on_without_leaving_the_screen(workspace, chair, secretary):
    interest = {"member": "Huw Bevan", "kind": "personal", "nature": "My sister runs the ward."}
    assert "has been asked to give the ruling" in await secretary.fill_in("console.declare", **interest)
    await workspace.told("U0DENTAL", "No ruling was recorded with it.")
    assert "Waiting for Carys Llewellyn’s ruling" in await secretary.open()
    assert "My sister" not in secretary.text
    assert "Huw Bevan has declared a personal interest" in await chair.open()
    assert "initial_option" not in chair.field("ruling")["element"]
    assert "Quorate, 10 present, 9 count for this item" in await chair.submit(ruling="Can speak only")
    await chair.put(MOTION, "hands")
    await chair.choose("most", "For")
    assert not any("Huw" in name for name in chair.options("against"))


async def test_a_request_to_withdraw_an_interest_is_answered_on_the_screen_or_from_home(workspace, chair):
    for member in ("U0DENTAL", GP):
        await workspace.slack.command(member, CHANNEL, "/quorate declare item")
        await workspace.fill_in(member, kind="personal", nature="My sister runs the ward.")
        receipt = await wait_for_confirmation(workspace, member, "Interest declared.")
        await workspace.slack.press(member, receipt["channel"], receipt["ts"], "conflict.in-error")
    assert "Huw Bevan says this was declared in error." in await chair.open()
    await chair.submit(ruling="Withdraw interest")
    await workspace.told("U0DENTAL", "Your interest is withdrawn.")
    await workspace.slack.close(LEAD)
    await workspace.slack.settled()
    row = next(block for block in (await workspace.slack.home(LEAD))["blocks"] if "Rule on an interest" in str(block))
    await workspace.slack.press_view(LEAD, "task.open", block_id=row["block_id"], home=True)
    await workspace.until(lambda: "conflict.in-error.refuse" in str(workspace.slack.view(LEAD)), "the next button")
    await workspace.slack.press_view(LEAD, "conflict.in-error.refuse")
    await workspace.told(GP, "Your interest is not withdrawn.")
    await workspace.until(lambda: "item.rule.speak" in str(workspace.slack.view(LEAD)), "the next button")
    await workspace.slack.press_view(LEAD, "item.rule.speak")
    await workspace.told(GP, "you can speak on this item but not vote")


async def test_a_chair_who_is_ruled_out_hands_over_for_the_item(workspace, chair, secretary):
    interest = {"member": "Carys Llewellyn", "kind": "financial", "nature": "I own the ward."}
    assert "Waiting for" in await chair.fill_in("console.declare", **interest)
    await secretary.open()
    assert "ruled out of this item" in await secretary.submit(ruling="Can speak only")
    assert secretary.submit_label == "Hand over the chair"
    await secretary.submit(chair="gp")
    assert "You’ve handed over the chair" in await chair.open()
    assert chair.submit_label == "Save notes"
    assert "Next step" in await console(workspace, GP).open()


async def test_a_vote_in_slack_names_those_who_have_not_voted_and_has_your_own_buttons(workspace, chair):
    assert "0 of 10 have voted" in await chair.put(MOTION, "Vote in Slack")
    assert "1 of 10 has voted" in await chair.press("vote.for")
    assert "vote.for" not in str(chair.view)
    assert chair.submit_label == "Close vote anyway"
    await chair.press("console.hands")
    await chair.choose("most", "For")
    assert len(chair.options("against")) == 9
    assert "Waiting for" in await chair.press("console.slack")


@pytest.mark.parametrize(("cost", "result"), [("not stated", "no spending is authorised"), ("13", "not yet final")])
@pytest.mark.parametrize("is_type_shown", [False, True])
async def test_a_cost_that_is_given_when_asked_chooses_the_type(workspace, chair, cost, result, is_type_shown):
    await chair.submit(text="That we hire a tutor at £13.00 per hour.")
    if is_type_shown:
        await chair.press("console.details")
        await chair.choose("class", "ordinary")
    assert "Does this involve spending?" in await chair.submit(how="agreed")
    assert result in await chair.submit(money="some", amount=cost)


@pytest.mark.parametrize(("cost", "kind", "is_in_view"), [("", "ordinary", False), ("900", "financial", True)])
async def test_the_type_is_among_the_details_unless_it_could_be_planned_spending(chair, cost, kind, is_in_view):
    await chair.submit(text="That we hold a clinic.", amount=cost)
    assert (chair.field("class") is not None) is is_in_view
    await chair.press("console.details")
    assert chair.field("class")["element"]["initial_option"]["value"] == kind


async def test_another_type_than_the_cost_gives_is_kept_in_view(chair):
    await chair.submit(text="That we hold a clinic.", amount="900")
    await chair.press("console.details")
    await chair.choose("class", "planned")
    await chair.press("console.supporters")
    assert chair.field("class")["element"]["initial_option"]["value"] == "planned"
    assert chair.text.index("Type of decision") < chair.text.index("Add motion details")


async def test_a_cost_in_the_motion_is_asked_about_on_the_same_screen(workspace, chair):
    assert "Enter an amount" in await chair.try_submit(text="That we buy a fridge for £2,400.", amount="lots")
    await chair.submit(amount="")
    assert "Does this involve spending?" in await chair.submit(how="agreed")
    assert "Enter the cost." in await chair.try_submit(money="some")
    assert "Carried, not yet final" in await chair.submit(amount="2,400")
    await chair.next_item()
    await chair.fill_in("console.defer")
    await chair.go_to("Any other business")
    limit = LoopLimit()
    while chair.submit_label != "Close meeting":
        limit.count_turn()
        await chair.next_item()
    assert "All items taken" in chair.text
    assert "1 decision" in chair.text
    assert "£2,400" in chair.text
    assert (await read_item(workspace, "Flu clinics")).state == "deferred"
    assert "Meeting closed." in await chair.submit(confirmed="yes")


async def test_without_a_quorum_an_item_moves_to_the_next_meeting(workspace, chair):
    shown = await chair.fill_in("meeting.attendance", present=["lead", "gp"], why="arrived or left")
    assert "Not quorate: 2 present, 6 needed." in shown
    assert "You can discuss items but not decide them" in shown
    await chair.submit()
    assert (await read_item(workspace, "Winter pressures")).state == "deferred"


@pytest.fixture
async def confirming_group(tmp_path):
    """A workspace whose planning group still has terms that ask the Chair to confirm each result."""

    def read_terms(name, **where):
        confirmation = {"confirmation": {"clause": "6", "words": "The chair confirms."}} if name == "pcpg" else {}
        return {**read_terms_data(name, **where), **confirmation}

    with patch.object(adoption, "read_terms_data", read_terms):
        async with open_workspace(sqlite_url(tmp_path)) as made:
            yield made


@pytest.mark.parametrize(
    ("casting", "result"),
    [("For", "Decided on the Chair’s casting vote"), ("Against", "Not carried"), ("No casting vote", "not carried")],
)
async def test_the_casting_vote_and_the_confirmation_are_steps_for_the_chair(confirming_group, casting, result):
    workspace = confirming_group
    await workspace.slack.command(CHAIR, PCPG, "/quorate agenda")
    await console(workspace, CHAIR, PCPG).fill_in("agenda.add", title="Falls service")
    await workspace.move(to=(await workspace.moments("label"))["To the next meeting (pcpg)"])
    chair, secretary = console(workspace, CHAIR, PCPG), console(workspace, SECRETARY, PCPG)
    await chair.start()
    await chair.open_business()
    await chair.go_to("Falls service")
    await chair.put("That the falls service continues.", "hands")
    await chair.choose("most", "For")
    await chair.tie_organisations()
    assert "You have the casting vote." in await chair.submit()
    assert "initial_option" not in chair.field("casting")["element"]
    assert "Dr Kwame Boateng has the casting vote." in await secretary.open()
    assert "meeting.settle" not in str(secretary.view)
    assert chair.field("casting")["element"]["options"][-1]["description"]["text"] == "The motion falls"
    workspace.slack.weather.add(on="form", kind="stale_state", count=1)
    assert "Check this answer" in await chair.try_submit(casting=casting)
    assert result in await chair.submit()
    assert "to confirm the result" in await secretary.open()
    assert chair.submit_label == "Confirm and move on"
    workspace.meeting, stays = chair.view["private_metadata"], casting == "Against"
    await (chair.press("console.discuss") if stays else chair.submit())
    assert chair.title.endswith("Falls service") is stays
    (motion,) = await list_motions(workspace)
    assert "confirmed" in [step.kind for step in await read_store(workspace, lambda tx: tx.steps(motion.id))]


async def test_an_item_that_was_finished_by_mistake_can_be_reopened_and_a_deferral_undone(workspace, chair):
    await chair.next_item("Beds are short.")
    await chair.fill_in("console.defer")
    await chair.press("console.agenda")
    assert not any("Declarations" in option for option in chair.options("go_to"))
    (deferred,) = (option for option in chair.options("go_to") if "Flu clinics" in option)
    assert deferred.startswith("Undo deferral:")
    await chair.submit(go_to="Winter pressures")
    assert chair.field("notes")["element"]["initial_value"] == "Beds are short."
    assert "Cost: £18,000" in await chair.submit(text=MOTION, amount="18000")
    assert (await read_item(workspace, "Winter pressures")).state == "accepted"


async def test_a_motion_whose_result_is_disputed_can_be_put_again_at_the_meeting(workspace, chair):
    await chair.put(MOTION, "hands")
    await chair.choose("most", "For")
    await chair.choose("against", ["gp", "pharmacy", "optometry"])
    assert "Carried" in await chair.submit()
    await chair.submit()
    await workspace.move(seconds=2 * 3600)  # The receipts of a meeting that is still open come after two hours.
    await workspace.answer("U0DENTAL", "Check how", "vote.object")
    await workspace.fill_in("U0DENTAL", claim="against", words="I voted against.")
    await workspace.slack.close(LEAD)
    await workspace.answer(LEAD, "I voted against.", "meeting.run")
    assert "Disputed: Winter pressures" in chair.text
    await chair.go_to("Winter pressures")
    assert "Put motion again" in str(chair.view)
    await chair.put(MOTION, "agreed", replaces="Replaces")
    assert "Disputed" not in await chair.next_item()


async def test_notes_typed_at_the_start_belong_to_the_welcome(workspace):
    await at_start(workspace)
    screen = console(workspace)
    await screen.open()
    await screen.press("console.everyone")
    await screen.submit(welcome="The Chair welcomed Ann.")
    meeting = screen.view["private_metadata"]
    items = await read_store(workspace, lambda tx: tx.items(meeting))
    assert [(item.standing, item.note) for item in items if item.note] == [("welcome", "The Chair welcomed Ann.")]


async def test_close_vote_on_a_page_that_was_open_at_the_upgrade_still_works(workspace, chair):
    screen = chair
    await screen.go_to("Flu clinics")
    await screen.put(MOTION)
    screen.show_earlier_page(button("meeting.close-vote", "Close vote", (await list_motions(workspace))[0].id))
    assert "Not carried" in await screen.fill_in("meeting.close-vote")
    assert screen.title.endswith("Flu clinics")


async def test_yes_to_declarations_opens_the_form_and_comes_back(workspace):
    await at_start(workspace)
    chair = console(workspace)
    await chair.start()
    await chair.submit(interests="Yes")
    interest = {"item": "Flu clinics", "kind": "financial", "nature": "I sell the vaccine."}
    shown = await chair.submit(member="Carys Llewellyn", **interest)
    assert "Any other interests to declare?" in shown
    assert "Flu clinics: Interests declared: Carys Llewellyn" in shown
    assert await chair.try_submit(), "Yes is no longer chosen"


@pytest.mark.parametrize(
    ("shown", "typed", "stored", "merged"),
    [
        ("a\nb", "b", "a\nb", "b"),
        ("", "mine", "theirs", "theirs\nmine"),
        ("a", "", "a\ntheirs", "theirs"),
        ("", "first words, then more", "first words", "first words, then more"),
        ("a", "a\nmine", "", "mine"),
        ("", "one\n\ntwo", "three\n\nfour", "three\n\nfour\none\n\ntwo"),
        ("a\nAgreed.", "a\nAgreed.\nb\nAgreed.", "a\nAgreed.\nc", "a\nAgreed.\nc\nb\nAgreed."),
    ],
)
def test_one_persons_changes_are_applied_to_the_stored_notes(shown, typed, stored, merged):
    assert merge_notes(shown, typed, stored) == merged


@pytest.mark.parametrize("is_old_form", [False, True])
@pytest.mark.parametrize("attended", [True, False])
async def test_removing_someone_asks_once_whether_they_left(workspace, chair, attended, is_old_form):
    await workspace.move(to=f"{day(workspace, 10)}T14:06:00+00:00")
    await chair.press("meeting.attendance")
    ticked = [option["value"] for option in chair.field("present")["element"]["initial_options"]]
    ticked.remove("medicines")
    if is_old_form:
        blocks = workspace.slack.stage.modals.top(chair.user).given["blocks"]
        blocks[:] = [block for block in blocks if block["block_id"] != "why"]
        assert "Did they leave" in await chair.submit(present=ticked)
        answer = "then left" if attended else "by mistake"
        assert "Attendance saved" in await chair.submit(**{"departure.medicines": answer})
    else:
        assert "Choose whether they left" in await chair.try_submit(present=ticked)
        shown = await chair.submit(why="arrived or left" if attended else "was wrong")
        assert ("Attendance saved" if attended else "Entry changed") in shown
    stays = (await read_store(workspace, lambda tx: load_attendance(tx, workspace.meeting))).stays
    assert [stay.until is not None for stay in stays if stay.seat == "medicines"] == [True] * attended


async def test_a_handover_after_a_tie_says_who_keeps_the_casting_vote(workspace):
    await workspace.slack.command(CHAIR, PCPG, "/quorate agenda")
    chair = console(workspace, CHAIR, PCPG)
    await chair.fill_in("agenda.add", title="Falls service")
    await workspace.move(to=(await workspace.moments("label"))["To the next meeting (pcpg)"])
    await chair.open()
    names = [*chair.options("present.0"), *chair.options("present.1")]
    await chair.start(*(name for name in names if name not in ("Ieuan Mostyn", "Joan Pritchard", "Rachel Thorne")))
    await chair.open_business()
    await chair.go_to("Falls service")
    await chair.put("To commission the falls service.", "hands")
    await chair.choose("most", "For")
    await chair.tie_organisations()
    await chair.submit()
    secretary = console(workspace, SECRETARY, PCPG)
    await secretary.open()
    await secretary.press("meeting.preside")
    assert "Dr Kwame Boateng keeps the casting vote" in await secretary.submit(seat=secretary.options("seat")[1])
