"""People find how to rescind a decision where they would look for it."""

from types import SimpleNamespace

from storage.facts import Act
from tests.stories.deciding.helpers.rescinding import carry_the_clinic
from tests.support.stories.meetings.running import GP, LEAD, THERE, console
from tests.support.stories.workspace import CHANNEL, shown
from tests.support.stories.years import YEAR

REF = f"cluster-{YEAR}-1"


def get_value(screen, name):
    return screen.field(name)["element"].get("initial_value", "")


async def test_a_new_vote_replaces_rescinds_or_is_separate(demo):
    await carry_the_clinic(demo)
    chair = console(demo)
    await demo.slack.command(LEAD, CHANNEL, f"/quorate again {REF}")
    assert "whole cost, including anything already spent" in chair.text
    assert "whole cost" not in await chair.choose("relation", "still stands")
    await chair.choose("relation", "rescinds")
    assert (chair.field("amount"), chair.field("class")) == (None, None)
    assert get_value(chair, "text").startswith(f"That decision {REF} (")
    await chair.submit()
    assert f"If carried, this rescinds {REF}" in shown(await demo.said("Rescind: "))


async def test_a_separate_vote_leaves_the_earlier_decision_alone(demo):
    await carry_the_clinic(demo)
    await demo.slack.command(LEAD, CHANNEL, f"/quorate again {REF}")
    await console(demo).submit(relation="still stands", title="Next year’s clinic")
    assert REF not in shown(await demo.said("Next year’s clinic"))


async def test_a_member_who_cannot_start_a_vote_puts_it_on_the_next_agenda(demo):
    await carry_the_clinic(demo)
    member = console(demo, GP)
    await demo.slack.command(GP, CHANNEL, f"/quorate explain {REF}")
    await member.press("decision.rescind")
    assert member.view["callback_id"] == "agenda.add"
    assert get_value(member, "words").startswith(f"That decision {REF} (")
    await member.submit()

    def list_titles_in_matter(tx, _):
        return [item.title for item in tx.matter_items(tx.decision_by_ref(REF).matter)]

    query = SimpleNamespace(act=Act(team=demo.slack.world.team_id, person="", request="", via="test"))
    titles = await demo.demo.bot.store.read(list_titles_in_matter, query)
    assert any(title.startswith("Rescind: ") for title in titles)


async def test_a_motion_that_speaks_of_rescinding_is_asked_which_decision_it_means(demo):
    await carry_the_clinic(demo)
    await demo.answer("U0SIGNATORY", "Signature needed", "signature.sign")
    chair = console(demo)
    await demo.slack.command(LEAD, CHANNEL, "/quorate agenda")
    await chair.fill_in("agenda.add", title="Second thoughts")
    await demo.move(to=(await demo.moments("label"))["To the next meeting (cluster)"])
    await chair.start("lead", *THERE)
    await chair.open_business()
    await chair.go_to("Second thoughts")
    assert "Which decision does this rescind?" in await chair.put("That we rescind the £12,500.", "agreed")
    assert f"{REF} is rescinded." in await chair.submit(**{"same.rescinds": REF})
    assert "Do not spend" in shown(await demo.told("U0SIGNATORY", "Stop: decision rescinded"))
