#pragma once
// The precedence of an application's files, profiles and environment, as in Spring Boot's
// "Externalized Configuration". Quarkus, Micronaut and .NET differ little. Internal to this module.

#include "sim/audit/units/project.h"

namespace brokerscope::sim::config_files {

/// The configuration files of one application.
class PropertySources {
public:
    /// Whether the framework finds a file of this name by itself.
    static bool is_standard_name(std::string_view name);
    /// The folder of the application that such a file belongs to.
    static std::string home_of(std::string_view path);

    /// Also opens the standard files next to these.
    PropertySources(Project& project, std::vector<const Document*> files);

    const Document& main() const { return *main_; }
    bool is_dotnet() const { return main_->name.starts_with("appsettings"); }
    /// The profiles that are active if nobody chooses any.
    std::vector<std::string> usual_profiles(const Entries& environment) const;
    /// The other choices that the files provide for.
    std::set<std::vector<std::string>> other_profiles() const;

    struct Effective {
        Entries entries;  ///< each key once
        Entries missing;  ///< imports that could not be read
        std::vector<const Document*> invalid;
    };
    Effective effective(const std::vector<std::string>& chosen, const Entries& environment) const;

private:
    Entries common_entries() const;
    std::vector<const Document*> in_order(const std::vector<std::string>& active) const;
    void add(const Document& file, const std::vector<std::string>& active, Effective& result,
             std::set<std::size_t>& seen) const;

    Project& project_;
    const Document* main_;
    std::vector<const Document*> files_;
    bool is_quarkus_ = false;
};

/// A container's variables, system properties and arguments, as properties in rising precedence.
Entries properties_of(Project& project, const Container& container);

}  // namespace brokerscope::sim::config_files
