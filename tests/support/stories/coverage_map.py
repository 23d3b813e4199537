"""Lists the actions that each story covers: `/command`, `button` or a submitted `form+`."""

_STORIES = {
    "test_each_short_command_opens_its_screen": """
        /admin /away /coming /extraordinary /leaving /new /quorum /ratify /status /todo /uninvite /urgent
    """,
    "test_the_secretary_keeps_the_action_log": """
        action.log action.change action.change+ action.remove action.remove+ action.reopen action.close
        action.arising action.arising+ action.tick-all action.turn
    """,
    "test_every_act_around_a_meeting_is_done_on_the_page": """
        agenda.paper agenda.paper-link agenda.paper+ abstain.ask abstain.ask+ /acting /actions /agenda /here /invite /meeting /minutes /run
        console.agenda console.agenda+ console.declare console.declare+
        console.change-interest console.change-interest+ meeting.mistake console.defer console.everyone
        console.hands console.others console.supporters meeting.run+ notes console.motion
        action.done agenda.add agenda.add+ agenda.agree agenda.confidential agenda.confidential+ agenda.confidential-item agenda.leave-out agenda.show call.date
        alternate.not-sent item.conflict item.rule.speak mandate.accept meeting.acting meeting.acting+
        meeting.action meeting.action+ meeting.agree-stand-down meeting.apologies meeting.apologies+
        meeting.attendance meeting.come
        meeting.attendance+ meeting.call meeting.call+ meeting.close meeting.close+
        meeting.invite meeting.invite+ meeting.preside meeting.preside+
        meeting.run meeting.settle+ meeting.stand-down meeting.stand-down+
        meeting.take-back correction.answer correction.answer+ minutes.approve minutes.correct minutes.correct+ minutes.notes
        minutes.notes+ minutes.release minutes.send minutes.show minutes.code minutes.witness return.agree return.ask vote.for
    """,
    "test_rule_12_and_13_a_member_changes_address_joins_slack_and_leaves_it": """
        /web /link access.own access.people attaching.start attaching.stop
        account.link address.agree address.change address.change+ address.own
        address.own+ browser.disown browser.end browser.end-all
    """,
    "test_a_committees_page_leads_to_each_of_its_screens_and_back": """
        committee.open committee.decisions committee.meetings committee.members committee.duties committee.rules
        committee.budgets committee.documents committee.actions committee.interests committee.attendance
        committee.risks committee.groups
    """,
    "test_the_secretary_brings_yearly_business_forward": "committee.bring-forward",
    "test_the_decision_log_is_searched_and_paged": "decisions.search decisions.search+ decisions.older decisions.newest",
    "test_a_chairs_action_is_checked_and_corrected": "decision.correct-action decision.take-action+",
    "test_officers_check_the_address_of_a_deputy": "address.review address.refuse address.confirm",
    "test_an_agenda_is_edited_on_the_page": """
        agenda.edit agenda.add-items agenda.add-items+ agenda.move-up agenda.move-down agenda.edit-item agenda.edit-item+
        agenda.part-two agenda.part-two+ agenda.part-one agenda.part-one+ agenda.remove agenda.remove+ agenda.send
        agenda.heading agenda.heading+ agenda.earlier-items agenda.later-items agenda.check-earlier agenda.check-later
        agenda.check-confidential
    """,
    "test_every_act_around_a_decision_is_done_on_the_page": """
        /again /agree /attest /authorised /authority /block /casting /concern /decisions /extend /money /move-on
        /object /position /record /views /vote /votes /withdraw authority.given authority.lack casting.for casting.decline
        consensus.block+ decision.again decision.again+ decision.chosen decision.needed
        decision.withdraw decision.withdraw+ money.back money.back+ money.say money.say+ open.body position.state position.state+
        result.confirm result.confirm+
        signature.decline signature.decline+ view.share vote.object+ vote.record+ vote.remind comment.add comment.add+ vote.change decision.correct decision.correct+
        /practice practice.for practice.end agenda.bring decision.change decision.change+
    """,
    "test_a_decision_is_rescinded_on_the_page": "decision.rescind open.relation",
    "test_the_chair_confirms_one_recorded_casting_vote_and_refuses_another": "entry.confirm entry.refuse",
    "test_minutes_are_corrected_and_the_next_meeting_settles_what_is_left": """
        correct.open correct.form correct.back correct.pick correct.change+ correct.discard correct.accept correct.save+
        correct.drop correct.oppose correct.confirm correct.settle correct.settle+
    """,
    "test_the_secretary_records_that_the_lead_nominated_a_member": "meeting.nomination",
    "test_the_secretary_writes_up_from_the_agenda": """
        console.rows console.earlier console.later console.steps console.open console.decide console.put-off
        console.no-interests console.action console.interest console.notes console.add-item console.add-item+
        console.sub-item console.sub-item+ console.close+ console.undefer console.minutes console.minutes+
    """,
    "test_the_secretary_changes_and_removes_a_decision": """
        console.change console.change+ console.remove-decision console.leave-hands correct.entry
    """,
    "test_the_secretary_says_what_was_on_the_summons": "summons.yes summons.all summons.no",
    "test_the_secretary_enters_a_late_count_again": "console.recount console.names console.numbers",
    "test_every_act_about_people_and_bodies_is_done_on_the_page": """
        /alternate /appoint /erase record.erase record.erase+ /budgets budget.change budget.change+ budget.enter budget.enter+ budgets.show guidance.enter guidance.enter+ /confirm /interests /members /move /outside /setup /terms
        interest.change interest.change+ interest.declare interest.end+ interests.show
        home.admin home.go language.cy /notify notices.digest notices.all mandate.end members.outside members.outside+ proxy.accept away.open away.change away.send+ away.cancel away.end
        /apologies acting.name acting.proxy
        deputy.name deputy.name+ deputy.committee away.back absence.record absence.record+ cover.end cover.end+ cover.start acting.show
        deputy.propose deputy.propose+ deputy.agree deputy.disagree
        proxy.revoke setup.blanks+ setup.days+ setup.drop setup.new setup.officers+ setup.own+ setup.people+ setup.list+
        setup.resume setup.review+ setup.take-back setup.terms+ setup.to.blanks setup.to.rules terms.change /clauses terms.read
    """,
    "test_a_rule_is_added_on_the_page_and_then_holds_each_chairs_action": """
        rules.change rules.document rules.find rules.redraw setup.rule+ setup.rules+ setup.rules-document+
        rule.met rule.not-applicable rule.not-met rule.not-met+
    """,
    "test_every_act_around_the_calendar_and_what_is_owed_is_done_on_the_page": """
        /calendar /copies /dates /done /duties /nothing /reschedule /share dates.choose dates.show duty.done
        duty.done+ duty.undo feed.make feed.stop meeting.move meeting.move+ meeting.nothing-to-declare
        meeting.share-view minutes.copy minutes.copy+ move.date task.remind
    """,
    "test_every_act_between_bodies_is_done_on_the_page": """
        /attendance /groups /parent /report /risks attendance.show group.change group.end group.keep+ group.new
        matter.close matter.close+ matter.mark matter.mark+ matters.show parent.ask parent.name+ report.up report.up+ task.open
    """,
    "test_an_agenda_comes_as_a_file_in_two_taps_and_a_register_as_a_workbook": """
        /file file.ask file.what file+
    """,
    "test_the_whole_story_of_a_remote_financial_decision": """
        /explain /help /open alternate.accept conflict.declare interest.submit+
        conflict.rule.speak decision.explain decision.readings ratification.record ratification.record+ signature.sign
    """,
    "test_a_meeting_is_called_and_run_in_a_window": "hands.changed",
    "test_a_member_reads_and_votes_in_welsh_in_a_channel_that_reads_both": """
        /language channel.language.both
    """,
    "test_a_required_detail_can_be_left_until_later": "setup.later",
    "test_a_secretary_sets_a_body_up_and_the_chair_activates_it": """
        handover.decline members.appoint members.appoint+ person.swap setup.activate setup.back setup.more setup.each-date practice.begin
        setup.to.voters setup.retitle
    """,
    "test_the_chair_checks_rules_from_an_interview_and_reads_those_left_to_people": """
        setup.examples+ setup.differences+ setup.approve+ setup.return setup.reason+ console.left
    """,
    "test_the_secretary_takes_a_vote_down_its_member_objects_and_the_lead_decides_urgently": """
        vote.object vote.record
    """,
    "test_the_secretary_records_an_emailed_interest": "conflict.record conflict.record+",
    "test_an_officer_lets_a_body_go_on_that_was_put_back_to_a_backup": """
        record.accept record.accept+ restore.restart restore.confirm
    """,
    "test_agreement_is_sought_on_the_card_and_the_lead_moves_on_to_the_vote": """
        consensus.agree consensus.concern consensus.vote
    """,
    "test_a_member_calls_a_vote_on_what_the_plan_agreed": """
        plan.call-vote
    """,
    "test_a_proxy_vote_is_lodged_for_a_member_who_then_changes_it": """
        proxyvotes.record proxyvotes.member proxyvotes.record+ proxyvotes.disown proxyvotes.change
        proxyvotes.withdraw
    """,
    "test_a_deputy_for_some_days_and_a_proxy_whose_holder_chooses": """
        /proxy proxyvote.for
    """,
    "test_the_secretary_hands_in_a_letterhead_and_sees_a_paper_in_it": """
        /letterhead letterhead.ask letterhead.give+
    """,
    "test_a_paper_is_uploaded_downloaded_removed_and_erased": """
        agenda.papers+ agenda.papers-page
        papers.show papers.get papers.pack papers.pack-both papers.remove papers.erase papers.erase+ papers.erase-now+
    """,
    "test_the_secretarys_own_minutes_are_sent_kept_approved_and_given_a_public_copy": """
        minutes.own minutes.own+ minutes.download minutes.drop-file minutes.keep-file minutes.keep-file+
        minutes.public-copy minutes.public-copy+ minutes.remove-copy minutes.note papers.minutes
    """,
    "test_a_quote_goes_from_a_proposal_to_its_vote_which_is_then_changed": """
        proposal.papers decision.papers vote-papers.get vote-papers.remove vote-papers.wait+ decision.restart+
        decision.extend decision.title decision.title+
    """,
    "test_the_secretary_takes_in_what_the_body_had_before": """
        /earlier earlier.ask earlier.give+ earlier.preview+
    """,
    "test_the_secretary_has_decisions_published_and_stops_it": """
        /publish publish.preview publish.start publish.stop interests.publication interest.withhold interest.allow
    """,
    "test_an_interest_is_declared_read_and_used_on_a_decision": """
        /declare conflict.in-error conflict.in-error.agree interest.about interest.nothing interest.use
    """,
    "test_a_ruling_applies_to_the_next_vote_until_the_lead_changes_it": "ruling.change ruling.change+",
    "test_a_lead_who_is_ruled_out_names_a_member_to_stand_in": "stand-in.name stand-in.name+",
    "test_the_lead_lifts_a_ruling_for_one_sub_item": "ruling.change-part",
    "test_the_lead_extends_a_ruling_to_the_next_line": "ruling.extend",
    "test_the_lead_records_what_was_committed_before_a_refusal": "money.committed money.committed+",
    "test_the_secretary_moves_spending_to_next_years_budget": "budget.move budget.move+",
    "test_a_member_seconds_a_decision_and_its_vote_opens": "petition.stop",
    "test_whoever_votes_against_gives_the_reason_with_which_alone_it_counts": "vote.against+",
    "test_members_have_a_meeting_called": "petition.ask petition.ask+ petition.join petition.call",
    "test_a_member_proposes_a_decision_and_the_lead_takes_it_up": """
        decision.propose+ proposal.decline proposal.decline+ proposal.take proposal.edit proposal.withdraw
    """,
    "test_the_chooser_leads_to_an_urgent_vote_and_an_extraordinary_meeting": """
        decision.new decision.open decision.urgent-vote meeting.call-extra meeting.request meeting.request+ new.body
        open.hours
        meeting.call-draft meeting.withdraw-draft
        meeting.decline-request meeting.decline-request+
    """,
    "test_a_member_of_two_committees_declares_on_a_vote_and_in_the_register": "interest.body interest.register",
    "test_a_meeting_is_called_at_short_notice_and_a_member_withdraws_consent": """
        meeting.consent meeting.withdraw-consent
    """,
    "test_an_agenda_starts_from_the_last_one_on_the_page": "agenda.use-last call.use-last",
    "test_a_move_to_part_two_shows_where_it_now_stops": "agenda.down-to",
    "test_the_secretary_is_asked_to_check_a_member_with_two_places": "members.check members.check+",
    "test_minutes_are_edited_in_word_and_sent_in_four_steps": "minutes.word",
    "test_three_ratifications_are_recorded_in_three_steps": "console.ratify-several console.ratify-several+",
    "test_the_lead_says_whether_two_matters_are_the_same": "matter.same matter.different",
    "test_a_decision_that_was_marked_confidential_by_mistake_is_opened_up": """
        decision.confidential decision.confidential+ decision.disclose decision.disclose+ message.open open.more
        decision.kept-from decision.kept-from+
    """,
    "test_an_organisation_must_still_agree_to_what_its_member_agreed_to": """
        /approval approval.need console.details
    """,
    "test_a_member_of_the_planning_group_confirms_for_the_year": """
        confirm.member confirm.open confirm.yearly+
    """,
}
RETIRED = frozenset(
    {
        "alternate.send",
        "agenda.papers-out",  # Only an earlier version's reminder has it, and it sends an update.
        "vote.check",  # Only the warning that a vote is closing still has it.
        *("standing.change", "standing.keep"),  # Only an earlier version's form names a standing deputy.
        *("meeting.close-vote", "meeting.close-vote+", "ratification.ratified", "ratification.ratified+"),
    }
)
"""Buttons and forms of earlier versions, which no screen shows now. Other stories send them directly."""
TOLD = {story: frozenset(acts.split()) for story, acts in _STORIES.items()}
"""The actions of each story, by test name. The test fails if it does not perform all of them."""
