#include "front/kit/fold_unique.h"

#include "base/buffer.h"

void fold_unique_free(struct fold_unique *unique)
{
    map_free(&unique->holders);
    arena_free(&unique->arena);
    *unique = (struct fold_unique){.nslots = 0};
}

static struct text name_of(struct arena *arena, size_t field,
                           const struct db_value *value)
{
    struct buffer name = BUFFER_EMPTY;
    struct text kept;

    buffer_printf(&name, "%zu ", field);
    if (value->type == DB_INT64 || value->type == DB_TIMESTAMP)
        buffer_printf(&name, "%lld", (long long)value->as.integer);
    else if (value->type == DB_DOUBLE) /* the sum turns -0 into 0 */
        buffer_printf(&name, "%a", value->as.number + 0.0);
    else if (value->type == DB_BOOL)
        buffer_printf(&name, "%d", value->as.boolean);
    else if (value->type == DB_UUID)
        buffer_append(&name, &value->as.uuid, sizeof(value->as.uuid));
    else
        buffer_append_text(&name, value->as.text);
    kept = arena_copy(arena, buffer_text(&name));
    buffer_free(&name);
    return kept;
}

void fold_unique_set(struct fold_unique *u, const struct declaration *d,
                     size_t slot, const struct db_value *fields)
{
    for (; u->nslots <= slot; u->nslots++) {
        u->values = arena_grow(&u->arena, u->values, u->nslots,
                               sizeof(struct text *));
        u->values[u->nslots] = arena_alloc_zero(
            &u->arena, (d->nfields + 1) * sizeof(struct text));
    }
    for (size_t i = 0; i < d->nfields; i++)
        u->values[slot][i] = fields != NULL && d->fields[i].unique &&
                                     fields[i].type != DB_NULL
                                 ? name_of(&u->arena, i, &fields[i])
                                 : TEXT_NONE;
}

const char *fold_unique_take(struct fold_unique *u, const struct declaration *d,
                             size_t slot, size_t *holder)
{
    for (size_t i = 0; i < d->nfields; i++) {
        const struct text name = u->values[slot][i];
        bool added;

        if (name.data == NULL)
            continue;
        *holder = (size_t)map_put(&u->holders, name, (int64_t)slot, &added);
        if (*holder != slot && u->values[*holder][i].data != NULL &&
            text_equal(u->values[*holder][i], name))
            return d->fields[i].name;
        map_set(&u->holders, name, (int64_t)slot);
    }
    return NULL;
}
