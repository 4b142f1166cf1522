#pragma once
// The file `.identity` in each node's folder: which data folder the node belongs to, and how that
// was protected when it was last served.
//
//   CLUSTER-ID PROTECTION… CHECKSUM
//
// `brokerscope.json` has the same facts. With both, a node that was copied in from another folder
// shows, and so does a description that was restored from a time without security.

#include "sim/serve/data/description.h"

namespace brokerscope::sim::data {

inline constexpr std::string_view identity_file = ".identity";

struct NodeIdentity {
    std::string cluster_id;
    Protections protections = {};  ///< that every listener had
};

/// Nothing if the file is missing or damaged.
std::optional<NodeIdentity> read_identity(const std::filesystem::path& node);
/// Creates the node's folder if it is missing. Errors name the file.
std::expected<void, std::string> write_identity(const std::filesystem::path& node,
                                                const NodeIdentity& identity);

}  // namespace brokerscope::sim::data
