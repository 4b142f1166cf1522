#include "sim/platform/files.h"

#include <fmt/format.h>

#include <unistd.h>
#include <cerrno>

namespace brokerscope::sim::platform {

File& File::operator=(File&& other) noexcept {
    std::swap(descriptor_, other.descriptor_);
    std::swap(temporary_name_, other.temporary_name_);
    return *this;
}

File::~File() {
    const int error = errno;  // of the call that the caller is about to report
    drop_name();              // while it still has its lock
    if (descriptor_ >= 0) ::close(descriptor_);
    drop_name();  // Windows may not remove an open file
    errno = error;
}

File File::temporary(const std::string& prefix) {
    for (int number = 0;; ++number) {
        const std::string path = fmt::format("{}{}-{}", prefix, ::getpid(), number);
        File file = open(path, Mode::create_new);
        if (file) file.temporary_name_ = path;
        if (file || errno != EEXIST) return file;
    }
}

void File::drop_name() {
    if (!temporary_name_.empty() && remove_file(temporary_name_.c_str())) temporary_name_.clear();
}

std::FILE* File::to_stream() && {
    std::FILE* const stream = descriptor_ < 0 ? nullptr : ::fdopen(descriptor_, "wb");
    if (stream != nullptr) descriptor_ = -1;
    return stream;
}

std::int64_t File::size() const { return ::lseek(descriptor_, 0, SEEK_END); }

bool remove_file(const char* path) { return ::unlink(path) == 0; }

}  // namespace brokerscope::sim::platform
