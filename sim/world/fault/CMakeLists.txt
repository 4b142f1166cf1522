brokerscope_library(sim/world/fault
    SOURCES actions.cpp actions_on_disks.cpp actions_on_machines.cpp actions_on_messages.cpp
            actions_on_network.cpp actions_on_nodes.cpp consequences.cpp ends.cpp error_answer.cpp
            injector.cpp message_partitions.cpp triggers.cpp used_parts.cpp
    DEPENDS sim/world/node sim/events sim/scenario core/trace core/record core/protocol core/base
    LIBRARIES fmt::fmt)
