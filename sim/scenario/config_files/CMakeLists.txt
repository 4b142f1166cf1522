brokerscope_library(sim/scenario/config_files
    SOURCES compose.cpp config_file.cpp container.cpp document.cpp hcl_syntax.cpp kafka_properties.cpp
            placeholders.cpp properties_syntax.cpp reading.cpp secret_values.cpp snapshot.cpp
            spelling.cpp spring.cpp
            spring_profiles.cpp stated_version.cpp strimzi.cpp text.cpp topic_descriptions.cpp yaml_syntax.cpp
    DEPENDS sim/language sim/scenario/input core/config core/base
    LIBRARIES fmt::fmt re2)
