-- The work that a full worker leaves to other workers. The kernel has functions of the same names.

CREATE OR REPLACE FUNCTION event_store.covers(p_backlog jsonb, p_workflow text, p_group text, p_priority integer)
RETURNS boolean
LANGUAGE sql STABLE AS $$
    SELECT p_backlog IS NOT NULL AND (
        p_priority < (p_backlog->'priority')::integer
        OR p_priority = (p_backlog->'priority')::integer
           AND p_backlog->'kinds' @> jsonb_build_array(jsonb_build_object('workflow_key', p_workflow, 'group', p_group))
    )
$$;

CREATE OR REPLACE FUNCTION event_store.list_plain_workflows(p_workflows text[], p_backlog jsonb) RETURNS text[]
LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN ARRAY(SELECT name FROM unnest(p_workflows) AS name WHERE NOT event_store.covers(p_backlog, name, '', 0));
END
$$;
