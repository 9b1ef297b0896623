cmake_minimum_required(VERSION 4.4)
# For C++, add CXX.
project(adapter LANGUAGES C)
set(CMAKE_C_STANDARD 23)
set(CMAKE_CXX_STANDARD 23)

option(WHITEWATER_SANITIZE "Build with AddressSanitizer" OFF)

# There is no build type, because most define NDEBUG, which turns off the library's asserts.
# A stack needs debug information, and a frame for each call.
add_compile_options(-O1 -g -fno-optimize-sibling-calls)
if(WHITEWATER_SANITIZE)
  add_compile_options(-fsanitize=address)
  add_link_options(-fsanitize=address)
endif()

add_subdirectory(kit)

# Replace this with your library, for example by add_subdirectory.
add_library(raft STATIC src/raft.c src/wire.c)
target_include_directories(raft PRIVATE "${JANSSON_FOLDER}")

add_executable(adapter src/main.c)
target_link_libraries(adapter PRIVATE whitewater raft "${JANSSON}")
