// Finds the applications, their libraries, and the files that belong to each.
#include "sim/audit/units/inventory.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {

namespace {

std::string_view name_in(std::string_view path) { return path.substr(path.rfind('/') + 1); }

std::string parent_of(const std::string& folder) {
    return folder_of(std::string_view(folder).substr(0, folder.size() - 1));
}

/// Where the text first has one of the marks.
std::optional<Origin> find_mark(const Document& file, std::string_view text,
                                std::string_view marks) {
    for (const std::string_view mark : tokens(marks, "|"))
        if (const std::size_t at = text.find(mark); at != std::string_view::npos)
            return Origin{file.path, static_cast<std::int32_t>(
                                         1 + std::ranges::count(text.substr(0, at), '\n'))};
    return std::nullopt;
}

/// A package that is named after Kafka and may be a client, or wrap one.
bool may_be_client(const Dependency& dependency) {
    const std::string name = lowercase(dependency.name);
    return name.contains("kafka") &&
           !contains_any(name, {"test", "mock", "avro", "serial", "serde", "schema", "types",
                                "instrument", "otel", "telemetry", "tracing", "auth", "snappy",
                                "lz4", "connect-", "health", "redist", "admin", "metrics"});
}

struct Code {
    const Document* file;
    std::string text;  ///< without comments
};

class Finder {
public:
    explicit Finder(Project& project) : project_(project) {
        for (const std::string& path : project.paths)
            if (const auto ecosystem = ecosystem_of_manifest(name_in(path)))
                at(home_of_manifest(path), *ecosystem);
        for (const Part& part : project.parts)
            if (part.home && part.file.has_clients()) at(*part.home, ecosystem_of(part));
    }

    void add_manifests(const std::vector<const Document*>& manifests) {
        for (const Document* manifest : manifests)
            if (ecosystem_of_manifest(manifest->name) == Ecosystem::jvm)
                add_variables(*manifest, variables_[home_of_manifest(manifest->path)]);
        for (const Document* manifest : manifests) {
            Application& application =
                at(home_of_manifest(manifest->path),
                   ecosystem_of_manifest(manifest->name).value_or(Ecosystem::other));
            std::vector<const Document*> files{manifest};
            for (std::size_t i = 0; i < files.size(); ++i) {
                add_dependencies(*files[i], application);
                for (const std::string& path : included_manifests(*files[i]))
                    if (const Document* more = project_.open(path);
                        more != nullptr && !std::ranges::contains(files, more))
                        files.push_back(more);
            }
        }
    }

    void add_dependencies(const Document& manifest, Application& application) {
        const auto dependencies =
            dependencies_in(manifest, variables_of(application.home).value_or(BuildVariables{}));
        if (!dependencies) return reject(manifest, dependencies.error());
        for (const Dependency& one : *dependencies) {
            const std::string suffix = one.version.empty() ? "" : " " + one.version;
            const Origin origin{manifest.path, one.line};
            bool is_known = false;
            for (const ClientLibrary& library : client_library_table()) {
                if (library.ecosystem != application.ecosystem ||
                    !std::ranges::contains(tokens(library.packages, "|"), lowercase(one.name),
                                           lowercase))
                    continue;
                is_known = true;
                // A starter or an extension has the version of its framework.
                const bool is_own = !contains_any(one.name, {"starter", "quarkus"});
                const Use use{&library, std::string(library.name) + (is_own ? suffix : ""),
                              is_own ? one.version : "", origin};
                // One line can name the library, and a constraint elsewhere its version.
                if (Use* known = find_use(application, library); known == nullptr)
                    application.uses.push_back(use);
                else if (known->version.empty() && !use.version.empty())
                    *known = use;
            }
            if (!is_known && may_be_client(one))
                application.uses.push_back({nullptr, one.name + suffix, "", origin});
        }
    }

    /// A template of another project is no reason to doubt this one.
    void reject(const Document& manifest, const SyntaxError& error) {
        if (!mentions_a_client(manifest.text)) return;
        project_.reject({.line = error.line, .file = manifest.path}, manifest.name,
                        translations("its dependencies cannot be read: {}", error.message));
    }

