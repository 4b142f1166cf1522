#include "sim/audit/units/units.h"

#include "core/base/printable.h"
#include "sim/audit/units/inventory.h"
#include "sim/audit/units/kustomize.h"
#include "sim/audit/units/rows.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {

namespace {

using Parts = std::vector<Part*>;

void add_suppressions(const Document& document, std::vector<Suppression>& all) {
    constexpr std::string_view mark = "brokerscope:ignore ";
    if (!document.text.contains(mark)) return;
    std::size_t first_open = all.size();
    std::int32_t number = 0;
    for (const std::string_view whole : split(document.text, '\n')) {
        ++number;
        const std::string_view line = trim(whole);
        if (const std::size_t at = line.find(mark); at != std::string_view::npos) {
            const std::string_view rest = trim(line.substr(at + mark.size()));
            const std::size_t blank = std::min(rest.find(' '), rest.size());
            all.push_back({document.path, 0, std::string(rest.substr(0, blank)),
                           std::string(trim(rest.substr(blank)))});
        }
        if (line.starts_with('#') || line.starts_with("//")) continue;
        for (; first_open < all.size(); ++first_open) all[first_open].line = number;
    }
}

/// Whether they can be the nodes and topics of a single cluster.
bool is_one_cluster(const Parts& parts) {
    const auto count = [&](auto test) {
        return std::ranges::count_if(
            parts, [&](const Part* part) { return std::invoke(test, part->file); });
    };
    return count(&ConfigFile::whole_cluster) == 0 || count(&ConfigFile::has_nodes) == 1;
}

/// Such as the `--command-config` of a tool.
bool is_only_connection(const Part* part) {
    const auto is_shared = [](const auto& name) {
        return name == "session.timeout.ms" ||
               (core::find_config(core::ConfigRole::producer, name) == nullptr) ==
                   (core::find_config(core::ConfigRole::consumer, name) == nullptr);
    };
    const ConfigFile& file = part->file;
    return file.kind == FileKind::client && file.unknowns.empty() &&
           std::ranges::all_of(file.placeholders, is_shared, &Placeholder::setting) &&
           std::ranges::all_of(file.producer.value_or(Client{}).settings, is_shared,
                               &Setting::name) &&
           std::ranges::all_of(file.consumer.value_or(Client{}).settings, is_shared,
                               &Setting::name);
}

/// Whether they can be the producer and the consumer of one application.
bool is_one_application(Parts parts) {
    std::erase_if(parts, is_only_connection);
    return std::ranges::count_if(
               parts, [](const Part* part) { return part->file.producer.has_value(); }) <= 1 &&
           std::ranges::count_if(
               parts, [](const Part* part) { return part->file.consumer.has_value(); }) <= 1;
}

/// The clusters and topics of one folder form one unit, unless they cannot be one cluster.
void add_clusters(const Project& project, Parts parts, const std::string& name, bool is_named,
                  std::vector<Draft>& drafts) {
    const auto split_off = [&](auto is_apart) {
        const bool is_alone = parts.size() == 1;
        std::erase_if(parts, [&](Part* part) {
            if (!is_apart(*part)) return false;
            drafts.push_back({is_alone ? name : part->name, {part}});
            return true;
        });
    };
    split_off([&](const Part& part) { return is_for_development(project, part); });
    // Their cluster is in another folder.
    split_off([&](const Part& part) {
        return !is_named && !part.label.empty() && !part.file.has_nodes();
    });
    if (!is_one_cluster(parts)) split_off([](const Part& part) { return part.file.whole_cluster; });
    if (!parts.empty()) drafts.push_back({name, std::move(parts)});
}

void add_group(const Project& project, const Parts& group, std::vector<Draft>& drafts) {
    const Part& first = *group.front();
    const std::string path = first.overlay.empty() ? first.file.path : first.overlay;
    const bool is_named = project.is_named(path);
    Parts clusters, clients;
    for (Part* part : group) (part->file.has_clients() ? clients : clusters).push_back(part);
    const bool joins_clients = is_named && !clients.empty() && is_one_application(clients);
    if (joins_clients && is_one_cluster(clusters))
        return drafts.push_back({clients.front()->name, group});
    if (joins_clients)
        drafts.push_back({clients.front()->name, clients});
    else
        for (Part* part : clients)
            if (!is_only_connection(part) || part->is_application)
                drafts.push_back({part->name, {part}});
    add_clusters(project, std::move(clusters), project.name_of(folder_of(path), "cluster"),
                 is_named, drafts);
}

bool is_test_folder(std::string_view name) {
    const std::string words = dotted_words(name);
    return is_one_of(words, {"test", "tests", "testing", "testdata", "test.data", "test.fixtures",
                             "fixtures", "e2e", "spec", "integrationtest"}) ||
           words.ends_with(".test") || words.ends_with(".tests");
}

void resolve_all(Project& project, const Statements& statements) {
    for (const Document* document : project.pending()) {
        if (!document->is_misencoded) continue;
        project.claim(*document);
        project.reject({.line = 1, .file = document->path}, document->name,
                       translations("this file mixes encodings, or is UTF-32; save it as UTF-8"));
    }
    const std::vector<const Document*> manifests = claim_manifests(project);
    for (const auto resolve :
         {resolve_dockerfiles, resolve_terraform, resolve_kubernetes, resolve_helm, resolve_compose,
          resolve_logs, resolve_applications, resolve_properties})
        resolve(project);
    for (const Application& application : find_applications(project, manifests, statements))
        complete_application(project, application, statements);
    reject_unread(project);
    const bool is_live = std::ranges::any_of(project.parts, [&](const Part& part) {
        return part.file.kind == FileKind::snapshot && project.is_named(part.file.path);
    });
    std::erase_if(project.parts, [&](const Part& part) {
        // The row of an application with a library says the same, and how to answer it.
        if (part.failure.key == "BootstrapServers") return !part.libraries.empty();
        // What a live cluster has replaces what the files ask for.
        return is_live && part.failure.key.empty() && part.file.kind != FileKind::snapshot &&
               !part.file.has_clients();
    });
}

/// A line for each named source that is invalid or of no known kind.
std::string errors_of_named(const Project& project, bool has_units) {
    std::set<std::string> errors, explained;
    for (const Part& part : project.parts) {
        const Unknown& failure = part.failure;
        if (!project.is_named(part.file.path)) continue;
        explained.insert(part.file.path);
        if (!part.error.empty())
            errors.insert(part.error);
        else if (!has_units && !failure.key.empty())
            errors.insert(core::printable(fmt::format("{}:{}: {}", failure.origin.file,
                                                      failure.origin.line, failure.why.in("en"))));
    }
    for (const Document* document : project.pending())
        if (project.is_named(document->path) && document->config_map.empty() &&
            !explained.contains(document->path))
            if (const auto alone = parse_config_file(document->path, document->text); !alone)
                errors.insert(alone.error());
    return fmt::format("{}", fmt::join(errors, "\n"));
}

}  // namespace

