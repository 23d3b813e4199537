# Standing items, and editing an agenda.

item-standing-welcome = Croeso ac ymddiheuriadau
item-standing-matters-arising = Cofnodion a materion yn codi
item-standing-other-business = Unrhyw fater arall
finding-standing-item = Ni ellir penderfynu dim o dan eitem sefydlog
    .next = Ychwanegwch y mater at yr agenda fel eitem ar wahân.
