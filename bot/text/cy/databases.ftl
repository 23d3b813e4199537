## Opening the database and choosing a workspace

database-missing = Nid oes cronfa ddata yn { $file }. Gwiriwch DATABASE_URL, neu rhedwch “quorate migrate” i greu un.
team-needed = Mae “{ $name }” mewn mwy nag un man gwaith ({ $teams }). Dewiswch un gyda --team.
team-unknown = Nid oes gan y gronfa ddata hon bwyllgorau yn y man gwaith { $team }.
team-has-no-body = Nid oes pwyllgor “{ $body }” yn y man gwaith { $team }.
database-has-no-bodies = Nid oes pwyllgorau yn y gronfa ddata hon eto.

## Writing files

folder-unusable = Nid oedd modd creu’r ffolder { $folder } nac ysgrifennu ynddo: { $reason }.
letterhead-no-sample = Ni chadwyd sampl. { $reason }

## quorate copy

copy-step-copying = Copïo rhesi
copy-step-comparing = Cymharu rhesi
copy-step-verifying = Gwirio logiau archwilio
copy-done = Rhesi a gopïwyd i PostgreSQL: { $rows }. Mae pob un yn cyfateb i’r gwreiddiol.
copy-skipped = Nid tablau Quorate yw’r rhain, ac ni chawsant eu copïo: { $tables }.
copy-source-problems = Mae’r un problemau yn y gronfa ddata SQLite. Nid y copi a’u hachosodd.
copy-next = Gosodwch DATABASE_URL i’r gronfa ddata newydd, yna cychwynnwch Quorate. Peidiwch â’i redeg ar y ffeil SQLite eto. Gwnewch gopi wrth gefn newydd, oherwydd mae’r rhai cynharach ar gyfer SQLite.
copy-source-not-sqlite = Ni chopïwyd dim, oherwydd nid SQLite yw’r ffynhonnell. I symud cronfa ddata PostgreSQL, defnyddiwch pg_dump.
copy-target-not-postgres = Ni chopïwyd dim, oherwydd nid URL PostgreSQL yw --to. I gopïo ffeil SQLite, defnyddiwch “quorate backup”.
copy-source-in-use = Ni chopïwyd dim, oherwydd mae’r gronfa ddata SQLite yn cael ei defnyddio. Stopiwch Quorate yn gyntaf.
copy-target-in-use = Ni chopïwyd dim, oherwydd mae Quorate wedi’i gysylltu â’r gronfa ddata PostgreSQL. Stopiwch ef yn gyntaf.
copy-target-not-empty = Ni chopïwyd dim, oherwydd mae data yn nhabl { $table } y gronfa ddata PostgreSQL. Defnyddiwch gronfa ddata wag.
copy-target-encoding = Ni chopïwyd dim, oherwydd nid yw’r gronfa ddata PostgreSQL yn defnyddio UTF-8. Crëwch un gydag ENCODING 'UTF8'.
copy-row-refused = Ni chopïwyd dim, oherwydd gwrthododd PostgreSQL res o’r tabl { $table }: { $reason }
copy-rows-differ = Ni chopïwyd dim, oherwydd nid oedd y copi o’r tabl { $table } yn cyfateb i’r gwreiddiol.
copy-log-differs = Ni chopïwyd dim, oherwydd methodd y copi o’r man gwaith { $team } y gwiriad o’i log archwilio.
