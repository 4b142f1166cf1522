#pragma once
// What an operator has deployed after some steps of a script, and the scenario that says so.
//
// A scenario declares each client once, with its settings. A client with new settings is therefore
// a new node: `producer-1` stops, and `producer-1-v2` starts.

#include "sim/screen/sandbox/model/script.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::sandbox {

/// Why a command cannot be carried out.
enum class Refusal : std::uint8_t {
    at_minimum,
    at_maximum,
    no_change,
    too_few_brokers,   ///< for the replication factor
    too_few_replicas,  ///< for min.insync.replicas
    node_is_down,
    node_has_fault,    ///< this fault is already there
    client_has_fault,  ///< a client that would have to restart cleanly
    topic_not_ready,
    not_a_target,
    key_too_long,
    script_is_full,
    catching_up,
    value_too_long,
    not_possible_now,
    still_lasts,   ///< the end of a fault cannot be in the future
    does_not_fit,  ///< with an earlier fault or setting, the scenario would be invalid
};

struct Client {
    int number = 0;  ///< the 1 of producer-1
    int version = 0;
    std::string node;
};
struct Group {
    int number = 0;
    std::string name;
    std::vector<Client> consumers;
};
struct Topic {
    std::string base_name;
    int version = 1;
    std::string name;
    Settings settings;
    std::vector<Client> producers;
    std::vector<Group> groups;
};

/// A client as the scenario declares it.
struct DeclaredClient {
    std::string node;
    std::string topic;
    std::string group;  ///< empty: a producer
    Settings settings;
    core::Instant start;
    core::Instant stop = core::Instant::never();
    /// Its latest time without a running process, which lasts until `back`.
    core::Instant down = core::Instant::never();
    core::Instant back = core::Instant::never();
};

/// `producer-1-v2` has the number 1; 0 if the name has none.
int number_of(std::string_view node);
std::string broker_name(int number);
std::string controller_name(int number);

class Deployment {
public:
    /// After the steps up to and including `until`.
    explicit Deployment(const Script& script, core::Instant until = core::Instant::never());

    /// As far as the script alone can tell.
    std::optional<Refusal> refusal(const Command& command) const;
    /// Pre: it is not refused.
    void apply(const Step& step);

    int brokers() const { return brokers_; }
    int controllers() const { return controllers_; }
    /// Including those that were removed, which have the highest numbers.
    int brokers_ever() const { return static_cast<int>(broker_starts_.size()); }
    const std::vector<Topic>& topics() const { return topics_; }
    /// Those that the user has taken away from a topic.
    const std::set<std::string>& removed_groups() const { return removed_groups_; }
    /// The same cluster for a fresh start.
    Setup setup() const;
    bool has_fault(std::string_view node) const { return lasting_.contains(node); }

    /// Entries of the scenario's `faults`. A step only ever appends to them.
    const std::vector<std::string>& faults() const { return faults_; }
    /// Grows with every change to the scenario other than a fault that a running cluster can take.
    int revision() const { return revision_; }
    /// A scenario file whose producers stop at `last_send`, and whose main phase lasts until `end`.
    std::string scenario_text(core::Instant end,
                              core::Instant last_send = core::Instant::never()) const;
    /// Why that scenario cannot run. Only an `Inject` or one of `Setup::others` can be the cause.
    std::optional<std::string> mistake() const;

    /// False if it has acks=0.
    bool waits_for_acks(std::string_view producer) const;
    bool is_share_consumer(std::string_view node) const;

private:
    std::string share_groups_text() const;
    std::string with_other_settings(std::string text) const;
    struct Lasting {
        std::optional<Fault> fault;  ///< nothing: it was injected
        std::string id;
    };

    std::optional<Refusal> refuse(const Resize& resize) const;
    std::optional<Refusal> refuse(const Configure& change) const;
    std::optional<Refusal> refuse(const Send& send) const;
    std::optional<Refusal> refuse(const Strike& strike) const;
    std::optional<Refusal> refuse(const Restart& restart) const;
    std::optional<Refusal> refuse(const Inject& inject) const;
    bool any_has_fault(const std::vector<Client>& clients) const;
    bool any_has_fault(const std::vector<Group>& groups) const;
    const Topic* topic_of_producer(std::string_view node) const;
    bool is_node(std::string_view node) const;

    void carry_out(const Resize& resize);
    void carry_out(const Configure& change);
    void carry_out(const Send& send);
    void carry_out(const Strike& strike);
    void carry_out(const Restart& restart);
    void carry_out(const Inject& inject);
    void resize_brokers(bool grows);
    void add_topic(const TopicSetup& setup);
    void create(const Topic& topic);
    void add_group(Topic& topic, int consumers, core::Duration delay);
    void deploy(Client& client, const Topic& topic, const Group* group, core::Duration delay);
    void redeploy(Topic& topic, bool producers, bool consumers, core::Duration delay);
    void retire(const Client& client);
    void note_down(std::string_view node, core::Instant back);
    /// Returns its ID.
    std::string add_fault(std::string_view action, std::string_view end = {});
    std::string add_entry(std::string_view entry);

    core::Instant now_;
    std::uint64_t seed_;
    int brokers_;
    int controllers_;
    std::map<std::string, std::string> others_;
    std::vector<core::Instant> broker_starts_;
    std::vector<std::string> removals_;  ///< the faults that keep removed brokers down
    std::vector<Topic> topics_;
    std::vector<Topic> initial_topics_;
    std::set<std::string> removed_groups_;
    std::set<std::string> share_groups_;
    std::vector<DeclaredClient> clients_;
    std::vector<std::string> faults_;
    std::multimap<std::string, Lasting, std::less<>> lasting_;  ///< by node
    int topics_made_ = 0;
    int producers_made_ = 0;
    int groups_made_ = 0;
    int consumers_made_ = 0;
    int revision_ = 0;
};

}  // namespace brokerscope::sim::sandbox
