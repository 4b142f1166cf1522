#pragma once
// The buttons on the sandbox's two pages.

#include "sim/screen/page/page.h"

namespace brokerscope::sim::sandbox {

/// `Controls::press` gets `button:` and its ID, as from a picture.
inline ui::Block& add_button(ui::Block& to, const std::string& id, std::string_view text) {
    return to.add(ui::Block::Kind::button, id, text, {ui::Verb::use_control, "button:" + id});
}

}  // namespace brokerscope::sim::sandbox
