"""The part that compares stored rows and outgoing ids."""

import results_batches
import results_effects
import results_model
import results_queries
import results_specs
import results_waits
from case import Case, Workload


def cases(workload: Workload) -> list[Case]:
    return [*results_specs.cases(workload), *results_model.cases(workload),
            *results_effects.cases(workload), *results_batches.cases(workload),
            *results_queries.cases(workload), *results_waits.cases(workload)]
