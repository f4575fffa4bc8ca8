/* The queries follow source_columns.sql and source_siblings.sql in sql/. They
 * are not there, because each folder of sql/ must have every statement. */
#include "driver/db/link/link_dialect.h"

#include "driver/db/catalog.h"
#include "sql_statements.h"

/* clang-format off */

#define EVENT_COLUMNS                                                          \
    "('global_position', 'aggregate_id', 'sequence_no', 'event_revision',"     \
    " 'payload')"

/* H2 and HSQLDB both have the standard information schema. */
#define QUOTED_TABLE "'\"' || c.table_schema || '\".\"' || c.table_name || '\"'"
#define QUOTED_COLUMN "'t.\"' || c.column_name || '\"'"
#define IS_INTEGER                                                             \
    "UPPER(c.data_type) IN ('TINYINT', 'SMALLINT', 'INTEGER', 'BIGINT',"       \
    " 'NUMERIC', 'DECIMAL')"
#define IS_VIEW                                                                \
    "EXISTS (SELECT 1 FROM information_schema.tables v"                        \
    " WHERE v.table_schema = c.table_schema AND v.table_name = c.table_name"   \
    " AND v.table_type = 'VIEW')"
#define FROM_SCHEMA                                                            \
    " FROM information_schema.columns c WHERE UPPER(c.table_schema) ="         \
    " UPPER(COALESCE(CAST(?1 AS VARCHAR(256)), CURRENT_SCHEMA))"
#define FROM_TABLE                                                             \
    FROM_SCHEMA " AND UPPER(c.table_name) = UPPER(CAST(?2 AS VARCHAR(256)))"   \
    " ORDER BY c.table_schema, c.table_name, c.ordinal_position"

static const char standard_siblings[] =
    "SELECT c.table_name, " QUOTED_TABLE FROM_SCHEMA
    " AND LOWER(c.column_name) IN " EVENT_COLUMNS " AND NOT " IS_VIEW
    " GROUP BY c.table_schema, c.table_name HAVING COUNT(*) = 5 ORDER BY 1";

static const char h2_columns[] =
    "SELECT " QUOTED_TABLE ", c.column_name, REPLACE(CASE"
    " WHEN " IS_INTEGER " OR UPPER(c.data_type) = 'CHARACTER VARYING' THEN '#'"
    " WHEN UPPER(c.data_type) LIKE 'BINARY%' OR UPPER(c.data_type) = 'JSON'"
    "  THEN 'CAST(# AS VARBINARY)'"
    " WHEN UPPER(c.data_type) = 'TIMESTAMP WITH TIME ZONE'"
    "  THEN 'REPLACE(CAST(# AT TIME ZONE ''UTC'' AS VARCHAR), ''+00'', '''')'"
    " ELSE 'CAST(# AS VARCHAR)' END, '#', " QUOTED_COLUMN "),"
    " CASE WHEN UPPER(c.data_type) = 'CHARACTER VARYING' THEN 'text'"
    " ELSE 'other' END,"
    " CASE WHEN " IS_VIEW " OR EXISTS ("
    "  SELECT 1 FROM information_schema.index_columns i"
    "  WHERE i.table_schema = c.table_schema AND i.table_name = c.table_name"
    "  AND i.column_name = c.column_name AND i.ordinal_position = 1)"
    " THEN 1 ELSE 0 END" FROM_TABLE;

/* HSQLDB cannot send large objects, so they are cast. No column has the kind
 * text, because the server misreads some characters that are not ASCII. TRIM
 * removes the padding that CASE adds to the shorter literals. */
