// The account's effects, compared with the side effects in the trace of random pipelines.

#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "tests/support/pipeline_scenario.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace brokerscope::sim {
namespace {

/// Follows each record through its batch to its side effects. It shares no code with the account.
class EffectTally final : public trace::EventSink {
public:
    using Record = std::pair<trace::Name, std::int64_t>;

    void on_event(const trace::Event& event) override {
        const trace::Name node = event.node;
        if (const auto* made = std::get_if<trace::RecordDerived>(&event.payload))
            origins_[{node, made->record.value}] =
                polled_.at({node, made->partition, made->offset});
        if (const auto* sent = std::get_if<trace::RecordSent>(&event.payload))
            for (int i = 0; i < sent->count; ++i) {
                const Record own{node, sent->record.value + i};
                batches_[{node, sent->batch}][sent->index + i] =
                    origins_.try_emplace(own, own).first->second;
            }
        if (const auto* batch = std::get_if<trace::BatchSent>(&event.payload))
            contents_[{batch->partition, batch->content}] = batches_.at({node, batch->batch});
        if (const auto* poll = std::get_if<trace::RecordPolled>(&event.payload))
            for (int i = 0; i < poll->count; ++i)
                polled_[{node, poll->partition, poll->offset + i}] =
                    contents_.at({poll->partition, poll->content}).at(poll->index + i);
        if (const auto* done = std::get_if<trace::RecordEffect>(&event.payload))
            effects[done->effect].push_back(polled_.at({node, done->partition, done->offset}));
    }

    std::map<trace::Name, std::vector<Record>> effects;

private:
    std::map<Record, Record> origins_;
    std::map<std::pair<trace::Name, trace::BatchNumber>, std::map<int, Record>> batches_;
    std::map<std::pair<trace::Partition, trace::ContentHash>, std::map<int, Record>> contents_;
    std::map<std::tuple<trace::Name, trace::Partition, core::Offset>, Record> polled_;
};

struct TalliedRun {
    explicit TalliedRun(const std::string& text) {
        auto loaded = scenario::load(text, "pipeline");
        if (!loaded) {
            ADD_FAILURE() << loaded.error().lines().front();
            return;
        }
        EffectTally tally;
        sim::Run run(*std::move(loaded), {.record = false, .listener = &tally});
        run.finish();
        report = run.report();
        const trace::NameTable& names = run.world().names();
        for (const auto& [effect, records] : tally.effects)
            for (const auto& [client, number] : records)
                done[std::string(names.text(effect))].push_back(
                    fmt::format("{}/{}", names.text(client), number));
    }

    std::map<std::string, int> times(const std::string& effect) {
        std::map<std::string, int> all;
        for (const std::string& record : done[effect]) ++all[record];
        return all;
    }

    Report report;
    std::map<std::string, std::vector<std::string>> done;  ///< by effect, in order
};

TEST(EffectProperties, once_and_repeated_agree_with_the_effects_in_the_trace) {
    int shared = 0;
    for (const std::uint64_t seed : test::property_seeds(60)) {
        const std::string text = test::PipelineScenario(seed, true).text();
        SCOPED_TRACE(text);
        TalliedRun run(text);
        for (const std::string effect : {"charge", "mail"}) {
            std::array<std::int64_t, 2> counted{}, listed{};
            for (const auto& [record, times] : run.times(effect)) ++counted.at(times > 1 ? 1 : 0);
            for (const EffectEntry& entry : run.report.effects) {
                if (entry.sum.effect != effect) continue;
                listed[0] +=
                    entry.sum.count(RecordClass::once) + entry.sum.count(RecordClass::withdrawn);
                listed[1] += entry.sum.count(RecordClass::repeated);
                shared += entry.is_shared() ? 1 : 0;
            }
            EXPECT_EQ(listed, counted) << effect;
        }
    }
    EXPECT_GT(shared, 20);
}

TEST(EffectProperties, a_second_group_id_changes_no_guarantee_unless_it_changes_the_effects) {
    int compared = 0;
    for (const std::uint64_t seed : test::property_seeds(60)) {
        const std::string text = test::PipelineScenario(seed, true).text();
        const std::string joined_text = test::PipelineScenario(seed, false).text();
        if (text == joined_text) continue;
        TalliedRun split(text), joined(joined_text);
        if (split.times("charge") != joined.times("charge") ||
            split.times("mail") != joined.times("mail"))
            continue;
        ++compared;
        ASSERT_EQ(split.report.guarantees.size(), joined.report.guarantees.size());
        for (std::size_t i = 0; i < split.report.guarantees.size(); ++i) {
            const GuaranteeRow& row = split.report.guarantees[i];
            if (row.name == "key-order" && split.done != joined.done) continue;
            EXPECT_EQ(to_string(row.status), to_string(joined.report.guarantees[i].status))
                << row.name << "\n"
                << text;
        }
    }
    EXPECT_GT(compared, 10);
}

}  // namespace
}  // namespace brokerscope::sim
