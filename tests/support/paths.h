#pragma once
// Where the checkout and the built command are. Only one generated source contains these paths, so
// that checkouts in different folders share every other object in the compiler cache.

#include <string>

namespace brokerscope {

/// The absolute path of `relative` in the checkout; by default, of the checkout itself.
std::string source_path(const char* relative = "") noexcept;
/// The same in the build folder.
std::string build_path(const char* relative = "") noexcept;

}  // namespace brokerscope
