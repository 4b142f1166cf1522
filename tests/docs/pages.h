#pragma once
// Finds the pages of the manual.

#include <algorithm>
#include <filesystem>
#include <vector>

namespace brokerscope::test {

/// README.md and every page below docs/. `root` is a checkout or an installed share/brokerscope.
inline std::vector<std::filesystem::path> manual_pages(const std::filesystem::path& root) {
    std::vector<std::filesystem::path> found{root / "README.md"};
    for (const auto& entry : std::filesystem::recursive_directory_iterator(root / "docs"))
        if (entry.path().extension() == ".md") found.push_back(entry.path());
    std::ranges::sort(found);
    return found;
}

}  // namespace brokerscope::test
