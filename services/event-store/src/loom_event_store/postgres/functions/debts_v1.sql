-- The debts of an execution that goes well: steps with an undo begin, get their results and become final. The kernel
-- decides all else (`kernel/model/debts.py`). A tally has four numbers: how many more debts an append leaves begun and
-- owed, and how many of each the head must have for it.

-- Return true if the append neither lists a debt nor changes a listed one.
CREATE OR REPLACE FUNCTION event_store.can_count_debts(h event_store.heads, tally integer[], final_status text)
RETURNS boolean
LANGUAGE plpgsql IMMUTABLE AS $$
DECLARE
    begun integer := coalesce((h.debts::json ->> 'begun')::integer, 0);
    owed integer := coalesce((h.debts::json ->> 'owed')::integer, 0);
BEGIN
    tally := coalesce(tally, '{0,0,0,0}');
    RETURN coalesce(h.rules, h.replay) >= 8 AND h.debt_list IS NULL AND h.cancel_seq IS NULL
       AND begun >= tally[3] AND owed >= tally[4]
       AND (final_status IS NULL OR final_status = 'completed' AND begun + tally[1] = 0);
END
$$;

-- Return the counts after such an append, in the kernel's form, or null if no debt is open.
CREATE OR REPLACE FUNCTION event_store.count_debts(debts text, tally integer[]) RETURNS text
LANGUAGE plpgsql IMMUTABLE AS $$
DECLARE
    begun integer := coalesce((debts::json ->> 'begun')::integer, 0) + tally[1];
    owed integer := coalesce((debts::json ->> 'owed')::integer, 0) + tally[2];
BEGIN
    RETURN CASE WHEN begun + owed > 0 THEN
        format('{"begun":%s,"owed":%s,"stranded":0,"doubt":0,"unreceived":0,"abandoned":0}', begun, owed)
    END;
END
$$;
