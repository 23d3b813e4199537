"""The way back from each act. An act is a service that writes, and `derived.py` finds them all.

An act that changes a result, money, membership or confidentiality is in `UNDONE`, in `CONFIRMED` or in both.
Every other act is in `OTHERS`. The manual's version of this list is docs/guides/mistakes.md.

The check does not cover a new branch inside a listed service, or the `quorate` command.
"""

from typing import NamedTuple


class Undone(NamedTuple):
    """The act that undoes or corrects another, and a test that shows it.

    That test fails unless it runs the two, in order, and both are accepted. A name without a variant means every variant.
    """

    by: str
    test: str


class Shown(NamedTuple):
    """A form's words, and a story that fails if the act runs from that form without them."""

    words: str
    test: str


_UNDONE = {
    # Acts, then the act that undoes them: the test, by default below tests/services.
    "add_public_copy > remove_public_copy": "minutes/test_own_minutes.py::test_a_public_copy_that_was_added_by_mistake_is_removed",
    "open_decision > withdraw_decision": "duties/test_decisions_owed.py::test_a_withdrawn_decision_is_owed_nothing",
    "take_action > withdraw_decision": "tests/stories/deciding/test_mistaken_action.py::test_a_second_action_replaces_the_first_and_is_then_withdrawn_by_command",
    "restart_vote > withdraw_decision": "running/test_deadlines_after_restore.py::test_each_type_of_vote_starts_again_with_one_tap",
    "correct_decision > correct_decision": "running/test_correcting.py::test_the_chairs_own_vote_does_not_stop_her_and_is_not_carried_over",
    "change_vote > change_vote": "decisions/test_vote_papers.py::test_a_title_that_was_changed_by_mistake_is_changed_back",
    "ask_to_stop join > open_decision": "test_undoing.py::test_a_vote_that_members_stopped_is_started_again",
    "cast_ballot > cast_ballot": "votes/test_voting.py::test_a_changed_mind_is_a_new_ballot_and_the_old_one_stays_on_record",
    "cast_for_proxy > cast_for_proxy": "votes/test_proxy_votes.py::test_a_changed_mind_replaces_the_choice_and_both_stay_on_record",
    "record_vote > object_to_vote": "conflicts/test_disputes.py::test_an_objection_in_time_voids_the_vote_and_leaves_no_dispute",
    "object_to_vote > withdraw_objection": "decisions/test_objections.py::test_an_objection_withdrawn_lets_the_decision_go_on",
    "withdraw_objection > object_to_vote": "corrections/test_objection_form.py::test_an_objection_to_a_hand_can_be_changed_withdrawn_and_made_again",
    "lodge_and_recount > disown_and_withdraw": "meetings/test_proxy_votes.py::test_disowning_before_the_meeting_ends_the_proxy",
    "disown_and_withdraw > deny": "meetings/test_proxy_votes.py::test_disowning_afterwards_disputes_a_result_that_depends_on_it",
    "deny > deny": "conflicts/test_denying.py::test_the_signatory_is_asked_once_a_denial_by_mistake_is_taken_back",
    "answer_consensus > answer_consensus": "votes/test_consensus.py::test_a_concern_that_is_taken_back_stands_in_nobodys_way",
    "lack_authority > lack_authority": "votes/test_statements.py::test_who_is_given_the_authority_after_all_takes_it_back",
    "need_approval > say_duty_done": "votes/test_approvals.py::test_what_all_agreed_to_is_not_carried_out_before_an_organisation_has_agreed",
    "say_duty_done > take_back_duty": "duties/test_settling_duties.py::test_what_is_taken_back_is_owed_again_and_can_be_said_again",
    # Money.
    "say_money > take_money_back": "decisions/test_spending.py::test_a_statement_that_was_taken_back_does_not_stay",
    "take_money_back > say_money": "decisions/test_words_on_money.py::test_once_it_is_taken_back_another_member_can_say_so",
    "move_spending > move_spending": "decisions/test_budget_moves.py::test_spending_is_moved_to_next_year_and_back",
    "record_committed > record_committed": "decisions/test_spending.py::test_the_committed_amount_is_between_nothing_and_the_cost_and_can_be_corrected",
    "enter_budget > enter_budget": "bodies/test_budgets.py::test_more_and_less_of_a_budget_are_entries_of_their_own",
    # Interests.
    "declare_conflict > withdraw_interest": "participation/test_declared_in_error.py::test_the_ruling_applies_until_the_chair_agrees[True-remote]",
    "declare_on_item > withdraw_interest": "participation/test_declared_in_error.py::test_the_ruling_applies_until_the_chair_agrees[True-item]",
    "rule_on_conflict change_ruling > change_ruling": "test_undoing.py::test_a_ruling_is_changed_and_changed_back[remote]",
    "extend_ruling > edit_item": "agenda/test_extent.py::test_a_line_that_was_covered_by_mistake_can_be_separated",
    "rule_on_item > change_ruling": "test_undoing.py::test_a_ruling_is_changed_and_changed_back[item]",
    "withdraw_interest > answer_withdrawal": "participation/test_declared_in_error.py::test_the_ruling_applies_until_the_chair_agrees[False-remote]",
    "record_vote_interest > withdraw_interest": "conflicts/test_received_interests.py::test_the_member_can_object_and_it_cannot_be_recorded_again",
    "record_interest > record_interest": "conflicts/test_recorded_interests.py::test_recording_it_again_gives_the_same_interest_its_ruling[wrong ruling]",
    "backdate_interest > save_corrections": "corrections/test_late_entries.py::test_an_interest_that_changes_no_result_is_counted_at_once",
    "ask_to_abstain > rule_on_conflict": "conflicts/test_abstaining.py::test_it_can_be_taken_back",
    # Deputies and proxies.
    "answer_nomination > cancel_nomination": "test_undoing.py::test_a_deputy_for_one_vote_is_cancelled_and_asked_again",
    "name_vote_stand_in > name_vote_stand_in": "alternates/test_vote_stand_ins.py::test_a_stand_in_is_replaced_only_before_responding",
    "name_deputy > end_cover_as_officer": "test_undoing.py::test_a_named_deputy_is_removed_and_named_again",
    "end_cover_as_officer > name_deputy": "test_undoing.py::test_a_named_deputy_is_removed_and_named_again",
    "answer_mandate > end_mandate": "alternates/test_cover_over.py::test_a_deputys_vote_stands_and_cannot_be_changed_once_cover_is_ended",
    "answer_proxy > revoke_proxy": "votes/test_proxy_votes.py::test_taken_back_it_counts_no_more",
    "cancel_nomination > report_absence": "test_undoing.py::test_a_deputy_for_one_vote_is_cancelled_and_asked_again",
    "end_mandate > report_absence": "test_undoing.py::test_cover_that_was_ended_is_asked_for_again",
    "revoke_proxy > report_absence": "test_undoing.py::test_a_proxy_that_was_taken_back_is_given_again",
    "withdraw_proxy_votes > report_absence": "meetings/test_lodged_votes.py::test_a_withdrawn_vote_can_be_lodged_again",
    "report_absence > come_back": "participation/test_deputies.py::test_an_absence_needs_no_acceptance_or_last_day_and_ends_when_the_member_is_back",
    "record_absence > come_back": "participation/test_stored_absences.py::test_coming_back_from_cover_ends_the_absence_and_tells_the_officer",
    "start_held_cover > end_mandate": "participation/test_called_deputies.py::test_only_the_member_starts_cover_that_rests_on_the_deputys_own_entry[absence]",
    "come_back > report_absence": "test_undoing.py::test_someone_who_is_back_too_soon_goes_away_again",
    "answer_standing > report_absence": "participation/test_deputies.py::test_a_standing_deputy_votes_as_before_until_the_member_who_is_asked_once_changes_it",
    "answer_return > note_acting": "test_undoing.py::test_a_deputy_takes_the_seat_back_from_a_member_who_did_not_return",
    # Meetings.
    "start_meeting > save_corrections": "test_undoing.py::test_attendance_is_corrected_however_it_was_entered[start]",
    "enter_again > enter_again": "tests/write_ups/test_changed_decisions.py::test_the_minutes_are_the_same_as_without_the_slips",
    "remove_motion go_back_to_motion > put_or_note": "tests/write_ups/test_changed_decisions.py::test_the_minutes_are_the_same_as_without_the_slips",
    "correct_ticks > correct_ticks": "corrections/test_own_entries.py::test_two_names_are_swapped_without_losing_the_quorum",
    "save_attendance > correct_ticks": "corrections/test_own_entries.py::test_a_tick_is_undone_by_saying_that_the_list_was_wrong",
    "change_recorded_interest > record_interest": "corrections/test_own_entries.py::test_an_interest_that_was_removed_can_be_recorded_again",
    "note_self > save_corrections": "test_undoing.py::test_attendance_is_corrected_however_it_was_entered[self]",
    "take_seat > save_corrections": "test_undoing.py::test_attendance_is_corrected_however_it_was_entered[appointed]",
    "note_acting answer_sending_and_release > save_corrections": "test_undoing.py::test_attendance_is_corrected_however_it_was_entered[deputy]",
    "put_decision record_hands close_vote > save_corrections": "test_undoing.py::test_a_motion_is_struck_out_however_it_was_entered[put_decision]",
    "put_for_show_of_hands > save_corrections": "test_undoing.py::test_a_motion_is_struck_out_however_it_was_entered[put_for_show_of_hands]",
    "put_with_all_in_favour > save_corrections": "test_undoing.py::test_a_motion_is_struck_out_however_it_was_entered[put_with_all_in_favour]",
    "clear_hands > record_hands": "meetings/test_count_again.py::test_a_count_on_the_wrong_side_is_seen_and_entered_again_without_troubling_anyone",
    "choose_list > choose_list": "tests/write_ups/test_who_was_there.py::test_an_answer_that_led_to_no_entry_is_asked_about_again",
    "preside > preside": "meetings/test_roll.py::test_the_lead_takes_the_chair_back_once_the_ruling_is_lifted",
    "record_casting_vote > answer_write_up": "test_undoing.py::test_a_recorded_casting_vote_is_refused",
    "ratify > save_corrections": "corrections/test_ratifications_and_privacy.py::test_a_mistaken_answer_is_put_right_once_confirmed",
    "ratify_several > save_corrections": "meetings/test_ratifying_several.py::test_one_that_was_ticked_by_mistake_is_corrected",
    "record_outcomes > save_corrections": "test_undoing.py::test_a_refusal_that_was_recorded_by_mistake_is_corrected",
    "close_meeting > reopen_meeting": "corrections/test_next_meeting.py::test_a_reopened_meeting_takes_more_business_which_is_then_confirmed",
    "reopen_meeting > close_meeting": "corrections/test_next_meeting.py::test_a_reopened_meeting_takes_more_business_which_is_then_confirmed",
    "confirm_result > save_corrections": "test_undoing.py::test_a_result_that_the_chair_confirmed_is_still_corrected[confirm_result]",
    "confirm_and_finish > save_corrections": "test_undoing.py::test_a_result_that_the_chair_confirmed_is_still_corrected[confirm_and_finish]",
    "change_progress > save_corrections": "test_undoing.py::test_a_result_that_the_chair_confirmed_is_still_corrected[change_progress]",
    "answer_write_up > save_corrections": "test_undoing.py::test_a_write_up_that_was_confirmed_is_still_corrected",
    "save_corrections answer_corrections > save_corrections": "test_undoing.py::test_a_confirmed_correction_is_corrected_again",
    # Membership.
    "change_places > change_places": "test_undoing.py::test_a_vacancy_that_was_filled_is_opened_again",
    "answer_handover > answer_handover": "test_undoing.py::test_the_chair_is_handed_back",
    "keep_contact > keep_contact": "bodies/test_contacts.py::test_somebody_is_entered_changed_and_ended_and_each_is_in_the_log",
    "keep_sub_group > keep_sub_group": "between/test_matters.py::test_on_the_last_day_of_a_sub_group_the_lead_ends_it_or_gives_it_another",
    "answer_draft > answer_draft": "test_undoing.py::test_the_rules_are_changed_back",
    # Confidentiality.
    "change_kept_out > change_kept_out": "secrecy/test_kept_from.py::test_an_officer_lets_her_back_into_a_vote",
    "mark_decision > disclose": "secrecy/test_marked_decisions.py::test_a_marking_can_be_taken_back",
    "keep_confidential > keep_confidential": "agenda/test_confidences.py::test_whoever_brought_it_or_runs_the_meeting_marks_it_and_takes_that_back",
    "withhold_interest > withhold_interest": "registers/test_publication.py::test_withheld_details_stay_off_the_site_even_after_the_interest_is_changed",
    "invite > take_back": "agenda/test_inviting.py::test_it_is_taken_back_once_and_can_be_given_again",
    "take_back > invite": "agenda/test_inviting.py::test_it_is_taken_back_once_and_can_be_given_again",
    "answer_address_check > end_cover_as_officer": "test_undoing.py::test_a_deputy_whose_address_was_confirmed_by_mistake_is_removed",
    "move_body > move_body": "test_undoing.py::test_a_committee_is_moved_back_to_its_channel",
}
UNDONE = {
    act: Undone(key.partition(" > ")[2], test if test.startswith("tests/") else f"tests/services/{test}")
    for key, test in _UNDONE.items()
    for act in key.partition(" > ")[0].split()
}

