#include "core/base/int128.h"
#include "sim/scenario/read/bootstrap.h"
#include "sim/scenario/read/readers.h"
#include "sim/scenario/settings/profiles.h"
#include "sim/scenario/settings/settings.h"
#include "sim/scenario/share_groups.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::scenario {
namespace {

/// One `send` entry, and what contradicts itself in it.
class SendReader {
public:
    SendReader(const ShapedValue& view, Diagnostics& diagnostics,
               std::string_view default_topic = {})
        : view_(view), diagnostics_(diagnostics), default_topic_(default_topic) {}

    Send read() {
        read_keys(view_, send_, {diagnostics_});
        where();
        pace();
        value();
        if (view_["timestamp"].is_scalar()) timestamp(view_["timestamp"]);
        if (send_.transactions.end == Transactions::End::next && !send_.transactions.abort.empty())
            add(view_["transaction"]["abort"].place(),
                "\"abort\" cannot be combined with \"end: next\"; abort in the last entry");
        first_and_last();
        return std::move(send_);
    }

private:
    void add(Place place, std::string message) { diagnostics_.add(place, std::move(message)); }

    /// To a topic, or by direct calls.
    void where() {
        const bool calls = view_["calls"].in_file();
        if (!calls && !view_["topic"].in_file() && !default_topic_.empty())
            send_.topic = default_topic_;
        else if (calls == view_["topic"].in_file())
            add(calls ? view_["calls"].place() : view_.place(),
                "a send entry needs exactly one of \"topic\" and \"calls\"");
        if (calls && send_.partition)
            add(view_["partition"].place(), "\"partition\" requires \"topic\"");
    }

    void pace() {
        const ShapedValue start = view_["start"], from = view_["from"];
        if (start.in_file() && from.in_file())
            add(from.place(), "\"start\" and \"from\" mean the same; remove one of them");
        if (!start.in_file()) read_value(from, send_.start, {diagnostics_});
        if (send_.to && *send_.to <= send_.start)
            add(view_["to"].place(), "\"to\" must be later than the time of the first record");
        if (view_["every"].in_file() && view_["rate"].in_file())
            add(view_["rate"].place(),
                "\"every\" and \"rate\" both set the send rate; remove one of them");
        const std::int64_t rate = parse_rate(view_["rate"].text()).value_or(0);
        if (rate > 0) send_.every = core::seconds(1) / rate;
        if (!view_["count"].in_file()) count(rate);
    }

    /// As many records as fit before `to`.
    void count(std::int64_t rate) {
        const bool is_paced = view_["every"].in_file() || view_["rate"].in_file();
        if (!is_paced && !send_.to) return;  // one record
        if (!send_.to || send_.every.ns <= 0) {
            add(view_.place(),
                "the number of records is missing: add \"count\", or use \"to\" with \"every\" or "
                "\"rate\"");
            return;
        }
        const core::Duration span = *send_.to - send_.start;
        const core::Int128 fitting =
            rate > 0 ? core::Int128{span.ns} * rate / 1'000'000'000
                     : (core::Int128{span.ns} + send_.every.ns - 1) / send_.every.ns;
        if (fitting > record_count_max)
            add(view_.place(), fmt::format("this entry exceeds the limit of {} records; send fewer",
                                           record_count_max));
        send_.count =
            static_cast<std::int64_t>(std::clamp<core::Int128>(fitting, 1, record_count_max));
    }

    void value() {
        const ShapedValue value = view_["value"], size = view_["size"];
        if (value.in_file() && size.in_file())
            add(size.place(), "\"value\" and \"size\" cannot be combined; remove one of them");
        if (send_.size > value_bytes_max)
            add(size.place(),
                fmt::format("\"size\" must be at most {}", size_to_string(value_bytes_max)));
        send_.is_tombstone = value.is_null();
        std::string why;
        if (!value.in_file() && !size.in_file()) send_.value = Template::parse("{n}", why);
    }

