-- Replaces a projection's fingerprint, unless another process has changed it.
-- ?1 id  ?2 to ?11 the new values  ?12 to ?21 the values that were read
UPDATE ${consumers_table}
   SET sources_digest = ?2::text,
       key_digest = ?3::text,
       shape_digest = ?4::text,
       code_digest = ?5::text,
       old_digests = ?6::boolean,
       former_sources_digest = ?7::text,
       former_key_digest = ?8::text,
       former_shape_digest = ?9::text,
       former_code_digest = ?10::text,
       other_code_at = ?11::bigint
 WHERE id = ?1::text::uuid
   AND sources_digest @not_distinct ?12::text
   AND key_digest @not_distinct ?13::text
   AND shape_digest @not_distinct ?14::text
   AND code_digest @not_distinct ?15::text
   AND old_digests = ?16::boolean
   AND former_sources_digest @not_distinct ?17::text
   AND former_key_digest @not_distinct ?18::text
   AND former_shape_digest @not_distinct ?19::text
   AND former_code_digest @not_distinct ?20::text
   AND other_code_at @not_distinct ?21::bigint
