#pragma once
// The lesson of lesson.yaml, loaded and prepared once, and words of the glossary for it.

#include "sim/lessons/model/load.h"
#include "sim/lessons/model/prepared_lesson.h"
#include "sim/lessons/model/written_text.h"
#include "tests/support/paths.h"

#include <gtest/gtest.h>

#include <memory>
#include <string>

namespace brokerscope::sim::lesson {

inline std::string lesson_file() { return source_path("tests/sim/lessons/lesson.yaml"); }

inline std::string read_file(const std::string& path) {
    return text_of_file(path).value_or(std::string());
}

inline Lesson the_lesson() {
    auto lessons = load_lessons(read_file(lesson_file()), lesson_file());
    if (!lessons) {
        for (const std::string& line : lessons.error().lines()) ADD_FAILURE() << line;
        return {};
    }
    return lessons->front();
}

inline std::shared_ptr<const PreparedLesson> the_prepared() {
    static const std::shared_ptr<const PreparedLesson> prepared = [] {
        auto made = prepare(the_lesson());
        if (!made) ADD_FAILURE() << made.error();
        return made.value_or(nullptr);
    }();
    return prepared;
}

inline Glossary the_glossary() {
    return *load_glossary(
        "- {term: high-watermark, en: high watermark (HW), zh_term: 高水位（HW）, en_text: a, "
        "zh_text: b}\n"
        "- {term: isr, en: in-sync replicas, zh_term: 同步副本, en_text: a, zh_text: b}\n",
        "glossary");
}

inline const Library& built_in_course() {
    static const Library library = load_library(source_path("scenarios"));
    return library;
}

}  // namespace brokerscope::sim::lesson
