-- Delete the releases of hosts, and the switch for the ids of new events.
-- statement: convert
DELETE FROM ${state_table}
 WHERE kind = 'host-release' OR (kind = 'installation' AND name = 'moontide:unmarked')
