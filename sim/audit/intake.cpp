#include "sim/audit/intake.h"

#include "core/base/printable.h"
#include "sim/scenario/diagnostics.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/load.h"
#include "sim/scenario/settings/setting_catalog.h"
#include "sim/scenario/settings/settings.h"

#include <algorithm>
#include <array>

namespace brokerscope::sim::audit {
namespace {

using config_files::Setting;
using SettingKind = scenario::SettingClass::Kind;

bool is_among(std::string_view name, std::initializer_list<std::string_view> names) {
    return std::ranges::find(names, name) != names.end();
}

/// Modeled settings for which the audit's scenario has its own values.
bool is_replaced(std::string_view name) {
    return is_among(name, {"bootstrap.servers", "group.id", "client.id", "authorizer.class.name",
                           "super.users", "allow.everyone.if.no.acl.found", "log.dir", "log.dirs",
                           "metadata.log.dir", "num.io.threads", "broker.rack",
                           "offsets.topic.num.partitions", "transaction.state.log.num.partitions",
                           "group.initial.rebalance.delay.ms", "metadata.max.idle.interval.ms"});
}

/// The audit's scenario has a consumer group. The log of every Java consumer lists the defaults.
bool is_of_share_consumer(const SetupPart& part, const Setting& setting) {
    return part.role == ConfigRole::consumer && setting.name.starts_with("share.") &&
           !is_among(setting.value, {"implicit", "batch_optimized", "BATCH_OPTIMIZED"});
}

bool is_setting_anywhere(std::string_view name) {
    using enum ConfigRole;
    return std::ranges::any_of(std::array{broker, topic, producer, consumer}, [&](ConfigRole role) {
        return scenario::is_known_setting(role, name);
    });
}

/// In any other setting, what looks like a placeholder can be part of a password.
bool is_modeled(std::string_view name) {
    using enum ConfigRole;
    return !is_replaced(name) &&
           std::ranges::any_of(std::array{broker, topic, producer, consumer}, [&](ConfigRole role) {
               return scenario::classify_setting(role, "librdkafka-2.0", name, "").kind ==
                      SettingKind::modeled;
           });
}

/// A value can contain anything, so the message does not repeat it.
std::string invalid_value_message(const Setting& setting, std::string why) {
    why = why.substr(0, why.find(", found"));
    if (why.starts_with(setting.name + ": ")) why.erase(0, setting.name.size() + 2);
    if (why.contains('"' + setting.value + '"') ||
        (why.contains(setting.value) && setting.value.size() > 8))
        why = "invalid value";
    if (setting.value.starts_with('"')) why += ". Quotes are part of the value; remove them";
    return fmt::format("{}: {}: {}.{}", core::printable(place_of(setting.origin)),
                       setting.origin.spelling, why,
                       setting.value.contains('#') ? " A comment must be on its own line." : "");
}

void take_in_client(IntakeBuilder& builder, SetupPart& part) {
    const auto client_of =
        [&](const ConfigFile& file) -> const std::optional<config_files::Client>& {
        return part.role == ConfigRole::producer ? file.producer : file.consumer;
    };
    // A file with only the keys that both libraries have follows the others.
    for (const ConfigFile& file : builder.files) {
        const auto& client = client_of(file);
        if (!client) continue;
        if (client->library == config_files::Library::librdkafka) part.profile = "librdkafka-2.0";
        if (!client->profile.empty()) part.profile = client->profile;
    }
    for (const ConfigFile& file : builder.files) {
        const auto& client = client_of(file);
        if (!client) continue;
        if (part.is_librdkafka() && file.kind == config_files::FileKind::spring)
            builder.fail(fmt::format(
                "{}: another file configures a librdkafka {}. Audit each application separately.",
                core::printable(file.path), to_string(part.role)));
        if (part.file == nullptr || file.kind != config_files::FileKind::client) part.file = &file;
        builder.add(part, file, client->settings);
    }
    for (const ConfigFile& file : builder.files)
        if (client_of(file)) builder.check_placeholders(part, file);
}

/// How the application commits, which Spring's listener container states and other files do not.
void take_in_commits(IntakeBuilder& builder) {
    const Wording& say = builder.say;
    Setup& setup = builder.result.setup;
    config_files::Settings listener;
    for (const ConfigFile& file : builder.files)
        for (const Setting& setting : file.listener)
            listener.insert(setting.origin.line > 0 ? listener.begin() : listener.end(), setting);
    const auto value = [&](std::string_view name) {
        const Setting* setting = config_files::find_setting(listener, name);
        return setting == nullptr ? std::string() : setting->value;
    };
    const std::string mode = value("ack-mode");
    if (setup.consumer.get("enable.auto.commit") == "true") {
        if (mode.starts_with("manual"))
            builder.assume(
                say("auto-commit is on, although Spring refuses to start a listener with it and "
                    "ack-mode {}",
                    mode));
        builder.assume(
            setup.consumer.get("enable.auto.offset.store") == "false"
                ? say("the application stores each offset after it has processed the record")
                : say("the consumer processes records in its poll loop; with auto-commit, a "
                      "thread pool could skip records"));
        return;
    }
    if (mode == "record" || mode == "manual_immediate") setup.commit_every = 1;
    // A group that ends with fewer records than ack-count would never commit them.
    if (mode.starts_with("count") || mode == "time")
        builder.assume(
            say("ack-mode {} is simulated as batch; committing later only adds duplicates", mode));
    if (mode.starts_with("manual"))
        builder.assume(say("the listener calls acknowledge() after it has processed each record"));
    if (mode.empty() && setup.consumer.file != nullptr)
        builder.assume(say("the application commits after it has processed each poll"));
    if (mode.empty() || setup.consumer.get("auto.offset.reset") != "latest") return;
    // AssignmentCommitOption.LATEST_ONLY_NO_TX commits the first position. The simulated topic is
    // still empty then, so that equals `earliest`, as long as the commit is not lost.
    if (setup.is_transactional() || setup.broker.number("offsets.topic.replication.factor") < 3)
        return;
    setup.starts_at_first_assignment = true;
    builder.result.skip_risks.push_back(
        say("with auto.offset.reset=latest, a new group skips the records from before its first "
            "start"));
}

void take_in_clients(IntakeBuilder& builder) {
    const Wording& say = builder.say;
    Setup& setup = builder.result.setup;
    take_in_client(builder, setup.producer);
    take_in_client(builder, setup.consumer);
    if (setup.producer.file == nullptr)
        builder.assume(say(
            "a producer with the defaults of the Java client 4.1, because no file configures one"));
    if (setup.consumer.file == nullptr) {
        setup.consumer.set("auto.offset.reset", "earliest");
        setup.consumer.set("enable.auto.commit", "false");
        builder.assume(
            say("a consumer that starts at the earliest offset and commits after processing, "
                "because no file configures one"));
    }
    if (setup.consumer.values.contains("group.instance.id"))
        setup.consumer.set("group.instance.id", "member");
    bool is_unknown = builder.has_gap("auto.offset.reset") ||
                      builder.has_gap("share.acknowledgement.mode") ||
                      builder.has_gap("share.acquire.mode");
    for (const ConfigFile& file : builder.files) {
        if (file.has_clients() && builder.check_unknowns(file)) is_unknown = true;
        if (file.skips_records)
            builder.result.skip_risks.push_back(file.skips_records->in(say.language()));
    }
    // No finding may rest on a default that an unknown value replaces.
    if (is_unknown && !setup.consumer.values.contains("auto.offset.reset"))
        setup.consumer.set("auto.offset.reset", "earliest");
    take_in_commits(builder);
}

/// Short polling intervals multiply the cost of a simulated outage, and decide nothing.
void slow_down_polling(IntakeBuilder& builder) {
    Setup& setup = builder.result.setup;
    std::vector<std::string> raised;
    const auto at_least = [&](SetupPart& part, const std::string& name, std::int64_t floor) {
        const auto found = part.values.find(name);
        if (found == part.values.end() || part.number(name) >= floor) return;
        part.set(name, std::to_string(floor));
        raised.push_back(fmt::format("{}={}", found->second.written_name, floor));
    };
    at_least(setup.consumer, "fetch.max.wait.ms", 500);
    at_least(setup.consumer, "auto.commit.interval.ms", 1000);
    at_least(setup.consumer, "heartbeat.interval.ms",
             std::min<std::int64_t>(1000, setup.consumer.number("session.timeout.ms") / 3));
    at_least(setup.broker, "replica.fetch.wait.max.ms",
             std::min<std::int64_t>(500, setup.broker.number("replica.lag.time.max.ms") / 2));
    if (!raised.empty())
        builder.assume(builder.say("longer polling intervals, to keep runs short: {}",
                                   builder.say.list(raised)));
}

}  // namespace

void IntakeBuilder::add(SetupPart& part, const ConfigFile& file,
                        const config_files::Settings& settings) {
    for (const Setting& setting : settings) {
        const Use use = add_setting(part, file, setting);
        if (setting.origin.line == 0) continue;
        Use& highest = uses_[{file.path, setting.origin.spelling}];
        highest = std::max(highest, use);
    }
}

IntakeBuilder::Use IntakeBuilder::add_setting(SetupPart& part, const ConfigFile& file,
                                              const Setting& setting) {
    const scenario::SettingClass found =
        scenario::classify_setting(part.role, part.profile, setting.name, setting.value);
    if (found.kind == SettingKind::unknown) {
        const std::string_view meant =
            scenario::nearest(setting.name, scenario::known_setting_names(part.role, part.profile));
        // Confluent Server and plugins have settings that Kafka does not.
        if (!meant.empty() && !meant.ends_with('.') && !setting.name.starts_with("confluent.") &&
            !is_setting_anywhere(setting.name))
            meant_.try_emplace(setting.origin.spelling, meant);
        return Use::unknown;
    }
    if (found.kind == SettingKind::no_bearing || is_replaced(setting.name) ||
        is_replaced(found.name) || setting.value.ends_with(".DefaultPartitioner"))
        return Use::ignored;
    const std::string where = place_of(setting.origin);
    const std::string& key = setting.origin.spelling;
    if (is_waived(setting.name, key)) {
        assume(say("{}: {} is not set (--ignore)", where, key));
        return Use::used;
    }
    const auto value =
        scenario::normalize_setting(part.role, part.profile, setting.name, setting.value);
    const bool is_custom_class =
        !value && is_among(found.name, {"partitioner.class", "partition.assignment.strategy",
                                        "group.consumer.assignors"});
    if (found.kind == SettingKind::not_modeled || is_custom_class ||
        is_of_share_consumer(part, setting)) {
        add_gap(
            setting.name, setting.origin,
            is_custom_class ? say("{} names a custom class", key) : say("{} is not modeled", key),
            part.role == ConfigRole::consumer);
        return Use::used;
    }
    if (!value) {
        fail(invalid_value_message(setting, value.error()));
        return Use::used;
    }
    // These two librdkafka settings only resemble their Java counterparts, which take precedence.
    const bool yields =
        setting.origin.line == 0 ||
        is_among(setting.name, {"socket.timeout.ms", "topic.metadata.refresh.interval.ms"});
    if (!yields || !part.values.contains(found.name))
        part.values.insert_or_assign(
            found.name, SetupValue{setting.name, setting.value, *value, &file, setting.origin});
    return Use::used;
}

void IntakeBuilder::check_placeholders(const SetupPart& part, const ConfigFile& file) {
    for (const config_files::Placeholder& placeholder : file.placeholders) {
        const std::string& name = placeholder.setting;
        if (!placeholder.topic.empty() && placeholder.topic != result.setup.topic_name) continue;
        if (placeholder.filled || is_waived(name, placeholder.origin.spelling)) continue;
        const scenario::SettingClass found =
            scenario::classify_setting(part.role, part.profile, name, "?");
        const bool is_structure = part.role == ConfigRole::topic &&
                                  is_among(name, {"replication.factor", "replicas", "topics"});
        const bool matters =
            (found.kind == SettingKind::modeled || found.kind == SettingKind::not_modeled) &&
            !is_replaced(name) && !is_replaced(found.name) &&
            !is_among(name, {"group.instance.id", "num.partitions"});
        if (!is_structure && !matters) continue;
        const std::string& key = placeholder.origin.spelling;
        const bool is_computed =
            placeholder.variable == "…" || placeholder.variable.starts_with("each.");
        const bool can_be_stated =
            found.kind == SettingKind::modeled || name == "replication.factor";
        add_gap(name, placeholder.origin,
                is_computed
                    ? say("{} is computed", key)
                    : say("{} is unknown, because {} has no value", key, placeholder.variable),
                part.role == ConfigRole::consumer,
                can_be_stated ? fmt::format("settings: {{{}: VALUE}}", name) : "",
                is_computed ? "" : fmt::format("--define {}=VALUE", placeholder.variable));
    }
}

bool IntakeBuilder::check_unknowns(const ConfigFile& file) {
    bool has_one = false;
    for (const config_files::Unknown& unknown : file.unknowns)
        if (unknown.topic.empty() || unknown.topic == result.setup.topic_name)
            has_one |= add_gap(unknown.key, unknown.origin, unknown.why.in(say.language()), false,
                               unknown.entry) &&
                       !unknown.keeps_defaults;
    return has_one;
}

bool IntakeBuilder::add_gap(const std::string& key, const config_files::Origin& origin,
                            std::string text, bool only_consumer, std::string entry,
                            std::string option) {
    if (is_waived(key, origin.spelling)) return false;
    if (std::ranges::find(result.gaps, text, &Gap::text) == result.gaps.end())
        result.gaps.push_back({key, origin, std::move(text), only_consumer,
                               entry.empty() ? entry_to_accept(key) : std::move(entry),
                               std::move(option)});
    return true;
}

void IntakeBuilder::assume(std::string text) {
    if (std::ranges::find(result.assumed, text) == result.assumed.end())
        result.assumed.push_back(std::move(text));
}

void IntakeBuilder::fail(std::string message) {
    if (error.empty()) error = std::move(message);
}

bool IntakeBuilder::is_waived(std::string_view name, std::string_view spelling) const {
    return std::ranges::any_of(
        options.ignored, [&](const std::string& key) { return key == name || key == spelling; });
}

void IntakeBuilder::list_files() {
    for (const ConfigFile& file : files) {
        std::set<std::string> ignored(file.ignored.begin(), file.ignored.end());
        std::vector<std::string> unknown;
        for (const auto& [where, use] : uses_) {
            if (where.first != file.path || use == Use::used) continue;
            ignored.insert(where.second);
            if (use != Use::unknown) continue;
            if (const auto meant = meant_.find(where.second); meant != meant_.end())
                result.warnings.push_back(
                    say("{}: {} is not a setting, so Kafka ignores it. Did you mean {}?", file.path,
                        where.second, meant->second));
            else
                unknown.push_back(where.second);
        }
        if (!unknown.empty())
            assume(say("{}: no effect, because they are not settings for this kind of file: {}",
                       file.path, say.list(unknown)));
        for (const config_files::Text& sentence : file.assumptions)
            assume(say("{}: {}", file.path, sentence.in(say.language())));
        for (const config_files::Text& sentence : file.warnings)
            result.warnings.push_back(say("{}: {}", file.path, sentence.in(say.language())));
        std::set<std::string> defaulted, missing;
        for (const config_files::Placeholder& placeholder : file.placeholders)
            if (is_modeled(placeholder.setting))
                (placeholder.filled ? defaulted : missing)
                    .insert(fmt::format("${{{}}} in {}", placeholder.variable,
                                        placeholder.origin.spelling));
        if (!defaulted.empty())
            assume(say("{}: placeholders that take their default: {}", file.path,
                       say.list({defaulted.begin(), defaulted.end()})));
        if (!missing.empty())
            assume(say("{}: placeholders without a value, treated as not set: {}", file.path,
                       say.list({missing.begin(), missing.end()})));
        for (const std::string& key : file.not_modeled) {
            const std::string name = key.substr(0, key.find(':'));
            if (is_waived(name, key))
                assume(say("{}: {} is not set (--ignore)", file.path, name));
            else
                add_gap(name, {file.path, 1}, say("{} is not modeled", key));
        }
        result.files.push_back({file.path, file.kind, {ignored.begin(), ignored.end()}});
    }
}

std::expected<Intake, std::string> take_in(const std::vector<ConfigFile>& files,
                                           const AuditOptions& options,
                                           const config_files::Topic* topic) {
    IntakeBuilder builder(files, options);
    builder.result.setup.files = &files;
    if (!files.empty()) builder.result.origin = {files.front().path, 1};
    take_in_version(builder);
    take_in_nodes(builder);
    take_in_topic(builder, topic);
    take_in_cluster(builder);
    take_in_clients(builder);
    slow_down_polling(builder);
    builder.assume(builder.say(
        "clients with the fixes of Kafka 4.1, two consumers in the group, and a producer that does "
        "not resend after a failed send"));
    builder.list_files();
    if (!builder.error.empty()) return std::unexpected(std::move(builder.error));
    const auto loaded = scenario::load(scenario_text(builder.result.setup), "audit");
    if (!loaded)
        return std::unexpected(fmt::format("{}: {}", core::printable(files.front().path),
                                           loaded.error().list().front().message));
    // Without their place, which is in the generated scenario.
    for (const std::string& remark : loaded->remarks.lines)
        builder.assume(remark.substr(remark.find(' ') + 1));
    return std::move(builder.result);
}

}  // namespace brokerscope::sim::audit
