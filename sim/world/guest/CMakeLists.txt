brokerscope_library(sim/world/guest
    SOURCES guest.cpp guest_batches.cpp guest_transactions.cpp guest_witness.cpp
            unconfirmed_records.cpp
    DEPENDS sim/events core/protocol core/record core/env core/trace core/base
    LIBRARIES fmt::fmt)
