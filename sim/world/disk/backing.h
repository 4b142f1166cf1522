#pragma once
// A place outside the simulation for a disk's files, as its processes see them. Every change goes
// there immediately, and so does every fsync. Timing and faults are still simulated.
//
// No call reports an error: a backing that cannot continue ends the program.

#include "core/base/bytes.h"

#include <cstdint>
#include <map>
#include <memory>
#include <string>

namespace brokerscope::sim {

class FileBacking {
public:
    virtual ~FileBacking() = default;
    virtual void write(std::int64_t position, core::BytesView bytes) = 0;
    /// Pre: the file has these bytes.
    virtual core::Bytes read(std::int64_t position, std::int64_t count) = 0;
    virtual void resize(std::int64_t size) = 0;
    virtual void sync() = 0;
    /// Gives a removed file a name again.
    virtual void restore(const std::string& path) = 0;
};

class DiskBacking {
public:
    virtual ~DiskBacking() = default;
    /// The size of each file that an earlier run has left.
    virtual std::map<std::string, std::int64_t> files() = 0;
    /// Creates the file if it is missing.
    virtual std::shared_ptr<FileBacking> open(const std::string& path) = 0;
    /// The content stays readable, because a simulated power loss can undo the removal.
    virtual void remove(const std::string& path) = 0;
    /// Moves a file or a directory in one step.
    virtual void rename(const std::string& from, const std::string& to) = 0;
    virtual void sync_directory(const std::string& path) = 0;
    /// A wiped disk has a new directory ID, which a later run must use too.
    virtual std::int32_t wipes() const = 0;
    virtual void set_wipes(std::int32_t count) = 0;
};

}  // namespace brokerscope::sim
