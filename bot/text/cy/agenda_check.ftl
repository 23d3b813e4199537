# The check that ends a pasted agenda.

title-agenda-check = Gwirio’r agenda
agenda-check = Pa un o’ch llinellau yw pob eitem? Daw eich llinellau eraill yn eitemau newydd.
    .public = Mae eitemau newydd yn mynd i Ran I, sy’n gyhoeddus. Os oes rhai’n gyfrinachol, rhestrwch nhw’n olaf, o dan linell sy’n dweud “Rhan II”.
    .effect = Mae eitem yn cymryd geiriad ei llinell, ac yn cadw ei phapurau, ei buddiannau, ei phleidleisiau procsi a’i chyfrinachedd.
    .keep = Ddim ar fy rhestr: ei chadw
    .off = Ddim ar fy rhestr: ei hepgor
    .confidential = Os yw ar eich rhestr, dewiswch ei llinell, neu bydd y llinell honno’n gyhoeddus.
    .acted-on = Os yw ar eich rhestr, dewiswch ei llinell, neu ni fydd gan y llinell honno ei buddiannau na’i phleidleisiau procsi.
    .no-motions = Ni ellir rhoi cynnig o dan yr eitem hon.
    .fixed = Mae’r eitem hon yn cadw ei theitl.
    .matters-arising = Materion yn codi
    .page = Tudalen { $page } o { $pages }
    .next = Nesaf
agenda-check-part-two = Pa linell sy’n dechrau Rhan II (cyfrinachol)?
    .hint = Mae’r llinell honno a phob un ar ei hôl yn mynd i Ran II, heblaw datganiadau o fuddiant. Mae eitemau newydd uwch ei phen yn gyhoeddus.
    .none = Dim un: mae eitemau newydd yn gyhoeddus
agenda-check-reason = Rheswm dros Ran II
    .hint = Mae ei angen os dewiswch linell. Gall pawb weld y rheswm.
agenda-titles-wait = Agenda wedi’i chadw. Rhaid cytuno ar deitlau newydd cyn eu defnyddio.
item-minutes-dated = { $title } (cyfarfod { $date })
    .long = Cyfarfod { $date }: { $title }
finding-agenda-unchecked = Mae angen gwirio’r agenda yn erbyn y busnes sy’n aros
    .next = Cyflwynwch y ffurflen hon i’w gwirio.
finding-line-chosen-twice = Dewiswch linell arall. Ni all dwy eitem rannu un
