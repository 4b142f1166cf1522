#include "sim/lessons/publish/site.h"

#include "sim/judge/trace/files/output_kind.h"
#include "sim/judge/trace/files/whole_file.h"
#include "sim/language/speech.h"
#include "sim/lessons/publish/page_names.h"
#include "sim/lessons/publish/written_lesson.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <filesystem>

namespace brokerscope::sim::lesson {

namespace {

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
        for (const std::string_view language : page_languages) {
            check_replaceable(home_of(language));
            for (const Lesson* one : lessons_) check_replaceable(page_name(one->id, language));
        }
        if (!site_.errors.empty()) return std::move(site_);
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
            put(home_of(language), home_page(language));
        return std::move(site_);
    }

private:
    void check_replaceable(const std::string& name) {
        const std::string why = why_not_replaceable(
            (std::filesystem::path(folder_) / name).generic_string(), OutputKind::html);
        if (!why.empty() && site_.errors.empty()) site_.errors.push_back(why);
    }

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
            const std::string_view other = other_than(language);
            std::vector<HtmlPage::Link> links{
                {home_of(language), title(language)},
                {page_name(lesson.id, other), std::string(name_of_language(other))}};
            if (next != nullptr && std::ranges::contains(lessons_, next))
                links.insert(links.begin(),
                             {page_name(next->id, language),
                              Speech(language)("Next: {}", next->title.in(language))});
            put(page_name(lesson.id, language),
                html_of(**prepared, library_.glossary, language, scene::light_theme(), links));
        }
        ++site_.lessons;
    }

    std::string title(std::string_view language) const {
        return "Brokerscope: " + library_.course.title.in(language);
    }

    std::string home_page(std::string_view language) const {
        HtmlPage page(title(language), language, scene::light_theme());
        page.heading(1, title(language));
        page.links(
            {{home_of(other_than(language)), std::string(name_of_language(other_than(language)))}});
        for (const Module& module : library_.course.modules) {
            std::vector<HtmlPage::Link> links;
            for (const auto* ids : {&module.lessons, &module.further})
                for (const std::string& id : *ids)
                    if (const Lesson* one = library_.find(id))
                        links.push_back(
                            {page_name(id, language), one->title.in(language),
                             one->question == one->title ? "" : one->question.in(language)});
            if (links.empty()) continue;
            page.heading(2, module.title.in(language));
            page.paragraph(module.question.in(language));
            page.links(links);
        }
        return page.text();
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
