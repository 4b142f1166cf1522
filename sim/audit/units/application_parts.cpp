// What is audited of an application besides its files of settings. Source code can make its row
// fail. Only a file of settings, a startup log or the user's word can make it pass.
#include "sim/audit/units/inventory.h"

#include <fmt/format.h>

#include <ranges>

namespace brokerscope::sim::config_files {

namespace {

using core::ConfigRole;
using Roles = std::map<ConfigRole, Origin>;
constexpr std::array client_roles{ConfigRole::producer, ConfigRole::consumer};

std::optional<Client>& client_of(ConfigFile& file, ConfigRole role) {
    return role == ConfigRole::producer ? file.producer : file.consumer;
}

/// Whether a file of this kind configures the clients of the library.
bool configures(FileKind kind, const ClientLibrary* library) {
    if (library == nullptr || kind == FileKind::log) return true;
    if (library->files == FileKind::client)
        return kind == FileKind::producer || kind == FileKind::consumer || kind == FileKind::client;
    return kind == library->files ||
           (library->files == FileKind::spring && kind == FileKind::cloud_stream);
}

class Completion {
public:
    Completion(Project& project, const Application& application, const Statements& statements)
        : project_(project),
          application_(application),
          row_(project.name_of(application.home, "app")),
          statement_(find_statement(statements, true, row_)),
          first_new_(project.parts.size()) {}

    void run() {
        for (const std::size_t index : application_.parts) use_log(project_.parts[index].file);
        for (const Use& use : application_.uses) add(use);
        if (libraries_.empty() && !has_settings() && !application_.uses.empty())
            add_without_role(*std::ranges::min_element(
                application_.uses, {}, [](const Use& use) { return use.library == nullptr; }));
        add_remaining_literals();
        add_topics();
        std::vector<std::size_t> all = application_.parts;
        for (std::size_t i = first_new_; i < project_.parts.size(); ++i) all.push_back(i);
        for (const std::size_t index : all) {
            Part& part = project_.parts[index];
            part.row = row_;
            part.is_application = true;
            part.libraries = libraries_;
            if (index >= first_new_ || !part.home) add_deployments(part);
        }
    }

private:
    const Settings* stated() const {
        return statement_ != nullptr && statement_->settings ? &*statement_->settings : nullptr;
    }

    bool has_settings() const {
        return std::ranges::any_of(application_.parts, [&](std::size_t index) {
            return project_.parts[index].file.has_clients();
        });
    }

    /// Null if no log has that role.
    const Client* logged(ConfigRole role) const {
        for (const std::size_t index : application_.parts)
            if (ConfigFile& file = project_.parts[index].file; file.kind == FileKind::log)
                if (const std::optional<Client>& client = client_of(file, role)) return &*client;
        return nullptr;
    }

    /// A log has the values that a file leaves open. It may be older than the file, so the file's
    /// own values are audited too.
    void use_log(ConfigFile& file) const {
        if (file.kind == FileKind::log || !file.has_clients()) return;
        if (file.unknowns.empty() && std::ranges::all_of(file.placeholders, &Placeholder::filled))
            return;
        bool is_covered = true;
        for (const ConfigRole role : client_roles) {
            std::optional<Client>& client = client_of(file, role);
            const Client* log = logged(role);
            is_covered = is_covered && (!client || log != nullptr);
            if (!client || log == nullptr) continue;
            for (const Setting& setting : log->settings)
                if (!decisive_setting(setting.name, false).empty() &&
                    setting.name != "enable.idempotence" &&
                    find_setting(client->settings, setting.name) == nullptr)
                    client->settings.push_back(setting);
            std::erase_if(file.placeholders, [&](const Placeholder& one) {
                return !one.filled && is_for_role(one.setting, role);
            });
        }
        if (is_covered) std::erase_if(file.unknowns, std::not_fn(&Unknown::is_unmodeled));
    }

    const LibraryVersions* defaults_of(const Use& use) const {
        if (statement_ != nullptr && statement_->library != nullptr) return statement_->library;
        return use.library != nullptr ? use.library->defaults_of(use.version) : nullptr;
    }

