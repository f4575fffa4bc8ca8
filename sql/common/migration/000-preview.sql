-- Show the converted tables to a plan that runs before the migration.
-- This is no step. Each query is named after the table that it replaces.

-- statement: consumers_table
-- Each separator becomes 256 fillers, so each part has a fixed range.
SELECT id, consumer_type, consumer_name, state, halt_reason, epoch, state_since,
       replace(substr(parts, 1, 256), '#', '') AS sources_digest,
       replace(substr(parts, 257, 256), '#', '') AS key_digest,
       replace(substr(parts, 513, 256), '#', '') AS shape_digest,
       replace(substr(parts, 769, 256), '#', '') AS code_digest,
       (parts IS NOT NULL) AS old_digests,
       nullif(nullif(replace(substr(parts, 1025, 256), '#', ''), ''), '-') AS former_sources_digest,
       nullif(nullif(replace(substr(parts, 1281, 256), '#', ''), ''), '-') AS former_key_digest,
       nullif(nullif(replace(substr(parts, 1537, 256), '#', ''), ''), '-') AS former_shape_digest,
       CASE WHEN parts NOT LIKE '%+%' THEN nullif(nullif(replace(substr(parts, 1793, 256), '#', ''), ''), '-') END
           AS former_code_digest,
       CASE WHEN parts LIKE '%+%' THEN CAST(replace(substr(parts, 1793, 256), '#', '') AS @int64_type) END
           AS other_code_at,
       replace(substr(saga, 1, 256), '#', '') AS saga_table
  FROM (SELECT id, consumer_type, consumer_name, state, halt_reason, epoch, state_since,
               CASE WHEN consumer_type <> 'saga' THEN filled END AS parts,
               CASE WHEN consumer_type = 'saga' THEN filled END AS saga
          FROM (SELECT c.*, replace(replace(replace(replace(declaration_fingerprint, ' ', ','), ';', ','),
                                            ',', '################'), '#', '################') AS filled
                  FROM ${consumers_table} AS c) AS widened) AS sorted

-- statement: former_names_table
SELECT substr(projection, 9) AS name_digest, NULL::text AS name, MIN(read_model_key) AS successor
  FROM ${read_model_epochs_table}
 WHERE projection > '@former:' AND projection < '@former;' AND epoch = -1
   AND length(projection) = 32
 GROUP BY projection

-- statement: saga_instances_table
SELECT i.id, i.saga_type, i.saga_id, i.state_json, i.version, i.completed_at,
       coalesce(r.revision, 0) AS revision
  FROM ${saga_instances_table} AS i LEFT JOIN ${saga_revisions_table} AS r ON r.instance_id = i.id

-- statement: state_table
SELECT replace(kind, 'job-route', 'job-subscription') AS kind, name, state_key,
       CASE kind
       WHEN 'job-route' THEN '{"release":""}'
       WHEN 'manifest' THEN replace(value, 'suspended step[', 'removable step[')
       WHEN 'late-success' THEN replace(replace('{"position":#}', '#', value), ' ', ',"raises_after":')
       WHEN 'tag-trigger' THEN replace(replace('{"version":#}', '#', value), ' ', ',"position":')
       WHEN 'renewed-ids' THEN replace(replace('[#]', '#', value), ' ', ',')
       WHEN 'delivery-generation' THEN replace(replace('{"generation":#"}', '#', value), ' ', ',"consumer":"')
       ELSE value END AS value
  FROM ${state_table}
