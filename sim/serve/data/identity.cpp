#include "sim/serve/data/identity.h"

#include "core/base/hash.h"
#include "sim/judge/trace/files/whole_file.h"

#include <fmt/format.h>

#include <fstream>
#include <iomanip>

namespace brokerscope::sim::data {

namespace {

std::string facts_in(const NodeIdentity& identity) {
    std::string facts = identity.cluster_id;
    for (const std::string& protection : identity.protections) facts += " " + protection;
    return facts;
}

std::string checksum_word(const NodeIdentity& identity) {
    return fmt::format("{:016x}", core::hash64(facts_in(identity)));
}

}  // namespace

std::optional<NodeIdentity> read_identity(const std::filesystem::path& node) {
    constexpr int word_bytes_max = 64;
    constexpr std::size_t protections_max = 8;
    std::ifstream file(node / identity_file);
    NodeIdentity identity;
    file >> std::setw(word_bytes_max) >> identity.cluster_id;
    for (std::string word; file >> std::setw(word_bytes_max) >> word;) {
        if (word == checksum_word(identity)) return identity;
        if (!identity.protections.insert(word).second ||
            identity.protections.size() > protections_max)
            break;
    }
    return std::nullopt;
}

std::expected<void, std::string> write_identity(const std::filesystem::path& node,
                                                const NodeIdentity& identity) {
    if (const auto stored = read_identity(node); stored && facts_in(*stored) == facts_in(identity))
        return {};
    std::error_code ignored;  // writing reports it
    std::filesystem::create_directories(node, ignored);
    return write_whole_file((node / identity_file).generic_string(),
                            fmt::format("{} {}\n", facts_in(identity), checksum_word(identity)));
}

}  // namespace brokerscope::sim::data
