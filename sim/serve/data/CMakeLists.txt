brokerscope_library(sim/serve/data
    SOURCES acknowledged_offsets.cpp data_folder.cpp description.cpp folder_reader.cpp identity.cpp
            inspection.cpp metadata_inspection.cpp real_disk.cpp replica_scan.cpp restoration.cpp
    DEPENDS sim/world/node sim/world/disk sim/judge/trace sim/scenario sim/platform core/raft core/metadata
            core/log core/record core/trace core/base
    LIBRARIES fmt::fmt Threads::Threads)