    /// `now`, `now - 7d`, `now + 2h`, or an expression for the milliseconds since 1970.
    void timestamp(const ShapedValue& view) {
        if (!send_.calls.empty()) return add(view.place(), "\"timestamp\" requires \"topic\"");
        std::string text = view.string();
        std::erase(text, ' ');
        if (text == "now") return;
        const bool is_relative = text.starts_with("now-") || text.starts_with("now+");
        if (const auto shift = is_relative ? parse_duration(text.substr(4)) : std::nullopt) {
            send_.timestamp_shift = text[3] == '-' ? core::Duration{} - *shift : *shift;
            if (text[3] == '-' && shift->ns / 1'000'000 > Came{}.time_zero.value)
                add(view.place(), "this timestamp is before 1970; a run starts on January 1, 2026");
            return;
        }
        if (!send_.timestamp)
            return add(view.place(),
                       "timestamp: expected milliseconds since 1970, such as 1700000000000 or "
                       "\"1700000000000 + 1000 * n\", or a time such as \"now - 7d\"");
        for (const std::int64_t n : {std::int64_t{1}, send_.count})
            if (const auto made = send_.timestamp->evaluate(n); !made || *made < 0)
                return add(view.place(),
                           fmt::format("for n = {}, the timestamp {}", n,
                                       made ? "is negative" : to_string(made.error())));
    }

    /// Arithmetic is tried at both ends, where it overflows if it does at all in practice.
    void first_and_last() {
        for (const std::int64_t n : {std::int64_t{1}, send_.count}) {
            for (const auto& [name, text] :
                 {std::pair{"key", &send_.key}, {"value", &send_.value}}) {
                if (!*text) continue;
                if (const auto made = (*text)->expand(n); !made)
                    add(view_[name].place(),
                        fmt::format("for n = {}, the expression {}", n, to_string(made.error())));
            }
            if (!send_.number) continue;
            if (const auto made = send_.number->evaluate(n); !made)
                add(view_["number"].place(),
                    fmt::format("for n = {}, the expression {}", n, to_string(made.error())));
        }
    }

    static constexpr std::int64_t record_count_max = 1'000'000'000;
    static constexpr std::int64_t value_bytes_max = std::int64_t{100} << 20;
    const ShapedValue& view_;
    Diagnostics& diagnostics_;
    std::string_view default_topic_;
    Send send_;
};

ProducerSpec read_producer(const ShapedValue& view, const Cluster& cluster,
                           Diagnostics& diagnostics) {
    ProducerSpec producer;
    const ShapedValue settings = view["producer"];
    producer.config = read_producer_settings(view, diagnostics);
    if (const auto why =
            find_contradiction(core::ConfigRole::producer, view["profile"].text(), producer.config))
        diagnostics.add(settings.place(), *why);
    producer.send = read_script(view["transactions"], cluster, diagnostics);
    for (const ShapedValue& entry : view["send"].items_or_self())
        producer.send.push_back(SendReader(entry, diagnostics).read());
    for (const NamedValue& table : view["database"].own_entries())
        read_keys(table.value, producer.database.emplace_back(*table.name), {diagnostics});
    read_keys(view, producer, {diagnostics});
    return producer;
}

bool is_name_of_cluster(std::string_view id, const Cluster& cluster) {
    return std::ranges::find(cluster.brokers, id, &Broker::id) != cluster.brokers.end() ||
           std::ranges::find(cluster.controllers, id, &Controller::id) != cluster.controllers.end();
}

/// A name for a new node: not another's, and no word of the format.
void check_free(std::string_view id, bool is_taken, Place place, Diagnostics& diagnostics) {
    if (is_taken || is_reserved_name(id))
        diagnostics.add(place,
                        fmt::format("\"{}\" is {}; choose another name", id,
                                    is_taken ? "the name of another node" : "a reserved name"));
}

/// What belongs to one half of a client needs that half.
void check_halves(const ShapedValue& view, bool produces,
                  const std::optional<ConsumerSpec>& consumer, Diagnostics& diagnostics) {
    const bool consumes = consumer.has_value();
    const bool emits = consumes && !consumer->process.emit.empty();
    const bool writes =
        produces || emits || (consumes && consumer->process.on_error == OnError::dead_letter);
    const auto needs = [&](std::string_view key, bool half, std::string_view what) {
        if (view[key].in_file() && !half)
            diagnostics.add(view[key].place(), fmt::format("\"{}\" requires \"{}\"", key, what));
    };
    if (produces && consumes && consumer->process.on_error == OnError::dead_letter)
        diagnostics.add(view["process"]["on.error"].place(),
                        "a dead-letter topic for a client that also has \"send\" is not modeled "
                        "yet; use two clients");
    if (produces && emits)
        diagnostics.add(view["process"]["emit"].place(),
                        "\"emit\" for a client that also has \"send\" is not modeled yet; use two "
                        "clients");
    needs("producer", writes, "send");
    needs("on.failure", produces, "send");
    needs("database", produces, "send");
    needs("on.restart", produces, "send");
    needs("close.timeout", produces, "send");
    needs("seek", consumes, "subscribe");
    needs("consumer", consumes, "subscribe");
    needs("share-consumer", consumes, "subscribe");
    needs("process", consumes, "subscribe");
    const bool is_outside = view["profile"].string() == Client::outside;
    if (is_outside && (produces || consumes))
        diagnostics.add(view["profile"].place(),
                        "\"profile: outside\" stands for a real application; remove \"send\", "
                        "\"subscribe\" and \"assign\"");
    if (!is_outside && !produces && !consumes && view.is_map())
        diagnostics.add(view.place(), "a client needs \"send\", \"subscribe\" or \"assign\"");
}

/// An outbox stores only keys and values, and its relay creates the records.
void check_outbox_timestamp(const ShapedValue& send, const Client& client,
                            Diagnostics& diagnostics) {
    if (!client.producer || !send["timestamp"].in_file()) return;
    for (const DatabaseSpec& table : client.producer->database)
        if (table.write == DatabaseSpec::Write::outbox && table.topic == send["topic"].text())
            diagnostics.add(send["timestamp"].place(),
                            "\"timestamp\" is not modeled yet for records that go through an "
                            "outbox; remove it");
}

/// `settings`: the client's own, as they stand in the file.
void check_bootstrap(const ShapedValue& settings, const Settings& config, const Cluster& cluster,
                     Diagnostics& diagnostics) {
    const auto servers = config.find("bootstrap.servers");
    if (servers == config.end()) return;
    const auto brokers = bootstrap_brokers(servers->second, cluster);
    if (!brokers) diagnostics.add(settings.place(), brokers.error());
}

}  // namespace

