#pragma once
// One broker with an authorizer, and one connection to it that can change its principal.

#include "core/broker/broker.h"
#include "core/controller/controller.h"
#include "core/protocol/messages.h"
#include "core/protocol/security/peer_identity.h"
#include "core/record/builder.h"
#include "sim/world/node/world.h"

#include <gtest/gtest.h>

namespace brokerscope::core {

inline AclBinding for_alice(AclOperation operation, ResourceType type, std::string name) {
    return {type, std::move(name), PatternType::literal, "User:alice",
            "*",  operation,       AclPermission::allow};
}

class SecuredCluster {
public:
    static constexpr std::int32_t inside_port = 9092;
    static constexpr std::int32_t outside_port = 9094;

    /// Starts with one record in `topic`, and logged in as the super user.
    explicit SecuredCluster(const std::string& topic = "orders") {
        world_.add_node({.name = "controller", .make = [](Env& env) {
                             return std::make_unique<Controller>(
                                 env, ControllerOptions{.cluster_id = "acls"});
                         }});
        world_.add_node({.name = "broker", .make = [this](Env& env) { return make_broker(env); }});
        world_.add_node({.name = "peer",
                         .make = [this](Env& env) { return std::make_unique<Peer>(env, *this); }});
        for (const char* name : {"controller", "broker", "peer"}) world_.start(world_.node(name));
        world_.run_until(Instant{});
        connect(outside_port);
        log_in("User:admin");
        ask(CreateTopicsRequest{.topics = {{topic, 1, 1}}});
        ask(produce(topic));
        ask(FindCoordinatorRequest{.coordinator_keys = {"any"}});
        ask(FindCoordinatorRequest{.key_type = 1, .coordinator_keys = {"any"}});
        ask(InitProducerIdRequest{});
    }

    void connect(std::int32_t port) {
        is_closed_ = false;
        with_network([&](Network& network) { connection_ = network.connect({"broker", port}); });
    }
    void log_in(const std::string& principal, bool is_trusted = false) {
        const auto response = decode_response<SaslAuthenticateResponse>(
            exchange(encode_peer_identity({.principal = principal, .is_trusted = is_trusted})), 0);
        EXPECT_EQ(response.value().body.error_code, ErrorCode::none);
    }
    /// Replaces all ACLs, and logs in as alice.
    void grant(std::vector<AclBinding> acls) {
        log_in("User:admin");
        ask(DeleteAclsRequest{{AclFilter{}}});
        ask(CreateAclsRequest{std::move(acls)});
        log_in("User:alice");
    }

    /// Empty without a response.
    template <class Request>
    SharedBytes send(const Request& request,
                     std::int16_t version = api_of(Request::api).version_max) {
        return exchange(encode_request({Request::api, version, 1, "client"}, request));
    }
    template <class Request>
    ResponseOf<Request> ask(const Request& request) {
        return decode_response<ResponseOf<Request>>(send(request), api_of(Request::api).version_max)
            .value()
            .body;
    }

    ProduceRequest produce(const std::string& topic) const {
        BatchBuilder batch{BatchOptions{}};
        batch.append({.timestamp = WallTime{-1}, .value = as_bytes("record")});
        return {.acks = 1,
                .topic_data = {{topic, id_of(topic), {{0, SharedBytes(batch.finish())}}}}};
    }
    FetchRequest fetch(const std::string& topic) const {
        return {.topics = {{topic, id_of(topic), {{.partition_max_bytes = 1'000}}}}};
    }
    std::int64_t end_of(const std::string& topic) {
        return ask(ListOffsetsRequest{.replica_id = -1, .topics = {{topic, {{.timestamp = -1}}}}})
            .topics.at(0)
            .partitions.at(0)
            .offset;
    }
    Uuid id_of(const std::string& topic) const { return image().topic_ids().at(topic); }
    const MetadataImage& image() const { return broker_->image(); }
    bool is_closed() const { return is_closed_; }
    sim::World& world() { return world_; }

private:
    class Peer final : public Handler {
    public:
        Peer(Env& env, SecuredCluster& cluster) : cluster_(cluster) {
            cluster.network_ = &env.network();
        }
        void on_start() override {}
        void on_connected(ConnectionId) override {}
        void on_frame(ConnectionId, Frame frame) override { cluster_.response_ = frame.bytes; }
        void on_closed(ConnectionId, CloseReason) override { cluster_.is_closed_ = true; }
        void on_shutdown() override {}

    private:
        SecuredCluster& cluster_;
    };

    std::unique_ptr<Broker> make_broker(Env& env) {
        BrokerOptions options{.id = BrokerId{1},
                              .cluster_id = "acls",
                              .host = "broker",
                              .outside = OutsideListener{outside_port, {"localhost", 1}},
                              .controller_endpoint = {"controller", 9093},
                              .fixes = Fixes{}.in(release_lines.back())};
        options.has_share_groups = true;
        BrokerConfig& config = options.config;
        EXPECT_TRUE(config.apply("authorizer.class.name", standard_authorizer));
        EXPECT_TRUE(config.apply("super.users", "User:CN=a,O=b; User:admin"));
        for (const char* name :
             {"offsets.topic.num.partitions", "offsets.topic.replication.factor",
              "transaction.state.log.num.partitions", "transaction.state.log.replication.factor",
              "transaction.state.log.min.isr", "group.initial.rebalance.delay.ms",
              "group.consumer.assignment.interval.ms",
              "share.coordinator.state.topic.num.partitions",
              "share.coordinator.state.topic.replication.factor",
              "share.coordinator.state.topic.min.isr"})
            EXPECT_TRUE(config.apply(name, "1"));
        auto broker = std::make_unique<Broker>(env, std::move(options));
        broker_ = broker.get();
        return broker;
    }
    void with_network(const std::function<void(Network&)>& use) {
        world_.call(world_.node("peer"), [&](Handler&) { use(*network_); });
        world_.run_for(milliseconds(200));
    }
    SharedBytes exchange(Bytes request) {
        const RequestHeader header = peek_request_header(request).value();
        const Frame frame{
            {FrameKind::request, header.api_key, header.api_version, header.correlation_id},
            SharedBytes(std::move(request))};
        with_network([&](Network& network) { network.send(connection_, frame); });
        return std::exchange(response_, {});
    }

    Network* network_ = nullptr;
    const Broker* broker_ = nullptr;
    ConnectionId connection_;
    SharedBytes response_;
    bool is_closed_ = false;
    sim::World world_{sim::WorldOptions{}};
};

}  // namespace brokerscope::core
