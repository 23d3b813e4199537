"""Fault tests: the invariants that must hold whatever fails.

Each entry names an invariant, its tests and the code that enforces it. Test modules cite the invariants by number.
An asterisk marks code whose relevant line was removed, one line at a time, to confirm that a test then fails.
`tests/docs/test_invariants.py` checks that every file and name below exists.

I1. An acknowledged action is stored.
    Tests: `tests/faults/test_kill.py`, `tests/faults/test_atomic.py`
    * `storage/database/sqlite.py::_commit_batch` returns results only after COMMIT.

I1 also holds through a failover, and when the server is read-only or stops responding.
    Tests: `tests/faults/hosts/test_failover.py`, `tests/storage/database/test_failing_servers.py`
    * `storage/database/server_connection.py::_with_timeout` gives up on a silent server.
    * `storage/database/postgres.py::_CONNECTION_ERRORS` treats a read-only server as lost.

I2. Every acknowledged ballot is counted, unless it was superseded, or voided with notice to the voter.
    Tests: `tests/faults/test_race.py`
    * `storage/queries/decisions.py::lock_decision` keeps voting and closing apart.
    * `bot/services/decisions/interests.py` sends the `ballot-void` message.

I3. Nothing else is counted. Each ballot has one audit event, and none comes after the close.
    Tests: `tests/faults/test_kill.py`, `tests/faults/test_race.py`
    * `bot/services/votes/ballots.py::_log_and_notify` logs the ballot.

I4. Only eligible people vote.
    Tests: `tests/services/votes/test_voting.py`, `tests/services/conflicts/test_conflicts.py`,
    `tests/services/alternates/test_alternates.py`, `tests/services/alternates/test_returning.py`
    * `bot/services/participants/decision_roles.py::right_to_vote` needs a seat in the frozen electorate or an accepted nomination.
    * `bot/rules/conduct/votes.py::may_cast` applies the terms when a ballot is cast.
    * `bot/rules/decision/rights.py::is_barred` excludes recused voters from the count.

I5. A seat has one vote.
    Tests: `tests/faults/test_repeats.py`, `tests/faults/test_race.py`, `tests/faults/test_kill.py`,
    `tests/storage/test_constraints.py`
    * `storage/queries/ballots.py::add_ballot` supersedes the earlier ballot.

I6. No vote is accepted after the deadline.
    Tests: `tests/faults/test_race.py`
    * `bot/services/votes/ballots.py::cast_ballot` calls `bot/services/checks/permissions.py::check_timing`.

I7, I21. A decision closes once, however many replicas run and even if one is killed.
    Tests: `tests/faults/test_race.py`, `tests/faults/test_replicas.py`, `tests/services/decisions/test_closing.py`
    * `bot/services/decisions/closing.py::close_decision` checks the state after taking the lock.

I8. Deadlines that pass during an outage are handled afterwards, in order.
    Tests: `tests/faults/test_deadlines.py`, `tests/faults/test_absence.py`, `tests/cli/test_cli_running.py`
    * `storage/store.py::due` returns the earliest deadline first.
    - `bot/jobs/scheduler.py::Scheduler` runs the periodic jobs.
    * `bot/jobs/periodic.py` carries on after a step fails.
    * `bot/delivery/outbox.py::run` survives a failed iteration.

I9. The outcome follows from the terms.
    Tests: `tests/rules/decision/test_decide.py`, `tests/rules/decision/test_stages.py`,
    `tests/rules/decision/test_conditions.py`, `tests/rules/forecast/test_early_close.py`, `tests/rules/proof/`
    * `bot/rules/decision/outcome.py::find_missing_facts` detects a record that cannot be decided.
    * `bot/rules/decision/outcome.py::_find_obstacle` checks the quorum, unfilled blanks and the limit on recusals.
    * `bot/rules/decision/outcome.py::_decide_by_vote` does not let a decision carry too early.
    * `bot/rules/facts/conditions.py` rounds thresholds.
    * `bot/rules/decision/stages.py::apply_approvals` waits for a required signature.

I10. Requests are idempotent, even when repeated or reordered.
    Tests: `tests/faults/test_repeats.py`
    * `storage/queries/inbox.py::find_result` deduplicates requests.
    * `storage/queries/ballots.py::add_ballot` compares click times.
    The exception is different kinds of action by one person, such as voting and sending an alternate. These are applied
    in order of arrival, because a form submission has no timestamp of its own.

I11. A change, its audit event and its outbox messages are stored together or not at all.
    Tests: `tests/faults/test_atomic.py`
    * `storage/database/sqlite.py::_run_in_savepoint` rolls back a failed service call.
    * `bot/services/votes/ballots.py::_log_and_notify` queues the receipt in the same transaction.

I12. Each message is posted once.
    Tests: `tests/faults/test_lost_answers.py`, `tests/faults/test_delivery.py`, `tests/faults/test_looking.py`,
    `tests/faults/outgoing/test_limited_history.py`, `tests/stories/test_slack_faults.py`
    * `bot/delivery/sending.py::send` searches for an earlier attempt, updates it if found, and posts only under a lease.
    * `bot/delivery/sending.py::_reaches_before` decides how far back to search.

I13. A reminder is retried until it arrives, but only for someone who still has to act.
    Tests: `tests/faults/test_lost_answers.py`, `tests/faults/test_delivery.py`, `tests/faults/test_replicas.py`,
    `tests/faults/outgoing/test_vote_requests.py`, `tests/outside/test_late_reminders.py`
    * `bot/services/reminders/reminders.py::plan_reminder` drops a reminder that is out of date or has a newer one.
    - `bot/services/decisions/reminders.py::list_vote_reminders` chooses the recipients.

I18. No secret appears in a log, in the database or on the terminal.
    Tests: `tests/faults/test_secrets.py`, `tests/cli/test_cli.py`
    * `bot/runtime/settings.py::read_settings` reports errors without their values.

I22. A wrong host clock neither duplicates nor delays a message.
    Tests: `tests/faults/hosts/test_clocks.py`
    * `storage/store.py::claim` uses the database's time.
    * `storage/database/sqlite.py::pace` keeps advancing when the clock is set back.

An undeliverable message is reported, and does not block or lose any other.
    Tests: `tests/faults/test_undeliverable.py`
    * `bot/delivery/retries.py::handle_error_response` keeps messages while Slack rejects the app.
    * `bot/delivery/retries.py::handle_render_error` dead-letters a message that cannot be rendered.

A message that definitely was not sent is retried, even if it is a reminder.
    Tests: `tests/faults/outgoing/test_passing.py`
    - `storage/queries/outbox.py::postpone` restores `tried_at` after such an attempt.

A message that goes out of date while in flight is rendered again.
    Tests: `tests/faults/outgoing/test_redrawn.py`
    - `storage/queries/outbox.py::REDRAW_VALUES` increments its version.

Delivery respects Slack's rate limits: one message a second per conversation, and Retry-After.
    Tests: `tests/faults/test_delivery.py`, `tests/faults/outgoing/test_pace.py`, `tests/faults/test_crowd.py`
    * `bot/delivery/outbox.py::_hold_channel` spaces messages out.
    * `bot/delivery/retries.py::_postpone` holds back the recipient.
    * `bot/delivery/rate_limits.py::record_rate_limit` pauses the workspace.

Replicas share the limits on edits and new messages.
    Tests: `tests/faults/outgoing/test_shared_limits.py`
    * `storage/queries/limits.py::change_edits` locks a workspace's count of edits.
    * `storage/queries/limits.py::spend_tokens` counts the messages of each claim.

Health checks tell the operator when votes cannot be recorded or the app is stuck.
    Tests: `tests/faults/hosts/test_readiness.py`
    * `bot/web/server.py::Health` commits a write for `/readyz`, and checks background work for `/healthz`.
"""
