#pragma once
// The file of `serve --ready-file`, which `health` reads.

#include "sim/serve/server.h"

#include <filesystem>
#include <string>

namespace brokerscope::sim::cli {

/// The default of both commands. The image sets it, so that its health check fits any `serve`.
inline constexpr const char* ready_file_variable = "BROKERSCOPE_READY_FILE";

/// Tells other processes where to connect. It appears atomically and is removed when this ends.
class ReadyFile {
public:
    ReadyFile() = default;
    ReadyFile(const ReadyFile&) = delete;
    ReadyFile& operator=(const ReadyFile&) = delete;
    ~ReadyFile();

    /// Prints the error and returns false if the file cannot be written.
    bool write(const std::string& path, const std::string& control, Server& server);

private:
    std::filesystem::path path_;  ///< empty: nothing was written
    std::string line_;
};

}  // namespace brokerscope::sim::cli
