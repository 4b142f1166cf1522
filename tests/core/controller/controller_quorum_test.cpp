// Three controllers and a broker's observer on the simulated network and disks.

#include "core/metadata/whole_image.h"
#include "core/protocol/admin/alter_client_quotas.h"
#include "core/protocol/controller/describe_quorum.h"
#include "core/raft/snapshot_format.h"
#include "tests/core/controller/quorum_world.h"

namespace brokerscope::tests {
namespace {

using core::ErrorCode;
using core::seconds;
namespace trace = core::trace;

std::string voter_name(int number) { return "controller-" + std::to_string(number); }

std::vector<core::Voter> three_voters() {
    std::vector<core::Voter> voters;
    for (const int number : {1, 2, 3})
        voters.push_back({core::BrokerId{3000 + number}, {voter_name(number), 9093}});
    return voters;
}

/// Follows the metadata log as broker 7, and sends requests to the controllers.
class QuorumClient final : public core::Handler {
public:
    explicit QuorumClient(core::Env& env)
        : requests(env, {.client_id = "requests", .purpose = "requests"}),
          fetches(env, {.client_id = "fetches"}),
          observer(env, fetches,
                   {.broker = core::BrokerId{7}, .cluster_id = "c", .voters = three_voters()},
                   [](const core::MetadataImage&, const core::MetadataDelta&) {}) {}

    void on_start() override { observer.start(); }
    void on_connected(core::ConnectionId id) override { client_of(id).on_connected(id); }
    void on_frame(core::ConnectionId id, core::Frame frame) override {
        client_of(id).on_frame(id, frame);
    }
    void on_closed(core::ConnectionId id, core::CloseReason reason) override {
        client_of(id).on_closed(id, reason);
    }
    void on_shutdown() override {}

    core::NetworkClient requests;
    core::NetworkClient fetches;
    core::MetadataObserver observer;

private:
    core::NetworkClient& client_of(core::ConnectionId id) {
        return requests.handles(id) ? requests : fetches;
    }
};

class ControllerQuorum : public ::testing::Test {
protected:
    void boot(const core::BrokerConfig& config = {}) {
        for (const core::Voter& voter : three_voters()) {
            const core::ControllerOptions options{
                .node_id = voter.id, .cluster_id = "c", .config = config, .voters = three_voters()};
            run.add(voter.endpoint.host, [options](core::Env& env) {
                return std::make_unique<core::Controller>(env, options);
            });
            run.start(voter.endpoint.host);
        }
        run.add("client", make<QuorumClient>);
        run.start("client");
        run.world.run_for(seconds(5));
    }
    std::string active() const {
        return run.log.text(run.log.all<trace::ControllerActivated>().back().node);
    }
    std::vector<std::string> standbys() const {
        std::vector names{voter_name(1), voter_name(2), voter_name(3)};
        std::erase(names, active());
        return names;
    }
    const core::MetadataImage& image(const std::string& node) const {
        return node == "client" ? run.look<QuorumClient>(node).observer.image()
                                : run.look<core::Controller>(node).image();
    }

    /// `response` is set when it arrives.
    template <class Request>
    void send(const std::string& to, const Request& request,
              std::optional<core::ResponseOf<Request>>& response) {
        run.world.call(run.world.node("client"), [&](core::Handler& handler) {
            dynamic_cast<QuorumClient&>(handler).requests.send<Request>(
                {to, 9093}, request, [&response](const auto& answer) {
                    if (answer) response = *answer;
                });
        });
        run.world.run_for(core::milliseconds(200));
    }
    void set_quota(const std::string& to, const std::string& client) {
        core::AlterClientQuotasRequest request;
        request.entries.push_back({{{"client-id", client}}, {{"producer_byte_rate", 1000, false}}});
        altered.reset();
        send(to, request, altered);
    }
    std::optional<ErrorCode> outcome() const {
        return altered ? std::optional{altered->entries.at(0).error_code} : std::nullopt;
    }

