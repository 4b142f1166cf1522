// A served run as the window has it: looked at, acted on and saved while programs are there.

#include "sim/session/served_run.h"
#include "core/protocol/partitions/fetch.h"
#include "core/protocol/partitions/metadata.h"
#include "sim/judge/view/view_timeline.h"
#include "sim/run/guests/acts_from_outside.h"
#include "sim/screen/actions/acts.h"
#include "sim/session/recording.h"
#include "sim/session/replay.h"
#include "tests/sim/serve/played.h"
#include "tests/support/shell.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace brokerscope::sim {
namespace {

/// A program with a name that no scenario could give writes, reads, and makes a topic.
class Visited : public Played {
public:
    Visited() {
        open(1, "Order Service");
        ask(1, 7, test::order("one"));
        ask(1, 4,
            core::FetchRequest{
                .topics = {{.topic = "orders", .partitions = {{.partition_max_bytes = 1 << 20}}}}});
        core::MetadataRequest new_topic;
        new_topic.topics.emplace().push_back({.name = "Audit.Log"});
        ask(1, 1, new_topic);
        wait(core::seconds(1));
    }
    std::shared_ptr<const Recording> so_far() { return Recording::make(what_happened(*run)); }
    std::vector<Act> legal_on(std::string_view entity) {
        const auto recording = so_far();
        TraceReader reader(recording->store());
        ViewTimeline timeline(reader);
        std::vector<Act> acts = acts_on(entity, timeline.seek_place(reader.lower_bound(run->now())),
                                        recording->scenario());
        std::erase_if(acts, [](const Act& act) { return !act.legal(); });
        return acts;
    }
    void perform(const Act& act) {
        act_now(*run, act.choices.front().action, act.choices.front().end);
        wait(core::seconds(1));
    }
};

TEST(ServedRun, offers_for_a_real_program_only_what_can_be_done_to_connections) {
    std::vector<std::string> ids;
    for (const Act& act : Visited().legal_on("node:Order Service")) ids.push_back(act.id);
    EXPECT_THAT(ids, testing::ElementsAre("crash", "pause", "isolate"));
}

TEST(ServedRun, is_saved_and_replays_whatever_was_done_and_undone) {
    const test::TemporaryFolder folder;
    const std::string file = folder.path() + "/served.trace";
    for (const std::string entity :
         {"node:Order Service", "node:broker-1", "node:controller-1", "link:Order Service~broker-1",
          "partition:orders/0", "partition:Audit.Log/0"}) {
        const std::vector<Act> acts = Visited().legal_on(entity);
        EXPECT_FALSE(acts.empty()) << entity;
        for (const Act& act : acts) {
            SCOPED_TRACE(entity + " " + act.id);
            Visited cluster;
            cluster.perform(act);
            if (const std::vector<Act> ends = cluster.legal_on(""); !ends.empty())
                cluster.perform(ends.back());
            const auto recording = cluster.so_far();
            ASSERT_TRUE(recording->save_served(file).has_value());
            const auto stored = open_run(file);
            ASSERT_TRUE(stored.has_value()) << stored.error();
            EXPECT_EQ(replay(*stored).value().hash, recording->hash());
            EXPECT_EQ(judge(*stored).verdict, recording->report().verdict);
        }
    }
}

TEST(ServedRun, leaves_nothing_to_the_next_cluster) {
    EXPECT_TRUE(before_anybody_came(Visited().so_far()->scenario()) == cluster());
}

TEST(ServedRun, tells_what_a_real_program_polled_and_claims_nothing_of_its_work) {
    Visited cluster;
    cluster.open(2, "idle");
    const std::string text = to_text(cluster.so_far()->report(), "en", false, true);
    EXPECT_THAT(text, testing::HasSubstr("sent 1, acknowledged 1, polled 1"));
    EXPECT_THAT(text, testing::Not(testing::HasSubstr("processed")));
}

TEST(ControlFault, with_a_time_waits_for_that_time) {
    Played played;
    const std::string entry = "{at: 5s, do: {crash: broker-2}}";
    const auto fault = read_act(played.run->judged_scenario(), entry);
    ASSERT_TRUE(fault) << fault.error();
    played.run->receive({.kind = GuestInput::Kind::act,
                         .text = entry,
                         .fault = std::make_shared<const scenario::Fault>(*fault)});
    played.wait(core::seconds(4));
    EXPECT_EQ(played.run->faults().at(0).fired, 0);
    played.wait(core::seconds(2));
    EXPECT_EQ(played.run->faults().at(0).fired, 1);
}

}  // namespace
}  // namespace brokerscope::sim
