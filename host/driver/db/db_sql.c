#include "driver/db/db_sql.h"

#include "base/hash.h"

struct db_sql db_sql_make(struct text text, enum db_origin origin)
{
    return (struct db_sql){
        .text = text, .hash = hash_fnv1a64(text), .origin = origin};
}
