#include "sim/screen/document/completion.h"

#include <gmock/gmock.h>

namespace brokerscope::sim {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::IsEmpty;

std::vector<std::string> offered(std::string_view before) {
    std::vector<std::string> texts;
    for (const Completions::Choice& one : completions_after(before).choices)
        texts.push_back(one.text);
    return texts;
}

TEST(Completion, offers_the_keys_of_the_place_in_block_and_flow_form) {
    EXPECT_THAT(offered("cluster:\n  topics:\n    refunds:\n      config:\n        min.ins"),
                ElementsAre("min.insync.replicas: "));
    EXPECT_THAT(offered("clients: {shop: {send: {count: 3}, producer: {acks: 1, linger"),
                ElementsAre("linger.ms: "));
    EXPECT_THAT(offered("cluster:\n  brokers: 3\n\n# note\nfau"), Contains("faults: "));
    EXPECT_THAT(offered("faults:\n- {at: 1s, do: {cra"), Contains("crash: "));
    EXPECT_THAT(offered("faults:\n  - at: 1s\n    do:\n      power"), Contains("power-loss: "));
    EXPECT_THAT(offered("faults: [{at: 1s, do: {crash: broker-1}},\n  {when: {leader.el"),
                Contains("leader.elected: "));
    EXPECT_EQ(completions_after("clients:\n  shop:\n    prod").typed, 4U);
}

TEST(Completion, offers_values_after_a_key) {
    EXPECT_THAT(offered("clients:\n  a:\n    consumer: {isolation.level: read_c"),
                ElementsAre("read_committed"));
    EXPECT_THAT(offered("clients:\n  a:\n    producer:\n      enable.idempotence: "),
                ElementsAre("true", "false"));
}

TEST(Completion, offers_nothing_in_a_comment_a_quoted_text_or_an_unknown_place) {
    for (const char* before :
         {"# fau", "seed: 1 # fau", "title: \"fau", "nonsense:\n  fau", "]}: ,{["})
        EXPECT_THAT(offered(before), IsEmpty()) << before;
}

}  // namespace
}  // namespace brokerscope::sim
