# The programs of test/kits/c.long.test.ts, all with AddressSanitizer.
cmake_minimum_required(VERSION 4.4)
project(tests LANGUAGES C CXX)
set(CMAKE_C_STANDARD 23)
set(CMAKE_CXX_STANDARD 23)

add_compile_options(-g -fsanitize=address)
add_link_options(-fsanitize=address)
add_subdirectory(../kit kit)

add_executable(samples samples.c)
target_link_libraries(samples PRIVATE whitewater)

add_executable(toy toy.cpp library.cpp)
target_link_libraries(toy PRIVATE whitewater)

add_executable(faulty ../src/main.c ../src/raft.c ../src/wire.c faulty.c library.cpp)
target_link_libraries(faulty PRIVATE whitewater)
target_link_options(faulty PRIVATE -Wl,--wrap=raft_propose)
