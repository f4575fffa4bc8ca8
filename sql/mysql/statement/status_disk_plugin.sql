-- The free bytes of the data directory. It needs MariaDB's plugin disks, and the
-- privilege FILE.
-- not for: postgres sqlite mysql8
-- Gives the same as status_disk.
SELECT @@datadir, CAST(available * 1024 AS SIGNED), NULL
  FROM information_schema.disks
 WHERE LOCATE(CONCAT(TRIM(TRAILING '/' FROM path), '/'), @@datadir) = 1
 ORDER BY LENGTH(path) DESC
 LIMIT 1
