#pragma once
// What an output path refers to, and the hooks through which a program supervises every WholeFile.

#include <cstdint>
#include <string>

namespace brokerscope::sim {

struct OutputTarget {
    enum class Kind : std::uint8_t {
        file,        ///< a regular file, or a path that does not exist yet: replaced atomically
        descriptor,  ///< an open descriptor of this process, such as /dev/stdout
        stream,      ///< anything else, such as a FIFO or a device: written in place
    };
    Kind kind = Kind::file;
    std::string path;  ///< after following symbolic links, including dangling ones
    int descriptor = -1;
};

OutputTarget find_output_target(const std::string& path);

/// Any of these may be null.
struct OutputHooks {
    /// Whether `path` is a file that the program reads and therefore must not write.
    bool (*is_input)(const std::string& path) = nullptr;
    /// Called before a temporary file is created and after it is gone, so that a program that exits
    /// without running destructors can remove it.
    void (*add_temporary)(const std::string& path) = nullptr;
    void (*drop_temporary)(const std::string& path) = nullptr;
};

/// The hooks of this process. Set them before starting any thread.
OutputHooks& output_hooks();

}  // namespace brokerscope::sim
