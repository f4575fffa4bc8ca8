-- The accounts with this name, as rights_lacking_of needs them, and whether each
-- has roles. It needs SELECT on the database mysql.
-- ?1 a name, or a name and a host
-- not for: sqlite
SELECT CONCAT(QUOTE(@name(u.User)), '@', QUOTE(@name(u.Host))), @has_roles(u)
  FROM mysql.user AS u
 WHERE @as_text(?1) IN (@as_text(u.User), CONCAT(@as_text(u.User), '@', @as_text(u.Host)))