    void add_code() {
        std::vector<Code> all;
        for (const Document* file : project_.pending()) {
            if (file->syntax != Document::Syntax::code || file->error) continue;
            project_.claim(*file);
            add_imports(all.emplace_back(file, without_comments(*file)));
        }
        for (const Code& code : all) add_roles_and_assignments(code);
        for (const std::string& path : project_.paths)
            if (is_source_code(path) && !ecosystem_of_manifest(name_in(path)))
                if (Application* owner = owner_of(path, ecosystem_of_code(path)))
                    owner->has_code = true;
    }

    void add_parts(const Statements& statements) {
        for (std::size_t i = 0; i < project_.parts.size(); ++i) {
            const Part& part = project_.parts[i];
            const auto named = std::ranges::find(statements, part.file.path, &Statement::log);
            if (Application* owner = named != statements.end() ? named_by(*named) : owner_of(part))
                owner->parts.push_back(i);
        }
    }

    std::vector<Application> finish() && {
        std::set<Key> parents;
        for (const auto& [key, application] : all_)
            if (!application.uses.empty() || !application.parts.empty())
                for (std::string folder = application.home; !folder.empty();)
                    parents.emplace(folder = parent_of(folder), key.second);
        std::vector<Application> found;
        for (auto& [key, application] : all_) {
            const bool shows_client = !application.parts.empty() ||
                                      !application.assignments.empty() ||
                                      std::ranges::any_of(application.uses, &Use::is_imported);
            // A parent project declares dependencies for its modules.
            if (!shows_client && (application.uses.empty() || parents.contains(key))) continue;
            for (Use& use : application.uses) use_managed_version(application, use);
            found.push_back(std::move(application));
        }
        return found;
    }

private:
    using Key = std::pair<std::string, Ecosystem>;

    static Ecosystem ecosystem_of(const Part& part) {
        return name_in(part.file.path).starts_with("appsettings") ? Ecosystem::dotnet
                                                                  : Ecosystem::jvm;
    }

    static Use* find_use(Application& application, const ClientLibrary& library) {
        const auto found = std::ranges::find(application.uses, &library, &Use::library);
        return found == application.uses.end() ? nullptr : &*found;
    }

    Application& at(const std::string& home, Ecosystem ecosystem) {
        return all_.try_emplace({home, ecosystem}, Application{home, ecosystem}).first->second;
    }

    /// The nearest one above the file.
    Application* owner_of(const std::string& path, Ecosystem ecosystem) {
        for (std::string folder = folder_of(path);; folder = parent_of(folder)) {
            if (const auto found = all_.find({folder, ecosystem}); found != all_.end())
                return &found->second;
            if (folder.empty()) return nullptr;
        }
    }

    /// A file of properties belongs to an application only if it is packaged with it. Any other
    /// could pass an application that never reads it.
    Application* owner_of(const Part& part) {
        if (part.home) {
            const auto found = all_.find({*part.home, ecosystem_of(part)});
            return found == all_.end() ? nullptr : &found->second;
        }
        if (!part.file.has_clients()) return nullptr;
        // A config server has a file for each application, named after it.
        const std::string_view name = name_in(part.file.path);
        if (const auto client =
                project_.config_clients.find(std::string(name.substr(0, name.rfind('.'))));
            client != project_.config_clients.end() && part.is_application)
            return &at(client->second, Ecosystem::jvm);
        Application* owner = owner_of(part.file.path, Ecosystem::jvm);
        if (owner == nullptr || (owner->uses.empty() && !has_settings(*owner))) return nullptr;
        const bool is_packaged = folder_of(part.file.path) == owner->home + "src/main/resources/";
        return is_packaged || part.file.kind == FileKind::log ? owner : nullptr;
    }

    bool has_settings(const Application& application) const {
        return std::ranges::any_of(project_.parts,
                                   [&](const Part& part) { return part.home == application.home; });
    }

    Application* named_by(const Statement& statement) {
        Application* found = nullptr;
        for (auto& [key, application] : all_)
            if (project_.name_of(application.home, "app") == statement.row &&
                (found == nullptr || key.second == Ecosystem::jvm))
                found = &application;
        return found;
    }

