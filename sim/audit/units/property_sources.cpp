#include "sim/audit/units/property_sources.h"

#include "sim/scenario/config_files/spring.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {

namespace {

constexpr std::string_view resources = "src/main/resources/";
/// In rising precedence.
constexpr std::array<std::string_view, 3> extensions{".yaml", ".yml", ".properties"};

/// `prod` for `application-prod.yml`.
std::string profile_of(const Document& file) {
    if (!PropertySources::is_standard_name(file.name)) return {};
    const std::string stem = file.name.substr(0, file.name.rfind('.'));
    const std::size_t sign = stem.find_first_of("-.");
    return sign == std::string::npos ? "" : stem.substr(sign + 1);
}

/// A cloud platform counts as a profile.
std::string condition_of(const Entries& document) {
    const std::string profiles = profile_condition(document);
    const std::string platform = property_value(document, "spring.config.activate.oncloudplatform");
    return profiles.empty() || platform.empty() ? profiles + platform
                                                : fmt::format("({}) & {}", profiles, platform);
}

/// The profiles in a key of Quarkus, such as `%dev,test.kafka.acks`.
std::vector<std::string_view> profiles_in(std::string_view key) {
    return tokens(key.starts_with('%') ? key.substr(0, key.find('.')) : "", "%,");
}

/// The last entry of each key. A variable takes the key of the property that it overrides.
Entries without_overridden(Entries entries) {
    std::map<std::string, std::string> keys;
    for (Entry& entry : entries) {
        std::string letters = dotted_words(entry.key);
        std::erase(letters, '.');
        const auto [known, is_new] = keys.try_emplace(letters, entry.key);
        if (entry.is_variable) entry.key = known->second;
    }
    std::set<std::string> seen;
    std::ranges::reverse(entries);
    std::erase_if(entries, [&](const Entry& entry) { return !seen.insert(entry.key).second; });
    std::ranges::reverse(entries);
    return entries;
}

void add_options(const Entry& from, std::string_view sign, Entries& entries) {
    for (const std::string_view word : tokens(from.value, " \t\n\"'"))
        if (const std::size_t at = word.find('=');
            word.starts_with(sign) && at != std::string_view::npos && word.find('.') < at)
            entries.push_back({std::string(word.substr(2, at - 2)),
                               std::string(word.substr(at + 1)), from.line, from.file});
}

}  // namespace

bool PropertySources::is_standard_name(std::string_view name) {
    const std::string_view stem = name.substr(0, name.find_first_of("-."));
    if (stem == "appsettings") return name.ends_with(".json");
    return is_one_of(stem, {"application", "bootstrap"}) &&
           std::ranges::any_of(extensions,
                               [&](std::string_view end) { return name.ends_with(end); });
}

std::string PropertySources::home_of(std::string_view path) {
    std::string folder = folder_of(path);
    for (const std::string_view end : {std::string_view("config/"), resources})
        if (folder == end || folder.ends_with("/" + std::string(end)))
            folder.resize(folder.size() - end.size());
    return folder;
}

PropertySources::PropertySources(Project& project, std::vector<const Document*> files)
    : project_(project), main_(files.front()), files_(std::move(files)) {
    for (const Document* file : files_)
        if (profile_of(*file).empty()) main_ = file;
    for (const Entry& entry : common_entries())
        is_quarkus_ = is_quarkus_ || entry.key.starts_with('%') ||
                      entry.key.starts_with("quarkus.") || entry.key.starts_with("mp.");
}

Entries PropertySources::common_entries() const {
    Entries common;
    for (const Document* file : in_order({}))
        for (const Entries& document : file->entries)
            if (condition_of(document).empty())
                common.insert(common.end(), document.begin(), document.end());
    return common;
}

std::vector<const Document*> PropertySources::in_order(
    const std::vector<std::string>& active) const {
    std::vector<const Document*> files = files_;
    std::vector<std::string> profiles{""};
    profiles.insert(profiles.end(), active.begin(), active.end());
    if (is_standard_name(main_->name) && main_->config_map.empty())
        for (const std::string& profile : profiles)
            for (const std::string_view extension : extensions) {
                const std::string name =
                    is_dotnet()
                        ? fmt::format("appsettings.{}{}json", profile, profile.empty() ? "" : ".")
                        : fmt::format("application{}{}{}", profile.empty() ? "" : "-", profile,
                                      extension);
                const Document* file = project_.open(folder_of(main_->path) + name);
                if (file != nullptr && std::ranges::count(files, file) == 0) files.push_back(file);
            }
    std::erase_if(files, [&](const Document* file) {
        return std::ranges::count(profiles, profile_of(*file)) == 0;
    });
    std::ranges::stable_sort(files, {}, [&](const Document* file) {
        const auto format =
            std::ranges::find_if(extensions,
                                 [&](std::string_view end) { return file->name.ends_with(end); }) -
            extensions.begin();
        return std::tuple(
            !file->name.starts_with("bootstrap"), !file->config_map.empty(),
            !file->path.contains(resources), std::ranges::find(profiles, profile_of(*file)),
            folder_of(file->path).ends_with("config/"), is_quarkus_ ? -format : format);
    });
    return files;
}

