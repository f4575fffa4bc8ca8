-- Conflicts with other programs that index events or change the rules.
UPDATE ${tag_rules_table}
   SET revision = @mark(revision)
 WHERE event_type = '' AND tag_name = '';
UPDATE ${tag_rules_table}
   SET revision = @unmark(revision)
 WHERE event_type = '' AND tag_name = '';