Settings read_producer_settings(const ShapedValue& client, Diagnostics& diagnostics) {
    const ShapedValue view = client["producer"];
    const std::string_view profile = client["profile"].text();
    Settings settings = with_profile(read_settings(view, core::ConfigRole::producer), profile,
                                     core::ConfigRole::producer);
    if (!profile.starts_with("librdkafka") && profile != "sarama" &&
        settings.erase("partitioner") > 0)
        diagnostics.remark(view.place(),
                           "partitioner: the Java client ignores this librdkafka setting; use "
                           "\"partitioner.class\", or \"profile: librdkafka-2.0\"");
    for (std::string& said : take_as_before(settings, core::ConfigRole::producer))
        diagnostics.remark(view.place(), std::move(said));
    return settings;
}

Send read_send(const ShapedValue& view, Diagnostics& diagnostics) {
    return SendReader(view, diagnostics).read();
}

Send read_send(const ShapedValue& view, std::string_view default_topic, Diagnostics& diagnostics) {
    return SendReader(view, diagnostics, default_topic).read();
}

void check_send_partition(const ShapedValue& send, const DeclaredNames& names) {
    const Topic* topic = names.topic(send["topic"].text());
    const ShapedValue partition = send["partition"];
    if (topic != nullptr && partition.in_file())
        names.check_partition({topic->name, partition.small_integer()}, partition.place());
}

namespace {

/// One name is one database, with one inbox. A record that it knows has no effect for any client.
void check_shared_database(const ShapedValue& view, const Process& process,
                           const std::vector<Client>& earlier, Diagnostics& diagnostics) {
    if (!process.sink || process.sink->table.empty()) return;
    const auto first = std::ranges::find_if(earlier, [&](const Client& other) {
        return other.consumer && other.consumer->process.sink &&
               other.consumer->process.sink->table == process.sink->table;
    });
    if (first == earlier.end()) return;
    const auto& consumer = first->consumer;
    ASSERT(consumer.has_value());
    const Process& other = consumer->process;
    ASSERT(other.sink.has_value());
    const std::string_view key = other.effect != process.effect             ? "effect"
                                 : other.sink->inbox != process.sink->inbox ? "inbox"
                                 : other.sink->ttl != process.sink->ttl     ? "ttl"
                                                                            : "";
    if (key.empty()) return;
    diagnostics.add(view["sink"]["sqlite"].place(),
                    fmt::format("the client \"{}\" also uses the database \"{}\", but with a "
                                "different \"{}\"; give both clients the same \"{}\", or give "
                                "this database another name",
                                first->family, process.sink->table, key, key));
}

}  // namespace

