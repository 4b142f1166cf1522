// What the pages show is what the product prints: every `$ brokerscope …` in a console block of
// README.md and docs/ is run, and the lines below it must come out, in this order; `…` stands for
// anything. The pages and the command are those of a fresh installation.

#include "tests/docs/pages.h"
#include "tests/support/paths.h"
#include "tests/support/shell.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

namespace brokerscope::test {
namespace {

namespace fs = std::filesystem;

struct Example {
    std::string place;  ///< file:line
    std::string command;
    std::vector<std::string> lines;
};

std::vector<Example> examples_of(const fs::path& page) {
    std::vector<Example> examples;
    std::ifstream in(page);
    bool in_console = false;
    int number = 0;
    for (std::string line; std::getline(in, line);) {
        ++number;
        if (line.starts_with("```")) {
            in_console = line == "```console";
        } else if (in_console && line.starts_with("$ ")) {
            const std::string place = page.filename().string() + ":" + std::to_string(number);
            examples.push_back({place, line.substr(2), {}});
        } else if (in_console && !examples.empty() && !line.empty()) {
            examples.back().lines.push_back(line);
        }
    }
    // Blocks that show how to build are for people.
    std::erase_if(examples, [](const Example& example) {
        return !example.command.starts_with("brokerscope ") &&
               !example.command.starts_with("echo ") && !example.command.starts_with("mkdir ") &&
               !example.command.starts_with("sed -i.old ") &&
               !example.command.contains("; brokerscope ") &&
               !example.command.starts_with("cp \"$(brokerscope manual --folder)");
    });
    return examples;
}

/// Does `text` match `pattern`, in which `…` stands for anything?
bool matches(const std::string& pattern, const std::string& text) {
    static const std::string gap = "…";
    std::size_t at = 0;
    std::size_t from = 0;
    for (bool first = true;; first = false) {
        const std::size_t next = pattern.find(gap, from);
        const std::string piece = pattern.substr(from, next - from);
        const std::size_t found = text.find(piece, at);
        if (found == std::string::npos || (first && found != 0)) return false;
        at = found + piece.size();
        if (next == std::string::npos) return piece.empty() || text.ends_with(piece);
        from = next + gap.size();
    }
}

Output run_installed(const std::string& prefix, const std::string& command,
                     const std::string& folder) {
    return run_shell(
        fmt::format(R"(unset BROKERSCOPE_SCENARIOS; PATH="{}/bin:$PATH"; ({}))", prefix, command),
        folder);
}

void expect_shown_lines(const Example& example, const Output& output) {
    if (example.lines.empty()) {
        EXPECT_EQ(output.exit, 0) << example.place << ": " << output.text;
    }
    auto line = output.lines.begin();
    for (const std::string& expected : example.lines) {
        line = std::find_if(line, output.lines.end(),
                            [&](const std::string& actual) { return matches(expected, actual); });
        if (line == output.lines.end()) {
            ADD_FAILURE() << example.place << ": `" << example.command << "` does not print\n  "
                          << expected << "\nbut\n"
                          << output.text;
            return;
        }
        ++line;
    }
}

/// A newcomer's first pages must not look simpler than the product.
void expect_nothing_omitted(const Example& example, const Output& output) {
    // On a slow machine, a sweep also prints its progress, and each finding as soon as it has one.
    std::size_t shown = 0;
    for (bool is_early_finding = false; const std::string& line : output.lines) {
        is_early_finding = line.starts_with("Found: ") || line.starts_with("已发现：") ||
                           (is_early_finding && line.starts_with("     "));
        const bool is_progress = line.starts_with("sweep: ") || line.ends_with(" candidates tried");
        if (!line.empty() && !is_progress && !is_early_finding) ++shown;
    }
    EXPECT_EQ(shown, example.lines.size()) << example.place << ": " << output.text;
}

TEST(Docs, every_example_prints_what_the_page_shows) {
    const TemporaryFolder installation;
    const std::string prefix = fs::canonical(installation.path()).string();
    const Output installed = run_shell(
        fmt::format("cmake --install '{}' --component command --prefix '{}'", build_path(), prefix),
        prefix);
    ASSERT_EQ(installed.exit, 0) << installed.text;
    // The command must not fall back to the checkout.
    const std::string root = prefix + "/share/brokerscope";
    ASSERT_EQ(run_installed(prefix, "brokerscope manual --folder", prefix).text, root + "/docs\n");

    std::size_t examples = 0;
    for (const fs::path& page : manual_pages(root)) {
        ASSERT_TRUE(fs::exists(page)) << page;
        // Examples of one page may use files that an earlier one made.
        const TemporaryFolder folder;
        for (const Example& example : examples_of(page)) {
            ++examples;
            const Output output = run_installed(prefix, example.command, folder.path());
            expect_shown_lines(example, output);
            if (example.place.starts_with("README") || example.place.starts_with("tutorial"))
                expect_nothing_omitted(example, output);
        }
    }
    EXPECT_GE(examples, 80U);
}

TEST(Docs, a_gap_stands_for_anything) {
    EXPECT_TRUE(matches("seed 1, … events, trace …", "seed 1, 0.750 s, 12 events, trace ab"));
    EXPECT_TRUE(matches("plain", "plain"));
    EXPECT_FALSE(matches("plain", "plain and more"));
    EXPECT_FALSE(matches("a … c", "a b d"));
}

}  // namespace
}  // namespace brokerscope::test
