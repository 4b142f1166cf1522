// Gradle's build scripts. They are programs, so only their literals and variables are read. See
// manifests.h.

#include "sim/audit/units/manifests.h"
#include "sim/scenario/config_files/text.h"

#include <re2/re2.h>

namespace brokerscope::sim::config_files {

namespace {

/// Writes each way to refer to a variable or to the catalog as `${name}`.
std::string with_references(std::string_view line) {
    static const RE2 owner(R"(\b(?:rootProject|project|ext)\.)"), bare(R"(\$(\w+))"),
        property(R"re(\$\{(?:property|findProperty)\(["']([\w.-]+)["']\)\})re"),
        catalog(R"((?:\$\{)?\b(libs\.[\w.]+?)(?:\.get\(\))?(?:\}|([^\w.]|$)))"),
        named(R"(\b(version(?:\s*[:=]\s*|\s+))([A-Za-z]\w*))");
    std::string text(line);
    RE2::GlobalReplace(&text, owner, "");
    RE2::GlobalReplace(&text, bare, R"(${\1})");
    RE2::GlobalReplace(&text, property, R"(${\1})");
    RE2::GlobalReplace(&text, catalog, R"(${\1}\2)");
    RE2::GlobalReplace(&text, named, R"(\1"${\2}")");
    return text;
}

}  // namespace

void add_variables_of_gradle(std::string_view text, BuildVariables& variables) {
    static const RE2 assignment(R"(([\w.]+)["']?\]?\s*[=,]\s*["']([^"']+)["'])"),
        boot(R"(org\.springframework\.boot(?:["']\)?\s+version\s+["']|)"
             R"(:spring-boot-(?:gradle-plugin|dependencies):)([^"']+))");
    for (const std::string_view written : split(text, '\n')) {
        if (trim(written).starts_with("//")) continue;
        const std::string line = with_references(written);
        std::string name, value;
        if (RE2::PartialMatch(line, assignment, &name, &value)) variables[name] = value;
        if (RE2::PartialMatch(line, boot, &value)) variables[std::string(boot_variable)] = value;
    }
}

std::vector<Dependency> dependencies_in_gradle(std::string_view text,
                                               const BuildVariables& variables) {
    static const RE2 statement(R"(^\s*(\w+)\s*(?:[^\w\s:.=]|\s\w))"),
        coordinates(R"([\w-]+\.[\w.-]+:([\w.-]+):?([^\s"')]*))"),
        keywords(R"(\bname(?::|\s*=)\s*["']([^"']+)["'](?:\s*,\s*version\s*[:=]\s*["']([^"']+))?)");
    std::vector<Dependency> all;
    // A list of dependencies can continue on the lines below its scope.
    std::string scope;
    std::int32_t number = 0;
    for (const std::string_view written : split(text, '\n')) {
        ++number;
        RE2::PartialMatch(written, statement, &scope);
        if (trim(written).starts_with("//") || scope == "classpath" || is_for_tests(scope))
            continue;
        const std::string line = expand_variables(with_references(written), variables);
        std::string name, version;
        for (re2::StringPiece rest(line); RE2::FindAndConsume(&rest, coordinates, &name, &version);)
            all.push_back({name, pinned(version), number});
        if (contains_any(line, {"name:", "group"}) &&
            RE2::PartialMatch(line, keywords, &name, &version))
            all.push_back({name, pinned(version), number});
    }
    return all;
}

}  // namespace brokerscope::sim::config_files
