### What is typed in Run meeting, and slips in it.

notes-unsaved-title = Ni chafodd eich nodiadau eu cadw
notes-unsaved-how = Nid yw rhai o’ch nodiadau yn y cofnodion. Dewiswch Cynnal y cyfarfod i’w cael yn ôl.

count-missing = Pobl nad ydynt yn y cyfrif hwn: { $missing }. Gallai hynny newid y canlyniad
    .hint = Cywirwch y niferoedd, neu ticiwch y blwch.
count-missing-confirmed = Ni wnaethant bleidleisio
finding-count-incomplete = Cywirwch y niferoedd, neu cadarnhewch na wnaeth y lleill bleidleisio

console-add-details = Manylion y cynnig
