// Spring Boot's application.yml and application.properties (KafkaProperties.java).

#include "sim/scenario/config_files/spring.h"
#include "sim/scenario/config_files/secret_names.h"
#include "sim/scenario/config_files/text.h"

#include <fmt/format.h>

#include <array>

namespace brokerscope::sim::config_files {
namespace {

using core::ConfigRole;

enum class SpringType : std::uint8_t { text, word, flag, duration, size };

struct SpringProperty {
    ConfigRole role;
    std::string_view property;
    std::string_view name;
    SpringType type = SpringType::text;
};

constexpr auto spring_properties = std::to_array<SpringProperty>({
    {ConfigRole::producer, "acks", "acks"},
    {ConfigRole::producer, "batch-size", "batch.size", SpringType::size},
    {ConfigRole::producer, "buffer-memory", "buffer.memory", SpringType::size},
    {ConfigRole::producer, "compression-type", "compression.type"},
    {ConfigRole::producer, "retries", "retries"},
    {ConfigRole::producer, "transaction-id-prefix", "transactional.id"},
    {ConfigRole::consumer, "auto-commit-interval", "auto.commit.interval.ms", SpringType::duration},
    {ConfigRole::consumer, "auto-offset-reset", "auto.offset.reset"},
    {ConfigRole::consumer, "enable-auto-commit", "enable.auto.commit", SpringType::flag},
    {ConfigRole::consumer, "fetch-max-wait", "fetch.max.wait.ms", SpringType::duration},
    {ConfigRole::consumer, "fetch-min-size", "fetch.min.bytes", SpringType::size},
    {ConfigRole::consumer, "group-id", "group.id"},
    {ConfigRole::consumer, "heartbeat-interval", "heartbeat.interval.ms", SpringType::duration},
    {ConfigRole::consumer, "isolation-level", "isolation.level", SpringType::word},
    {ConfigRole::consumer, "max-poll-interval", "max.poll.interval.ms", SpringType::duration},
    {ConfigRole::consumer, "max-poll-records", "max.poll.records"},
});

/// `5s` or `PT5S` in milliseconds, `16KB` in bytes. Other text is returned unchanged.
std::string without_unit(const std::string& value, SpringType type) {
    struct Unit {
        SpringType type;
        std::string_view suffix;
        std::int64_t factor;
    };
    using enum SpringType;
    constexpr auto units = std::to_array<Unit>({{duration, "ms", 1},
                                                {duration, "s", 1000},
                                                {duration, "m", 60'000},
                                                {duration, "h", 3'600'000},
                                                {duration, "d", 86'400'000},
                                                {size, "b", 1},
                                                {size, "kb", 1 << 10},
                                                {size, "mb", 1 << 20},
                                                {size, "gb", 1 << 30}});
    const std::string lower = lowercase(value);
    std::string_view rest = lower;
    if (rest.starts_with("pt")) rest.remove_prefix(2);
    std::int64_t sum = 0;
    for (int parts = 0; !rest.empty() && parts < 3; ++parts) {
        const std::size_t digits = std::min(rest.find_first_not_of("0123456789"), rest.size());
        const std::size_t end = std::min(rest.find_first_of("0123456789", digits), rest.size());
        const std::string_view suffix = trim(rest.substr(digits, end - digits));
        const auto unit = std::ranges::find(units, suffix, &Unit::suffix);
        const auto count = to_count(rest.substr(0, digits));
        if (!count || unit == units.end() || unit->type != type) return value;
        sum += *count * unit->factor;
        rest.remove_prefix(end);
    }
    return rest.empty() ? std::to_string(sum) : value;
}

std::string convert(const std::string& value, SpringType type) {
    std::string word = lowercase(value);
    std::ranges::replace(word, '-', '_');
    switch (type) {
        case SpringType::text: return value;
        case SpringType::word: return word;
        case SpringType::flag:
            if (is_one_of(word, {"on", "yes", "1"})) return "true";
            return is_one_of(word, {"off", "no", "0"}) ? "false" : value;
        case SpringType::duration:
        case SpringType::size: break;
    }
    return without_unit(value, type);
}

/// The entries of all documents that apply, in order.
Entries select_documents(Reading& reading, const std::vector<Entries>& documents) {
    Entries common;
    for (const Entries& document : documents)
        if (profile_condition(document).empty())
            common.insert(common.end(), document.begin(), document.end());
    const std::vector<std::string> active = active_profiles(reading.options, common);
    Entries selected;
    std::vector<std::string> skipped;
    for (const Entries& document : documents) {
        const std::string condition = profile_condition(document);
        const std::string platform =
            property_value(document, "spring.config.activate.oncloudplatform");
        if (platform.empty() && (condition.empty() || matches_profiles(condition, active)))
            selected.insert(selected.end(), document.begin(), document.end());
        else if (std::ranges::any_of(document, is_kafka_property))
            skipped.push_back(condition.empty() ? platform : condition);
    }
    const std::string names = fmt::format("{}", fmt::join(active, ", "));
    const std::string others = fmt::format("{}", fmt::join(skipped, "; "));
    if (names != "default" || !skipped.empty())
        reading.assume(
            translations("Active Spring profiles: {}. Only the given files are read.", names));
    if (skipped.empty()) return selected;
    reading.assume(translations("The Kafka settings for other profiles are not used: {}.", others));
    if (std::ranges::none_of(selected, is_kafka_property))
        reading.fail(0,
                     "all Kafka settings are in inactive Spring profiles. Choose one with "
                     "--profile: " +
                         others);
    return selected;
}

/// Collects the `spring.kafka` properties of the documents that apply.
class SpringBinder {
public:
    explicit SpringBinder(Reading& reading) : reading_(reading) {}

    void bind(const Entry& entry) {
        std::string path = entry.key;
        std::ranges::replace(path, '[', '.');
        std::erase(path, ']');
        const std::vector<std::string_view> parts = tokens(path, ".");
        if (parts.size() < 4) return reading_.ignore(entry);
        const std::string section = relaxed(parts[2]);
        const std::string property = relaxed(parts[3]);
        const auto rest = [&](std::ptrdiff_t from) {
            return fmt::format("{}", fmt::join(parts.begin() + from, parts.end(), "."));
        };
        std::string typed = rest(3);
        if (entry.is_variable) std::erase(typed, '.');
        if (section == "properties") {
            bind_common(rest(3), entry);
        } else if (section == "producer" || section == "consumer") {
            Layers& client = section == "producer" ? producer_ : consumer_;
            client.mentioned = true;
            if (property == "properties" && parts.size() > 4)
                reading_.add(client.map, rest(4), entry);
            else
                bind_typed(client, typed, entry);
        } else if (section == "listener") {
            consumer_.mentioned = true;
            bind_listener(relaxed(typed), entry);
        } else if (section == "streams") {
            reading_.not_modeled("spring.kafka.streams");
        } else if (relaxed(entry.key) == "spring.kafka.retry.topic.enabled" &&
                   entry.value != "false") {
            reading_.not_modeled(entry.key);
        } else {
            reading_.ignore(entry);
        }
    }

    void finish() {
        ConfigFile& file = reading_.file;
        if (producer_.mentioned || !consumer_.mentioned) file.producer = producer_.merged();
        if (producer_.mentioned && !consumer_.mentioned) return;
        Client consumer = consumer_.merged();
        // KafkaMessageListenerContainer.determineAutoCommit, since Spring for Apache Kafka 2.3.
        if (find_setting(consumer.settings, "enable.auto.commit") == nullptr)
            consumer.settings.push_back({"enable.auto.commit", "false", {file.path}});
        if (find_setting(file.listener, "ack-mode") == nullptr)
            file.listener.push_back({"ack-mode", "batch", {file.path}});
        file.consumer = std::move(consumer);
        // SeekUtils.DEFAULT_BACK_OFF
        file.skips_records = translations(
            "Spring's default error handler drops a record after 10 attempts without a delay");
    }

private:
    /// From the lowest precedence to the highest.
    struct Layers {
        ConfigRole role;
        Settings common;
        Settings typed;
        Settings map;
        bool mentioned = false;

        Client merged() const {
            Client client{Library::java, common};
            for (const Setting& setting : typed) put(client.settings, setting);
            for (const Setting& setting : map) put(client.settings, setting);
            return client;
        }
    };

    void bind_common(const std::string& name, const Entry& entry) {
        const bool produces = core::find_config(ConfigRole::producer, name) != nullptr;
        const bool consumes = core::find_config(ConfigRole::consumer, name) != nullptr;
        if (produces || !consumes) reading_.add(producer_.common, name, entry);
        if (consumes || !produces) reading_.add(consumer_.common, name, entry);
        if (produces != consumes) (produces ? producer_ : consumer_).mentioned = true;
    }

    void bind_typed(Layers& client, const std::string& property, const Entry& entry) {
        const std::string key = relaxed(property);
        for (const SpringProperty& row : spring_properties) {
            if (row.role != client.role || relaxed(row.property) != key) continue;
            extract(client.typed, row.name);
            auto setting = reading_.take(row.name, entry);
            if (!setting || setting->value.empty()) return;
            setting->value = convert(setting->value, row.type);
            return put(client.typed, std::move(*setting));
        }
        reading_.ignore(entry);
        warn_if_unbound(client.role, key, entry);
    }

    /// A Kafka setting outside the `properties` map looks right, but Spring Boot drops it.
    void warn_if_unbound(ConfigRole role, std::string key, const Entry& entry) {
        std::erase(key, '.');
        if (key.empty() || key.starts_with("bootstrapservers")) return;
        for (const core::ConfigKey& known : core::config_table(role)) {
            std::string name(known.name);
            std::erase(name, '.');
            if (!known.modelled || (name != key && name != key + "ms")) continue;
            const std::string right =
                fmt::format("spring.kafka.{}.properties.{}", to_string(role), known.name);
            reading_.warn(translations(
                "{} has no effect, because Spring Boot has no such property. Write {}.", entry.key,
                right));
        }
    }

    void bind_listener(const std::string& property, const Entry& entry) {
        for (const std::string_view name :
             {"ack-mode", "ack-count", "concurrency", "async-acks", "type"}) {
            if (relaxed(name) != property) continue;
            const bool is_count = name == "ack-count" || name == "concurrency";
            auto setting = is_count ? reading_.take_count(name, entry) : reading_.take(name, entry);
            if (!setting) return;
            setting->value =
                convert(setting->value, name == "async-acks" ? SpringType::flag : SpringType::word);
            if (name == "ack-mode" && !normalize_ack_mode(setting->value))
                reading_.fail(entry, entry.key +
                                         ": expected record, batch, time, count, count_time, "
                                         "manual or manual_immediate");
            return put(reading_.file.listener, std::move(*setting));
        }
        reading_.ignore(entry);
    }

    static bool normalize_ack_mode(std::string& value) {
        for (const std::string_view mode :
             {"record", "batch", "time", "count", "count_time", "manual", "manual_immediate"}) {
            if (relaxed(mode) != relaxed(value)) continue;
            value = mode;
            return true;
        }
        return false;
    }

    Reading& reading_;
    Layers producer_{ConfigRole::producer};
    Layers consumer_{ConfigRole::consumer};
};

}  // namespace

std::string_view spring_property(ConfigRole role, std::string_view name) {
    for (const SpringProperty& row : spring_properties)
        if (row.role == role && row.name == name) return row.property;
    return {};
}

void use_properties(Reading& reading, const Entries& entries) {
    reading.placeholder_syntax = PlaceholderSyntax::spring;
    // A given variable wins, then the last definition.
    for (auto entry = entries.rbegin(); entry != entries.rend(); ++entry)
        if (!is_secret_name(entry->key)) {
            reading.options.variables.emplace(entry->key, entry->value);
            if (entry->is_variable) reading.options.variables.emplace(entry->written, entry->value);
        }
}

void bind_spring(Reading& reading, const Entries& entries) {
    reading.file.kind = FileKind::spring;
    SpringBinder binder(reading);
    for (const Entry& entry : entries)
        if (is_kafka_property(entry)) binder.bind(entry);
    binder.finish();
    const auto first = std::ranges::find_if(entries, is_kafka_property);
    for (std::optional<Client>* client : {&reading.file.producer, &reading.file.consumer})
        if (*client && first != entries.end()) (*client)->block = reading.block_at(*first);
}

bool read_spring(Reading& reading, const std::vector<Entries>& documents) {
    bool has_kafka = false;
    bool has_stream = false;
    for (const Entries& document : documents)
        for (const Entry& entry : document) {
            has_kafka = has_kafka || is_kafka_property(entry);
            has_stream = has_stream || relaxed(entry.key).starts_with("spring.cloud.stream.");
        }
    if (!has_kafka && !has_stream) return false;
    if (!has_kafka) {
        reading.fail(0,
                     "Spring Cloud Stream is not modeled, and the file has no spring.kafka "
                     "properties. Supported files:\n" +
                         supported_kinds());
        return true;
    }
    if (has_stream) reading.not_modeled("spring.cloud.stream");
    const Entries entries = select_documents(reading, documents);
    use_properties(reading, entries);
    if (!property_value(entries, "spring.config.import").empty())
        reading.assume(translations("The files in spring.config.import are not read."));
    bind_spring(reading, entries);
    return true;
}

}  // namespace brokerscope::sim::config_files
