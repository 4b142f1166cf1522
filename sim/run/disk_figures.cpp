#include "sim/run/disk_figures.h"

#include "sim/world/disk/disk.h"

#include <initializer_list>
#include <utility>

namespace brokerscope::sim {

DiskFigures::Work DiskFigures::look(std::size_t broker) const {
    Work work;
    const NodeId node = world_.node(scenario_.cluster.brokers.at(broker).id);
    work.figures["cpu.time_ns"] = world_.computed(node).ns;
    for (const DiskId id : world_.disks(node)) {
        const Disk& disk = world_.disk(id);
        const DeviceCounters all = disk.counters();
        for (const auto& [name, count] :
             std::initializer_list<std::pair<const char*, std::int64_t>>{
                 {"device.reads", all.requests.reads},
                 {"device.reads.bytes", all.requests.read_bytes},
                 {"device.writes", all.requests.writes},
                 {"device.writes.bytes", all.requests.written_bytes},
                 {"disk.seeks", all.requests.seeks},
                 {"disk.syncs", all.syncs},
                 {"disk.sync.time_ns", all.sync_time.ns},
                 {"disk.write.wait_ns", all.write_wait.ns},
                 {"page.cache.hits", all.pages_hit},
                 {"page.cache.misses", all.pages_missed}})
            work.figures[name] += count;
        work.copied_bytes += disk.copied().in_bytes + disk.copied().out_bytes;
    }
    return work;
}

std::vector<DiskFigures::Work> DiskFigures::look() const {
    std::vector<Work> all;
    for (std::size_t i = 0; i < scenario_.cluster.brokers.size(); ++i) all.push_back(look(i));
    return all;
}

DiskFigures::Work DiskFigures::done_by(std::size_t broker) const {
    Work work = after_.empty() ? look(broker) : after_.at(broker);
    const Work before = before_.empty() ? work : before_.at(broker);
    work.copied_bytes -= before.copied_bytes;
    for (auto& [name, value] : work.figures) value -= before.figures.at(name);
    return work;
}

MetricValues DiskFigures::values_of(std::size_t broker) const { return done_by(broker).figures; }

MetricValues DiskFigures::values() const {
    MetricValues sum;
    for (std::size_t i = 0; i < scenario_.cluster.brokers.size(); ++i)
        for (const auto& [name, value] : values_of(i)) sum[name] += value;
    return sum;
}

std::int64_t DiskFigures::copied_bytes() const {
    std::int64_t sum = 0;
    for (std::size_t i = 0; i < scenario_.cluster.brokers.size(); ++i)
        sum += done_by(i).copied_bytes;
    return sum;
}

}  // namespace brokerscope::sim
