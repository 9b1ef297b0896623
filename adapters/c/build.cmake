# Configures and builds in one command, for "build" in whitewater.config.json: cmake -P build.cmake
cmake_minimum_required(VERSION 4.4)

function(run_cmake)
  execute_process(COMMAND "${CMAKE_COMMAND}" ${ARGN} WORKING_DIRECTORY "${CMAKE_CURRENT_LIST_DIR}"
                  RESULT_VARIABLE status)
  if(NOT status EQUAL 0)
    message(FATAL_ERROR "The build failed.")
  endif()
endfunction()

run_cmake(-S . -B build)
run_cmake(--build build --parallel)
