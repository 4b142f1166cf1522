#pragma once
// Consumers in a group on a real cluster: three brokers, a controller, the topic `orders`, and a
// ledger of what was produced and processed, which outlives every process.

#include "core/broker/broker.h"
#include "core/consumer/consumer.h"
#include "core/controller/controller.h"
#include "core/protocol/admin/create_topics.h"
#include "core/protocol/partitions/produce.h"
#include "core/record/builder.h"
#include "sim/world/node/world.h"
#include "tests/core/broker/story_client.h"

#include <fmt/format.h>

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace brokerscope::tests {

/// What an application does with its group.
struct MemberHabits {
    core::ConsumerOptions options;
    core::Duration takes;       ///< to process what one poll returned
    bool commits_after = true;  ///< synchronously, when that is done and before a revocation;
                                ///< else enable.auto.commit
};

struct Ledger {
    std::set<std::string> produced;        ///< acknowledged
    std::map<std::string, int> processed;  ///< how often
    std::vector<std::string> told;         ///< callbacks, in order

    std::vector<std::string> lost() const {
        std::vector<std::string> lost;
        for (const std::string& value : produced)
            if (!processed.contains(value)) lost.push_back(value);
        return lost;
    }
    std::int64_t repeated() const {
        std::int64_t repeated = 0;
        for (const auto& [value, count] : processed) repeated += count - 1;
        return repeated;
    }
};

/// Polls, processes, commits, and so on.
class Member final : public core::Handler {
public:
    Member(core::Env& env, const MemberHabits& habits, Ledger& ledger)
        : env_(env),
          habits_(habits),
          ledger_(ledger),
          timer_(env.clock(), [this] { on_processed(); }),
          consumer_(env, habits.options,
                    {.on_available = [this] { poll(); },
                     .on_error = [this](const core::TopicPartition&,
                                        core::ErrorCode error) { tell("failed", error); },
                     .ownership = {.on_assigned = [this](const auto& of) { tell("assigned", of); },
                                   .on_revoked =
                                       [this](const auto& of, const core::Done& done) {
                                           tell("revoked", of);
                                           on_revoked(done);
                                       },
                                   .on_lost =
                                       [this](const auto& of, const core::Done& done) {
                                           tell("lost", of);
                                           done();
                                       }},
                     .on_group_error = [this](core::ErrorCode error) { tell("stopped", error); }}) {
    }
    void on_start() override {
        consumer_.subscribe({"orders"});
        poll();
    }
    void on_connected(core::ConnectionId id) override { consumer_.on_connected(id); }
    void on_frame(core::ConnectionId id, core::Frame frame) override {
        consumer_.on_frame(id, frame);
    }
    void on_closed(core::ConnectionId id, core::CloseReason reason) override {
        consumer_.on_closed(id, reason);
    }
    void on_shutdown() override {
        if (std::exchange(stops_, true)) return;
        if (!works_) close();
    }
    /// The next poll's records take longer.
    void be_slow(core::Duration takes) { slow_ = takes; }
    const core::Consumer& consumer() const { return consumer_; }

private:
    void poll() {
        while (!works_ && !stops_) {
            const auto polled = consumer_.poll();
            if (polled.empty()) return;
            for (const core::PolledRecords& records : polled)
                (void)records.range.for_each(scratch_, [&](const core::RecordView& record) {
                    values_.emplace_back(core::as_text(*record.value));
                });
            works_ = true;
            timer_.arm(std::max(habits_.takes, std::exchange(slow_, core::Duration{})));
        }
    }
    void on_processed() {
        for (const std::string& value : values_) ++ledger_.processed[value];
        values_.clear();
        if (!habits_.commits_after) return be_free();
        consumer_.commit(consumer_.consumed(), core::CommitMode::sync,
                         [this](core::ErrorCode) { be_free(); });
    }
    /// The last commit may have come too late for the generation, or in the middle of a rebalance.
    void on_revoked(const core::Done& done) {
        if (!habits_.commits_after) return done();
        consumer_.commit(consumer_.consumed(), core::CommitMode::sync,
                         [done](core::ErrorCode) { done(); });
    }
    void be_free() {
        works_ = false;
        if (stops_)
            close();
        else
            poll();
    }
    void close() {
        consumer_.close([this] { env_.exit(); });
    }
    void tell(std::string_view what, const core::PartitionList& of) {
        std::string line = fmt::format("{} {}", env_.name(), what);
        for (const auto& partition : of) line += fmt::format(" {}", partition.partition);
        if (of.empty()) line += " nothing";
        ledger_.told.push_back(line);
    }
    void tell(std::string_view what, core::ErrorCode error) {
        ledger_.told.push_back(fmt::format("{} {} {}", env_.name(), what, to_string(error)));
    }

    core::Env& env_;
    MemberHabits habits_;
    Ledger& ledger_;
    core::Timer timer_;
    core::Consumer consumer_;
    core::Bytes scratch_;
    std::vector<std::string> values_;
    bool works_ = false;
    bool stops_ = false;
    core::Duration slow_;
};

/// Judges at every event: whoever acquires a partition, its former owner has given it up, is dead,
/// or is no member any more.
class OwnerCheck final : public core::trace::EventSink {
public:
    explicit OwnerCheck(const core::trace::NameTable& names) : names_(names) {}

    void on_event(const core::trace::Event& event) override {
        using namespace core::trace;
        if (const auto* acquired = std::get_if<PartitionAcquired>(&event.payload)) {
            const auto owner = owners_.find(acquired->partition.index);
            if (owner != owners_.end() && owner->second != event.node)
                breaks.push_back(fmt::format("{} acquired {} while {} had it",
                                             names_.text(event.node), acquired->partition.index,
                                             names_.text(owner->second)));
            owners_[acquired->partition.index] = event.node;
            ++acquisitions;
        } else if (const auto* revoked = std::get_if<PartitionRevoked>(&event.payload)) {
            const auto owner = owners_.find(revoked->partition.index);
            if (owner != owners_.end() && owner->second == event.node) owners_.erase(owner);
        } else if (const auto* left = std::get_if<MemberLeft>(&event.payload)) {
            std::erase_if(owners_, [&](const auto& entry) { return entry.second == left->client; });
        }
    }

    std::vector<std::string> breaks;
    int acquisitions = 0;

private:
    const core::trace::NameTable& names_;
    std::map<std::int32_t, core::trace::Name> owners_;
};

class GroupWorld {
public:
    explicit GroupWorld(std::uint64_t seed = 1, std::int32_t partitions = 4)
        : world({.seed = seed}), owners(world.names()) {
        world.subscribe(owners);
        world.add_node({.name = "controller-1", .make = [](core::Env& env) {
                            return std::make_unique<core::Controller>(
                                env, core::ControllerOptions{.cluster_id = "group-world"});
                        }});
        for (std::int32_t id = 1; id <= 3; ++id) add_broker(id);
        world.add_node({.name = "shop",
                        .make = [](core::Env& env) { return std::make_unique<StoryClient>(env); }});
        for (const char* name : {"controller-1", "broker-1", "broker-2", "broker-3", "shop"})
            start(name);
        world.run_until(core::Instant{});
        make_topic(partitions);
    }

    /// A member that is not started yet.
    void add(const std::string& name, MemberHabits habits) {
        habits.options.client_id = name;
        habits.options.bootstrap = {{"broker-1", 9092}, {"broker-2", 9092}, {"broker-3", 9092}};
        habits.options.config.group_id = "billing";
        habits.options.config.auto_offset_reset = core::AutoOffsetReset::earliest;
        habits.options.config.enable_auto_commit = !habits.commits_after;
        world.add_node({.name = name, .make = [this, habits](core::Env& env) {
                            return std::make_unique<Member>(env, habits, ledger);
                        }});
    }
    void start(const std::string& name) { world.start(world.node(name)); }
    bool is_alive(const std::string& name) const { return world.has_process(world.node(name)); }
    const Member& member(const std::string& name) const {
        return dynamic_cast<const Member&>(*world.handler(world.node(name)));
    }
    void wait(core::Duration span) { world.run_for(span); }

    /// One record to the partition's leader, whoever that is.
    void produce(std::int32_t partition) {
        const std::string value = fmt::format("r{}", ++made_);
        core::BatchBuilder builder({});
        builder.append(
            {.timestamp = core::WallTime{1'767'225'600'000}, .value = core::as_bytes(value)});
        core::ProduceRequest request{.acks = -1, .timeout_ms = 3000};
        auto& data = request.topic_data.emplace_back();
        data.name = "orders";
        data.partition_data.push_back(
            {.index = partition, .records = core::SharedBytes(builder.finish())});
        world.call(world.node("shop"), [this, request, value](core::Handler& handler) {
            for (std::int32_t id = 1; id <= 3; ++id)
                dynamic_cast<StoryClient&>(handler).network().send<core::ProduceRequest>(
                    {fmt::format("broker-{}", id), 9092}, request,
                    [this, value](const core::Answer<core::ProduceResponse>& answer) {
                        if (answer &&
                            answer->responses.at(0).partition_responses.at(0).error_code ==
                                core::ErrorCode::none)
                            ledger.produced.insert(value);
                    },
                    {.timeout = core::seconds(5), .version_max = 12});
        });
    }

    sim::World world;
    OwnerCheck owners;
    Ledger ledger;

private:
    void add_broker(std::int32_t id) {
        const std::string name = fmt::format("broker-{}", id);
        world.add_node({.name = name, .lanes = 8, .make = [id, name](core::Env& env) {
                            core::BrokerOptions options{
                                .id = core::BrokerId{id},
                                .cluster_id = "group-world",
                                .host = name,
                                .controller_endpoint = {"controller-1", 9093}};
                            options.config.group.offsets_topic_num_partitions = 1;
                            return std::make_unique<core::Broker>(env, options);
                        }});
    }
    void make_topic(std::int32_t partitions) {
        core::CreateTopicsRequest request;
        auto& topic = request.topics.emplace_back();
        topic.name = "orders";
        topic.num_partitions = partitions;
        topic.replication_factor = 3;
        world.call(world.node("shop"), [request](core::Handler& handler) {
            dynamic_cast<StoryClient&>(handler).network().send<core::CreateTopicsRequest>(
                {"broker-1", 9092}, request, [](const auto&) {});
        });
        world.run_for(core::seconds(2));
    }

    int made_ = 0;
};

}  // namespace brokerscope::tests