    /// The default of acks depends on the version, so a guess could pass an old client.
    void apply_defaults(const Use& use, ConfigFile& file) const {
        const bool is_stated = (statement_ != nullptr && statement_->library != nullptr) ||
                               logged(ConfigRole::producer) != nullptr;
        const auto decides = [](const Setting& one) {
            return is_one_of(one.name, {"acks", "transactional.id"}) ||
                   (one.name == "enable.idempotence" && one.value == "true");
        };
        if (use.has_unknown_version && !is_stated && file.producer &&
            std::ranges::none_of(file.producer->settings, decides))
            file.unknowns.push_back(
                {.key = "library",
                 .origin = use.origin,
                 .why = translations("the version of {} was not found, and old ones default to "
                                     "acks=1; set acks, or name the library",
                                     use.name),
                 .entry = "library: LIBRARY",
                 .keeps_defaults = true});
        use_defaults(file, *defaults_of(use));
    }

    void add(const Use& use) {
        Roles missing;
        for (const ConfigRole role : client_roles)
            if (const std::optional<Origin>& origin = use.role(role)) missing[role] = *origin;
        bool is_configured = false;
        for (const std::size_t index : application_.parts) {
            ConfigFile& file = project_.parts[index].file;
            if (use.library == nullptr || !file.has_clients() ||
                !configures(file.kind, use.library))
                continue;
            is_configured = is_configured || file.kind != FileKind::log;
            std::erase_if(missing, [&](const auto& role) { return client_of(file, role.first); });
            // The readers of the other frameworks have their defaults.
            if (file.kind != FileKind::log &&
                (file.kind == FileKind::spring || use.library->files == FileKind::client))
                apply_defaults(use, file);
        }
        if (is_configured || use.has_role()) libraries_.insert(use.name);
        // Spring takes the settings of both roles from the files that were read.
        if (!missing.empty())
            add_defaults(use, missing, is_configured && use.library->files == FileKind::spring);
    }

    void add_without_role(const Use& use) {
        libraries_.insert(use.name);
        Roles roles;
        for (const Setting& setting : stated() != nullptr ? *stated() : Settings{})
            for (const ConfigRole role : client_roles)
                if (is_for_role(setting.name, role)) roles[role] = use.origin;
        if (roles.empty() && (!application_.has_code || stated() != nullptr))
            roles = {{ConfigRole::producer, use.origin}, {ConfigRole::consumer, use.origin}};
        if (defaults_of(use) == nullptr)
            reject("library", use.origin, "library: LIBRARY",
                   translations("the defaults of {} are not known; name the client that it is "
                                "built on, such as java or librdkafka",
                                use.name));
        else if (roles.empty())
            reject("settings", use.origin, "settings: {acks: VALUE, auto.offset.reset: VALUE}",
                   translations("no producer or consumer was found in its code"));
        else
            add_defaults(use, roles, false);
    }

    void reject(std::string key, const Origin& origin, std::string entry, Text why) {
        project_.parts.push_back(
            {.name = row_,
             .file = {.path = origin.file},
             .failure = {std::move(key), origin, std::move(why), "", false, std::move(entry)}});
    }

    static ConfigFile file_for(const Use* use, const Roles& roles) {
        const Origin& first = roles.begin()->second;
        ConfigFile file{.path = first.file, .kind = FileKind::code};
        for (const auto& [role, origin] : roles)
            client_of(file, role) = Client{.block = {origin.file, origin.line}};
        if (use == nullptr || use->library == nullptr) return file;
        constexpr std::string_view arrow = "→";
        for (const std::string_view row : tokens(use->library->safe_code, "|"))
            file.safe_code.emplace(row.substr(0, row.find(arrow)),
                                   row.substr(row.find(arrow) + arrow.size()));
        if (file.consumer && use->library->files == FileKind::spring)
            file.listener.push_back({"ack-mode", "batch", {file.path}});
        return file;
    }

