"""`quorate doctor`: a look at all that the program stands on, each trouble with its mend."""
