#pragma once
// The files and folders on the command line of `audit`.

#include "sim/audit/units/units.h"

namespace brokerscope::sim::cli {

/// Finds the files that `audit` reads. It follows no link or reference out of a scanned folder.
class AuditedPaths {
public:
    /// Each of `excluded` is a line of a .gitignore file.
    explicit AuditedPaths(std::vector<std::string> excluded) : excluded_(std::move(excluded)) {}

    std::vector<config_files::Source> sources;

    /// A file, a folder, or `-`. An error names the path.
    std::expected<void, std::string> add(const std::string& given);
    bool has_folder() const { return has_folder_; }
    /// The folder that all the paths are in, with its final slash.
    std::string root() const { return root_.value_or(""); }
    /// A file that another refers to, if it is below one of the paths' folders.
    std::optional<std::string> open(const std::string& path) const;

private:
    struct Rule {
        std::string folder;  ///< of its .gitignore
        std::string pattern;
    };
    std::expected<void, std::string> add_folder(const std::string& folder,
                                                const std::string& relative,
                                                std::vector<Rule> rules);
    static bool is_ignored(const std::string& relative, const std::vector<Rule>& rules);
    bool is_inside(const std::string& path) const;

    std::vector<std::string> excluded_;
    std::vector<std::string> allowed_;  ///< canonical folders
    std::optional<std::string> root_;
    bool has_folder_ = false;
};

}  // namespace brokerscope::sim::cli
