"""Five meetings, modelled on published minutes with invented names and wording, entered as their secretary would."""
