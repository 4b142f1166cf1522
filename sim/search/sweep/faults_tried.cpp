#include "sim/search/sweep/faults_tried.h"

#include <fmt/format.h>

#include <array>
#include <iomanip>
#include <istream>

namespace brokerscope::sim {

namespace {

constexpr std::array tried_tables{&FaultsTried::by_model, &FaultsTried::by_kind,
                                  &FaultsTried::by_step};

constexpr std::array tried_counts{&FaultsTried::runs,          &FaultsTried::runs_with_faults,
                                  &FaultsTried::single_faults, &FaultsTried::sequences,
                                  &FaultsTried::storms,        &FaultsTried::storm_faults};

}  // namespace

std::uint64_t FaultsTried::faults() const {
    std::uint64_t sum = 0;
    for (const auto& [kind, count] : by_kind) sum += count;
    return sum;
}

void FaultsTried::add(const FaultsTried& other) {
    for (const auto count : tried_counts) this->*count += other.*count;
    for (const auto& [cell, theirs] : other.cells) {
        CellRuns& own = cells[cell];
        if (theirs.failed > 0 && (own.failed == 0 || theirs.first_failed < own.first_failed))
            own.first_failed = theirs.first_failed;
        own.runs += theirs.runs;
        own.failed += theirs.failed;
    }
    for (const auto table : tried_tables)
        for (const auto& [name, count] : other.*table) (this->*table)[name] += count;
}

std::string to_words(const FaultsTried& tried) {
    std::string text = std::to_string(tried.cells.size());
    for (const auto& [cell, own] : tried.cells)
        text += fmt::format(R"( "{}" "{}" "{}" {} {} {} {})", cell.topic, cell.client, cell.step,
                            cell.faults, own.runs, own.failed, own.first_failed);
    for (const auto count : tried_counts) text += fmt::format(" {}", tried.*count);
    for (const auto table : tried_tables) {
        text += fmt::format(" {}", (tried.*table).size());
        for (const auto& [name, count] : tried.*table) text += fmt::format(" {} {}", name, count);
    }
    return text;
}

FaultsTried read_faults_tried(std::istream& words) {
    FaultsTried tried;
    std::size_t cells = 0;
    for (words >> cells; cells > 0; --cells) {
        CoverageCell cell;
        words >> std::quoted(cell.topic) >> std::quoted(cell.client) >> std::quoted(cell.step) >>
            cell.faults;
        CellRuns& own = tried.cells[cell];
        words >> own.runs >> own.failed >> own.first_failed;
    }
    for (const auto count : tried_counts) words >> tried.*count;
    for (const auto table : tried_tables) {
        std::size_t size = 0;
        words >> size;
        for (std::string name; size > 0 && words >> name; --size) words >> (tried.*table)[name];
    }
    return tried;
}

}  // namespace brokerscope::sim
