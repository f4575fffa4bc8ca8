#include "driver/db/traits.h"

/* Kinds follow the rules of type affinity. No pragma lists CHECK constraints,
 * so the DDL is searched for the word; a false match only costs speed. */
const struct traits_source sqlite_traits = {
    .sequential = true,
    .keeps_times = true,
    .query =
        "SELECT c.name,"
        " CASE WHEN c.type LIKE '%INT%' THEN 'integer'"
        "  WHEN c.type LIKE '%CHAR%' OR c.type LIKE '%CLOB%'"
        "   OR c.type LIKE '%TEXT%' THEN 'text'"
        "  WHEN c.type LIKE 'DATE' THEN 'date'"
        "  WHEN c.type LIKE '%BLOB%' THEN 'other'"
        "  WHEN c.type LIKE '%REAL%' OR c.type LIKE '%FLOA%'"
        "   OR c.type LIKE '%DOUB%' THEN 'double' ELSE 'any' END,"
        " CASE WHEN c.type LIKE '%INT%' THEN 64 ELSE 1000000 END, 0,"
        " c.\"notnull\", c.\"notnull\" AND c.dflt_value IS NULL,"
        " coalesce((SELECT min(x.coll LIKE 'BINARY')"
        "  FROM pragma_index_list(?1) i, pragma_index_xinfo(i.name) x"
        "  WHERE i.\"unique\" AND x.cid = c.cid), c.pk > 0),"
        " c.hidden > 0 OR EXISTS (SELECT 1 FROM sqlite_master"
        "  WHERE name = ?1 COLLATE NOCASE"
        "  AND upper(sql) GLOB '*[^A-Z_]CHECK[^A-Z_]*'),"
        " CASE WHEN EXISTS (SELECT 1 FROM sqlite_master"
        "   WHERE type = 'trigger' AND tbl_name = ?1 COLLATE NOCASE) THEN 3"
        "  WHEN EXISTS (SELECT 1 FROM pragma_foreign_key_list(?1)) THEN 2"
        "  ELSE (SELECT count(*) FROM pragma_index_list(?1)"
        "    WHERE \"unique\" AND origin <> 'pk')"
        "   + (SELECT max(pk) > 0 FROM pragma_table_info(?1)) > 1 END"
        " FROM pragma_table_xinfo(?1) c",
};