    void add_defaults(const Use& use, const Roles& roles, bool is_seen) {
        ConfigFile file = file_for(&use, roles);
        const LibraryVersions& defaults = *defaults_of(use);
        std::set<std::string> names = use_code(file);
        if (stated() != nullptr)
            apply_defaults(use, file);
        else
            use_defaults(file, defaults);
        if (file.producer) names.insert("acks");
        if (file.consumer) names.insert("auto.offset.reset");
        if (file.consumer && file.consumer->library == Library::librdkafka)
            names.insert({"enable.auto.commit", "enable.auto.offset.store"});
        // A statement leaves the rest at the defaults, unless the code shows that it sets more.
        if (stated() != nullptr)
            std::erase_if(names, [&](const std::string& name) {
                return find_setting(*stated(), name) != nullptr ||
                       std::ranges::none_of(application_.assignments, [&](const Assignment& one) {
                           return one.setting.name == name && !one.is_unsafe();
                       });
            });
        if (is_seen) {
            add_unknowns(file);
        } else if (!names.empty()) {
            file.unknowns.push_back(
                {.key = "settings",
                 .origin = roles.begin()->second,
                 .why = use.library == nullptr || use.library->files == FileKind::code ||
                                use.library->files == FileKind::client
                            ? translations("its settings are in its code")
                            : translations("no file has its settings"),
                 .entry = fmt::format("settings: {{{}: VALUE}}", fmt::join(names, ": VALUE, ")),
                 .keeps_defaults = true});
        }
        for (const auto& [role, origin] : roles) covered_.insert(role);
        project_.parts.push_back({fmt::format("{}:{}", row_, defaults.id), std::move(file)});
    }

    /// In rising precedence: the code's other values, the user's word, and unsafe literals. Returns
    /// the names of the first, which count as safe so that no finding rests on a guess.
    std::set<std::string> use_code(ConfigFile& file) const {
        std::set<std::string> open;
        const auto settings_for = [&](const Assignment& one) -> Settings* {
            if (one.role == ConfigRole::topic) return nullptr;
            auto& client = client_of(file, one.role);
            return client ? &client->settings : nullptr;
        };
        for (const Assignment& one : application_.assignments) {
            Settings* settings = settings_for(one);
            if (settings == nullptr || one.is_unsafe()) continue;
            Setting setting = one.setting;
            setting.value = one.safe_value;
            // Other settings may rule out idempotence, and acks alone decides about loss.
            if (one.is_literal() || setting.name != "enable.idempotence")
                put(*settings, std::move(setting));
            open.insert(one.setting.name);
        }
        if (stated() != nullptr) use_settings(file, *stated());
        for (const Assignment& one : application_.assignments | std::views::reverse) {
            Settings* settings = settings_for(one);
            if (settings == nullptr || !one.is_unsafe()) continue;
            put(*settings, one.setting);
            file.safe_code[one.setting.name] = one.safe_code;
        }
        // They are of different producers, because no client accepts them together.
        if (!file.producer) return open;
        Settings& producer = file.producer->settings;
        if (const Setting* acks = find_setting(producer, "acks");
            acks != nullptr && is_one_of(acks->value, {"0", "1"}))
            for (const char* name : {"enable.idempotence", "transactional.id"})
                extract(producer, name);
        return open;
    }

    bool is_unknown(const Assignment& one) const {
        return !one.is_literal() &&
               (one.role == ConfigRole::topic || logged(one.role) == nullptr) &&
               (stated() == nullptr || find_setting(*stated(), one.setting.name) == nullptr);
    }

    static Unknown unknown_of(const Assignment& one) {
        const std::string& name = one.setting.name;
        return {.key = name,
                .origin = one.setting.origin,
                .why = translations("the code computes {}", name),
                .entry = fmt::format("settings: {{{}: VALUE}}", name),
                .keeps_defaults = true};
    }

    void add_unknowns(ConfigFile& file) const {
        for (const Assignment& one : application_.assignments)
            if (one.role != ConfigRole::topic && client_of(file, one.role) && is_unknown(one))
                file.unknowns.push_back(unknown_of(one));
    }

