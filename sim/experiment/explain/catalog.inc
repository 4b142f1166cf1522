// The message catalog: MESSAGE(name, English, Chinese). Both patterns have the same placeholders.

#include "sim/experiment/explain/catalog_steps.inc"
#include "sim/experiment/explain/catalog_facts.inc"
#include "sim/experiment/explain/catalog_results.inc"
#include "sim/experiment/explain/catalog_transactions.inc"
