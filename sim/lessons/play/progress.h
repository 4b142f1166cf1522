#pragma once
// What a person has done, kept in one JSON file on this machine; as a table for a spreadsheet.
//
// Products of several versions may use the same file: what one of them does not know in it, it
// writes back as it was.

#include "sim/lessons/model/load.h"
#include "sim/lessons/play/player.h"

#include <cstdint>
#include <expected>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

struct LessonProgress {
    bool finished = false;
    std::size_t step = 0;  ///< how far, from 0
    std::vector<StepRecord> steps;
};

struct Progress {
    std::map<std::string, LessonProgress, std::less<>> lessons;  ///< by ID; a lab's by `lab_key`
    std::string name;          ///< whose it is; empty: nobody said
    std::string file;          ///< as it was read: `to_json` keeps what it holds beyond all this
    std::string student = {};  ///< the ID that selects the variants of labs
    std::string track = {};    ///< the one that the student follows
    std::size_t format = 0;    ///< of `file`

    bool finished(std::string_view lesson) const;
    /// A lab whose only answer was wrong. It is finished, and earns nothing.
    bool has_failed(std::string_view lab) const;
    /// Where an unfinished lesson continues, from 0.
    std::size_t step_reached(std::string_view lesson) const;
    std::vector<StepRecord> records_of(const Lesson& lesson) const;
    /// The marks so far, in a sentence. Empty if nothing is stored.
    std::string summary(std::string_view language) const;
    /// Adds what the player knows. A question counts at first sight, so that is never replaced.
    void note(const LessonPlayer& player);

    std::string to_json() const;
    /// Errors: a line. What is not known is kept.
    static std::expected<Progress, std::string> from_json(std::string_view text);
};

/// `LAB@STUDENT`, so that a mistyped ID loses no work.
std::string lab_key(std::string_view lab, std::string_view student);
/// The lesson as this student takes it: a lab in their variant.
Lesson as_taken(const Lesson& lesson, const Progress& progress);

/// Choices count from 1.
std::string answer_text(const StepRecord& record);

}  // namespace brokerscope::sim::lesson
