## Uploading a paper

upload-file = File
    .hint = A PDF, document, spreadsheet, presentation or photo, up to { $most } MB. PDFs go into the pack. Your own upload stays in Slack.
upload-or-link = Or a link
title-add-papers = Add papers
submit-add-papers = Add papers
upload-files = File names become titles. Files can be up to { $most } MB, and stay in Slack.
    .pages = Add these papers before you turn the page, or you’ll have to choose them again.
    .missing = Choose a file for at least one item.
button-paper-link = Add a link instead
papers-added-done = { $count ->
    [0] No papers were added.
    [one] 1 paper added.
   *[other] { $count } papers added.
 }
upload-missing = Choose a file, or enter a link.
upload-both = Choose a file or enter a link, not both.
upload-unfit-type = Choose a PDF, Word (.docx), Excel (.xlsx), PowerPoint (.pptx), OpenDocument or CSV file, or a photo (JPEG, PNG or HEIC). Save other types as PDF first.
upload-unfit-not-csv = Save the table again as CSV or Excel (.xlsx). This file is empty, or is not CSV.
upload-unfit-not-photo = Save the photo again as JPEG or PNG. This file is empty, or is not the type that its name says.
upload-unfit-damaged-photo = Save the photo again, or choose another copy. This file is damaged or incomplete.
upload-unfit-size = Choose a file of up to { $most } MB. Split a larger paper, or link to it.
upload-unfit-content = Save it again, or choose another copy. This file is empty, or is not the type that its name says.
upload-unfit-macros = Save the file as a PDF, or without macros.
upload-unfit-password = Save a copy without a password. Members could not open this file.
upload-unfit-damaged = Save it again, or print it to a new PDF. Quorate can’t read this file.
title-upload = Reading the file
upload-working = Quorate is checking the file. Keep this window open. Closing it does not cancel anything.
window-unfinished = Not finished: { $form }
    .next = The window closed while the form still needed an answer from you. Open it again to finish.
window-outcome = Outcome of the form that you closed: { $form }
window-typed = More of what you typed
headline-not-in-pack = A PDF is not in the pack
upload-not-copied = Quorate can’t copy its form fields, comments or layers exactly, so members download it separately. To include it, print it to a new PDF and add that instead.
upload-no-room = The pack holds up to 50 MB of PDFs, so members download this one separately. To include it, remove another PDF or add a smaller copy.
upload-not-joined = A fault kept PDFs out of a copy of the pack, which lists them for separate download. Download the pack to check. If they’re still missing, tell your Quorate administrator.
upload-added-separately = Paper added, but it is not in the pack.
upload-failed = The paper was not added.

## The Papers page

go-papers = Meeting papers
title-page-papers = Papers
uploads-count = { $count ->
    [one] 1 uploaded paper
   *[other] { $count } uploaded papers
 }
uploads-none = No uploaded papers.
uploads-cut = The pack lists the other papers.
uploads-not-for-you = Only people on the committee and invited guests can download papers. Ask the secretary.
button-pack = Download all
    .away = Download the pack
button-pack-part-one = Download all: Part I
    .away = Download pack: Part I
button-pack-both-parts = All, with Part II
    .away = Pack with Part II
button-remove-paper = Remove
upload-not-in-pack = Not in the pack
    .no-room = Not in the pack, which is full
upload-confidential = Confidential
upload-file-facts = { $type }, { $size } MB
upload-type-pdf = PDF
upload-type-docx = Word
upload-type-xlsx = Excel
upload-type-pptx = PowerPoint
upload-type-odt = OpenDocument
upload-type-ods = OpenDocument
upload-type-odp = OpenDocument
upload-type-csv = CSV
upload-type-jpg = JPEG
upload-type-jpeg = JPEG
upload-type-png = PNG
upload-type-heic = HEIC
upload-remove-sure = The paper leaves this agenda and its pack. It stays in the record, and people keep any copy that they have.
upload-removed = Paper removed.
upload-not-sendable = Slack won’t accept the file. Ask the secretary for a copy.
document-paper = Uploaded paper
finding-no-such-paper = This paper has been removed, or is not available to you
    .next = Ask the secretary.

## In the agenda and the pack

agenda-upload = { $title } ({ $type }, download from Quorate)
pack-pdfs-left-out = { $count ->
    [one] 1 PDF is not in this pack. Download it from Papers, on the agenda.
   *[other] { $count } PDFs are not in this pack. Download them from Papers, on the agenda.
 }
agenda-upload-follows = { $count ->
    [one] This paper is on the next page.
   *[other] This paper is on the next { $count } pages.
 }

## Erasing a paper

title-erase-paper = Erase a paper
button-older-papers = Older papers
erase-stays-papers = Quorate does not search inside uploaded papers or files of minutes. Erase each one separately.
upload-added = Added { $day }
upload-erase-preview = This erases the file, its title, and Quorate’s copies of agendas and packs that list it. You can’t undo it.
upload-erase-stays = Quorate deletes the copies that it sent in Slack. The uploader’s own file, downloaded copies and backups stay.
upload-erase-reason = Reason
    .hint = This stays on record, so don’t repeat the title.
upload-erased-not-cleared = Erased. The database file may still hold traces. Your administrator can remove them: see Erasing in the manual.