    void add_imports(const Code& code) {
        const Ecosystem ecosystem = ecosystem_of_code(code.file->name);
        for (const ClientLibrary& library : client_library_table()) {
            const auto origin = library.ecosystem == ecosystem
                                    ? find_mark(*code.file, code.text, library.imports)
                                    : std::nullopt;
            if (!origin) continue;
            importers_.insert(code.file->number);
            Application* owner = owner_of(code.file->path, ecosystem);
            if (owner == nullptr) {
                const std::string folder = folder_of(code.file->path);
                const std::size_t sources =
                    ("/" + folder).find("/src/", project_.options.root.size());
                owner = &at(folder.substr(0, sources), ecosystem);
            }
            if (find_use(*owner, library) == nullptr)
                owner->uses.push_back(inherited_use(*owner, library, *origin));
            find_use(*owner, library)->is_imported = true;
        }
    }

    /// A module can have its dependency from a parent project.
    Use inherited_use(const Application& module, const ClientLibrary& library,
                      const Origin& origin) {
        for (std::string folder = module.home; !folder.empty();) {
            const auto parent = all_.find({folder = parent_of(folder), module.ecosystem});
            if (const Use* use = parent != all_.end() ? find_use(parent->second, library) : nullptr)
                return {&library, use->name, use->version, origin};
        }
        return {&library, std::string(library.name), "", origin};
    }

    void add_roles_and_assignments(const Code& code) {
        const std::string& path = code.file->path;
        const Ecosystem ecosystem = ecosystem_of_code(path);
        Application* owner = owner_of(path, ecosystem);
        if (owner != nullptr)
            for (Use& use : owner->uses) {
                if (use.library == nullptr ||
                    (!use.is_imported && use.library->files == FileKind::code))
                    continue;
                if (!use.producer)
                    use.producer = find_mark(*code.file, code.text, use.library->producers);
                if (!use.consumer)
                    use.consumer = find_mark(*code.file, code.text, use.library->consumers);
            }
        for (Assignment& one : assignments_in(*code.file, importers_.contains(code.file->number))) {
            if (owner == nullptr && one.is_literal() && !one.is_unsafe()) continue;
            (owner != nullptr ? *owner : at(path, Ecosystem::other))
                .assignments.push_back(std::move(one));
        }
    }

    /// Those of the folder's build, and of the builds above it. Nothing if there is no such build.
    std::optional<BuildVariables> variables_of(std::string folder) const {
        std::optional<BuildVariables> all;
        for (;; folder = parent_of(folder)) {
            if (const auto own = variables_.find(folder); own != variables_.end())
                (all ? *all : all.emplace()).insert(own->second.begin(), own->second.end());
            if (folder.empty()) return all;
        }
    }

    /// Spring Boot chooses the versions that a project leaves out, unless `kafka.version` overrides
    /// it. Before 2.6, its client was 2.7.
    void use_managed_version(const Application& application, Use& use) const {
        const auto variables = variables_of(application.home);
        if (!use.version.empty() || use.library == nullptr || !variables ||
            application.ecosystem != Ecosystem::jvm)
            return;
        const auto version_of = [&](std::string_view name) {
            return pinned(expand_variables(fmt::format("${{{}}}", name), *variables));
        };
        const auto is_before = [](const std::string& version, std::pair<int, int> limit) {
            const std::vector<std::string_view> numbers = split(version, '.');
            return numbers.size() > 1 && std::pair(to_count(numbers[0]).value_or(0),
                                                   to_count(numbers[1]).value_or(0)) < limit;
        };
        const std::string boot = version_of(boot_variable), client = version_of("kafka.version");
        use.has_unknown_version =
            boot.empty() && client.empty() && use.library->versions.size() > 1;
        if (client.empty() ? !is_before(boot, {2, 6}) : !is_before(client, {3, 0})) return;
        use.version = "2.7";
        use.name += client.empty() ? " (Boot " + boot + ")" : " (kafka.version " + client + ")";
    }

    Project& project_;
    std::map<Key, Application> all_;
    std::map<std::string, BuildVariables> variables_;  ///< by the folder of a JVM build
    std::set<std::size_t> importers_;
};

}  // namespace

std::vector<const Document*> claim_manifests(Project& project) {
    std::vector<const Document*> manifests;
    for (const Document* document : project.pending()) {
        if (!ecosystem_of_manifest(document->name)) continue;
        project.claim(*document);
        manifests.push_back(document);
    }
    return manifests;
}

std::vector<Application> find_applications(Project& project,
                                           const std::vector<const Document*>& manifests,
                                           const Statements& statements) {
    Finder finder(project);
    finder.add_manifests(manifests);
    finder.add_code();
    finder.add_parts(statements);
    return std::move(finder).finish();
}

}  // namespace brokerscope::sim::config_files
