#include "sim/serve/data/restoration.h"

#include "sim/judge/trace/files/whole_file.h"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>
#include <ctime>

namespace brokerscope::sim::data {

namespace {

namespace fs = std::filesystem;

/// After the first error, it does nothing more.
class Restorer {
public:
    explicit Restorer(const fs::path& root) : root_(root), staging_(root / ".restoring") {}

    std::expected<std::string, std::string> run(const Restoration& plan) {
        std::error_code ignored;
        fs::remove_all(staging_, ignored);
        for (const Replacement& replacement : plan.replacements) build(replacement);
        for (const Replacement& replacement : plan.replacements) {
            set_aside(replacement.folder);
            move(staging_ / replacement.folder, root_ / replacement.folder);
        }
        for (const std::string& path : plan.set_aside) set_aside(path);
        for (const std::string& path : plan.removed)
            attempt(root_ / path, [&](std::error_code& error) { fs::remove(root_ / path, error); });
        for (const auto& [path, text] : plan.rewritten) write(root_ / path, text);
        fs::remove_all(staging_, ignored);
        if (!error_.empty()) return std::unexpected(error_);
        return aside_.generic_string();
    }

private:
    void attempt(const fs::path& path, const std::function<void(std::error_code&)>& change) {
        if (!error_.empty()) return;
        std::error_code error;
        change(error);
        if (error) error_ = fmt::format("{}: {}", path.generic_string(), error.message());
    }

    void write(const fs::path& path, const std::string& text) {
        if (!error_.empty()) return;
        if (const auto written = write_whole_file(path.generic_string(), text); !written)
            error_ = written.error();
    }

    void build(const Replacement& replacement) {
        const fs::path folder = staging_ / replacement.folder;
        attempt(folder, [&](std::error_code& error) { fs::create_directories(folder, error); });
        for (const ValidPart& part : replacement.parts) {
            const fs::path from = root_ / replacement.source / part.name;
            const fs::path to = folder / part.restored_name;
            if (part.size == 0) {
                write(to, "");  // the source may be unreadable
                continue;
            }
            attempt(from, [&](std::error_code& error) {
                if (fs::copy_file(from, to, error))
                    fs::resize_file(to, static_cast<std::uintmax_t>(part.size), error);
            });
        }
        if (!replacement.partition_metadata.empty())
            write(folder / "partition.metadata", replacement.partition_metadata);
    }

    void move(const fs::path& from, const fs::path& to) {
        attempt(to, [&](std::error_code& error) {
            fs::create_directories(to.parent_path(), error);
            if (!error) fs::rename(from, to, error);
        });
    }

    void set_aside(const std::string& path) {
        std::error_code ignored;
        if (!fs::exists(root_ / path, ignored)) return;
        if (aside_.empty()) {
            const std::string time =
                fmt::format("{:%Y%m%dT%H%M%SZ}", fmt::gmtime(std::time(nullptr)));
            aside_ = root_ / "damaged" / time;
            for (int number = 2; fs::exists(aside_, ignored); ++number)
                aside_ = root_ / "damaged" / fmt::format("{}-{}", time, number);
        }
        move(root_ / path, aside_ / path);
    }

    fs::path root_;
    fs::path staging_;
    fs::path aside_;
    std::string error_;
};

}  // namespace

void Restoration::replace(const std::string& folder, const ReplicaScan& source,
                          std::string metadata, const std::vector<std::string>& bad_snapshots) {
    Replacement replacement{folder, source.folder, source.segments, std::move(metadata)};
    for (const auto& [name, size] : source.files)
        if ((name.ends_with(".snapshot") || name.ends_with(".checkpoint")) &&
            std::ranges::count(bad_snapshots, name) == 0)
            replacement.parts.push_back({name, size, name});
    replacements.push_back(std::move(replacement));
}

std::expected<std::string, std::string> restore(const fs::path& root, const Restoration& plan) {
    return Restorer(root).run(plan);
}

}  // namespace brokerscope::sim::data
