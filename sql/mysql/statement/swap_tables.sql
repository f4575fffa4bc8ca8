-- Statements that replace a query table atomically.
-- ?1 live table  ?2 incoming table  ?3 new name of the live table
SELECT CONCAT('RENAME TABLE ', @quoted(?1), ' TO ', @quoted(?3), ', ',
              @quoted(?2), ' TO ', @quoted(?1))
