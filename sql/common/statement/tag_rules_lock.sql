-- Excludes other programs that index events or change the rules.
SELECT revision FROM ${tag_rules_table}
 WHERE event_type = '' AND tag_name = '' @for_update
