# Standing items, and editing an agenda.

item-standing-welcome = Welcome and apologies
item-standing-matters-arising = Minutes and matters arising
item-standing-other-business = Any other business
finding-standing-item = Nothing can be decided under a standing item
    .next = Add the business to the agenda as an item of its own.

agenda-part-two = Part II (confidential)
agenda-awaiting = Awaiting agreement
agenda-rows-cut = There are more items. Download the agenda to see them all.
agenda-minutes = { $count } min
agenda-new-title = New title, awaiting agreement: { $title }
agenda-updated = Agenda updated
agenda-status-unsent = Not sent yet
agenda-status-sent = Sent
agenda-status-changed = Changed since it was sent
agenda-goes-to = Before members get it, it goes for agreement to { $people }.
agenda-waiting-for = Waiting for { $people }.
agenda-change-waits = Agenda agreed, with a change to be agreed by { $seats }
agenda-papers-due = Papers are due by { $day }.
button-add-detailed-item = Add item with details
button-send-agenda = Send agenda
button-send-update = Send update
button-agenda-edit-item = Edit
button-agenda-move-up = Move up
button-agenda-move-down = Move down
button-agenda-part-two = Move to Part II
button-agenda-part-one = Move to Part I
button-agenda-remove = Remove
title-add-items = Add items
submit-add-items = Add items
title-edit-item = Edit item
title-part-two = Move to Part II
submit-part-two = Move to Part II
title-part-one = Move to Part I
submit-part-one = Move to Part I
title-remove-item = Remove item
submit-remove-item = Remove
agenda-titles = One item per line
    .hint = Your numbers are kept. Paste a long agenda in parts. Anyone who can see the agenda can read an item until you move it to Part II.
agenda-agreed-title = Title
    .hint = The agenda has been agreed, so a new title needs agreement too.
agenda-position = Position
agenda-presenter = Presenter
agenda-minutes-allowed = Minutes allowed
agenda-item-papers = Papers
    .hint = One per line: a title, then its link.
agenda-reason = What everyone sees
    .hint = For example, A staffing matter. Only members see the item itself.
item-public-title = If it’s confidential, what everyone sees
    .hint = For example, A staffing matter. If you fill this in, only members see the item itself.
item-closed = { $title } (Part II)
item-closed-mark = (Part II)
agenda-part-one-warning = Anyone who can see the agenda will be able to read this item and its papers.
agenda-remove-warning = The item leaves the agenda with its papers. Anyone who suggested it will be told.
agenda-items-added = Added to the agenda.
agenda-items-late = Late items need agreement, so they’re not on the agenda yet.
agenda-item-saved = Item saved.
agenda-item-removed = Item removed.
agenda-title-waits = Item saved. The new title needs agreement before it’s used.
agenda-sent-agenda = Agenda sent.
agenda-sent-update = Update sent.
agenda-sent-for-agreement = Sent for agreement. Members get the agenda once it’s agreed.
finding-not-editing-agenda = Only the secretary and those who set the agenda or run the meeting can edit it
    .next = You can suggest an item from the Agenda page.
finding-item-hidden = You can’t change a confidential item that you can’t read
    .next = Ask an officer who can read it.
finding-business-moved = This business has since been moved, removed or agreed
    .next = Check the list below.
finding-item-gone = This item has already been removed or dealt with
finding-item-required = This item has to be on the agenda, so it can’t be renamed or removed
    .next = You can move it.
finding-item-carried-over = This item is unfinished business, so it can’t be removed
    .next = The meeting can note it or defer it.
finding-item-in-notice = This meeting was called to consider this item, so it can’t be renamed or removed
    .next = The meeting can note it or defer it.
finding-title-in-notice = Choose another title. The meeting’s notice uses this one for a different item
finding-removal-by-interested = You have an interest in this business, so you can’t remove it
    .next = Ask someone else who edits the agenda, or leave it for the meeting.
finding-removal-needs-setter = Only those who agree the agenda can remove this item now
    .next = Ask one of them to remove it.
finding-agenda-unchanged = Nothing has changed since the agenda was sent
    .next = Change an item first.
finding-item-number-unreadable = Enter a number such as 3, 3.1, a) or 41/2122
agenda-number = Number
    .hint = If you leave it empty, the item is numbered for you.
button-last-agenda = Use last agenda
agenda-last-minutes = Minutes of the last meeting
button-earlier-items = Earlier items
button-later-items = Later items
button-agenda-heading = Edit heading
title-agenda-heading = Edit heading
agenda-meeting-name = Name of the meeting
    .hint = For example, Annual meeting or Special meeting.
agenda-opening-words = Opening words
    .hint = They go at the top of the agenda and the minutes.
agenda-heading-saved = Heading saved.
finding-position-unknown = Choose another position. The agenda has changed since you opened this form
finding-minutes-allowed-unreadable = Enter a whole number from 1 to { $most }

## The agenda and the pack as documents

column-presenter = Presenter
column-time = Time
agenda-table-about = Items in the order in which they will be taken
agenda-time = { $start } ({ $allowed })
agenda-with-papers = Agenda and papers
agenda-confidential-number = { CAP($item) } will be taken in Part II.
agenda-open-actions = Open actions
agenda-actions-part-one = Open actions from earlier meetings, except any that are confidential
agenda-actions-part-two = Open confidential actions from earlier meetings
agenda-item-details = Details of items
agenda-enclosed = { $title } (in this pack)
agenda-enclosed-below = The paper for this item is in this pack.
agenda-minutes-apart = The minutes are a separate file. Quorate’s note of attendance and decisions is in this pack.
agenda-enclosure-title = Paper for { $item }: { $title }
agenda-minutes-unsent = These minutes will be in the pack once the draft has been sent to members.
agenda-untitled-paper = Paper { $number }, at { $site }
agenda-no-papers-in-part = There are no papers for this part of the meeting.
agenda-report-attention = Matters for attention:
agenda-report-concern = Concerns about finance or progress:
agenda-report-repeated = From the last report, sent on { $day }:

## What officers are told before a meeting

meeting-forecast-quorate = The absences so far leave a quorum.
meeting-forecast-too-few = As things stand, the meeting will not be quorate: { $present } can attend ({ $needed } needed).
meeting-forecast-missing = As things stand, the meeting will not be quorate. Someone who is needed will be missing.
meeting-forecast-lacks = As things stand, the meeting will not be quorate. { $reasons }
meeting-forecast-outdated = This warning about the quorum is out of date.
meeting-forecast-proxies =
    { $count ->
        [one] This item has proxy votes, so note who agrees: { $items }
       *[other] These items have proxy votes, so note who agrees: { $items }
    }
