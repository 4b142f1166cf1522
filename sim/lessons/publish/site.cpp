#include "sim/lessons/publish/site.h"

#include "sim/judge/trace/files/whole_file.h"
#include "sim/lessons/publish/html_page.h"
#include "sim/lessons/publish/page_names.h"
#include "sim/lessons/publish/search_json.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <filesystem>

namespace brokerscope::sim::lesson {

namespace {

using Json = nlohmann::ordered_json;

std::string_view other_than(std::string_view language) { return language == "zh" ? "en" : "zh"; }

class SiteWriter {
public:
    SiteWriter(const Library& library, std::string folder,
               const std::function<bool(double, std::string_view)>& go_on)
        : library_(library), folder_(std::move(folder)), go_on_(go_on) {
        for (const Module& module : library_.course.modules)
            for (const auto* ids : {&module.lessons, &module.further})
                for (const std::string& id : *ids)
                    if (const Lesson* lesson = library_.find(id);
                        lesson != nullptr && std::ranges::find(lessons_, lesson) == lessons_.end())
                        lessons_.push_back(lesson);
    }

    Site write() {
        std::error_code error;
        std::filesystem::create_directories(folder_, error);
        if (error) {
            site_.errors.push_back(
                fmt::format("{}: cannot create the folder: {}", folder_, error.message()));
            return std::move(site_);
        }
        for (std::size_t i = 0; i < lessons_.size() && site_.errors.empty(); ++i) {
            const double done = static_cast<double>(i) / static_cast<double>(lessons_.size());
            if (!go_on_(done, lessons_[i]->id)) return std::move(site_);
            lesson(*lessons_[i]);
        }
        // Keep the old home pages: new ones would link to pages that were not written.
        if (!site_.errors.empty()) return std::move(site_);
        for (const std::string_view language : page_languages)
            put(home_of(language), course_to_html(title(language), language, course(language)));
        return std::move(site_);
    }

private:
    void put(const std::string& name, const std::string& page) {
        const std::string path = (std::filesystem::path(folder_) / name).generic_string();
        if (const auto written = write_whole_file(path, page); !written)
            site_.errors.push_back(written.error());
        site_.bytes += page.size();
    }

    void lesson(const Lesson& lesson) {
        const auto prepared = prepare(lesson);
        if (!prepared) {
            site_.errors.push_back(prepared.error());
            return;
        }
        const Lesson* next = library_.next(lesson.id);
        for (const std::string_view language : page_languages) {
            PagePlace place{.id = lesson.id,
                            .home = home_of(language),
                            .other_language = page_name(lesson.id, other_than(language)),
                            .next = next == nullptr ? "" : page_name(next->id, language),
                            .next_title = next == nullptr ? "" : next->title.in(language)};
            put(page_name(lesson.id, language),
                html_of(**prepared, library_.glossary, language, scene::theme_named("light"),
                        std::move(place)));
        }
        ++site_.lessons;
    }

    std::string title(std::string_view language) const {
        return "Brokerscope: " + library_.course.title.in(language);
    }

    std::string course(std::string_view language) const {
        Json modules = Json::array();
        for (const Module& module : library_.course.modules) {
            Json lessons = Json::array();
            const auto add = [&](const std::vector<std::string>& ids, bool further) {
                for (const std::string& id : ids)
                    if (const Lesson* one = library_.find(id))
                        lessons.push_back({{"id", id},
                                           {"page", page_name(id, language)},
                                           {"title", one->title.in(language)},
                                           {"question", one->question.in(language)},
                                           {"minutes", one->minutes},
                                           {"further", further}});
            };
            add(module.lessons, false);
            add(module.further, true);
            modules.push_back({{"title", module.title.in(language)},
                               {"question", module.question.in(language)},
                               {"lessons", std::move(lessons)}});
        }
        return Json{{"title", title(language)},
                    {"language", language},
                    {"other", home_of(other_than(language))},
                    {"modules", std::move(modules)},
                    {"search", Json::parse(search_json(index_of(library_)))}}
            .dump(-1, ' ', false, Json::error_handler_t::replace);
    }

    const Library& library_;
    std::string folder_;
    const std::function<bool(double, std::string_view)>& go_on_;
    std::vector<const Lesson*> lessons_;
    Site site_;
};

}  // namespace

Site write_site(const Library& library, const std::string& folder,
                const std::function<bool(double, std::string_view)>& go_on) {
    return SiteWriter(library, folder, go_on).write();
}

}  // namespace brokerscope::sim::lesson
