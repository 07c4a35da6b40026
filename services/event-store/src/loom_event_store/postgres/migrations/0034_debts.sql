-- The counts of an execution's open debts, and the list in which they need attention.

ALTER TABLE heads ADD COLUMN debts text, ADD COLUMN debt_list text;
