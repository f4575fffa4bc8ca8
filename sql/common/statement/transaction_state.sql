-- Returns 1 if one consumer's statements could leave state in a transaction, or
-- work for its commit, that the queries of the next consumer would notice.
-- These databases keep such state in the session, if at all.
-- not for: mysql8 h2 hsqldb
SELECT 0
