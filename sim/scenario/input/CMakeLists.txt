brokerscope_library(sim/scenario/input
    SOURCES encoding.cpp input_file.cpp json_parser.cpp punctuation.cpp scalar_source.cpp tree.cpp tree_builder.cpp
            yaml_parser.cpp
    DEPENDS core/base
    LIBRARIES yaml fmt::fmt re2)
