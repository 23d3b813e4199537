## The preview of an erasure

submit-erase-preview = Rhagolwg
erase-preview = Bydd hyn yn dileu testun mewn { $count ->
    [one] 1 lle
   *[other] { $count } lle
 } ar gyfer { $body }. Ni allwch ei ddadwneud.
erase-preview-changed = Ni ddilëwyd dim, am fod y ffurflen neu’r cofnod wedi newid ers y rhagolwg diwethaf.
erase-place = { $kind }: { $count }
erase-place-decision = { $kind } { $ref }: { $count }
erase-place-meeting = { $kind }, { $day }: { $count }
erase-more-places = Lleoedd eraill: { $count }
erase-in-name = Enw’r person, ym mhob pwyllgor
erase-in-decision = Penderfyniad
erase-in-comment = Rhesymau a sylwadau a roddwyd gyda phleidleisiau
erase-in-interest = Buddiannau a ddatganwyd
erase-in-agenda = Yr agenda
erase-in-meeting = Manylion cyfarfod a phresenoldeb
erase-in-action = Camau gweithredu a thasgau
erase-in-proposal = Cynigion a cheisiadau
erase-in-membership = Aelodaeth a chysylltiadau
erase-in-budget = Cyllidebau
erase-in-translation = Cyfieithiadau
erase-in-other = Nodiadau ac adroddiadau eraill
erase-in-confidential = Busnes cyfrinachol (heb ei ddangos)
erase-in-elsewhere = Cofnodion pwyllgorau eraill (heb eu dangos)
erase-in-minutes = Cofnodion
erase-in-document = Copïau Quorate o ddogfennau a anfonwyd (i’w dileu’n gyfan)
erase-in-copy = Negeseuon a gadwyd a geiriad cynharach
erase-confirm = Dileu am byth? [y/N]
erase-cancelled = Ni ddilëwyd dim.

## What an erasure leaves

erase-stays = Heb ei ddileu
erase-unsearched = Ni chwiliwyd unrhyw fusnes na allwch ei ddarllen, na’i gofnodion Rhan II. { $searchers_count ->
    [0] Gall eich gweinyddwr ei chwilio
   *[other] Gall { $searchers } ei chwilio, a’ch gweinyddwr hefyd
 }
erase-stays-log = Mae’r testun yn aros mewn { $count ->
    [one] 1 cofnod
   *[other] { $count } cofnod
 } yn y log archwilio ({ $days }). Ni ellir byth newid y log, ac mae yn ffeiliau archwilwyr.
erase-stays-similar = Mae testun tebyg yn aros mewn { $count ->
    [one] 1 lle
   *[other] { $count } lle
 }. Mae ganddo acenion eraill, mae’n rhan o enw hirach, neu gallai olygu rhywun arall. Dilëwch ef ar wahân os oes angen.
erase-stays-interests = { $count ->
    [one] Mae 1 buddiant neu reswm a gofnodwyd mewn pwyllgor arall yn aros.
   *[other] Mae { $count } buddiant neu reswm a gofnodwyd mewn pwyllgorau eraill yn aros.
 } Dilëwch y person yno hefyd.
erase-stays-terms = Mae’r testun yn aros yn enw neu gylch gorchwyl y pwyllgor.
erase-stays-name = Mae’r testun yn aros yn enw rhywun. I ddileu enw, dilëwch y person.
erase-stays-parent = Mae’r testun yn aros mewn adroddiad ar agenda’r rhiant-bwyllgor. Gofynnwch i’w ysgrifennydd ei ddileu yno hefyd.
erase-stays-outside = Mae Quorate yn dileu’r ffeiliau a anfonodd yn Slack. Mae’r testun yn aros mewn hysbysiadau, e-byst, copïau a lawrlwythwyd a chopïau wrth gefn, ac yn negeseuon Slack pobl eu hunain.
erase-file-not-cleared = Gall olion y testun fod yn ffeil y gronfa ddata o hyd. Gall eich gweinyddwr eu tynnu: gweler y llawlyfr.
erase-message-cleared = Roedd y neges hon wedi dyddio. Cafodd ei chlirio pan ddilëwyd testun o’r cofnod.

finding-erase-only-in-log = { $is_limited ->
    [yes] Rhowch destun gwahanol. Dim ond yn y log archwilio y mae’r testun hwn, ac ni ellir byth newid hwnnw. { erase-unsearched }
   *[no] Rhowch destun gwahanol. Dim ond yn y log archwilio y mae’r testun hwn, ac ni ellir byth newid hwnnw
 }
finding-erase-changed = Gwiriwch y rhagolwg eto. Ni ddilëwyd dim, am fod y cofnod wedi newid
