-- The last position that a source's sequence handed out, if the user may read it.
-- ?1 the sequence's id
SELECT CASE WHEN has_sequence_privilege(s.seqrelid, 'SELECT, USAGE')
            THEN pg_sequence_last_value(s.seqrelid) END
  FROM pg_catalog.pg_sequence AS s
 WHERE s.seqrelid = ?1::bigint::oid
