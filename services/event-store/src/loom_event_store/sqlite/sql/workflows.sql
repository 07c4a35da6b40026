-- name: write_description
-- only if it has changed, because every worker repeats it
INSERT INTO descriptions (namespace, queue, workflow, code_version, description, input_schema, result_schema)
VALUES (:namespace, :queue, :workflow, :code_version, :description, :input_schema, :result_schema)
ON CONFLICT (namespace, queue, workflow, code_version) DO UPDATE SET
    description = excluded.description, input_schema = excluded.input_schema, result_schema = excluded.result_schema
 WHERE (description, input_schema, result_schema)
       IS NOT (excluded.description, excluded.input_schema, excluded.result_schema);
