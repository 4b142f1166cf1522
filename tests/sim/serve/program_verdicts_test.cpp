// What ordinary programs and their tests do breaks no promise; and a recording of it opens, is
// judged alike and runs again alike.

#include "core/protocol/messages.h"
#include "sim/judge/guarantee/because.h"
#include "sim/run/guests/acts_from_outside.h"
#include "sim/session/served_run.h"
#include "sim/session/stored_run.h"
#include "sim/session/version.h"
#include "tests/sim/serve/played.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <unistd.h>

#include <filesystem>

namespace brokerscope::sim {
namespace {

using testing::HasSubstr;

class Programs : public testing::Test, protected Played {
protected:
    explicit Programs(std::vector<std::string> sets = {})
        : Played(cluster(sets)), sets_(std::move(sets)) {
        open(1);
    }

    /// As the control socket takes it. Why not; empty: it is done.
    std::string act(const std::string& rest) {
        const std::string entry = "{at: 0s, " + rest + "}";
        const auto fault = read_act(run->judged_scenario(), entry);
        if (!fault) return fault.error();
        run->receive({.kind = GuestInput::Kind::act,
                      .text = entry,
                      .fault = std::make_shared<const scenario::Fault>(*fault)});
        wait(core::seconds(3));
        return "";
    }
    /// Asks every broker: one of them is the right one.
    template <class Request>
    void tell_all(std::int16_t version, const Request& request) {
        for (std::size_t broker = 0; broker < 3; ++broker) {
            open(++last_link_, "my-app", broker);
            send(last_link_, test::frame(version, 1, request));
        }
    }
    void commit(std::int64_t offset) {
        ask(1, 0, core::FindCoordinatorRequest{.key = "billing"});
        wait(core::seconds(1));
        tell_all(2,
                 core::OffsetCommitRequest{
                     .group_id = "billing",
                     .topics = {{.name = "orders", .partitions = {{.committed_offset = offset}}}}});
    }
    static core::FetchRequest fetch_of(std::string topic, std::int32_t partitions = 1) {
        core::FetchRequest request{
            .max_wait_ms = 500, .min_bytes = 1, .topics = {{.topic = std::move(topic)}}};
        for (std::int32_t i = 0; i < partitions; ++i)
            request.topics[0].partitions.push_back(
                {.partition = i, .partition_max_bytes = 1 << 20});
        return request;
    }

    void fetch_from(std::int64_t offset, std::int64_t link = 1) {
        core::FetchRequest request = fetch_of("orders");
        request.topics[0].partitions[0].fetch_offset = offset;
        ask(link, 4, request);
    }
    /// One batch without idempotence.
    static core::ProduceRequest batch_of(const std::vector<std::string>& values,
                                         std::int64_t time = 1) {
        core::BatchBuilder batch(core::BatchOptions{});
        for (const std::string& value : values)
            batch.append(
                {.timestamp = core::WallTime{time}, .key = {}, .value = core::as_bytes(value)});
        core::ProduceRequest request = test::order("");
        request.topic_data[0].partition_data[0].records = core::SharedBytes(batch.finish());
        return request;
    }
    /// As kafka-go does it. `lost` is `request` or `response`.
    void retry_with_new_timestamp(const std::string& lost) {
        EXPECT_EQ(act("do: {lose: {api: Produce, kind: " + lost + "}}, for: 4s"), "");
        send(1, test::frame(7, 1, batch_of({"order 3"}, 1)));
        wait(core::seconds(2));
        open(2);
        ask(2, 7, batch_of({"order 3"}, 2));
    }
    CheckRow row(std::string_view check) const {
        const Report report = run->report();
        return *std::ranges::find(report.checks, check, &CheckRow::name);
    }

