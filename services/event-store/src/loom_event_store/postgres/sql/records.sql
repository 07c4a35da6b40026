-- name: metas
SELECT head, version, fence, name, tags, state, CASE WHEN :whole THEN meta END AS meta
  FROM own.metas WHERE head = ANY (:heads::bigint[]);

-- name: stored_values
SELECT digest FROM own.large_values WHERE namespace = :namespace AND digest = ANY (:digests::text[]);

-- name: write_value
SELECT own.write_value_v1(:namespace, :digest, :data, :at);

-- name: write_transcript
SELECT own.write_transcript_v1(:head, :ref, :fence, :digest, :data);
