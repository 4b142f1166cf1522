brokerscope_library(sim/scenario
    SOURCES bootstrap.cpp client_config.cpp client_shapes.cpp clock_forward.cpp diagnostics.cpp
            differences.cpp disk_spec.cpp document.cpp document_walk.cpp encoding.cpp
            event_fields.cpp expression.cpp fault_models.cpp fault_shapes.cpp fault_spec.cpp
            form_check.cpp forms.cpp includes.cpp key_hash.cpp lesson_shapes.cpp
            librdkafka_settings.cpp limits.cpp load.cpp mend.cpp metric_names.cpp names.cpp
            pasted_settings.cpp pipelines.cpp port_settings.cpp profiles.cpp read_clients.cpp read_cluster.cpp
            read_consumers.cpp read_cluster_changes.cpp
            read_controllers.cpp read_events.cpp read_expect.cpp read_faults.cpp
            read_share_groups.cpp read_transactions.cpp
            respelling.cpp scalar_source.cpp scenario.cpp schema.cpp secrets.cpp set_path.cpp
            setting_catalog.cpp setting_hints.cpp settings.cpp shaped_value.cpp shapes.cpp
            stored_text.cpp transactions.cpp typing.cpp utf8.cpp validate.cpp variant_title.cpp
            write_clients.cpp write_faults.cpp writer.cpp yaml_mistake.cpp yaml_text.cpp
            role_settings.cpp upgrade.cpp
            tool_output.cpp setting_effects.cpp
    DEPENDS sim/scenario/config_files core/trace core/config core/base
    LIBRARIES yaml-cpp fmt::fmt)
