from bot.services.imports.record_imports import TakeEarlier, take_earlier
from tests.support.services.world import SECRETARY

INTERESTS = [
    ["Name", "Kind", "Interest", "Organisation", "Since", "Until", "Declared on"],
    ["Person U04", "Financial", "I own a third of it", "Bevan Dental", "2020-04-01", "", "2025-05-01"],
    ["Person U05", "None", "", "", "", "", ""],
]
WORKBOOK = {
    "Decisions": [
        ["Decision", "Decided on", "Result", "Reference", "Amount"],
        ["Example: buy a scanner", "2026-01-01", "Carried", "", "500"],
        ["Open the hub on Saturdays", "3 March 2026", "Agreed by 7 to 2", "12/26", "£12,500"],
        ["Meet in Pontypridd", "03/02/2026", "", "", ""],
    ],
    "Minutes": [["Meeting held on", "Link to the minutes"], ["12 October 2026", "https://example.org/october"]],
    "Actions": [
        ["Action", "Who", "By when", "Agreed on"],
        ["Write to the health board", "Dr Person U02", "4 December 2026", "12 October 2026"],
        ["Find a room", "U03", "", ""],
    ],
    "Interests": INTERESTS,
    "Budgets": [
        ["Budget", "Source", "First day", "Last day", "Amount", "Decided so far"],
        ["Development fund", "Health board", "1 April 2026", "31 March 2027", "50000", "12500"],
    ],
    "Tea rota": [["Week", "Who"], ["1", "Ann"]],
}


async def take(world, by=SECRETARY, **sheets):
    return await world.do(take_earlier, TakeEarlier, by, body=world.body, sheets={**WORKBOOK, **sheets})