    RecordedWorld run;
    std::optional<core::AlterClientQuotasResponse> altered;
};

TEST_F(ControllerQuorum, only_the_active_controller_decides_and_everyone_applies_the_decision) {
    boot();
    set_quota(standbys().front(), "shop");
    EXPECT_EQ(outcome(), ErrorCode::not_controller);
    set_quota(active(), "shop");
    EXPECT_EQ(outcome(), ErrorCode::none);
    for (const std::string& node : {active(), standbys()[0], standbys()[1], std::string{"client"}})
        EXPECT_EQ(image(node).client_quotas().size(), 1U) << node;
}

TEST_F(ControllerQuorum, the_response_waits_for_a_majority) {
    boot();
    for (const std::string& node : standbys()) run.pause(node);
    set_quota(active(), "shop");
    EXPECT_EQ(outcome(), std::nullopt);
    EXPECT_TRUE(image(active()).client_quotas().empty());
    EXPECT_TRUE(image("client").client_quotas().empty());
    run.resume(standbys().front());
    run.world.run_for(core::milliseconds(200));
    EXPECT_EQ(outcome(), ErrorCode::none);
}

TEST_F(ControllerQuorum, a_deposed_leader_fails_its_requests_and_its_decision_is_rolled_back) {
    boot();
    const std::string deposed = active();
    const std::vector<std::string> others = standbys();
    for (const std::string& node : others) run.crash(node);
    set_quota(deposed, "rolled-back");
    run.world.run_for(seconds(4));
    EXPECT_EQ(outcome(), ErrorCode::not_controller);
    run.pause(deposed);
    for (const std::string& node : others) run.start(node);
    run.world.run_for(seconds(10));
    set_quota(active(), "kept");
    run.resume(deposed);
    run.world.run_for(seconds(10));
    ASSERT_EQ(image(active()).client_quotas().size(), 1U);
    EXPECT_EQ(image(active()).client_quotas().begin()->first.at("client-id"), "kept");
    EXPECT_EQ(image(deposed), image(active()));
    EXPECT_EQ(image("client"), image(active()));
    EXPECT_EQ(run.log.count_at<trace::LogTruncated>(deposed), 1);
}

TEST_F(ControllerQuorum, a_leader_that_shuts_down_is_replaced_without_a_timeout) {
    boot();
    const std::string before = active();
    run.shutdown(before);
    run.world.run_for(core::milliseconds(700));
    EXPECT_NE(active(), before);
    EXPECT_FALSE(run.world.has_process(run.world.node(before)));
}

TEST_F(ControllerQuorum, replicas_behind_the_start_of_the_log_catch_up_from_a_snapshot) {
    core::BrokerConfig config;
    config.metadata_log_max_record_bytes_between_snapshots = 2000;
    config.metadata_max_retention_bytes = 0;
    boot(config);
    const std::vector<std::string> lagging{standbys().front(), "client"};
    for (const std::string& node : lagging) run.crash(node);
    run.start("client");
    set_quota(active(), "shop");
    run.crash("client");
    run.world.run_for(seconds(70));
    for (const bool fetched : {true, false}) {
        for (const std::string& node : lagging) {
            run.start(node);
            run.world.run_for(seconds(3));
            EXPECT_EQ(run.log.payloads<trace::SnapshotLoaded>().back().fetched, fetched) << node;
            EXPECT_EQ(run.log.count_at<trace::SnapshotLoaded>(node), fetched ? 1 : 2) << node;
            EXPECT_EQ(image(node), image(active()));
            run.crash(node);
        }
    }
}

TEST_F(ControllerQuorum, the_leader_describes_its_voters_and_observers) {
    boot();
    core::DescribeQuorumRequest request;
    request.topics.push_back({"__cluster_metadata", {{0}}});
    std::optional<core::DescribeQuorumResponse> response;
    send(standbys().front(), request, response);
    EXPECT_EQ(response.value().topics.at(0).partitions.at(0).error_code,
              ErrorCode::not_leader_or_follower);
    send(active(), request, response);
    const auto& quorum = response.value().topics.at(0).partitions.at(0);
    EXPECT_EQ(voter_name(quorum.leader_id - 3000), active());
    ASSERT_EQ(quorum.current_voters.size(), 3U);
    for (const auto& voter : quorum.current_voters)
        EXPECT_NEAR(static_cast<double>(voter.log_end_offset),
                    static_cast<double>(quorum.high_watermark), 1);
    ASSERT_EQ(quorum.observers.size(), 1U);
    EXPECT_EQ(quorum.observers.front().replica_id, 7);
}

class MetadataSnapshot : public QuorumWorld {};

TEST_F(MetadataSnapshot, rebuilds_the_image_and_is_rejected_if_damaged) {
    boot();
    create("orders", {2, 1, 3});
    run_->crash("broker-2");
    run_for(seconds(15));
    core::Bytes bytes = core::encode_snapshot(image(), core::LeaderEpoch{3}, core::WallTime{1});
    EXPECT_EQ(core::decode_snapshot(bytes), image());
    EXPECT_TRUE(core::delta_between(image(), image()).empty());
    EXPECT_EQ(core::delta_between({}, image()).partitions.size(), 1U);
    EXPECT_EQ(core::delta_between(image(), {}).removed_topics.size(), 1U);
    EXPECT_EQ(core::decode_snapshot(core::BytesView{bytes}.first(bytes.size() - 1)), std::nullopt);
    bytes[bytes.size() / 2] ^= std::byte{1};
    EXPECT_EQ(core::decode_snapshot(bytes), std::nullopt);
}

}  // namespace
}  // namespace brokerscope::tests
