### After a backup is restored.

## During the hold

title-paused = Paused
button-paused-feed = { $which ->
    [all] Stop my calendar link
   *[one] Stop committee’s link
    }

## The channel

restore-happened = { $body } was restored from a backup. Changes after { $when } are missing.
restore-paused = The committee is paused until an officer accepts this. Open votes will then be withdrawn.
restore-gone = The committee is not in the backup. Type /quorate setup to set it up again.
    .away = The committee is not in the backup. Someone who uses Slack must set it up again.
restore-results-unknown = Any vote or result announced here since then is not on record. Do not act on it.
# Only notices that an earlier release stored have the states `reopened`, `approval` and `unwithdrawn`.
restore-decision = { $state ->
    [result] The result of { $ref } is not on record. Do not act on it. It needs a new vote.
    [reopened] The result of { $ref } is not on record. Do not act on it. It will be counted again.
    [approval] The latest answer on signing or ratifying { $ref } is not on record. Do not act on it until that is recorded again.
    [changed] A later change to { $ref }, such as a correction or signature, is not on record. Do not act on it until an officer confirms it.
    [stopped] { $ref } is not in force. Do not act on it.
    [unwithdrawn] The withdrawal of { $ref } is not on record. Withdraw it again.
   *[gone] { $ref } and its votes are not on record. Start it again if it’s still needed.
    }
restore-more = There are more. Type /quorate decisions to see what is on record.
    .away = There are more. The decision log shows what is on record.

## Members

restore-own-unknown = Anything that you did recently may not be on record, even if you have a receipt.
restore-own-lost = A change that you made, or that concerns you, was lost.
restore-own-check = Redo these, or tell the secretary.
restore-own-change = { $what ->
    [votes] Votes. Vote again if a vote is started again.
    [membership] Appointments and membership.
    [addresses] Email addresses.
    [interests] Interests and rulings. Keep to any ruling that you were given.
    [cover] Absences, deputies and proxy votes. An earlier proxy vote may count again.
    [decisions] Proposals, decisions and their papers.
    [corrections] Corrections and objections.
    [approvals] Signatures, ratifications and confirmations.
    [money] Budgets and spending.
    [meetings] Meetings, attendance, agendas, papers, minutes and actions. A removed file may be available again.
    [settings] Rules and settings.
   *[other] Comments, tasks, reports and other records.
    }
restore-own-protections = If you declared or withheld an interest since then, do it again. Calendar links have stopped, so type /quorate calendar for a new one.
    .away = If you declared or withheld an interest since then, do it again.
restore-message-lost = { $what ->
    [vote] This vote is not on record. It was lost when Quorate was restored from a backup.
    [result] This result is not on record. Do not act on it. It was lost when Quorate was restored from a backup.
    [decision] This proposal is not on record. It was lost when Quorate was restored from a backup.
    [ruling] Quorate was restored from a backup after this message. Keep to any ruling that barred you.
    [stop] Quorate was restored from a backup after this message. Do not act on this until you have checked how it stands.
    [notice] This notice no longer applies. Quorate has since been restored from a newer backup.
   *[other] The change that this message reported is not on record. It was lost when Quorate was restored from a backup.
    }
restore-button-lost = Nothing was recorded. What this message is about was lost when Quorate was restored from a backup. Ask the secretary if it will be started again.

## New deadlines

# Only notices that an earlier release stored have `closes_at`.
restore-new-deadline = { $what ->
    [casting_until] Give your casting vote by { $moment }.
    [veto_until] You can now sign or veto until { $moment }.
   *[closes_at] The deadline is now { $moment }.
    }
restore-more-time = { $what ->
    [closes_at] Quorate was restored from a backup, so members have time to vote or respond again.
   *[other] Quorate was restored from a backup and has no answer from you. Answer the earlier request, even if you did before.
    }

## Officers

restore-deadlines = Every open vote is withdrawn, and can be started again.
restore-redo = Redo what { $body } lost in the restore
restore-membership = Change of membership
    .made = { $who } is no longer appointed as { $role }. Appoint them again.
    .ended = { $who } had left as { $role }, and now has access again. Record that they have left.
    .limited = { $who } was due to leave as { $role }. Enter their last day again.
