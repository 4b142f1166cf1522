#pragma once
// What a user has done in the sandbox: the cluster at the start, and commands at moments of virtual
// time. A script determines the whole run.

#include "core/base/time.h"

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace brokerscope::sim::sandbox {

inline constexpr int brokers_max = 20;
inline constexpr int controllers_max = 5;
inline constexpr int topics_max = 6;
inline constexpr int partitions_max = 200;
inline constexpr int replicas_max = 5;
inline constexpr int producers_max = 4;   ///< of a topic
inline constexpr int groups_max = 3;      ///< of a topic
inline constexpr int consumers_max = 30;  ///< of a group
inline constexpr std::size_t key_bytes_max = 64;
inline constexpr std::size_t value_bytes_max = 256;
inline constexpr core::Instant time_max{core::seconds(std::int64_t{7} * 24 * 3600).ns};

/// The network is slow on purpose, so that a message can be watched and a node hit in time.
inline constexpr core::Duration client_latency = core::milliseconds(250);
inline constexpr core::Duration replication_latency = core::milliseconds(600);
inline constexpr int offsets_partitions = 3;  ///< of __consumer_offsets
/// Records that are sent automatically take turns with the keys user-1331 to user-1342.
inline constexpr int first_user = 1331;
inline constexpr int users = 12;

enum class Acks : std::uint8_t { none, leader, all };
inline constexpr std::array<std::string_view, 3> acks_words{"0", "1", "all"};
enum class CommitMode : std::uint8_t { automatic, before, after };
inline constexpr std::array<std::string_view, 3> commit_words{"auto", "before", "after"};

/// What is configured for a topic and its clients.
struct Settings {
    int partitions = 2;
    int replication_factor = 2;
    int min_insync_replicas = 1;
    Acks acks = Acks::leader;
    bool idempotence = false;
    CommitMode commit = CommitMode::after;
    bool sends_by_hand = false;  ///< otherwise, each producer also sends a record every second
    /// One bit for each of the topic's groups. A script has share groups only from its start,
    /// because they need another version of Kafka.
    int share_groups = 0;

    bool is_share_group(std::size_t place) const { return (share_groups >> place & 1) != 0; }
    friend bool operator==(const Settings&, const Settings&) = default;
};

/// A topic with its producers and consumer groups.
struct TopicSetup {
    Settings settings;
    int producers = 1;
    std::vector<int> groups{1};  ///< the number of consumers in each
    friend bool operator==(const TopicSetup&, const TopicSetup&) = default;
};

struct Setup {
    int brokers = 2;
    std::vector<TopicSetup> topics{TopicSetup{}};
    int controllers = 1;
    /// The settings that have no control, as YAML by path. A path starts with `cluster`, or with
    /// `topics`, `producers` or `consumers`, and then holds for all of those. See start_settings.h.
    std::map<std::string, std::string> others = {};
    friend bool operator==(const Setup&, const Setup&) = default;
};

/// Adds or removes one of something. `topic` and `group` are places among those that exist.
/// The voters of a quorum are static, so another number of controllers starts a new script.
struct Resize {
    enum class Of : std::uint8_t { brokers, topics, producers, groups, consumers, controllers };
    Of of = Of::brokers;
    bool grows = true;
    std::size_t topic = 0;
    std::size_t group = 0;
    Settings settings = {};  ///< of a new topic; it gets no more replicas than there are brokers
};
/// Client settings take effect by a restart, `min.insync.replicas` by a config change, and the
/// replication factor by a reassignment. With fewer partitions, a new topic replaces the old one.
struct Configure {
    std::size_t topic = 0;
    Settings settings;
    /// For another replication factor: the brokers of each partition. The sandbox fills it in.
    std::vector<std::vector<int>> assignment = {};
};
struct Send {
    std::string producer;
    std::string key;         ///< empty: none
    std::string value = {};  ///< empty: a number
};

enum class Fault : std::uint8_t { crash, power_loss, isolate, pause, drop_request, drop_response };
inline bool is_drop(Fault fault) {
    return fault == Fault::drop_request || fault == Fault::drop_response;
}
/// It lasts until a `Restart` of the node. A drop hits the node's next Produce or OffsetCommit.
struct Strike {
    Fault fault = Fault::crash;
    std::string node;
};
/// Ends the node's faults. A node without any is stopped cleanly and started again.
struct Restart {
    std::string node;
};
/// Any other fault of a scenario.
struct Inject {
    std::string node;    ///< whose menu has offered it
    std::string entry;   ///< of `faults`, from `do:` on and without the closing brace
    bool lasts = false;  ///< until a `Restart` of the node
};

using Command = std::variant<Resize, Configure, Send, Strike, Restart, Inject>;

struct Step {
    core::Instant time;
    Command command;
};

struct Script {
    Setup start;
    std::uint64_t seed = 1;
    /// Entries of a scenario's `faults` that the fault search has placed. They end by themselves.
    std::vector<std::string> found;
    std::vector<Step> steps;  ///< in order of time
};

}  // namespace brokerscope::sim::sandbox
