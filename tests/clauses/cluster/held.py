"""Holding a meeting: quorum, majorities, interests and minutes."""

from tests.clauses.rows import clause

SIX = ("LEAD", "GP", "PHARMACY", "DENTAL", "OPTOMETRY", "AHP")
NINE = (*SIX, "MEDICINES", "THIRDSECTOR", "SENIORMANAGER")
SEATS = {"THIRDSECTOR": "third-sector", "SENIORMANAGER": "senior-manager"}


def seats(people):
    return [SEATS.get(who, who.lower()) for who in people]


async def there(room, *people):
    """Record these people as present, and return what the Lead then sees."""
    await room.types("LEAD", "/quorate run")
    await room.taps("LEAD", "meeting.attendance")
    return await room.sends("LEAD", present=seats(people), why="moved")


async def put(room, title, *, kind="ordinary", consensus="vote", **more):
    """Put a motion on the current agenda item as the Lead."""
    await (await room.runs("LEAD")).put_in_full(
        title=title, text=f"That we agree to it: {title}.", consensus=consensus, **{"class": kind}, **more
    )


async def voted(room, title, *, in_favour, against=()):
    """Mark the voters as present, cast their votes, close the vote and return its explanation."""
    await there(room, *in_favour, *against)
    for who in in_favour:
        await room.taps(who, "vote.for", on=title)
    for who in against:
        await room.taps(who, "vote.against", on=title)
    everybody = len(in_favour) + len(against)
    await room.said(f"All {everybody} have voted")
    await room.console("LEAD").close_vote()
    return await room.explains("GP", f": {title}")


@clause("5.2")
async def without_a_quorum_it_goes_on_and_decides_nothing(room):
    """An inquorate meeting can discuss items but not decide them."""
    await room.goes_to(room.at(8, 14))
    await room.console("LEAD").start(*seats(["LEAD", "GP", "PHARMACY"]))
    shown = await room.console("LEAD").open_business()
    assert "Not quorate: 3 present, 6 needed" in shown
    assert "You can discuss items but not decide them (clause 5.2)" in shown


@clause("3.1.1")
async def half_of_the_members_and_the_lead_decide(room):
    """The quorum is half the members, including the Lead or a deputy."""
    assert "5 present, 6 needed" in await there(room, *SIX[:5])
    assert "Quorate, 6 present" in await there(room, *SIX)
    assert "Quorate, 7 present" in await there(room, *SIX, "MEDICINES")


@clause("3.2.4")
async def a_majority_carries_what_costs_nothing(room):
    """A non-financial decision needs more than half the members in favour."""
    await put(room, "Winter rota")
    explanation = await voted(room, "Winter rota", in_favour=SIX, against=["MEDICINES"])
    assert "Not carried" in explanation
    assert "7 were needed" in explanation
    await put(room, "Shared leaflet")
    assert "Carried" in await voted(room, "Shared leaflet", in_favour=[*SIX, "MEDICINES"])


@clause("3.2.1")
async def consensus_is_sought_first(room):
    """A motion can be agreed by consensus, without a vote."""
    await put(room, "Joint newsletter", consensus="agreed")
    screen = await room.types("LEAD", "/quorate run")
    assert "Carried and final" in screen
    assert "Agreed by consensus, 7 present" in screen


@clause("3.2.7")
async def whoever_presides_asks_a_member_to_abstain(room):
    """The Lead can ask a member to abstain, giving a reason. This counts as a ruling until withdrawn."""
    await room.types("LEAD", "/quorate run")
    await room.taps("LEAD", "console.declare")
    await room.taps("LEAD", "abstain.ask")
    await room.sends("LEAD", seat="pharmacy", reason="Your shop prints the newsletter.")
    assert "Your shop prints the newsletter." in await room.told("PHARMACY", "has asked you to abstain")
    await room.taps("LEAD", "item.rule.take-part", on="You asked")
    await room.told("PHARMACY", "after all")


@clause("3.2.4")
async def money_needs_three_quarters_and_a_signatory(room):
    """Spending needs three quarters of the members in favour, then the authorised signatory's signature."""
    await put(room, "Spirometers", kind="financial", amount="9,000", consensus="vote")
    assert "Carried" in await voted(room, "Spirometers", in_favour=NINE)
    await room.taps("SIGNATORY", "signature.sign", on="Spirometers")
    assert "Carried and final: Spirometers" in await room.said("9 for, 0 against (9 needed)\nSigned by Alun Griffiths")


@clause("3.2.3")
async def what_the_plan_has_names_its_line(room):
    """Planned spending needs no vote, but must cite its line of the plan and be signed."""
    console = await room.runs("LEAD")
    answers = {"class": "planned", "replaces": "separate decision"}
    asked = await console.put("That the falls classes go on as planned.", "agreed", "4,000", **answers)
    assert "line of the agreed plan (Quorate’s reading of clause 3.2.3)" in asked
    await room.sends("LEAD", plan_line="3.4 Falls")
    assert "That the falls classes go on as planned." in console.text
    assert "Carried, not yet final" in console.text


@clause("3.2.7")
async def an_interest_stands_at_its_item(room):
    """Interests and rulings appear with the item, the motion and the explanation of the result."""
    assert "Interests declared: Huw Bevan" in await (await room.runs("LEAD")).next_item()
    await room.sends("LEAD", text="That we hire the hall.")
    assert "Interests declared: Huw Bevan" in room.window("LEAD")
    await room.leaves("LEAD")
    await put(room, "Hire of the hall", consensus="agreed")
    result = await room.explains("GP", "Carried and final: Hire of the hall")
    assert "Huw Bevan: financial. Carys Llewellyn ruled that Huw could speak but not vote." in result
    assert "8 members took part" in result


@clause("3.3.3")
async def the_financial_log_is_confirmed_at_the_close(room):
    """The Lead confirms the financial log when closing a meeting."""
    await room.types("LEAD", "/quorate run")
    await room.taps("LEAD", "meeting.close")
    assert "“Spirometers”" in room.window("LEAD")
    assert "£9,000" in room.window("LEAD")
    await room.sends("LEAD", confirmed="yes")


@clause("5.6")
async def draft_minutes_reach_every_member(room):
    """Quorate drafts the minutes. The secretary circulates them, and members can request corrections."""
    await room.taps("SECRETARY", "minutes.send", on="Check and send the draft minutes")
    await room.taps("NURSING", "minutes.show", on="Check the draft minutes")
    assert "Spirometers" in room.window("NURSING")
    await room.taps("NURSING", "minutes.correct")
    await room.sends("NURSING", words="I sent apologies.")
    await room.told("SECRETARY", "I sent apologies.")
