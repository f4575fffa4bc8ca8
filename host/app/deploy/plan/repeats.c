/*
 * A removed consumer keeps its checkpoints, and catches up when it returns. If
 * another consumer has had one of its types meanwhile, no stored fact shows
 * whether the two do the same work. Nothing is written here.
 *
 *   the other consumer                       the returning one
 *   began where the first stopped            gets a handover (handover.c)
 *   keeps the type, or denies moves          catches up
 *   has passed no unread event of the type   catches up
 *   is removed by this deployment            is held for an operator
 *   has lost the type in another way         catches up, with a warning
 *
 * Example: `mails` is removed at 10. An order is paid at 11, and then `letters`
 * mails the payments from 12 to 20. A rollback removes `letters`. If `mails`
 * ran, nine customers would get a second mail. If it skipped to 20 by itself,
 * one would get none.
 */
#include "app/deploy/plan/repeats.h"

static enum status find_in_source(const struct moves *m, const struct party *p,
                                  const struct declaration *d,
                                  const struct left_type *other_row,
                                  struct repeat *repeat, struct diag *diag)
{
    const struct move_facts *facts = &m->facts;
    struct progress own = {.d = d, .own_key = d->own_key}, theirs = own;
    enum status status = facts->read(facts->self, &own, p->row.id, diag);

    if (status == STATUS_OK)
        status = facts->read(facts->self, &theirs, repeat->other->row.id, diag);
    if (status != STATUS_OK || !theirs.subscribed)
        return status;
    if (other_row != NULL)
        left_type_checkpoints(other_row, d->source, &theirs.checkpoints);
    repeat->source = d->source;
    repeat->upto = checkpoints_highest(&theirs.checkpoints);
    return facts->find_unread(&own, repeat->type, repeat->upto, &repeat->first,
                              diag);
}

enum status repeats_find(const struct moves *m, const struct party *p,
                         struct repeats *all, struct diag *diag)
{
    enum status status = STATUS_OK;

    *all = (struct repeats){.count = 0};
    for (size_t r = 0; r < m->nleft; r++) {
        const struct left_type *row = &m->left[r];
        const struct party *other = moves_interim(m, p, &row);

        for (size_t i = 0;
             status == STATUS_OK && other != NULL && i < p->d->nsources; i++) {
            struct repeat repeat = {.other = other,
                                    .type = m->left[r].type,
                                    .first = 1,
                                    .holds = other->d == NULL && row == NULL};

            status = find_in_source(m, p, declaration_source(p->d, i), row,
                                    &repeat, diag);
            if (repeat.first > repeat.upto)
                continue;
            all->list = arena_grow(m->arena, all->list, all->count,
                                   sizeof(repeat));
            all->list[all->count++] = repeat;
        }
    }
    return status;
}
