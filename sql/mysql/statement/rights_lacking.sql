-- The privileges that the current user lacks: the privilege, its object and the
-- user as GRANT names them, and the table if rights_delete must still test it.
-- ?1 required privileges, a list of objects {name, verb, absent}; `absent` marks
--    a table that does not exist yet, or is hidden from the user
-- not for: sqlite
SELECT want.verb, CONCAT(@quoted(here.db), '.', @quoted(want.name)),
       CONCAT(QUOTE(LEFT(CURRENT_USER(), CHAR_LENGTH(CURRENT_USER()) - 1
                         - CHAR_LENGTH(SUBSTRING_INDEX(CURRENT_USER(), '@', -1)))),
              '@', QUOTE(SUBSTRING_INDEX(CURRENT_USER(), '@', -1))),
       IF(want.verb = 'DELETE' AND held.name IS NOT NULL, want.name, NULL)
  FROM @wanted_rights(?1) AS want JOIN (SELECT DATABASE() AS db) AS here
  LEFT JOIN (
       SELECT @name(table_name) AS name, GROUP_CONCAT(DISTINCT @name(privileges)) AS verbs
         FROM information_schema.columns
        WHERE table_schema = DATABASE()
        GROUP BY table_name) AS held
    ON held.name = want.name
 WHERE want.verb NOT IN ('USAGE', 'CREATE')
   AND IF(held.name IS NULL, want.absent = 1, FIND_IN_SET(want.verb, held.verbs) = 0)
 ORDER BY want.place
