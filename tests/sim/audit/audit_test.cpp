// Small audits, from files to answers.

#include "tests/sim/audit/audited_files.h"

namespace brokerscope::sim::audit {
namespace {

using scenario::FaultModel;

Audit audited(const std::string& properties, FaultModel model, AuditOptions options = {}) {
    options.models = {model};
    options.runs = 12;
    const auto files = files_of({{"client.properties", properties}});
    Searches searches(options);
    return audit(take_in(files, options).value(), options, searches);
}

const Finding& answer_to(const Audit& result, Question question) {
    return result.findings.at(static_cast<std::size_t>(question));
}

TEST(Audit, a_power_loss_defeats_the_safe_settings_until_every_write_is_flushed) {
    const Audit result = audited("acks=all", FaultModel::power, {.required = {"at-least-once"}});
    const Finding& loss = answer_to(result, Question::loss);
    EXPECT_EQ(loss.possible, true);
    ASSERT_EQ(loss.fix.size(), 1U);
    EXPECT_EQ(loss.fix[0].spelled.text, "log.flush.interval.messages=1");
    EXPECT_THAT(loss.advice, Contains(HasSubstr("An fsync for every write")));
    EXPECT_EQ(result.required.at(0).holds, false);
}

TEST(Audit, a_fix_that_rejects_every_write_is_not_offered) {
    // Before Kafka 3.7, min.insync.replicas=2 with one replica does that.
    const Audit result = audited("node.id=1\nprocess.roles=broker\ndefault.replication.factor=1",
                                 FaultModel::one_broker, {.release = core::release_from("3.6")});
    std::vector<std::string> changes;
    for (const FileChange& change : answer_to(result, Question::loss).fix)
        changes.push_back(change.spelled.text);
    EXPECT_THAT(changes, Contains("default.replication.factor=3"));
}

TEST(Audit, no_setting_is_offered_against_redelivery) {
    const Audit result = audited("acks=all", FaultModel::clients, {.required = {"at-least-once"}});
    const Finding& duplicates = answer_to(result, Question::duplicates);
    EXPECT_EQ(duplicates.possible, true);
    EXPECT_TRUE(duplicates.fix.empty());
    EXPECT_THAT(duplicates.advice, Contains("No setting prevents it."));
    EXPECT_EQ(answer_to(result, Question::skipped).runs, 12U);
    EXPECT_EQ(result.required.at(0).holds, true);
}

TEST(Audit, a_gate_searches_longer_where_the_settings_give_no_guarantee) {
    const Audit result = audited("acks=1", FaultModel::clients, {.required = {"at-least-once"}});
    const Finding& loss = answer_to(result, Question::loss);
    EXPECT_EQ(loss.possible, false);
    EXPECT_THAT(loss.reason, HasSubstr("acks=1"));
    EXPECT_EQ(loss.runs, 48U);
}

TEST(Audit, combined_models_find_what_only_a_later_release_prevents) {
    const auto files =
        files_of({{"server.properties", "default.replication.factor=3\nmin.insync.replicas=2"}});
    const auto audit_of = [&](std::string_view version) {
        const AuditOptions options{.required = {"at-least-once"},
                                   .release = core::release_from(version),
                                   .explains_all = false};
        Searches searches(options);
        return audit(take_in(files, options).value(), options, searches);
    };
    const Audit old = audit_of("3.9");
    EXPECT_EQ(old.required.at(0).holds, false);
    EXPECT_EQ(old.findings.at(0).possible, false);
    EXPECT_EQ(old.findings.at(0).reason, "Kafka 3.9 lacks KIP-966 (fixed in 4.1.0)");
    const Finding& combined = old.findings.at(old.models.size());
    EXPECT_EQ(combined.name(), "loss-combined");
    EXPECT_THAT(combined.advice, Contains(HasSubstr("Upgrade to Kafka 4.1")));

    const Audit current = audit_of("4.1");
    EXPECT_EQ(current.required.at(0).holds, true);
    EXPECT_THAT(to_text(current, false), HasSubstr("combined: each run is a storm"));
}

TEST(Audit, what_could_not_be_judged_is_never_a_no) {
    const AuditOptions gate{.required = {"at-least-once"}};
    const AuditOptions stopped{.required = {"at-least-once"},
                               .go_on = [](double, std::uint64_t runs) { return runs < 3; }};
    for (const Audit& result : {audited("acks=all", FaultModel::one_rack, gate),
                                audited("acks=all", FaultModel::clients, stopped),
                                audited("partitioner.class=My", FaultModel::clients, gate),
                                audited("auto.offset.reset=none", FaultModel::clients, gate)}) {
        const Finding& skipped = answer_to(result, Question::skipped);
        EXPECT_EQ(skipped.possible, std::nullopt) << to_text(result, false);
        EXPECT_NE(skipped.reason, "");
        EXPECT_EQ(result.required.at(0).holds, std::nullopt);
    }
}

}  // namespace
}  // namespace brokerscope::sim::audit
