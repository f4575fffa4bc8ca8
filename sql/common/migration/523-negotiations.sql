-- Delete the rows with which hosts of different scripts negotiated.
-- statement: convert
DELETE FROM ${state_table}
 WHERE kind IN ('awaited-type', 'reservation', 'release', 'rollback')
    OR (kind = 'manifest' AND state_key IN ('uneven', 'key-core', 'own-code'))
