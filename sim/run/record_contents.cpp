#include "sim/run/record_contents.h"

#include "sim/world/app/application.h"

namespace brokerscope::sim {

RecordContent RecordContents::operator()(RecordId origin) {
    const std::string name(names_.text(origin.client));
    const scenario::Client* client = scenario_.client(name);
    const auto memory = memories_.find(name);
    if (client == nullptr || !client->producer || memory == memories_.end()) return {};
    const ApplicationMemory& own = *memory->second;
    if (origin.number.value < 1 || origin.number.value > own.outbox.made()) return {};
    const RecordOrigin from = own.outbox.origin(origin.number.value);
    const std::vector<scenario::Send>& sends = client->producer->send;
    const scenario::Send& entry =
        from.entry < sends.size() ? sends[from.entry] : own.told.at(from.entry - sends.size());
    RecordMaker& maker = makers_
                             .try_emplace({origin.client, from.entry}, entry, scenario_.seed,
                                          RecordMaker::name_for(name, from.entry))
                             .first->second;
    const RecordMaker::Made made = maker.make(from.n);
    const auto text_of = [](core::BytesView bytes) { return std::string(core::as_text(bytes)); };
    return {made.key.transform(text_of), made.value.transform(text_of)};
}

}  // namespace brokerscope::sim
