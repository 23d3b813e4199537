LEAD, DEPUTY, GP, SECRETARY = "Carys Llewellyn", "Bethan Rowlands", "Dr Rhodri Pugh", "Mair Hopkin"
