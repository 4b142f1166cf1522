#pragma once
// The files and partial results that the resolvers share. Internal to this module.

#include "sim/audit/units/units.h"
#include "sim/scenario/config_files/container.h"
#include "sim/scenario/config_files/text.h"

#include <deque>

namespace brokerscope::sim::config_files {

/// What one resolver has made of one or more files.
struct Part {
    std::string name;
    ConfigFile file;
    std::string error;  ///< the file is invalid
    Unknown failure;    ///< has a key if it is invalid or not understood

    std::optional<std::string> home = {};  ///< the folder of the application that it configures
    std::string row = {};                  ///< of an application; empty: `name`
    bool is_application = false;           ///< although it has no client
    std::set<std::string> libraries = {};
    std::set<std::string> topics = {};  ///< those that its settings name

    std::string label = {};    ///< the name of a Strimzi cluster, or the one that its topics name
    std::string overlay = {};  ///< the kustomization that has changed it
    std::set<std::string> deployments = {};  ///< as `Project::deployments_of` gives them
    bool stands_alone = false;               ///< it takes nothing from any cluster
};

class Project {
public:
    explicit Project(const UnitOptions& unit_options) : options(unit_options) {}

    const UnitOptions& options;
    std::vector<Part> parts;
    /// Those that are no brokers. Their variables can configure an application.
    std::vector<Container> containers;
    /// Of all sources, also those that are not worth parsing.
    std::vector<std::string> paths;
    /// The folders of the clients of Spring Cloud Config, by the name that they ask it for.
    std::map<std::string, std::string> config_clients;
    /// For a file, the outermost kustomizations that include it.
    std::map<std::string, std::set<std::string>> deployments;

    /// What applies the file, including itself. Parts that share one of these run together.
    std::set<std::string> deployments_of(const std::string& path) const;
    std::set<std::string> deployments_of(const Container& container) const {
        return deployments_of(container.deployment.empty() ? container.block.file
                                                           : container.deployment);
    }

    void add_source(const Source& source);
    /// A document that is the value of `node`. The resolvers get it too if it is in a ConfigMap.
    const Document& embed(const YamlNode& node, std::string_view name, std::string config_map = {});
    /// A source or another file, which then counts as read. Null if there is none.
    const Document* open(const std::string& path);
    /// The same, but the resolvers get it.
    const Document* include(const std::string& path);
    /// Only a source, which does not count as read.
    const Document* find(const std::string& path) const;

    /// The documents that no resolver has claimed yet.
    std::vector<const Document*> pending() const;
    /// Claims those of them that `is_wanted` accepts. Returns them by `group_of`.
    std::map<std::string, std::vector<const Document*>> claim_if(
        const std::function<bool(const Document&)>& is_wanted);
    void claim(const Document& document) { pending_.erase(document.number); }
    const std::deque<Document>& documents() const { return documents_; }
    bool is_named(std::string_view path) const { return named_.contains(path); }
    /// Files can belong together if the user has named them, or if they are in one folder.
    std::string group_of(std::string_view path) const {
        return is_named(path) ? "/named" : folder_of(path);
    }
    /// `path` as the name of a unit, or `otherwise` if it is the root.
    std::string name_of(std::string path, std::string_view otherwise) const;

    Reading start(const Document& document, FileKind kind);
    /// Does nothing if `reading` has found neither settings nor an error.
    void finish(Reading reading, std::string name);
    /// Adds a unit that is not judged.
    void reject(const Entry& at, std::string key, Text why);

private:
    Document& add(std::string path, std::string_view bytes, std::string_view name = {});

    std::deque<Document> documents_;
    std::map<std::string, const Document*> by_path_;
    std::set<std::size_t> pending_;
    std::set<std::string, std::less<>> named_;
};

// The resolvers, in the order in which they run.
void resolve_terraform(Project& project);
void resolve_kubernetes(Project& project);
void resolve_helm(Project& project);
void resolve_compose(Project& project);
void resolve_dockerfiles(Project& project);
void resolve_logs(Project& project);
void resolve_applications(Project& project);
void resolve_properties(Project& project);
/// Rejects each remaining file that has a setting which decides delivery.
void reject_unread(Project& project);

/// The setting that `text` names in any style, if it decides delivery; otherwise empty. With
/// `unless_safe`, a safe value after the name makes it harmless.
std::string_view decisive_setting(std::string_view text, bool unless_safe);
/// Whether other products have a decisive setting of this name too.
inline bool is_ambiguous(std::string_view name) {
    return name == "acks" || name == "replication.factor";
}
/// Records `entry` as unknown if it has such a setting. Pre: no reader has used it.
void note_if_decisive(Reading& reading, const Entry& entry);
/// The same for a resource that has no reader, such as a Helm release with its values.
void note_decisive_below(Reading& reading, const YamlNode& node, const std::string& path);

bool is_dockerfile(std::string_view name);

/// The settings of a file's clients, to tell whether two are the same.
std::string client_signature(const ConfigFile& file);

}  // namespace brokerscope::sim::config_files
