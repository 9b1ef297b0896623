# The target `whitewater`. Link the adapter with it.

if(NOT CMAKE_SYSTEM_NAME STREQUAL Linux)
  message(FATAL_ERROR "The kit replaces functions of glibc, so build it on Linux, or in a container.")
endif()

find_path(JANSSON_FOLDER jansson.h)
find_library(JANSSON jansson)
if(NOT JANSSON_FOLDER OR NOT JANSSON)
  message(FATAL_ERROR "Jansson is missing: type `apt install libjansson-dev` or `brew install jansson`.")
endif()

# Clang can use GCC's copy. A GCC without one, such as conda-forge's, can use that of the system's GCC.
execute_process(COMMAND gcc -print-file-name= OUTPUT_VARIABLE gcc_folder OUTPUT_STRIP_TRAILING_WHITESPACE)
file(GLOB system_gcc_folders "/usr/lib/gcc/${CMAKE_SYSTEM_PROCESSOR}-linux-gnu/*")
list(SORT system_gcc_folders COMPARE NATURAL ORDER DESCENDING)
find_file(BACKTRACE_HEADER backtrace.h HINTS "${gcc_folder}" PATHS ${system_gcc_folders} PATH_SUFFIXES include)
find_library(BACKTRACE backtrace HINTS "${gcc_folder}" PATHS ${system_gcc_folders})
if(NOT BACKTRACE_HEADER OR NOT BACKTRACE)
  message(FATAL_ERROR "libbacktrace is missing: install it from https://github.com/ianlancetaylor/libbacktrace, or type `apt install gcc`.")
endif()
# Its folder also has headers that only GCC can read.
configure_file("${BACKTRACE_HEADER}" include/backtrace.h COPYONLY)

# Not an archive, because the linker must take the replaced functions even if nothing names them.
add_library(whitewater OBJECT
  base64.c codec.c errors.c failures.c memory.c network.c operations.c output.c protocol.c
  remarks.c serve.c
  stacks.c surroundings.c timers.c turns.c)
target_include_directories(whitewater
  PUBLIC . "${JANSSON_FOLDER}"
  PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/include")
# Only for the kit itself. A library in an older dialect can include its headers.
target_compile_features(whitewater PRIVATE c_std_23)
target_compile_definitions(whitewater PRIVATE _GNU_SOURCE)
# Stacks tell the kit, the adapter and the library apart by their files.
target_compile_options(whitewater PUBLIC -g)
# libbacktrace joins adjacent functions into one range, and loses the rest of that range at an inline
# function of which another file has a copy. This leaves a gap before each function.
target_compile_options(whitewater INTERFACE $<$<COMPILE_LANGUAGE:CXX>:-fpatchable-function-entry=2,2>)
target_link_libraries(whitewater PUBLIC "${JANSSON}" "${BACKTRACE}" ${CMAKE_DL_LIBS})
