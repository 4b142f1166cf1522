// Requests that can be read and make little sense: every kind in every version, about topics and
// groups that are there, with numbers at their edges. Changed bytes seldom get so far.
// BROKERSCOPE_SEEDS=FIRST-LAST tries other seeds than the first few.

#include "core/protocol/messages.h"
#include "sim/tell/report/report_text.h"
#include "tests/core/protocol/fill.h"
#include "tests/sim/serve/played.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <span>
#include <sstream>

namespace brokerscope::sim {
namespace {

/// A source of values for core::Filler.
class NearlySensible {
public:
    NearlySensible(std::uint64_t seed, core::Uuid orders)
        : random_(core::RandomStream::named(seed, "odd requests")), orders_(orders) {}

    std::uint64_t below(std::uint64_t count) { return random_.below(count); }
    std::int64_t integer(std::size_t bits) {
        const std::int64_t most = INT64_MAX >> (64 - bits);
        return one_of<std::int64_t>(
            {-1, -1, -1, 0, 0, 0, 0, 1, 1, 2, 2, 3, 4, -2, 100, most, -most - 1});
    }
    bool boolean() { return below(3) == 0; }
    std::size_t elements() { return one_of<std::size_t>({0, 0, 1, 1, 1, 2, 3}); }
    bool present() { return below(2) == 0; }
    bool tag() { return below(4) == 0; }

    void choose(core::Uuid& id) { id = below(4) == 0 ? core::Uuid{} : orders_; }
    void choose(std::string& text) {
        if (below(200) == 0)
            text.assign(INT16_MAX, 'x');
        else if (below(2) == 0)
            text = one_of({"orders", "orders", "fresh", ""});
        else
            text = one_of({"consumer", "range", "1", "-1", "client-id", "producer_byte_rate",
                           "retention.ms", "segment.bytes", "min.insync.replicas",
                           "__consumer_offsets", "__cluster_metadata", "../{}", "\xff"});
    }
    /// A batch with a right checksum, or a few bytes.
    void choose(core::SharedBytes& bytes) {
        core::BatchBuilder batch(core::BatchOptions{});
        if (boolean()) {
            const core::ProducerId id{integer(64)};
            const core::ProducerEpoch epoch{static_cast<std::int16_t>(integer(16))};
            batch.set_producer(id, epoch, core::Sequence{static_cast<std::int32_t>(integer(32))});
        }
        const core::WallTime time{integer(64)};
        for (std::uint64_t left = 1 + below(3); left > 0; --left)
            batch.append(
                {.timestamp = time, .key = core::as_bytes("k"), .value = core::as_bytes("v")});
        bytes = core::SharedBytes(below(4) == 0 ? core::Bytes(below(70)) : batch.finish());
    }

private:
    template <class T>
    T one_of(std::initializer_list<T> all) {
        return all.begin()[below(all.size())];
    }

    core::RandomStream random_;
    core::Uuid orders_;
};

core::SharedBytes odd_request(NearlySensible& source, const core::Api& api) {
    const auto version = static_cast<std::int16_t>(
        api.version_min + static_cast<int>(source.below(
                              static_cast<std::uint64_t>(api.version_max - api.version_min) + 1)));
    core::SharedBytes made;
    core::for_each_message([&]<class Request>(std::type_identity<Request>, auto) {
        if (Request::api != api.key) return;
        Request request;
        core::Filler(source, version, false).field(request);
        made = test::frame(version, 1, request);
    });
    return made;
}

/// Leaves a share session in which the member "orders" holds a record.
void start_share_group(Played& played, const core::Uuid& topic) {
    played.send(
        1,
        test::frame(0, 1, core::AlterShareGroupOffsetsRequest{"orders", {{"orders", {{0, 0}}}}}));
    played.wait(core::seconds(5));
    const auto fetched = played.ask(1, 2,
                                    core::ShareFetchRequest{.group_id = "orders",
                                                            .member_id = "orders",
                                                            .max_wait_ms = 500,
                                                            .max_records = 1,
                                                            .batch_size = 1,
                                                            .topics = {{topic, {{0}}}}});
    EXPECT_EQ(fetched.responses.at(0).partitions.at(0).acquired_records.size(), 1u);
}

void send_odd_requests(std::uint64_t seed, bool to_share_group) {
    std::vector<std::string> sets{
        "cluster.config={offsets.topic.num.partitions: 1, group.min.session.timeout.ms: 1, "
        "share.coordinator.state.topic.num.partitions: 1}"};
    // A single broker is the leader and both coordinators.
    if (to_share_group)
        sets.insert(sets.end(),
                    {"cluster.version=4.4", "cluster.brokers=1", "cluster.topics={orders: {}}"});
    Played played(cluster(sets));
    played.open(1);
    const auto metadata = played.ask(1, 12, core::MetadataRequest{.topics = std::nullopt});
    played.ask(1, 0, core::FindCoordinatorRequest{.key = "orders"});
    played.ask(1, 7, test::order("first"));
    NearlySensible source(seed, metadata.topics.at(0).topic_id);
    // A few kinds, so that one request meets what another has left.
    std::array<core::Api, 6> kinds{};
    for (core::Api& kind : kinds) kind = core::api_table()[source.below(core::api_table().size())];
    if (to_share_group) {
        start_share_group(played, metadata.topics.at(0).topic_id);
        for (core::Api& kind : std::span(kinds).subspan(1))
            while (!kind.is_for_share_groups())
                kind = core::api_table()[source.below(core::api_table().size())];
    }
    std::int64_t link = 2;
    for (; link < 600; ++link) {
        played.open(link);
        played.send(link, odd_request(source, kinds.at(source.below(kinds.size()))));
        if (source.present()) played.close(link);
    }
    played.open(link);
    EXPECT_EQ(played.ask(link, 12, core::MetadataRequest{}).brokers.size(),
              metadata.brokers.size());
    played.end();
    const Report report = played.run->report();
    EXPECT_NE(report.verdict, RunVerdict::incomplete);
    EXPECT_TRUE(to_json(report, {}).contains("my-app"));
}

TEST(OddRequests, leave_every_broker_at_work_and_a_run_that_can_be_judged) {
    std::uint64_t first = 1, last = 40;
    if (const char* seeds = std::getenv("BROKERSCOPE_SEEDS")) {
        char dash = 0;
        std::istringstream(seeds) >> first >> dash >> last;
    }
    for (std::uint64_t seed = first; seed <= last; ++seed) {
        SCOPED_TRACE(seed);
        send_odd_requests(seed, false);
        send_odd_requests(seed, true);
    }
}

}  // namespace
}  // namespace brokerscope::sim
