// What programs said in a recording of `brokerscope serve`, as inputs for request_fuzz: a file for
// each connection that shows something new.
//
//     request_seeds RECORDING FOLDER

#include "core/protocol/message.h"
#include "sim/run/guests/guest_recording.h"
#include "sim/session/stored_run.h"

#include <fmt/format.h>

#include <fstream>
#include <map>
#include <set>

using namespace brokerscope;

int main(int count, char** words) {
    if (count != 3) {
        fmt::print(stderr, "request_seeds RECORDING FOLDER\n");
        return 2;
    }
    const auto stored = sim::open_run(words[1]);
    const auto outside = stored ? sim::outside_of(stored->trace) : std::unexpected(stored.error());
    if (!outside) {
        fmt::print(stderr, "{}\n", outside.error());
        return 2;
    }
    std::map<sim::GuestLink, core::Bytes> said;
    std::map<sim::GuestLink, std::string> names;
    std::set<std::pair<core::ApiKey, std::int16_t>> known;
    std::set<sim::GuestLink> news;
    for (const sim::StampedGuestInput& came : (*outside)->inputs) {
        const sim::GuestInput& input = came.input;
        if (input.kind == sim::GuestInput::Kind::open) names[input.link] = input.program;
        if (input.kind != sim::GuestInput::Kind::frame) continue;
        const auto header = core::decode_request_header(input.frame);
        // The second of its kind says nothing new.
        if (!header || !known.emplace(header->header.api_key, header->header.api_version).second)
            continue;
        news.insert(input.link);
        core::Bytes& all = said[input.link];
        all.resize(all.size() + 4);
        core::store_big_endian(all.data() + all.size() - 4,
                               static_cast<std::int32_t>(input.frame.size()));
        all.insert(all.end(), input.frame.view().begin(), input.frame.view().end());
    }
    for (const sim::GuestLink link : news) {
        const core::Bytes& all = said[link];
        std::ofstream(fmt::format("{}/{}-{}", words[2], names[link], link.value), std::ios::binary)
            .write(reinterpret_cast<const char*>(all.data()),
                   static_cast<std::streamsize>(all.size()));
    }
}
