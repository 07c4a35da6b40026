-- The docstring and the schemas of each version of a workflow, as its workers have published them.
CREATE TABLE descriptions (
    namespace     TEXT NOT NULL,
    queue         TEXT NOT NULL,
    workflow      TEXT NOT NULL,
    code_version  TEXT NOT NULL,
    description   TEXT,
    input_schema  TEXT,
    result_schema TEXT,
    PRIMARY KEY (namespace, queue, workflow, code_version)
) STRICT;