restore-office = officer
    .secretariat = secretary
    .signatory = signatory
restore-rulings = Changes to interests in { $business }:
restore-item-at = { $item } at the meeting on { $when }
restore-unlisted-item = an item
restore-ruling = { $state ->
    [take-part] The ruling that { $who } can vote.
    [speak] The ruling that { $who } can speak but not vote.
    [send-alternate] The ruling that { $who } must withdraw, and that someone can vote in their place.
    [unruled] The interest that { $who } declared. It had no ruling yet.
    [in-error] The withdrawal of an interest that was recorded in error for { $who }.
   *[withdraw] The ruling that { $who } must withdraw.
    }
restore-ruling-undeclared = Have the interest declared again, then enter this again.
restore-ruling-lost = Enter it again.
restore-ruling-kept = It still applies.
restore-redo-item = { $what ->
    [unknown] Recent erasures may have been undone. Redo them before you continue. Ask the members about rulings, confidential items, withdrawals and refusals, which the form will ask for. Then check membership. Any publishing has stopped until you start it again.
    [erasure] An erasure could not be repeated in full. Erase those words again before you continue.
    [membership] Changes of membership were lost. Anyone who was removed has access again.
    [addresses] Changes of email address or moves to Slack were lost. Give those people an address again, from the list of members.
    [old-addresses] An email address that was changed recently may work again. Check each one, from the list of members.
    [interests] Declarations of interest or rulings changed after the backup.
    [cover] Changes to absences, deputies or proxies were lost.
    [decisions] Changes to proposals and decisions were lost. Withdrawals still apply.
    [corrections] Corrections to a meeting’s record, or objections to it, were lost.
    [approvals] Signatures, ratifications or confirmations, or refusals of them, changed after the backup.
    [money] Changes to budgets or spending were lost.
    [meetings] Changes to meetings, agendas, minutes or actions were lost.
    [settings] Changes to the committee’s rules, contacts, calendar links or settings were lost.
   *[other] Other records were lost, such as completed tasks, reports, imports or issued documents.
    }

## Accepting the loss

accept-ask = Choose everything that happened after { $when }.
accept-barred = Business on which someone was barred
    .hint = You’ll be asked who.
accept-bar-withdraw = Must withdraw
accept-bar-send-alternate = Must withdraw, but someone can vote in their place
accept-bar-speak = Can speak but not vote
accept-hidden = Items and votes that were made confidential
accept-reason = Why they are confidential
accept-kept = Business that { $who } must not read
finding-restore-kept-public = Choose only business that is confidential, or that you have said was made confidential
accept-withdrawn = Urgent decisions that were withdrawn
accept-changed = Decisions that were refused or changed
    .hint = No one can act on these until an officer confirms them.
accept-checked = Is this complete?
    .hint = Every open vote is withdrawn, and can be started again. Your name is recorded. You can’t undo this.
accept-checked-yes = Yes, I have checked
accept-no-one = Choose who was barred, or remove this from the list above.
accept-too-many = Choose at most { $most }, starting with confidential business. Enter the other rulings straight afterwards.
accept-done = The committee can continue.
finding-restore-no-vote = Choose only members, or their deputies
finding-restore-two-rulings = Choose one ruling for each person
finding-restore-accepted = Another officer has already accepted the loss, so your answers were not applied
    .next = Make those changes again yourself.
finding-restore-interest = You can’t confirm this, because you have an interest in it
    .next = Ask another officer.
restore-withdrawn = Quorate was restored from a backup. If the vote is started again, vote again and ask any deputy or proxy again.
restore-restart = Start this vote again?
restore-restart-how = It was withdrawn after a restore. It keeps its wording, cost, papers and rulings, and members get as long to vote.
button-restore-restart = Start again
restore-restarted = It has already been started again, as { $ref }.
restore-check = Check this decision after the restore.
restore-check-how = A later change to it is not on record. Make any withdrawal or correction again, or confirm that it stands.
restore-checked = This decision no longer needs checking after the restore.
button-restore-confirm = Confirm it stands
restore-confirm-sure = People can then act on it as it is recorded. You can’t undo this.
step-confirm-restored = An officer is to confirm this, because it changed after the backup from which Quorate was restored
