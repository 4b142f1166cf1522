// The journal of a killed server holds its events, so it does not depend on who opens it.

#include "sim/session/journal.h"
#include "sim/run/run.h"
#include "sim/session/recording.h"
#include "sim/session/replay.h"
#include "sim/session/served_run.h"
#include "sim/session/stored_run.h"
#include "sim/session/version.h"
#include "tests/support/paths.h"
#include "tests/support/shell.h"

#include <gmock/gmock.h>

namespace brokerscope::sim {
namespace {

/// Serves the inputs of a stored recording again, with a journal, until just before their end.
class KilledServer {
public:
    explicit KilledServer(const std::function<void(TraceHeader&)>& change_header) {
        const StoredRun stored =
            open_run(source_path("tests/compat/4d70437/recordings/transactions.trace")).value();
        scenario::Scenario served = before_anybody_came(stored.scenario);
        auto outside = std::make_shared<Outside>(*stored.scenario.came.outside);
        const std::vector<StampedGuestInput> inputs = std::exchange(outside->inputs, {});
        served.came.outside = outside;
        served.came.time_zero = stored.scenario.came.time_zero;
        Run run(served, {.keep_inputs = true});
        run.run_until(core::Instant{0});

        TraceHeader header = this_product();
        header.scenario = stored.trace.header.scenario;
        header.seed = stored.trace.header.seed;
        for (const auto& pair : stored.trace.header.more)
            if (pair.first == "set") header.more.push_back(pair);
        change_header(header);
        const auto journal = Journal::begin(path_, header, run).value();
        for (const auto& [at, input] : std::span(inputs).first(inputs.size() - 1)) {
            run.run_until(std::max(run.now(), at - core::nanoseconds(1)));
            run.receive(input);
            EXPECT_TRUE(journal->append());
        }
        run.run_until(run.now() + core::milliseconds(200));
        EXPECT_TRUE(journal->append());
        lived_ = run.report();
    }

    StoredRun open() const { return open_run(path_).value(); }
    const Report& lived() const { return lived_; }

private:
    test::TemporaryFolder folder_;
    std::string path_ = folder_.path() + "/killed.trace";
    Report lived_;
};

TEST(Journal, of_this_release_is_continued_to_its_final_read) {
    const KilledServer server([](TraceHeader&) {});
    const StoredRun opened = server.open();
    EXPECT_TRUE(opened.has_ended());
    EXPECT_GT(server.lived().counts.acked, 10);
    EXPECT_EQ(judge(opened).counts.acked, server.lived().counts.acked);
}

TEST(Journal, shows_its_stored_events_if_a_rerun_would_have_others) {
    for (const bool is_other_release : {true, false}) {
        const KilledServer server([&](TraceHeader& header) {
            if (is_other_release) header.product = "brokerscope 0.4.9";
            // As if the engine had changed: no response could arrive in time.
            header.more.emplace_back("set", "cluster.network.latency=50ms");
        });
        StoredRun opened = server.open();
        EXPECT_FALSE(opened.trace.damage);
        EXPECT_FALSE(opened.has_ended());
        EXPECT_THAT(unfinished_notice(opened.trace.header), testing::HasSubstr("incomplete"));
        const Report report = judge(opened);
        EXPECT_EQ(report.counts.sent, server.lived().counts.sent);
        EXPECT_EQ(report.counts.acked, server.lived().counts.acked);
        EXPECT_NE(opened.scenario.topic("invoices"), nullptr);
        EXPECT_TRUE(replay(opened).value().difference);
        EXPECT_NE(Recording::make(opened.scenario), nullptr) << "a rerun ends";
    }
}

}  // namespace
}  // namespace brokerscope::sim
