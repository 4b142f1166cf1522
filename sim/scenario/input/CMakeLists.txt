brokerscope_library(sim/scenario/input SOURCES input_file.cpp DEPENDS core/base)
