#include "sim/lessons/publish/live_site.h"

#include "core/record/compression.h"
#include "sim/judge/trace/files/output_kind.h"
#include "sim/judge/trace/files/whole_file.h"
#include "sim/language/catalog.h"
#include "sim/lessons/model/tracks.h"
#include "sim/lessons/model/written_text.h"
#include "sim/lessons/publish/page_names.h"
#include "sim/scenario/input/input_file.h"
#include "sim/scenario/write/stored_text.h"
#include "sim/session/library.h"

#include <fmt/format.h>
#include <zlib.h>
#include <nlohmann/json.hpp>

#include <cstdlib>
#include <filesystem>
#include <map>

namespace brokerscope::sim::lesson {

namespace {

std::string compressed(const std::string& text) {
    // The course counts toward the page's first load.
    constexpr core::Compression strong{core::Codec::zstd, 19};
    core::Bytes packed;
    core::compress(strong, core::as_bytes(text), packed);
    return std::string(core::as_text(packed));
}

std::string text_of(const nlohmann::json& json) {
    return json.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

nlohmann::json json_of(const scenario::Text& text) {
    nlohmann::json all;
    for (const std::string_view language : languages())
        all[std::string(language)] = text.in(language);
    return all;
}

nlohmann::json json_of(const std::vector<Module>& modules) {
    nlohmann::json json = nlohmann::json::array();
    for (const Module& module : modules) {
        json.push_back({{"id", module.id},
                        {"title", json_of(module.title)},
                        {"question", json_of(module.question)},
                        {"lessons", module.lessons},
                        {"further", module.further},
                        {"labs", module.labs},
                        {"story", module.is_story},
                        {"discuss.minutes", module.discuss_minutes}});
        if (!module.discuss.in("en").empty()) json.back()["discuss"] = json_of(module.discuss);
    }
    return json;
}

/// JSON is also YAML.
std::string course_file(const Course& course) {
    nlohmann::json tracks = nlohmann::json::array();
    for (const Track& track : course.tracks) {
        tracks.push_back({{"id", track.id}, {"title", json_of(track.title)}});
        if (!track.summary.in("en").empty()) tracks.back()["summary"] = json_of(track.summary);
        if (!track.modules.empty()) tracks.back()["modules"] = json_of(track.modules);
    }
    return text_of({{"course", "site"},
                    {"title", json_of(course.title)},
                    {"modules", json_of(course.modules)},
                    {"tracks", tracks}});
}

/// Included files are filled in, and secrets and the solutions of labs left out.
std::string published_text(const std::string& path) {
    return scenario::text_to_store(text_of_file(path).value_or(""), path);
}

std::string forwarding_page(std::string_view language, const std::string& fragment) {
    return fmt::format(
        "<!doctype html>\n<meta charset=\"utf-8\">\n"
        "<meta http-equiv=\"refresh\" content=\"0; url=index.html?lang={}#{}\">\n"
        "<title>Brokerscope</title>\n",
        language, fragment);
}

std::map<std::string, std::string> course_files(const Library& library, Site& site) {
    std::map<std::string, std::string> files;
    std::map<std::string, std::string> bundle{{"course/course.yaml", course_file(library.course)}};
    const std::filesystem::path root = library_folder();
    for (const LibraryEntry& entry : list_library(root.generic_string()))
        bundle["library/" +
               std::filesystem::path(entry.path).lexically_relative(root).generic_string()] =
            published_text(entry.path);
    for (const std::string name : {"glossary.yaml", "search.yaml", "confirmed.txt"})
        if (const auto text = text_of_file((root / name).generic_string()))
            bundle["library/" + name] = *text;
    std::map<std::string, std::size_t> own;
    std::vector<Module> modules = library.course.modules;
    for (const Track& track : library.course.tracks)
        modules.insert(modules.end(), track.modules.begin(), track.modules.end());
    for (const std::string& id : ids_in(modules)) {
        const Lesson* lesson = library.find(id);
        if (lesson == nullptr) continue;
        ++(lesson->lab ? site.labs : site.lessons);
        for (const std::string_view language : page_languages)
            files[page_name(id, language)] = forwarding_page(language, "lesson=" + id);
        if ((lesson->is_own || lesson->lab) && own.try_emplace(lesson->path, own.size()).second)
            bundle[fmt::format("course/{}.yaml", own.size())] = published_text(lesson->path);
    }
    files[home_of("zh")] = forwarding_page("zh", "course");
    files["lessons.bin"] = compressed(text_of(bundle));
    return files;
}

/// Lists the files for use without a network. The service worker gets the site's checksum, because
/// a browser installs it again, and so copies the site again, only if its text has changed.
void prepare_offline_copy(std::map<std::string, std::string>& files) {
    std::string names;
    uLong checksum = 0;
    for (const auto& [name, bytes] : files) {
        if (name.ends_with(".txt")) continue;
        // Few visitors edit a text. The service worker keeps this file once one has loaded it.
        if (name != "text_editor.js") names += name + "\n";
        checksum = crc32_z(checksum, reinterpret_cast<const Bytef*>(bytes.data()), bytes.size());
    }
    files["files.txt"] = std::move(names);
    files["offline.js"] += fmt::format("// site {:08x}\n", checksum);
}

/// Scripts and styles have no signature. They are ours in a folder that has the engine.
std::string find_foreign_file(const std::map<std::string, std::string>& files,
                              const std::filesystem::path& folder) {
    std::error_code ignored;
    const bool has_app = std::filesystem::exists(folder / "engine.bin", ignored);
    for (const auto& [name, bytes] : files) {
        const std::string path = (folder / name).generic_string();
        if (name.ends_with(".html")) {
            if (std::string why = why_not_replaceable(path, OutputKind::html); !why.empty())
                return why;
        } else if (!has_app && std::filesystem::exists(path, ignored) &&
                   read_file_to_update(path) != bytes) {
            return path + " exists, and is not part of a Brokerscope site. Choose another folder.";
        }
    }
    return {};
}

}  // namespace

std::expected<std::string, std::string> web_app_folder() {
    const auto holds_app = [](const std::filesystem::path& folder) {
        std::error_code error;
        return !folder.empty() && std::filesystem::exists(folder / "engine.bin", error);
    };
    if (const char* named = std::getenv("BROKERSCOPE_WEB"); named != nullptr && *named != '\0') {
        if (holds_app(named)) return named;
        return std::unexpected(fmt::format(
            "BROKERSCOPE_WEB={}: this folder has no engine.bin, so it is not the web app", named));
    }
    const auto prefix = std::filesystem::path(program_folder()).parent_path();
    for (const auto& folder : {prefix / "share/brokerscope/web", prefix.parent_path() / "web/app"})
        if (holds_app(folder)) return folder.generic_string();
    return {};
}

std::map<std::string, std::string> live_site_files(const Library& library, const std::string& app,
                                                   Site& site) {
    std::map<std::string, std::string> files = course_files(library, site);
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(app, error)) {
        const auto bytes = read_input_file(entry.path().generic_string());
        if (!bytes)
            site.errors.push_back(fmt::format("{}: cannot be read", entry.path().generic_string()));
        files[entry.path().filename().generic_string()] = bytes.value_or("");
    }
    if (error) site.errors.push_back(fmt::format("{}: {}", app, error.message()));
    prepare_offline_copy(files);
    return files;
}

Site write_live_site(const Library& library, const std::string& app, const std::string& folder) {
    Site site;
    std::map<std::string, std::string> files = live_site_files(library, app, site);
    if (const std::string why = find_foreign_file(files, folder); !why.empty())
        site.errors.push_back(why);
    if (!site.errors.empty()) return site;
    std::error_code error;
    std::filesystem::create_directories(folder, error);
    if (error)
        site.errors.push_back(
            fmt::format("{}: cannot create the folder: {}", folder, error.message()));
    const auto put = [&](const std::string& name, const std::string& bytes) {
        if (!site.errors.empty()) return;
        const std::string path = (std::filesystem::path(folder) / name).generic_string();
        if (const auto written = write_whole_file(path, bytes); !written)
            site.errors.push_back(written.error());
        site.bytes += bytes.size();
    };
    // The home page comes last, so that it never starts a site that is not complete.
    // The service worker comes just before it, so that it never copies one.
    for (const auto& [name, bytes] : files)
        if (name != home_of("en") && name != "offline.js") put(name, bytes);
    put("offline.js", files["offline.js"]);
    put(home_of("en"), files[home_of("en")]);
    return site;
}

}  // namespace brokerscope::sim::lesson
