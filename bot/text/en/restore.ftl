### After a backup is restored.

## The channel

restore-happened = { $body } was restored from a backup. Changes after { $when } are missing.
restore-paused = Voting waits until an officer of the committee accepts this.
restore-gone = The committee is not in the backup. Type /quorate setup to set it up again.
    .away = The committee is not in the backup. Someone who uses Slack must set it up again.
restore-results-unknown = Any vote or result announced here since then is not on record. Do not act on it.
# Only notices that an earlier release stored have the state `approval`.
restore-decision = { $state ->
    [result] The result of { $ref } is not on record. Do not act on it. It needs a new vote.
    [reopened] The result of { $ref } is not on record. Do not act on it. It will be counted again.
    [approval] The latest answer on signing or ratifying { $ref } is not on record. Do not act on it until that is recorded again.
    [changed] A later change to { $ref }, such as a withdrawal, correction or signature, is not on record. Do not act on it until an officer has checked it.
    [unwithdrawn] The withdrawal of { $ref } is not on record. Withdraw it again.
   *[gone] { $ref } and its votes are not on record. Start it again if it’s still needed.
    }
restore-more = There are more. Type /quorate decisions to see what is on record.
    .away = There are more. The decision log shows what is on record.

## Members

restore-votes-lost = Check your votes: not all of them are on record.
restore-votes-unknown = Check your votes: recent ones may not be on record, even if you have a receipt.
restore-vote = { $state ->
    [gone] { $ref } is not on record, and nor is your vote. You’ll be asked if it’s started again.
    [earlier] Your latest vote on { $ref } is not on record, so your earlier one counts. Type /quorate votes to check it.
    [recorded] You have a vote on record for { $ref }. If you changed it recently, type /quorate votes to check it.
    [none] You have no vote on record for { $ref }. Vote when the committee continues, if voting is still open.
   *[lost] Your vote on { $ref } is not on record. Vote again when the committee continues, if voting is still open.
    }
    .away = { $state ->
        [gone] { $ref } is not on record, and nor is your vote. You’ll be asked if it’s started again.
        [earlier] Your latest vote on { $ref } is not on record, so your earlier one counts. Check it on your page.
        [recorded] You have a vote on record for { $ref }. If you changed it recently, check it on your page.
        [none] You have no vote on record for { $ref }. Vote when the committee continues, if voting is still open.
       *[lost] Your vote on { $ref } is not on record. Vote again when the committee continues, if voting is still open.
        }
restore-own-lost = A change that you made, or that concerns you, was lost.
restore-own-check = Check these for changes by you or about you. Redo what is missing, or tell the secretary.
restore-own-change = { $what ->
    [votes] Recorded votes and proxy votes.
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
restore-own-protections = If you declared or withheld an interest, or stopped a calendar link, since then, do it again.
restore-message-lost = { $what ->
    [vote] This vote is not on record. It was lost when Quorate was restored from a backup.
    [result] This result is not on record. Do not act on it. It was lost when Quorate was restored from a backup.
    [decision] This proposal is not on record. It was lost when Quorate was restored from a backup.
    [notice] This notice no longer applies. Quorate has since been restored from a newer backup.
   *[other] The change that this message reported is not on record. It was lost when Quorate was restored from a backup.
    }
restore-button-lost = Nothing was recorded. What this message is about was lost when Quorate was restored from a backup. Ask the secretary if it will be started again.

## New deadlines

restore-new-deadline = { $what ->
    [casting_until] Give your casting vote by { $moment }.
    [veto_until] You can now sign or veto until { $moment }.
   *[closes_at] The deadline is now { $moment }.
    }
restore-more-time = { $what ->
    [closes_at] Quorate was restored from a backup, so members have time to vote or respond again.
   *[other] Quorate was restored from a backup and has no answer from you. Answer the earlier request, even if you did before.
    }
restore-answer-again = The deadline moved after a restore. If your response was lost, give it again.
restore-check-vote = The deadline moved after a restore. Check your vote: a recent change may be lost.

## Officers

restore-deadlines = Overdue votes, and those about to close, get more time.
restore-redo = Redo what { $body } lost in the restore
restore-membership = Change of membership
    .made = { $who } is no longer appointed as { $role }. Appoint them again.
    .ended = { $who } had left as { $role }, and now has access again. Record that they have left.
    .limited = { $who } was due to leave as { $role }. Enter their last day again.
restore-office = officer
    .secretariat = secretary
    .signatory = signatory
restore-rulings = Enter these again for { $business }:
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
restore-ruling-undeclared = The interest must be declared again first.
restore-redo-item = { $what ->
    [unknown] Recent erasures, stopped calendar links, withheld interests and confidential markings may have been undone. Redo them before you continue. Then check rulings, membership and publishing.
    [erasure] An erasure could not be repeated in full. Erase those words again before you continue.
    [membership] Changes of membership were lost. Anyone who was removed has access again.
    [addresses] Changes of email address or moves to Slack were lost. Give those people an address again, from the list of members.
    [old-addresses] An email address that was changed recently may work again. Check each one, from the list of members.
    [interests] Declarations of interest or rulings were lost.
    [cover] Changes to absences, deputies or proxies were lost.
    [decisions] Withdrawals or other changes to proposals and decisions were lost.
    [corrections] Corrections to a meeting’s record, or objections to it, were lost.
    [approvals] Signatures, ratifications or confirmations, or refusals of them, were lost.
    [money] Changes to budgets or spending were lost.
    [meetings] Changes to meetings, agendas, minutes or actions were lost.
    [settings] Changes to the committee’s rules, contacts, calendar links or settings were lost.
   *[other] Other records were lost, such as completed tasks, reports, imports or issued documents.
    }
