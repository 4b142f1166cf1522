brokerscope_library(sim/scenario
    SOURCES bootstrap.cpp diagnostics.cpp differences.cpp disk_spec.cpp document.cpp encoding.cpp event_fields.cpp expression.cpp fault_shapes.cpp fault_spec.cpp
            form_check.cpp forms.cpp key_hash.cpp lesson_shapes.cpp limits.cpp load.cpp mend.cpp metric_names.cpp names.cpp read_clients.cpp profiles.cpp read_consumers.cpp
            read_cluster.cpp read_events.cpp read_expect.cpp read_faults.cpp respelling.cpp scalar_source.cpp scenario.cpp
            set_path.cpp setting_hints.cpp settings.cpp shapes.cpp schema.cpp utf8.cpp validate.cpp shaped_value.cpp typing.cpp variant_title.cpp write_clients.cpp write_faults.cpp
            client_config.cpp document_walk.cpp includes.cpp librdkafka_settings.cpp pasted_settings.cpp pipelines.cpp
            secrets.cpp setting_catalog.cpp stored_text.cpp
            writer.cpp yaml_mistake.cpp yaml_text.cpp
            fault_models.cpp clock_forward.cpp
    DEPENDS sim/config_files core/trace core/config core/base
    LIBRARIES yaml-cpp fmt::fmt)
