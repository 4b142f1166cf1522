#include "sim/crash_test/first_test_file.h"

#include "core/base/shell_word.h"
#include "sim/scenario/input/input_file.h"
#include "sim/scenario/yaml/yaml_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <sstream>

namespace brokerscope::sim::crash_test {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t entries_max = 5'000;
constexpr std::size_t source_bytes_max = 256 << 10;

bool is_one_of(const std::string& word, std::string_view list) {
    return !word.empty() && list.contains(" " + word + " ");
}

/// The project's own sources and settings, by relative path. Links are not followed.
std::map<std::string, std::string> sources_in(const fs::path& folder) {
    std::map<std::string, std::string> sources;
    std::size_t entries = 0;
    std::error_code error, ignored;
    for (fs::recursive_directory_iterator
             entry(folder, fs::directory_options::skip_permission_denied, error),
         end;
         !error && entry != end && entries++ < entries_max; entry.increment(error)) {
        const std::string name = entry->path().filename().generic_string();
        if (name.starts_with('.') ||
            is_one_of(name, " node_modules vendor venv target build dist test tests "))
            entry.disable_recursion_pending();
        const bool is_source = name.starts_with(".env") || name == "Procfile" ||
                               name == "package.json" ||
                               is_one_of(entry->path().extension().generic_string(),
                                         " .py .js .mjs .cjs .ts .go .java .kt .rs .cs .rb .sh "
                                         ".properties .yml .yaml .xml .gradle .kts .toml .csproj ");
        // A Compose file also has the variables of the broker and its tools.
        if (is_source && !name.contains("compose") && !name.ends_with(".crash.yaml") &&
            fs::is_regular_file(entry->symlink_status(ignored)))
            sources[entry->path().lexically_relative(folder).generic_string()] =
                read_input_start(entry->path().generic_string(), source_bytes_max).value_or("");
    }
    return sources;
}

std::string built_jar(const fs::path& folder) {
    std::set<std::string> jars;
    for (const char* place : {"target", "build/libs"}) {
        std::error_code error;
        for (fs::directory_iterator entry(folder / place, error), end; !error && entry != end;
             entry.increment(error))
            if (const std::string name = entry->path().filename().generic_string();
                name.ends_with(".jar") && !name.starts_with("original-") &&
                !is_one_of(name.substr(name.rfind('-') + 1),
                           " plain.jar sources.jar javadoc.jar tests.jar "))
                jars.insert((fs::path(place) / name).generic_string());
    }
    return jars.empty() ? "" : core::shell_word(*jars.begin());
}

std::string start_command(const fs::path& folder,
                          const std::map<std::string, std::string>& sources) {
    if (sources.contains("package.json") && sources.at("package.json").contains("\"start\""))
        return "npm start";
    if (const std::string jar = built_jar(folder); !jar.empty()) return "java -jar " + jar;
    if (sources.contains("pom.xml")) return "java -jar target/*.jar";
    if (sources.contains("build.gradle") || sources.contains("build.gradle.kts"))
        return "java -jar build/libs/*.jar";
    if (sources.contains("Cargo.toml")) return "cargo run";
    if (sources.contains("Procfile")) {
        std::istringstream lines(sources.at("Procfile"));
        for (std::string line; std::getline(lines, line);)
            if (line.starts_with("worker: ") || line.starts_with("web: "))
                return line.substr(0, line.find('\r')).substr(line.find(' ') + 1);
    }
    std::error_code ignored;
    const std::string python =
        fs::exists(folder / ".venv/bin/python", ignored) ? ".venv/bin/python " : "python3 ";
    std::vector<std::string> scripts;
    for (const auto& [name, text] : sources) {
        const fs::path path(name);
        const std::string parent = path.parent_path().generic_string();
        if (path.filename() == "main.go")
            return "go run " + core::shell_word(parent.empty() ? "." : "./" + parent);
        if (path.filename() == "__main__.py" && !parent.empty() && !parent.contains('/'))
            return python + "-m " + core::shell_word(parent);
        if (!parent.empty()) continue;
        if (path.extension() == ".csproj") return "dotnet run";
        if (is_one_of(name, " start.sh run.sh ")) return "./" + name;
        if (is_one_of(name, " main.py app.py ")) return python + name;
        if (is_one_of(path.extension().generic_string(), " .py .js .mjs ") &&
            text.contains("kafka"))
            scripts.push_back((path.extension() == ".py" ? python : "node ") +
                              core::shell_word(name));
    }
    return scripts.size() == 1 ? scripts.front() : "";
}

/// The most frequent name in capitals that sounds like the brokers' address.
std::string address_variable(const std::map<std::string, std::string>& sources) {
    constexpr std::string_view capitals = "ABCDEFGHIJKLMNOPQRSTUVWXYZ_";
    std::map<std::string, int> counts;
    bool is_spring = false;
    for (const auto& [path, text] : sources) {
        is_spring |= text.contains("spring-boot") || text.contains("springframework.boot");
        for (std::size_t at = 0, end = 0;
             (at = text.find_first_of(capitals, end)) != std::string::npos;) {
            end = text.find_first_not_of(capitals, at);
            const std::string name = text.substr(at, end - at);
            const std::string last = name.substr(name.rfind('_') + 1);
            // A constant of the program is not a variable of its environment.
            const bool is_variable = path.contains(".env") ||
                                     (at > 0 && std::string_view("\"'{$").contains(text[at - 1])) ||
                                     std::string_view(text).substr(0, at).ends_with("env.");
            if (is_variable &&
                (name.contains("KAFKA") || name.contains("BOOTSTRAP") ||
                 name.contains("BROKERS")) &&
                is_one_of(
                    last,
                    " BROKER BROKERS SERVER SERVERS BOOTSTRAP URL HOST HOSTS ADDR ADDRESS ") &&
                !name.contains("REGISTRY"))
                ++counts[name];
        }
    }
    if (counts.empty()) return is_spring ? "SPRING_KAFKA_BOOTSTRAP_SERVERS" : "";
    return std::ranges::max_element(counts, {}, [](const auto& one) { return one.second; })->first;
}

constexpr std::string_view rest = R"(  # PORT: "{port:http}"
  # PGDATABASE: "test_{trial}"

# The input: a file with one value per line. For keys, headers and bytes, use `records`.
# input: {orders: orders.jsonl}

# The results. Without any, every topic that the service writes to must lose nothing.
# at-least-once: ["topic:invoices+dead#/orderId"]
# exactly-once: ["cmd:psql -Atc 'select order_id from charges'"]
# count: 20  # needed if there are fewer results than input records

# Hooks, which no fault hits. Each trial needs fresh state.
# with: ["redis-server --bind 127.0.0.1 --port {port:redis} --dir {folder}"]
# setup: createdb && psql -f schema.sql
# ready: curl -fs http://127.0.0.1:$PORT/health
# drive: ./send-requests.sh
# teardown: dropdb $PGDATABASE

# Faults between the service and a dependency. Give the service the address {proxy:db}.
# proxy: {db: "127.0.0.1:5432"}
)";

}  // namespace

std::string first_test_file(const std::string& folder) {
    const auto sources = sources_in(folder);
    const std::string command = start_command(folder, sources);
    const std::string variable = address_variable(sources);
    return fmt::format(
        R"(# Run this test with: brokerscope crash-test --file {}
# Each key is an option of that command. See guides/crash-test.md in `brokerscope manual --folder`.

# The shell command that starts the service. Build the service first.
{}
cwd: .

env:
  # {}
  {}: "{{bootstrap}}"
{})",
        default_test_file,
        command.empty() ? "# run: ./start.sh" : "run: " + scenario::yaml_scalar(command),
        variable.empty()
            ? "Rename this to the variable from which the service reads the brokers' address."
            : "The service seems to read the brokers' address from this variable.",
        variable.empty() ? "KAFKA_BOOTSTRAP_SERVERS" : variable, rest);
}

}  // namespace brokerscope::sim::crash_test
