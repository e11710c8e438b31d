# Turns the links of a triage's list into text, where the reports behind them are not published.
s,\[([0-9]+)\]\((clusters|(\.\./)?hunt)/[^)]*\),\1,
