#pragma once
// A document: the text of a scenario as its author wrote it, and the actions that a user has taken
// in its run. Whatever happens to the text, the actions are repeated at the same times.

#include "sim/scenario/diagnostics.h"
#include "sim/session/recording.h"

#include <expected>
#include <memory>
#include <optional>
#include <span>

namespace brokerscope::sim {

struct RunDocument {
    std::string path;  ///< of its file; empty if it has none
    std::string text;
    std::string variant = {};
    std::vector<std::string> actions = {};  ///< entries of `faults`
    /// Of a minimized run: the user's own document, of which this one is only a view. A setting or
    /// a fix goes into both, and a search tests the user's.
    std::shared_ptr<const RunDocument> subject = {};

    /// For messages, and for the files that it includes.
    std::string name() const { return path.empty() ? "scenario" : path; }
    friend bool operator==(const RunDocument&, const RunDocument&) = default;
};

/// `document`, with the actions that `run` has beyond the faults of its text.
RunDocument with_actions_from(RunDocument document, const Recording& run);

/// The scenario `text`, as a view of the user's document. That is `shown`, or its subject.
RunDocument as_view_of(const RunDocument& shown, std::string text);

/// What a search tests while `run` is shown. `document` may be null.
std::string searched_text(const RunDocument* document, const Recording& run);

/// An empty scenario for the stage, while the file `name` has a mistake. Nothing if its `text` is
/// not meant as a scenario.
std::optional<std::string> stand_in_for(std::string_view name, std::string_view text,
                                        std::string_view language);
inline bool is_stand_in(const scenario::Scenario& story) {
    return story.id.starts_with("draft-") && story.clients.empty();
}

/// The other variants of its text. None if it has actions, which they would lack.
std::vector<scenario::Scenario> other_variants(const RunDocument& document, const Recording& run);

struct DocumentError {
    std::int32_t line = 0;  ///< in the text; 0: elsewhere, such as in an included file or an action
    std::int32_t column = 0;
    std::string message;
};
std::expected<scenario::Scenario, std::vector<DocumentError>> load(const RunDocument& document,
                                                                   std::string_view language);

/// The document of a run that has these `PATH=VALUE` too, or that is another variant. If the text
/// cannot be changed in place, the result has that of `fixed`, and no path: it must not replace a
/// file with comments.
RunDocument with_fix(const RunDocument& document, const std::vector<std::string>& settings,
                     const Recording& fixed);

/// The same with one `PATH=VALUE`, or why the scenario cannot have it. A value that is no good as
/// YAML counts as a text. While a variant is shown, only that variant changes.
std::expected<RunDocument, std::string> with_setting(const RunDocument& document,
                                                     const std::string& setting);

/// The same with these faults of its run lasting for `length`. They can be among its actions.
/// Pre: it is no view of another document.
std::expected<RunDocument, std::string> with_fault_length(RunDocument document,
                                                          std::span<const std::int32_t> faults,
                                                          core::Duration length);

/// The document of `longer`, the text of a `Continuation` of its run. It keeps the comments if it
/// can. It has no path, because it expects nothing, and so must not replace the user's file.
RunDocument prolonged(const RunDocument* document, const std::string& longer);

/// For a link or a download: `saved_text` if that needs no other file, or else the normalized
/// text. `document` may be null.
std::string portable_text(const RunDocument* document, const Recording& run);
/// The same without a run. Its variant applies only if the result is its own text.
std::string portable_text(const RunDocument& document);
/// The variant of that text which gives `run`.
std::string portable_variant(const RunDocument* document, const Recording& run);

/// The text, with the actions among its faults, so that at `path` and with its variant it gives the
/// trace of `run`. Nothing if only the normalized text does.
std::optional<std::string> saved_text(const RunDocument& document, const Recording& run,
                                      const std::string& path);

}  // namespace brokerscope::sim
