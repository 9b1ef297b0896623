cmake_minimum_required(VERSION 4.4)
project(libraft-adapter LANGUAGES C)
set(CMAKE_C_STANDARD 23)

option(WHITEWATER_SANITIZE "Build with AddressSanitizer" OFF)

add_compile_options(-O1 -g -fno-optimize-sibling-calls)
if(WHITEWATER_SANITIZE)
  add_compile_options(-fsanitize=address)
  add_link_options(-fsanitize=address)
endif()

add_subdirectory(../c/kit kit)

find_path(RAFT_FOLDER raft.h)
# The archive has the names of the library's functions, which Debian strips from the shared library.
find_library(RAFT libraft.a)
get_filename_component(raft_libraries "${RAFT}" DIRECTORY)
if(NOT RAFT_FOLDER OR NOT EXISTS "${raft_libraries}/pkgconfig/raft.pc")
  message(FATAL_ERROR "libraft is missing: type `apt install libraft-dev`, or name its prefix in CMAKE_PREFIX_PATH.")
endif()
file(STRINGS "${raft_libraries}/pkgconfig/raft.pc" version REGEX "^Version:")
string(REGEX REPLACE "^Version: *" "" version "${version}")

add_executable(adapter
  src/changes.c src/closing.c src/disk.c src/heap.c src/machine.c src/main.c src/translate.c
  src/wire.c)
set_target_properties(adapter PROPERTIES OUTPUT_NAME "libraft-${version}")
target_include_directories(adapter SYSTEM PRIVATE "${RAFT_FOLDER}")
target_compile_definitions(adapter PRIVATE
  LIBRARY_VERSION="${version}" ADAPTER_FOLDER="${CMAKE_CURRENT_SOURCE_DIR}/src/")
target_link_libraries(adapter PRIVATE whitewater "${RAFT}")
