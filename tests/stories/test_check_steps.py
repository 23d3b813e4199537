"""A form that can't be undone first says what it will do, and records nothing until that is confirmed."""

from bot.services.agenda.adding_items import AddItem, add_item
from bot.services.bodies.appointments import Appoint, EndAppointment
from bot.services.bodies.handovers import change_places
from tests.support.outside.reach import act, find_subjects, sign_in_without_slack
from tests.support.stories.forms import list_fields, read_page, read_store, submit
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace

SECRETARY, LEAD, ANITA, FFION, GUEST = "U0SECRETARY", "U0LEAD", "U0PHARMACY", "U0ALTERNATE1", "U0ALTERNATE2"
ROLE = "Community Pharmacy Collaborative Lead"
CHANGE = {"place": "seat:pharmacy", "agreed": "Minute 3"}


async def read_state(workspace):
    """Return the pharmacy lead and the length of the audit log."""
    body, *_ = await find_subjects(workspace)
    return await read_store(workspace, lambda tx: (tx.holders(body.id).get("pharmacy"), tx.audit_head(body.id)[0]))


async def fill_in_appointment(workspace, **values):
    await workspace.slack.command(SECRETARY, CHANNEL, "/quorate appoint")
    return await submit(workspace, SECRETARY, **{**CHANGE, **values})


def read_buttons(workspace):
    view = workspace.slack.view(SECRETARY)
    return view["close"], view["submit"]


async def test_replacing_a_member_names_who_is_removed_and_back_keeps_the_form(demo):
    before = await read_state(demo)
    await fill_in_appointment(demo, person=GUEST)
    assert read_page(demo, SECRETARY).split() == f"@{GUEST} replaces @{ANITA} from 24 Nov. {ROLE}".split()
    assert read_buttons(demo) == ("Back", "Replace member")
    await demo.slack.close(SECRETARY)
    assert "agreed" in list_fields(demo, SECRETARY)
    await submit(demo, SECRETARY, person=FFION, **CHANGE)
    assert await read_state(demo) == before
    assert (await submit(demo, SECRETARY)).result == "clear"
    await demo.shown_privately(SECRETARY, "is in post from")
    assert (await read_state(demo))[0] == FFION


async def test_a_check_that_has_gone_out_of_date_is_never_acted_on(demo):
    body, *_ = await find_subjects(demo)
    await fill_in_appointment(demo, what="leaves")
    assert f"@{ANITA} leaves this role from 24 Nov." in read_page(demo, SECRETARY)
    await act(demo, LEAD, change_places, Appoint, body=body.id, person=FFION, **CHANGE)
    await submit(demo, SECRETARY)
    assert f"@{FFION} leaves this role" in read_page(demo, SECRETARY)
    assert (await read_state(demo))[0] == FFION
    await act(demo, LEAD, change_places, EndAppointment, body=body.id, **CHANGE)
    await submit(demo, SECRETARY)
    assert demo.slack.view(SECRETARY)["callback_id"] == "page.refusal"

    for _ in range(2):
        await demo.slack.close(SECRETARY)
    await fill_in_appointment(demo, person=GUEST, since="2026-12-10")
    assert "takes this role from 10 Dec." in read_page(demo, SECRETARY)
    assert "You can’t cancel this before that day." in read_page(demo, SECRETARY)


async def test_a_new_budget_shows_its_dates_in_full_before_it_is_added(demo):
    before = await read_state(demo)
    await demo.slack.command(SECRETARY, CHANNEL, "/quorate budgets")
    await demo.slack.press(SECRETARY, CHANNEL, demo.slack.messages(CHANNEL, SECRETARY)[-1]["ts"], "budget.enter")
    entry = {"name": "Winter", "source": "The PCPG", "begins": "2026-04-01", "ends": "2028-03-31"}
    assert (await submit(demo, SECRETARY, amount="lots", **entry)).errors.keys() == {"amount"}
    await submit(demo, SECRETARY, amount="9k", **entry)
    assert "Winter £9,000 for 1 April 2026 to 31 March 2028" in " ".join(read_page(demo, SECRETARY).split())
    assert await read_state(demo) == before
    await submit(demo, SECRETARY)
    await demo.shown_privately(SECRETARY, "Winter: £9,000 left")


async def test_an_empty_reason_ends_confidentiality_only_once_that_is_confirmed(demo):
    async def read_reason():
        return await read_store(demo, lambda tx: tx.item(added.item).confidential)

    *_, meeting = await find_subjects(demo)
    added = await act(
        demo, LEAD, add_item, AddItem, meeting=meeting.id, title="Staffing", confidential="It names staff"
    )
    await demo.slack.command(LEAD, CHANNEL, "/quorate agenda")
    await demo.slack.press_view(LEAD, "agenda.confidential")
    await submit(demo, LEAD, item=added.item, reason="")
    assert await read_reason() == "It names staff"
    await submit(demo, LEAD)
    assert await read_reason() is None


async def test_the_web_page_has_the_same_check_and_back_keeps_what_was_typed(tmp_path):
    async with open_prepared_workspace(tmp_path, with_email=True) as workspace:
        phone = await sign_in_without_slack(workspace, SECRETARY)
        before = await read_state(workspace)
        home = await phone.open()
        cluster = next(item for item in home.buttons if item.attributes.get("aria-label") == "Open: Rhydfelin Cluster")
        for label in (cluster, "Members", "Change members"):
            await phone.press(label)
        page = await phone.press(
            "Save", {"What has": "Someone is leaving", "Role": "Community Pharmacy", "Who agreed": "Minute 3"}
        )
        assert "Anita Desai leaves this role from 24 Nov." in page.text
        await phone.press("Back")
        await phone.press("Save")
        assert await read_state(workspace) == before
        assert "Anita Desai has left the role" in (await phone.press("Remove from role")).text
        assert (await read_state(workspace))[0] is None


async def test_the_form_keeps_a_leaver_until_their_last_day(demo):
    await fill_in_appointment(demo, what="leaves", until="2026-12-30")
    assert f"@{ANITA} leaves this role from 31 Dec." in read_page(demo, SECRETARY)
    await submit(demo, SECRETARY)
    assert (await read_state(demo))[0] == ANITA


async def test_a_backdated_departure_says_what_it_changes(demo):
    await fill_in_appointment(demo, what="leaves", until="2026-11-01")
    assert "Open votes and meetings follow this date" in read_page(demo, SECRETARY)