HARMLESS = None
"""Marks a control that only asks, or that takes the act back."""
_STEPS = "tests/stories/test_check_steps.py::test_"
_FINAL = "You can’t change this afterwards"

CONFIRMED: dict[str, dict[str, str | Shown | None]] = {
    # By act, what each control says first: a pattern for a button's dialog, or for a form (`+`).
    "withdraw_decision": {"decision.withdraw+": "No votes on .* will count"},
    "take_action": {
        "decision.take-action+": Shown(
            "Decide this without a vote?",
            "tests/stories/deciding/test_mistaken_action.py::test_the_chair_corrects_and_resends_from_her_task",
        )
    },
    "move_to_vote": {"consensus.vote": "can’t be undone", "/move-on": HARMLESS, "decision.chosen": HARMLESS},
    "set_attaching": {"attaching.start": "can’t be recalled", "attaching.stop": HARMLESS},
    "call_vote": {"plan.call-vote": "Every member is asked to vote"},
    "answer_withdrawal": {
        "conflict.in-error.agree": "stop applying",
        "conflict.in-error.refuse": "still applies",
        "meeting.run+": f"Withdraw interest.*{_FINAL}",
    },
    "answer_matter_question": {"matter.same": "will apply to both", "matter.different": "will not apply"},
    "give_casting_vote": {"casting.for": _FINAL, "casting.against": _FINAL, "meeting.run+": f"casting vote.*{_FINAL}"},
    "decline_casting_vote": {"casting.decline": "the proposal falls", "meeting.run+": f"The motion falls.*{_FINAL}"},
    "sign": {
        "signature.sign": "Your name and the time will be recorded",
        "signature.decline+": "The decision will fall",
    },
    "confirm_result": {"result.confirm+": "can’t be undone"},
    "answer_write_up": {"entry.refuse": "will not count"},
    "answer_rules": {
        "rule.met": "can’t undo",
        "rule.not-applicable": "can’t undo",
        "rule.not-met+": "announced as not carried",
    },
    "drop_correction": {"correct.drop": "The earlier record is kept"},
    "settle_doubt": {"correct.settle+": "On record: .* If corrected: "},
    "approve_minutes": {"minutes.approve": "can’t undo", "meeting.run+": "Approved as an accurate record.*can’t undo"},
    "accept_loss": {"record.accept": "will not count", "record.accept+": "can’t undo"},
    "confirm_restored": {"restore.confirm": "can’t undo"},
    "enter_budget": {
        "budget.enter+": Shown(
            "but not the name or dates", f"{_STEPS}a_new_budget_shows_its_dates_in_full_before_it_is_added"
        )
    },
    "take_earlier": {"earlier.give+": HARMLESS, "earlier.preview+": "Nothing has been imported yet"},
    "check_members": {"members.check+": "will keep only the office"},
    "record_change": {
        "members.appoint+": Shown(
            "replaces", f"{_STEPS}replacing_a_member_names_who_is_removed_and_back_keeps_the_form"
        )
    },
    "end_sub_group": {"group.end": "It will leave the list"},
    "disclose": {"decision.disclose+": "Everyone in the channel will be able to read"},
    "keep_confidential": {
        "agenda.part-one+": "will be able to read this item",
        "agenda.confidential+": Shown(
            "will be able to read this item",
            f"{_STEPS}an_empty_reason_ends_confidentiality_only_once_that_is_confirmed",
        ),
    },
    "set_public": {"publish.start": "Anyone on the web will be able to read", "publish.stop": HARMLESS},
    "release_minutes": {"minutes.release": "appear on the public site"},
    "erase": {
        "record.erase+": Shown(
            "This will erase text in",
            "tests/stories/test_erasing.py::test_the_form_previews_first_and_again_after_a_change",
        )
    },
    "erase_paper": {"papers.erase-now+": "This erases the file"},
}

