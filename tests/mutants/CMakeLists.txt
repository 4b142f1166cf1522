# The product's libraries, but for the sources that hold a deliberate mistake: these are compiled
# once more, with the mistakes, and the linker takes them first. A new mutant renews the list.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS
    ${PROJECT_SOURCE_DIR}/core/base/mutant.h)
file(GLOB_RECURSE sources ${PROJECT_SOURCE_DIR}/core/*.cpp ${PROJECT_SOURCE_DIR}/sim/*.cpp)
set(mutated "")
foreach(source IN LISTS sources)
    file(STRINGS ${source} uses REGEX "^#include \"core/base/mutant[.]h\"")
    if(uses)
        list(APPEND mutated ${source})
    endif()
endforeach()
if(BROKERSCOPE_GATHER)
    write_gathered(mutated ${CMAKE_CURRENT_BINARY_DIR}/gathered 40 ${mutated})
endif()

add_executable(mutant_probe
    later_faults.cpp mutant_probe.cpp random_search.cpp stories.cpp ${mutated})
gather_sources(mutant_probe later_faults.cpp mutant_probe.cpp random_search.cpp stories.cpp)
target_compile_definitions(mutant_probe PRIVATE BROKERSCOPE_MUTANTS)
target_include_directories(mutant_probe PRIVATE ${PROJECT_BINARY_DIR}/include/tests)
target_link_libraries(mutant_probe PRIVATE sim_search_sweep sim_session brokerscope_flags)
use_precompiled(mutant_probe product)
add_test(NAME mutants.score COMMAND mutant_probe)
set_tests_properties(mutants.score PROPERTIES LABELS mutants TIMEOUT 900)
add_test(NAME mutants.later_faults COMMAND mutant_probe --later)
set_tests_properties(mutants.later_faults PROPERTIES LABELS mutants TIMEOUT 900)
add_test(NAME mutants.recorded_seeds
         COMMAND mutant_probe --replay ${CMAKE_CURRENT_SOURCE_DIR}/first_seeds.md)
set_tests_properties(mutants.recorded_seeds PROPERTIES LABELS mutants TIMEOUT 900)
add_test(NAME mutants.random COMMAND mutant_probe --sweep 500001..501000)
set_tests_properties(mutants.random PROPERTIES LABELS sweep TIMEOUT 7200)
