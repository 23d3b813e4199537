## Someone with two roles

two-roles-counts = Mae gan { $who } fwy nag un rôl, ac mae’n pleidleisio unwaith, fel { $role }.
two-roles-ask = Pleidlais pa sefydliad y mae { $who } yn ei bwrw?
    .hint = Un bleidlais sydd gan rywun â dwy rôl.
two-roles-change = Dim ond pleidlais un sefydliad y gall ei bwrw. Gall yr ysgrifennydd ddewis pa un drwy newid y rheolau.
terms-part-counts_first = pa bleidlais y mae rhywun â dwy rôl yn ei bwrw
