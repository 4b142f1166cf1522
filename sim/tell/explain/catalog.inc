// The message catalog: MESSAGE(name, English, Chinese). Both patterns have the same placeholders.

#include "sim/tell/explain/catalog_steps.inc"
#include "sim/tell/explain/catalog_facts.inc"
#include "sim/tell/explain/catalog_results.inc"
#include "sim/tell/explain/catalog_transactions.inc"
