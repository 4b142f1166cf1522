#pragma once
// The file `brokerscope.json` of a data folder: the cluster that the data belongs to.
//
// Format 1 has only the nodes and the Kafka version. Format 2 adds the broker settings, the
// security and a checksum. Format 3 adds the cluster ID.

#include "sim/scenario/settings/port_settings.h"

#include <nlohmann/json.hpp>

#include <expected>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>

namespace brokerscope::sim::data {

inline constexpr std::string_view description_file = "brokerscope.json";

/// Any of `tls`, `client-cert`, `sasl` and `acls`.
using Protections = std::set<std::string>;

struct StoredSecurity {
    std::string tls_folder;  ///< relative to the data folder, so that both can move together
    std::vector<std::string> client_certificates;
    bool has_users = false;
    /// What each listener requires of every client. The one without a name is the default one.
    std::map<std::string, Protections> listeners;
};

struct Description {
    static constexpr int current_format = 3;
    /// What every folder had before format 3. The IDs of its log directories depend on it.
    static constexpr std::string_view first_cluster_id = "brokerscope-cluster-00";

    int format = current_format;
    nlohmann::json cluster;  ///< as in a scenario
    StoredSecurity security = {};
    std::string cluster_id = std::string(first_cluster_id);
};

/// Nothing if the folder has no such file. The error has no path and no final period.
struct DescriptionError {
    std::string message;
    bool is_damage = false;
};
std::expected<std::optional<Description>, DescriptionError> read_description(
    const std::filesystem::path& folder);
std::string description_text(const Description& description);

/// The nodes, the version and the broker settings. `applied` are those that the server uses.
nlohmann::json describe_cluster(const scenario::Cluster& cluster,
                                const std::vector<scenario::PortSetting>& applied);

/// Why the data of `stored` cannot be served by `wanted`; empty if it can.
std::string cluster_mismatch(const scenario::Cluster& stored, const scenario::Cluster& wanted);

/// The protections that a listener of `wanted` lacks, although it had them. A new listener needs
/// those that all stored ones had.
Protections lost_protections(const StoredSecurity& stored, const StoredSecurity& wanted);

}  // namespace brokerscope::sim::data