bool is_worth_parsing(const Source& source) {
    if (source.is_named) return true;
    const std::string text = lowercase(
        misencoded_text(source.bytes).or_else([&] { return decode(source.bytes); }).value_or(""));
    const std::string_view name = split(source.path, '/').back();
    if (is_source_code(name))
        return contains_any(text + lowercase(name), {"kafka", "sarama", "franz-go"});
    // A JVM build can define a module's versions under any name, and `-r` includes another file.
    if (const auto ecosystem = ecosystem_of_manifest(name))
        return ecosystem == Ecosystem::jvm || mentions_a_client(text) || text.contains("-r");
    return is_kustomization(name) || name == audit_file_name ||
           contains_any(name,
                        {"application", "appsettings", "compose", "values", ".tf", "kafka"}) ||
           contains_any(text,
                        {"kafka", "bootstrap", "broker", "acks", "offset", "replica", "apiversion",
                         "connector.class", "process.roles", "idempotence", "unclean", "messaging",
                         "spring", "auto.commit", "consumerconfig", "::msk::"});
}

bool may_have_settings(std::string_view path) {
    const std::string lower = "/" + lowercase(path);
    if (contains_any(lower, {"/.git/", "/node_modules/", "/vendor/", "/site-packages/",
                             "/.terraform/", "/target/classes/", "/build/resources/", "/src/it/"}))
        return false;
    std::vector<std::string_view> folders = split(path.substr(0, lower.find("/src/main/")), '/');
    folders.pop_back();
    if (std::ranges::any_of(folders, is_test_folder)) return false;
    const std::string_view written = split(path, '/').back();
    if (written.empty() || ecosystem_of_manifest(written) || is_dockerfile(written) ||
        is_kustomization(written))
        return true;
    if (is_source_code(lower))
        return !contains_any("." + dotted_words(written),
                             {".test.", ".tests.", ".spec.", ".conftest."});
    const std::string_view name = split(lower, '/').back();
    return name.starts_with(".env") ||
           is_one_of(name.substr(name.rfind('.') + 1),
                     {"properties", "yml", "yaml", "json", "conf", "config", "cfg", "ini", "toml",
                      "env", "tf", "tfvars", "hcl", "txt", "log", "j2", "tpl", "tmpl", "template"});
}

std::expected<Units, std::string> resolve_units(const std::vector<Source>& sources,
                                                const UnitOptions& options) {
    Project project(options);
    for (const Source& source : sources) {
        project.paths.push_back(source.path);
        if (is_worth_parsing(source)) project.add_source(source);
    }
    const auto statements = read_audit_files(project);
    if (!statements) return std::unexpected(statements.error());
    resolve_all(project, *statements);
    std::vector<Draft> drafts;
    std::map<std::string, Parts> groups;
    for (Part& part : project.parts) {
        if (part.failure.key.empty() && !part.stands_alone)
            groups[project.group_of(part.overlay.empty() ? part.file.path : part.overlay)]
                .push_back(&part);
        else
            drafts.push_back({part.name, {&part}});
    }
    if (std::string errors = errors_of_named(project, !groups.empty()); !errors.empty())
        return std::unexpected(std::move(errors));
    for (const auto& [key, group] : groups) add_group(project, group, drafts);
    auto units = assemble_units(project, std::move(drafts), *statements);
    if (units)
        for (const Document& document : project.documents())
            add_suppressions(document, units->suppressions);
    return units;
}

}  // namespace brokerscope::sim::config_files
