-- The engines cannot read JSON. The host writes these members without spaces.
SELECT count(*) FROM ${outbox_table}
 WHERE status <> 'published'
   AND LOCATE('"saga_type":"' || @escaped(?1) || '"', metadata) > 0
   AND LOCATE('"saga_id":"' || @escaped(?2) || '"', metadata) > 0
