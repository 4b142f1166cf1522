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
        where();
        pace();
        if (view_["key"].in_file()) send_.key = read_template(view_["key"]);
        value();
        if (view_["timestamp"].is_scalar()) timestamp(view_["timestamp"]);
        if (view_["number"].in_file()) {
            std::string why;
            send_.number = Expression::parse(view_["number"].text(), why);
        }
        send_.wait = view_["wait"].boolean();
        send_.transactions = read_transactions(view_["transaction"], diagnostics_);
        first_and_last();
        return std::move(send_);
    }

private:
    void add(Place place, std::string message) { diagnostics_.add(place, std::move(message)); }

    static std::optional<Template> read_template(const ShapedValue& view) {
        std::string why;
        return Template::parse(view.text(), why);
    }

    /// To a topic, or by direct calls.
    void where() {
        send_.topic = view_["topic"].string();
        for (const ShapedValue& service : view_["calls"].items_or_self())
            send_.calls.push_back(service.string());
        send_.parallel = view_["parallel"].boolean();
        const bool calls = view_["calls"].in_file();
        if (!calls && !view_["topic"].in_file() && !default_topic_.empty())
            send_.topic = default_topic_;
        else if (calls == view_["topic"].in_file())
            add(calls ? view_["calls"].place() : view_.place(),
                "a send entry needs exactly one of \"topic\" and \"calls\"");
        if (view_["parallel"].in_file() && !calls)
            add(view_["parallel"].place(), "\"parallel\" requires \"calls\"");
        if (!view_["partition"].in_file()) return;
        if (calls) add(view_["partition"].place(), "\"partition\" requires \"topic\"");
        send_.partition = view_["partition"].small_integer();
    }

    void pace() {
        const ShapedValue start = view_["start"], from = view_["from"];
        if (start.in_file() && from.in_file())
            add(from.place(), "\"start\" and \"from\" mean the same; remove one of them");
        send_.start = (start.in_file() ? start : from).instant() - core::Instant{};
        if (view_["to"].in_file()) {
            send_.to = view_["to"].instant() - core::Instant{};
            if (*send_.to <= send_.start)
                add(view_["to"].place(), "\"to\" must be later than the time of the first record");
        }
        if (view_["every"].in_file() && view_["rate"].in_file())
            add(view_["rate"].place(),
                "\"every\" and \"rate\" both set the send rate; remove one of them");
        const std::int64_t rate = parse_rate(view_["rate"].text()).value_or(0);
        send_.every = rate > 0 ? core::seconds(1) / rate : view_["every"].duration();
        count(rate);
    }

    /// `count`, or as many as fit before `to`.
    void count(std::int64_t rate) {
        if (view_["count"].in_file()) {
            send_.count = std::max<std::int64_t>(view_["count"].integer(), 0);
            return;
        }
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
        if (size.in_file()) {
            send_.size = parse_size(size.text()).value_or(0);
            if (*send_.size > value_bytes_max)
                add(size.place(),
                    fmt::format("\"size\" must be at most {}", size_to_string(value_bytes_max)));
        } else if (value.is_null()) {
            send_.is_tombstone = true;
        } else {
            std::string why;
            send_.value = value.in_file() ? read_template(value) : Template::parse("{n}", why);
        }
        if (!view_["ratio"].in_file()) return;
        if (!size.in_file()) add(view_["ratio"].place(), "\"ratio\" requires \"size\"");
        send_.ratio = std::max(view_["ratio"].small_integer(), 1);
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
        std::string why;
        send_.timestamp = Expression::parse(view.text(), why);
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

DatabaseSpec read_database(const NamedValue& table) {
    using Write = DatabaseSpec::Write;
    DatabaseSpec database{.topic = *table.name};
    database.write = read_word<Write>(
        table.value["write"], {{"queue-first", Write::queue_first}, {"outbox", Write::outbox}},
        Write::database_first);
    for (const ShapedValue& record : table.value["rollback"].items())
        if (const auto named = parse_record(record.text())) database.rollback.push_back(*named);
    database.relay_every = table.value["relay.every"].duration();
    return database;
}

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
        producer.database.push_back(read_database(table));
    producer.on_failure = read_word<OnFailure>(
        view["on.failure"],
        {{"ignore", OnFailure::ignore}, {"stop", OnFailure::stop}, {"resend", OnFailure::resend}},
        OnFailure::alarm);
    producer.on_restart = read_word<OnRestart>(
        view["on.restart"], {{"resend", OnRestart::resend}, {"again", OnRestart::again}},
        OnRestart::next);
    if (view["close.timeout"].in_file()) producer.close_timeout = view["close.timeout"].duration();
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

void check_send_names(const ShapedValue& send, const DeclaredNames& names) {
    for (const ShapedValue& service : send["calls"].items_or_self())
        names.check_service(service.string(), service.place());
    const std::string topic = send["topic"].string();
    if (!is_topic_name(topic)) return;
    const ShapedValue partition = send["partition"];
    if (names.check_topic(topic, send["topic"].place()) && partition.in_file())
        names.check_partition({topic, partition.small_integer()}, partition.place());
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
        client.start = body["start"].duration();
        client.rack = body["rack"].string();
        if (body["restart.after"].in_file())
            client.restart_after = body["restart.after"].duration();
        const bool follows_version =
            !body["profile"].in_file() && cluster.fixes.release() != core::default_release;
        client.profile = follows_version ? std::string(Client::java) : body["profile"].string();
        client.quota = read_quota(body["quota"]);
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

Quota read_quota(const ShapedValue& view) {
    Quota quota;
    if (!view.is_map()) return quota;
    const auto rate = [&](std::string_view key) -> std::optional<std::int64_t> {
        if (!view[key].in_file()) return std::nullopt;
        return view[key].text() == "none" ? Quota::none : view[key].bandwidth();
    };
    quota.producer_byte_rate = rate("producer.byte.rate");
    quota.consumer_byte_rate = rate("consumer.byte.rate");
    if (view["request.percentage"].in_file())
        quota.request_percentage =
            parse_integer(view["request.percentage"].text()).value_or(Quota::none);
    return quota;
}

std::vector<Service> read_services(const ShapedValue& view, const Scenario& scenario,
                                   Diagnostics& diagnostics) {
    std::vector<Service> services;
    for (const NamedValue& entry : view.own_entries()) {
        const ShapedValue& body = entry.value;
        Service service{.id = *entry.name,
                        .takes = body["takes"].latency(),
                        .rate = parse_rate(body["rate"].text()).value_or(0),
                        .queue = body["queue"].small_integer(),
                        .effect = body["effect"].string()};
        check_free(service.id,
                   is_name_of_cluster(service.id, scenario.cluster) ||
                       scenario.client(service.id) != nullptr,
                   entry.place, diagnostics);
        services.push_back(std::move(service));
    }
    return services;
}

void check_client_names(const ShapedValue& view, const DeclaredNames& names) {
    for (const NamedValue& entry : view.own_entries()) {
        const ShapedValue& body = entry.value;
        for (const ShapedValue& send : send_entries(body)) check_send_names(send, names);
        for (const NamedValue& table : body["database"].own_entries()) {
            names.check_topic(*table.name, table.place);
            for (const ShapedValue& record : table.value["rollback"].items())
                if (const auto named = parse_record(record.text()))
                    names.check_record(*named, record.place());
        }
        check_consumer_names(body, names);
    }
}

}  // namespace brokerscope::sim::scenario
