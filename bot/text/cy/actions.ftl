## The action log

actions-none-done = Nid oes cam gweithredu wedi’i nodi fel un sydd wedi’i wneud.
actions-shown = { $first } i { $last } o { $count }
action-confidential = Cyfrinachol
action-line-unowned-due = { $words } – erbyn { $day }
button-actions-open = Camau agored
button-actions-done = Camau wedi’u gwneud
button-actions-previous = Tudalen flaenorol
button-actions-next = Tudalen nesaf
button-change-action = Newid
action-outcome = { $outcome }
action-changed-done = Mae’r cam gweithredu wedi’i gadw.
action-removed-done = Mae’r cam gweithredu wedi’i ddileu.
action-reopened-done = Mae’r cam gweithredu wedi’i ailagor.
action-closed-done = Wedi’i gau yn y cyfarfod hwn.
action-owner-told = Mae’r person cyfrifol wedi cael gwybod.
action-already-overdue = Mae ei ddyddiad cau eisoes wedi mynd heibio.
action-draft-corrected = Mae’r cofnodion drafft wedi’u cywiro.
action-unavailable = Mae’r cam gweithredu hwnnw wedi’i ddileu, neu ni allwch ei newid mwyach.
headline-action-removed = Cam gweithredu wedi’i ddileu
headline-action-reassigned = Nid eich cam gweithredu chi yw hwn mwyach
correct-what-actions = Camau gweithredu

## Forms

title-change-action = Newid cam gweithredu
title-remove-action = Dileu cam gweithredu
submit-remove-action = Dileu
action-item = Eitem ar yr agenda
    .hint = Mae cam gweithredu o dan eitem gyfrinachol yn gyfrinachol hefyd.
action-remove-warning = Ni ellir dadwneud hyn. Os yw’r gwaith wedi’i orffen, defnyddiwch Nodi fel wedi’i wneud yn lle hynny.
action-minutes-sent = Mae hyn yn cywiro’r cofnodion drafft, a chaiff yr aelodau wybod.
action-minutes-moved-on = Ni fydd y cofnodion drafft yn newid, gan fod cyfarfod diweddarach wedi dechrau.
action-minutes-approved = Ni fydd y cofnodion a gymeradwywyd yn newid.
finding-due-before-meeting = Dewiswch ddiwrnod y cyfarfod neu ddiwrnod diweddarach. Gwiriwch y flwyddyn
finding-action-owner-barred = Ni chaiff y person hwn ddarllen yr eitem gyfrinachol hon na’i chamau gweithredu
    .next = Dewiswch rywun arall, neu ychwanegwch gam gweithredu o dan eitem gyhoeddus heb fanylion cyfrinachol.
finding-action-removed = Mae’r cam gweithredu hwn wedi’i ddileu
    .next = Os oes ei angen o hyd, gofynnwch i’r ysgrifennydd ei ychwanegu eto.
finding-not-action-keeper = Dim ond rhywun sy’n cynnal y cyfarfodydd all newid cam gweithredu
    .next = Gofynnwch i’r ysgrifennydd.

## Matters arising

title-earlier-actions = Camau cynharach
arising-ticks = Camau gweithredu cynharach a gaewyd yn y cyfarfod hwn
arising-ticks-more = Rhagor o gamau gweithredu cynharach
arising-due = erbyn { $day }
arising-more = Mae rhagor i’w ticio.
arising-none = Nid oedd cam gweithredu cynharach ar agor yn y cyfarfod hwn.
arising-saved-done = Mae’r camau gweithredu cynharach wedi’u cadw.
button-tick-all = Ticio pob un
button-arising-previous = Cadw a mynd yn ôl
button-arising-next = Cadw a pharhau

## Minutes

minute-action-closed = Caewyd yn y cyfarfod hwn
minute-action-line = { $task } ({ $details }).
minute-action-due = erbyn { $due }
action-correction = { $number ->
    [none] cam gweithredu
   *[other] cam gweithredu { $number }
}
    .added = Ychwanegwyd { $action }.
    .changed = Newidiwyd { $action }.
    .removed = Dilëwyd { $action }.
    .reopened = Ailagorwyd { $action }.
    .ticked = Diweddarwyd y rhestr o gamau gweithredu cynharach.

## Importing

read-earlier-kept-owner = Nid yw’r perchennog yn un person y mae Quorate yn ei adnabod, felly caiff ei gadw yng ngeiriau’r cam gweithredu. Yr ysgrifennydd fydd yn ei ddilyn.
read-earlier-kept-date = Ni ellir darllen dyddiad, felly caiff ei gadw yng ngeiriau’r cam gweithredu.
