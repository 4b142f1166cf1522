#include "sim/pages/laboratory.h"

#include "sim/judge/trace/files/trace_file.h"
#include "sim/pages/catalog.h"
#include "sim/pages/lesson_page.h"
#include "sim/pages/picture_json.h"
#include "sim/pages/run_page.h"
#include "sim/pages/sandbox_page.h"
#include "sim/pages/slides.h"
#include "sim/screen/course/course_page.h"

#include <algorithm>

namespace brokerscope::sim::web {

namespace {

scene::Size size_in(const Json& request, const char* width, const char* height) {
    const auto length = [&](const char* key) {
        return std::clamp(request.value(key, 0.0), 0.0, 16'384.0);
    };
    return {length(width), length(height)};
}

}  // namespace

class Laboratory::Impl {
public:
    explicit Impl(Host host) : context_{.host = std::move(host)}, catalog_(context_) {}

    std::string handle(const Json& request) {
        const std::string name = request.at("do");
        if (name == "film" && film_ != nullptr)
            return frame_json(film_->frame(std::clamp(request.value("seconds", 0.0), 0.0, 1.0),
                                           slide_size, slide_size.width));
        if (name == "frame" && page_ != nullptr)
            return frame_json(page_->frame(std::clamp(request.value("seconds", 0.0), 0.0, 1.0),
                                           size_in(request, "width", "height"),
                                           size_in(request, "barWidth", "height").width));
        const Reply reply = answer(name, request);
        return text_of(reply ? *reply : Json{{"error", reply.error()}});
    }

    const Context& context() const { return context_; }

private:
    Reply answer(const std::string& name, const Json& request) {
        if (name == "look") return look(request);
        if (name == "open") return open(request.at("place"));
        if (name == "course") return catalog_.course(request);
        if (name == "library") return catalog_.scenarios(request);
        if (name == "glossary") return catalog_.glossary(request);
        if (name == "open-glossary") return catalog_.term(request.value("value", ""));
        if (name == "answers") return catalog_.answers(request);
        if (name == "audit") return catalog_.audit(request);
        if (page_ == nullptr) return unknown_command(name);
        if (name == "place") return page_->place();
        if (name == "slide-warning") return Json{{"text", page_->slide_warning()}};
        if (name == "slide") return page_->slide_place();
        if (name == "svg") {
            const bool was_slide = std::exchange(context_.is_slide, true);
            const Frame frame = page_->frame(0, slide_size, slide_size.width);
            context_.is_slide = was_slide;
            return Json{
                {"download", {{"name", "brokerscope.svg"}, {"text", svg_of(frame, context_)}}}};
        }
        if (name == "start-film") return start_film();
        if (context_.is_slide && !(name == "press" && is_on_slide(request.at("entity"))))
            return Json::object();
        Reply reply = page_->command(name, request);
        // Only the catalog knows which lesson is next.
        if (const lesson::Lesson* next =
                reply && reply->contains("learns")
                    ? ui::next_lesson(catalog_.library(), catalog_.progress())
                    : nullptr)
            return Json{{"go", {{"lesson", next->id}}}};
        return reply;
    }

    Reply look(const Json& request) {
        context_.say = Speech(language_for(request.value("language", "")));
        context_.theme = &scene::theme_named(request.value("theme", ""));
        context_.is_slide = request.value("isSlide", false);
        context_.reduces_motion = request.value("reducesMotion", false);
        return page_ != nullptr ? page_->command("look", request) : Json::object();
    }

    Reply open(const Json& place) {
        auto page = page_at(place, context_);
        if (!page) return std::unexpected(page.error());
        page_ = std::move(*page);
        film_.reset();
        return page_->place();
    }

    /// Plays a copy of the page as a slide, so that the user keeps their place.
    Reply start_film() {
        film_context_ = context_;
        film_context_.is_slide = true;
        film_context_.reduces_motion = false;
        auto page = page_at(page_->slide_place(), film_context_);
        if (!page) return std::unexpected(page.error());
        film_ = std::move(*page);
        return film_->command("press", {{"entity", "button:play"}});
    }

    Result<std::unique_ptr<Page>> page_at(const Json& place, const Context& context) {
        if (place.contains("sandbox")) return open_sandbox(place, context);
        if (place.contains("file") && is_trace_file(place.at("file")))
            return open_trace(place.at("file"), context);
        if (place.contains("lesson") && !place.contains("text")) {
            const auto lesson = catalog_.find(place.at("lesson"));
            if (!lesson) return std::unexpected(lesson.error());
            return open_lesson(**lesson, place, context, catalog_);
        }
        const auto source = source_at(place, context);
        if (!source) return std::unexpected(source.error());
        if (!place.contains("file") && !place.contains("lesson"))
            return open_run(*source, place, context);
        if (auto saved = open_saved_sandbox(source->text, context)) return saved;
        auto lessons = lesson::load_lessons(source->text, source->path);
        const bool is_lesson = place.contains("lesson") || source->text.contains("\nlesson:");
        if (!lessons && is_lesson) return std::unexpected(message_of(lessons.error(), context));
        if (!lessons || lessons->empty()) return open_run(*source, place, context);
        const auto named =
            std::ranges::find(*lessons, place.value("lesson", ""), &lesson::Lesson::id);
        return open_lesson(named != lessons->end() ? *named : lessons->front(), place, context,
                           catalog_, source->text);
    }

    Context context_;
    Catalog catalog_;
    std::unique_ptr<Page> page_;
    Context film_context_;
    std::unique_ptr<Page> film_;
};

Laboratory::Laboratory(Host host) : impl_(std::make_unique<Impl>(std::move(host))) {}
Laboratory::~Laboratory() = default;

std::string Laboratory::handle(std::string_view request) {
    // Requests carry parts of links, so a missing key or a wrong type is the user's bad input.
    try {
        return impl_->handle(Json::parse(request));
    } catch (const Json::exception&) {
        return text_of({{"error", impl_->context().say("This link or request is damaged.")}});
    }
}

}  // namespace brokerscope::sim::web
