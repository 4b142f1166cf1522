// The style guide as a test: arrows, lengths, banned words, documented events.

#include "core/trace/events.h"
#include "tests/support/paths.h"
#include "tests/tidy/source_tree.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <regex>
#include <set>
#include <sstream>

namespace brokerscope::tidy {
namespace {

using Arrows = std::map<std::string, std::set<std::string>>;

/// The table in modules.md.
Arrows read_arrows() {
    Arrows arrows;
    for (const std::string& line : read_file("tests/tidy/modules.md").lines) {
        static const std::regex row(R"(\| ((?:core|sim|gui)/[\w/]+) \|[^|]*\|([^|]*)\|)");
        std::smatch match;
        if (!std::regex_match(line, match, row)) continue;
        std::set<std::string>& allowed = arrows[match[1]];
        allowed = {"core/base", match[1]};
        if (!match[1].str().starts_with("core/")) allowed.insert("sim/language");
        std::istringstream words(match[2]);
        for (std::string word; words >> word;) {
            EXPECT_TRUE(arrows.contains(word)) << match[1] << " depends on a later row: " << word;
            allowed.insert(word);
        }
    }
    return arrows;
}

/// The module of a file: the nearest folder with a CMakeLists.txt.
std::string room_of(std::string path) {
    do path.erase(path.rfind('/'));
    while (path.contains('/') &&
           !std::filesystem::exists(source_path() + "/" + path + "/CMakeLists.txt"));
    return path;
}

const std::vector<SourceFile>& product() {
    static const std::vector<SourceFile> files = read_tree({"core", "sim", "gui"}, {".h", ".cpp"});
    return files;
}

/// The rooms that a room's files include, with the first line that does so.
using Includes = std::map<std::string, std::map<std::string, std::string>>;

const Includes& includes_of_rooms() {
    static const Includes includes = [] {
        Includes found;
        static const std::regex include(R"re(\s*#include "((?:core|sim|gui)/[^"]+)".*)re");
        for (const SourceFile& file : product()) {
            auto& used = found[room_of(file.path)];
            for (std::size_t i = 0; i < file.lines.size(); ++i) {
                std::smatch match;
                if (file.lines[i].contains("#include \"") &&
                    std::regex_match(file.lines[i], match, include))
                    used.try_emplace(room_of(match[1]), file.path + ":" + std::to_string(i + 1));
            }
        }
        return found;
    }();
    return includes;
}

TEST(Tidy, includes_follow_the_arrows) {
    const Arrows arrows = read_arrows();
    ASSERT_GT(arrows.size(), 10u);
    for (const auto& [room, used] : includes_of_rooms()) {
        const auto row = arrows.find(room);
        if (row == arrows.end()) {
            ADD_FAILURE() << room << " has no row in tests/tidy/modules.md";
            continue;
        }
        for (const auto& [other, where] : used)
            EXPECT_TRUE(row->second.contains(other)) << where << ": may not include " << other;
        for (const std::string& allowed : row->second) {
            const bool is_used = used.contains(allowed);
            EXPECT_TRUE(is_used || allowed == room || allowed == "core/base" ||
                        allowed == "sim/language")
                << room << " has no use for " << allowed;
        }
    }
    for (const auto& [room, allowed] : arrows)
        EXPECT_TRUE(includes_of_rooms().contains(room)) << room << " is described and not there";
}

/// docs/architecture.md, "Four rules": what no table may allow.
TEST(Tidy, world_judge_and_tellers_keep_apart) {
    const std::map<std::string, std::vector<std::string>> never = {
        {"core/", {"sim/", "gui/"}},
        {"sim/", {"gui/"}},
        {"gui/", {"sim/judge/", "sim/search/", "sim/explain"}},
        {"sim/world/",
         {"sim/judge/", "sim/tell/", "sim/picture/", "sim/run", "sim/session", "sim/lessons"}},
        {"sim/judge/",
         {"sim/world/", "sim/tell/", "sim/picture/", "sim/run", "sim/session", "sim/lessons"}},
        {"sim/tell/", {"sim/world/", "sim/run", "sim/session", "sim/lessons"}},
        {"sim/picture/", {"sim/world/", "sim/run", "sim/session", "sim/lessons"}},
    };
    for (const auto& [room, used] : includes_of_rooms()) {
        for (const auto& [group, banned] : never) {
            if (!room.starts_with(group)) continue;
            for (const auto& [target, where] : used)
                for (const std::string& other : banned)
                    EXPECT_FALSE(target.starts_with(other)) << where << ": never " << other;
        }
    }
}

TEST(Tidy, no_file_outgrows_one_idea) {
    for (const SourceFile& file : read_tree({"core", "sim", "gui", "tests"}, {".h", ".cpp"}))
        EXPECT_LE(file.lines.size(), 600u) << file.path;
}

TEST(Tidy, a_large_module_has_subfolders) {
    std::map<std::string, int> sources;
    for (const SourceFile& file : product()) ++sources[file.path.substr(0, file.path.rfind('/'))];
    for (const auto& [folder, count] : sources) EXPECT_LE(count, 40) << folder;
}

TEST(Tidy, no_function_outgrows_a_screen) {
    // A body opens at the end of a line that closes a parameter list; it ends where its brace
    // closes.
    static const std::regex opening(
        R"(^\s*[\w:~<>&*,\[\] ]+.*\)\s*(const)?\s*(noexcept)?\s*(override)?\s*(->.*)?\{$)");
    static const std::regex control(
        R"(^\s*(\}?\s*else|if|for|while|switch|do|namespace|return)\b.*)");
    for (const SourceFile& file : product()) {
        for (std::size_t i = 0; i < file.lines.size(); ++i) {
            if (!file.lines[i].ends_with("{") || !file.lines[i].contains(')')) continue;
            const std::string first = code_of(file.lines[i]);
            if (!std::regex_match(first, opening) || std::regex_match(first, control)) continue;
            long depth = 0;
            std::size_t end = i;
            for (; end < file.lines.size(); ++end) {
                const std::string code = code_of(file.lines[end]);
                depth += std::ranges::count(code, '{') - std::ranges::count(code, '}');
                if (depth <= 0) break;
            }
            EXPECT_LE(end - i + 1, 70u) << file.path << ":" << i + 1;
        }
    }
}

TEST(Tidy, lines_have_at_most_a_hundred_columns) {
    for (const SourceFile& file : product()) {
        for (std::size_t i = 0; i < file.lines.size(); ++i) {
            const auto columns = std::ranges::count_if(file.lines[i], [](char c) {
                return (static_cast<unsigned char>(c) & 0xc0) != 0x80;
            });
            EXPECT_LE(columns, 100) << file.path << ":" << i + 1;
        }
    }
}

// fmt::format_to compiles fmt's whole parser into its object. The program then uses that copy,
// which is seldom optimized, for all formatting.
TEST(Tidy, formatting_stays_in_the_fmt_library) {
    for (const SourceFile& file : product())
        for (std::size_t i = 0; i < file.lines.size(); ++i)
            EXPECT_FALSE(file.lines[i].contains("fmt::format_to"))
                << file.path << ":" << i + 1 << ": append the result of fmt::format";
}

/// What a line may not say. `hint` is part of every line that `word` matches: looked for first,
/// because std::regex is slow.
struct Ban {
    std::vector<std::string> hints;
    std::regex word;
    std::string why;
};

/// docs/architecture.md lists these, and why.
const std::vector<Ban>& bans() {
    static const std::vector<Ban> list = [] {
        std::vector<Ban> bans;
        const auto ban = [&](std::vector<std::string> hints, const char* word, const char* why) {
            bans.push_back({std::move(hints), std::regex(word), why});
        };
        ban({"_clock", "gettime"},
            R"(\b(system|steady|high_resolution)_clock\b|\bgettimeofday\b|\bclock_gettime\b)",
            "the real clock");
        ban({"#include <"},
            R"(#include <(chrono|random|thread|mutex|atomic|future|cmath|math\.h|ctime|time\.h)>.*)",
            "a header of chance, time, threads or libm");
        ban({"rand", "mt19937", "_distribution"},
            R"(\bs?rand\(|\brandom_device\b|\bmt19937|_distribution\b)",
            "chance without an address");
        ban({"unordered_"}, R"(\bunordered_(multi)?(map|set)\b)",
            "an order that depends on the library");
        ban({"std::hash"}, R"(\bstd::hash\b)", "a hash that depends on the library");
        ban({"map<", "set<"}, R"((map|set)<(const )?\w+(::\w+)*\s*\*)", "addresses as keys");
        ban({"throw"}, R"(\bthrow\b)", "no exceptions in core and sim");
        ban({"thread_local"}, R"(\bthread_local\b)", "hidden state");
        return bans;
    }();
    return list;
}

/// Rooms that talk to people and machines, not to the simulated world.
bool may_see_the_real_world(const std::string& room) {
    return room == "sim/platform" || room == "sim/serve" || room == "sim/cli" ||
           room == "sim/search/sweep" || room == "sim/crash_test" || room == "sim/audit/snapshot" ||
           room == "sim/serve/data" || room.starts_with("gui");
}

/// A picture decides nothing and prints tenths of a pixel: it may round. Who only listens to a run
/// decides nothing either: it may do so on a thread of its own.
bool decides_nothing(const std::string& path, const std::string& line) {
    const bool draws = room_of(path) == "sim/picture/scene" || room_of(path) == "sim/picture/stage";
    return (draws && line == "#include <cmath>") ||
           (path.starts_with("sim/run/lagging_sink.") &&
            (line == "#include <thread>" || line == "#include <mutex>"));
}

TEST(Tidy, nothing_nondeterministic_is_named_in_core_and_sim) {
    for (const SourceFile& file : product()) {
        if (may_see_the_real_world(room_of(file.path))) continue;
        for (std::size_t i = 0; i < file.lines.size(); ++i) {
            for (const Ban& ban : bans()) {
                const bool suspect = std::ranges::any_of(ban.hints, [&](const std::string& hint) {
                    return file.lines[i].contains(hint);
                });
                if (!suspect || decides_nothing(file.path, file.lines[i])) continue;
                EXPECT_FALSE(std::regex_search(code_of(file.lines[i]), ban.word))
                    << file.path << ":" << i + 1 << ": " << ban.why << ": " << file.lines[i];
            }
        }
    }
}

/// A command protects only the files that it reads through `read_input_file`.
TEST(Tidy, users_files_have_one_reader_and_one_writer) {
    // These open /proc, temporary files, or files that the same process has just written.
    const std::vector<std::string> exempt = {
        "sim/scenario/input/",
        "sim/serve/",
        "sim/crash_test/",
        "sim/audit/snapshot/",
        "sim/platform/",
        "sim/cli/serve/ready_file.cpp",
        "sim/judge/trace/files/trace_file.cpp"};  // only the first bytes, to recognize a trace
    for (const SourceFile& file : product()) {
        if (std::ranges::any_of(exempt,
                                [&](const auto& one) { return file.path.starts_with(one); }))
            continue;
        for (const std::string& line : file.lines)
            EXPECT_FALSE(line.contains("ifstream") || line.contains("ofstream") ||
                         line.contains("fopen("))
                << file.path << ": use read_input_file or WholeFile: " << line;
    }
}

TEST(Tidy, only_the_platform_layer_knows_the_system) {
    static const std::regex system(
        R"(#include <(sys/|linux/|boost/asio/(local|posix)|(unistd|fcntl|poll|spawn|signal|windows)\.h|csignal)|#(el)?if.*\b(_WIN|__(linux|unix|APPLE|MINGW|EMSCRIPTEN)))");
    for (const SourceFile& file : product()) {
        if (file.path.starts_with("sim/platform/") || file.path.starts_with("gui/")) continue;
        for (const std::string& line : file.lines)
            EXPECT_FALSE(line.starts_with('#') && std::regex_search(line, system))
                << file.path << ": " << line;
    }
}

TEST(Tidy, headers_begin_with_what_they_are) {
    for (const SourceFile& file : product()) {
        if (!file.path.ends_with(".h")) continue;
        ASSERT_GE(file.lines.size(), 2u) << file.path;
        EXPECT_EQ(file.lines[0], "#pragma once") << file.path;
        EXPECT_TRUE(file.lines[1].starts_with("//"))
            << file.path << ": opens without saying what it is";
    }
}

/// What is accepted and changes nothing is read as a fact about Kafka.
TEST(Tidy, every_setting_is_read_by_somebody) {
    // KRaft moves leaders back whatever this one says.
    std::set<std::string> unread = {"leader_imbalance_per_broker_percentage"};
    static const std::regex member(R"(field<[^>]*::(\w+)>)");
    for (const SourceFile& file : read_tree({"core/config"}, {".h", ".cpp"}))
        for (const std::string& line : file.lines) {
            std::smatch match;
            if (std::regex_search(line, match, member)) unread.insert(match[1]);
        }
    ASSERT_GT(unread.size(), 50u);
    for (const SourceFile& file : product()) {
        if (file.path.starts_with("core/config") && file.path.ends_with(".h")) continue;
        for (const std::string& line : file.lines)
            if (!line.contains("field<"))
                std::erase_if(unread, [&](const std::string& name) { return line.contains(name); });
    }
    EXPECT_EQ(unread, std::set<std::string>{"leader_imbalance_per_broker_percentage"});
}

TEST(Tidy, every_event_is_documented) {
    std::set<std::string> documented;
    static const std::regex row(R"(\| `([a-z.]+)` \|.*)");
    for (const std::string& line : read_file("docs/reference/events.md").lines) {
        std::smatch match;
        if (std::regex_match(line, match, row)) documented.insert(match[1]);
    }
    for (const std::string_view kind : core::trace::kind_names)
        EXPECT_TRUE(documented.contains(std::string(kind)))
            << kind << " is not in docs/reference/events.md";
}

}  // namespace
}  // namespace brokerscope::tidy