    /// Ends the run, which must get this verdict.
    CheckRow judged(std::string_view check, RunVerdict verdict = RunVerdict::as_expected) {
        end();
        const Report report = run->report();
        EXPECT_EQ(report.verdict, verdict) << to_json(report, {});
        const StoredRun stored = store_and_open();
        const Report again = judge(stored);
        EXPECT_EQ(again.verdict, report.verdict);
        EXPECT_EQ(again.counts.sent, report.counts.sent);
        for (std::size_t i = 0; i < report.checks.size(); ++i) {
            EXPECT_EQ(again.checks[i].status, report.checks[i].status);
            EXPECT_EQ(again.checks[i].found, report.checks[i].found);
            EXPECT_EQ(again.checks[i].promise.because, report.checks[i].promise.because);
        }
        sim::Run replay(stored.scenario);
        replay.finish();
        EXPECT_EQ(replay.recorder().hash(), run->recorder().hash());
        return *std::ranges::find(report.checks, check, &CheckRow::name);
    }

private:
    StoredRun store_and_open() {
        TraceHeader header = this_product();
        header.scenario = cluster_text;
        for (const std::string& set : sets_) header.more.emplace_back("set", set);
        header.seed = run->scenario().seed;
        const std::string path = testing::TempDir() + "programs-" + std::to_string(getpid());
        EXPECT_TRUE(save_recording(path, header, *run));
        auto stored = open_run(path);
        std::filesystem::remove(path);
        EXPECT_TRUE(stored) << stored.error();
        return std::move(stored).value();
    }

    std::vector<std::string> sets_;
    std::int64_t last_link_ = 100;
};

TEST_F(Programs, may_set_their_group_back) {
    commit(0);
    ask(1, 7, test::order("one"));
    ask(1, 4, fetch_of("orders"));
    commit(1);
    commit(0);
    EXPECT_EQ(judged("commit-regress").found, 1);
}

TEST_F(Programs, may_be_refused_a_record) {
    ask(1, 7, test::order(std::string(2 << 20, 'x')));
    EXPECT_EQ(judged("lost-unheard").status, Status::not_judged);
    EXPECT_EQ(run->report().counts.failed, 1);
    EXPECT_EQ(run->report().counts.unknown, 0);
}

TEST_F(Programs, may_split_a_batch_that_is_too_large) {
    const std::string first(600'000, 'a'), second(600'000, 'b');
    ask(1, 7, batch_of({first, second}));
    ask(1, 7, batch_of({first}));
    ask(1, 7, batch_of({second}));
    EXPECT_EQ(judged("dup-log").status, Status::held);
    const Counts counts = run->report().clients.at(0).counts;
    EXPECT_EQ(counts.sent, 2);
    EXPECT_EQ(counts.acked, 2);
    EXPECT_EQ(counts.failed, 0);
}

TEST_F(Programs, may_fetch_topics_that_were_not_created_in_alphabetical_order) {
    core::FetchRequest both = fetch_of("orders");
    for (const char* topic : {"pears", "apples"}) {
        ask(1, 4,
            core::CreateTopicsRequest{
                .topics = {{.name = topic, .num_partitions = 1, .replication_factor = 3}}});
        both.topics.push_back(fetch_of(topic).topics[0]);
    }
    tell_all(4, both);
    EXPECT_EQ(judged("phantom").found, 0);
}

/// Two programs with transaction version 2, on a cluster where broker 1 leads everything.
class TransactionalPrograms : public Programs {
protected:
    TransactionalPrograms()
        : Programs({"cluster={brokers: 1, topics: {orders: {}}, config: "
                    "{offsets.topic.replication.factor: 1, transaction.state.log.min.isr: 1, "
                    "transaction.state.log.replication.factor: 1}}"}) {
        ask(1, 1, core::FindCoordinatorRequest{.key = "a", .key_type = 1});
        ask(1, 1, core::FindCoordinatorRequest{.key = "a"});
        wait(core::seconds(1));
    }

