#pragma once
// A scenario, resolved: every default filled in, every name checked, nothing left to parse. What
// the session builds a world from, and the applications, the injector and the checks read.
//
// `load` (load.h) makes it from a file; `to_yaml` (writer.h) writes it back.

#include "core/base/api_key.h"
#include "core/base/fixes.h"
#include "sim/scenario/disk_spec.h"
#include "sim/scenario/expression.h"
#include "sim/scenario/fault_spec.h"
#include "sim/scenario/values.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

namespace brokerscope::sim {
struct Outside;  // sim/run/guests/guests.h
}

namespace brokerscope::sim::scenario {

struct Broker {
    std::string id;             ///< `broker-1`
    core::BrokerId node_id{1};  ///< the 1 of broker-1
    std::string rack;           ///< may be empty
    Settings config;            ///< the cluster's, and over it its own
    Disk disk;
    /// It joins the running cluster this long after time 0. Zero: it boots with the cluster.
    core::Duration start = {};

    bool joins_later() const { return start > core::Duration{}; }
    /// Its log directories, if it has several: each lies on a disk of its own.
    std::vector<std::string> log_dirs() const;
    friend bool operator==(const Broker&, const Broker&) = default;
};

struct Controller {
    std::string id;                ///< `controller-1`
    core::BrokerId node_id{3001};  ///< 3000 + the 1 of controller-1
    /// In combined mode, the broker in whose process it runs; empty: it runs on its own.
    std::string broker = {};
    std::string rack = {};  ///< may be empty
    friend bool operator==(const Controller&, const Controller&) = default;
};

/// Virtual processing time; all zero for `cpu: none`.
struct Cpu {
    core::Duration per_request;
    core::Duration per_kib;
    bool four_copies = false;
    friend bool operator==(const Cpu&, const Cpu&) = default;
};

/// `a`, `b`: a node's id, or `rack-a`, the switch to which the brokers of that rack are linked.
struct Link {
    std::string a, b;
    Latency latency;
    std::int64_t bandwidth = 0;
    friend bool operator==(const Link&, const Link&) = default;
};

struct NetworkSpec {
    Latency latency;             ///< of a direct link between two nodes, each way
    std::int64_t bandwidth = 0;  ///< bytes a second
    std::vector<Link> links;     ///< empty: every pair has one direct link
    friend bool operator==(const NetworkSpec&, const NetworkSpec&) = default;
};

struct Cluster {
    std::vector<Broker> brokers;
    std::vector<Controller> controllers;
    Settings config;  ///< of all brokers: `config`, and over it `broker.config`
    core::Fixes fixes;
    Cpu cpu;
    NetworkSpec network;
    Disk disk;                  ///< of brokers and controllers that name none of their own
    std::vector<Topic> topics;  ///< in file order
    std::int16_t transaction_version = 2;  ///< the feature level; 2 is part 2 of KIP-890
    /// Of separate controllers, if it differs from `config`. Read it through role_settings.h.
    std::optional<Settings> controller_config = {};
    std::map<std::string, Settings> groups = {};  ///< the settings of single groups
    /// How many brokers boot with the cluster.
    std::size_t initial_brokers() const;
    friend bool operator==(const Cluster&, const Cluster&) = default;
};

enum class OnFailure : std::uint8_t { alarm, ignore, stop, resend };
enum class OnRestart : std::uint8_t { next, resend, again };

/// A row in the application's own database for every record that it sends to a topic.
struct DatabaseSpec {
    enum class Write : std::uint8_t { database_first, queue_first, outbox };
    std::string topic;
    Write write = Write::database_first;
    std::vector<RecordName> rollback;  ///< records whose row is undone
    core::Duration relay_every;        ///< outbox: how often unsent messages are looked for
    friend bool operator==(const DatabaseSpec&, const DatabaseSpec&) = default;
};

struct ProducerSpec {
    Settings config;
    std::vector<Send> send;
    std::vector<DatabaseSpec> database;
    OnFailure on_failure = OnFailure::alarm;
    OnRestart on_restart = OnRestart::next;
    /// How long it waits for answers when it closes its producer; none: as long as it takes.
    std::optional<core::Duration> close_timeout;
    friend bool operator==(const ProducerSpec&, const ProducerSpec&) = default;
};

/// How long processing takes; the first entry that fits a record is its time.
struct Takes {
    std::optional<RecordName> record;  ///< none: any
    Latency is;
    friend bool operator==(const Takes&, const Takes&) = default;
};
struct Fails {
    RecordName record;
    std::optional<core::Duration> until;  ///< none: always
    friend bool operator==(const Fails&, const Fails&) = default;
};
enum class ThreadsBy : std::uint8_t { record, key, partition };
enum class OnError : std::uint8_t { retry, skip, park_key, stop, release, reject, dead_letter };

/// When an application tells its group how far it is.
struct Commit {
    enum class When : std::uint8_t {
        after,           ///< what was polled is processed
        before,          ///< it is polled, and not processed yet
        stored,          ///< it is stored in the sink, and not processed yet
        with_output,     ///< in the sink's transaction; the group is told nothing
        in_transaction,  ///< in the Kafka transaction that writes the output
        automatic,       ///< the consumer does it (enable.auto.commit)
        never,
    };
    When when = When::automatic;
    std::int32_t every = 0;  ///< records; 0: once a poll
    bool async = false;      ///< goes on without the answer
    bool last = false;       ///< commits the last record, not the next (off by one)
    bool highest = false;    ///< up to the highest that is done, whatever is open below
    bool rescan = false;     ///< stored: looks for unfinished work after a start
    /// What the application does when the coordinator rejects a commit.
    enum class OnRefusal : std::uint8_t { ignore, retry, stop };
    OnRefusal on_refusal = OnRefusal::ignore;
    bool has_epoch = false;  ///< each offset carries the leader epoch of the record before it
    friend bool operator==(const Commit&, const Commit&) = default;
};

/// The database into which an application writes its effects.
struct Sink {
    enum class Inbox : std::uint8_t { none, check_first, insert_first };
    std::string table;
    Inbox inbox = Inbox::none;
    std::optional<core::Duration> ttl;  ///< the inbox forgets after that; none: never
    enum class Unique : std::uint8_t { id };
    Unique unique = Unique::id;
    friend bool operator==(const Sink&, const Sink&) = default;
};

struct Process {
    bool given = false;  ///< else the application only polls
    std::vector<Takes> takes;
    std::int32_t threads = 1;
    ThreadsBy threads_by = ThreadsBy::record;
    std::vector<Fails> fails;
    OnError on_error = OnError::retry;
    std::string dead_letter;        ///< the topic that takes what fails
    bool hands_over = false;        ///< polls on while its workers still have records
    bool commits_on_revoke = true;  ///< else nobody listens when partitions are taken away
    std::string effect;             ///< empty: none
    Commit commit;                  ///< means nothing without a group
    std::optional<Sink> sink;
    std::string emit;  ///< the topic that gets one record for each processed record; empty: none
    /// After an aborted transaction, it goes back to the first record of that transaction.
    bool rewinds = true;
    std::vector<std::int64_t> abort = {};  ///< the transactions that it aborts, from 1
    /// How often a share consumer renews the locks of its unfinished records.
    std::optional<core::Duration> renew = {};
    friend bool operator==(const Process&, const Process&) = default;
};

/// Where an application sets its consumer whenever it is given partitions, whatever its group has
/// committed.
struct Seek {
    enum class To : std::uint8_t { beginning, end, time };
    To to = To::beginning;
    core::Instant time;  ///< the first record of that moment or later
    friend bool operator==(const Seek&, const Seek&) = default;
};

struct ConsumerSpec {
    Settings config;
    std::vector<core::TopicPartition> assign;
    std::vector<std::string> subscribe;  ///< topics; then the group gives the partitions
    std::optional<Seek> seek;
    Process process;
    Settings output;        ///< of the producer that writes what comes of processing: dead letters
    bool is_share = false;  ///< its group is a share group
    Settings group_config = {};  ///< its entry in `Cluster::groups`
    std::string group() const;   ///< its group.id; empty: none
    friend bool operator==(const ConsumerSpec&, const ConsumerSpec&) = default;
};

/// One node. `instances: 2` of `billing` gives `billing-1` and `billing-2`, each with this family.
struct Client {
    std::string id;
    std::string family;    ///< the key in the file
    core::Duration start;  ///< its process starts that long after time 0
    std::string profile;   ///< `java-4.1`, or one of these
    /// The Java client with the fixes of the cluster's version. Other profiles have those of 4.1.
    static constexpr std::string_view java = "java";
    /// A real program takes this part, under `serve`.
    static constexpr std::string_view outside = "outside";
    /// So it does, and nobody had foreseen it: no part of the file.
    static constexpr std::string_view joined = "joined";
    bool dormant = false;  ///< its process starts only when `scale` says so
    Quota quota;           ///< from the beginning
    std::optional<ProducerSpec> producer;
    std::optional<ConsumerSpec> consumer;
    /// A supervisor restarts the application this long after it stops with an error; none: never.
    std::optional<core::Duration> restart_after = {};
    std::string rack = {};  ///< may be empty
    bool is_real() const { return profile == outside || profile == joined; }
    core::Fixes fixes_in(const Cluster& cluster) const {
        if (profile == "sarama")
            return cluster.fixes.in(core::default_release).without(core::Fix::kip_320);
        return profile == java ? cluster.fixes : cluster.fixes.in(core::default_release);
    }
    friend bool operator==(const Client&, const Client&) = default;
};

/// A node that is called directly, without a broker between. It begins at most `rate` calls a
/// second; up to `queue` more wait, and the rest is refused.
struct Service {
    std::string id;
    Latency takes;          ///< from the beginning of a call to its effect and answer
    std::int64_t rate = 0;  ///< 0: it begins every call at once
    std::int32_t queue = 100;
    std::string effect;  ///< counted per record
    friend bool operator==(const Service&, const Service&) = default;
};

/// A named figure and what it must be. `scope`: an effect, client or topic; empty: the sum.
struct Expectation {
    std::string name;
    std::string scope;
    Comparison must;
    friend bool operator==(const Expectation&, const Expectation&) = default;
};

/// A figure of this run, held against the same figure of a variant. Factors are in thousandths.
struct Compared {
    std::string metric;
    std::string variant;  ///< `story`: the story itself
    std::optional<std::int64_t> at_least;
    std::optional<std::int64_t> at_most;
    friend bool operator==(const Compared&, const Compared&) = default;
};

enum class Guarantee : std::uint8_t {
    none,
    at_most_once,
    at_least_once,
    effectively_once,
    exactly_once,
    latest_value,
    key_order,
    total_order,
    by_default,  ///< at-least-once for records about which `expect` says nothing
};

struct ExpectedGuarantee {
    Guarantee name = Guarantee::by_default;
    std::string scope = {};  ///< a topic or a side effect; empty: all others
    friend bool operator==(const ExpectedGuarantee&, const ExpectedGuarantee&) = default;
};

struct Expect {
    std::vector<Expectation> checks;              ///< each (name, scope) once
    std::vector<Expectation> counts;              ///< sent, acked, failed …
    std::vector<Expectation> metrics;             ///< by metric name
    std::vector<Compared> compare;                ///< with variants of the file
    std::vector<ExpectedGuarantee> guarantees;    ///< as written
    std::vector<core::trace::KindIndex> reaches;  ///< kinds that must have occurred
    std::vector<std::string> broken;              ///< invariants that may break
    friend bool operator==(const Expect&, const Expect&) = default;
};

/// How the run ends. core: faults stop on a chosen core of nodes only.
enum class Settle : std::uint8_t { all, core, none };

/// `until: quiet` is an empty value.
using Until = std::optional<EventMatch>;

/// A single draw that is not left to chance.
struct Choice {
    std::string stream;
    std::int64_t index = 0;
    std::int64_t value = 0;  ///< durations in nanoseconds
    bool is_duration = false;
    friend bool operator==(const Choice&, const Choice&) = default;
};

struct VariantInfo {
    std::string name;
    Text title;
    friend bool operator==(const VariantInfo&, const VariantInfo&) = default;
};

/// What the file runs as, where Kafka has changed its mind since it was written: a line each, with
/// its place. No part of the scenario.
struct Remarks {
    std::vector<std::string> lines;
    friend bool operator==(const Remarks&, const Remarks&) { return true; }
};

/// A named class of failures that a search may add to a scenario (docs/guides/search.md).
enum class FaultModel : std::uint8_t {
    one_broker,
    one_rack,
    network,
    clients,
    power,
    operations,
    errors
};

struct Scenario;

/// The variants that `expect: compare` names, resolved. No part of the scenario: its name says all.
struct Others {
    std::map<std::string, std::shared_ptr<const Scenario>> by_variant;
    friend bool operator==(const Others&, const Others&) { return true; }
};

/// What programs from outside did in a run that is to be run again (null: nobody came). No part of
/// the scenario.
struct Came {
    std::shared_ptr<const Outside> outside;
    /// What wall clocks say at time 0: 2026-01-01T00:00:00Z, or when the cluster began to serve.
    core::WallTime time_zero{1'767'225'600'000};
    std::vector<Fault> acts;  ///< that somebody asked for meanwhile: numbered behind `faults`
    /// By topic: the settings on which promises rest, at the weakest that they ever were.
    std::map<std::string, Settings, std::less<>> topic_settings;
    bool producers_share_a_name = false;  ///< one client.id has had several producer ids
    bool nobody_connected = false;        ///< the cluster served, but no real client came
    friend bool operator==(const Came&, const Came&) { return true; }
};

struct Scenario {
    Scenario();
    Scenario(const Scenario&);
    Scenario(Scenario&&) noexcept;
    Scenario& operator=(const Scenario&);
    Scenario& operator=(Scenario&&) noexcept;
    ~Scenario();

