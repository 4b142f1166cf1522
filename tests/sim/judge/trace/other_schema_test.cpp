// Traces of products with other events than ours: what both know is read, the rest passed over.

#include "sim/judge/trace/event_text.h"
#include "sim/judge/trace/files/trace_difference.h"
#include "tests/sim/judge/trace/made_file.h"
#include "tests/sim/judge/trace/made_run.h"

#include <gmock/gmock.h>

namespace brokerscope::sim {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

std::vector<std::string> lines_of(const LoadedTrace& trace) {
    std::vector<std::string> lines;
    TraceReader reader(*trace.store);
    for (std::size_t i = 0; i < reader.size(); ++i) {
        std::string line;  // single blanks
        for (const char c : format_event(reader.at(i), reader.names()))
            if (c != ' ' || !line.ends_with(' ')) line += c;
        lines.push_back(line);
    }
    return lines;
}

TEST(StoredSchema, comes_back_from_its_text) {
    EXPECT_EQ(parse_schema(to_text(own_schema())), own_schema());
    EXPECT_EQ(parse_schema(to_text(schema_of_format_1())), schema_of_format_1());
}

TEST(StoredSchema, nonsense_is_none) {
    std::string large = "a.b\n";
    for (std::size_t i = 0; i < words_max; ++i) large += " f" + std::to_string(i) + " p integer\n";
    const std::string many = std::string(600, 'a') + "\n";
    std::string kinds;
    for (int i = 0; i < 257; ++i) kinds += "a\n";
    const std::string counters = "a.b\n f ccccccc integer\n";
    for (const std::string& text :
         {std::string(), std::string(" field p integer\n"), std::string("a.b\n f x integer\n"),
          std::string("a.b\n f p\n"), std::string("a.b\n\n"), large, kinds, counters,
          std::string("a.b\n f p integer ") + std::string(1 << 20, 'e')})
        EXPECT_FALSE(parse_schema(text).has_value()) << text.substr(0, 60);
}

TEST(OtherSchema, with_more_than_ours_is_read_without_the_rest) {
    MadeFile file(
        "moon.rose\n phase p integer\n size h hash\n"
        "fault.touched\n why n name\n what i enumerator shouting process message\n"
        " amount p integer\n mood pp weather\n fault p integer\n message c integer\n",
        {"world", "noise"});
    file.event(1, {2, 1, 12, 5, 5, 3, 77, 1});
    file.event(0, {4, 0xffff'ffff'ffffULL, 1});
    file.event(1, {2, 0, 13, 5, 5, 3, 78, 1});
    const auto trace = read_trace(file.bytes("a block that nobody knows"));
    ASSERT_TRUE(trace.has_value()) << trace.error();
    EXPECT_FALSE(trace->damage.has_value()) << trace->damage->reason;
    EXPECT_THAT(lines_of(*trace),
                ElementsAre("#0 0.001s world fault.touched fault 3, what process, amount 12, "
                            "message 77",
                            "#2 0.003s world fault.touched fault 3, what message, amount 13, "
                            "message 78"));
}

TEST(OtherSchema, with_less_than_ours_gives_defaults) {
    MadeFile file(
        "batch.acknowledged\n count p integer\n"
        "leader.elected\n isr ppp brokers\n partition ni partition\n leader n name\n",
        {"shop", "orders"});
    file.event(0, {4, 1});
    file.event(1, {2, 5, 6, 2, 3, 1, 1});
    const auto trace = read_trace(file.bytes());
    ASSERT_TRUE(trace.has_value()) << trace.error();
    ASSERT_FALSE(trace->damage.has_value()) << trace->damage->reason;
    TraceReader reader(*trace->store);
    ASSERT_EQ(reader.size(), 2u);
    const auto& acknowledged = std::get<trace::BatchAcknowledged>(reader.at(0).payload);
    EXPECT_EQ(acknowledged.count, 4);
    EXPECT_EQ(acknowledged.base_offset, trace::BatchAcknowledged{}.base_offset);
    const auto& elected = std::get<trace::LeaderElected>(reader.at(1).payload);
    EXPECT_THAT(elected.isr.view(), ElementsAre(5, 6));
    EXPECT_EQ(reader.names().text(elected.partition.topic), "orders");
    EXPECT_EQ(elected.partition.index, 3);
    EXPECT_EQ(elected.leader, trace::LeaderElected{}.leader) << "a name is no broker's number";
}

TEST(OtherSchema, what_makes_no_sense_is_damage) {
    const std::string schema = "fault.touched\n what i enumerator process message\n";
    for (const auto& words : {std::pair<std::uint64_t, std::uint64_t>{2, 0}, {0, 9}}) {
        MadeFile file(schema);
        file.event(0, {words.first, words.second});
        const auto trace = read_trace(file.bytes());
        ASSERT_TRUE(trace.has_value());
        EXPECT_TRUE(trace->damage.has_value()) << "no such enumerator, no such name";
        EXPECT_EQ(trace->store->size(), 0u);
    }
    const auto trace = read_trace(MadeFile("a.b\n f y integer\n").bytes());
    ASSERT_TRUE(trace.has_value());
    EXPECT_THAT(trace->damage->reason, HasSubstr("invalid contents"));
}

/// `orders/0` gets a leader twice; then happens what we have no word for.
LoadedTrace told_by(const std::string& schema, std::uint64_t epoch, bool with_moon) {
    MadeFile file(schema, {"controller-1", "orders"});
    file.event(0, {2, 0, 1, epoch, 1});
    file.event(0, {2, 0, 1, epoch + 1, 1});
    if (with_moon) file.event(1, {3, 1});
    return std::move(*read_trace(file.bytes()));
}

constexpr const char* less =
    "leader.elected\n partition ni partition\n leader p integer\n epoch p integer\n"
    "moon.rose\n phase p integer\n";

TEST(TraceDifference, is_looked_for_in_what_both_can_tell) {
    const LoadedTrace recorded = told_by(less, 4, true);
    TraceReader was(*recorded.store);
    const auto compare_with = [&](std::uint64_t epoch) {
        const LoadedTrace again = told_by(less, epoch, false);
        TraceReader is(*again.store);
        return compare(was, recorded.schema, is);
    };
    EXPECT_EQ(compare_with(4).same, 2u);
    EXPECT_FALSE(compare_with(4).difference.has_value());
    ASSERT_TRUE(compare_with(5).difference.has_value());
    EXPECT_EQ(compare_with(5).difference->field, "epoch");
    EXPECT_EQ(compare_with(5).difference->recorded, 0u);
}

TEST(TraceDifference, a_kind_that_one_does_not_know_is_none) {
    const MadeRun run(40);
    TraceReader all = run.recorder.reader();
    // The same run, told by a product that knows no `hw.advanced` and no epoch of a batch.
    StoredSchema fewer = own_schema();
    std::erase_if(fewer.kinds, [](const StoredKind& kind) { return kind.name == "hw.advanced"; });
    for (StoredKind& kind : fewer.kinds)
        std::erase_if(kind.fields, [](const StoredField& field) { return field.name == "epoch"; });
    TraceStore without(run.names);
    for (std::size_t i = 0; i < all.size(); ++i) {
        trace::Event event = all.at(i);
        if (std::holds_alternative<trace::HwAdvanced>(event.payload)) continue;
        if (auto* appended = std::get_if<trace::BatchAppended>(&event.payload))
            appended->epoch = {};
        Row row;
        to_row(event, row);
        without.append(row);
    }
    TraceReader recorded(without);
    EXPECT_FALSE(compare(recorded, fewer, all).difference.has_value());
    EXPECT_GT(compare(recorded, fewer, all).same, 100u);
    EXPECT_TRUE(compare(recorded, own_schema(), all).difference.has_value());
}

TEST(TraceDifference, a_trace_that_was_cut_short_is_compared_as_far_as_it_goes) {
    const MadeRun whole(40);
    TraceReader all = whole.recorder.reader();
    TraceStore beginning(whole.names);
    for (std::size_t i = 0; i < all.size() / 2; ++i) {
        Row row;
        to_row(all.at(i), row);
        beginning.append(row);
    }
    TraceReader recorded(beginning);
    EXPECT_FALSE(
        compare(recorded, own_schema(), all, {.recorded_is_partial = true}).difference.has_value());
    const auto longer = compare(recorded, own_schema(), all);
    ASSERT_TRUE(longer.difference.has_value());
    EXPECT_FALSE(longer.difference->recorded.has_value()) << "it has come to its end";
}

}  // namespace
}  // namespace brokerscope::sim
