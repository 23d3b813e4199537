### A quorum that needs members in person.

in-person-office = { $met ->
    [yes] Mae angen { $seats } yn bersonol ar gyfer cworwm, ac mae wedi cymryd rhan
   *[other] Mae angen { $seats } yn bersonol ar gyfer cworwm, ac nid yw wedi cymryd rhan
 }
office-left = Mae angen { $seats } (neu { MEDDAL($alternate) }) yn bresennol ar gyfer cworwm{ $cited }.
office-left-in-person = Mae angen { $seats } yn bresennol yn bersonol ar gyfer cworwm{ $cited }.
in-person-only = { $sentence }. Nid yw dirprwyon na phrocsïau’n cyfrif ar gyfer hyn
problem-in-person = dim ond yn `who` ar gyfer `count: present` y mae’n cael ei ganiatáu
in-person = { $who } yn bersonol
rule-note-in-person = yn bersonol
in-person-barred = Roedd angen i’r aelod hwn gymryd rhan yn bersonol: { $seats }. Roedd buddiant yn atal hynny{ $cited }.
in-person-yours = Mae eich angen chi yn bersonol ar gyfer cworwm, felly ni all y cyfarfod wneud penderfyniadau hebddoch.
in-person-no-quorum = Ni fydd cworwm yn y cyfarfod.
in-person-away = Mae angen y rhain yn bersonol, ond maent wedi ymddiheuro: { $who }. Ystyriwch aildrefnu.
in-person-coming = Mae disgwyl nawr i bawb sydd eu hangen yn bersonol fod yno.
quorum-short-office-in-person = { $offices } yn bersonol
card-quorum-in-person = Dim cworwm nes bydd { $who } yn cymryd rhan yn bersonol
card-quorum-groups = Dim cworwm heb ragor o blith y rhain: { $groups }
