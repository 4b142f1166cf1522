// What earlier products left goes on opening, and shows what it showed. A folder of samples for
// each of them, named by its commit; nothing in it is ever made anew.

#include "sim/judge/trace/event_text.h"
#include "sim/session/library.h"
#include "sim/session/recording.h"
#include "sim/session/replay.h"
#include "sim/session/stored_run.h"
#include "tests/support/paths.h"
#include "tests/support/shell.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <fstream>

namespace brokerscope::sim {
namespace {

using OrderedJson = nlohmann::ordered_json;
using testing::HasSubstr;
using testing::StartsWith;

const std::string folder = source_path("tests/compat/f6cb8ed/");

OrderedJson json_file(const std::string& name) {
    std::ifstream in(folder + name);
    return OrderedJson::parse(in);
}

/// What `was` says and `is` does not; keys that `is` has beyond are no loss.
void find_losses(const OrderedJson& was, const OrderedJson& is, const std::string& place,
                 std::vector<std::string>& losses) {
    if (was.is_object() && is.is_object()) {
        for (const auto& [key, value] : was.items()) {
            if (is.contains(key))
                find_losses(value, is[key], place + "/" + key, losses);
            else
                losses.push_back(place + "/" + key + " is missing");
        }
    } else if (was.is_array() && is.is_array() && was.size() <= is.size()) {
        for (std::size_t i = 0; i < was.size(); ++i)
            find_losses(was[i], is[i], place + "/" + std::to_string(i), losses);
    } else if (was != is) {
        losses.push_back(place + ": " + was.dump() + " is now " + is.dump());
    }
}

std::vector<std::string> losses(const OrderedJson& was, const OrderedJson& is) {
    std::vector<std::string> found;
    find_losses(was, is, "", found);
    return found;
}

/// By `serve --trace`: librdkafka, without idempotence, has lost an answer.
TEST(EarlierRecording, is_explained_with_its_cause_and_without_logs_that_its_programs_never_wrote) {
    const test::Output told = test::run_brokerscope("explain --full 9b0d3f2/real-programs.trace",
                                                    source_path("tests/compat"));
    EXPECT_THAT(told.text, HasSubstr("to t/0 at offset 3."));
    EXPECT_THAT(told.text, HasSubstr("to t/0 at offset 4."));
    EXPECT_THAT(told.text, HasSubstr("without idempotence"));
    EXPECT_THAT(told.text, HasSubstr("[Broker id=3]"));
    EXPECT_THAT(told.text, testing::Not(HasSubstr("org.apache.kafka.clients")));
}

class EarlierTrace : public testing::TestWithParam<const char*> {
protected:
    std::string path() const { return folder + GetParam() + ".trace"; }
    OrderedJson report() const { return json_file(GetParam() + std::string(".json")); }
};

TEST_P(EarlierTrace, opens_whole_with_its_hash) {
    const auto trace = load_trace(path());
    ASSERT_TRUE(trace.has_value()) << trace.error();
    EXPECT_FALSE(trace->damage.has_value()) << trace->damage->reason;
    const OrderedJson was = report();
    EXPECT_EQ(fmt::format("{:016x}", trace->store->hash().value),
              was["trace_hash"].get<std::string>());
    EXPECT_EQ(trace->store->hash().events, was["events"]);
    EXPECT_GT(trace->store->size(), 500u);
}

TEST_P(EarlierTrace, is_judged_by_its_stored_events_as_it_was) {
    const auto stored = open_run(path());
    ASSERT_TRUE(stored.has_value()) << stored.error();
    OrderedJson was = report();
    // What a lasting cut touches beyond its first message stands in no event, and format 1 had no
    // other place for it.
    for (OrderedJson& fault : was["faults"])
        if (fault["action"] == "cut")
            fault["touched"] = {{"messages", 1}, {"bytes", 157}, {"connections", 2}};
    // It promised order and commits that never go back even where committed records were gone: a
    // leader that has lost a producer's records takes any batch as its first, and groups go back to
    // where the log ends now.
    const bool are_records_gone = GetParam() == std::string_view("repl-unclean-election");
    for (OrderedJson& check : was["checks"])
        for (const char* name : {"order-log", "commit-regress"})
            if (are_records_gone && check["name"] == name) check["promised"] = false;
    for (OrderedJson& check : was["checks"]) {
        // It let a broker's crash excuse a producer.
        if (are_records_gone && check["name"] == "lost-unheard") check["promised"] = true;
        // It counted new records at reused offsets as duplicate deliveries.
        if (are_records_gone && check["name"] == "dup-delivery") {
            check["found"] = 0;
            check["witnesses"] = OrderedJson::array();
        }
    }
    // It promised the order of side effects, although a repeat comes after newer records.
    for (OrderedJson& check : was["checks"])
        if (check["name"] == "order-key" || check["name"] == "order-global")
            check["promised"] = false;
    // It passed although a consumer reads a topic that no record reaches.
    if (GetParam() == std::string_view("flow-poison-pill")) was["verdict"] = "inconclusive";
    // It counted a topic as unavailable from time 0 on, whenever it was made.
    std::vector<std::string> later;
    if (GetParam() == std::string_view("group-basics"))
        for (const auto& [name, value] : was["metrics"].items())
            if (name.starts_with("unavailable.__consumer_offsets/")) later.push_back(name);
    for (const std::string& name : later) was["metrics"].erase(name);
    EXPECT_THAT(losses(was, OrderedJson::parse(to_json(judge(*stored), {}))), testing::IsEmpty());
}

TEST_P(EarlierTrace, is_shown_and_explained_without_a_new_run) {
    auto stored = open_run(path());
    ASSERT_TRUE(stored.has_value()) << stored.error();
    const std::uint64_t hash = stored->trace.store->hash().value;
    const auto recording = Recording::of(std::move(*stored));
    EXPECT_EQ(recording->hash(), hash);
    EXPECT_EQ(recording->scenario().id, GetParam());
    EXPECT_GT(recording->index().size(), 500u);
    EXPECT_GE(recording->end().ns, report()["virtual_time_ns"]);
}

TEST_P(EarlierTrace, is_run_again_and_compared_by_its_meaning) {
    const auto stored = open_run(path());
    ASSERT_TRUE(stored.has_value()) << stored.error();
    const auto again = replay(*stored);
    ASSERT_TRUE(again.has_value());
    EXPECT_FALSE(again->is_exact) << "its product is not ours: hashes say nothing";
    // A log has a time index since, and to make one more file takes a microsecond.
    EXPECT_GE(again->compared, 5u);
    ASSERT_TRUE(again->difference);
    EXPECT_EQ(again->difference->field, "time");
}

INSTANTIATE_TEST_SUITE_P(Samples, EarlierTrace,
                         testing::Values("dup-lost-response", "flow-poison-pill", "group-basics",
                                         "repl-unclean-election"),
                         [](const auto& param) {
                             std::string name = param.param;
                             std::ranges::replace(name, '-', '_');
                             return name;
                         });

test::Output run(const std::string& arguments) { return test::run_brokerscope(arguments, folder); }

TEST(EarlierCommand, every_way_to_look_at_a_trace_still_reads_it) {
    const test::Output life = run("trace dup-lost-response.trace --record shop/3");
    EXPECT_EQ(life.exit, 0);
    EXPECT_THAT(life.text, HasSubstr("record.effect"));
    EXPECT_THAT(run("explain dup-lost-response.trace").text,
                HasSubstr("shop/3 is in the log more than once."));
    EXPECT_THAT(run("export dup-lost-response.trace --to svg").text, HasSubstr("<svg"));
    EXPECT_THAT(run("export dup-lost-response.trace --to html").text, HasSubstr("<html"));
    EXPECT_EQ(run("export dup-lost-response.trace --to jsonl").lines.size(),
              run("trace dup-lost-response.trace").lines.size());
    EXPECT_THAT(run("export dup-lost-response.trace --to dot --record shop/3").text,
                StartsWith("digraph"));
}

}  // namespace
}  // namespace brokerscope::sim