OTHERS = {
    "They only run another act, or are part of one": """
        put_or_note refuse_stale
        take_step start_proposal call_drafted_meeting run_for_new_person count_doubts store_minutes
    """,
    "Drafts and requests, which take effect only through another act": """
        draft_change draft_votes draft_wording discard_change accept_objection correct propose decline ask_to_return
        ask_for_meeting ask_chair_for_meeting decline_request start_draft keep_answers choose_terms
        fill_blanks seat_people take_list name_officers set_first_days submit_draft discard_draft record_attempt
        tick_voters
        check_action change_rule date_change keep_document draft_meeting withdraw_proposal
        withdraw_request record_nomination propose_deputy answer_proposed_deputy
    """,
    "Statements that are never counted": """
        confirm_yearly declare_nothing nobody_declares state_position declare_interest
        change_interest end_interest end_uncovered_absence begin_practice try_vote end_practice add_comment
    """,
    "Arranging and running a meeting, without deciding anything": """
        call_meeting move_meeting stand_down answer_short_notice prepare_agenda add_item add_items edit_item
        describe_check
        edit_heading
        bring_forward
        move_item remove_item leave_out agree_agenda send_agenda bring_to_meeting add_paper upload_paper remove_paper
        open_item declare_no_interests add_missing_item undo_deferral date_minutes answer_summons
        invite_guest take_item settle_item finish_item set_progress record_apologies ask_for_write_up
    """,
    "Notes, tasks and copies": """
        keep_draft save_drafts save_notes amend_notes answer_correction send_minutes copy_minutes witness_record
        add_action finish_action take_back_duty mark_matter close_matter send_up ask_file remind_now remind_owners nudge
        use_own_minutes keep_own_minutes remove_public_copy return_words
        confirm_late_interest notify_unseen_refusal change_action remove_action reopen_action tick_actions
    """,
    "Taking a paper off a vote, which keeps every ballot": """
        remove_vote_paper
    """,
    "Settings, and following what Slack reports": """
        choose_language set_channel_language choose_notices make_feed stop_feed keep_letterhead enter_guidance
        name_parent remember_person channel_trouble channel_back channel_renamed
    """,
    "Signing in, which changes no one's role": """
        note_unsent_code
        ask_for_code sign_in sign_out note_visit end_own_browser disown_browser end_browsers_of issue_link_code
        issue_web_code link_account ask_to_change_address answer_address_change change_own_address keep_page
    """,
}
