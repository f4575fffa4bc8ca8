-- Statements that create an index. A text column needs a prefix length.
-- ?1 index  ?2 table  ?3 column, all quoted  ?4 whether the column is text
-- ?5 whether writers must be able to continue
SELECT CONCAT('CREATE INDEX ', ?1, ' ON ', ?2, ' (', ?3, IF(?4, '(191))', ')'),
              IF(?5, ' LOCK = NONE', ''))
