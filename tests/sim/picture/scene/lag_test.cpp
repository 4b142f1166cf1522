// How far a group is behind is never less than nothing, whatever was committed, cut off or lost.

#include "core/base/random.h"
#include "sim/picture/scene/charts/load_chart.h"
#include "sim/picture/scene/membership.h"
#include "sim/picture/stage/stage.h"
#include "tests/sim/picture/scene/film.h"
#include "tests/support/paths.h"

#include <gtest/gtest.h>

#include <regex>

namespace brokerscope::sim::scene {
namespace {

/// A cluster to which anything happens, in any order: leaders with shorter logs, commits of records
/// that are gone.
class Turmoil {
public:
    explicit Turmoil(const ClusterView& start)
        : view(start),
          group_(view.groups().front().group),
          partition_(view.groups().front().partitions.front().partition),
          id_(view.last_event().value),
          time_(view.now()) {
        for (const ReplicaView& replica : view.replicas())
            if (replica.partition == partition_) nodes_.push_back(replica.node);
    }

    void happen() {
        const trace::Name node = nodes_[random_.below(nodes_.size())];
        const core::Offset end = view.replica(partition_, node)->log_end;
        const core::Offset any{
            static_cast<std::int64_t>(random_.below(static_cast<std::uint64_t>(end.value) + 1))};
        switch (random_.below(8)) {
            case 0: return tell(node, trace::LeaderStarted{partition_, next_epoch(), end, any});
            case 1: return tell(node, trace::FollowerStarted{partition_, epoch_, {}, end, any});
            case 2: return tell(node, trace::HwAdvanced{partition_, any, end});
            case 3: return tell(node, trace::LogTruncated{partition_, any, end, any});
            case 4: return tell(node, trace::OffsetsCommitted{group_, partition_, end + 3});
            case 5: return tell(node, trace::OffsetsCommitted{group_, partition_, any});
            case 6: return tell(node, trace::OffsetsExpired{group_, partition_, any});
            default:
                return tell(node, trace::BatchAppended{partition_, end, 5, epoch_, 100,
                                                       trace::ContentHash{++id_}});
        }
    }

    ClusterView view;

private:
    core::LeaderEpoch next_epoch() { return epoch_ = core::LeaderEpoch{epoch_.value + 1}; }
    void tell(trace::Name node, const trace::Payload& fact) {
        time_ = time_ + core::Duration{static_cast<std::int64_t>(random_.below(1'000'000))};
        view.apply({trace::EventId{++id_}, time_, node, trace::no_event, fact});
    }

    trace::Name group_;
    trace::Partition partition_;
    std::vector<trace::Name> nodes_;
    core::LeaderEpoch epoch_{100};
    std::uint64_t id_;
    core::Instant time_;
    core::RandomStream random_{19};
};

TEST(Lag, is_never_negative_in_a_hundred_thousand_states) {
    Film film(source_path("scenarios/groups/group-zombie-gc.yaml"));
    const Moment base = film.at(core::Instant{film.end().ns / 2});
    Turmoil turmoil(base.view);
    const std::regex negative("(^|[ (])(-|−)[0-9]");
    int behind = 0;
    int unknown = 0;
    for (int i = 0; i < 100'000; ++i) {
        turmoil.happen();
        const Moment moment{base.scenario,
                            turmoil.view,
                            turmoil.view.now(),
                            base.pace,
                            base.flights,
                            base.index,
                            {},
                            {},
                            {},
                            base.history};
        const GroupPartitionView& owned = turmoil.view.groups().front().partitions.front();
        const std::optional<Lag> lag = lag_of(moment, owned);
        if (lag) {
            ASSERT_GE(lag->records, 0) << i;
            ASSERT_GE(lag->time.ns, 0) << i;
            behind += lag->records > 0 ? 1 : 0;
        }
        if (!owned.committed) {
            ASSERT_FALSE(lag) << "no commit yet is not a lag of 0";
            ++unknown;
        }
        if (i % 1000 != 0) continue;
        const Look look{.theme = light_theme(), .size = {1280, 400}};
        for (const Item& item : stage::draw(moment, look, {.zoom = "orders/0"}).items)
            ASSERT_FALSE(std::regex_search(item.text, negative)) << item.text;
    }
    EXPECT_GT(behind, 1000);
    EXPECT_GT(unknown, 1000);
}

TEST(Lag, does_not_shrink_when_the_same_records_are_processed_again) {
    Film film(source_path("scenarios/groups/group-zombie-gc.yaml"));
    TraceReader reader(film.recording().store());
    const LoadPoint sum = load_points(film.recording().scenario(), reader).back();
    EXPECT_EQ(sum.arrived, 5);
    EXPECT_EQ(sum.done, 5) << "each was charged twice";
}

}  // namespace
}  // namespace brokerscope::sim::scene
