#pragma once
// The course as a site that runs the simulator in the browser: the web app that `./dev web` builds,
// and the library with a teacher's lessons in one compressed file.
//
//   DIR/index.html, engine.bin, …   the app, copied
//   DIR/lessons.bin                 {"library/GROUP/ID.yaml": TEXT, "course/course.yaml": TEXT, …}
//   DIR/ID.html, ID.zh.html         the addresses of recorded pages, which forward to the app

#include "sim/lessons/publish/site.h"

#include <expected>
#include <map>
#include <string>

namespace brokerscope::sim::lesson {

/// The folder of the web app: `BROKERSCOPE_WEB` if it is set, else the one installed with the
/// program, else `build/web/app` for a program in `build/PRESET/bin`. Empty if there is no app. It
/// is an error if the variable names a folder without one.
std::expected<std::string, std::string> web_app_folder();

/// Writes the app in `app` with the library's course into `folder`, which is created if needed.
Site write_live_site(const Library& library, const std::string& app, const std::string& folder);

/// The same files by name. `site` gets the errors.
std::map<std::string, std::string> live_site_files(const Library& library, const std::string& app,
                                                   Site& site);

}  // namespace brokerscope::sim::lesson
