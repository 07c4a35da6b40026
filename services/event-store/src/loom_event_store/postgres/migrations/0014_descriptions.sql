-- The docstring and the schemas of each version of a workflow, as its workers have published them.
CREATE TABLE event_store.descriptions (
    namespace     text COLLATE "C" NOT NULL,
    queue         text COLLATE "C" NOT NULL,
    workflow      text COLLATE "C" NOT NULL,
    code_version  text COLLATE "C" NOT NULL,
    description   text,
    input_schema  text,
    result_schema text,
    PRIMARY KEY (namespace, queue, workflow, code_version)
);
