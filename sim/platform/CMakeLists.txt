# Each source names its system. No other module knows which one it runs on.
set(native control_stdio.cpp processes.cpp)
set(posix ${native} control_client_posix.cpp control_socket_posix.cpp crew_posix.cpp files_posix.cpp
    process_tree_posix.cpp system_posix.cpp worker_posix.cpp)
if(EMSCRIPTEN)
    set(own crew_in_turn.cpp files_posix.cpp system_browser.cpp)
elseif(WIN32)
    set(own ${native} control_socket_windows.cpp crew_in_turn.cpp files_windows.cpp processes_windows.cpp
        spawn_windows.cpp system_windows.cpp)
    set(libraries crypt32 iphlpapi mswsock ntdll shell32 winmm ws2_32)
elseif(APPLE)
    set(own ${posix} system_macos.cpp)
else()
    set(own ${posix} socket_owner_linux.cpp system_linux.cpp)
endif()
brokerscope_library(sim/platform
    SOURCES files.cpp ${own}
    DEPENDS core/base
    LIBRARIES fmt::fmt Threads::Threads ${libraries})

# What only the command links.
add_library(platform_executable INTERFACE)
# Without it, or under the sanitizers, which have their own, the program is only slower.
find_library(MIMALLOC_LIBRARY mimalloc)
if(LINUX AND MIMALLOC_LIBRARY AND NOT BROKERSCOPE_SANITIZE)
    target_sources(platform_executable INTERFACE allocator_linux.cpp)
    target_link_libraries(platform_executable INTERFACE ${MIMALLOC_LIBRARY})
else()
    target_sources(platform_executable INTERFACE allocator_system.cpp)
endif()
if(WIN32)
    target_link_options(platform_executable INTERFACE ${CMAKE_CURRENT_SOURCE_DIR}/windows.manifest)
endif()
