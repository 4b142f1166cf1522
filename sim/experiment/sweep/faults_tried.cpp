#include "sim/experiment/sweep/faults_tried.h"

#include <fmt/format.h>

#include <array>
#include <istream>

namespace brokerscope::sim {

namespace {

constexpr std::array tried_tables{&FaultsTried::by_model, &FaultsTried::by_kind,
                                  &FaultsTried::by_step};

}  // namespace

void FaultsTried::add(const FaultsTried& other) {
    runs += other.runs;
    runs_with_faults += other.runs_with_faults;
    for (const auto table : tried_tables)
        for (const auto& [name, count] : other.*table) (this->*table)[name] += count;
}

std::string to_words(const FaultsTried& tried) {
    std::string text = fmt::format("{} {}", tried.runs, tried.runs_with_faults);
    for (const auto table : tried_tables) {
        text += fmt::format(" {}", (tried.*table).size());
        for (const auto& [name, count] : tried.*table) text += fmt::format(" {} {}", name, count);
    }
    return text;
}

FaultsTried read_faults_tried(std::istream& words) {
    FaultsTried tried;
    words >> tried.runs >> tried.runs_with_faults;
    for (const auto table : tried_tables) {
        std::size_t size = 0;
        words >> size;
        for (std::string name; size > 0 && words >> name; --size) words >> (tried.*table)[name];
    }
    return tried;
}

}  // namespace brokerscope::sim
