-- A lock is visible only on its own node of a cluster, so the name includes the node.
SELECT run FROM (SELECT CONCAT(@scratch_node, @name(?1)) AS run) AS r WHERE GET_LOCK(run, 0) = 1
