#include "sim/run/builder.h"

#include "core/broker/broker.h"
#include "core/metadata/client_quotas.h"
#include "core/protocol/coordinator_partition.h"
#include "sim/judge/guarantee/promises.h"
#include "sim/run/consumer_rules.h"
#include "sim/run/controllers.h"
#include "sim/run/guests/guests.h"
#include "sim/run/operator.h"
#include "sim/scenario/disk_size.h"
#include "sim/scenario/read/bootstrap.h"
#include "sim/scenario/read/limits.h"
#include "sim/scenario/settings/client_config.h"
#include "sim/scenario/settings/role_settings.h"
#include "sim/scenario/transactions.h"
#include "sim/world/app/admin.h"
#include "sim/world/app/application.h"
#include "sim/world/app/service.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <utility>

namespace brokerscope::sim {

namespace {

constexpr std::int32_t broker_port = 9092;
constexpr std::int32_t controller_port = 9093;

std::string cluster_id_of(const scenario::Scenario& scenario) {
    const Outside* outside = scenario.came.outside.get();
    // It has 22 characters, like Kafka's.
    return outside == nullptr || outside->cluster_id.empty() ? "brokerscope-cluster-00"
                                                             : outside->cluster_id;
}

Latency latency_of(const scenario::Latency& spec) {
    using Shape = scenario::Latency::Shape;
    switch (spec.shape) {
        case Shape::constant: return Latency::constant(spec.first);
        case Shape::uniform: return Latency::uniform(spec.first, spec.second);
        case Shape::exponential: return Latency::exponential(spec.first);
        case Shape::lognormal: return Latency::lognormal(spec.first, spec.second);
    }
    UNREACHABLE("a latency without a shape");
}

void change(DiskProfile& profile, scenario::Disk::Part part, std::int64_t value) {
    using Part = scenario::Disk::Part;
    switch (part) {
        case Part::latency: profile.latency = core::Duration{value}; return;
        case Part::seek: profile.seek = core::Duration{value}; return;
        case Part::rotation: profile.rotation = core::Duration{value}; return;
        case Part::throughput: profile.throughput = value; return;
        case Part::piece: profile.piece = value; return;
        case Part::page_cache: profile.page_cache = value; return;
        case Part::read_ahead: profile.read_ahead = value; return;
        case Part::writeback: profile.writeback = core::Duration{value}; return;
        case Part::dirty_background: profile.dirty_background = value; return;
        case Part::dirty_limit: profile.dirty_limit = value; return;
    }
    UNREACHABLE("a part that is none");
}

DiskProfile disk_of(const scenario::Disk& disk) {
    using Profile = scenario::Disk::Profile;
    std::optional<DiskProfile> profile = [&] {
        switch (disk.profile) {
            case Profile::hdd: return disk_profile("hdd");
            case Profile::ssd: return disk_profile("ssd");
            case Profile::nvme: return disk_profile("nvme");
            case Profile::memory: return disk_profile("memory");
            case Profile::none: return disk_profile("none");
        }
        UNREACHABLE("a disk without a profile");
    }();
    ASSERT(profile.has_value());
    for (const auto& [part, value] : disk.changed) change(*profile, part, value);
    profile->content_commits_names = disk.file_system == scenario::Disk::FileSystem::ext4;
    return *profile;
}

CpuModel cpu_of(const scenario::Cpu& cpu) {
    return {
        .per_request = cpu.per_request, .per_kib = cpu.per_kib, .copies = cpu.four_copies ? 4 : 1};
}

/// Applies settings that the language has judged: each is known and has a value of its type.
template <class Config>
void apply(Config& config, const scenario::Settings& settings) {
    for (const auto& [name, text] : settings) {
        const core::ConfigResult applied = config.apply(name, text);
        ASSERT(applied.has_value(), applied ? "" : applied.error());
    }
}

std::vector<core::Endpoint> controller_endpoints(const scenario::Scenario& scenario) {
    std::vector<core::Endpoint> endpoints;
    endpoints.reserve(scenario.cluster.controllers.size());
    for (const scenario::Controller& controller : scenario.cluster.controllers)
        endpoints.push_back({controller.id, controller_port});
    return endpoints;
}

std::vector<core::Voter> voters_of(const scenario::Scenario& scenario) {
    std::vector<core::Voter> voters;
    voters.reserve(scenario.cluster.controllers.size());
    for (const scenario::Controller& controller : scenario.cluster.controllers)
        voters.push_back({controller.node_id, {controller.id, controller_port}});
    return voters;
}

std::vector<core::ControllerOptions> controller_options(const scenario::Scenario& scenario) {
    std::vector<core::ControllerOptions> all;
    for (const scenario::Controller& controller : scenario.cluster.controllers) {
        core::ControllerOptions& options = all.emplace_back();
        options.node_id = controller.node_id;
        options.port = controller_port;
        options.cluster_id = cluster_id_of(scenario);
        options.fixes = scenario.cluster.fixes;
        options.voters = voters_of(scenario);
        options.ignores_file_name_case =
            scenario.came.outside && scenario.came.outside->ignores_file_name_case;
        apply(options.config, scenario::controller_settings(scenario.cluster, controller));
    }
    return all;
}

core::BrokerOptions broker_options(const scenario::Scenario& scenario,
                                   const scenario::Broker& broker) {
    core::BrokerOptions options;
    options.id = broker.node_id;
    options.cluster_id = cluster_id_of(scenario);
    options.host = broker.id;
    options.port = broker_port;
    if (!broker.rack.empty()) options.rack = broker.rack;
    options.controller = scenario.cluster.controllers.front().node_id;
    options.controller_endpoint = controller_endpoints(scenario).front();
    options.voters = voters_of(scenario);
    options.fixes = scenario.cluster.fixes;
    apply(options.config, broker.config);
    // A small cluster would not get its internal topics with Kafka's default of three replicas. An
    // explicit value stays, and fails as it does on Kafka.
    const auto lower_default = [&](std::string_view name, std::int16_t& factor) {
        const std::size_t brokers = scenario.cluster.initial_brokers();
        if (!broker.config.contains(name) && std::cmp_greater(factor, brokers))
            factor = static_cast<std::int16_t>(brokers);
    };
    core::TransactionConfig& transactions = options.config.transaction;
    lower_default("offsets.topic.replication.factor",
                  options.config.group.offsets_topic_replication_factor);
    lower_default("transaction.state.log.replication.factor",
                  transactions.state_log_replication_factor);
    if (!broker.config.contains("transaction.state.log.min.isr"))
        transactions.state_log_min_isr = std::min<std::int32_t>(
            transactions.state_log_min_isr, transactions.state_log_replication_factor);
    core::ShareConfig& share = options.config.group.share;
    lower_default("share.coordinator.state.topic.replication.factor",
                  share.state_replication_factor);
    lower_default("share.coordinator.state.topic.min.isr", share.state_min_isr);
    options.transaction_version = scenario.cluster.transaction_version;
    options.has_share_groups = options.fixes.release() >= core::share_groups_release;
    return options;
}

void limit_disks(World& world, const scenario::Cluster& cluster, const std::string& node) {
    const std::optional<std::int64_t> size = scenario::disk_size_of(cluster, node);
    if (!size) return;
    for (const DiskId disk : world.disks(world.node(node))) world.disk(disk).set_capacity(*size);
}

/// A wiped disk is formatted before the broker starts on it. Releases without KIP-903 (3.5) have no
/// directory IDs (3.7), so nothing tells the new disk from the old one.
std::unique_ptr<core::Broker> make_broker(World& world, core::Env& env,
                                          core::BrokerOptions options) {
    if (options.fixes.has(core::Fix::kip_903))
        for (const DiskId disk : world.disks(world.node(options.host)))
            options.reformatted.push_back(world.disk(disk).wipes());
    return std::make_unique<core::Broker>(env, std::move(options));
}

void open_to_outside(core::BrokerOptions& options, const Outside& outside, std::size_t broker) {
    std::int32_t port = outside_port;
    options.outside = {.port = port, .advertised = outside.advertised.at(broker)};
    for (std::size_t i = broker; i < outside.more_advertised.size(); i += outside.advertised.size())
        options.more_outside.push_back({.port = ++port, .advertised = outside.more_advertised[i]});
    options.authorizer_log = outside.authorizer_log;
}

void add_servers(World& world, const scenario::Scenario& scenario, const Outside* outside) {
    const CpuModel cpu = cpu_of(scenario.cluster.cpu);
    std::vector<MakeProcess> makers = controller_makers(world, controller_options(scenario));
    for (std::size_t i = 0; i < makers.size(); ++i)
        world.add_node({.name = scenario.cluster.controllers[i].id,
                        .make = std::move(makers[i]),
                        .cpu = cpu,
                        .disk = disk_of(scenario.cluster.disk)});
    for (std::size_t i = 0; i < scenario.cluster.brokers.size(); ++i) {
        const scenario::Broker& broker = scenario.cluster.brokers[i];
        core::BrokerOptions options = broker_options(scenario, broker);
        if (outside != nullptr) open_to_outside(options, *outside, i);
        world.add_node(
            {.name = broker.id,
             .lanes = options.config.num_io_threads,
             .make = [&world, options](core::Env& env) { return make_broker(world, env, options); },
             .cpu = cpu,
             .disk = disk_of(broker.disk),
             .mounts = broker.log_dirs()});
        limit_disks(world, scenario.cluster, broker.id);
    }
    for (const scenario::Controller& controller : scenario.cluster.controllers)
        limit_disks(world, scenario.cluster, controller.id);
}

/// What the client knows before anybody has answered.
std::vector<core::Endpoint> bootstrap_endpoints(const scenario::Scenario& scenario,
                                                const core::ClientConfig& config) {
    const auto brokers = scenario::bootstrap_brokers(config.bootstrap_servers, scenario.cluster);
    ASSERT(brokers.has_value(), brokers ? "" : brokers.error());
    std::vector<core::Endpoint> endpoints;
    for (const std::string& broker : *brokers) endpoints.push_back({broker, broker_port});
    return endpoints;
}

core::ClientProfile profile_of(const scenario::Client& client) {
    return client.profile.starts_with("librdkafka") ? core::ClientProfile::librdkafka
                                                    : core::ClientProfile::java;
}

core::ProducerOptions producer_options(const scenario::Scenario& scenario,
                                       const scenario::Client& client,
                                       const scenario::Settings& settings) {
    core::ProducerOptions options{.client_id = client.id};
    const auto config = scenario::producer_config_of(settings, client.profile);
    ASSERT(config.has_value(), config ? "" : config.error());
    options.config = *config;
    options.bootstrap = bootstrap_endpoints(scenario, options.config.client);
    options.caps = scenario.versions;
    options.fixes = client.fixes_in(scenario.cluster);
    options.forgets_missing_topics = client.profile == "librdkafka-1.8";
    options.config.transactional_id = scenario::transactional_id_of(client);
    options.knows_transaction_version_2 = scenario::uses_transaction_version_2(scenario, client);
    options.profile = profile_of(client);
    return options;
}

core::ConsumerOptions consumer_options(const scenario::Scenario& scenario,
                                       const scenario::Client& client) {
    core::ConsumerOptions options{.client_id = client.id};
    ASSERT(client.consumer.has_value());
    const scenario::ConsumerSpec& consumer = *client.consumer;
    const auto config = scenario::consumer_config_of(consumer.config);
    ASSERT(config.has_value(), config ? "" : config.error());
    options.config = *config;
    // An application that only polls has nothing to wait for.
    options.auto_offset_store =
        scenario::stores_offsets_when_polled(consumer.config) || !consumer.process.given;
    options.bootstrap = bootstrap_endpoints(scenario, options.config.client);
    // Who tells its group itself how far it is leaves nothing to the consumer.
    if (client.consumer->process.commit.when != scenario::Commit::When::automatic)
        options.config.enable_auto_commit = false;
    // Instances of a family are members of their own: desk-1, desk-2.
    if (!options.config.group_instance_id.empty())
        options.config.group_instance_id += client.id.substr(client.family.size());
    options.caps = scenario.versions;
    options.fixes = client.fixes_in(scenario.cluster);
    options.profile = profile_of(client);
    options.polls_whenever_free = true;
    options.checks_committed_offset = client.profile == "sarama";
    return options;
}

core::Clock& work_clock(World& world, const core::Env& env) {
    return world.work_clock(world.node(env.name()));
}

/// The name of its sink's database; empty without a sink.
std::string database_of(const scenario::Client& client) {
    return client.consumer && client.consumer->process.sink ? client.consumer->process.sink->table
                                                            : "";
}

/// A database that several nodes write to is on a volume of that name.
std::string volume_of(const scenario::Scenario& scenario, const scenario::Client& client) {
    const std::string database = database_of(client);
    return std::ranges::count(scenario.clients, database, database_of) > 1 ? database : "";
}

/// Pre: `client` has a sink, and `memories` has it and the clients before it.
SinkShare share_of_sink(const scenario::Scenario& scenario, const scenario::Client& client,
                        const Memories& memories) {
    const std::string database = database_of(client);
    ASSERT(client.consumer.has_value());
    const std::string group = client.consumer->group();
    auto users =
        scenario.clients | std::views::filter([&](const scenario::Client& other) {
            return other.profile != scenario::Client::outside && database_of(other) == database;
        });
    const auto first = std::ranges::find_if(users, [&](const scenario::Client& other) {
        return other.family == client.family ||
               (!group.empty() && other.consumer->group() == group);
    });
    SinkShare share{.rows = &memories.at(first->id)->sink_rows};
    if (first != users.begin()) share.suffix = "/" + first->family;
    if (std::ranges::any_of(users,
                            [&](const auto& other) { return other.family != client.family; }))
        share.inbox = database;
    return share;
}

}  // namespace

void add_task(AdminTasks& tasks, const scenario::Topic& topic) {
    core::CreateTopicsRequest::CreatableTopic wanted{.name = topic.name};
    if (topic.replicas.empty()) {
        wanted.num_partitions = topic.partitions;
        wanted.replication_factor = static_cast<std::int16_t>(topic.replication_factor);
    } else {
        wanted.num_partitions = -1;
        wanted.replication_factor = -1;
        for (std::size_t i = 0; i < topic.replicas.size(); ++i) {
            auto& assignment = wanted.assignments.emplace_back();
            assignment.partition_index = static_cast<std::int32_t>(i);
            for (const core::BrokerId broker : topic.replicas[i])
                assignment.broker_ids.push_back(broker.value);
        }
    }
    for (const auto& [name, value] : topic.config) wanted.configs.push_back({name, value});
    tasks.topics.push_back(std::move(wanted));
}

core::AlterClientQuotasRequest quota_request(const std::vector<std::string>& clients,
                                             const scenario::Quota& quota) {
    using Entry = core::AlterClientQuotasRequest::EntryData;
    Entry entry{.entity = {{std::string(core::client_id_entity), std::nullopt}}};
    const auto set = [&](std::string_view key, const std::optional<std::int64_t>& value) {
        if (value)
            entry.ops.push_back({.key = std::string(key),
                                 .value = static_cast<double>(*value),
                                 .remove = *value == scenario::Quota::none});
    };
    set(core::producer_byte_rate, quota.producer_byte_rate);
    set(core::consumer_byte_rate, quota.consumer_byte_rate);
    set(core::request_percentage, quota.request_percentage);
    if (clients.empty()) return {.entries = {entry}};
    core::AlterClientQuotasRequest request;
    for (const std::string& client : clients) {
        entry.entity.front().entity_name = client;
        request.entries.push_back(entry);
    }
    return request;
}

void add_growth(scenario::Scenario& scenario, const scenario::Action& action) {
    if (const auto* one_of = std::get_if<scenario::OneOf>(&action.what))
        for (const scenario::Action& inner : one_of->actions) add_growth(scenario, inner);
    if (const auto* growth = std::get_if<scenario::AddPartitions>(&action.what))
        for (scenario::Topic& topic : scenario.cluster.topics)
            if (topic.name == growth->topic) topic.grown = std::max(topic.grown, growth->to);
}

WorldOptions world_options(const scenario::Scenario& scenario) {
    WorldOptions options;
    options.seed = scenario.seed;
    options.time_zero = scenario.came.time_zero;
    options.network.latency = latency_of(scenario.cluster.network.latency);
    options.network.bandwidth = scenario.cluster.network.bandwidth;
    for (const scenario::Link& link : scenario.cluster.network.links)
        options.network.links.push_back({link.a, link.b, latency_of(link.latency), link.bandwidth});
    for (const scenario::Choice& choice : scenario.choices)
        options.choices[choice.stream][static_cast<std::uint64_t>(choice.index)] = choice.value;
    return options;
}

void add_nodes(World& world, const scenario::Scenario& scenario, std::uint64_t seed,
               Memories& memories, const RecordDirectory& records, AdminTasks& tasks,
               const Outside* outside) {
    add_servers(world, scenario, outside);
    for (const scenario::Client& client : scenario.clients) {
        if (client.profile == scenario::Client::outside) continue;  // see Guests
        auto& memory = memories[client.id];
        memory = std::make_unique<ApplicationMemory>();
        ApplicationOptions options{.spec = client, .seed = seed};
        if (client.producer)
            options.producer = producer_options(scenario, client, client.producer->config);
        if (client.consumer) {
            options.consumer = consumer_options(scenario, client);
            const scenario::Process& process = client.consumer->process;
            if (process.on_error == scenario::OnError::dead_letter || !process.emit.empty())
                options.output = producer_options(scenario, client, client.consumer->output);
        }
        if (!database_of(client).empty()) options.sink = share_of_sink(scenario, client, memories);
        world.add_node({.name = client.id,
                        .make = [options = std::move(options), &memory = *memory, &records,
                                 &world](core::Env& env) -> std::unique_ptr<core::Handler> {
                            return std::make_unique<Application>(env, work_clock(world, env),
                                                                 options, memory, records);
                        },
                        .cpu = cpu_of(scenario.cluster.cpu),
                        .disk = disk_of(scenario.cluster.disk),
                        .volume = volume_of(scenario, client)});
    }
    for (const scenario::Service& service : scenario.services)
        world.add_node(
            {.name = service.id,
             .make = [&service, &world](core::Env& env) -> std::unique_ptr<core::Handler> {
                 return std::make_unique<Service>(env, work_clock(world, env), service);
             }});
    for (const scenario::Topic& topic : scenario.cluster.topics)
        if (!topic.later) add_task(tasks, topic);
    for (const scenario::Client& client : scenario.clients)
        if (client.quota != scenario::Quota{})
            tasks.orders.push_back({quota_request({client.id}, client.quota), {}});
    add_group_tasks(tasks, scenario);
    world.add_node({.name = "admin",
                    .make = [controllers = controller_endpoints(scenario),
                             brokers = broker_endpoints(scenario), &tasks](core::Env& env) {
                        return std::make_unique<Admin>(env, controllers, brokers, tasks);
                    }});
}

std::vector<core::TopicPartition> partitions_of(const scenario::Scenario& scenario) {
    std::vector<core::TopicPartition> partitions;
    for (const scenario::Topic& topic : scenario.cluster.topics)
        for (std::int32_t i = 0; i < topic.partitions_max(); ++i)
            partitions.push_back({topic.name, i});
    return partitions;
}

std::vector<core::Endpoint> broker_endpoints(const scenario::Scenario& scenario) {
    std::vector<core::Endpoint> endpoints;
    for (const scenario::Broker& broker : scenario.cluster.brokers)
        endpoints.push_back({broker.id, broker_port});
    return endpoints;
}

std::vector<ScopeRule> scope_rules(const scenario::Scenario& scenario, trace::NameTable& names) {
    return rules_of_consumers(scenario, names, {}).present;
}

namespace {

std::vector<TableRule> table_rules(const scenario::Scenario& scenario, trace::NameTable& names) {
    std::vector<TableRule> rules;
    for (const scenario::Client& client : scenario.clients) {
        if (!client.producer) continue;
        const trace::Name name = names.intern(client.id);
        for (const scenario::DatabaseSpec& table : client.producer->database)
            rules.push_back({name, names.intern(table.topic)});
    }
    return rules;
}

}  // namespace

Judgement judgement_of(const scenario::Scenario& scenario, trace::NameTable& names,
                       const ClientHistory& history, const Invariants& invariants) {
    std::set<trace::Name> started;
    for (const auto& start : invariants.circumstances().incidents.first_starts)
        started.insert(start.first);
    ConsumerRules consumers = rules_of_consumers(scenario, names, started);
    Judgement judgement{
        .history = history,
        .names = names,
        .scopes = std::move(consumers.present),
        .tables = table_rules(scenario, names),
        .divergences = invariants.divergences(),
        .held_back = invariants.held_back(),
        .let_go = invariants.let_go(),
        .compacted = invariants.compacted(),
        .deleted = invariants.deleted(),
        .logs = history.transactions().is_used() ? invariants.logs() : std::vector<Unread>{},
        .expects_transactions = scenario::expects_transactions(scenario),
        .absent = std::move(consumers.absent)};
    for (const scenario::Expectation& check : scenario.expect.checks)
        judgement.expected.insert(check.name);
    for (const scenario::Client& client : scenario.clients)
        if (client.producer && !client.producer->send.empty() &&
            std::ranges::all_of(client.producer->send,
                                [](const scenario::Send& send) { return send.number.has_value(); }))
            judgement.numbering.insert(names.intern(client.id));
    return judgement;
}

void set_groups(const scenario::Scenario& scenario, trace::NameTable& names,
                ClientHistory& history) {
    for (const scenario::Client& client : scenario.clients) {
        if (client.producer)
            for (const scenario::Send& send : client.producer->send)
                history.expect_records(names.intern(client.id),
                                       scenario::planned_records(send, scenario.duration));
        const auto& consumer = client.consumer;
        if (!consumer) continue;
        const scenario::Process& process = consumer->process;
        const trace::Name node = names.intern(client.id);
        if (!client.consumer->group().empty())
            history.set_group(node, names.intern(client.consumer->group()));
        if (!process.given) history.set_only_polls(node);
        if (!process.fails.empty() && process.rewinds &&
            process.on_error != scenario::OnError::skip &&
            process.on_error != scenario::OnError::dead_letter)
            history.set_keeps_failures(node);
        if (process.on_error == scenario::OnError::skip && process.emit.empty())
            history.set_skips_failures(node);
    }
}

PartitionRule rule_of_internal_topics(const scenario::Scenario& scenario) {
    const core::BrokerOptions broker = broker_options(scenario, scenario.cluster.brokers.front());
    scenario::Topic offsets;
    offsets.name = "__consumer_offsets";
    offsets.replication_factor = broker.config.group.offsets_topic_replication_factor;
    return {.partition = {},
            .min_insync_replicas = effective_min_isr(scenario, offsets),
            .unclean_elections =
                topic_setting(scenario, offsets.name, "unclean.leader.election.enable", "false") ==
                "true"};
}

namespace {

bool is_unclean(const scenario::Scenario& scenario, const scenario::Topic& topic) {
    return topic_setting(scenario, topic, "unclean.leader.election.enable", "false") == "true";
}

std::map<std::int32_t, PartitionRule::Declared> settings_by_fault(
    const scenario::Scenario& scenario, const scenario::Topic& topic) {
    std::map<std::int32_t, PartitionRule::Declared> settings;
    std::int32_t number = -1;
    scenario::Topic widest = topic;  // a move can add the replicas that a higher minimum needs
    widest.replication_factor = highest_min_isr_set(scenario, topic);
    for (const scenario::Fault& fault : scenario.faults) {
        ++number;
        const bool elects = std::holds_alternative<scenario::Elect>(fault.action.what);
        if (!elects && !changes_settings(fault.action)) continue;
        scenario::Scenario alone;
        for (const char* name : {"min.insync.replicas", "unclean.leader.election.enable"}) {
            const scenario::Settings& deciding =
                scenario::settings_deciding(scenario.cluster, name);
            if (const auto set = deciding.find(name); set != deciding.end())
                alone.cluster.config.insert(*set);
        }
        alone.faults = {fault};
        settings[number] = {effective_min_isr(alone, topic),
                            is_unclean(alone, topic) || asks_unclean_election(fault.action),
                            highest_min_isr_set(alone, widest)};
    }
    return settings;
}

}  // namespace

std::vector<PartitionRule> partition_rules(const scenario::Scenario& scenario,
                                           trace::NameTable& names) {
    std::vector<PartitionRule> rules;
    scenario::Scenario declared;
    declared.cluster = scenario.cluster;
    declared.came.topic_settings = scenario.came.topic_settings;
    const bool may_be_forced =
        std::ranges::any_of(scenario.faults, asks_unclean_election, &scenario::Fault::action);
    for (const scenario::Topic& topic : scenario.cluster.topics) {
        PartitionRule rule{.partition = {names.intern(topic.name), 0},
                           .min_insync_replicas = effective_min_isr(scenario, topic),
                           .unclean_elections = is_unclean(scenario, topic),
                           .declared = PartitionRule::Declared{effective_min_isr(declared, topic),
                                                               is_unclean(declared, topic)},
                           .may_be_forced = may_be_forced,
                           .highest_min_isr_set = highest_min_isr_set(scenario, topic)};
        // With real programs, faults are numbered as they arrive and not as they are listed.
        if (!scenario.came.outside) rule.by_fault = settings_by_fault(scenario, topic);
        for (; rule.partition.index < topic.partitions_max(); ++rule.partition.index)
            rules.push_back(rule);
    }
    if (scenario.cluster.fixes.release() >= core::share_groups_release) {
        const core::ShareConfig share =
            broker_options(scenario, scenario.cluster.brokers.front()).config.group.share;
        rules.push_back({{names.intern(core::share_state_topic), PartitionRule::all},
                         std::min(share.state_min_isr, share.state_replication_factor),
                         rule_of_internal_topics(scenario).unclean_elections});
    }
    if (!scenario::has_transactions(scenario) && !scenario.came.outside) return rules;
    const core::TransactionConfig config =
        broker_options(scenario, scenario.cluster.brokers.front()).config.transaction;
    rules.push_back(
        {{names.intern(core::transaction_state_topic), PartitionRule::all},
         std::min<std::int32_t>(config.state_log_min_isr, config.state_log_replication_factor),
         false});
    return rules;
}

}  // namespace brokerscope::sim
