-- Executions with debts, and the events that change their debts.

-- name: heads_in_debt
SELECT * FROM own.heads
 WHERE debt_list = :debt_list AND (namespace, head) > (:first, :after) AND namespace <= :last
 ORDER BY namespace, head LIMIT :limit;

-- name: unwinding_heads (postgres)
SELECT * FROM own.heads WHERE status = 'parked' AND waits @? '$[*].id ? (@ like_regex "~cancelled children")'
   AND namespace BETWEEN :first AND :last AND debts IS NOT NULL
 ORDER BY namespace, head LIMIT :limit;

-- name: unwinding_heads (sqlite)
SELECT * FROM heads INDEXED BY heads_unwinding WHERE status = 'parked' AND instr(waits, '~cancelled children')
   AND namespace BETWEEN :first AND :last AND debts IS NOT NULL
 ORDER BY namespace, head LIMIT :limit;

-- name: debt_events (postgres)
SELECT events.* FROM unnest(:heads::bigint[]) AS given (head), LATERAL (
    SELECT * FROM own.events WHERE head = given.head AND substr(payload, 1, 8) = '{"debts"' ORDER BY seq
) AS events
 ORDER BY events.head, events.seq;

-- name: debt_events (sqlite)
SELECT * FROM events WHERE head IN (SELECT value FROM json_each(:heads)) AND substr(payload, 1, 8) = '{"debts"'
 ORDER BY head, seq;
