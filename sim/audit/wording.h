#pragma once
// The labels that all outputs share. Internal to this module.

#include "sim/audit/audit.h"
#include "sim/language/speech.h"

#include <fmt/format.h>

namespace brokerscope::sim::audit {

struct Wording : Speech {
    using Speech::Speech;

    std::string list(const std::vector<std::string>& items) const;
    /// `Acknowledged records are lost`.
    std::string question(Question question) const;
    /// `one broker fails at a time`.
    std::string model(scenario::FaultModel model) const;
    /// `producer.properties:3`, with the section if the change has one.
    std::string place(const FileChange& change) const;
    /// What a cell of the table says: `yes`, `no` or `unknown`.
    std::string answer(const Finding& finding) const;
    /// `100 runs`.
    std::string runs(std::uint64_t count) const;
};

struct NoteSection {
    std::string title;
    std::vector<std::string> notes;
};

/// Everything that follows the findings. Sections without notes are omitted.
std::vector<NoteSection> note_sections(const Audit& audit);

/// For each question, its finding in each column. `combined` may have none.
std::vector<std::vector<const Finding*>> table_rows(const Audit& audit);

/// The number under which a possible failure is described, from 1.
int number_of(const Audit& audit, const Finding& finding);

inline std::string place_of(const config_files::Origin& origin) {
    return origin.line > 0 ? fmt::format("{}:{}", origin.file, origin.line) : origin.file;
}

}  // namespace brokerscope::sim::audit