    /// Those of clients whose other settings are audited in their files, and count as safe here.
    void add_remaining_literals() {
        Roles roles;
        for (const Assignment& one : application_.assignments)
            if (one.role != ConfigRole::topic && !covered_.contains(one.role) &&
                (one.is_unsafe() || is_unknown(one) || (!one.is_literal() && !has_settings())))
                roles.try_emplace(one.role, one.setting.origin);
        if (roles.empty()) return;
        const auto known = std::ranges::find_if(application_.uses, [&](const Use& use) {
            return use.library != nullptr && libraries_.contains(use.name);
        });
        const Use* use = known != application_.uses.end() ? &*known : nullptr;
        ConfigFile file = file_for(use, roles);
        if (file.producer) file.producer->settings = {{"acks", "all", {file.path}}};
        if (file.consumer)
            file.consumer->settings = {{"auto.offset.reset", "earliest", {file.path}},
                                       {"enable.auto.commit", "false", {file.path}}};
        if (file.consumer && file.listener.empty() &&
            std::ranges::any_of(application_.parts, [&](std::size_t index) {
                return project_.parts[index].file.kind == FileKind::spring;
            }))
            file.listener.push_back({"ack-mode", "batch", {file.path}});
        use_code(file);
        if (use != nullptr) use_defaults(file, *defaults_of(*use));
        add_unknowns(file);
        // With neither a library nor settings, a literal is all that is known of the client.
        if (libraries_.empty() && !has_settings() && stated() == nullptr && file.unknowns.empty())
            file.unknowns.push_back({.key = "library",
                                     .origin = roles.begin()->second,
                                     .why = translations("its client library is not known"),
                                     .keeps_defaults = true});
        project_.parts.push_back({row_ + ":code", std::move(file)});
    }

    /// Each value is tried on a topic that is otherwise safe.
    void add_topics() {
        ConfigFile file{.kind = FileKind::code};
        for (const Assignment& one : application_.assignments) {
            if (one.role != ConfigRole::topic) continue;
            const Setting* setting = one.is_unsafe() ? &one.setting
                                     : !one.is_literal() && stated() != nullptr
                                         ? find_setting(*stated(), one.setting.name)
                                         : nullptr;
            if (is_unknown(one)) {
                Unknown unknown = unknown_of(one);
                reject(unknown.key, unknown.origin, unknown.entry, unknown.why);
            }
            if (setting == nullptr) continue;
            file.path = setting->origin.file;
            Topic topic{.name = "in-code",
                        .replication_factor = Setting{"replication.factor", "3", {file.path}},
                        .settings = {{"min.insync.replicas", "2", {file.path}}},
                        .block = {file.path, setting->origin.line}};
            if (setting->name == "replication.factor")
                topic.replication_factor = *setting;
            else
                put(topic.settings, *setting);
            file.topics = {std::move(topic)};
            file.safe_code = {{setting->name, one.is_unsafe()
                                                  ? one.safe_code
                                                  : setting->name + ": " + one.safe_value}};
            project_.parts.push_back(
                {.name = row_ + ":topics", .file = file, .stands_alone = true});
        }
    }

    void add_deployments(Part& part) const {
        const std::vector<std::string_view> folders = tokens(application_.home, "/");
        for (const Container& container : project_.containers)
            if (std::ranges::count(container.sources,
                                   application_.home.empty() ? "." : application_.home) > 0 ||
                (!folders.empty() && container.name == folders.back()))
                part.deployments.merge(project_.deployments_of(container));
    }

    Project& project_;
    const Application& application_;
    const std::string row_;
    const Statement* statement_;
    const std::size_t first_new_;
    std::set<std::string> libraries_;
    std::set<ConfigRole> covered_;  ///< their literals are in a part already
};

}  // namespace

void complete_application(Project& project, const Application& application,
                          const Statements& statements) {
    Completion(project, application, statements).run();
}

}  // namespace brokerscope::sim::config_files