std::vector<std::string> PropertySources::usual_profiles(const Entries& environment) const {
    if (!project_.options.read.profiles.empty()) return project_.options.read.profiles;
    Entries entries = common_entries();
    entries.insert(entries.end(), environment.begin(), environment.end());
    Reading reading(*main_, project_.options.read);
    use_properties(reading, entries);
    for (const char* key : {"spring.profiles.active", "quarkus.profile", "micronaut.environments",
                            "aspnetcore.environment", "dotnet.environment"}) {
        const std::string list = interpolate(property_value(entries, key),
                                             PlaceholderSyntax::spring, reading.options.variables)
                                     .value.value_or("");
        if (const std::vector<std::string_view> names = tokens(list, ", "); !names.empty())
            return {names.begin(), names.end()};
    }
    if (is_dotnet()) return {"Production"};
    return is_quarkus_ ? std::vector<std::string>{"prod"} : std::vector<std::string>{};
}

std::set<std::vector<std::string>> PropertySources::other_profiles() const {
    std::set<std::vector<std::string>> choices;
    for (const Document* file : files_) {
        if (!profile_of(*file).empty()) choices.insert({profile_of(*file)});
        for (const Entries& document : file->entries) {
            const std::string condition = condition_of(document);
            std::vector<std::string> together;
            for (const std::string_view name : tokens(condition, "&|,() ")) {
                if (name != "!")
                    choices.insert({std::string(name.substr(name.starts_with('!') ? 1 : 0))});
                if (!name.starts_with('!') && !matches_profiles(condition, together))
                    together.emplace_back(name);
            }
            if (!together.empty()) choices.insert(together);
            for (const Entry& entry : document)
                for (const std::string_view name : profiles_in(entry.key))
                    if (!is_one_of(name, {"dev", "test"})) choices.insert({std::string(name)});
        }
    }
    choices.erase({"default"});
    return choices;
}

void PropertySources::add(const Document& file, const std::vector<std::string>& active,
                          Effective& result, std::set<std::size_t>& seen) const {
    if (!seen.insert(file.number).second) return;
    if (file.error) result.invalid.push_back(&file);
    for (const Entries& document : file.entries) {
        if (const std::string condition = condition_of(document);
            !condition.empty() && !matches_profiles(condition, active))
            continue;
        for (const Entry& entry : document)
            if (!entry.key.starts_with('%')) result.entries.push_back(entry);
        for (const std::string& profile : active)
            for (const Entry& entry : document)
                if (std::ranges::count(profiles_in(entry.key), profile) > 0)
                    result.entries.push_back({entry.key.substr(entry.key.find('.') + 1),
                                              entry.value, entry.line, entry.file, entry.key, false,
                                              entry.leaf});
        for (const Entry& entry : document) {
            if (relaxed(entry.key) == "spring.cloud.config.uri") result.missing.push_back(entry);
            if (!entry.key.starts_with("spring.config.import")) continue;
            for (std::string_view import : tokens(entry.value, ",; ")) {
                const bool is_optional = import.starts_with("optional:");
                for (const std::string_view start :
                     {"optional:", "classpath:/", "classpath:", "file:"})
                    if (import.starts_with(start)) import.remove_prefix(start.size());
                const Document* other =
                    import.contains(':')
                        ? nullptr
                        : project_.open(path_from(file.path, import.substr(0, import.find('['))));
                if (other != nullptr)
                    add(*other, active, result, seen);
                else if (!is_optional || import.contains(':'))
                    result.missing.push_back(entry);
            }
        }
    }
}

PropertySources::Effective PropertySources::effective(const std::vector<std::string>& chosen,
                                                      const Entries& environment) const {
    const std::vector<std::string> active =
        active_profiles({chosen, project_.options.read.variables}, common_entries());
    Effective result;
    std::set<std::size_t> seen;
    for (const Document* file : in_order(active)) add(*file, active, result, seen);
    result.entries.insert(result.entries.end(), environment.begin(), environment.end());
    result.entries = without_overridden(std::move(result.entries));
    return result;
}

Entries properties_of(Project& project, const Container& container) {
    const Entries variables = container.variables();
    Entries entries;
    for (const Entry& one : variables) {
        const bool is_variable = !one.key.contains('.');
        entries.push_back({is_variable ? dotted_words(one.key) : one.key, one.value, one.line,
                           one.file, one.key, is_variable, one.leaf});
    }
    for (const Entry& one : variables) add_options(one, "-D", entries);
    add_options(container.command, "-D", entries);
    for (const Entry& one : variables)
        if (one.key == "SPRING_APPLICATION_JSON")
            std::ranges::copy(
                project.embed({.text = one.value, .line = one.line, .file = one.file}, "json")
                    .all_entries(),
                std::back_inserter(entries));
    add_options(container.command, "--", entries);
    return entries;
}

}  // namespace brokerscope::sim::config_files
