-- Lists and cancels filter by queue. Executions on the default queue don't pay for that.

CREATE INDEX heads_by_queue ON heads (namespace, queue, status) WHERE queue <> 'default';
