## Uploading the secretary's own minutes

button-own-minutes = Upload minutes
button-edit-in-word = Edit in Word
button-minutes-note = Quorate’s note
minutes-file-record = Check your file against Quorate’s record.
    .no-actions = None recorded
    .part-two = { $count } in Part II, which your file must leave out
button-replace-minutes = Replace the file
title-own-minutes = Upload minutes
submit-own-minutes = Send to members
minutes-file-field = Your minutes
    .hint = Word (.docx) or PDF, up to { $most } MB. Only the committee gets this file. Your own upload stays in Slack.
minutes-file-summary = What has changed?
    .hint = Members see this with the new draft.
minutes-file-accepts = Sending this file accepts the requested correction.
minutes-file-replaced = A new file replaces the earlier draft.
minutes-file-leave-out = The file must leave out:
minutes-file-part-two = The file has nothing from Part II
    .hint = Part II stays in Quorate. Write its notes with Correct minutes.
leave-out-items = { $count ->
    [one] confidential item { $numbers }
   *[other] confidential items { $numbers }
 }
leave-out-earlier = any confidential decisions or actions from other meetings
minutes-file-sent = Your minutes have been sent to the members.
minutes-file-no-uploads = Files can’t be uploaded here. Use Quorate in Slack. If you’re already in Slack, ask your Quorate administrator to allow uploads.
console-minutes-outside-only = Only if you can’t upload them. Quorate then keeps no copy.
button-quorate-draft = Use Quorate’s draft
quorate-draft-sure = Members get Quorate’s own minutes as the next draft, in place of the file.
minutes-file-dropped = Quorate’s draft replaces the file.
minutes-file-has-part-two = This is named like Quorate’s copy with Part II. If you have removed Part II, rename it and try again.
finding-minutes-file-type = Choose a Word (.docx) or PDF file. Save other types as PDF first.
finding-minutes-file-unconfirmed = Check the list again, and tick the box. What the file must leave out has changed.
finding-no-minutes-file = These minutes have no uploaded file
    .next = Open the minutes to see the current draft.
finding-minutes-file-not-for-you = The file of these minutes is not available to you
    .next = Open the minutes to see why.

## The file and its note

document-minutes-note = Minutes: attendance and decisions
minutes-note-explained = The minutes are in a separate file. This note is Quorate’s record of attendance, interests and decisions. If the two differ on a result, this note applies.
minutes-note-hash = The file is under Minutes in Quorate. Its digital fingerprint (SHA-256) is { $hash }.
minutes-file-is = The minutes are a file: { $title } ({ $facts }).
minutes-file-erased = The file of these minutes has been erased.
minutes-file-committee-only = Only the committee can download the file of these minutes.
button-download-minutes = Download minutes
web-download-minutes-note = Download Quorate’s note
minutes-notes-in-file = The minutes are a file, so only notes on Part II are edited here. To change anything else in the text, replace the file.

## Replacing or keeping it

headline-note-corrected = Quorate’s note was corrected in draft { $number }
minutes-file-unchanged = The file of the minutes has not changed. If it differs from the note on a result, the note applies.
redraft-votes-corrected = The votes or the result were corrected.
redraft-interest-corrected = The interests were corrected.
headline-check-minutes-file = Check your minutes file
minutes-note-changed = Quorate’s note of attendance and decisions has changed. Replace the file, or keep it if it’s still right.
minutes-file-suspended = The file is suspended, because it may describe an item that is now confidential. Only those who may read that item can download it.
minutes-file-asked-again = A later message about the file replaces this one.
minutes-file-settled = There is nothing more to decide about the file.
button-keep-minutes = Keep the file
title-keep-minutes = Keep the file
submit-keep-minutes = Keep the file
minutes-file-kept = The file has been kept.

## The public copy

button-add-public-copy = Add public copy
button-change-public-copy = Change public copy
button-remove-public-copy = Remove public copy
title-public-copy = Public copy
public-copy-none = People outside the committee get only Quorate’s note, unless you add a public copy.
public-copy-added = People outside the committee get the public copy, with Quorate’s note.
public-copy-suspended = The public copy is suspended, because it may include something that is now confidential or withheld. If it’s on your site, publish the site again.
public-copy-field = PDF of the minutes
    .hint = Up to { $most } MB.
    .reuse = Up to { $most } MB. Leave this empty to use the approved file.
public-copy-reused = The approved file will be the public copy.
leave-out-interests = the details of the interests declared by { $who }
leave-out-names = { $count ->
    [one] the name of { $who }, who is not a member
   *[other] the names of { $who }, who are not members
 }
leave-out-votes = how each person voted, except in a recorded vote, and the views that absent members sent
public-copy-check = Confirmation
    .hint = Quorate doesn’t read the PDF. It goes with copies of the minutes, and on any public site once they are released.
public-copy-confirm = The PDF leaves all of this out
public-copy-done = The public copy has been saved.
public-copy-removed = The public copy has been removed. If it’s on your site, publish the site again.
finding-public-copy-type = Choose a PDF. A Word file can hold earlier edits and comments.
site-minutes-file = Read the full minutes (PDF)
letter-minutes-note = The attendance and decisions of the { $body } meeting on { $date } are attached, in English and Welsh. The minutes have been approved.
letter-minutes-file = The approved minutes of the { $body } meeting on { $date } are attached. A note of attendance and decisions is also attached, in English and Welsh.
copy-public-copy = Send the public copy of the minutes with this text.
upload-erase-minutes = This is a file of a meeting’s minutes. Quorate’s note of attendance and decisions stays.
