## Interests that the Chair should know of before business is discussed

console-must-withdraw = { $names } must withdraw.
console-must-withdraw-from = { $name } must withdraw from { $items }.
register-matches = In the register of interests: { $entries }.
register-match = { $name } ({ $organisation })
contractor-matches = This spending may concern the contractors represented by { $entries }.
declare-on-ratification = This decision still has to be ratified. Declare your interest in that item on the next meeting’s agenda.
