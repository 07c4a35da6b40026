-- name: add_erasure
INSERT INTO own.erasures (id, namespace, subject, requested_at, receipt, look_at, pause_ms)
VALUES (:id, :namespace, :subject, :requested_at, :receipt, 0, 0) ON CONFLICT DO NOTHING;

-- name: write_erasure
-- a former leader can't open one again that is done
UPDATE own.erasures SET receipt = :receipt, look_at = :look_at, pause_ms = :pause_ms WHERE id = :id AND look_at IS NOT NULL;

-- name: read_erasure
SELECT receipt FROM own.erasures WHERE id = :id AND namespace = :namespace;

-- name: read_erasures
SELECT receipt FROM own.erasures WHERE namespace = :namespace AND (subject = :subject OR :subject IS NULL)
 ORDER BY look_at IS NULL, requested_at DESC, id LIMIT :limit;

-- name: read_open_erasures
SELECT receipt, number, look_at, pause_ms FROM own.erasures WHERE look_at IS NOT NULL ORDER BY look_at LIMIT :limit;

-- name: number_erasure
UPDATE own.erasures SET number = :number WHERE id = :id;

-- name: read_journal_end
SELECT name, (SELECT coalesce(max(number), 0) FROM own.erasures) AS number FROM own.installation;

-- name: write_notes (postgres)
INSERT INTO own.erasure_notes (erasure, kind, name, gone_at)
SELECT :erasure, :kind, value, :gone_at FROM json_array_elements_text(:names::text::json)
ON CONFLICT (erasure, kind, name) DO UPDATE SET gone_at = excluded.gone_at
WHERE erasure_notes.gone_at IS DISTINCT FROM excluded.gone_at;

-- name: write_notes (sqlite)
INSERT OR REPLACE INTO erasure_notes (erasure, kind, name, gone_at)
SELECT :erasure, :kind, value, :gone_at FROM json_each(:names);

-- name: read_notes
SELECT name, gone_at FROM own.erasure_notes WHERE erasure = :erasure AND kind = :kind AND name > :after
 ORDER BY name LIMIT :limit;

-- name: read_note
SELECT gone_at FROM own.erasure_notes WHERE erasure = :erasure AND kind = :kind AND name = :name;

-- name: count_notes
SELECT count(*) AS count FROM own.erasure_notes WHERE erasure = :erasure AND kind = :kind;

-- name: forget_notes
DELETE FROM own.erasure_notes WHERE erasure = :id;
