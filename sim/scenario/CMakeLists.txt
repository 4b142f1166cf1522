brokerscope_library(sim/scenario
    SOURCES clock_forward.cpp diagnostics.cpp disk_spec.cpp event_fields.cpp expression.cpp fault_models.cpp
            fault_spec.cpp guarantees.cpp key_hash.cpp load.cpp metric_names.cpp scenario.cpp transactions.cpp
            variant_title.cpp format/binding.cpp format/client_shapes.cpp
            format/fault_shapes.cpp format/form_check.cpp
            format/forms.cpp format/lesson_shapes.cpp format/schema.cpp format/shaped_value.cpp
            format/shapes.cpp format/validate.cpp read/bootstrap.cpp read/includes.cpp read/limits.cpp
            read/names.cpp read/pipelines.cpp read/read_clients.cpp read/read_cluster.cpp
            read/read_cluster_changes.cpp read/read_consumers.cpp read/read_controllers.cpp
            read/read_events.cpp read/read_expect.cpp read/read_faults.cpp read/read_share_groups.cpp
            read/read_transactions.cpp read/upgrade.cpp settings/client_config.cpp
            settings/librdkafka_settings.cpp settings/pasted_settings.cpp settings/port_settings.cpp
            settings/profiles.cpp settings/role_settings.cpp settings/secrets.cpp settings/setting_catalog.cpp
            settings/setting_effects.cpp settings/setting_hints.cpp settings/settings.cpp
            settings/tool_output.cpp write/differences.cpp write/stored_text.cpp
            write/write_faults.cpp write/writer.cpp yaml/document.cpp yaml/document_walk.cpp
            yaml/set_path.cpp yaml/yaml_text.cpp
    DEPENDS sim/scenario/config_files core/trace core/config core/base
    LIBRARIES fmt::fmt)
