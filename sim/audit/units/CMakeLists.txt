brokerscope_library(sim/audit/units
    SOURCES application_parts.cpp applications.cpp audit_file.cpp compose_projects.cpp dockerfiles.cpp dotnet.cpp
            framework_table.cpp frameworks.cpp gradle_manifests.cpp
            helm.cpp inventory.cpp kubernetes.cpp kustomize.cpp libraries.cpp
            logs.cpp manifests.cpp patches.cpp project.cpp properties.cpp property_sources.cpp rows.cpp
            source_code.cpp terraform.cpp toml_manifests.cpp units.cpp unread.cpp xml_manifests.cpp
    DEPENDS sim/scenario/config_files core/config core/base
    LIBRARIES fmt::fmt pugixml re2)
