async def carry_the_clinic(demo):
    for voter in ("U0PHARMACY", "U0DENTAL", "U0AHP", "U0THIRDSECTOR", "U0OPTOMETRY", "U0DEVELOPMENTMANAGER"):
        await demo.tap(voter, "vote.for")
    await demo.move(seconds=6 * 86_400, settle=True)