static const char hsqldb_columns[] =
    "SELECT " QUOTED_TABLE ", c.column_name, REPLACE(TRIM(CASE"
    " WHEN " IS_INTEGER " THEN '#'"
    " WHEN c.data_type LIKE '%BINARY%'"
    "  THEN 'CAST(# AS VARBINARY(2000000000))'"
    " WHEN c.data_type = 'TIMESTAMP WITH TIME ZONE'"
    "  THEN 'REPLACE(CAST(# AT TIME ZONE INTERVAL ''0:00'' HOUR TO MINUTE"
    " AS VARCHAR(64)), ''+0:00'', '''')'"
    " ELSE 'CAST(# AS VARCHAR(2000000000))' END), '#', " QUOTED_COLUMN "),"
    " TRIM(CASE WHEN c.data_type LIKE '%CHAR%' OR c.data_type LIKE '%BINARY%'"
    " THEN 'long' ELSE 'other' END),"
    " CASE WHEN " IS_VIEW " OR EXISTS ("
    "  SELECT 1 FROM information_schema.system_indexinfo i"
    "  WHERE i.table_schem = c.table_schema AND i.table_name = c.table_name"
    "  AND i.column_name = c.column_name AND i.ordinal_position = 1)"
    " THEN 1 ELSE 0 END" FROM_TABLE;

#define SQL_SERVER_TABLE                                                       \
    "QUOTENAME(SCHEMA_NAME(o.schema_id)) + '.' + QUOTENAME(o.name)"
#define SQL_SERVER_OBJECT                                                      \
    "OBJECT_ID(COALESCE(QUOTENAME(?1) + '.', '') + QUOTENAME(?2))"

/* No column has the kind text, because a comparison would convert it. */
static const char sql_server_columns[] =
    "SELECT " SQL_SERVER_TABLE ", c.name, REPLACE(CASE"
    " WHEN y.name IN ('tinyint', 'smallint', 'int', 'bigint', 'numeric',"
    "  'decimal') THEN '#'"
    " WHEN y.name IN ('binary', 'varbinary', 'image')"
    "  THEN 'CAST(# AS varbinary(max))'"
    " WHEN y.name = 'uniqueidentifier' THEN 'LOWER(CAST(# AS nvarchar(36)))'"
    " WHEN y.name = 'datetimeoffset' THEN 'CONVERT(nvarchar(40), #, 127)'"
    " WHEN y.name LIKE '%date%'"
    "  THEN 'CONVERT(nvarchar(40), CAST(# AS datetime2), 126)'"
    " ELSE 'CAST(# AS nvarchar(max))' END, '#', 't.' + QUOTENAME(c.name)),"
    " 'other',"
    " CASE WHEN o.type = 'V' OR EXISTS (SELECT 1 FROM sys.index_columns i"
    "  WHERE i.object_id = c.object_id AND i.column_id = c.column_id"
    "  AND i.key_ordinal = 1) THEN 1 ELSE 0 END"
    " FROM sys.objects o JOIN sys.columns c ON c.object_id = o.object_id"
    " LEFT JOIN sys.types y ON y.user_type_id = c.system_type_id"
    " WHERE o.object_id = " SQL_SERVER_OBJECT " ORDER BY c.column_id";

static const char sql_server_siblings[] =
    "SELECT o.name, " SQL_SERVER_TABLE " FROM sys.tables o"
    " WHERE SCHEMA_NAME(o.schema_id) ="
    " OBJECT_SCHEMA_NAME(" SQL_SERVER_OBJECT ")"
    " AND (SELECT COUNT(*) FROM sys.columns c WHERE c.object_id = o.object_id"
    " AND LOWER(c.name) IN " EVENT_COLUMNS ") = 5 ORDER BY 1";

/* clang-format on */

struct text link_dialect_columns(enum link_product product)
{
    if (product == LINK_POSTGRES)
        return catalog_raw("postgres", SQL_SOURCE_COLUMNS);
    if (product == LINK_SQL_SERVER)
        return text_of(sql_server_columns);
    return text_of(product == LINK_H2 ? h2_columns : hsqldb_columns);
}

struct text link_dialect_siblings(enum link_product product)
{
    if (product == LINK_POSTGRES)
        return catalog_raw("postgres", SQL_SOURCE_SIBLINGS);
    return text_of(product == LINK_SQL_SERVER ? sql_server_siblings
                                              : standard_siblings);
}
