#pragma once
// What the subcommands of `lesson` share.

#include "sim/cli/command.h"
#include "sim/lessons/model/load.h"

namespace brokerscope::sim::cli {

/// A teacher's own lessons next to the library's, and the track that is meant.
struct OwnCourse {
    std::string path;
    std::string track;

    void add_to(CLI::App& command) {
        command.add_option("--course", path,
                           "Add custom lessons from a course file, a lesson file or a folder");
    }
    void add_with_track(CLI::App& command) {
        add_to(command);
        command.add_option("--track", track,
                           "Only this track, such as taste, class, full or on-call");
    }
};

/// Prints the library's errors. Nothing if it has no lesson, or not the track. With a track, its
/// course is only that.
std::optional<lesson::Library> library_told(const OwnCourse& own);

void add_lesson_marks(CLI::App& lesson, const Common& common, int& exit);

}  // namespace brokerscope::sim::cli