    std::string id;
    Text title;
    Text summary;
    std::string group;
    std::vector<std::string> teaches;
    std::vector<std::string> source;
    std::uint64_t seed = 1;
    core::Duration duration;
    Until until;
    Settle settle = Settle::all;
    Cluster cluster;
    std::vector<Client> clients;    ///< in file order, families unfolded
    std::vector<Service> services;  ///< in file order
    std::vector<Fault> faults;      ///< in file order
    Expect expect;
    std::map<core::ApiKey, std::int16_t> versions;  ///< caps for clients
    std::vector<Choice> choices;
    std::vector<VariantInfo> variants;  ///< all that the file has
    std::string variant;                ///< the one that this is; empty: the story itself
    Others others;
    Came came;
    Remarks remarks;
    std::vector<FaultModel> fault_models;  ///< what `sweep` searches unless `--faults` is given
    friend bool operator==(const Scenario&, const Scenario&);

    const Topic* topic(std::string_view name) const;
    const Client* client(std::string_view id) const;
    /// Is this node a program from outside?
    bool is_real(std::string_view node) const;
    const Service* service(std::string_view id) const;
    /// By its number in events: the file's own, then what was asked for while it was served, or
    /// `edits`. Null: there is none.
    const Fault* fault(std::int32_t number, std::span<const Fault> edits = {}) const;
    /// A node's id by either of its names: the first of a family that grew from one instance is
    /// `billing` and `billing-1`.
    std::string node_called(std::string_view name) const;
    /// Every node's id: controllers, brokers, clients, services, each in order.
    std::vector<std::string> node_ids() const;
};

}  // namespace brokerscope::sim::scenario
