#include "sim/screen/sandbox/model/deployment.h"

#include "core/base/assert.h"
#include "sim/scenario/values.h"
#include "sim/scenario/yaml/yaml_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <charconv>

namespace brokerscope::sim::sandbox {

namespace {

/// A scenario may have 1,000 faults, and only a reassignment adds more than 100 at a time.
constexpr std::size_t faults_max = 900;
/// Keeps the file below its limit of 1 MiB, and its producers below that of 100 million records.
constexpr std::size_t clients_max = 1500;
constexpr std::ptrdiff_t declared_producers_max = 150;
constexpr core::Duration restart_delay = core::seconds(1);
/// Clients of a new topic start when it exists.
constexpr core::Duration creation_delay = core::seconds(2);

std::string versioned(const std::string& name, int version) {
    return version == 1 ? name : fmt::format("{}-v{}", name, version);
}

std::string topic_name(int number) {
    constexpr std::array names{"orders", "payments", "shipments", "refunds", "invoices", "alerts"};
    const auto place = static_cast<std::size_t>(number);
    return place < names.size() ? names[place] : fmt::format("topic{}", number + 1);
}

std::optional<Refusal> within(std::ptrdiff_t wanted, int least, int most) {
    if (wanted < least) return Refusal::at_minimum;
    if (wanted > most) return Refusal::at_maximum;
    return std::nullopt;
}

bool needs_new_topic(const Settings& before, const Settings& after) {
    return after.partitions < before.partitions;
}

bool restarts_producers(const Settings& before, const Settings& after) {
    return needs_new_topic(before, after) || after.acks != before.acks ||
           after.idempotence != before.idempotence || after.sends_by_hand != before.sends_by_hand;
}

bool restarts_consumers(const Settings& before, const Settings& after) {
    return needs_new_topic(before, after) || after.commit != before.commit;
}

/// The filter for the next message of the node that carries records or offsets.
std::string dropped_message(const Strike& strike, bool is_share) {
    const bool is_request = strike.fault == Fault::drop_request;
    const bool is_broker = strike.node.starts_with("broker");
    return fmt::format("{{api: {}, kind: {}, {}: {}}}",
                       is_share                              ? "ShareAcknowledge"
                       : strike.node.starts_with("consumer") ? "OffsetCommit"
                                                             : "Produce",
                       is_request ? "request" : "response", is_request == is_broker ? "to" : "from",
                       strike.node);
}

}  // namespace

int number_of(std::string_view node) {
    node.remove_prefix(node.find('-') + 1);
    int number = 0;
    std::from_chars(node.data(), node.data() + node.size(), number);
    return number;
}

std::string broker_name(int number) { return fmt::format("broker-{}", number); }
std::string controller_name(int number) { return fmt::format("controller-{}", number); }

Deployment::Deployment(const Script& script, core::Instant until)
    : seed_(script.seed),
      brokers_(script.start.brokers),
      controllers_(script.start.controllers),
      others_(script.start.others),
      broker_starts_(static_cast<std::size_t>(brokers_)),
      faults_(script.found) {
    for (const TopicSetup& topic : script.start.topics) add_topic(topic);
    initial_topics_ = topics_;
    for (const Step& step : script.steps)
        if (step.time <= until) apply(step);
}

bool Deployment::waits_for_acks(std::string_view producer) const {
    const auto client = std::ranges::find(clients_, producer, &DeclaredClient::node);
    return client == clients_.end() || client->settings.acks != Acks::none;
}

Setup Deployment::setup() const {
    Setup setup{.brokers = brokers_, .topics = {}, .controllers = controllers_, .others = others_};
    for (const Topic& topic : topics_) {
        TopicSetup& same = setup.topics.emplace_back(
            TopicSetup{topic.settings, static_cast<int>(topic.producers.size()), {}});
        for (const Group& group : topic.groups)
            same.groups.push_back(static_cast<int>(group.consumers.size()));
    }
    return setup;
}

// What is refused.

std::optional<Refusal> Deployment::refusal(const Command& command) const {
    if (faults_.size() >= faults_max || clients_.size() >= clients_max ||
        std::ranges::count(clients_, "", &DeclaredClient::group) >= declared_producers_max)
        return Refusal::script_is_full;
    return std::visit([&](const auto& one) { return refuse(one); }, command);
}

bool Deployment::any_has_fault(const std::vector<Client>& clients) const {
    return std::ranges::any_of(clients, [&](const Client& one) { return has_fault(one.node); });
}

bool Deployment::any_has_fault(const std::vector<Group>& groups) const {
    return std::ranges::any_of(groups,
                               [&](const Group& one) { return any_has_fault(one.consumers); });
}

std::optional<Refusal> Deployment::refuse(const Resize& resize) const {
    using Of = Resize::Of;
    if (resize.topic >= topics_.size()) return Refusal::not_a_target;
    const Topic& topic = topics_[resize.topic];
    const int change = resize.grows ? 1 : -1;
    const auto check = [&](const auto& things, int least, int most,
                           const auto& has_fault) -> std::optional<Refusal> {
        if (const auto limit = within(std::ssize(things) + change, least, most)) return limit;
        if (!resize.grows && has_fault()) return Refusal::client_has_fault;
        return std::nullopt;
    };
    if (resize.of == Of::controllers) return within(controllers_ + change, 1, controllers_max);
    if (resize.of == Of::brokers) {
        if (const auto limit = within(brokers_ + change, 1, brokers_max)) return limit;
        if (resize.grows) return std::nullopt;
        if (has_fault(broker_name(brokers_))) return Refusal::node_has_fault;
        for (const Topic& one : topics_)
            if (one.settings.replication_factor >= brokers_) return Refusal::too_few_brokers;
        return std::nullopt;
    }
    if (resize.of == Of::topics)
        return check(topics_, 1, topics_max,
                     [&] { return any_has_fault(topic.producers) || any_has_fault(topic.groups); });
    if (resize.of == Of::producers)
        return check(topic.producers, 1, producers_max,
                     [&] { return has_fault(topic.producers.back().node); });
    if (resize.group >= topic.groups.size()) return Refusal::not_a_target;
    const Group& group = topic.groups[resize.group];
    if (resize.of == Of::groups)
        return check(topic.groups, 1, groups_max, [&] { return any_has_fault(group.consumers); });
    return check(group.consumers, 0, consumers_max,
                 [&] { return has_fault(group.consumers.back().node); });
}

std::optional<Refusal> Deployment::refuse(const Configure& change) const {
    if (change.topic >= topics_.size()) return Refusal::not_a_target;
    const Topic& topic = topics_[change.topic];
    const Settings& wanted = change.settings;
    if (wanted == topic.settings || (wanted.idempotence && wanted.acks != Acks::all))
        return Refusal::no_change;
    for (const auto limit : {within(wanted.partitions, 1, partitions_max),
                             within(wanted.replication_factor, 1, replicas_max),
                             within(wanted.min_insync_replicas, 1, replicas_max)})
        if (limit) return limit;
    if (wanted.replication_factor > brokers_) return Refusal::too_few_brokers;
    if (wanted.min_insync_replicas > wanted.replication_factor) return Refusal::too_few_replicas;
    if (wanted.replication_factor != topic.settings.replication_factor &&
        faults_.size() + static_cast<std::size_t>(wanted.partitions) > faults_max)
        return Refusal::script_is_full;
    if ((restarts_producers(topic.settings, wanted) && any_has_fault(topic.producers)) ||
        (restarts_consumers(topic.settings, wanted) && any_has_fault(topic.groups)))
        return Refusal::client_has_fault;
    return std::nullopt;
}

const Topic* Deployment::topic_of_producer(std::string_view node) const {
    for (const Topic& topic : topics_)
        if (std::ranges::count(topic.producers, node, &Client::node) > 0) return &topic;
    return nullptr;
}

bool Deployment::is_share_consumer(std::string_view node) const {
    const auto client = std::ranges::find(clients_, node, &DeclaredClient::node);
    return client != clients_.end() && share_groups_.contains(client->group);
}

bool Deployment::is_node(std::string_view node) const {
    if (const int number = number_of(node); node == broker_name(number))
        return number >= 1 && number <= brokers_;
    if (const int number = number_of(node); node == controller_name(number))
        return number >= 1 && number <= controllers_;
    for (const Topic& topic : topics_)
        for (const Group& group : topic.groups)
            if (std::ranges::count(group.consumers, node, &Client::node) > 0) return true;
    return topic_of_producer(node) != nullptr;
}

std::optional<Refusal> Deployment::refuse(const Send& send) const {
    if (topic_of_producer(send.producer) == nullptr) return Refusal::not_a_target;
    if (send.key.size() > key_bytes_max) return Refusal::key_too_long;
    if (send.value.size() > value_bytes_max) return Refusal::value_too_long;
    return std::nullopt;
}

std::optional<Refusal> Deployment::refuse(const Strike& strike) const {
    if (!is_node(strike.node)) return Refusal::not_a_target;
    if (is_drop(strike.fault) && strike.node.starts_with("controller"))
        return Refusal::not_a_target;
    const auto [first, last] = lasting_.equal_range(strike.node);
    if (std::any_of(first, last, [&](const auto& one) { return one.second.fault == strike.fault; }))
        return Refusal::node_has_fault;
    return std::nullopt;
}

std::optional<Refusal> Deployment::refuse(const Restart& restart) const {
    return is_node(restart.node) ? std::nullopt : std::optional(Refusal::not_a_target);
}

std::optional<Refusal> Deployment::refuse(const Inject& inject) const {
    return refuse(Restart{inject.node});
}

// What a command does.

void Deployment::apply(const Step& step) {
    now_ = step.time;
    std::visit([&](const auto& one) { carry_out(one); }, step.command);
}

std::string Deployment::add_entry(std::string_view entry) {
    std::string id = fmt::format("action-{}", faults_.size() + 1);
    faults_.push_back(fmt::format("{{id: {}, at: {}, {}}}", id,
                                  scenario::to_string(now_ - core::Instant{}), entry));
    return id;
}

std::string Deployment::add_fault(std::string_view action, std::string_view end) {
    return add_entry(fmt::format("do: {{{}}}{}{}", action, end.empty() ? "" : ", ", end));
}

void Deployment::retire(const Client& client) {
    const auto declared = std::ranges::find(clients_, client.node, &DeclaredClient::node);
    if (declared == clients_.end()) return;
    ++revision_;
    if (declared->start >= now_) {
        clients_.erase(declared);
        return;
    }
    declared->stop = now_;
    add_fault(fmt::format("scale: {{client: {}, instances: 0}}", client.node));
}

/// `group` is null for a producer.
void Deployment::deploy(Client& client, const Topic& topic, const Group* group,
                        core::Duration delay) {
    retire(client);
    ++revision_;
    client.node =
        versioned(fmt::format("{}-{}", group != nullptr ? "consumer" : "producer", client.number),
                  ++client.version);
    clients_.push_back({client.node, topic.name, group != nullptr ? group->name : "",
                        topic.settings, now_ + delay});
}

void Deployment::redeploy(Topic& topic, bool producers, bool consumers, core::Duration delay) {
    for (Client& producer : topic.producers)
        if (producers) deploy(producer, topic, nullptr, delay);
    for (Group& group : topic.groups)
        for (Client& consumer : group.consumers)
            if (consumers) deploy(consumer, topic, &group, delay);
}

void Deployment::create(const Topic& topic) {
    add_fault(
        fmt::format("create-topic: {{topic: {}, partitions: {}, replication.factor: {}, "
                    "config: {{min.insync.replicas: {}}}}}",
                    topic.name, topic.settings.partitions, topic.settings.replication_factor,
                    topic.settings.min_insync_replicas));
}

void Deployment::add_group(Topic& topic, int consumers, core::Duration delay) {
    ++groups_made_;
    Group& group =
        topic.groups.emplace_back(Group{groups_made_, fmt::format("group-{}", groups_made_), {}});
    if (topic.settings.is_share_group(topic.groups.size() - 1)) share_groups_.insert(group.name);
    for (int i = 0; i < consumers; ++i)
        deploy(group.consumers.emplace_back(Client{++consumers_made_}), topic, &group, delay);
}

void Deployment::add_topic(const TopicSetup& setup) {
    const std::string name = topic_name(topics_made_++);
    Topic& topic = topics_.emplace_back(Topic{name, 1, name, setup.settings, {}, {}});
    topic.settings.share_groups %= 1 << setup.groups.size();
    const bool is_later = now_ > core::Instant{};
    if (is_later) create(topic);
    const core::Duration delay = is_later ? creation_delay : core::Duration{};
    for (int i = 0; i < setup.producers; ++i)
        deploy(topic.producers.emplace_back(Client{++producers_made_}), topic, nullptr, delay);
    for (const int consumers : setup.groups) add_group(topic, consumers, delay);
}

/// A removed broker is shut down. It is the first to come back, with the replicas that it had.
void Deployment::resize_brokers(bool grows) {
    if (!grows) {
        removals_.push_back(add_fault("shutdown: " + broker_name(brokers_--)));
        return;
    }
    ++brokers_;
    if (removals_.empty()) {
        broker_starts_.push_back(now_);
        ++revision_;
        return;
    }
    add_fault("heal: " + removals_.back());
    removals_.pop_back();
}

void Deployment::carry_out(const Resize& resize) {
    using Of = Resize::Of;
    Topic& topic = topics_[resize.topic];
    const auto retire_all = [&](const std::vector<Client>& clients) {
        for (const Client& client : clients) retire(client);
    };
    ASSERT(resize.of != Of::controllers, "that starts a new script");
    if (resize.of == Of::brokers) return resize_brokers(resize.grows);
    if (resize.of == Of::topics) {
        if (resize.grows) {
            TopicSetup setup{resize.settings};
            setup.settings.share_groups = 0;
            int& replicas = setup.settings.replication_factor;
            replicas = std::min(replicas, brokers_);
            return add_topic(setup);
        }
        retire_all(topic.producers);
        for (const Group& group : topic.groups) retire_all(group.consumers);
        add_fault("delete-topic: " + topic.name);
        topics_.erase(topics_.begin() + static_cast<std::ptrdiff_t>(resize.topic));
        return;
    }
    if (resize.of == Of::groups) {
        if (resize.grows) return add_group(topic, 1, {});
        retire_all(topic.groups[resize.group].consumers);
        removed_groups_.insert(topic.groups[resize.group].name);
        int& bits = topic.settings.share_groups;
        bits = bits % (1 << resize.group) + (bits >> (resize.group + 1) << resize.group);
        topic.groups.erase(topic.groups.begin() + static_cast<std::ptrdiff_t>(resize.group));
        return;
    }
    Group* group = resize.of == Of::consumers ? &topic.groups[resize.group] : nullptr;
    std::vector<Client>& clients = group != nullptr ? group->consumers : topic.producers;
    if (resize.grows) {
        const int number = group != nullptr ? ++consumers_made_ : ++producers_made_;
        return deploy(clients.emplace_back(Client{number}), topic, group, {});
    }
    retire(clients.back());
    clients.pop_back();
}

void Deployment::carry_out(const Configure& change) {
    Topic& topic = topics_[change.topic];
    const Settings before = std::exchange(topic.settings, change.settings);
    topic.settings.share_groups = before.share_groups;
    const Settings& after = topic.settings;
    if (needs_new_topic(before, after)) {
        add_fault("delete-topic: " + topic.name);
        topic.name = versioned(topic.base_name, ++topic.version);
        create(topic);
        return redeploy(topic, true, true, creation_delay);
    }
    if (after.partitions > before.partitions) {
        add_fault(
            fmt::format("add-partitions: {{topic: {}, to: {}}}", topic.name, after.partitions));
        ++revision_;
    }
    if (after.min_insync_replicas != before.min_insync_replicas)
        add_fault(fmt::format("set-config: {{topic: {}, config: {{min.insync.replicas: {}}}}}",
                              topic.name, after.min_insync_replicas));
    for (int index = 0; const std::vector<int>& brokers : change.assignment)
        add_fault(fmt::format("reassign: {{partition: {}/{}, replicas: [{}]}}", topic.name, index++,
                              fmt::join(brokers, ", ")));
    redeploy(topic, restarts_producers(before, after), restarts_consumers(before, after),
             restart_delay);
}

void Deployment::carry_out(const Send& send) {
    const auto field = [](std::string_view name, std::string_view text) {
        std::string literal;  // a single brace would start an expression
        for (const char sign : text) literal.append(sign == '{' || sign == '}' ? 2 : 1, sign);
        return text.empty() ? "" : fmt::format(", {}: {}", name, scenario::yaml_scalar(literal));
    };
    add_fault(fmt::format("send: {{client: {}, topic: {}{}{}}}", send.producer,
                          topic_of_producer(send.producer)->name, field("key", send.key),
                          field("value", send.value)));
}

void Deployment::note_down(std::string_view node, core::Instant back) {
    const auto client = std::ranges::find(clients_, node, &DeclaredClient::node);
    if (client == clients_.end()) return;
    client->down = client->back <= now_ ? now_ : std::min(client->down, now_);
    client->back = back;
}

void Deployment::carry_out(const Strike& strike) {
    if (is_drop(strike.fault)) {
        const std::string message = dropped_message(strike, is_share_consumer(strike.node));
        add_fault("lose: " + message, fmt::format("until: {{message.lost: {}}}", message));
        return;
    }
    const std::string action =
        strike.fault == Fault::power_loss
            ? fmt::format("power-loss: {{node: {}, keep: none}}", strike.node)
            : fmt::format("{}: {}",
                          strike.fault == Fault::crash     ? "crash"
                          : strike.fault == Fault::isolate ? "isolate"
                                                           : "pause",
                          strike.node);
    lasting_.emplace(strike.node, Lasting{strike.fault, add_fault(action)});
    if (strike.fault != Fault::isolate) note_down(strike.node, core::Instant::never());
}

void Deployment::carry_out(const Inject& inject) {
    std::string id = add_entry(inject.entry);
    if (inject.lasts) lasting_.emplace(inject.node, Lasting{std::nullopt, std::move(id)});
}

void Deployment::carry_out(const Restart& restart) {
    const auto [first, last] = lasting_.equal_range(restart.node);
    if (first == last) add_fault("shutdown: " + restart.node, "for: 5s");
    note_down(restart.node, first == last ? now_ + core::seconds(5) : now_);
    for (auto one = first; one != last; ++one) add_fault("heal: " + one->second.id);
    lasting_.erase(first, last);
}

}  // namespace brokerscope::sim::sandbox
