-- A key for the sweeps. Without one, Postgres refuses to delete from a table that a publication includes.
-- SQLite can't add a key to a table, so the table is made anew.
ALTER TABLE sweeps RENAME TO former_sweeps;

CREATE TABLE sweeps (
    started_at bigint  NOT NULL,           -- milliseconds since the Unix epoch, on the event store's clock
    dry_run    boolean NOT NULL,
    report     text    NOT NULL,
    number     integer NOT NULL DEFAULT 0, -- counts the sweeps that started in the same millisecond
    PRIMARY KEY (started_at, number)
);

INSERT INTO sweeps (started_at, dry_run, report, number)
SELECT started_at, dry_run, report, row_number() OVER (PARTITION BY started_at) - 1 FROM former_sweeps;

DROP TABLE former_sweeps;
