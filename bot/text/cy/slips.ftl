# Changing or removing a decision while its meeting is open.

change-decision = Newid penderfyniad
change-ratification = Newid cadarnhad
slip-changed = Newidiwyd y cofnod.
slip-changed-results = Newidiwyd y cofnod. { $count ->
    [one] Mae hyn yn newid canlyniad “{ $first }”. Gwiriwch ei fod yn gywir nawr.
   *[other] Mae hyn yn newid { $count } o ganlyniadau, gan gynnwys canlyniad “{ $first }”. Gwiriwch eu bod yn gywir nawr.
}
slip-removed = Dilëwyd y penderfyniad.
slip-back = Yn ôl i’r cynnig
slip-which = Pa benderfyniad?
slip-item = Eitem ar yr agenda
slip-notes-stay = Os byddwch yn symud neu’n dileu’r penderfyniad hwn, bydd nodiadau’r eitem yn aros lle maen nhw yn y cofnodion. Newidiwch nhw ar wahân.
slip-remove = Dileu penderfyniad
slip-unsent = Nid oes neb wedi cael hysbysiad, ond efallai fod rhywun wedi darllen hwn. Dim ond y log archwilio fydd yn dangos y newid.
slip-is-correction = Mae newid hwn yn gywiriad. Mae angen rheswm, ac efallai ail berson.
slip-finish = Dilëwyd y cofnod blaenorol. Gorffennwch hwn i gofnodi’r penderfyniad.
slip-count-next = Os codwyd dwylo, byddwch yn gwirio’r cyfrif nesaf.
slip-gone = Ni ellir newid y penderfyniad hwn yma mwyach.
slip-back-refused = Mae’r cynnig hwn eisoes ar y cofnod. Cofnodwch y pleidleisiau, neu tynnwch ef yn ôl gyda /quorate withdraw.
    .away = Mae’r cynnig hwn eisoes ar y cofnod. Cofnodwch y pleidleisiau, neu tynnwch ef yn ôl o’i fanylion.
slip-enter-again = I’w symud i eitem arall, dilëwch ef a’i gofnodi yno. Caiff ei gyfrif wedyn gyda’r presenoldeb, y cadeirydd a’r buddiannau presennol, felly gwiriwch y rheini’n gyntaf.
step-announce-ratification = Cyhoeddir ateb y cyfarfod ar gadarnhau pan ddaw i ben, neu o fewn dwy awr
correct-left-after = Gadawodd ar ôl
provisional-until-announced = Gall y { $money ->
    [yes] gwario
   *[no] gwaith
 } ddechrau, yn amodol ar gadarnhad.
