"""With budgets for two years, each form offers both, and Download asks for a financial year."""

from tests.support.simulated import list_dms
from tests.support.stories.meetings.running import GP, LEAD, SECRETARY, begun, console, workspace
from tests.support.stories.workspace import CHANNEL

__all__ = ["workspace"]


async def add_budgets(workspace):
    for year in (2026, 2027):
        await workspace.slack.command(SECRETARY, CHANNEL, "/quorate budgets")
        page = await workspace.shown_privately(SECRETARY, "Rhydfelin Cluster budgets")
        await workspace.slack.press(SECRETARY, CHANNEL, page["ts"], "budget.enter")
        period = {"begins": f"{year}-04-01", "ends": f"{year + 1}-03-31"}
        assert not (
            await workspace.fill_in(SECRETARY, name=f"Fund {year}", source="PCPG", amount="40000", **period)
        ).errors
        await workspace.fill_in(SECRETARY)


def read_preset(screen, name="budget"):
    return screen.field(name)["element"]["initial_option"]["text"]["text"]


async def test_a_proposal_keeps_its_budget_and_a_votes_preset_follows_its_closing_date(workspace):
    await add_budgets(workspace)
    member, lead = console(workspace, GP), console(workspace)
    await workspace.slack.command(GP, CHANNEL, "/quorate open")
    assert read_preset(member).startswith("Fund 2026")
    await member.submit(title="Next year’s plan", text="That we fund the plan.", amount="12000", budget="Fund 2027")
    await workspace.answer(LEAD, "Next year’s plan", "proposal.edit")
    assert read_preset(lead).startswith("Fund 2027")
    await workspace.slack.close(LEAD)

    await workspace.slack.command(LEAD, CHANNEL, "/quorate open")
    await lead.submit(title="Posters", text="That we print posters.", amount="900")
    assert [option[:9] for option in lead.options("budget")] == ["Fund 2026", "Fund 2027", "None of t"]
    assert read_preset(lead).startswith("Fund 2026")
    block = lead.field("budget")["block_id"]
    await lead.choose("date", "2027-04-01")
    assert read_preset(lead).startswith("Fund 2027")
    assert lead.field("budget")["block_id"] != block, "Slack would keep the old selection."
    await lead.choose("budget", "Fund 2026")
    await lead.choose("date", "2027-04-02")
    assert read_preset(lead).startswith("Fund 2026")


async def test_a_motion_is_charged_to_next_year_whose_log_can_be_downloaded(workspace):
    await add_budgets(workspace)
    await begun(workspace)
    chair, secretary = console(workspace), console(workspace, SECRETARY)
    await chair.open_business()
    await chair.go_to("Winter pressures")
    await chair.discuss()
    await chair.submit(text="That the cluster buys a fridge.", amount="2400")
    assert read_preset(chair).startswith("Fund 2026")
    await chair.submit(how="agreed", budget="Fund 2027")
    await workspace.slack.command(SECRETARY, CHANNEL, "/quorate budgets")
    await workspace.shown_privately(SECRETARY, "Fund 2027: £37,600 left")

    await workspace.slack.command(SECRETARY, CHANNEL, "/quorate file log")
    assert (secretary.options("year"), read_preset(secretary, "year")) == (["2027–28", "2026–27"], "2026–27")
    assert secretary.field("since") is None
    await secretary.submit(year="2027–28")
    await workspace.until(lambda: "2027-28" in str(list_dms(workspace.slack, SECRETARY)), "next year's log")
