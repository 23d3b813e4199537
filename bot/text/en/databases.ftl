## Opening the database and choosing a workspace

database-missing = There is no database at { $file }. Check DATABASE_URL, or run “quorate migrate” to create one.
team-needed = “{ $name }” is in more than one workspace ({ $teams }). Choose one with --team.
team-unknown = This database has no committees in the workspace { $team }.
team-has-no-body = There is no committee “{ $body }” in the workspace { $team }.
database-has-no-bodies = This database has no committees yet.

## Writing files

folder-unusable = The folder { $folder } could not be created or written to: { $reason }.
letterhead-no-sample = No sample was saved. { $reason }

## quorate copy

copy-step-copying = Copying rows
copy-step-comparing = Comparing rows
copy-step-verifying = Checking audit logs
copy-done = { $rows ->
    [one] Copied 1 row to PostgreSQL, and it matches the original.
   *[other] Copied { $rows } rows to PostgreSQL, and each matches the original.
 }
copy-skipped = These tables are not Quorate’s and were not copied: { $tables }.
copy-source-problems = The SQLite database has the same problems. The copy did not cause them.
copy-next = Set DATABASE_URL to the new database, then start Quorate. Do not run it on the SQLite file again. Take a new backup, because earlier ones are for SQLite.
copy-source-not-sqlite = Nothing was copied, because the source is not SQLite. To move a PostgreSQL database, use pg_dump.
copy-target-not-postgres = Nothing was copied, because --to is not a PostgreSQL URL. To copy a SQLite file, use “quorate backup”.
copy-source-in-use = Nothing was copied, because the SQLite database is in use. Stop Quorate first.
copy-target-in-use = Nothing was copied, because Quorate is connected to the PostgreSQL database. Stop it first.
copy-target-not-empty = Nothing was copied, because the PostgreSQL database has data in the table { $table }. Use an empty database.
copy-target-encoding = Nothing was copied, because the PostgreSQL database does not use UTF-8. Create one with ENCODING 'UTF8'.
copy-row-refused = Nothing was copied, because PostgreSQL refused a row of the table { $table }: { $reason }
copy-rows-differ = Nothing was copied, because the copy of the table { $table } did not match the original.
copy-log-differs = Nothing was copied, because the copy of workspace { $team } failed the check of its audit log.
