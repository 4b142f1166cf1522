#pragma once
// The small cluster, topic and clients that stand for a set of configuration files, and what had to
// be assumed to get them. Internal to this module.

#include "sim/audit/wording.h"

#include <map>

namespace brokerscope::sim::audit {

using config_files::ConfigFile;
using core::ConfigRole;

struct SetupValue {
    std::string written_name;  ///< may be librdkafka's name
    std::string written;       ///< in the terms of that name
    std::string value;         ///< in the terms of the Java name
    const ConfigFile* file = nullptr;
    config_files::Origin origin = {};
};

/// The modeled settings of a broker, topic or client.
struct SetupPart {
    ConfigRole role = ConfigRole::broker;
    std::string profile;                                    ///< of a client
    std::map<std::string, SetupValue, std::less<>> values;  ///< by Java name
    /// The file in which a new setting belongs; null if none describes this part.
    const ConfigFile* file = nullptr;

    /// The value in force, with the defaults of the client library; empty if there is none.
    std::string get(std::string_view name) const;
    /// 0 if the value is not a number.
    std::int64_t number(std::string_view name) const;
    void set(const std::string& name, const std::string& value);
    bool is_librdkafka() const { return profile.starts_with("librdkafka"); }
};

struct SetupBroker {
    std::int32_t id = 0;
    std::string rack;
};

/// Points into the files that it was made from.
struct Setup {
    SetupPart broker{ConfigRole::broker};  ///< of every broker
    SetupPart topic{ConfigRole::topic};
    SetupPart producer{ConfigRole::producer, "java-4.1"};
    SetupPart consumer{ConfigRole::consumer, "java-4.1"};
    core::Release release = core::default_release;  ///< of the brokers
    std::vector<SetupBroker> brokers;
    std::string topic_name = "events";
    std::int64_t partitions = 1;
    std::int64_t replication_factor = 1;
    /// The file that gives this topic its own replication factor, if one does.
    const ConfigFile* replication_file = nullptr;
    config_files::Origin replication_origin;
    std::vector<std::vector<std::int32_t>> replicas;  ///< empty: the controller assigns them
    /// If the application commits: after how many records, or 0 for after each poll.
    std::int64_t commit_every = 0;
    bool starts_at_first_assignment = false;  ///< the consumer commits its position then
    const std::vector<ConfigFile>* files = nullptr;

    SetupPart& part(ConfigRole role);
    const SetupPart& part(ConfigRole role) const;
    /// The topic's own value, or else the brokers'.
    std::string topic_setting(std::string_view name) const;
    /// Adds brokers up to `count`. If brokers have racks, each new one has its own.
    void grow_to(std::int64_t count);
    bool has_racks() const;
    bool is_transactional() const { return !producer.get("transactional.id").empty(); }
};

/// Something that can affect delivery and is not simulated. It turns a "no" into "not judged".
struct Gap {
    std::string key;
    config_files::Origin origin;
    std::string text;
    bool only_consumer = false;  ///< it cannot affect writes
    std::string entry = {};      ///< as in `Problem`
    std::string option = {};
};

/// `accept: {KEY: REASON}`, for the audit file.
std::string entry_to_accept(std::string_view key);

/// Something that fails already, without any fault.
struct Outage {
    std::string rule;
    config_files::Origin origin;
    std::string text;
};

struct Intake {
    Setup setup;
    std::vector<AuditedFile> files;
    std::vector<std::string> assumed;
    std::vector<Gap> gaps;
    std::vector<std::string> warnings;
    std::vector<Outage> outages;
    /// How a consumer can skip records, although no simulated fault makes it.
    std::vector<std::string> skip_risks;
    config_files::Origin origin;  ///< of the topic, or else of the first file
};

/// `topic` is one of those in `files`. Without it, `options.topic` or the least durable one counts.
std::expected<Intake, std::string> take_in(const std::vector<ConfigFile>& files,
                                           const AuditOptions& options,
                                           const config_files::Topic* topic = nullptr);

/// Whether the value that this broker or controller has for the setting counts.
bool is_read_by(const config_files::Broker& node, std::string_view name, core::Release release);

/// Whether __consumer_offsets rejects every write. Before KAFKA-15583, min.insync.replicas also
/// applies to a topic with fewer replicas.
bool blocks_consumer_groups(const Setup& setup);

/// A scenario without faults. `expect` is its YAML for that key.
std::string scenario_text(const Setup& setup, std::string_view id = "audit",
                          std::string_view title = "Audit", std::string_view expect = "{}");
/// The one that is searched. The audit reads the checks itself, so it names no guarantee.
std::string searched_text(const Setup& setup);

/// The settings that decide delivery, in one line.
std::string describe(const Setup& setup, const Wording& say);

}  // namespace brokerscope::sim::audit
