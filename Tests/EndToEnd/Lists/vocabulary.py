"""What people write in their sheets. `USUAL` titles are the documented ones, in any style."""

# The native token, an asset that governance created, and a token that a member created.
DECIMALS = {"alt": 6, "gold": 2, "pts-1": 0}

USUAL = {
    "address": ["address", "wallet", "wallet address", "recipient", "account", "receiver"],
    "amount": ["amount", "amount", "value", "tokens", "allocation", "token amount", "balance"],
    "asset": ["asset", "token", "symbol", "currency", "denom"],
    "name": ["name", "full name", "member", "contributor"],
    "email": ["email", "e-mail", "email address"],
    "note": ["note", "comment", "description", "remarks"],
    "team": ["team", "role", "working group"],
    "date": ["date", "joined", "timestamp"],
    "phone": ["phone", "mobile"],
    "number": ["#", "no.", "id"],
    "hours": ["hours", "days worked"],
    "invoice": ["invoice", "ticket"],
}
UNUSUAL = {
    "address": ["pay to", "payee", "destination", "ALT address", "your wallet"],
    "amount": ["payout", "reward", "quantity", "net pay", "total", "sum", "amount due"],
    "asset": ["token symbol", "coin", "ticker", "asset name", "paid in", "ccy"],
}
TRANSLATED = {
    "de": {
        "address": ["Adresse", "Empfänger", "Wallet"],
        "amount": ["Betrag", "Menge", "Summe"],
        "asset": ["Währung", "Einheit", "Token"],
        "name": ["Name", "Mitglied"],
        "email": ["E-Mail", "E-Mail-Adresse"],
        "note": ["Bemerkung", "Notiz"],
    },
    "fr": {
        "address": ["Adresse", "Destinataire", "Portefeuille"],
        "amount": ["Montant", "Quantité", "Somme"],
        "asset": ["Devise", "Jeton", "Monnaie"],
        "name": ["Nom", "Membre"],
        "email": ["Courriel", "Adresse e-mail"],
        "note": ["Remarque", "Commentaire"],
    },
}
UNIT_TITLES = [
    "Amount {}",
    "Amount [{}]",
    "Amount in {}",
    "amount_{}",
    "amount{}",
    "{} amount",
    "{}",
]
FIAT_TITLES = [
    "Amount €",
    "Amount [$]",
    "Amount (£)",
    "€ Amount",
    "Amount/€",
    "Value $",
    "Betrag €",
]
FIAT_CODES = ["EUR", "USD", "CHF", "GBP"]
FIAT_AFFIXES = [("$", ""), ("€", ""), ("", " €"), ("", "€"), ("CHF ", ""), ("", " EUR"), ("£", "")]
FIAT_HEADINGS = [
    "All amounts in EUR",
    "Payroll for March (USD)",
    "Beträge in €",
    "Montants en euros",
]
SCALED_TITLES = ["Amount (thousands)", "Amount (k)", "Amount x1000", "Allocation %", "amount_wei"]
VESTING = {
    "vesting": "18 months",
    "vesting months": "24",
    "vesting cliff time": "31536000",
    "cliff": "90d",
    "lockup date": "2028-01-01",
    "unlock date": "01.07.2028",
    "locked until": "2028-06-30",
    "release date": "2028-06-30",
    "Sperrfrist": "12 Monate",
}

TOTALS = {
    "en": ["Total", "TOTAL", "Total:", "Grand total", "Totals"],
    "de": ["Summe", "Gesamt", "Gesamtsumme", "Insgesamt", "Gesamtergebnis"],
    "fr": ["Total général", "Somme", "Total à payer", "Montant total"],
}
OTHER_TOTALS = ["Sum", "Σ", "All members", "Budget used", "Altogether", ""]
SUBTOTALS = {
    "en": ["Subtotal", "Subtotal {}", "{} Total", "Sub-total"],
    "de": ["Zwischensumme", "Summe {}", "{} Ergebnis"],
    "fr": ["Sous-total", "Sous-total {}", "Total {}"],
}
HEADINGS = {
    "en": ["Payroll for March", "Members 2027", "Harbour Co-op, round 3", "As of 2027-03-01"],
    "de": ["Auszahlung März", "Mitglieder 2027", "Stand: 01.03.2027"],
    "fr": ["Versements de février", "Liste des membres ; 2027", "Coopérative du Port"],
}
FOOTERS = ["Approved by the board on 3 March", "Questions? Ask the treasurer", "Page 1 of 1"]
COMMENTS = [
    "# Payroll for March",
    "# exported 2027-03-01, do not edit",
    "#",
    '# Don\'t forget the "late" ones; see the minutes',
    "# round=3",
]

NAMES = [
    *("Ada Lovelace", "Zoë Müller", "François Lefèvre", "Þóra Jónsdóttir", "Sean O'Brien"),
    *("Doe, Jane", 'Robert "Bob" Smith', "Co-op; north", "李明", "Łukasz Żak", "Ana", "Max"),
    *("Mary-Ann Lee", "José Núñez", "J. R. Hartley Jr.", "Studio 54", "kai_99", "Ólafur", "Ida"),
    *("Total Bikes Ltd", "Lena Summe", "Tom Gold"),
]
NOTES = [
    *("", "", "", "", "thanks!", "March", "design, print and postage", "rent; heating"),
    *('the "big" one', '27" monitor', "first line\nsecond line", "2 days", "see invoice 1042"),
    *("50% up front", "=same as last month", "n/a", "-", "total for two months", "déjà vu"),
    *("https://example.org/minutes?id=7", "part 1 of 2\n\nrest in April"),
]
TEAMS = ["Board", "Design", "Garden", "Kitchen"]
DATES = ["2027-03-{:02}", "{:02}.03.2027", "3/{}/2027", "2027-03-{:02} 14:05:09"]
PLACEHOLDERS = ["n/a", "N/A", "-", "TBD", "?", "none", "pending", "#N/A", "0", "fehlt", "à venir"]