    struct Program {
        std::int64_t link = 0;
        std::string name;  ///< also its transactional.id and its group
        std::int64_t id = -1;
        std::int32_t sequence = 0;
    };
    Program start(std::int64_t link, const std::string& name) {
        open(link, name);
        Program program{link, name};
        for (int attempt = 0; attempt < 5 && program.id < 0; ++attempt)
            program.id = ask(link, 4,
                             core::InitProducerIdRequest{.transactional_id = name,
                                                         .transaction_timeout_ms = 60'000})
                             .producer_id;
        return program;
    }
    void write(Program& program) {
        core::BatchBuilder batch({.transactional = true});
        const std::string value = program.name + std::to_string(program.sequence);
        batch.append({.timestamp = core::WallTime{1}, .key = {}, .value = core::as_bytes(value)});
        batch.set_producer(core::ProducerId{program.id}, core::ProducerEpoch{0},
                           core::Sequence{program.sequence++});
        core::ProduceRequest request = test::order("");
        request.transactional_id = program.name;
        request.topic_data[0].partition_data[0].records = core::SharedBytes(batch.finish());
        EXPECT_EQ(ask(program.link, 12, request).responses[0].partition_responses[0].error_code,
                  core::ErrorCode::none);
    }
    void consume_to(const Program& program, std::int64_t offset) {
        fetch_from(0, program.link);
        const auto response =
            ask(program.link, 5,
                core::TxnOffsetCommitRequest{
                    .transactional_id = program.name,
                    .group_id = program.name,
                    .producer_id = program.id,
                    .topics = {{.name = "orders", .partitions = {{.committed_offset = offset}}}}});
        EXPECT_EQ(response.topics.at(0).partitions.at(0).error_code, core::ErrorCode::none);
    }
    void finish(const Program& program, bool commit) {
        EXPECT_EQ(ask(program.link, 5, core::EndTxnRequest{program.name, program.id, 0, commit})
                      .error_code,
                  core::ErrorCode::none);
        wait(core::seconds(1));
    }
};

TEST_F(TransactionalPrograms, do_not_lose_what_they_abort) {
    Program a = start(2, "a");
    write(a);
    fetch_from(0);
    finish(a, false);
    EXPECT_EQ(judged("aborted-read").found, 1);
    EXPECT_EQ(row("lost-acked").found, 0);
}

TEST_F(TransactionalPrograms, may_interleave_their_records) {
    Program a = start(2, "a");
    Program b = start(3, "b");
    for (Program* program : {&a, &b, &a}) write(*program);
    finish(a, true);
    finish(b, true);
    EXPECT_EQ(judged("write-cycle").found, 1);
    EXPECT_EQ(row("read-cycle").found, 0);
}

TEST_F(TransactionalPrograms, can_consume_each_others_output_without_read_committed) {
    Program a = start(2, "a");
    Program b = start(3, "b");
    write(a);
    write(b);
    consume_to(a, 2);
    consume_to(b, 1);
    finish(a, true);
    finish(b, true);
    EXPECT_EQ(judged("read-cycle").found, 1);
    EXPECT_EQ(row("write-cycle").found, 0);
}

class ProgramsWithoutDuplicates : public Programs {
protected:
    ProgramsWithoutDuplicates() : Programs({"expect.dup-log=0", "expect.dup-delivery=0"}) {}
};

TEST_F(ProgramsWithoutDuplicates, do_not_pass_if_a_retry_may_have_a_new_timestamp) {
    retry_with_new_timestamp("response");
    const CheckRow duplicates = judged("dup-log", RunVerdict::inconclusive);
    EXPECT_EQ(duplicates.reason.because, because::real_client_may_retry);
    EXPECT_EQ(duplicates.reason.subject, "my-app/1, my-app/2");
}

TEST_F(ProgramsWithoutDuplicates, pass_if_the_first_attempt_was_never_written) {
    retry_with_new_timestamp("request");
    EXPECT_EQ(judged("dup-log").status, Status::held);
}

TEST_F(ProgramsWithoutDuplicates, may_send_equal_records_on_purpose) {
    for (const std::int64_t time : {1, 2}) ask(1, 7, batch_of({"ping"}, time));
    EXPECT_EQ(judged("dup-log").status, Status::held);
}

/// As Spring's error handler does.
TEST_F(ProgramsWithoutDuplicates, are_not_judged_if_they_seek_back) {
    commit(0);
    ask(1, 7, batch_of({"one", "two"}));
    fetch_from(0);
    fetch_from(1);
    const CheckRow again = judged("dup-delivery", RunVerdict::inconclusive);
    EXPECT_EQ(again.found, 1);
    EXPECT_EQ(again.reason.because, because::real_client_seeks);
    EXPECT_EQ(row("nonmonotonic-poll").status, Status::not_judged);
    EXPECT_EQ(row("dup-effect").reason.because, because::real_client_processing);
    EXPECT_EQ(row("dup-effect").status, Status::not_judged);
}

TEST_F(ProgramsWithoutDuplicates, fail_if_the_next_process_resumes_at_an_old_commit) {
    commit(0);
    ask(1, 7, batch_of({"one", "two"}));
    fetch_from(0);
    commit(1);
    EXPECT_EQ(act("do: {crash: my-app}, for: 1s"), "");
    open(2);
    fetch_from(1, 2);
    EXPECT_EQ(judged("dup-delivery", RunVerdict::not_as_expected).status, Status::violated);
}

TEST_F(Programs, may_start_at_an_offset_of_their_choice) {
    ask(1, 7, batch_of({"one", "two"}));
    fetch_from(1);
    const CheckRow skipped = judged("lost-delivery");
    EXPECT_EQ(skipped.configured.because, because::real_client_seeks);
    for (const char* check : {"lost-delivery", "lost-silent"}) {
        EXPECT_EQ(row(check).status, Status::not_judged) << check;
        EXPECT_EQ(row(check).reason.because, because::real_client_seeks) << check;
    }
}

TEST_F(Programs, lose_records_if_they_commit_too_far) {
    commit(0);
    ask(1, 7, batch_of({"one"}));
    fetch_from(0);
    ask(1, 7, batch_of({"two", "three"}));
    commit(2);
    EXPECT_EQ(act("do: {crash: my-app}, for: 1s"), "");
    open(2);
    fetch_from(2, 2);
    const CheckRow lost = judged("lost-delivery");
    EXPECT_EQ(lost.found, 1);
    EXPECT_EQ(lost.status, Status::violated);
    EXPECT_EQ(lost.reason.because, because::real_client_commits);
}

TEST_F(Programs, may_read_the_offsets_topic) {
    commit(0);
    tell_all(4, fetch_of("__consumer_offsets", 50));
    EXPECT_EQ(judged("phantom").found, 0);
}

TEST_F(Programs, may_read_side_by_side_under_one_name) {
    for (const std::int64_t link : {2, 3}) {
        open(link);
        send(link, test::frame(4, 1, fetch_of("orders")));
    }
    ask(1, 7, test::order("for both"));
    EXPECT_EQ(judged("nonmonotonic-poll").found, 0);
}

TEST_F(Programs, may_write_side_by_side_under_one_name) {
    const core::ProduceRequest first = test::order("first", 0, core::ProducerId{1});
    open(2, "my-app", 1);
    ask(2, 7, first);  // not the leader
    ask(1, 7, test::order("second", 0, core::ProducerId{2}));
    ask(1, 7, first);
    EXPECT_EQ(judged("order-log").found, 1);
}

/// As librdkafka does when another record has timed out.
TEST_F(Programs, may_number_anew_what_had_no_answer) {
    EXPECT_EQ(act("do: {pause: broker-3}, for: 8s"), "");
    for (const auto epoch : {core::ProducerEpoch{0}, core::ProducerEpoch{1}}) {
        send(1, test::frame(7, 1, test::order("twice", 0, core::ProducerId{0}, epoch)));
        wait(core::seconds(2));
    }
    EXPECT_EQ(judged("dup-log").found, 1);
    EXPECT_EQ(run->report().counts.unknown, 1);
}

TEST_F(Programs, may_come_back_late_with_what_had_no_answer) {
    EXPECT_EQ(act("do: {lose: {api: Produce, kind: response, to: clients}}, for: 4s"), "");
    send(1, test::frame(7, 1, test::order("once", 0)));
    ASSERT_EQ(gone, std::vector{GuestLink{1}}) << "a program is one of the clients";
    wait(core::seconds(10));
    open(2);
    ask(2, 7, test::order("once", 0));
    EXPECT_EQ(judged("lost-acked").found, 0);
    EXPECT_EQ(run->history().clients().front().records.size(), 1u);
}

TEST_F(Programs, are_advised_against_one_name_for_two_groups) {
    for (const char* group : {"billing", "audit", "audit"})
        ask(1, 0, core::JoinGroupRequest{.group_id = group});
    EXPECT_THAT(run->guests()->advice(),
                testing::ElementsAre(HasSubstr("groups billing and audit")));
}

TEST_F(Programs, are_promised_what_their_cluster_promises) {
    ask(1, 7, test::order("safe"));
    EXPECT_TRUE(judged("lost-acked").promise.given);
}

TEST_F(Programs, are_promised_no_more_than_the_settings_of_their_own_topic_allow) {
    core::CreateTopicsRequest made;
    made.topics.push_back(
        {.name = "risky",
         .num_partitions = -1,
         .replication_factor = -1,
         .assignments = {{0, {1, 2}}},
         .configs = {{"min.insync.replicas", "1"}, {"unclean.leader.election.enable", "true"}}});
    ask(1, 4, made);
    EXPECT_EQ(act("do: {shutdown: broker-2}, for: 8s"), "");
    core::ProduceRequest alone = test::order("on one disk");
    alone.topic_data[0].name = "risky";
    ask(1, 7, alone);
    EXPECT_EQ(act("do: {shutdown: broker-1}, for: 30s"), "");
    wait(core::seconds(40));
    const CheckRow lost = judged("lost-acked", RunVerdict::not_as_expected);
    EXPECT_EQ(lost.found, 1);
    EXPECT_EQ(lost.configured.because, "min.insync.replicas is 1");
    EXPECT_EQ(lost.promise.because, "unclean.leader.election.enable=true");
}

TEST_F(Programs, may_let_topics_grow_and_go) {
    ask(1, 0, core::CreatePartitionsRequest{.topics = {{.name = "orders", .count = 3}}});
    EXPECT_EQ(act("do: {crash: leader(orders/2)}, for: 1s"), "");
    EXPECT_EQ(act("do: {create-topic: {topic: letters}}"), "");
    EXPECT_EQ(act("do: {add-partitions: {topic: letters, to: 2}}"), "");
    tell_all(1, core::DeleteTopicsRequest{.topic_names = {"orders"}});
    EXPECT_EQ(judged("order-log").found, 0);
}

TEST_F(Programs, may_call_themselves_anything) {
    std::int64_t link = 1;
    for (const char* name : {"OrderService", "order_service.1", "auditor", "clients", "\xff\n"}) {
        open(++link, name);
        ask(link, 7, test::order(name));
    }
    EXPECT_THAT(act("do: {pause: OrderService}"), HasSubstr("client(OrderService)"));
    EXPECT_EQ(act("do: {crash: client(OrderService)}, for: 1s"), "");
    EXPECT_EQ(gone, std::vector{GuestLink{2}});
    EXPECT_EQ(judged("lost-acked").found, 0);
}

TEST_F(Programs, may_end_a_fault_by_its_id_or_never) {
    EXPECT_EQ(act("do: {crash: broker-2}, id: mine"), "");
    EXPECT_THAT(act("do: {heal: nine}"), HasSubstr("mine"));
    EXPECT_EQ(act("do: {heal: mine}"), "");
    EXPECT_TRUE(run->world().has_process(run->world().node("broker-2")));
    EXPECT_EQ(act("do: {isolate: broker-3}, for: ever"), "");
    send(1, test::frame(7, 1, test::order("never on broker 3")));
    EXPECT_EQ(judged("unseen").found, 0);
    EXPECT_EQ(run->report().invariants.back().reason.because, "a fault never ends");
}

}  // namespace
}  // namespace brokerscope::sim
