-- Erasures, and an index of the archive's contents. All but `installation` stay empty until somebody erases.
CREATE TABLE erasures (
    id           text PRIMARY KEY,
    namespace    text   NOT NULL,
    subject      text,
    requested_at bigint NOT NULL,
    receipt      text   NOT NULL,         -- JSON
    number       bigint,                  -- of its object in the archive's journal
    look_at      bigint,                  -- when its next round is due; null when it is done
    pause_ms     bigint NOT NULL          -- before that round
);

CREATE INDEX erasures_due ON erasures (look_at) WHERE look_at IS NOT NULL;
CREATE INDEX erasures_by_number ON erasures (number);

-- Findings of an erasure that isn't done. It writes each before it deletes the only other trace of it.
CREATE TABLE erasure_notes (
    erasure text NOT NULL,
    kind    text NOT NULL,
    name    text NOT NULL,
    gone_at bigint,
    PRIMARY KEY (erasure, kind, name)
);

-- The batches whose objects were read into `archive_copies`. A file of format 1 counts as a batch.
CREATE TABLE searched_batches (
    batch       text PRIMARY KEY,
    searched_at bigint NOT NULL,
    fault       text                      -- why some of it couldn't be read
);

-- Each copy in these batches, also one that no entry names. Erasing it clears its id, root and subject.
CREATE TABLE archive_copies (
    batch        text   NOT NULL,
    incarnation  bigint NOT NULL,
    namespace    text   NOT NULL,
    execution_id text,
    root         bigint,
    subject      text,
    created_at   bigint NOT NULL,
    frames       text   NOT NULL,         -- JSON: file, offset and length of each
    digests      text   NOT NULL,         -- of its large values, with spaces between them
    objects      text   NOT NULL,         -- those of `digests` that are pointers
    is_condemned boolean NOT NULL,        -- each rewrite of its objects must blank its frames
    PRIMARY KEY (batch, incarnation)
);

CREATE INDEX archive_copies_by_subject ON archive_copies (subject, batch, incarnation) WHERE subject IS NOT NULL;
CREATE INDEX archive_copies_by_root ON archive_copies (root, batch, incarnation);
CREATE INDEX archive_copies_with_objects ON archive_copies (namespace) WHERE objects <> '';

-- A name that backups keep. Installations that share an archive must not repeat each other's erasures.
CREATE TABLE installation (name text PRIMARY KEY);

INSERT INTO installation (name) VALUES (substr(CAST(random() AS text), 3));
