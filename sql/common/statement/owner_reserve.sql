-- Marks whether a consumer may have reservations. An owner has no other use for
-- this column.
-- ?1 consumer id  ?2 the mark, or ''
UPDATE ${script_versions_table}
   SET host_name = ?2::text
 WHERE id = ?1::text::uuid