std::vector<Client> read_clients(const ShapedValue& view, const ShapedValue& faults,
                                 const Cluster& cluster, Diagnostics& diagnostics) {
    std::vector<Client> clients;
    const auto add = [&](Client client, Place place) {
        const bool is_taken = is_name_of_cluster(client.id, cluster) ||
                              std::ranges::find(clients, client.id, &Client::id) != clients.end();
        check_free(client.id, is_taken, place, diagnostics);
        clients.push_back(std::move(client));
    };
    for (const NamedValue& entry : view.own_entries()) {
        const ShapedValue& body = entry.value;
        Client client;
        client.family = *entry.name;
        read_keys(body, client, {diagnostics});
        if (!body["profile"].in_file() && cluster.fixes.release() != core::default_release)
            client.profile = Client::java;
        const bool produces = body["send"].in_file() || body["transactions"].in_file();
        const bool consumes = body["assign"].in_file() || body["subscribe"].in_file();
        if (produces) client.producer = read_producer(body, cluster, diagnostics);
        if (consumes) client.consumer = read_consumer(body, diagnostics);
        if (produces)
            check_bootstrap(body["producer"], client.producer->config, cluster, diagnostics);
        if (consumes) {
            if (const auto own = cluster.groups.find(client.consumer->group());
                own != cluster.groups.end())
                client.consumer->group_config = own->second;
            check_shared_database(body["process"], client.consumer->process, clients, diagnostics);
            check_share_consumer(body, *client.consumer, cluster, clients, diagnostics);
            check_bootstrap(body[settings_key(*client.consumer)], client.consumer->config, cluster,
                            diagnostics);
            check_bootstrap(body["producer"], client.consumer->output, cluster, diagnostics);
        }
        check_halves(body, produces, client.consumer, diagnostics);
        check_transactions(body, faults, client, diagnostics);
        for (const ShapedValue& send : body["send"].items_or_self())
            check_outbox_timestamp(send, client, diagnostics);
        for_each_action(faults, "send", [&](const ShapedValue& send) {
            if (send["client"].text() == client.family)
                check_outbox_timestamp(send, client, diagnostics);
        });
        const std::int32_t instances = std::clamp(body["instances"].small_integer(), 0, 100);
        std::int32_t most = std::max(instances, 1);
        for_each_action(faults, "scale", [&](const ShapedValue& scale) {
            if (scale["client"].text() == client.family)
                most = std::max(most, std::clamp(scale["instances"].small_integer(), 0, 100));
        });
        for (std::int32_t i = 1; i <= most; ++i) {
            const bool alone = i == 1 && instances <= 1;
            client.id = alone ? client.family : fmt::format("{}-{}", client.family, i);
            client.dormant = i > instances || client.profile == Client::outside;
            add(client, entry.place);
        }
    }
    return clients;
}

std::vector<Service> read_services(const ShapedValue& view, const Scenario& scenario,
                                   Diagnostics& diagnostics) {
    std::vector<Service> services;
    for (const NamedValue& entry : view.own_entries()) {
        Service service{.id = *entry.name};
        read_keys(entry.value, service, {diagnostics});
        check_free(service.id,
                   is_name_of_cluster(service.id, scenario.cluster) ||
                       scenario.client(service.id) != nullptr,
                   entry.place, diagnostics);
        services.push_back(std::move(service));
    }
    return services;
}

void check_declared(const ShapedValue& view, const DeclaredNames& names) {
    const Shape& shape = view.shape();
    if (view.is_map()) {
        for (const Entry& entry : view.node()->entries)
            if (const Key* key = shape.key(entry.key)) check_declared(view[*key], names);
        for (const NamedValue& entry : view.own_entries()) check_declared(entry.value, names);
    } else if (shape.item != nullptr) {
        for (const ShapedValue& item : view.items_or_self()) check_declared(item, names);
    } else if (&shape == &topic_name_shape && is_topic_name(view.text())) {
        names.check_topic(view.text(), view.place());
    } else if (&shape == &service_name_shape) {
        names.check_service(view.text(), view.place());
    } else if (&shape == &partition_shape && parse_partition(view.text())) {
        names.check_partition(view.partition(), view.place());
    } else if (&shape == &record_shape) {
        if (const auto record = parse_record(view.text()))
            names.check_record(*record, view.place());
    }
}

void check_client_names(const ShapedValue& view, const DeclaredNames& names) {
    check_declared(view, names);
    for (const NamedValue& client : view.own_entries()) {
        for (const ShapedValue& send : send_entries(client.value))
            check_send_partition(send, names);
        for (const NamedValue& table : client.value["database"].own_entries())
            names.check_topic(*table.name, table.place);
    }
}

}  // namespace brokerscope::sim::scenario
