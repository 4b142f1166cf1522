#include "sim/screen/document/text_edits.h"

#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"
#include "sim/session/library.h"

#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

namespace brokerscope::sim {
namespace {

TEST(TextEdits, a_setting_changes_only_its_own_place) {
    const std::string acks = "clients.shop.producer.acks=all";
    const std::pair<std::string, std::string> cases[] = {
        {"clients:\n  shop:  # 收银\n    producer: {acks: 1, linger.ms: 0}  # fast\n",
         "clients:\n  shop:  # 收银\n    producer: {acks: all, linger.ms: 0}  # fast\n"},
        {"clients:\r\n  shop:\r\n    producer:\r\n      linger.ms: 0 # why\r\n# end\r\nseed: 1",
         "clients:\r\n  shop:\r\n    producer:\r\n      linger.ms: 0 # why\r\n      acks: all\r\n# "
         "end\r\nseed: 1"},
        {"clients: {shop: {send: {value: \"键, {n}}\"}}}",
         "clients: {shop: {send: {value: \"键, {n}}\"}, producer: {acks: all}}}"},
        {"clients:\n  a: {producer: &p {acks: 1}}\n  shop:\n    producer: *p\n",
         "clients:\n  a: {producer: &p {acks: 1}}\n  shop:\n    producer: {acks: all}\n"},
    };
    for (const auto& [before, after] : cases) EXPECT_EQ(with_setting_in_text(before, acks), after);
    EXPECT_EQ(with_setting_in_text("seed: 2\nexpect: {acked: 1, sent: 2}\n", "expect.acked=null"),
              "seed: 2\nexpect: {sent: 2}\n");
    EXPECT_EQ(with_setting_in_text("seed: 2\n# stays\ntitle: a\n", "seed=null"),
              "# stays\ntitle: a\n");
}

TEST(TextEdits, a_change_that_would_lose_a_comment_or_reach_other_places_is_refused) {
    EXPECT_FALSE(with_setting_in_text("expect:\n  acked: 1 # why\n  sent: 1\n", "expect={}"));
    EXPECT_FALSE(with_setting_in_text(
        "clients:\n  shop: {producer: &p {acks: 1}} # why\n  b: {producer: *p}\n",
        "clients.shop.producer.acks=all"));
}

TEST(TextEdits, a_fault_is_added_to_a_list_in_any_form) {
    const std::pair<std::string, std::string> cases[] = {
        {"seed: 1 # why\n", "seed: 1 # why\nfaults:\n  - {at: 2s}\n"},
        {"faults:\n- at: 1s # why\n# next\nseed: 1\n",
         "faults:\n- at: 1s # why\n- {at: 2s}\n# next\nseed: 1\n"},
        {"faults: [{at: 1s}] # why\n", "faults: [{at: 1s}, {at: 2s}] # why\n"},
    };
    for (const auto& [before, after] : cases)
        EXPECT_EQ(with_fault_in_text(before, "{at: 2s}"), after);
}

TEST(TextEdits, every_library_file_takes_a_setting_and_a_fault_as_set_does) {
    for (const LibraryEntry& entry : list_library(library_folder())) {
        SCOPED_TRACE(entry.path);
        std::stringstream file;
        file << std::ifstream(entry.path).rdbuf();
        const std::string setting = R"(cluster.config."replica.lag.time.max.ms"=12345)";
        const std::string fault = "{at: 1s, do: {heal: all}}";
        const auto changed =
            with_fault_in_text(with_setting_in_text(file.str(), setting).value(), fault);
        auto expected = scenario::load(file.str(), entry.path, {.sets = {setting}}).value();
        expected.faults.push_back(scenario::load_fault(fault, expected).value());
        EXPECT_EQ(to_yaml(scenario::load(changed.value(), entry.path).value()), to_yaml(expected));
        EXPECT_EQ(std::ranges::count(*changed, '#'), std::ranges::count(file.str(), '#'));
    }
}

}  // namespace
}  // namespace brokerscope::sim
