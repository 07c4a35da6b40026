-- Lists and cancels filter by queue. Executions on the default queue don't pay for that.

CREATE INDEX IF NOT EXISTS heads_by_queue ON heads (namespace, queue, status, (-head), workflow)
    WHERE head > 0 AND queue <> 'default';
