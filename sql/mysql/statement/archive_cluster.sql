-- Whether the server is a node of a Galera cluster.
-- not for: sqlite postgres mysql8
SELECT COUNT(*) FROM information_schema.global_variables
 WHERE variable_name = 'WSREP_ON' AND variable_value = 'ON'
