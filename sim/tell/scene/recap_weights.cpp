#include "sim/tell/scene/recap_weights.h"

#include "core/trace/events.h"

#include <algorithm>
#include <array>
#include <utility>

namespace brokerscope::sim::scene {

namespace {

// clang-format off
constexpr std::pair<std::string_view, int> kind_weights[] = {
    {"node.crashed", 80}, {"node.paused", 80}, {"node.stopped", 70}, {"application.stopped", 88},
    {"node.started", 50}, {"node.resumed", 66}, {"fault.fired", 76}, {"fault.touched", 76},
    {"fault.ended", 52}, {"disk.lost", 45}, {"disk.damaged", 80}, {"disk.failed", 80},
    {"record.sent", 26}, {"batch.sent", 22}, {"batch.appended", 34}, {"batch.acknowledged", 40},
    {"batch.retried", 68}, {"batch.failed", 84}, {"record.refused", 84}, {"alarm.raised", 86},
    {"produce.handled", 90}, {"produce.answered", 78}, {"client.throttled", 84},
    {"leader.elected", 72}, {"isr.shrunk", 56}, {"log.truncated", 74}, {"log.recovered", 78},
    {"log.start.advanced", 64}, {"records.compacted", 64}, {"log.dir.failed", 78},
    {"producers.expired", 70}, {"topic.deleted", 76}, {"tombstone.made", 66},
    {"record.polled", 36}, {"record.processed", 44}, {"record.effect", 54}, {"position.reset", 56},
    {"member.left", 64}, {"poll.overdue", 84}, {"group.rebalanced", 38}, {"offsets.committed", 50},
    {"offsets.expired", 84}, {"commit.rejected", 86}, {"record.recognised", 90},
    {"record.parked", 80}, {"row.written", 46}, {"row.undone", 80}, {"call.answered", 42},
    {"call.refused", 82}, {"service.effect", 48}, {"txn.ended", 62}, {"txn.failed", 78},
    {"marker.rejected", 90}, {"txn.changed", 84},
    {"txn.rejected", 80}, {"txn.skipped", 30}, {"marker.appended", 52},
    {"producer.identified", 62}, {"record.taken", 58},
    {"quorum.elected", 74}, {"vote.cast", 46}, {"voter.changed", 48}, {"reassignment.started", 78},
    {"reassignment.ended", 78}, {"read.replica.changed", 74}, {"topic.created", 74},
};

constexpr std::pair<std::string_view, std::string_view> kind_stems[] = {
    {"log.truncated", "truncat"}, {"leader.elected", "elect"}, {"quorum.elected", "elect"},
    {"vote.cast", "vote"}, {"isr.shrunk", "ISR"}, {"records.compacted", "ompact"},
    {"log.start.advanced", "etention"}, {"log.recovered", "ecover"}, {"batch.retried", "retr"},
    {"batch.failed", "gives up"}, {"produce.handled", "duplicate"}, {"produce.answered", "reject"},
    {"commit.rejected", "reject"}, {"txn.rejected", "reject"}, {"txn.rejected", "fence"},
    {"txn.failed", "fence"}, {"marker.rejected", "marker"}, {"marker.appended", "marker"},
    {"txn.skipped", "skip"}, {"producer.identified", "producer ID"}, {"producers.expired", "expir"},
    {"offsets.expired", "expir"}, {"group.rebalanced", "ebalanc"}, {"position.reset", "reset"},
    {"position.reset", "seek"}, {"client.throttled", "throttl"}, {"tombstone.made", "ombstone"},
};
// clang-format on

}  // namespace

int weight_of_kind(std::size_t kind) {
    static const auto weights = [] {
        std::array<int, core::trace::kind_count> all{};
        for (std::size_t i = 0; i < all.size(); ++i)
            for (const auto& [name, weight] : kind_weights)
                if (name == core::trace::kind_names[i]) all[i] = weight;
        return all;
    }();
    return weights[kind];
}

bool is_kind_named(std::size_t kind, std::string_view words) {
    return std::ranges::any_of(kind_stems, [&](const auto& one) {
        return one.first == core::trace::kind_names[kind] && words.contains(one.second);
    });
}

bool checks_first(const scenario::Client& client) {
    return client.consumer && client.consumer->process.sink &&
           client.consumer->process.sink->inbox == scenario::Sink::Inbox::check_first;
}

bool only_looks_up(const scenario::Client* client) {
    return client != nullptr && client->consumer && client->consumer->process.effect.empty() &&
           client->consumer->process.commit.when == scenario::Commit::When::never;
}

}  // namespace brokerscope::sim::scene
