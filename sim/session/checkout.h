#pragma once
// The checkout that this program was built from. Only one generated source contains its path, so
// that checkouts in different folders share every other object in the compiler cache.

namespace brokerscope::sim {

const char* checkout_folder();

}  // namespace brokerscope::sim
