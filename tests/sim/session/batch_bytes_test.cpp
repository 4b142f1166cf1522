// The same bytes from a producer through a broker's disk to a reader.

#include "sim/session/inspect/batch_bytes.h"

#include "core/record/batch.h"
#include "sim/scenario/load.h"
#include "sim/session/library.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace brokerscope::sim {
namespace {

struct Written {
    BatchPlace place;
    trace::EventId event = trace::no_event;
};

/// The batch that the leader of a partition appended at `offset`; `no_event` if there is none.
Written find_batch(const Recording& recording, const core::TopicPartition& partition,
                   core::Offset offset) {
    TraceReader reader(recording.store());
    for (std::size_t i = 0; i < reader.size(); ++i) {
        const trace::Event& event = reader.at(i);
        const auto* fact = std::get_if<trace::BatchAppended>(&event.payload);
        if (fact != nullptr && fact->base_offset == offset && fact->role == trace::Role::leader &&
            fact->partition.index == partition.partition &&
            recording.names().text(fact->partition.topic) == partition.topic)
            return {
                {std::string(recording.names().text(event.node)), partition, offset, fact->content},
                event.id};
    }
    return {};
}

trace::EventId last_event(const Recording& recording) {
    TraceReader reader(recording.store());
    return reader.at(reader.size() - 1).id;
}

TEST(BatchBytes, the_leader_stamps_offset_and_epoch_and_nothing_else) {
    const auto recording =
        Recording::make(*scenario::load_file(*find_scenario("dup-lost-response")));
    const auto [place, appended] = find_batch(*recording, {"orders", 0}, core::Offset{1});
    ASSERT_NE(appended, trace::no_event);

    const auto early = copies_of(*recording, place, appended);
    ASSERT_EQ(early.size(), 2u) << "no reader has it yet";
    const auto copies = copies_of(*recording, place, last_event(*recording));
    ASSERT_EQ(copies.size(), 3u);
    EXPECT_EQ(copies[0].node, "shop");
    EXPECT_EQ(copies[2].node, "billing");
    EXPECT_EQ(copies[1].bytes, copies[2].bytes);
    const auto fields = fields_of(copies[0].bytes);
    ASSERT_FALSE(fields.empty());
    EXPECT_EQ(fields.back().at + fields.back().size, copies[0].bytes.size());
    for (const BatchField& field : fields) {
        const auto part = [&](const BatchCopy& copy) {
            return core::BytesView(copy.bytes).subspan(field.at, field.size);
        };
        EXPECT_EQ(std::ranges::equal(part(copies[0]), part(copies[1])), !field.stamped)
            << field.name;
    }
}

TEST(BatchBytes, only_a_topic_with_a_codec_of_its_own_has_the_records_in_other_bytes) {
    const auto recording = Recording::make(
        *scenario::load_file(*find_scenario("dup-lost-response"),
                             {.sets = {"cluster.topics.orders.config={compression.type: gzip}"}}));
    const auto [place, appended] = find_batch(*recording, {"orders", 0}, core::Offset{1});
    ASSERT_NE(appended, trace::no_event);
    const auto copies = copies_of(*recording, place, last_event(*recording));
    ASSERT_EQ(copies.size(), 3u) << "what was sent is found all the same";
    EXPECT_EQ(core::BatchView::parse(copies[0].bytes)->codec(), core::Codec::none);
    EXPECT_EQ(core::BatchView::parse(copies[1].bytes)->codec(), core::Codec::gzip);
    EXPECT_EQ(copies[1].bytes, copies[2].bytes);
}

/// Who writes a dead letter must fail at the same record again, or there is none to copy.
TEST(BatchBytes, a_dead_letter_is_written_again) {
    const auto recording = Recording::make(*scenario::load_file(
        *find_scenario("flow-poison-pill"), {.variant = "dead-letter", .sets = {}}));
    const auto [place, appended] = find_batch(*recording, {"repairs", 0}, core::Offset{0});
    ASSERT_NE(appended, trace::no_event);
    const auto copies = copies_of(*recording, place, last_event(*recording));
    ASSERT_EQ(copies.size(), 3u);
    EXPECT_EQ(copies.front().node, "billing") << "who could not process it writes it";
    EXPECT_EQ(copies.back().node, "billing") << "and tries it again";
}

}  // namespace
}  // namespace brokerscope::sim
