#pragma once
// Any page (sim/screen/page/page.h) as the JSON that gui/web/blocks.ts lays out.

#include "sim/pages/page.h"
#include "sim/screen/page/page.h"

namespace brokerscope::sim::web {

/// Of a long log, it has only the last rows.
Json page_json(const ui::Block& block);

/// The action in a request that a control of a page has sent. Nothing for any other request.
std::optional<ui::Action> action_in(std::string_view name, const Json& request);
/// The `action` of a request for a page, which it does first. Its verb is `none` if there is none.
ui::Action action_of(const Json& request);

}  // namespace brokerscope::sim::web
