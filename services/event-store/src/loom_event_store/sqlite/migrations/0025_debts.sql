-- The counts of an execution's open debts, and the list in which they need attention.

ALTER TABLE heads ADD COLUMN debts TEXT;
ALTER TABLE heads ADD COLUMN debt_list TEXT;

CREATE INDEX heads_in_debt ON heads (debt_list, namespace, head) WHERE debt_list IS NOT NULL;
CREATE INDEX heads_unwinding ON heads (namespace, head)
    WHERE status = 'parked' AND instr(waits, '~cancelled children');
