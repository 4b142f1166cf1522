# With BROKERSCOPE_LAYERS, the modules of the command are compiled as four layers. With BROKERSCOPE_QUICK, only
# their hot sources are fully optimized.
#
# Most of the compiler's time goes into the standard library's templates, once for each object. So an object
# holds the sources of several modules. And most of the code takes almost none of a run's time, so it gets
# -Og, which compiles much faster than -O2. The presets without layers check each module's includes.

# From the bottom up. Each layer has a pattern for its folders, and a kind of precompiled headers.
set(layers core world run tools)
set(layer_folders "^core/" "^sim/(platform|language|scenario|events|world)" "^sim/(judge|tell|picture|run|session)"
                  "^sim/(explain|search|audit|serve|crash_test|screen/(actions|playback|problems)|lessons)")
set(layer_headers product product sim sim)
set(sources_per_object 45)  # a compiler then stays below 2.5 GiB

set(cold_options "")
if(BROKERSCOPE_LAYERS AND BROKERSCOPE_QUICK)
    set(cold_options -Og)
endif()

# Hands the sources of a module to its layer, if it has one. Sets `result` to whether it has.
function(join_layer result target folder)
    cmake_parse_arguments(ARG "" "" "SOURCES;LIBRARIES" ${ARGN})
    set(${result} FALSE PARENT_SCOPE)
    foreach(layer pattern IN ZIP_LISTS layers layer_folders)
        if(BROKERSCOPE_LAYERS AND folder MATCHES ${pattern})
            foreach(source IN LISTS ARG_SOURCES)
                set_source_files_properties(${source} PROPERTIES HEADER_FILE_ONLY ON)
                cmake_path(ABSOLUTE_PATH source NORMALIZE)
                set_property(GLOBAL APPEND PROPERTY layer_${layer}_sources ${source})
            endforeach()
            set_property(GLOBAL APPEND PROPERTY layer_${layer}_modules ${target})
            set_property(GLOBAL APPEND PROPERTY layer_${layer}_libraries ${ARG_LIBRARIES})
            target_link_libraries(${target} PRIVATE layer_${layer})
            set(${result} TRUE PARENT_SCOPE)
        endif()
    endforeach()
endfunction()

function(read_hot_sources result)
    set(list_file ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/hot_sources.txt)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${list_file})
    file(STRINGS ${list_file} sources REGEX "^[a-z]")
    list(TRANSFORM sources PREPEND ${PROJECT_SOURCE_DIR}/)
    set(${result} ${sources} PARENT_SCOPE)
endfunction()

# Call it after every module has joined its layer.
function(add_layers)
    read_hot_sources(hot_left)
    set(below "")
    foreach(layer headers IN ZIP_LISTS layers layer_headers)
        set(target layer_${layer})
        get_property(sources GLOBAL PROPERTY ${target}_sources)
        get_property(modules GLOBAL PROPERTY ${target}_modules)
        get_property(libraries GLOBAL PROPERTY ${target}_libraries)
        foreach(kind generated hot cold)
            set(${kind} "")
        endforeach()
        foreach(source IN LISTS sources)
            cmake_path(IS_PREFIX PROJECT_BINARY_DIR ${source} is_generated)
            if(is_generated)
                list(APPEND generated ${source})
            elseif(source IN_LIST hot_left)
                list(APPEND hot ${source})
                list(REMOVE_ITEM hot_left ${source})
            else()
                list(APPEND cold ${source})
            endif()
        endforeach()
        take_mutated(hot mutated)
        take_mutated(cold also_mutated)
        list(APPEND mutated ${also_mutated})
        foreach(kind hot mutated cold)
            write_gathered(${kind} ${PROJECT_BINARY_DIR}/layers/${layer}/${kind} ${sources_per_object} ${${kind}})
        endforeach()

        add_library(${target}_hot OBJECT ${hot} ${mutated})
        use_precompiled(${target}_hot hot_${headers})
        set(objects $<TARGET_OBJECTS:${target}_hot>)
        add_library(${target} STATIC ${cold} ${generated} $<FILTER:${objects},INCLUDE,/mutated/>)
        use_precompiled(${target} ${headers})
        target_compile_options(${target} PRIVATE ${cold_options})
        set_source_files_properties(${generated} PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
        foreach(part ${target} ${target}_hot)
            target_include_directories(${part} PRIVATE ${PROJECT_SOURCE_DIR})
            target_link_libraries(${part} PRIVATE brokerscope_flags ${libraries})
            foreach(module IN LISTS modules)
                target_compile_definitions(${part} PRIVATE $<TARGET_PROPERTY:${module},COMPILE_DEFINITIONS>)
            endforeach()
        endforeach()
        # The linker keeps the first copy of an inline function, which must be an optimized one. CMake puts
        # objects before all libraries.
        target_link_libraries(${target} INTERFACE $<FILTER:${objects},EXCLUDE,/mutated/> ${below})
        set(below ${target})
    endforeach()
    if(hot_left)
        message(FATAL_ERROR ".cmake/hot_sources.txt names sources that are in no layer: ${hot_left}")
    endif()
endfunction()
