// A reader can find things: links lead somewhere, and Kafka's own terms lead to the right page.

#include "tests/docs/pages.h"
#include "tests/support/paths.h"

#include <gmock/gmock.h>

#include <cctype>
#include <filesystem>
#include <fstream>
#include <regex>
#include <set>
#include <string>
#include <vector>

namespace brokerscope::test {
namespace {

std::filesystem::path project_root() { return source_path(); }

/// The lines of a Markdown page that are outside code blocks.
std::vector<std::string> prose_of(const std::filesystem::path& page) {
    std::vector<std::string> lines;
    std::ifstream in(page);
    bool in_code = false;
    for (std::string line; std::getline(in, line);) {
        if (line.starts_with("```"))
            in_code = !in_code;
        else if (!in_code)
            lines.push_back(line);
    }
    return lines;
}

/// The anchors that GitHub gives a page's headings.
std::set<std::string> anchors_of(const std::filesystem::path& page) {
    std::set<std::string> anchors;
    for (const std::string& line : prose_of(page)) {
        if (!line.starts_with('#')) continue;
        std::string anchor;
        for (const char c : line.substr(line.find(' ') + 1)) {
            const auto byte = static_cast<unsigned char>(c);
            if (std::isalnum(byte) != 0 || c == '-' || c == '_')
                anchor += static_cast<char>(std::tolower(byte));
            else if (c == ' ')
                anchor += '-';
        }
        anchors.insert(anchor);
    }
    return anchors;
}

TEST(Docs, every_link_leads_to_a_file_and_a_heading) {
    auto all = manual_pages(project_root());
    all.push_back(project_root() / "tests/conformance/README.md");
    const std::regex link(R"(\]\(([^)#:]*)(?:#([^)]+))?\))");
    int links = 0;
    for (const auto& page : all) {
        for (const std::string& line : prose_of(page)) {
            for (std::sregex_iterator it(line.begin(), line.end(), link), end; it != end; ++it) {
                ++links;
                const auto target = it->length(1) == 0 ? page : page.parent_path() / it->str(1);
                EXPECT_TRUE(std::filesystem::exists(target)) << page << ": " << it->str();
                EXPECT_TRUE(it->length(2) == 0 || anchors_of(target).contains(it->str(2)))
                    << page << ": " << it->str();
            }
        }
    }
    EXPECT_GT(links, 100);
}

TEST(Docs, the_readme_links_to_every_page) {
    const auto readme = prose_of(project_root() / "README.md");
    for (const auto& page : manual_pages(project_root())) {
        const std::string name = page.lexically_relative(project_root()).string();
        if (name == "README.md") continue;
        EXPECT_THAT(readme, testing::Contains(testing::HasSubstr(name)));
    }
}

TEST(Docs, kafka_terms_are_headings_on_the_right_page) {
    const std::pair<const char*, const char*> lookups[] = {
        {"replication-factor", "replication.md"},
        {"isr", "replication.md"},
        {"high-watermark", "replication.md"},
        {"idempotent-producer", "replication.md"},
        {"unclean-leader-election", "replication.md"},
        {"kraft", "replication.md"},
        {"rebalance", "consumer-groups.md"},
        {"static-membership", "consumer-groups.md"},
        {"compaction", "storage.md"},
        {"page-cache", "storage.md"},
    };
    for (const auto& [term, page] : lookups)
        EXPECT_THAT(anchors_of(project_root() / "docs/design" / page),
                    testing::Contains(testing::HasSubstr(term)))
            << page;
}

}  // namespace
}  // namespace brokerscope::test
